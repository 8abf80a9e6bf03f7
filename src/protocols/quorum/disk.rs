//! The state that survives a crash.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;

use super::content::Content;
use super::hinted_handoff::Hint;
use crate::parts::durable_map::DurableMap;
use crate::parts::request_memory::RequestMemory;
use crate::prelude::*;

#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) copies: DurableMap<Key, Content>,
    /// The hints that this node stores, by owner and key.
    pub(super) hints: DurableMap<(NodeId, Key), Hint>,
    /// The tombstones that were discarded. A real store keeps no such record, and this one never sends it or
    /// shows it to clients. It serves only to distinguish a deleted write from a lost one, and to keep dots
    /// unique.
    pub(super) expired: DurableMap<Key, Content>,
    pub(super) memory: RequestMemory,
    /// The last timestamp that this node issued. It never issues a timestamp twice.
    pub(super) last_timestamp: Kept<u64>,
    /// The disk's incarnation number, which keeps its dots distinct from those before a wipe. It is 0 until
    /// the node creates a dot.
    pub(super) life: Kept<u64>,
    /// The replica group's generation, which rises each time that the shard is replaced.
    pub(super) generation: Kept<u32>,
    /// The data that the group inherited for keys that this node doesn't store. The next group may need it,
    /// if the replicas of those keys never started.
    pub(super) handed_on: Rc<OrderedMap<Key, Content>>,
}

durable_parts!(Disk: copies, hints, expired, memory, last_timestamp, life, generation);
