//! A node's disk: its copy of the shard map, its replicas of shards, the data that has arrived for new ones, and its part of the
//! controller.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable::Durable;
use netsplit_sim::protocol::Configuration;
use netsplit_sim::sharding::{Move, Shard, ShardId, ShardMap};

use super::Flaw;
use super::member::{Family, Image, Member};
use super::shard_map::{ControllerState, First};
use crate::partitioning::Layout;
use crate::portable::Part;
use crate::prelude::*;
use crate::raft::Raft;

/// The records, without the replicas' data.
#[derive(Clone, Default)]
pub struct Records {
    /// Version 0 before the first start.
    pub map: Rc<ShardMap>,
    pub copies: OrderedMap<ShardId, Rc<Copy>>,
    /// On the only controller, this is its state. With a replicated controller, it is the state before the first decision.
    pub controller: Option<Rc<ControllerState>>,
    /// Every parameter set that this node has served with. Writes acknowledged under earlier ones count too.
    pub used: Rc<Vec<Configuration>>,
}

impl Records {
    /// The members of a shard of which this node has a replica.
    pub fn members(&self, id: ShardId) -> Option<&[NodeId]> {
        self.copies.get(&id).map(|copy| &copy.shard.members[..])
    }
}

#[derive(Clone)]
pub struct Copy {
    pub shard: Shard,
    pub state: State,
    /// The shard's initial data, for members that don't have it yet.
    pub image: Option<Rc<Image>>,
    /// On the shard's collector, the members that have installed the initial data.
    pub installed: Vec<NodeId>,
}

#[watched]
impl Copy {
    /// A replica on a node that isn't the shard's collector.
    pub fn new(shard: Shard, state: State) -> Self {
        Self { shard, state, image: None, installed: Vec::new() }
    }
}

#[derive(Clone)]
pub enum State {
    /// Serves, if the shard map says so.
    Serving,
    /// Stopped serving.
    Sealed,
    /// Its data is arriving.
    Arriving(Arrival),
}

/// The data received so far for a new shard.
#[derive(Clone, Default)]
pub struct Arrival {
    pub parcels: Image,
    /// The last part received from each old shard. A shard that hasn't sent any has no entry.
    pub cursors: OrderedMap<ShardId, Part>,
    /// The old shards that were copied completely.
    pub complete: Vec<ShardId>,
}

/// The records, their last synced version, and the replicas.
#[derive(Clone, Default)]
pub struct Disk {
    pub records: Records,
    kept: Records,
    changed: bool,
    /// The replicas that are serving or sealed.
    pub members: OrderedMap<ShardId, Box<dyn Member>>,
    /// Dropped replicas, kept until the disk has synced.
    leaving: OrderedMap<ShardId, Box<dyn Member>>,
    /// This node's Raft instance for the controller. Every node has one, because any may become a member.
    pub raft: Option<Box<Raft>>,
    /// A test's planted bug. It is stored here so that it survives a restart without being one of the run's parameters.
    pub flaw: Option<Flaw>,
    /// Whether a client uses the level `one`. A single replica can then complete a request, so a handover seals them all.
    pub seals_all: bool,
    /// The shards' protocol. It is `None` only on the placeholder that the kernel keeps while the node has its disk. Like the fields
    /// before and after it, it is configuration and not data, so it survives a wipe.
    pub(super) family: Option<&'static Family>,
    /// The layout of a [single group](super::single_group), whose settings have none.
    pub single_group: Option<Rc<Layout>>,
    /// The first map of a cluster with shards. Every node would compute the same one, so they share it.
    pub(super) first: Option<Rc<First>>,
}

#[watched]
impl Disk {
    pub(super) fn new(family: &'static Family, flaw: Option<Flaw>, single_group: Option<Rc<Layout>>) -> Self {
        Self { family: Some(family), flaw, single_group, ..Self::default() }
    }

    /// Mutable access to the records. The caller must request a sync.
    pub fn change(&mut self) -> &mut Records {
        self.changed = true;
        &mut self.records
    }

    pub fn copy(&mut self, id: ShardId) -> Option<&mut Copy> {
        self.change().copies.get_mut(&id).map(Rc::make_mut)
    }

    /// Drops this node's replica of a shard.
    pub fn drop_copy(&mut self, id: ShardId) {
        self.change().copies.remove(&id);
        if let Some(member) = self.members.remove(&id) {
            self.leaving.insert(id, member);
        }
    }

    /// Each move in this node's map for which it is receiving data, with the data received so far.
    pub fn arriving(&self) -> impl Iterator<Item = (&Move, &Arrival)> {
        self.records.map.moves.iter().filter_map(|moved| {
            let copy = self.records.copies.get(&moved.to.id)?;
            match &copy.state {
                State::Arriving(arrival) => Some((moved, arrival)),
                State::Serving | State::Sealed => None,
            }
        })
    }
}

impl Durable for Disk {
    fn wiped(&self) -> Self {
        Self {
            seals_all: self.seals_all,
            family: self.family,
            single_group: self.single_group.clone(),
            first: self.first.clone(),
            ..Self::default()
        }
    }

    fn synced(&mut self) {
        if std::mem::take(&mut self.changed) {
            self.kept = self.records.clone();
            self.leaving.clear();
        }
        self.members.values_mut().for_each(|member| member.synced());
        self.raft.iter_mut().for_each(|raft| Protocol::disk(&mut **raft).synced());
    }

    fn lose_unsynced(&mut self) {
        self.records = self.kept.clone();
        self.changed = false;
        let records = &self.records;
        let had = |id: &ShardId| {
            records.copies.get(id).is_some_and(|copy| !matches!(copy.state, State::Arriving(_)))
        };
        self.members.extend(std::mem::take(&mut self.leaving));
        self.members.retain(|id, _| had(id));
        self.members.values_mut().for_each(|member| member.lose_unsynced());
        self.raft.iter_mut().for_each(|raft| Protocol::disk(&mut **raft).lose_unsynced());
    }
}
