//! Plain data that describes how a cluster is sharded: the shard map that nodes use for routing, and each
//! node's view of its shards.
//!
//! A *shard* is a set of keys, together with the nodes that replicate them. The literature also calls it a
//! partition, but Netsplit reserves that word for network partitions.

use std::rc::Rc;

use crate::ids::{Key, NodeId};
use crate::observe::succession::Succession;

/// Identifies a shard. Ids are never reused, so a new shard differs from an earlier one with the same keys
/// and members.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ShardId(pub u32);

/// A shard's display name: 0 is shard A. Unlike its id, a label passes to the shard that replaces it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct ShardLabel(pub u16);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shard {
    pub id: ShardId,
    pub label: ShardLabel,
    /// The shard's keys, in ascending order. There is at least one.
    pub keys: Rc<[Key]>,
    /// The distinct nodes that replicate the shard. Requests go to the first one first. Within the shard, a
    /// member is identified by its index in this list.
    pub members: Vec<NodeId>,
}

/// A new shard that replaces others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Move {
    pub to: Shard,
    /// The shards that own its keys until the move completes.
    pub from: Vec<ShardId>,
    /// Whether the keys have been copied as far as possible while the old shards were serving, and the old
    /// shards are now being sealed.
    pub sealing: bool,
}

/// One version of the shard map, which assigns each key to a shard.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ShardMap {
    /// Higher versions are newer.
    pub version: u64,
    /// The cluster's nodes, in ascending order.
    pub nodes: Vec<NodeId>,
    /// The shards, in display order. Only `owners` says which shard owns a key, because a shard that is being
    /// replaced may still list it.
    pub shards: Vec<Shard>,
    /// The shards that are being created.
    pub moves: Vec<Move>,
    /// For each key, the index of its shard in `shards`.
    pub owners: Rc<[u16]>,
    /// The positions of keys and nodes on the ring, if the scheme uses hashing.
    pub picture: Picture,
    pub memberships: Memberships,
}

/// The replicas of a shard that count in one epoch. Each is given by its index in [`Shard::members`].
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Membership {
    /// It grows with every change.
    pub epoch: u64,
    /// The epoch in which the leader was chosen.
    pub leader_since: u64,
    /// The primary and then the backups that may replace it, or a chain from its head to its tail. There is at least one.
    pub members: Vec<NodeId>,
    /// Whether the last member is still copying the data.
    pub is_joining: bool,
    /// The replicas that an operator has removed.
    pub removed: Vec<NodeId>,
}

impl Membership {
    /// The membership with which a shard starts.
    pub fn first(replicas: u16) -> Self {
        Self { members: (0..replicas).map(NodeId).collect(), ..Self::default() }
    }

    /// The primary, or the head of a chain.
    pub fn leader(&self) -> NodeId {
        self.members[0]
    }
}

/// The memberships that have changed since their shards started.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Memberships(pub Vec<(ShardId, Membership)>);

/// The positions of keys and nodes in the hash space, for display.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Picture {
    /// The position of each key. It is empty if keys aren't hashed.
    pub places: Rc<[u64]>,
    /// The position of each virtual node, in ascending order. It is empty if nodes aren't hashed.
    pub points: Rc<[(u64, NodeId)]>,
}

impl ShardMap {
    /// The shard that owns a key, or `None` if the store has no such key.
    pub fn owner(&self, key: Key) -> Option<&Shard> {
        self.shards.get(self.owner_index(key)?)
    }

    /// The index of a key's owner in `shards`.
    pub fn owner_index(&self, key: Key) -> Option<usize> {
        self.owners.get(self.placed_as(key).0 as usize).copied().map(usize::from)
    }

    /// The key that decides where a key is stored. [`Key::QUIET`] goes wherever the first key goes, so no scheme has to know it,
    /// and it doesn't shift any range or hash.
    pub fn placed_as(&self, key: Key) -> Key {
        if self.counts(key) { key } else { Key(0) }
    }

    /// Whether a key counts towards the sizes of shards and moves. [`Key::QUIET`] doesn't, unless a program uses so many keys that
    /// it is an ordinary one.
    pub fn counts(&self, key: Key) -> bool {
        key != Key::QUIET || (key.0 as usize) < self.owners.len()
    }

    /// Whether a shard stores a key, even if it doesn't own the key yet or any more.
    pub fn is_stored_in(&self, key: Key, shard: &Shard) -> bool {
        shard.keys.binary_search(&self.placed_as(key)).is_ok()
    }

    /// The keys that a shard stores, in ascending order. Unlike [`Shard::keys`], they may end with [`Key::QUIET`].
    pub fn stored_keys(&self, shard: &Shard) -> impl Iterator<Item = Key> {
        let has_quiet = !self.counts(Key::QUIET) && self.is_stored_in(Key::QUIET, shard);
        shard.keys.iter().copied().chain(has_quiet.then_some(Key::QUIET))
    }

    /// The shard that a key is moving to.
    pub fn next_owner(&self, key: Key) -> Option<&Shard> {
        self.moves.iter().map(|moved| &moved.to).find(|shard| self.is_stored_in(key, shard))
    }

    pub fn shard(&self, id: ShardId) -> Option<&Shard> {
        self.shards.iter().find(|shard| shard.id == id)
    }

    pub fn membership(&self, shard: &Shard) -> Membership {
        let changed = self.memberships.0.iter().find(|(id, _)| *id == shard.id);
        changed.map_or_else(|| Membership::first(shard.members.len() as u16), |(_, known)| known.clone())
    }

    /// The size of the map in a message. Consecutive keys are sent as a range.
    pub fn bytes(&self) -> u32 {
        let keys = |shard: &Shard| {
            shard.keys.chunk_by(|a, b| a.0 + 1 == b.0).map(|run| run.len().min(2) as u32).sum::<u32>()
        };
        let shards = self.shards.iter().chain(self.moves.iter().map(|moved| &moved.to));
        shards.map(|shard| 8 + 4 * keys(shard) + 2 * shard.members.len() as u32).sum::<u32>()
            + 32 * self.memberships.0.len() as u32
    }

    /// The keys that a shard currently owns.
    pub fn held(&self, id: ShardId) -> impl Iterator<Item = Key> {
        let place = self.shards.iter().position(|shard| shard.id == id);
        let owned = move |&(_, &owner): &(usize, &u16)| Some(usize::from(owner)) == place;
        self.owners.iter().enumerate().filter(owned).map(|(key, _)| Key(key as u32))
    }
}

/// The state of one replica of a shard.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ShardState {
    Serving,
    /// The replica has stopped serving because its shard is being replaced. It is kept until the move
    /// completes.
    Sealed,
    /// The replica is receiving its keys.
    Arriving {
        /// The number of keys that have arrived.
        have: u32,
        /// The total number of keys to receive.
        of: u32,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardView {
    pub id: ShardId,
    pub state: ShardState,
    /// The protocol's name for this replica's role.
    pub role: &'static str,
    /// Whether this replica believes that it is the leader.
    pub leads: bool,
    /// Its term or epoch, if the protocol has them.
    pub term: Option<u64>,
    pub succession: Option<Succession>,
    /// The number of keys that have been written.
    pub keys: u32,
    pub bytes: u64,
    /// The number of client operations that this replica has executed or coordinated since its node started.
    pub served: u64,
}

/// A node's sharding traffic since it started. Transfers within the node don't count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// Keys received.
    pub keys_in: u64,
    /// Bytes of keys received.
    pub bytes_in: u64,
    /// Keys sent.
    pub keys_out: u64,
    /// Bytes of keys sent.
    pub bytes_out: u64,
    /// Requests that it forwarded or redirected.
    pub passed_on: u64,
    /// Requests that were routed with an outdated shard map.
    pub stale: u64,
}

/// How far a member of the controller has got with the operator's changes, which are numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ControllerStatus {
    /// The node's term, if it is the leader.
    pub leads_in: Option<u64>,
    /// The last change in its log, committed or not.
    pub proposed: u32,
    /// The last change that it knows to be applied or refused for good.
    pub decided: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ControllerRole {
    /// The node is the only controller.
    Only,
    Leader,
    Follower,
}

/// A node's view of the shards.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardingView {
    pub map: Rc<ShardMap>,
    /// Whether this node is the only controller, and so has the newest version.
    pub keeps_map: bool,
    /// `None` if this node isn't a member of the controller.
    pub controller: Option<ControllerRole>,
    /// Nodes believed to be running, in ascending order.
    pub up: Vec<NodeId>,
    pub copies: Vec<ShardView>,
    pub traffic: Traffic,
}
