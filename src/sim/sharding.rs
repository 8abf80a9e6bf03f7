//! How the data of a cluster is split among its nodes, as plain data: the map that nodes route by, and what a node
//! tells a viewer of the shards that it holds.
//!
//! A *shard* is some of the keys, with the nodes that hold copies of them. (The chapter calls it a partition; we keep
//! that word for a cut in the network.)

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use crate::ids::{Key, NodeId};

/// Never reused, so shards with the same keys and members at different times are different.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ShardId(pub u32);

/// A shard's display name: 0 is shard A. Unlike its id, a label passes to the shard that replaces it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ShardLabel(pub u16);

impl Hash for ShardLabel {
    /// A label is only for display, so it stays out of the run hash.
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Shard {
    pub id: ShardId,
    pub label: ShardLabel,
    /// In ascending order; at least one.
    pub keys: Rc<[Key]>,
    /// All different. The first is asked first. Inside the shard, members are known by their place here.
    pub members: Vec<NodeId>,
}

/// A new shard that replaces others.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Move {
    pub to: Shard,
    /// The shards that hold its keys until then.
    pub from: Vec<ShardId>,
    /// Whether its keys are here as far as they can be while the old shards serve, and those are now being sealed.
    pub sealing: bool,
}

/// One version of the map: which shard holds which key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ShardMap {
    /// Higher versions are newer.
    pub version: u64,
    /// In ascending order.
    pub nodes: Vec<NodeId>,
    /// In display order. Only `owners` says which shard holds a key: one that is being replaced may still list it.
    pub shards: Vec<Shard>,
    /// Shards that are being made.
    pub moves: Vec<Move>,
    /// By key: the place of its shard in `shards`.
    pub owners: Rc<[u16]>,
    /// Where keys and nodes lie on the ring, for schemes that hash.
    pub picture: Picture,
}

/// Where keys and nodes lie in the space of a hash function, for schemes that have one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Picture {
    /// By key. Empty if keys are not hashed.
    pub places: Rc<[u64]>,
    /// Where nodes lie, in order, with one point for each virtual node. Empty if nodes are not hashed.
    pub points: Rc<[(u64, NodeId)]>,
}

impl ShardMap {
    /// The shard that holds a key; `None` for a key that the store does not have.
    pub fn owner(&self, key: Key) -> Option<&Shard> {
        self.shards.get(usize::from(*self.owners.get(key.0 as usize)?))
    }

    pub fn shard(&self, id: ShardId) -> Option<&Shard> {
        self.shards.iter().find(|shard| shard.id == id)
    }

    /// The keys of a shard in use.
    pub fn held(&self, id: ShardId) -> impl Iterator<Item = Key> {
        let place = self.shards.iter().position(|shard| shard.id == id);
        let owned = move |&(_, &owner): &(usize, &u16)| Some(usize::from(owner)) == place;
        self.owners.iter().enumerate().filter(owned).map(|(key, _)| Key(key as u32))
    }
}

/// What a copy of a shard is doing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ShardState {
    Serving,
    /// It serves no longer: its shard is being replaced, and this copy is kept until that is done.
    Sealed,
    /// Its keys are arriving.
    Arriving {
        /// Keys that have arrived.
        have: u32,
        /// Keys that it will have.
        of: u32,
    },
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardView {
    pub id: ShardId,
    pub state: ShardState,
    /// As the protocol calls it.
    pub role: &'static str,
    /// Whether it believes that it leads.
    pub leads: bool,
    /// Its term or epoch, if the protocol has them.
    pub term: Option<u64>,
    /// Keys that have been written.
    pub keys: u32,
    pub bytes: u64,
    /// Operations of clients that this copy carried out or coordinated since its node started.
    pub served: u64,
}

/// What a node has moved since it started. What it has at hand itself does not count.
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
    /// Requests that came by an old map.
    pub stale: u64,
}

/// What a node knows about the shards.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShardingView {
    pub map: Rc<ShardMap>,
    /// Whether it keeps the map, and so has the newest version.
    pub keeps_map: bool,
    /// Nodes believed to be running, in ascending order.
    pub up: Vec<NodeId>,
    pub copies: Vec<ShardView>,
    /// Keys moved.
    pub traffic: Traffic,
}
