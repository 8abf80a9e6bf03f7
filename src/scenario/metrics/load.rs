//! Counts messages, bytes and the work of nodes. These metrics need every single message.
//!
//! A thinned trace has lost its older messages ([`netsplit_sim::trace`]), so a **summary** keeps the sums up to that
//! point. The metrics of the whole run therefore stay exact, but a window that begins or ends in the thinned part has
//! none.

use netsplit_sim::cluster::{Cluster, Extent};
use netsplit_sim::collections::tail::Tail;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use crate::Scenario;
use crate::metrics::queueing::Queueing;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    pub messages: u64,
    pub bytes: u64,
    /// The part of `messages` that manages a sharded cluster.
    pub control_messages: u64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Load {
    pub(crate) queueing: Queueing,
    /// By message: when it was sent, and all bytes and control messages up to it.
    sent: Tail<(Time, u64, u64)>,
    /// How many events have been processed.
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

    /// Processes the new events in a part of the trace.
    pub(crate) fn observe(&mut self, cluster: &Cluster, until: Extent) {
        self.queueing.observe(cluster.activity(), until.steps);
        let (mut bytes, mut control) = self.sums(self.sent.end());
        for event in &cluster.trace().since(self.seen)[..until.events - self.seen] {
            if let EventKind::Sent { message, label, .. } = event.kind {
                control += u64::from(cluster.is_control(label));
                bytes +=
                    cluster.activity().bytes.get(message.0 as usize).map_or(0, |bytes| u64::from(*bytes));
                self.sent.push((event.at, bytes, control));
            }
        }
        self.seen = until.events;
    }

    /// Processes a part of the trace, and keeps only the sums that are needed to continue from there.
    pub(crate) fn summarise(&mut self, cluster: &Cluster, until: Extent) {
        self.observe(cluster, until);
        self.queueing.summarise();
        self.sent.forget_before(self.sent.end().saturating_sub(1));
        self.thinned = Some(until.at);
    }

    /// Whether a window can be measured.
    pub(crate) fn covers(&self, from: Time, to: Time) -> bool {
        self.thinned.is_none_or(|thinned| to > thinned && (from == Time::ZERO || from > thinned))
    }

    pub(crate) fn traffic(&self, from: Time, to: Time) -> Option<Traffic> {
        let before =
            |time| if time == Time::ZERO { 0 } else { self.sent.partition_point(|sent| sent.0 < time) };
        let (start, end) = (before(from), before(to.max(from)));
        let (first, last) = (self.sums(start), self.sums(end));
        let messages = (end - start) as u64;
        self.covers(from, to).then_some(Traffic {
            messages,
            bytes: last.0 - first.0,
            control_messages: last.1 - first.1,
        })
    }

    /// The total size of the first `messages` messages, and how many of them are control messages.
    fn sums(&self, messages: usize) -> (u64, u64) {
        messages.checked_sub(1).and_then(|last| self.sent.get(last)).map_or((0, 0), |sent| (sent.1, sent.2))
    }
}
