//! How the leaderless store's data moves to a new replica group when a shard is replaced.
//!
//! The replicas have no agreed order of writes, so every sealed replica contributes its data, including its
//! hints. The copies of a key are merged as in a read. Timestamps and version vectors are preserved, so a
//! client's earlier token stays valid.
//!
//! Versions never repeat. The new group's timestamps are higher than all that it inherited, and the actors of
//! its dots include the group's generation.

use std::rc::Rc;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable::Durable;

use super::content::Content;
use super::levels::Level;
use super::{Disk, Quorum, Settings, Versions, ring};
use crate::parts::request_memory::RequestMemory;
use crate::portable::{Parcels, Part, Portable};
use crate::prelude::*;

#[derive(Clone, Debug, Hash)]
pub enum Parcel {
    /// A replica's copy of a key, merged with its hints for that key.
    Content(Content),
    /// The state that isn't tied to a key, and the tombstones that have expired.
    Rest { memory: RequestMemory, last_timestamp: u64, expired: OrderedMap<Key, Content> },
}

impl Portable for Quorum {
    type Parcel = Parcel;

    /// The unsealed nodes must be fewer than R and fewer than W, so that they can't form a quorum. The sealed
    /// nodes must include a read quorum of every key, so that they have every acknowledged write and tolerate
    /// as many wiped disks as a read does. If the coordinator accepts too few replies, or if quorums are
    /// sloppy or counted by region, all nodes are sealed, because a write may be on only one.
    fn sealed_by(settings: &Settings, members: u16) -> u16 {
        let rules = settings.fitted(members).rules;
        let (Level::Any(r), Level::Any(w), false) =
            (rules.read_level(), rules.write_level(), rules.accepts() || rules.is_sloppy())
        else {
            return members;
        };
        let outside = members - rules.n;
        (members + 1 - r.min(w)).max(outside + r).max(members / 2 + 1)
    }

    fn pack(&self, part: Part) -> Option<Parcel> {
        let Some(key) = part else {
            let mut memory = self.disk.memory.clone();
            memory.synced();
            return Some(Parcel::Rest {
                memory,
                last_timestamp: self.disk.last_timestamp.get(),
                expired: self.disk.expired.as_map().clone(),
            });
        };
        let begun = self.disk.handed_on.get(&key);
        let held = self.local(key);
        let content = match (begun, held) {
            (Some(begun), held) => self.merge(held.as_ref(), begun),
            (None, held) => held?,
        };
        Some(Parcel::Content(match self.rules.versions {
            // The key may still have siblings from before the setting was changed.
            Versions::Timestamps => Content::Stamped(content.newest()?),
            Versions::Vectors => content,
        }))
    }

    fn rank(&self) -> (u64, u64) {
        (0, 0)
    }

    fn merge(parcel: &mut Parcel, other: &Parcel) {
        match (parcel, other) {
            (Parcel::Content(mine), Parcel::Content(theirs)) => {
                // The rule for vectors also picks the newer of two timestamped values.
                *mine = mine.merged(theirs, Versions::Vectors, false);
            }
            (
                Parcel::Rest { memory, last_timestamp, expired },
                Parcel::Rest { memory: others, last_timestamp: theirs, expired: more },
            ) => {
                memory.merge(others);
                *last_timestamp = (*last_timestamp).max(*theirs);
                for (&key, theirs) in more.iter() {
                    let mine = expired.or_insert_with(key, || theirs.clone());
                    *mine = mine.merged(theirs, Versions::Vectors, false);
                }
            }
            // Two parcels of the same part are always of the same kind.
            _ => {}
        }
    }

    fn unpack(
        me: NodeId,
        members: u16,
        settings: &Settings,
        generation: u32,
        parcels: &Parcels<Self>,
    ) -> Disk {
        let Settings { rules, regions } = settings.fitted(members);
        let mut disk = Disk::default();
        disk.generation.set(generation);
        let mut last = 0;
        let mut elsewhere = OrderedMap::new();
        for (&part, parcel) in parcels {
            match (part, &**parcel) {
                (Some(key), Parcel::Content(content)) => {
                    let newest = content.newest().map_or(0, |cell| cell.version.counter);
                    last = last.max(newest);
                    if ring::covers(ring::start(key, members), me, rules.n, members, &regions) {
                        disk.copies.insert(key, content.clone());
                    } else {
                        elsewhere.insert(key, content.clone());
                    }
                }
                (None, Parcel::Rest { memory, last_timestamp, expired }) => {
                    expired.iter().for_each(|(&key, content)| disk.expired.insert(key, content.clone()));
                    let begun = memory.newest().map_or(0, |version| version.counter);
                    last = last.max(begun).max(*last_timestamp);
                    disk.memory = memory.clone();
                }
                _ => {}
            }
        }
        disk.handed_on = Rc::new(elsewhere);
        disk.last_timestamp.set(last);
        disk.synced();
        disk
    }

    fn bytes(parcel: &Parcel) -> u32 {
        match parcel {
            Parcel::Content(content) => 4 + content.bytes(),
            Parcel::Rest { memory, .. } => 8 + memory.wire_bytes(),
        }
    }

    fn completes(&self, call: Call, reached: Nodes) -> bool {
        let (key, is_read) = (call.key(), matches!(call, Call::Read { .. }));
        let level = if is_read { self.rules.read_level() } else { self.rules.write_level() };
        self.can_complete(level, key, reached)
    }
}
