//! What survives a crash: the data, the known changes, and the answers given.

use netsplit_watch_macro::watched;

use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::durable::{Durable, Kept};
use netsplit_sim::durable_parts;
use netsplit_sim::ids::{NodeId, OpId, Version};
use netsplit_sim::protocol::Answer;

use super::Flaw;
use super::data::{Object, Slot};
use crate::parts::answers::Answers;
use crate::parts::crdt::dots::{Actor, Dot, Vector};
use crate::parts::durable_map::DurableMap;

#[derive(Clone, Default)]
pub struct Disk {
    /// Which of its lives the node is in; `None` until it has started with this disk.
    incarnation: Kept<Option<u32>>,
    /// Never given out twice.
    last_timestamp: Kept<u64>,
    objects: DurableMap<Slot, Object>,
    /// For each actor, the number up to which all changes are here.
    known: DurableMap<(), Vector>,
    /// Changes beyond those, that came as rumours while one before them has not come.
    beyond: DurableMap<Dot, ()>,
    answers: Answers,
}

/// What belongs to no key, handed on to the group that replaces this one.
#[derive(Clone, Debug, Default, Hash)]
pub struct Rest {
    /// For each actor, the number up to which all changes are here.
    known: Vector,
    /// Single changes beyond those.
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

    /// How many bytes it takes on the wire: a dot takes 14.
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

    /// Whether a change made under this name is known here.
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

    /// The disk of a member of a new group, fully synced. It has no name yet.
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

    /// The name under which the node makes changes.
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

    /// Its state merged with another copy's; `None` if that changes nothing.
    pub fn merged(&self, slot: Slot, theirs: &Object, flaw: Flaw) -> Option<Object> {
        let mut mine = self.get(slot).cloned().unwrap_or_else(|| slot.data.empty());
        mine.merge(theirs, flaw).then_some(mine)
    }

    /// By this clock, but after `held` and every version given out here, so that versions respect causality (RR-7506,
    /// 3.2.1).
    pub fn next_version(&mut self, node: NodeId, clock: u64, held: Option<Version>) -> Version {
        let after = self.last_timestamp.get().max(held.map_or(0, |version| version.counter));
        let counter = clock.max(after + 1);
        self.last_timestamp.set(counter);
        Version { counter, node }
    }

    /// For each actor, the number up to which all changes are here.
    pub fn known(&self) -> Vector {
        self.known.get(&()).cloned().unwrap_or_default()
    }

    /// Whether all changes that a vector covers are here.
    pub fn covers(&self, vector: &Vector) -> bool {
        self.known.get(&()).map_or(vector.is_empty(), |known| known.includes(vector))
    }

    /// Whether all changes that a vector covers are here, and no others besides those beyond a gap.
    pub fn knows_just(&self, vector: &Vector) -> bool {
        self.known.get(&()).map_or(vector.is_empty(), |known| known == vector)
    }

    /// Whether this change is here.
    pub fn knows(&self, dot: Dot) -> bool {
        self.known.get(&()).is_some_and(|known| known.contains(dot)) || self.beyond.get(&dot).is_some()
    }

    /// The dot of the node's next change. It counts as known.
    pub fn next_dot(&mut self, node: NodeId) -> Dot {
        let actor = self.actor(node);
        let dot = Dot { actor, counter: self.known().get(actor) + 1 };
        self.learn(dot);
        dot
    }

    /// Records that a change is here.
    pub fn learn(&mut self, dot: Dot) {
        if !self.knows(dot) {
            self.beyond.insert(dot, ());
            self.learn_all(&Vector::default());
        }
    }

    /// Records everything that a vector covers; `true` if anything was new.
    pub fn learn_all(&mut self, vector: &Vector) -> bool {
        if self.beyond.as_map().is_empty() && self.covers(vector) {
            return false;
        }
        let mut known = self.known();
        let mut changed = known.join(vector);
        // Single changes that now follow without a gap are part of the vector.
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

    /// How many changes it knows beyond a gap.
    pub fn beyond_a_gap(&self) -> usize {
        self.beyond.as_map().len()
    }

    /// What a copy lacks that knows all changes up to `base`.
    pub fn since(&self, base: &Vector) -> Vec<(Slot, Object)> {
        self.objects().filter_map(|(slot, object)| Some((slot, object.since(base)?))).collect()
    }

    /// The answer to a request that was carried out here before; `None` if it is new.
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
