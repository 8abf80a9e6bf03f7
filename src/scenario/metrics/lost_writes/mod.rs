//! Finds the acknowledged writes that were lost.
//!
//! A write was **discarded** if no replica is left from which it could come back ([`netsplit_sim::observe::lost_writes`]), or if a
//! replica kept an older value with a newer timestamp instead.
//!
//! A write was **overwritten** if a concurrent write displaced it, before any write that had seen it took its place. That happens
//! under last-write-wins.
//!
//! Both are known because the simulator sees every disk. The checkers, in contrast, use only what clients observe.

mod at_risk;
mod explanation;
mod heirs;
mod paths;
#[cfg(test)]
mod tests;
mod texts;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{History, Operation, Outcome};
use netsplit_sim::ids::{EventId, NodeId, OpId};
use netsplit_sim::observe::lost_writes::{Loss, LossKind, Overwrite};
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use crate::model::names::Names;
pub use at_risk::{Risk, WritesAtRisk};
pub use explanation::{time_of, wipe_with};
pub use paths::Paths;

#[derive(Clone, Debug, Default)]
pub struct LostWrites {
    /// How many writes were acknowledged.
    pub acknowledged: usize,
    /// In the order in which they were lost.
    pub discarded: Vec<LostWrite>,
    /// Writes that were replaced by a write that had not seen them.
    pub overwritten: Vec<Overwrite>,
    /// The length of the trace when `acknowledged` was counted.
    counted_at: usize,
    /// The nodes that had applied each lost write.
    holders: OrderedMap<OpId, Nodes>,
    /// The writes that each write had seen when it was acknowledged.
    heard: OrderedMap<OpId, Vec<OpId>>,
    /// The first event in which a write was replaced by one that had seen it.
    superseded: OrderedMap<OpId, EventId>,
    /// Writes that a replica has refused for a concurrent one, while another replica kept them.
    refused: Vec<Overwrite>,
    /// How many of the cluster's wipes those have been checked against.
    taken_wipes: usize,
    /// Overwrites that can't be classified yet.
    open: Vec<Overwrite>,
    /// The writes in `discarded` and `overwritten`.
    known: OrderedSet<OpId>,
    /// How many of the cluster's losses and overwrites have been processed.
    taken: (usize, usize),
}

/// An acknowledged write that is gone for good.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LostWrite {
    pub op: OpId,
    /// The node that discarded it.
    pub node: NodeId,
    pub event: EventId,
    pub cause: LossCause,
    pub certain: Time,
}

/// Writes that were lost at the same moment, for the same reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LossGroup {
    pub at: Time,
    pub explanation: String,
    pub writes: Vec<OpId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LossCause {
    Gone(LossKind),
    /// An older write has a newer timestamp, and stays.
    Outdated,
}

impl LostWrites {
    /// Processes the new events. After a rewind, start from an empty value.
    pub fn update(&mut self, cluster: &Cluster) {
        let history = cluster.history();
        // The lab calls this several times a frame, and only a new event can acknowledge a write.
        if std::mem::replace(&mut self.counted_at, cluster.trace().len()) != self.counted_at {
            self.acknowledged =
                history.operations.iter().filter(|operation| is_acknowledged(operation)).count();
        }
        for &Loss { op, node, event, how, certain } in &cluster.losses()[self.taken.0..] {
            self.overwritten.retain(|overwrite| overwrite.op != op);
            self.known.insert(op);
            self.discarded.push(LostWrite { op, node, event, cause: LossCause::Gone(how), certain });
        }
        self.find_holders(cluster);
        for overwrite in &cluster.overwrites()[self.taken.1..] {
            if is_succession(overwrite, cluster) {
                self.heard.or_default(overwrite.by).push(overwrite.op);
                if self.superseded.get(&overwrite.op).is_none() {
                    self.superseded.insert(overwrite.op, overwrite.event);
                }
            } else {
                self.open.push(*overwrite);
            }
        }
        self.taken = (cluster.losses().len(), cluster.overwrites().len());
        for overwrite in std::mem::take(&mut self.open) {
            self.classify(overwrite, cluster);
        }
        self.count_wiped(cluster);
        self.discarded.put_in_order_by_key(|lost| (lost.event, lost.op));
    }

    fn classify(&mut self, overwrite: Overwrite, cluster: &Cluster) {
        let (Overwrite { op, by, node, event, .. }, history) = (overwrite, cluster.history());
        let operations = [op, by].map(|op| history.operations.get(op.index()));
        let [Some(first), Some(second)] = operations else { return };
        if first.returned.is_none() || second.returned.is_none() {
            self.open.push(overwrite);
            return;
        }
        let is_counted = self.known.contains(&op);
        let is_outdated = is_acknowledged(second) && second.returned_event < first.invoked_event;
        if !is_acknowledged(first) || is_counted && !is_outdated || self.has_seen(by, first, history, false) {
            return;
        }
        if is_outdated || known_to_client(op, second, history).contains(&by) {
            // Which of a write's overwrites is classified first depends on when `update` is called.
            if !is_counted || self.overwritten.extract_if(.., |earlier| earlier.op == op).count() > 0 {
                let certain = first.returned.unwrap_or_default().max(second.returned.unwrap_or_default());
                self.known.insert(op);
                self.discarded.push(LostWrite { op, node, event, cause: LossCause::Outdated, certain });
            }
        } else if !self.is_superseded(op, event) && !self.has_seen(by, first, history, true) {
            if was_displaced(first, &overwrite, cluster) {
                self.known.insert(op);
                self.overwritten.push(overwrite);
            } else if self.refused.iter().all(|earlier| earlier.op != op) {
                self.refused.push(overwrite);
                self.taken_wipes = 0;
            }
        }
    }

    fn is_superseded(&self, op: OpId, until: EventId) -> bool {
        self.superseded.get(&op).is_some_and(|event| *event < until)
    }

    /// Counts the refused writes whose holders have all lost their disks, because the concurrent write has taken their place then.
    fn count_wiped(&mut self, cluster: &Cluster) {
        if std::mem::replace(&mut self.taken_wipes, cluster.wipes().len()) == self.taken_wipes {
            return;
        }
        for refusal in self.refused.clone() {
            let write = &cluster.history().operations[refusal.op.index()];
            let wipe = |(event, node)| {
                cluster.wipes().iter().find(|wipe| wipe.0 == node && wipe.1 > event).map(|wipe| wipe.1)
            };
            let wipes: Option<Vec<EventId>> = applied(write, cluster).map(wipe).collect();
            if let Some(last) = wipes.and_then(|wipes| wipes.into_iter().max())
                && !self.is_superseded(refusal.op, last)
                && self.known.insert(refusal.op)
            {
                self.overwritten.push(Overwrite { event: refusal.event.max(last), ..refusal });
            }
        }
    }

    /// Whether the write `by` has succeeded `op` at some replica, or a write that had seen `op`. With
    /// `through_clients`, which takes longer, a write has also seen what its client had written or read.
    fn has_seen(&self, by: OpId, op: &Operation, history: &History, through_clients: bool) -> bool {
        let (mut next, mut seen) = (vec![by], OrderedSet::default());
        while let Some(write) = next.pop() {
            let of_client = if through_clients { known_to_client(write, op, history) } else { Vec::new() };
            for &of in self.heard.get(&write).into_iter().flatten().chain(&of_client) {
                if of == op.id {
                    return true;
                }
                // A write can't have seen a later one.
                let may_have = history.operations[of.index()].returned_event > op.invoked_event;
                if may_have && seen.insert(of) {
                    next.push(of);
                }
            }
        }
        false
    }

    /// Discarded writes, grouped by moment and reason.
    pub(crate) fn discarded_groups(&self, cluster: &Cluster, names: &Names) -> Vec<LossGroup> {
        let of = |lost: &LostWrite| (lost.event, lost.op, lost.describe_cause(cluster, names));
        group_losses(cluster, self.discarded.iter().map(of))
    }

    /// Writes that were overwritten unseen, grouped by moment and reason.
    pub(crate) fn overwritten_groups(&self, cluster: &Cluster, names: &Names) -> Vec<LossGroup> {
        let of = |overwrite: &Overwrite| {
            (overwrite.event, overwrite.op, texts::overwritten_unseen(names.node(overwrite.node)))
        };
        group_losses(cluster, self.overwritten.iter().map(of))
    }
}

/// The writes of a key, from `oldest` on, that a write's client had made or read when it sent that write.
fn known_to_client(write: OpId, oldest: &Operation, history: &History) -> Vec<OpId> {
    let (write, between) =
        (&history.operations[write.index()], history.operations.get(oldest.id.index()..write.index()));
    let of_key = || between.into_iter().flatten().filter(|one| one.call.key() == oldest.call.key());
    let source = |own: &Operation| match own.outcome {
        Outcome::Read(value) => of_key()
            .rfind(|one| {
                // A read of a tombstone has no value, but it has the delete's version.
                one.call.writes().is_some()
                    && if value.is_some() {
                        one.call.writes() == value
                    } else {
                        own.version.is_some() && one.version == own.version
                    }
            })
            .map(|one| one.id),
        _ => is_acknowledged(own).then_some(own.id),
    };
    of_key()
        .filter(|own| own.client == write.client && own.returned_event < write.invoked_event)
        .filter_map(source)
        .collect()
}

/// Where a write was applied, in order.
fn applied<'a>(write: &'a Operation, cluster: &'a Cluster) -> impl Iterator<Item = (EventId, NodeId)> {
    cluster.trace().numbered(write.invoked_event.index()).filter_map(|(id, event)| match event.kind {
        EventKind::Visible { node, op, .. } if op == write.id => Some((id, node)),
        _ => None,
    })
}

/// Whether a replica replaced a write with one that has seen it: the new write was accepted there first, or arrived while it could
/// still count towards its quorum. A write that has timed out can't, however late it arrives.
fn is_succession(overwrite: &Overwrite, cluster: &Cluster) -> bool {
    overwrite.heard
        && cluster.history().operations.get(overwrite.by.index()).is_none_or(|new| {
            overwrite.event < new.returned_event
                || applied(new, cluster).next().is_none_or(|(_, node)| node == overwrite.node)
        })
}

/// A replica that only refuses a write displaces nothing, unless no replica had accepted the write when it was acknowledged.
fn was_displaced(write: &Operation, overwrite: &Overwrite, cluster: &Cluster) -> bool {
    let has_applied = |until: EventId, is_it: &dyn Fn(NodeId) -> bool| {
        let mut events =
            cluster.trace().numbered(write.invoked_event.index()).take_while(|(id, _)| *id < until);
        events.any(|(_, event)| matches!(event.kind, EventKind::Visible { node, op, .. } if op == write.id && is_it(node)))
    };
    has_applied(overwrite.event, &|node| node == overwrite.node)
        || !has_applied(write.returned_event, &|_| true)
}

fn group_losses(cluster: &Cluster, writes: impl Iterator<Item = (EventId, OpId, String)>) -> Vec<LossGroup> {
    let mut all: Vec<LossGroup> = Vec::new();
    for (event, op, why) in writes {
        let at = explanation::time_of(event, cluster);
        match all.last_mut() {
            Some(last) if last.at == at && last.explanation == why => last.writes.push(op),
            _ => all.push(LossGroup { at, explanation: why, writes: vec![op] }),
        }
    }
    all
}

/// Whether the client was told that its write or compare-and-set took effect.
pub fn is_acknowledged(operation: &Operation) -> bool {
    matches!(operation.outcome, Outcome::Written | Outcome::Swapped)
}
