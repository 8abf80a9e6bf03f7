//! How a group of the leaderless store is replaced by another.
//!
//! Nobody agreed on an order here, so every sealed replica counts, and what they hold of a key is merged as a read
//! would merge it: timestamps or vectors stay what they were, and a client's token of before is understood. What a
//! replica keeps for another, with a hint, is part of what it holds.
//!
//! Numbers that replicas give out never repeat: a timestamp is greater than every one that was handed on, and dots
//! are made under a name that has the generation in it.

use std::rc::Rc;

use netsplit_sim::durable::Durable;
use netsplit_sim::ids::NodeId;

use super::content::{Content, Versions};
use super::levels::Level;
use super::rules::{Rules, regions};
use super::{Disk, Quorum, ring};
use crate::parts::request_memory::RequestMemory;
use crate::portable::{Parcels, Part, Portable};

#[derive(Clone, Debug, Hash)]
pub enum Parcel {
    /// Its own copy of a key, merged with the hints that it keeps for others.
    Content(Content),
    /// What belongs to no key.
    Rest { memory: RequestMemory, last_timestamp: u64 },
}

impl Portable for Quorum {
    type Parcel = Parcel;

    /// The nodes left out must be fewer than R and fewer than W, also within a single key's list, and the sealed ones
    /// must include a replica of every acknowledged write. As many as a read asks for are sealed, so that as many
    /// disks may be wiped as reads survive. If a coordinator accepts too few replies, others stand in or one region is
    /// enough, a single node may have a write, so all are sealed.
    fn sealed_by(parameters: &[u64], members: u16) -> u16 {
        let rules = Rules::of(parameters, members);
        let (Level::Any(r), Level::Any(w), false) =
            (rules.reads, rules.writes, rules.accepts || rules.sloppy)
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
            return Some(Parcel::Rest { memory, last_timestamp: self.disk.last_timestamp.get() });
        };
        let begun = self.disk.handed_on.get(&key);
        let held = self.local(key);
        let content = match (begun, held) {
            (Some(begun), held) => self.merge(held.as_ref(), begun),
            (None, held) => held?,
        };
        Some(Parcel::Content(match self.rules.versions {
            // It may still have siblings from before the parameter was changed.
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
                // Of timestamps the newest counts by this rule, too.
                *mine = mine.merged(theirs, Versions::Vectors, false);
            }
            (
                Parcel::Rest { memory, last_timestamp },
                Parcel::Rest { memory: others, last_timestamp: theirs },
            ) => {
                memory.merge(others);
                *last_timestamp = (*last_timestamp).max(*theirs);
            }
            // A part is a key or it is none, so both are of one kind.
            _ => {}
        }
    }

    fn unpack(
        me: NodeId,
        members: u16,
        parameters: &[u64],
        generation: u32,
        parcels: &Parcels<Self>,
    ) -> Disk {
        let (n, regions) = (Rules::of(parameters, members).n, regions(parameters, members));
        let mut disk = Disk::default();
        disk.generation.set(generation);
        let mut last = 0;
        let mut elsewhere = netsplit_sim::collections::ordered::OrderedMap::new();
        for (&part, parcel) in parcels {
            match (part, &**parcel) {
                (Some(key), Parcel::Content(content)) => {
                    let newest = content.newest().map_or(0, |cell| cell.version.counter);
                    last = last.max(newest);
                    if ring::covers(ring::start(key, members), me, n, members, &regions) {
                        disk.copies.insert(key, content.clone());
                    } else {
                        elsewhere.insert(key, content.clone());
                    }
                }
                (None, Parcel::Rest { memory, last_timestamp }) => {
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
}
