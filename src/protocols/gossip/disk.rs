//! The state that survives a crash: the data, the dots of the updates that it contains, and the latest
//! responses.

use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::durable::Durable;

use super::Flaw;
use super::data::{Object, Slot};
use crate::parts::answers::Answers;
use crate::parts::crdt::dots::{Actor, Dot, Vector};
use crate::parts::durable_map::DurableMap;
use crate::prelude::*;

#[derive(Clone, Default)]
pub struct Disk {
    /// Distinguishes this disk from the node's earlier, wiped ones. It is `None` until the node first starts
    /// with this disk.
    incarnation: Kept<Option<u32>>,
    /// The last timestamp that this node issued. It never issues a timestamp twice.
    last_timestamp: Kept<u64>,
    objects: DurableMap<Slot, Object>,
    /// The version vector: for each actor, the counter up to which the replica has every update.
    known: DurableMap<(), Vector>,
    /// Updates that the vector can't cover yet, because they arrived as rumours ahead of an earlier update.
    beyond: DurableMap<Dot, ()>,
    answers: Answers,
}

/// The state that isn't tied to a key, as it is handed to the next replica group.
#[derive(Clone, Debug, Default, Hash)]
pub struct Rest {
    /// The version vector: for each actor, the counter up to which the replica has every update.
    known: Vector,
    /// The dots that follow a gap, which the vector can't cover.
    beyond: OrderedSet<Dot>,
    answers: Answers,
    last_timestamp: u64,
}

impl Rest {
    pub fn merge(&mut self, other: &Self) {
        self.known.join(&other.known);
        self.beyond.extend(other.beyond.iter().copied());
        let known = &self.known;
        self.beyond.retain(|&dot| !known.contains(dot));
        self.answers.merge(&other.answers);
        self.last_timestamp = self.last_timestamp.max(other.last_timestamp);
    }

    /// The size on the wire, in bytes. A dot takes 14.
    pub fn bytes(&self) -> u32 {
        (self.known.len() + self.beyond.len()) as u32 * 14 + self.answers.wire_bytes() + 8
    }
}

#[watched]
impl Disk {
    /// Whether the node starts with this disk for the first time.
    pub fn is_new(&self) -> bool {
        self.incarnation.get().is_none()
    }

    pub fn begin(&mut self, incarnation: u32) {
        self.incarnation.set(Some(incarnation));
    }

    /// Whether this replica has an update by the actor with this node and incarnation.
    pub fn knows_name(&self, node: NodeId, incarnation: u32) -> bool {
        let actor = Actor { node, incarnation };
        self.known().get(actor) > 0 || self.beyond.as_map().keys().any(|dot| dot.actor == actor)
    }

    pub fn rest(&self) -> Rest {
        let beyond = self.beyond.as_map().keys().copied().collect();
        let mut answers = self.answers.clone();
        answers.synced();
        Rest { known: self.known(), beyond, answers, last_timestamp: self.last_timestamp.get() }
    }

    /// The initial, fully synced disk of a member of a new group. It has no incarnation yet.
    pub fn beginning_with(objects: impl IntoIterator<Item = (Slot, Object)>, rest: Rest) -> Self {
        let Rest { known, beyond, answers, mut last_timestamp } = rest;
        let mut disk = Self { answers, ..Self::default() };
        for (slot, object) in objects {
            let newest = object.cells().last().map_or(0, |cell| cell.version.counter);
            last_timestamp = last_timestamp.max(newest);
            disk.put(slot, object);
        }
        disk.learn_all(&known);
        beyond.into_iter().for_each(|dot| disk.learn(dot));
        disk.last_timestamp.set(last_timestamp);
        disk.synced();
        disk
    }

    /// The actor in the dots of this node's updates.
    pub fn actor(&self, node: NodeId) -> Actor {
        Actor { node, incarnation: self.incarnation.get().unwrap_or(0) }
    }

    pub fn get(&self, slot: Slot) -> Option<&Object> {
        self.objects.get(&slot)
    }

    pub fn put(&mut self, slot: Slot, object: Object) {
        self.objects.insert(slot, object);
    }

    pub fn objects(&self) -> impl Iterator<Item = (Slot, &Object)> {
        self.objects.as_map().iter().map(|(&slot, object)| (slot, object))
    }

    /// The result of merging another replica's object into this replica's, or `None` if that changes nothing.
    pub fn merged(&self, slot: Slot, theirs: &Object, flaw: Flaw) -> Option<Object> {
        let mut mine = self.get(slot).cloned().unwrap_or_else(|| slot.data.empty());
        mine.merge(theirs, flaw).then_some(mine)
    }

    /// A timestamp from `clock`, raised above `held` and above every timestamp that this node has issued, so
    /// that versions respect causality (RR-7506, 3.2.1).
    pub fn next_version(&mut self, node: NodeId, clock: u64, held: Option<Version>) -> Version {
        let after = self.last_timestamp.get().max(held.map_or(0, |version| version.counter));
        let counter = clock.max(after + 1);
        self.last_timestamp.set(counter);
        Version { counter, node }
    }

    /// The version vector: for each actor, the counter up to which the replica has every update.
    pub fn known(&self) -> Vector {
        self.known.get(&()).cloned().unwrap_or_default()
    }

    /// Whether this replica has every update that `vector` covers.
    pub fn covers(&self, vector: &Vector) -> bool {
        self.known.get(&()).map_or(vector.is_empty(), |known| known.includes(vector))
    }

    /// Whether this replica's version vector equals `vector`. Dots that follow a gap are ignored.
    pub fn knows_just(&self, vector: &Vector) -> bool {
        self.known.get(&()).map_or(vector.is_empty(), |known| known == vector)
    }

    /// Whether this replica has the update with this dot.
    pub fn knows(&self, dot: Dot) -> bool {
        self.known.get(&()).is_some_and(|known| known.contains(dot)) || self.beyond.get(&dot).is_some()
    }

    /// Creates the dot for this node's next update, and records it as known.
    pub fn next_dot(&mut self, node: NodeId) -> Dot {
        let actor = self.actor(node);
        let dot = Dot { actor, counter: self.known().get(actor) + 1 };
        self.learn(dot);
        dot
    }

    /// Records that this replica has an update.
    pub fn learn(&mut self, dot: Dot) {
        if !self.knows(dot) {
            self.beyond.insert(dot, ());
            self.learn_all(&Vector::default());
        }
    }

    /// Records that this replica has every update that `vector` covers. Returns whether its own vector grew.
    pub fn learn_all(&mut self, vector: &Vector) -> bool {
        if self.beyond.as_map().is_empty() && self.covers(vector) {
            return false;
        }
        let mut known = self.known();
        let mut changed = known.join(vector);
        // Move dots into the vector once the gap before them has closed.
        let singles: Vec<Dot> = self.beyond.as_map().keys().copied().collect();
        for dot in singles {
            if dot.counter == known.get(dot.actor) + 1 {
                changed |= known.add(dot);
            }
            if known.contains(dot) {
                self.beyond.remove(&dot);
            }
        }
        if changed {
            self.known.insert((), known);
        }
        changed
    }

    /// How many updates arrived ahead of an earlier one that is still missing.
    pub fn beyond_a_gap(&self) -> usize {
        self.beyond.as_map().len()
    }

    /// The objects to send to a replica whose version vector is `base`.
    pub fn since(&self, base: &Vector) -> Vec<(Slot, Object)> {
        self.objects().filter_map(|(slot, object)| Some((slot, object.since(base)?))).collect()
    }

    /// The response to a request that this node has already executed, or `None` if the request is new.
    pub fn answer(&self, op: OpId) -> Option<Answer> {
        self.answers.of(op)
    }

    pub fn remember(&mut self, op: OpId, answer: Answer) {
        self.answers.remember(op, answer);
    }

    pub fn footprint(&self) -> usize {
        let objects: usize = self.objects().map(|(_, object)| 48 + 3 * object.bytes() as usize).sum();
        let vector = self.known.get(&()).map_or(0, Vector::len) * 32;
        objects + vector + self.beyond.as_map().len() * 32 + self.answers.len() * 96
    }
}

durable_parts!(Disk: incarnation, last_timestamp, objects, known, beyond, answers);
