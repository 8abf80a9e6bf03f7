//! Describes a missed goal in a few words and one number, both from its worst test.

use netsplit_gradebook::assignment::judge::Reached;
use netsplit_gradebook::assignment::trials::{self, TestRun};
use netsplit_gradebook::assignment::{Goal, Trial};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;

use super::{Assignments, test_run, texts};
use crate::results::meters::numbers::Kind;
use crate::state::page::job_queue::Batch;
use crate::state::workspace::Workspace;
use crate::units;

#[derive(Clone, Debug, PartialEq)]
pub struct Miss {
    /// The meter that the goal is about. A budget has none.
    pub meter: Option<Kind>,
    /// The test's result and its unit, if they can replace that meter's number.
    pub number: Option<(String, &'static str)>,
    /// Such as “0% of writes succeed”.
    pub harm: String,
    /// Such as “if n1 fails”. Empty if the test has no faults.
    pub when: String,
    /// A node that the test destroys.
    pub(super) node: Option<NodeId>,
}

impl Miss {
    pub(super) fn of(goal: &Goal, result: &Reached, run: &TestRun) -> Self {
        let when = match goal.trial {
            Trial::Outage => texts::IN_THE_OUTAGE.to_owned(),
            _ if run.failure.is_empty() => String::new(),
            _ => texts::if_failure(&run.failure),
        };
        let node = run.scenario.script.iter().find_map(|step| match step.action {
            StepAction::Do(Action::Wipe(node)) if !run.failure.is_empty() => Some(node),
            _ => None,
        });
        let miss = Self::by_first_measure(goal, result).unwrap_or_else(|| Self::by_other_measure(goal));
        Self { when, node, ..miss }
    }

    pub fn is_about_lost_writes(&self) -> bool {
        self.meter == Some(Kind::Consistency) && self.number.is_some()
    }

    fn new(meter: Option<Kind>, harm: String) -> Self {
        Self { meter, number: None, harm, when: String::new(), node: None }
    }

    /// A result has only the value of the condition's first measure. `None` unless that value misses the goal.
    fn by_first_measure(goal: &Goal, result: &Reached) -> Option<Self> {
        let ((measure, rest), value) = goal.condition.split_once(' ').zip(result.value)?;
        if measure == "thrown_away_writes" && value > 0.0 {
            let harm = if value > 1.0 {
                texts::are_lost(units::grouped(value))
            } else {
                texts::ONE_IS_LOST.to_owned()
            };
            let number = Some((units::grouped(value), texts::LOST));
            return Some(Self { number, ..Self::new(Some(Kind::Consistency), harm) });
        }
        goal.gauge(value)
            .filter(|(value, limit)| if rest.starts_with('>') { value < limit } else { value > limit })?;
        let (reading, (call, statistic)) =
            (goal.short_reading(value)?, measure.split_once('.').unwrap_or(("", measure)));
        let latency = Some(Kind::Latency { of_writes: call == "write" });
        let availability = |harm| Self {
            number: Some((reading.trim_end_matches('%').to_owned(), "%")),
            ..Self::new(Some(Kind::Availability), harm)
        };
        Some(match statistic {
            "p50_ms" => Self::new(latency, texts::typical_takes(call, &reading)),
            "p99_ms" => Self::new(latency, texts::slow_ones_take(call, &reading)),
            "success_share" | "served_share" => availability(texts::succeed(&reading, call)),
            "on_time_share" => availability(texts::succeed_in_time(&reading)),
            "stale_share" => Self::new(Some(Kind::Consistency), texts::are_stale(&reading)),
            "throughput_per_s" => {
                Self::new(Some(Kind::Throughput), texts::per_second(units::three_digits(value)))
            }
            _ => Self::new(None, texts::OVER_BUDGET.to_owned()),
        })
    }

    fn by_other_measure(goal: &Goal) -> Self {
        let mentions = |words: [&str; 2]| words.iter().any(|word| goal.condition.contains(word));
        let (meter, harm) = if mentions(["broken.", "_writes"]) {
            (Some(Kind::Consistency), texts::IS_INCONSISTENT)
        } else if goal.kind().is_some() && mentions(["_share", "_per_s"]) {
            (Some(Kind::Availability), texts::REQUESTS_FAIL)
        } else {
            (None, texts::TEST_FAILS)
        };
        Self::new(meter, harm.to_owned())
    }
}

impl Assignments {
    /// The goals that keep the open level from being solved. They stay while the next design is tested.
    pub fn misses(&self, workspace: &Workspace) -> &[Miss] {
        let challenge = self.challenge(&workspace.page).filter(|_| !workspace.runs.is_comparing());
        challenge.map_or(&[], |challenge| &challenge.misses.1)
    }

    /// Call it after a changed design has been sent for grading, so that any result is about the design on the map.
    pub(super) fn update_misses(&mut self, workspace: &Workspace) -> Option<()> {
        let (own, terms) = (&self.batches[Batch::Own as usize], &self.assignment.terms);
        let challenge = self.challenge.as_mut().filter(|challenge| challenge.misses.0 != own.round)?;
        let (mark, design) = (own.marks.first()?, test_run::design(workspace));
        let miss = |(goal, result): (&Goal, &Reached)| {
            let runs = trials::runs(terms, goal.trial, design.as_ref()?).ok()?;
            Some(Miss::of(goal, result, runs.get(result.run)?))
        };
        let results = terms.goals.iter().zip(mark.judged.iter().flatten());
        let missed = results.filter(|(_, result)| !result.holds && !mark.is_solved());
        challenge.misses = (own.round, missed.filter_map(miss).collect());
        Some(())
    }
}
