//! How the atomic register's data moves to a new replica group when a shard is replaced.
//!
//! The handover works like a final read. A majority is sealed, so for each key it has a tag at least as high
//! as any that a client has seen. Every member of the new group starts with the highest tag of each key, so
//! the tags that it chooses are higher still.
//!
//! A write that reached none of the sealed members was never acknowledged. If it is retried, it keeps the tag
//! that its coordinator chose if that is remembered, and otherwise gets a new tag.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::durable::Durable;

use super::{AtomicRegister, Disk, Settings, newer};
use crate::parts::request_memory::RequestMemory;
use crate::parts::store::Cell;
use crate::portable::{Parcels, Part, Portable};
use crate::prelude::*;

#[derive(Clone, Debug, Hash)]
pub enum Parcel {
    Cell(Cell),
    /// The record of the writes that a replica has begun, which isn't tied to a key.
    Memory(RequestMemory),
}

impl Portable for AtomicRegister {
    type Parcel = Parcel;

    /// Once a majority is sealed, the other nodes can't form one. It also overlaps every majority that stored
    /// a write.
    fn sealed_by(_settings: &Settings, members: u16) -> u16 {
        members / 2 + 1
    }

    fn pack(&self, part: Part) -> Option<Parcel> {
        match part {
            Some(key) => self.disk.store.get(key).map(Parcel::Cell),
            None => {
                let mut memory = self.disk.memory.clone();
                memory.synced();
                Some(Parcel::Memory(memory))
            }
        }
    }

    fn rank(&self) -> (u64, u64) {
        (0, 0)
    }

    fn merge(parcel: &mut Parcel, other: &Parcel) {
        match (parcel, other) {
            (Parcel::Cell(mine), Parcel::Cell(theirs)) if newer(theirs, mine) => *mine = *theirs,
            (Parcel::Memory(mine), Parcel::Memory(theirs)) => mine.merge(theirs),
            // This cell is already the newer one. Two parcels of the same part are always of the same kind.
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
        let mut disk = Disk::default();
        for (&part, parcel) in parcels {
            match (part, &**parcel) {
                (Some(key), Parcel::Cell(cell)) => disk.store.put(key, *cell),
                (None, Parcel::Memory(memory)) => disk.memory = memory.clone(),
                _ => {}
            }
        }
        disk.synced();
        disk
    }

    /// Excludes the 44-byte header of this protocol's messages.
    fn bytes(parcel: &Parcel) -> u32 {
        match parcel {
            Parcel::Cell(_) => 28,
            Parcel::Memory(memory) => memory.wire_bytes(),
        }
    }

    fn completes(&self, _call: Call, reached: Nodes) -> bool {
        reached.count() >= self.majority()
    }
}
