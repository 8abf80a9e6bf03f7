//! A replica's copy of one key, and how two copies merge. A copy is either one timestamped value, or siblings
//! with a version vector.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::digest::Digest;
use netsplit_sim::frame::KeyView;
use netsplit_sim::observe::lost_writes::Name;

use super::Versions;
use crate::parts::store::Cell;
use crate::parts::version_vector::{Dot, Seen};
use crate::prelude::*;

/// The most siblings that a key may have.
pub(super) const MAX_SIBLINGS: usize = 16;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Content {
    /// A single value. The highest timestamp wins.
    Stamped(Cell),
    /// Concurrent values.
    Siblings(Rc<Siblings>),
}

/// The concurrent values of a key and their causal history, as a dotted version vector set (Almeida, Baquero,
/// Gonçalves, Preguiça and Fonte, *Scalable and Accurate Causality Tracking for Eventually Consistent
/// Stores*, DAIS 2014).
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Siblings {
    /// Sorted by dot.
    pub(super) values: Vec<Sibling>,
    /// The dots of these values, and of every write that they superseded.
    pub(super) seen: Seen,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Sibling {
    /// Identifies the write that created this sibling.
    pub(super) dot: Dot,
    /// The written value. Its timestamp plays no part in deciding which siblings survive a merge.
    pub(super) cell: Cell,
}

#[watched]
impl Content {
    pub(super) fn cells(&self) -> impl Iterator<Item = &Cell> {
        let (one, several) = match self {
            Self::Stamped(cell) => (Some(cell), &[][..]),
            Self::Siblings(siblings) => (None, siblings.values.as_slice()),
        };
        one.into_iter().chain(several.iter().map(|sibling| &sibling.cell))
    }

    pub(super) fn newest(&self) -> Option<Cell> {
        self.cells().copied().max_by_key(order)
    }

    pub(super) fn holds(&self, op: OpId) -> bool {
        self.cells().any(|cell| cell.op == op)
    }

    /// Whether this copy contains an acknowledged write, or a write that superseded it. A write without a dot
    /// was timestamped, and counts as older than any sibling.
    pub(super) fn keeps(&self, written: &Written) -> bool {
        match self {
            // A request that reached two coordinators has two timestamps, so the operation is compared too.
            Self::Stamped(cell) => cell.op == written.op || order(cell) >= (written.version, written.op),
            Self::Siblings(siblings) => {
                let seen = |name: &Name| siblings.seen.contains((*name).into());
                written.names.is_empty() || self.holds(written.op) || written.names.iter().any(seen)
            }
        }
    }

    /// Calls `tell` for each write of `self` that the merge dropped although `other` hadn't seen it. The
    /// second argument is the write that was kept.
    pub(super) fn dropped_unseen(&self, other: &Self, merged: &Self, mut tell: impl FnMut(OpId, OpId)) {
        match (self, other, merged) {
            (Self::Stamped(cell), _, Self::Stamped(by)) if cell.op != by.op => tell(cell.op, by.op),
            (Self::Siblings(mine), Self::Siblings(theirs), _) => {
                let Some(by) = merged.newest() else { return };
                let gone =
                    |sibling: &&Sibling| !merged.holds(sibling.cell.op) && !theirs.seen.contains(sibling.dot);
                mine.values.iter().filter(gone).for_each(|sibling| tell(sibling.cell.op, by.op));
            }
            _ => {}
        }
    }

    /// Merges two copies. The merge is commutative, associative and idempotent.
    pub(super) fn merged(&self, other: &Self, versions: Versions, by_counter: bool) -> Self {
        match (versions, self, other) {
            (Versions::Timestamps, ..) => {
                let newest = self.newest().into_iter().chain(other.newest()).max_by_key(order);
                newest.map_or_else(|| self.clone(), Self::Stamped)
            }
            (Versions::Vectors, Self::Siblings(a), Self::Siblings(b)) => {
                if a == b {
                    return self.clone();
                }
                Self::Siblings(Rc::new(a.joined(b, by_counter)))
            }
            // The setting has changed to vectors, so a timestamped value is older than any sibling.
            (Versions::Vectors, Self::Siblings(_), Self::Stamped(_)) => self.clone(),
            (Versions::Vectors, Self::Stamped(_), Self::Siblings(_)) => other.clone(),
            (Versions::Vectors, Self::Stamped(a), Self::Stamped(b)) => {
                Self::Stamped(if order(a) < order(b) { *b } else { *a })
            }
        }
    }

    /// A hash for comparing replicas. It is never 0, because 0 means that the key is missing.
    pub(super) fn digest(&self, key: Key) -> u64 {
        let mut digest = Digest::default();
        key.hash(&mut digest);
        self.hash(&mut digest);
        digest.finish() | 1
    }

    pub(super) fn answer(this: Option<&Self>) -> Answer {
        let mut found: Vec<_> =
            this.into_iter().flat_map(Self::cells).map(|cell| (cell.value, cell.version)).collect();
        if found.len() > 1 {
            found.put_in_order_by_key(|(_, version)| *version);
            return Answer::Values(found);
        }
        Answer::Read(found.pop())
    }

    /// The causal history of the values. It is empty for a timestamped value.
    pub(super) fn seen(&self) -> Seen {
        match self {
            Self::Stamped(_) => Seen::default(),
            Self::Siblings(siblings) => siblings.seen.clone(),
        }
    }

    /// Adds its values to a replica's view, oldest first.
    pub(super) fn view(&self, key: Key, keys: &mut Vec<KeyView>) {
        let from = keys.len();
        keys.extend(self.cells().map(|cell| KeyView {
            key,
            value: cell.value,
            version: cell.version,
            op: cell.op,
        }));
        keys[from..].put_in_order_by_key(|view| view.version);
    }

    /// Replaces every value, for a Byzantine node.
    pub(super) fn forge(&mut self, value: Value) {
        match self {
            Self::Stamped(cell) => cell.value = value,
            Self::Siblings(siblings) => {
                let mut forged = Siblings::clone(siblings);
                forged.values.iter_mut().for_each(|sibling| sibling.cell.value = value);
                *siblings = Rc::new(forged);
            }
        }
    }

    /// The size on the wire: 22 bytes for a timestamped value, or 38 for each sibling plus the causal
    /// history.
    pub(super) fn bytes(&self) -> u32 {
        match self {
            Self::Stamped(_) => 22,
            Self::Siblings(siblings) => (siblings.values.len() * 38 + siblings.seen.words() * 8) as u32,
        }
    }
}

/// The sort key for last write wins. The operation breaks ties, because a wiped node whose clock was set back
/// can reuse a timestamp.
fn order(cell: &Cell) -> (netsplit_sim::ids::Version, OpId) {
    (cell.version, cell.op)
}

#[watched]
impl Siblings {
    /// The siblings after a write by a client that had seen `seen`.
    pub(super) fn written(&self, new: Sibling, seen: &Seen) -> Self {
        let mut values: Vec<Sibling> =
            self.values.iter().copied().filter(|sibling| !seen.contains(sibling.dot)).collect();
        values.push(new);
        values.put_in_order_by_key(|sibling| sibling.dot);
        let mut all = self.seen.clone();
        all.join(seen);
        all.insert(new.dot);
        Self { values, seen: all }
    }

    /// How many siblings would remain beside a write by a client that had seen `seen`.
    pub(super) fn count_unseen(&self, seen: &Seen) -> usize {
        self.values.iter().filter(|sibling| !seen.contains(sibling.dot)).count()
    }

    /// Keeps the values that both sides have, and those that the other side hasn't seen. `by_counter` turns
    /// on a deliberate flaw.
    fn joined(&self, other: &Self, by_counter: bool) -> Self {
        let survives = |sibling: &Sibling, there: &Self| {
            let superseded = if by_counter {
                there.values.iter().any(|newer| newer.dot.counter > sibling.dot.counter)
            } else {
                there.seen.contains(sibling.dot)
            };
            !superseded || there.values.iter().any(|other| other.dot == sibling.dot)
        };
        let mine = self.values.iter().filter(|sibling| survives(sibling, other));
        let others = other.values.iter().filter(|sibling| survives(sibling, self));
        let mut values: Vec<Sibling> = mine.chain(others).copied().collect();
        values.put_in_order_by_key(|sibling| sibling.dot);
        values.dedup_by_key(|sibling| sibling.dot);
        // A write that was retried at a second coordinator has two dots. Keep only one sibling for it.
        let mut ops = netsplit_sim::collections::ordered::OrderedSet::new();
        values.retain(|sibling| ops.insert(sibling.cell.op));
        let mut seen = self.seen.clone();
        seen.join(&other.seen);
        Self { values, seen }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parts::version_vector::Actor;
    use netsplit_sim::ids::{NodeId, Version};
    use netsplit_sim::random::{Purpose, Random, stream};

    fn sibling(node: u16, counter: u64) -> Sibling {
        let op = u32::from(node) * 100 + counter as u32;
        let version = Version { counter: u64::from(op), node: NodeId(node) };
        let cell = Cell { value: Value(u64::from(op)), version, op: OpId(op) };
        Sibling { dot: Dot { actor: Actor::new(NodeId(node), 0), counter }, cell }
    }

    fn content(siblings: &Siblings) -> Content {
        Content::Siblings(Rc::new(siblings.clone()))
    }

    fn merged(a: &Content, b: &Content) -> Content {
        a.merged(b, Versions::Vectors, false)
    }

    fn values(content: &Content) -> Vec<u64> {
        content.cells().map(|cell| cell.value.0).collect()
    }

    /// Two clients write through one node with the same context. Both values stay, where a plain vector would lose
    /// one.
    #[test]
    fn two_writes_with_the_same_context_are_siblings() {
        let first = Siblings::default().written(sibling(0, 1), &Seen::default());
        let both = first.written(sibling(0, 2), &Seen::default());
        assert_eq!(values(&content(&both)), [1, 2]);
        let resolved = both.written(sibling(0, 3), &both.seen);
        assert_eq!(values(&content(&resolved)), [3]);
        assert_eq!(values(&merged(&content(&both), &content(&resolved))), [3]);
    }

    #[test]
    fn a_caption_gives_each_sibling_a_vector_only_if_its_dot_is_its_whole_history() {
        let text = |siblings| crate::quorum::captions::with_vector(&siblings).expect("it has values").text;
        let nothing = Seen::default();
        let first = Siblings::default().written(sibling(0, 1), &nothing);
        assert_eq!(text(first.written(sibling(1, 1), &nothing)), "v1 [n1:1] and v101 [n2:1]");
        assert_eq!(text(first.written(sibling(1, 1), &first.seen)), "v101 [n1:1 n2:1]");
        assert_eq!(text(first.written(sibling(0, 2), &nothing)), "v1 and v2 [n1:2]");
    }

    /// A client has seen its own write, but not the concurrent ones of the same node.
    #[test]
    fn a_write_supersedes_only_what_its_client_has_seen() {
        let both = (Siblings::default().written(sibling(0, 1), &Seen::default()))
            .written(sibling(0, 2), &Seen::default());
        let mut own = Seen::default();
        own.insert(sibling(0, 2).dot);
        let next = both.written(sibling(0, 3), &own);
        assert_eq!(values(&content(&next)), [1, 3]);
        // At an empty replica, the write must not claim to have seen the first sibling.
        let elsewhere = Siblings::default().written(sibling(1, 1), &own);
        let all = merged(&content(&elsewhere), &content(&both));
        assert_eq!(values(&all), [1, 101]);
    }

    #[test]
    fn one_write_tried_at_two_nodes_is_one_value() {
        let mut again = sibling(1, 1);
        again.cell = sibling(0, 1).cell;
        let first = content(&Siblings::default().written(sibling(0, 1), &Seen::default()));
        let second = content(&Siblings::default().written(again, &Seen::default()));
        let both = merged(&first, &second);
        assert_eq!(values(&both), [1]);
        assert_eq!(both, merged(&second, &first));
        assert_eq!(both, merged(&both, &second));
    }

    /// Replicas write and merge at random. Every merge order gives the same result, and a value is dropped
    /// only if a later writer had seen it.
    #[test]
    fn merging_is_a_join_and_loses_nothing() {
        let mut random = stream(5, Purpose::Faults, 0, 0);
        for _ in 0..500 {
            let mut replicas = vec![Siblings::default(); 3];
            let mut superseded = Seen::default();
            for _ in 0..10 {
                step(&mut random, &mut replicas, &mut superseded);
            }
            let [a, b, c] = [0, 1, 2].map(|i| content(&replicas[i]));
            let all = merged(&merged(&a, &b), &c);
            assert_eq!(all, merged(&a, &merged(&c, &b)));
            assert_eq!(all, merged(&all, &b));
            let made = replicas.iter().map(|r| r.seen.clone()).fold(Seen::default(), |mut sum, seen| {
                sum.join(&seen);
                sum
            });
            let Content::Siblings(all) = all else { unreachable!("siblings stay siblings") };
            for node in 0..3 {
                for counter in 1..=made.highest(Actor::new(NodeId(node), 0)) {
                    let sibling = sibling(node, counter);
                    let kept = all.values.contains(&sibling);
                    assert_eq!(kept, !superseded.contains(sibling.dot), "{}", sibling.dot.describe());
                }
            }
        }
    }

    /// Either merges one random replica into another, or writes at a random replica. The writer has read a
    /// random replica, or nothing.
    fn step(random: &mut Random, replicas: &mut [Siblings], superseded: &mut Seen) {
        let (at, from) = (random.below(3) as usize, random.below(3) as usize);
        if random.below(3) == 0 {
            let Content::Siblings(both) = merged(&content(&replicas[at]), &content(&replicas[from])) else {
                unreachable!("siblings stay siblings")
            };
            replicas[at] = Siblings::clone(&both);
            return;
        }
        let seen = if random.below(2) == 0 { replicas[from].seen.clone() } else { Seen::default() };
        superseded.join(&seen);
        let actor = Actor::new(NodeId(at as u16), 0);
        let counter = replicas[at].seen.highest(actor) + 1;
        replicas[at] = replicas[at].written(sibling(at as u16, counter), &seen);
    }
}
