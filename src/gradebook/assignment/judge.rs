//! Checks a student's cluster against an assignment: whether only the permitted parts were changed, and
//! whether it meets the goals in the trials.

use netsplit_scenario::claims::condition::Condition;
use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::edit::parts::{part_of, settled};
use netsplit_scenario::model::{Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Progress;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use super::texts;
use super::{Goal, Part, Terms, Trial, goals};

/// The schedule of every trial. Existing grades depend on these times, so they must not change.
const CUT_OFF: Time = Time(3_000_000_000);
const DESTROYED: Time = Time(5_000_000_000);
pub const MEASURED: [Time; 2] = [Time(8_000_000_000), Time(14_000_000_000)];
/// The event budget for all trials of one cluster, so that no submission can stall the grading.
const EVENTS: u64 = 5_000_000;

/// A cluster's result for one goal.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Reached {
    pub holds: bool,
    /// The measurements in words, from the first run that failed or else from the worst.
    pub measured: String,
    /// The value of the condition's first measure in that run.
    pub value: Option<f64>,
}

fn is_same(part: Part, both: [&Scenario; 2]) -> bool {
    let place = |scenario: &Scenario, region: &mut u16| match scenario.sites.get(usize::from(*region)) {
        Some(site) => {
            *region = 0;
            Some(site.place)
        }
        None => None,
    };
    // Compare sites by location, because removing one renumbers the others.
    let nodes = |of: &Scenario| {
        of.nodes.iter().cloned().map(|mut one| (place(of, &mut one.region), one)).collect::<Vec<_>>()
    };
    let clients = |of: &Scenario| {
        of.clients.iter().cloned().map(|mut one| (place(of, &mut one.region), one)).collect::<Vec<_>>()
    };
    let steps = |of: &Scenario| {
        of.script.iter().filter(|step| part_of(&step.action) == part).cloned().collect::<Vec<_>>()
    };
    let replicas = |of: &Scenario| {
        of.sites.iter().map(|site| site.replicas).filter(|count| *count > 0).collect::<Vec<_>>()
    };
    let [a, b] = both;
    steps(a) == steps(b)
        && match part {
            Part::Protocol => {
                (&a.protocol, &a.partitioning, replicas(a)) == (&b.protocol, &b.partitioning, replicas(b))
            }
            Part::Nodes => nodes(a) == nodes(b),
            Part::Network => (a.network, &a.links) == (b.network, &b.links),
            Part::Clients => (a.keys, clients(a)) == (b.keys, clients(b)),
            Part::Faults => true,
        }
}

/// Returns the cluster to grade for a student's run, or the reason why the run isn't allowed.
pub fn admitted(terms: &Terms, start: &Scenario, run: Scenario) -> Result<Scenario, String> {
    let own = Scenario {
        revision: start.revision,
        seed: start.seed,
        title: start.title.clone(),
        ..settled(run, terms.free.contains(&Part::Faults))
    };
    match Part::ALL.into_iter().find(|part| !terms.free.contains(part) && !is_same(*part, [start, &own])) {
        Some(part) => Err(texts::not_allowed(super::part_name(part))),
        // A flaw can make a protocol faster without changing its contract.
        None if own.flaws().any(|flaw| start.flaws().all(|given| given != flaw)) => {
            Err(texts::NO_NEW_FLAW.to_owned())
        }
        // Only the move of a role is left in the script. The trials wouldn't know which site the node ends up at.
        None if own.has_relocation() && !start.has_relocation() => Err(texts::NO_MOVED_ROLE.to_owned()),
        None => Ok(own),
    }
}

/// For each run of a trial, the name of the node or site that fails, and the nodes that fail with it.
pub(super) fn failure_cases(trial: Trial, scenario: &Scenario) -> Vec<(&str, Vec<NodeId>)> {
    match trial {
        Trial::Calm => vec![("", Vec::new())],
        Trial::AnySite if !scenario.sites.is_empty() => scenario
            .site_ids()
            .zip(&scenario.sites)
            .map(|(id, site)| (&*site.name, scenario.nodes_at(id).collect()))
            .collect(),
        Trial::AnySite | Trial::AnyMachine => {
            (0..).zip(&scenario.nodes).map(|(id, node)| (&*node.name, vec![NodeId(id)])).collect()
        }
    }
}

pub(super) fn with_failure(scenario: &Scenario, lost: &[NodeId]) -> Scenario {
    let mut scenario = scenario.clone();
    let all = (0..scenario.nodes.len() as u16).map(NodeId);
    let sides = [true, false].map(|is_lost| {
        all.clone().filter(|node| lost.contains(node) == is_lost).map(Into::into).collect::<Vec<_>>()
    });
    let cut = sides.iter().all(|side| !side.is_empty()).then(|| (CUT_OFF, Action::Partition(sides.into())));
    let steps = cut.into_iter().chain(lost.iter().map(|node| (DESTROYED, Action::Wipe(*node))));
    scenario.script.extend(steps.map(|(at, action)| Step { at, action: StepAction::Do(action) }));
    scenario.script.put_in_order_by_key(|step| step.at);
    scenario
}

fn measure(condition: &Condition, session: &mut Session) -> Reached {
    // If no operation succeeded, a goal such as “no lost writes” would hold vacuously.
    if !session.cluster().history().operations.iter().any(|one| one.outcome.is_success()) {
        return Reached { measured: texts::NO_RESPONSES.to_owned(), ..Reached::default() };
    }
    let (mut window, mut values) = (Window::since(session, MEASURED[0]), Vec::new());
    condition.measures(&mut |measure| {
        values.push((measure, window.value(&measure.name).and_then(|value| value.number())));
    });
    let holds =
        condition.holds(&|wanted| values.iter().find(|(measure, _)| *measure == wanted)?.1) == Some(true);
    let readings = values.iter().map(|(measure, value)| goals::reading(&measure.name, *value, session));
    let measured = readings.collect::<Vec<_>>().join(", ");
    Reached { holds, measured, value: values.first().and_then(|(_, value)| *value) }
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
    let mut budget = EVENTS;
    for trial in Trial::ALL {
        for (name, lost) in failure_cases(trial, cluster) {
            let mut open =
                goals.iter_mut().filter(|(goal, _, so_far)| goal.trial == trial && so_far.holds).peekable();
            if open.peek().is_none() {
                break;
            }
            let mut session = Session::new(with_failure(cluster, &lost)).map_err(|_| texts::CANT_START)?;
            if session.advance(MEASURED[1], budget) != Progress::Reached {
                return Err(texts::TOO_BUSY.to_owned());
            }
            budget = budget.saturating_sub(session.cluster().trace().len() as u64);
            for (goal, condition, so_far) in open {
                let mut now = measure(condition, &mut session);
                // If every run gives the same value, naming the first would suggest that it is special.
                let is_notable =
                    !now.holds || so_far.value.is_some() && goal.is_worse(now.value, so_far.value);
                if is_notable && !name.is_empty() {
                    now.measured = texts::without(name, &now.measured);
                }
                if is_notable || so_far.measured.is_empty() {
                    *so_far = now;
                }
            }
        }
    }
    Ok(goals.into_iter().map(|(.., reached)| reached).collect())
}

pub fn solves(judged: &Result<Vec<Reached>, String>) -> bool {
    judged.as_ref().is_ok_and(|goals| !goals.is_empty() && goals.iter().all(|goal| goal.holds))
}
