//! Finds the keys with acknowledged writes that can't all be kept. They count as lost or overwritten only
//! later, when the replicas reconcile.

use netsplit_protocols::profile::{Coordinator, Purpose};
use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{Key, NodeId};

use super::replica::{BEHIND_AFTER, before};
use super::writes::Writes;
use crate::map::Map;
use crate::state::run::Run;

impl Map<'_> {
    /// In ascending order.
    pub(crate) fn conflicts(&self) -> Vec<Key> {
        let (run, health) = (self.run, &self.state.health);
        let diverged = health.divergence.writes.iter().filter_map(|op| run.operation(*op));
        let mut keys = with_rival_values(run, &health.writes);
        keys.extend(diverged.map(|write| write.call.key()).chain(sold_twice(run)));
        keys.put_in_order();
        keys.dedup();
        keys
    }
}

/// The keys that have siblings, or whose replicas hold two writes that no node has both applied.
fn with_rival_values(run: &Run, writes: &Writes) -> Vec<Key> {
    let (profile, nodes) = (run.session.profile(), &run.frame.nodes);
    // A leader orders all writes, and only a script itself knows how it does.
    if profile.coordinator != Coordinator::AnyReplica
        || run.session.purpose() != Purpose::Store
        || run.is_scripted()
    {
        return Vec::new();
    }
    let (due, mut keys) = (Some(before(run, BEHIND_AFTER)), Vec::new());
    // By key: each distinct write, and the first node that holds it.
    let mut values: Vec<Vec<(&Operation, NodeId)>> = vec![Vec::new(); writes.keys.len()];
    for node in nodes {
        for held in &node.replica.keys {
            let index = held.key.0 as usize;
            let is_register = writes.keys.get(index).is_some_and(|key| !key.accumulates);
            let write = run.operation(held.op).filter(|write| is_register && is_acknowledged(write));
            let Some(write) =
                write.filter(|write| values[index].iter().all(|(known, _)| known.id != write.id))
            else {
                continue;
            };
            let is_rival = |(other, holder): &(&Operation, NodeId)| {
                *holder == node.id
                    || write.returned.min(other.returned) <= due && writes.are_apart(write.id, other.id)
            };
            if run.is_replica_of(node, held.key) {
                keys.extend(values[index].iter().any(is_rival).then_some(held.key));
                values[index].push((write, node.id));
            }
        }
    }
    keys
}

/// The seat of a scene, if two characters have bought it. That is a conflict even if the shops agree.
fn sold_twice(run: &Run) -> Option<Key> {
    let seat = run.session.scenario().seat.filter(|_| run.has_only_manual_requests())?;
    let all = run.session.cluster().history().operations.iter();
    let mut sales =
        all.filter(|one| one.call.key() == seat && is_acknowledged(one) && run.is_client_shown(one.client));
    let buyer = sales.next()?.client;
    sales.any(|sale| sale.client != buyer).then_some(seat)
}
