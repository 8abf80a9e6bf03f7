//! The choice of virtual nodes beside the ring.

use netsplit_scenario::model::{Lock, limits};

use super::band::is_editable;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

const PARAMETER: &str = "virtual_nodes";
/// The imbalance falls only with the square root of the count, so chance would hide the effect of smaller steps.
const COUNTS: [u64; 4] = [1, 4, 16, 256];
/// Each shard runs its own copy of the protocol, so more shards would swamp the nodes and the browser.
const MOST_SHARDS: u64 = 128;

/// The counts to offer, and the current one. `None` if the user can't change it here.
pub fn choices(workspace: &Workspace, side: Side) -> Option<(Vec<u64>, u64)> {
    let run = &workspace.runs[side];
    if !workspace.page.has_tools() || !is_editable(workspace, side) {
        return None;
    }
    let (_, current) = run.session.partitioning().into_iter().find(|(one, _)| one.id == PARAMETER)?;
    // Each arc can be a shard, but arcs with the same replicas in the same order share one.
    let nodes = run.moves.members.len() as u64;
    let orders = (1..=nodes).rev().take(run.session.group_size().into()).fold(1, u64::saturating_mul);
    let mut counts = COUNTS.to_vec();
    counts.retain(|count| *count != current && orders.min(count * nodes) <= MOST_SHARDS);
    counts.insert(counts.partition_point(|count| *count < current), current);
    Some((counts, current))
}

/// Replays the run with this many virtual nodes per node. It also adds keys, because a few dozen are uneven on any ring.
pub fn choose(workspace: &mut Workspace, side: Side, count: &str) {
    let run = &workspace.runs[side];
    let mut scenario = run.session.scenario().clone();
    let (old_keys, nodes) = (scenario.keys, scenario.nodes.len() as u16);
    // An assignment or a lock would refuse the whole change.
    if workspace.page.assignment().is_none() && !run.is_locked(Lock::Workload) {
        scenario.resize_keys(limits::KEYS);
    }
    let growth = u64::from(scenario.keys / old_keys);
    let (Ok(count), Some(partitioning)) = (count.parse(), &mut scenario.partitioning) else { return };
    for (parameter, old) in run.session.partitioning() {
        let new = match parameter.id {
            PARAMETER => count,
            // With larger chunks, moving the keys takes about as long as before.
            "chunk" if growth > 1 => (old * growth).min(parameter.range.bounds(nodes).1),
            _ => continue,
        };
        partitioning.set(&parameter, new, nodes);
    }
    workspace.begin_undo_group();
    workspace.edit_from_start(side, scenario);
}
