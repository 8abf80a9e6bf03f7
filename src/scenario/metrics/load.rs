//! What nodes and network had to do: the measures that need every single message.
//!
//! A thinned record has lost its older messages ([`netsplit_sim::trace`]). A **summary** stands in for them: the sums up to
//! there. So figures of the whole run stay exact, and a window that begins or ends in the thinned part has none.

use netsplit_sim::cluster::{Cluster, Extent};
use netsplit_sim::tail::Tail;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use crate::Scenario;
use crate::metrics::queueing::Queueing;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    pub messages: u64,
    pub bytes: u64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Load {
    pub(crate) queueing: Queueing,
    /// By message: when it was sent, and all bytes up to it.
    sent: Tail<(Time, u64)>,
    /// How many events were taken in.
    seen: usize,
    /// Up to here there are only sums.
    pub(crate) thinned: Option<Time>,
}

impl Load {
    pub(crate) fn new(queueing: Queueing) -> Self {
        Self { queueing, ..Self::default() }
    }

    pub(crate) fn of(scenario: &Scenario) -> Self {
        Self::new(Queueing::new(scenario.nodes.iter().map(|node| node.workers)))
    }

    /// Takes in what is new in a part of the record.
    pub(crate) fn observe(&mut self, machine: &Cluster, until: Extent) {
        self.queueing.observe(machine.activity(), until.steps);
        let mut bytes = self.bytes(self.sent.end());
        for event in &machine.trace().since(self.seen)[..until.events - self.seen] {
            if let EventKind::Sent { message, .. } = event.kind {
                bytes +=
                    machine.activity().bytes.get(message.0 as usize).map_or(0, |bytes| u64::from(*bytes));
                self.sent.push((event.at, bytes));
            }
        }
        self.seen = until.events;
    }

    /// Takes in a part of the record, and keeps only what it takes to go on from there.
    pub(crate) fn sum_up(&mut self, machine: &Cluster, until: Extent) {
        self.observe(machine, until);
        self.queueing.sum_up();
        self.sent.forget_before(self.sent.end().saturating_sub(1));
        self.thinned = Some(until.at);
    }

    /// Whether a window can be measured.
    pub(crate) fn knows(&self, from: Time, to: Time) -> bool {
        self.thinned.is_none_or(|thinned| to > thinned && (from == Time::ZERO || from > thinned))
    }

    pub(crate) fn traffic(&self, from: Time, to: Time) -> Option<Traffic> {
        let before =
            |time| if time == Time::ZERO { 0 } else { self.sent.partition_point(|sent| sent.0 < time) };
        let (start, end) = (before(from), before(to.max(from)));
        self.knows(from, to)
            .then(|| Traffic { messages: (end - start) as u64, bytes: self.bytes(end) - self.bytes(start) })
    }

    /// Of the first messages.
    fn bytes(&self, messages: usize) -> u64 {
        messages.checked_sub(1).and_then(|last| self.sent.get(last)).map_or(0, |sent| sent.1)
    }
}
