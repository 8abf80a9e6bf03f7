//! Creates, restarts and drops this node's replicas of shards, as the shard map says.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::protocol::Configuration;
use netsplit_sim::regions::Regions;
use netsplit_sim::sharding::{ShardId, ShardMap};

use super::Sharded;
use super::disk::{Arrival, Copy, State};
use super::shard_map::First;
use crate::prelude::*;

#[watched]
impl Sharded {
    /// Creates the records on the node's very first start, when every shard is in place and every replica is empty.
    pub(super) fn create_records(&mut self) {
        // A node that joins or is wiped later may have other settings than the cluster began with.
        let shared = self.disk.first.clone().filter(|first| first.layout == self.layout);
        let First { map, next, .. } = &*shared.unwrap_or_else(|| First::of(&self.layout));
        let mut copies = OrderedMap::new();
        for shard in map.shards.iter().filter(|shard| shard.members.contains(&self.me)) {
            copies.insert(shard.id, Rc::new(Copy::new(shard.clone(), State::Serving)));
        }
        let records = self.disk.change();
        records.map = Rc::clone(map);
        records.copies = copies;
        self.create_controller(*next);
        let ids: Vec<ShardId> = self.disk.records.copies.keys().copied().collect();
        for id in ids {
            let Some(place) = self.place(id) else { continue };
            let members = &self.disk.records.copies[&id].shard.members;
            let (fitted, members) = (self.fitted(members), members.len() as u16);
            self.disk.members.insert(id, (self.family.make)(place, members, &fitted, None));
            self.give_membership(id);
        }
    }

    /// The settings for a shard's members, adjusted to the shard's size and with each member's region.
    pub(super) fn fitted(&self, members: &[NodeId]) -> Configuration {
        if self.is_single_group() {
            return self.inner.clone();
        }
        let regions: Vec<u16> = members.iter().map(|node| self.layout.region(*node)).collect();
        Configuration {
            regions: Regions::new(&regions, &[]),
            ..self.family.fitted(&self.inner, members.len() as u16)
        }
    }

    /// Records the current parameters.
    pub(super) fn use_parameters(&mut self) {
        if !self.disk.records.used.contains(&self.inner) {
            let inner = self.inner.clone();
            Rc::make_mut(&mut self.disk.change().used).push(inner);
        }
    }

    /// Restarts a replica from its disk.
    pub(super) fn reboot_member(&mut self, id: ShardId) {
        let (Some(place), Some(copy)) = (self.place(id), self.disk.records.copies.get(&id)) else { return };
        let members = copy.shard.members.len() as u16;
        let fitted = self.fitted(&copy.shard.members);
        if let Some(member) = self.disk.members.get_mut(&id) {
            member.reboot(place, members, &fitted);
        }
        self.give_membership(id);
    }

    /// Adopts a newer map: drops replicas that are no longer needed, prepares new ones, and retries waiting requests.
    pub(super) fn adopt(&mut self, map: Rc<ShardMap>, context: &mut Context<'_, Self>) {
        if map.version <= self.disk.records.map.version {
            return;
        }
        let before = std::mem::replace(&mut self.disk.change().map, Rc::clone(&map));
        let listed = |id: &ShardId| {
            map.shards.iter().any(|shard| shard.id == *id) || map.moves.iter().any(|moved| moved.to.id == *id)
        };
        let gone: Vec<ShardId> = self.disk.records.copies.keys().copied().filter(|id| !listed(id)).collect();
        if !gone.is_empty() {
            context.gives_up_a_copy();
        }
        for id in gone {
            self.disk.drop_copy(id);
            self.collecting.remove(&id);
        }
        for moved in &map.moves {
            let id = moved.to.id;
            if moved.to.members.contains(&self.me) && !self.disk.records.copies.contains_key(&id) {
                let copy = Copy::new(moved.to.clone(), State::Arriving(Arrival::default()));
                self.disk.change().copies.insert(id, Rc::new(copy));
            }
        }
        self.save(context);
        self.announce_epochs(&before, context);
        self.unseal_aborted(context);
        self.try_held(context);
        self.step_after(Span(1), context);
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::durable::Durable;
    use netsplit_sim::protocol::Settings as _;

    use super::*;
    use crate::partitioning::{Layout, ShardSettings};
    use crate::sharded::{disk::Disk, member::Family, settings::Settings};
    use crate::single_copy::SingleCopy;

    #[test]
    fn a_node_shares_the_first_map_only_if_it_has_the_same_layout() {
        let layout = |replicas| Layout {
            keys: 4,
            nodes: vec![NodeId(0), NodeId(1)],
            regions: vec![0; 2],
            rooms: Vec::new(),
            scheme: 0,
            settings: ShardSettings { replicas, ..ShardSettings::defaults(2) },
            own: Vec::new(),
            blocks: Vec::new(),
            pins: Vec::new(),
        };
        let first = First::of(&layout(1));
        let mut disk = Disk::new(const { &Family::of::<SingleCopy>() }, None, None);
        disk.first = Some(Rc::clone(&first));
        let map_with = |replicas| {
            let inner = <SingleCopy as Protocol>::Settings::defaults(2).values().into();
            let settings = Settings { layout: Some(Box::new(layout(replicas))), inner };
            Sharded::boot(NodeId(1), 2, &settings, disk.wiped()).disk.records.map
        };
        assert!(Rc::ptr_eq(&map_with(1), &first.map));
        assert_eq!(map_with(2).shards[0].members, [NodeId(0), NodeId(1)]);
    }
}
