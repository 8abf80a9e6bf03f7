//! How gossip's data moves to a new replica group when a shard is replaced.
//!
//! An acknowledged write may be on only one replica, so all replicas have to be sealed. Their objects and
//! version vectors are merged, as gossip would have merged them. So the new group's replicas start out
//! identical.
//!
//! A node's number in the new group may have belonged to another node in the old group. So every member picks
//! a new incarnation when it starts, as a wiped node does. This way no dot is reused, and the old and new
//! members have separate entries in a counter.
//!
//! The version vector may cover updates to keys that moved to another group. That is harmless, because this
//! group gets no requests for those keys.

use netsplit_sim::collections::ordered::OrderedMap;

use super::data::{Data, Object, Slot};
use super::disk::{Disk, Rest};
use super::{Flaw, Gossip, Settings};
use crate::portable::{Parcels, Part, Portable};
use crate::prelude::*;

#[derive(Clone, Debug, Hash)]
pub enum Parcel {
    /// A key's object of each data type.
    Objects(OrderedMap<Data, Object>),
    /// The state that isn't tied to a key.
    Rest(Rest),
}

impl Portable for Gossip {
    type Parcel = Parcel;

    fn sealed_by(_settings: &Settings, members: u16) -> u16 {
        members
    }

    fn pack(&self, part: Part) -> Option<Parcel> {
        let Some(key) = part else { return Some(Parcel::Rest(self.disk.rest())) };
        let slot = |data| Slot { data, key };
        let held = Data::ALL.into_iter().filter_map(|data| Some((data, self.disk.get(slot(data))?.clone())));
        let objects: OrderedMap<Data, Object> = held.collect();
        (!objects.is_empty()).then_some(Parcel::Objects(objects))
    }

    fn rank(&self) -> (u64, u64) {
        (0, 0)
    }

    fn merge(parcel: &mut Parcel, other: &Parcel) {
        match (parcel, other) {
            (Parcel::Objects(mine), Parcel::Objects(theirs)) => {
                for (data, object) in theirs {
                    // Deliberate flaws don't affect handovers.
                    mine.or_insert_with(*data, || data.empty()).merge(object, Flaw::None);
                }
            }
            (Parcel::Rest(mine), Parcel::Rest(theirs)) => mine.merge(theirs),
            // Two parcels of the same part are always of the same kind.
            _ => {}
        }
    }

    fn unpack(
        _me: NodeId,
        _members: u16,
        _settings: &Settings,
        _generation: u32,
        parcels: &Parcels<Self>,
    ) -> Disk {
        let rest = match parcels.get(&None).map(|parcel| &**parcel) {
            Some(Parcel::Rest(rest)) => rest.clone(),
            _ => Rest::default(),
        };
        let keys = parcels.iter().filter_map(|(&part, parcel)| match &**parcel {
            Parcel::Objects(objects) => Some((part?, objects)),
            Parcel::Rest(_) => None,
        });
        let of_key = |(key, objects): (Key, &OrderedMap<Data, Object>)| -> Vec<(Slot, Object)> {
            objects.iter().map(|(&data, object)| (Slot { data, key }, object.clone())).collect()
        };
        Disk::beginning_with(keys.flat_map(of_key), rest)
    }

    fn bytes(parcel: &Parcel) -> u32 {
        match parcel {
            Parcel::Objects(objects) => objects.values().map(|object| 5 + object.bytes()).sum(),
            Parcel::Rest(rest) => rest.bytes(),
        }
    }
}
