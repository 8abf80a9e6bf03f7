//! Frees memory in a long run by discarding old events: see [`crate::trace`]. The run itself and its hash
//! stay the same.
//!
//! Thinning keeps the latest events, the responses that clients received, and the events that lost a write. `Trace::get` can then
//! return `None`, so iterate with `numbered`. The history is never thinned, and neither is a run with multi-key queries, whose metrics
//! follow each message back to its query.

use super::{Checkpoint, Cluster};
use crate::collections::sorting::InOrder;
use crate::ids::EventId;
use crate::observe::activity::Activity;
use crate::time::Time;
use crate::trace::{Event, EventKind};

/// The number of recent events that are never thinned. It is also the minimum number of events that thinning
/// must discard to be worthwhile.
const RECENT: usize = 150_000;
/// A run with more events is not thinned any further, so that no link takes minutes to open.
const LONGEST: usize = 30_000_000;

/// A prefix of a run's record.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Extent {
    /// No event in the prefix is later than this.
    pub at: Time,
    pub events: usize,
    /// The length of the prefix in [`crate::observe::activity::Activity::nodes`].
    pub steps: usize,
}

impl Checkpoint {
    pub fn extent(&self) -> Extent {
        Extent { at: self.at, events: self.events, steps: self.activity.nodes }
    }
}

impl Cluster {
    /// The whole record so far.
    pub fn extent(&self) -> Extent {
        Extent { at: self.state.now, events: self.trace.len(), steps: self.activity.nodes.end() }
    }

    /// The prefix that is worth thinning, if there is one. A run with multi-key queries is never thinned,
    /// because their messages are counted by following the causes of events.
    pub fn old_part(&self) -> Option<Extent> {
        let at = self.trace.get(self.trace.len().checked_sub(RECENT)?)?.at;
        let events = self.trace.partition_point(|event| event.at < at);
        let old = &self.trace.since(self.trace.whole_from())[..events - self.trace.whole_from()];
        let is_worth = old.iter().filter(|event| !event.kind.is_lasting()).count() >= RECENT;
        (is_worth && self.history.queries.is_empty() && self.trace.len() < LONGEST).then(|| Extent {
            at,
            events,
            steps: self.activity.nodes.partition_point(|step| step.at < at),
        })
    }

    /// Thins the prefix that [`Cluster::old_part`] returned.
    pub fn thin(&mut self, old: Extent) {
        // Keep the events that lost or overwrote a write, because they are needed to explain the loss later.
        let missing = self.state.missing.iter().map(|missing| &missing.loss);
        let losses = self.ledger.losses.iter().chain(&self.state.gone_early).chain(missing);
        let mut fatal: Vec<EventId> = losses.map(|loss| loss.event).collect();
        fatal.extend(self.ledger.overwrites.iter().filter(|one| !one.heard).map(|one| one.event));
        fatal.put_in_order();
        self.trace.thin(old.events, |id, event| event.kind.is_lasting() || fatal.binary_search(&id).is_ok());
        let is_sent = |event: &&Event| matches!(event.kind, EventKind::Sent { .. });
        let recent = self.trace.since(old.events).iter().filter(is_sent).count();
        self.activity.bytes.forget_before(self.activity.bytes.end() - recent);
        self.activity.nodes.forget_before(old.steps);
        let Activity { bytes, carried, services, .. } = &mut self.activity;
        carried.forget_before(carried.partition_point(|(message, _)| (message.0 as usize) < bytes.start()));
        services.forget_before(services.partition_point(|service| service.event.index() < old.events));
    }
}
