//! Explains a lost write: which nodes had it, and why the last copy went.

use netsplit_checkers::Witness;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{EventId, NodeId, OpId};
use netsplit_sim::observe::lost_writes::LossKind;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use super::texts;
use super::{LossCause, LostWrite, LostWrites};
use crate::describe::units;
use crate::model::names::Names;
use crate::request_trace::{Fate, Hop, spread};

impl LostWrites {
    /// Records which nodes had applied the writes that were lost since the last call.
    pub(super) fn find_holders(&mut self, cluster: &Cluster) {
        let lost: OrderedSet<OpId> = cluster.losses()[self.taken.0..].iter().map(|loss| loss.op).collect();
        let Some(first) = lost.iter().next() else { return };
        let invoked = cluster.history().operations[first.index()].invoked_event;
        for event in cluster.trace().since(invoked.index()) {
            if let EventKind::Visible { node, op, .. } = event.kind
                && lost.contains(&op)
            {
                self.holders.or_default(op).insert(node);
            }
        }
    }

    /// `None` if no write was lost.
    pub(crate) fn witness(&self, cluster: &Cluster, names: &Names) -> Option<Witness> {
        let first = self.discarded.first()?;
        let mut operations: Vec<OpId> = self.discarded.iter().map(|lost| lost.op).collect();
        operations.put_in_order();
        let more = self.discarded.iter().any(|lost| (lost.event, lost.node) != (first.event, first.node));
        let all = units::count(self.acknowledged as u64, texts::ACKNOWLEDGED_WRITE);
        let sentence = texts::writes_lost(
            operations.len(),
            if operations.len() == 1 { texts::was(all) } else { texts::were(all) },
            self.describe_holders(&operations, names),
            if more { texts::BEGAN_AT } else { texts::AT },
            units::playhead(time_of(first.event, cluster)),
            first.describe_cause(cluster, names),
        );
        let (event, at) = (Some(u64::from(first.event.0)), Some(first.certain));
        Some(Witness { operations, nodes: vec![first.node], event, at, sentence })
    }

    /// A sentence with a space after it, or nothing if no holder is known.
    fn describe_holders(&self, writes: &[OpId], names: &Names) -> String {
        let each = || writes.iter().map(|op| self.holders.get(op).copied().unwrap_or_default());
        if each().any(|holders| holders.count() == 0) {
            return String::new();
        }
        let all = (0..names.nodes.len() as u16).map(NodeId);
        let nodes: Vec<&str> =
            all.filter(|node| each().any(|of| of.contains(*node))).map(|node| names.node(node)).collect();
        let them = if writes.len() == 1 { texts::IT } else { texts::THEM };
        let are_alike = each().all(|holders| holders.count() as usize == nodes.len());
        let listed = match nodes[..] {
            [only] => return texts::applied_only_on(only, them),
            [_, ..] if nodes.len() <= NAMED => netsplit_texts::listed(&nodes, "and"),
            _ => units::count(nodes.len() as u64, texts::HOLDER),
        };
        if are_alike { texts::applied_on(listed, them) } else { texts::each_applied_on_some(listed) }
    }
}

/// More holders than this are counted, not named.
const NAMED: usize = 5;

pub fn time_of(event: EventId, cluster: &Cluster) -> Time {
    // In a thinned trace, this is the next event that is left.
    cluster.trace().numbered(event.index()).next().map_or(cluster.now(), |(_, event)| event.at)
}

impl LostWrite {
    /// The time from which its loss was known.
    pub fn known_at(&self, cluster: &Cluster) -> Time {
        self.certain.max(time_of(self.event, cluster))
    }

    pub(super) fn describe_cause(&self, cluster: &Cluster, names: &Names) -> String {
        let node = names.node(self.node);
        match self.cause {
            LossCause::Gone(LossKind::Expired) => texts::tombstone_expired(node),
            LossCause::Gone(LossKind::Replaced) => match self.resynced_from(cluster) {
                Some(source) => match self.wipe_of(source, cluster) {
                    Some(at) if !cluster.is_persistent(source) => {
                        texts::resynced_from_empty(node, names.node(source), units::playhead(at))
                    }
                    Some(at) => texts::resynced_from_wiped(node, names.node(source), units::playhead(at)),
                    None => texts::resynced(node, names.node(source)),
                },
                None => texts::discarded(node),
            },
            LossCause::Gone(LossKind::Unsynced | LossKind::Wiped) if !cluster.is_persistent(self.node) => {
                texts::crashed_without_persistence(node)
            }
            LossCause::Gone(LossKind::Unsynced) => texts::crashed_before_disk(node),
            LossCause::Gone(LossKind::Wiped) => texts::disk_wiped(node),
            LossCause::Gone(LossKind::NeverKept) => texts::never_stored(node),
            LossCause::Outdated => texts::older_with_newer_timestamp(node),
        }
    }

    fn resynced_from(&self, cluster: &Cluster) -> Option<NodeId> {
        match cluster.trace().get(self.event.index())?.kind {
            EventKind::Delivered { from, .. } => from.node(),
            _ => None,
        }
    }

    /// The first node that had received this write, and lost its disk before the write was lost.
    pub fn wiped_holder(&self, cluster: &Cluster) -> Option<NodeId> {
        cluster.wipes().iter().map(|(node, _)| *node).find(|node| self.wipe_of(*node, cluster).is_some())
    }

    fn wipe_of(&self, node: NodeId, cluster: &Cluster) -> Option<Time> {
        wipe_with(cluster, self.op, node, self.event).map(|wipe| time_of(wipe, cluster))
    }
}

/// The event that wiped a node's disk with a write on it, up to `until`. The wipe of a node that never had the write explains nothing.
pub fn wipe_with(cluster: &Cluster, write: OpId, node: NodeId, until: EventId) -> Option<EventId> {
    let invoked = cluster.history().operations.get(write.index())?.invoked_event;
    let had_it = |wipe: &EventId| {
        let mut events = cluster.trace().numbered(invoked.index()).take_while(|(id, _)| id < wipe);
        let wiped = time_of(*wipe, cluster);
        // A long run discards the events that would show it.
        cluster.trace().get(invoked.index()).is_none()
            || events.any(|(_, event)| matches!(event.kind, EventKind::Visible { node: at, op, .. } if (at, op) == (node, write)))
            // A backup can store a write long before it applies it.
            || was_replicated_to(node, &spread(cluster, write, wiped).unwrap_or_default(), wiped)
    };
    let wipes = cluster.wipes().iter().filter(|(wiped, at)| *wiped == node && (invoked..=until).contains(at));
    wipes.map(|(_, at)| *at).find(had_it)
}

/// A node that only passes on the client's request or its response doesn't store the write.
fn was_replicated_to(node: NodeId, hops: &[Hop], until: Time) -> bool {
    let responds = |index| hops.iter().any(|next| next.parent == Some(index) && next.to.client().is_some());
    hops.iter().enumerate().any(|(index, hop)| {
        let is_handled = matches!(hop.fate, Fate::Handled { at, .. } if at <= until);
        hop.to == node.into() && hop.from.node().is_some() && is_handled && !responds(index)
    })
}
