//! Checks whether a student's cluster meets an assignment's goals in the trials.

use netsplit_scenario::claims::condition::Condition;
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use serde::{Deserialize, Serialize};

use super::trials::{self, MEASURED};
use super::victim::{self, Victim};
use super::{Goal, Terms, Trial, goals, texts};

/// The event budget for all trials of one cluster, so that no submission can stall the grading.
const EVENTS: u64 = 5_000_000;

/// A cluster's result for one goal.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Reached {
    pub holds: bool,
    /// Whether it holds only because an older assignment's condition ignores requests that are still waiting.
    pub is_met_by_waiting: bool,
    /// The measurements in words, from the worst run.
    pub measured: String,
    /// The value of the condition's first measure in that run.
    pub value: Option<f64>,
    /// That run's index in [`trials::runs`].
    pub run: usize,
    /// If the goal is missed, a request that suffered in that run.
    pub victim: Option<Victim>,
}

fn measure(condition: &Condition, session: &mut Session) -> Reached {
    // If no operation succeeded, a goal such as “no lost writes” would hold vacuously.
    if !session.cluster().history().operations.iter().any(|one| one.outcome.is_success()) {
        return Reached { measured: texts::NO_RESPONSES.to_owned(), ..Reached::default() };
    }
    let mut values = Vec::new();
    condition.measures(&mut |measure| values.push((measure, goals::own_measure(&measure.name, session))));
    let mut window = Window::since(session, MEASURED[0]);
    for (measure, value) in &mut values {
        *value = value.or_else(|| window.value(&measure.name)?.number());
    }
    let holds =
        condition.holds(&|wanted| values.iter().find(|(measure, _)| *measure == wanted)?.1) == Some(true);
    let readings = values.iter().map(|(measure, value)| goals::reading(&measure.name, *value, session));
    let measured = readings.collect::<Vec<_>>().join(", ");
    Reached { holds, measured, value: values.first().and_then(|(_, value)| *value), ..Reached::default() }
}

pub(super) fn parse(goal: &Goal, number: usize) -> Result<Condition, String> {
    Condition::parse(&goal.condition).map_err(|why| texts::bad_goal(number, why))
}

/// Runs the trials, and returns the result for each goal, in order.
pub fn judge(terms: &Terms, cluster: &Scenario) -> Result<Vec<Reached>, String> {
    let mut goals = Vec::new();
    for (number, goal) in (1..).zip(&terms.goals) {
        goals.push((goal, parse(goal, number)?, Reached { holds: true, ..Reached::default() }));
    }
    // A run that can only make a missed goal worse has a budget of its own, so that it can't change a grade.
    let (mut for_open_goals, mut for_missed_goals) = (EVENTS, EVENTS / 5);
    for trial in Trial::ALL.into_iter().filter(|trial| terms.goals.iter().any(|goal| goal.trial == *trial)) {
        for (index, run) in trials::runs(terms, trial, cluster)?.into_iter().enumerate() {
            let is_open = goals.iter().any(|(goal, _, so_far)| goal.trial == trial && so_far.holds);
            let budget = if is_open { &mut for_open_goals } else { &mut for_missed_goals };
            let mut session = Session::new(run.scenario).map_err(|_| texts::CANT_START)?;
            match session.advance(MEASURED[1], *budget) {
                Progress::Reached => *budget = budget.saturating_sub(session.cluster().trace().len() as u64),
                _ if is_open => return Err(texts::TOO_BUSY.to_owned()),
                _ => break,
            }
            for (goal, condition, so_far) in goals.iter_mut().filter(|(goal, ..)| goal.trial == trial) {
                let mut now = Reached { run: index, ..measure(condition, &mut session) };
                // If every run gives the same value, naming the first would suggest that it is special.
                let is_worse = if now.holds == so_far.holds {
                    goal.is_worse(now.value, so_far.value)
                } else {
                    so_far.holds
                };
                if is_worse && !run.failure.is_empty() {
                    now.measured = texts::when(&now.measured, &run.failure);
                }
                if is_worse && !now.holds {
                    let mut names = Vec::new();
                    condition.measures(&mut |measure| names.push(&measure.name));
                    now.victim = names.iter().find_map(|name| victim::find(name, &mut session));
                }
                // Any run can miss the newer condition, and not only the one that is the worst by the older one.
                let misses_newer = so_far.is_met_by_waiting
                    || goal.newer_condition().is_some_and(|newer| !measure(&newer, &mut session).holds);
                if is_worse || index == 0 {
                    *so_far = now;
                }
                so_far.is_met_by_waiting = so_far.holds && misses_newer;
            }
        }
    }
    Ok(goals.into_iter().map(|(.., reached)| reached).collect())
}
