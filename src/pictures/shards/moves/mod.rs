//! Where each key is, where it is going, and how many keys the last change moved. A key counts as being on the first replica
//! of its shard. Only the progress of a transfer is computed in every frame; the rest, once for each version of the shard map.

mod change;
mod node;
#[cfg(test)]
pub(crate) mod tests;
mod texts;
mod wording;

use netsplit_protocols::partitioning::ring;
use netsplit_scenario::Session;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::sharding::{Move, ShardState};
use netsplit_sim::time::Span;

use crate::Shards;
pub use change::{Alternative, Cause, Change, VIRTUAL_NODES};
pub use node::{DOTTED_KEYS, Dot, DotState, NodeKeys, node_colour};
pub use wording::{Meters, Tally, headline};

/// A finished change is recent for this long after it began.
const RECENT: Span = Span::from_s(20);

/// Empty without sharding.
#[derive(Clone, Default)]
pub struct Moves {
    /// The version of the shard map and the number of script steps that this was computed from.
    version: Option<(u64, usize)>,
    /// By key.
    pub keys: Vec<KeyMove>,
    pub change: Option<Change>,
    /// The nodes in the cluster, without those on standby.
    pub members: Vec<NodeId>,
    /// Whether the scheme puts nodes on a ring.
    pub has_ring: bool,
    /// Whether every key ends up on the next node clockwise. A load limit or a manual move makes exceptions.
    pub follows_ring: bool,
    pub is_replicated: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct KeyMove {
    /// Before the last change.
    pub from: NodeId,
    /// The node that serves it.
    pub now: NodeId,
    /// Once all moves have finished.
    pub to: NodeId,
    /// Whether the last change puts a replica of it on a node that had none.
    pub gains_replica: bool,
    /// Whether a node is still waiting for it.
    pub is_pending: bool,
}

impl KeyMove {
    pub fn moves(&self) -> bool {
        self.from != self.to
    }

    /// The node to draw it on: the new one only once the key has been copied.
    pub fn shown_on(&self) -> NodeId {
        if self.is_pending { self.now } else { self.to }
    }
}

impl Moves {
    /// Brings this up to the frame of `shards`. A run with a different past needs a new value.
    pub fn follow(&mut self, session: &Session, shards: &Shards<'_>) {
        let (map, now) = (shards.map, session.now());
        let steps = session.scenario().script.partition_point(|step| step.at <= now);
        if self.version != Some((map.version, steps)) {
            let (keys, change) = change::last(session, map, steps);
            let has_ring = !map.picture.points.is_empty() && map.picture.places.len() == keys.len();
            let is_next =
                |(key, hash): (&KeyMove, &u64)| ring::owner(&map.picture.points, *hash) == Some(key.to);
            *self = Self {
                follows_ring: has_ring && keys.iter().zip(map.picture.places.iter()).all(is_next),
                version: Some((map.version, steps)),
                keys,
                change,
                members: map.nodes.clone(),
                has_ring,
                is_replicated: session.group_size() > 1,
            };
        }
        for moving in &map.moves {
            self.follow_transfer(shards, moving);
        }
        if let Some(change) = &mut self.change {
            change.is_recent = !change.is_done || change.at.is_some_and(|at| now.since(at) < RECENT);
        }
    }

    /// A new replica copies one old shard after the other, each in key order, so its count of keys says which ones it has.
    fn follow_transfer(&mut self, shards: &Shards<'_>, moving: &Move) {
        let received = |node: &NodeId| match shards.view(*node, moving.to.id).map(|view| view.state) {
            Some(ShardState::Arriving { have, .. }) => have as usize,
            Some(ShardState::Serving | ShardState::Sealed) => usize::MAX,
            None => 0,
        };
        let mut earlier = 0;
        for old in moving.from.iter().filter_map(|id| shards.map.shard(*id)) {
            let new_members = moving.to.members.iter().filter(|node| !old.members.contains(node));
            let by_all = new_members.map(received).min().filter(|_| !moving.sealing).unwrap_or(usize::MAX);
            let is_from_old = |key: &&Key| shards.map.owner(**key).is_some_and(|shard| shard.id == old.id);
            for key in moving.to.keys.iter().filter(is_from_old) {
                self.keys[key.0 as usize].is_pending = earlier >= by_all;
                earlier += 1;
            }
        }
    }

    /// The same keys where they are now, with no trace of a change: for a class that is asked to predict it.
    #[must_use]
    pub fn without_change(&self) -> Self {
        let still = |key: &KeyMove| KeyMove { from: key.now, to: key.now, gains_replica: false, ..*key };
        Self { keys: self.keys.iter().map(still).collect(), change: None, ..self.clone() }
    }
}
