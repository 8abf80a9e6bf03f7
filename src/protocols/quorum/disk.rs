//! What survives a crash.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable::Kept;
use netsplit_sim::durable_parts;
use netsplit_sim::ids::{Key, NodeId};

use super::content::Content;
use super::handing::Hint;
use crate::parts::durable_map::DurableMap;
use crate::parts::request_memory::RequestMemory;

#[derive(Clone, Debug, Default)]
pub struct Disk {
    pub(super) copies: DurableMap<Key, Content>,
    /// By owner and key.
    pub(super) hints: DurableMap<(NodeId, Key), Hint>,
    /// The tombstones that were discarded. A real store keeps no such record. It is never sent or read by clients, and only
    /// tells a deleted write from a lost one, and keeps dots unique.
    pub(super) expired: DurableMap<Key, Content>,
    pub(super) memory: RequestMemory,
    /// The last timestamp that this node gave out; it gives every one only once.
    pub(super) last_timestamp: Kept<u64>,
    /// Tells this life of the disk from earlier ones, for dots; 0 before the first.
    pub(super) life: Kept<u64>,
    /// The number of this group in a row of groups that replaced each other.
    pub(super) generation: Kept<u32>,
    /// The group's initial content of keys that this node does not hold. The next group may need it, if the holders
    /// of the key never started.
    pub(super) handed_on: Rc<OrderedMap<Key, Content>>,
}

durable_parts!(Disk: copies, hints, expired, memory, last_timestamp, life, generation);
