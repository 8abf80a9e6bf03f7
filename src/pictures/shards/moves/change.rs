//! Finds the last change to the shards, and compares it with what another scheme would have done.

use std::rc::Rc;

use netsplit_protocols::partitioning::{self, Partitioned};
use netsplit_scenario::Session;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::NodeId;
use netsplit_sim::layout::Layout;
use netsplit_sim::sharding::ShardMap;
use netsplit_sim::time::Time;

use super::KeyMove;

/// Virtual nodes per node, on a ring that the lab sets up. Few enough that each can have a label.
pub const VIRTUAL_NODES: u64 = 4;

#[derive(Clone)]
pub struct Change {
    pub cause: Cause,
    /// `None` if the cluster made the change by itself.
    pub at: Option<Time>,
    /// The number of keys that get another first replica.
    pub moved: usize,
    /// The nodes that get a key of which they had no replica, in ascending order.
    pub receivers: Vec<NodeId>,
    pub is_done: bool,
    pub is_recent: bool,
    /// Whether no step of the script has followed it.
    pub is_last_step: bool,
    /// After a join or a leave: another scheme, and how many keys it would move.
    pub alternative: Option<(Alternative, usize)>,
    /// How many keys that scheme would copy to a node that had no replica of them.
    pub alternative_copies: usize,
    /// The virtual nodes before the change. Empty without a ring.
    pub old_points: Rc<[(u64, NodeId)]>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cause {
    Join(NodeId),
    Leave(NodeId),
    Other,
}

/// Modulo is compared with a ring, and every other scheme with modulo.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Alternative {
    Modulo,
    Ring,
}

impl Alternative {
    /// The id of its scheme.
    pub fn id(self) -> &'static str {
        match self {
            Self::Modulo => "modulo",
            Self::Ring => "ring",
        }
    }
}

/// The replicas of each key.
type Holders = Vec<Vec<NodeId>>;

/// The last change among the script's first steps, or else the moves that are in progress.
pub(super) fn last(session: &Session, map: &ShardMap, steps: usize) -> (Vec<KeyMove>, Option<Change>) {
    let now: Holders =
        map.owners.iter().map(|shard| map.shards[usize::from(*shard)].members.clone()).collect();
    let mut new = now.clone();
    for shard in map.moves.iter().map(|moving| &moving.to) {
        shard.keys.iter().for_each(|key| new[key.0 as usize].clone_from(&shard.members));
    }
    let mut change = Change {
        cause: Cause::Other,
        at: None,
        moved: 0,
        receivers: Vec::new(),
        is_done: map.moves.is_empty(),
        is_recent: true,
        is_last_step: false,
        alternative: None,
        alternative_copies: 0,
        old_points: Rc::clone(&map.picture.points),
    };
    let mut old = now.clone();
    // The cluster may have missed a change, or made one by itself. Then the script doesn't show which keys moved.
    let scripted =
        last_step(session, steps).filter(|step| step.after.nodes == map.nodes && holders(&step.after) == new);
    if let Some(Scripted { index, cause, before, after }) = scripted {
        old = holders(&before);
        change.cause = cause;
        change.at = Some(session.scenario().script[index].at);
        change.is_last_step = index + 1 == steps;
        if let Some((other, [old, new])) = alternative(&before, &after) {
            change.alternative = Some((other, moved(&old, &new)));
            let copied = old.iter().zip(&new).filter(|(old, new)| new.iter().any(|node| !old.contains(node)));
            change.alternative_copies = copied.count();
        }
        change.old_points = before.picture().points;
    }
    let (mut keys, mut receives) = (Vec::new(), vec![false; session.scenario().nodes.len()]);
    for ((old, now), new) in old.iter().zip(&now).zip(&new) {
        let mut gains_replica = false;
        for node in new.iter().filter(|node| !old.contains(node)) {
            (receives[node.index()], gains_replica) = (true, true);
        }
        keys.push(KeyMove { from: old[0], now: now[0], to: new[0], gains_replica, is_pending: false });
    }
    change.moved = moved(&old, &new);
    change.receivers = (0..receives.len() as u16).map(NodeId).filter(|node| receives[node.index()]).collect();
    (keys, (change.at.is_some() || !change.is_done).then_some(change))
}

struct Scripted {
    index: usize,
    cause: Cause,
    before: Layout,
    after: Layout,
}

/// The last step that the layout accepts.
fn last_step(session: &Session, steps: usize) -> Option<Scripted> {
    let (mut layout, mut last) = (session.layout()?, None);
    for (index, step) in session.scenario().script[..steps].iter().enumerate() {
        let StepAction::Do(Action::Reshape(reshape)) = &step.action else { continue };
        let cause = match reshape {
            Reshape::Join(node) => Cause::Join(*node),
            Reshape::Leave(node) | Reshape::Remove(node) => Cause::Leave(*node),
            _ => Cause::Other,
        };
        let before = layout.clone();
        if layout.reshape(reshape).is_ok() {
            last = Some((index, cause, before));
        }
    }
    last.map(|(index, cause, before)| Scripted { index, cause, before, after: layout })
}

fn holders(layout: &Layout) -> Holders {
    let mut holders = vec![Vec::new(); layout.keys as usize];
    for shard in layout.place() {
        shard.keys.iter().for_each(|key| holders[key.0 as usize].clone_from(&shard.owners));
    }
    holders
}

fn moved(old: &Holders, new: &Holders) -> usize {
    old.iter().zip(new).filter(|(old, new)| old[0] != new[0]).count()
}

/// Places the same keys on the same nodes with the other scheme.
fn alternative(before: &Layout, after: &Layout) -> Option<(Alternative, [Holders; 2])> {
    if before.nodes == after.nodes {
        return None;
    }
    let is_modulo = (before.partitioner().about)().id == Alternative::Modulo.id();
    let other = if is_modulo { Alternative::Ring } else { Alternative::Modulo };
    let scheme = partitioning::ALL.iter().position(|entry| (entry.about)().id == other.id())? as u16;
    let [old, new] = [before, after].map(|layout| {
        holders(&Layout {
            scheme,
            own: vec![VIRTUAL_NODES],
            blocks: Vec::new(),
            pins: Vec::new(),
            ..layout.clone()
        })
    });
    Some((other, [old, new]))
}
