//! A trial plays one design under given events for a period, and measures it. The design and the events are a scenario.
//!
//! [`play`] does that in one call. A worker uses a [`Trial`], which does it in slices. A run depends only on its scenario, so an
//! [`Outcome`] never expires. [`netsplit_scenario::metrics::difference`] decides whether two outcomes really differ.

mod costs;
pub mod crashes;
mod diagnosis;
mod measure;
mod outcome;
mod texts;

use netsplit_scenario::describe::fault_spans::{Impairments, is_fault, is_repair};
use netsplit_scenario::metrics::meters::{DEADLINE, Window};
use netsplit_scenario::model::StepAction;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Progress;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::sharding::ShardMap;
use netsplit_sim::time::{Span, Time};
use serde::{Deserialize, Serialize};

pub use costs::Costs;
use crashes::{Crashes, Part};
pub(crate) use measure::checker_of;
pub use measure::{is_stale, totals_so_far};
pub use outcome::{Coverage, Guarantee, Latency, Meters, NamedMetrics, Outcome, Share, Totals};

/// A trial of [`Measure::Totals`], or one order of crashes, that needs more events is given up, because the user is waiting for it.
const MOST_EVENTS: u64 = 1_000_000;
const AFTER_REPAIR: Span = Span::from_s(5);

/// Plays a whole trial on this thread.
pub fn play(scenario: Scenario, plan: &Plan) -> Result<Outcome, Failure> {
    let (mut session, mut trial) = (plan.start(scenario)?, Trial::new(plan.clone()));
    loop {
        if let Step::Finished(result) = trial.advance(&mut session, MOST_EVENTS) {
            return result.map(|outcome| *outcome);
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Plan {
    pub period: Period,
    pub measure: Measure,
}

/// A trial counts the requests that are sent in this period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    pub from_ns: u64,
    pub until_ns: u64,
}

/// The parts of the [`Outcome`] that the caller needs. The other parts stay empty, because measuring takes time.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Measure {
    /// The design, and its totals once every request has had its deadline. Some writes are lost only when the nodes meet
    /// again, so after a fault the trial adds a repair. With `in_steps`, the totals also show how they grew.
    Totals { in_steps: bool },
    /// The totals and the [`Meters`] at the end of the period. The script has its own repairs, and is played until `end_ns`.
    Meters { end_ns: u64 },
    /// The metrics with these names, of the whole run up to the end of the period. `broken.` followed by a checker's name
    /// is 1 if that checker has failed.
    Named(Vec<String>),
    /// The design, and the requests that it serves after some orders of [`crashes`]. They begin at the end of the period.
    Crashes(Part),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Failure {
    /// With the scenario's first problem.
    Invalid(String),
    TooManyEvents,
}

/// A trial in progress. It borrows its session, so that the caller can inspect the run too.
pub struct Trial {
    plan: Plan,
    phase: Phase,
    outcome: Outcome,
    /// The number of messages that were sent before the period.
    earlier_messages: u64,
    crashes: Option<Box<Crashes>>,
}

/// In their order.
#[derive(Clone, Copy)]
enum Phase {
    BeforePeriod,
    InPeriod,
    Measured,
    AfterRepair,
}

pub enum Step {
    Playing,
    /// The session is at the instant that was measured, before any added repair. Every successful trial has this step once.
    Measured,
    Finished(Result<Box<Outcome>, Failure>),
}

impl Trial {
    pub fn new(plan: Plan) -> Self {
        let outcome = Outcome { period: plan.period, ..Outcome::default() };
        Self { plan, phase: Phase::BeforePeriod, outcome, earlier_messages: 0, crashes: None }
    }

    /// Handles up to `budget` events of a session from [`Plan::start`].
    pub fn advance(&mut self, session: &mut Session, budget: u64) -> Step {
        let Self { plan, phase, outcome, earlier_messages, crashes } = self;
        match crashes.as_mut().map(|crashes| crashes.play_next(&mut outcome.crashes)) {
            Some(Ok(true)) => return Step::Playing,
            Some(Err(failure)) => return Step::Finished(Err(failure)),
            Some(Ok(false)) | None => {}
        }
        let until = match phase {
            Phase::BeforePeriod => plan.period.sent().from,
            Phase::InPeriod | Phase::Measured => plan.end(),
            Phase::AfterRepair => plan.end() + AFTER_REPAIR,
        };
        let counts_totals = matches!(plan.measure, Measure::Totals { .. });
        let progress = session.advance(until, budget);
        match progress {
            Progress::OutOfBudget if !counts_totals || session.cluster().totals().events < MOST_EVENTS => {
                return Step::Playing;
            }
            Progress::Reached => {}
            // A run that stopped early may still have violated a guarantee.
            Progress::TraceFull if matches!(plan.measure, Measure::Named(_)) => {}
            Progress::OutOfBudget | Progress::TraceFull => {
                return Step::Finished(Err(Failure::TooManyEvents));
            }
        }
        match phase {
            Phase::BeforePeriod => {
                if matches!(plan.measure, Measure::Meters { .. }) && !session.is_sharded() {
                    outcome.meters.leader = frame(session).leader().map(|node| node.0);
                }
                *earlier_messages = session.cluster().totals().messages;
                *phase = Phase::InPeriod;
                Step::Playing
            }
            Phase::InPeriod => {
                match &plan.measure {
                    Measure::Totals { in_steps } => {
                        measure::totals(session, *in_steps, outcome);
                        let messages = session.cluster().totals().messages - *earlier_messages;
                        outcome.costs = costs::of(session, plan.period.sent(), messages);
                    }
                    Measure::Meters { .. } => {
                        if let Err(failure) = measure::meters(session, outcome) {
                            return Step::Finished(Err(failure));
                        }
                    }
                    Measure::Named(names) => outcome.named = measure::named(session, names, progress),
                    Measure::Crashes(part) => {
                        measure::describe_design(session, outcome);
                        outcome.keeps_reads_fresh |= measure::quorums_overlap(session, outcome.replicas);
                        match Crashes::new(session, *part) {
                            Ok(new) => *crashes = Some(Box::new(new)),
                            Err(failure) => return Step::Finished(Err(failure)),
                        }
                    }
                }
                *phase = Phase::Measured;
                Step::Measured
            }
            Phase::Measured if counts_totals && has_had_faults(session) => {
                repair(session);
                *phase = Phase::AfterRepair;
                Step::Playing
            }
            Phase::Measured => Step::Finished(Ok(Box::new(std::mem::take(outcome)))),
            Phase::AfterRepair => {
                measure::after_repair(session, outcome);
                Step::Finished(Ok(Box::new(std::mem::take(outcome))))
            }
        }
    }
}

pub(crate) fn start(scenario: Scenario) -> Result<Session, Failure> {
    Session::new(scenario)
        .map_err(|problems| Failure::Invalid(problems.first().map(ToString::to_string).unwrap_or_default()))
}

impl Plan {
    pub fn start(&self, mut scenario: Scenario) -> Result<Session, Failure> {
        if matches!(self.measure, Measure::Crashes(_)) {
            crashes::prepare(&mut scenario, self.end());
        }
        let session = start(scenario)?;
        // Some named metrics need the whole trace.
        Ok(if matches!(self.measure, Measure::Named(_)) { session } else { session.with_thinning() })
    }

    /// The instant at which the run is measured.
    fn end(&self) -> Time {
        match self.measure {
            Measure::Totals { .. } => self.period.end(),
            Measure::Meters { end_ns } => Time(end_ns),
            Measure::Named(_) | Measure::Crashes(_) => self.period.sent().to,
        }
    }
}

impl Period {
    pub fn sent(self) -> Window {
        Window { from: Time(self.from_ns), to: Time(self.until_ns) }
    }

    /// By this time, each of the requests has been served or is overdue.
    pub fn end(self) -> Time {
        Time(self.until_ns) + DEADLINE
    }
}

/// The design at an instant: the settings that the script has made by then apply from the start, and are no longer steps.
pub fn design_at(scenario: &Scenario, at: Time) -> Scenario {
    let mut design = Scenario { script: Vec::new(), ..scenario.clone() };
    for step in &scenario.script {
        let (StepAction::Configure { node: None, parameters, partitioning }, true) =
            (&step.action, step.at <= at)
        else {
            design.script.push(step.clone());
            continue;
        };
        for (id, value) in parameters.iter() {
            design.protocol.parameters.insert(id.clone(), value.clone());
        }
        for (id, value) in partitioning.iter() {
            design
                .partitioning
                .iter_mut()
                .for_each(|chosen| _ = chosen.parameters.insert(id.clone(), value.clone()));
        }
        // This step has also overridden the earlier settings of single nodes.
        design.script.retain_mut(|earlier| {
            let StepAction::Configure { parameters: own, partitioning, .. } = &mut earlier.action else {
                return true;
            };
            parameters.iter().for_each(|(id, _)| _ = own.remove(id.as_str()));
            !own.is_empty() || !partitioning.is_empty()
        });
    }
    design
}

fn frame(session: &Session) -> Frame {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    frame
}

/// The map of the node that keeps it, or else the newest that any node knows.
fn shard_map(frame: &Frame) -> Option<&ShardMap> {
    let views = frame.nodes.iter().filter_map(|node| node.replica.sharding.as_ref());
    views.max_by_key(|view| (view.keeps_map, view.map.version)).map(|view| &*view.map)
}

fn has_had_faults(session: &Session) -> bool {
    let played = session.played_scenario();
    let mut links = Impairments::new(&played);
    let initial = links.total();
    played.script.iter().take_while(|step| step.at <= session.now()).any(|step| {
        links.apply(&step.action);
        links.total() != initial
            || matches!(&step.action, StepAction::Do(action) if is_fault(action) || is_repair(action))
    })
}

/// Lets all nodes talk to each other again.
fn repair(session: &mut Session) {
    session.edit().fork();
    let mut links = Impairments::new(session.scenario());
    session.scenario().script.iter().for_each(|step| links.apply(&step.action));
    let nodes = frame(session).nodes.into_iter().filter(|node| !session.cluster().is_absent(node.id.into()));
    let of_nodes = nodes.filter_map(|node| match node.status {
        Status::Down => Some(Action::Restart(node.id)),
        Status::Paused => Some(Action::Resume(node.id)),
        _ => None,
    });
    for action in of_nodes.chain(links.repairs()).chain([Action::HealAll]).collect::<Vec<_>>() {
        // A repair that is refused leaves its fault, and the trial then finds only the losses that don't need it.
        let _ = session.edit().act(action);
    }
}
