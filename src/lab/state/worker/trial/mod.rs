//! Plays designs through a period, and measures each with its run's account.
//!
//! Some writes are lost only when the nodes meet again, so after a fault the trial ends with a repair that the user's run
//! doesn't have.

mod measure;
mod outcome;

use netsplit_gradebook::assignment::open;
use netsplit_scenario::describe::fault_spans::Impairments;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Progress;
use netsplit_sim::frame::Status;
use netsplit_sim::time::Span;

use crate::state::run::Run;
pub(crate) use measure::totals_so_far;
pub(crate) use outcome::{Latency, Totals};
pub use outcome::{Outcome, Period};

/// A design that needs more events is given up, because it would take too much time and memory.
const MOST_EVENTS: u64 = 1_000_000;
const AFTER_REPAIR: Span = Span::from_s(5);

/// A design's link, and its outcome. That is `None` if the design is invalid, or needs too many events.
pub type Tried = (String, Option<Outcome>);

/// The trials of some designs, one after the other.
pub(super) struct Trials {
    links: Vec<String>,
    pub(super) period: Period,
    /// The run of the next design, and its outcome once it has reached the repair.
    running: Option<(Run, Option<Outcome>)>,
    outcomes: Vec<Option<Outcome>>,
}

impl Trials {
    pub(super) fn new(links: Vec<String>, period: Period) -> Self {
        Self { links, period, running: None, outcomes: Vec::new() }
    }

    /// Handles up to this many events. Returns the results when all trials have ended.
    pub(super) fn advance(&mut self, events: u64) -> Option<Vec<Tried>> {
        let Some(link) = self.links.get(self.outcomes.len()) else {
            return Some(self.links.drain(..).zip(self.outcomes.drain(..)).collect());
        };
        let running = self.running.take().or_else(|| Some((Run::new(open(link).ok()?).ok()?, None)));
        let Some((mut run, outcome)) = running else {
            self.outcomes.push(None);
            return None;
        };
        let until = self.period.end() + if outcome.is_some() { AFTER_REPAIR } else { Span::ZERO };
        match (run.session.advance(until, events), outcome) {
            (Progress::Reached, None) => {
                let outcome = Some(measure::outcome(&mut run, self.period));
                if run.account.has_had_faults() {
                    repair(&mut run);
                    self.running = Some((run, outcome));
                } else {
                    self.outcomes.push(outcome);
                }
            }
            (Progress::Reached, Some(mut outcome)) => {
                measure::after_repair(&mut run, &mut outcome);
                self.outcomes.push(Some(outcome));
            }
            (Progress::OutOfBudget, outcome) if run.session.cluster().totals().events < MOST_EVENTS => {
                self.running = Some((run, outcome));
            }
            (Progress::OutOfBudget | Progress::TraceFull, _) => self.outcomes.push(None),
        }
        None
    }
}

/// Lets all nodes talk to each other again.
fn repair(run: &mut Run) {
    run.session.edit().fork();
    let mut links = Impairments::new(run.session.scenario());
    run.session.scenario().script.iter().for_each(|step| links.apply(&step.action));
    let nodes = run.frame.nodes.iter().filter(|node| run.is_present(node.id.into()));
    let of_nodes = nodes.filter_map(|node| match node.status {
        Status::Down => Some(Action::Restart(node.id)),
        Status::Paused => Some(Action::Resume(node.id)),
        _ => None,
    });
    for action in of_nodes.chain(links.repairs()).chain([Action::HealAll]).collect::<Vec<_>>() {
        // A repair that is refused leaves its fault, and the trial then finds only the losses that don't need it.
        let _ = run.session.edit().act(action);
    }
}
