//! Dotted version vectors, which record the writes of a key that a replica or a client has seen (Parker et
//! al., *Detection of Mutual Inconsistency in Distributed Systems*, 1983; the dots are from Preguiça,
//! Baquero, Almeida, Fonte and Gonçalves, *Brief Announcement: Efficient Causality Tracking in Distributed
//! Storage Systems with Dotted Version Vectors*, PODC 2012).
//!
//! Every write of a key has a **dot**: the actor that coordinated it, and that actor's count of writes of the
//! key. A **version vector** gives, for each actor, the counter up to which all dots have been seen. A
//! client's history can have gaps: it may have written an actor's fifth dot without seeing the fourth. So a
//! [`Seen`] is a vector plus single dots. With only a vector, the client's next write would claim to have
//! seen the fourth write, and overwrite it.
//!
//! Only a read fills those gaps. So if clients share a coordinator and never read, each of their writes adds
//! a dot to their history, and takes a little longer to simulate than the one before.

use netsplit_watch_macro::watched;
use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::frame::Counter;
use netsplit_sim::ids::NodeId;
use netsplit_sim::observe::lost_writes::Name;
use netsplit_sim::time::Time;

use super::crdt::dots::{self, Vector};

/// One incarnation ("life") of a node. A node that lost its disk must not reuse its dots, so it becomes a new
/// actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Actor(u64);

/// Identifies a write by its actor and that actor's count of writes of the key, starting at 1.
pub type Dot = dots::Dot<Actor>;

/// A causal history: a version vector, and the single dots that it can't cover.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Seen {
    vector: Vector<Actor>,
    /// Dots that follow a gap.
    beyond: OrderedSet<Dot>,
}

/// The number of low bits of an actor that hold the incarnation. The high bits hold the node.
const LIFE_BITS: u32 = 48;

impl Actor {
    /// The actor for one incarnation of a node.
    pub fn new(node: NodeId, life: u64) -> Self {
        Self(u64::from(node.0) << LIFE_BITS | life & ((1 << LIFE_BITS) - 1))
    }

    /// A number for an incarnation that starts now. The first replica group uses the time in nanoseconds,
    /// with the highest bit clear. Later groups may reuse its node numbers, so they set that bit, and combine
    /// their generation with the time in microseconds.
    pub fn life(generation: u32, now: Time) -> u64 {
        const TIME_BITS: u32 = 36;
        const LATER: u64 = 1 << (LIFE_BITS - 1);
        if generation == 0 {
            return now.0.clamp(1, LATER - 1);
        }
        let generation = u64::from(generation) << TIME_BITS & (LATER - 1);
        LATER | generation | (now.0 / 1_000) & ((1 << TIME_BITS) - 1)
    }

    pub fn node(self) -> NodeId {
        NodeId((self.0 >> LIFE_BITS) as u16)
    }
}

impl From<Dot> for Name {
    fn from(dot: Dot) -> Self {
        [dot.actor.0, dot.counter]
    }
}

impl From<Name> for Dot {
    fn from([actor, counter]: Name) -> Self {
        Self { actor: Actor(actor), counter }
    }
}

#[watched]
impl Seen {
    pub fn contains(&self, dot: Dot) -> bool {
        self.vector.contains(dot) || self.beyond.contains(&dot)
    }

    /// The counter up to which every dot of an actor was seen.
    pub fn up_to(&self, actor: Actor) -> u64 {
        self.vector.get(actor)
    }

    /// The highest counter of an actor that was seen, even if it follows a gap.
    pub fn highest(&self, actor: Actor) -> u64 {
        let beyond = self.beyond.iter().rfind(|dot| dot.actor == actor);
        beyond.map_or(self.up_to(actor), |dot| dot.counter)
    }

    pub fn insert(&mut self, dot: Dot) {
        let up_to = self.up_to(dot.actor);
        if dot.counter > up_to {
            self.beyond.insert(dot);
        }
        if dot.counter == up_to + 1 {
            self.compact();
        }
    }

    pub fn join(&mut self, other: &Self) {
        self.vector.join(&other.vector);
        self.beyond.extend(other.beyond.iter().copied().filter(|&dot| !self.vector.contains(dot)));
        self.compact();
    }

    /// Whether this history contains every dot of `other`.
    pub fn covers(&self, other: &Self) -> bool {
        let gapless = other.vector.iter().all(|Dot { actor, counter }| {
            // Every counter above this history's vector must be present as a single dot.
            let above = counter.saturating_sub(self.up_to(actor));
            let dots = self.beyond.iter().filter(|dot| dot.actor == actor && dot.counter <= counter);
            above == dots.count() as u64
        });
        gapless && other.beyond.iter().all(|&dot| self.contains(dot))
    }

    /// Moves dots into the vector once their gap is filled, and drops those that it covers.
    fn compact(&mut self) {
        let (vector, mut has_gap) = (&mut self.vector, None);
        // The dots are visited in ascending order, so a run of consecutive dots is absorbed in one pass, and
        // all dots after an actor's first gap stay.
        self.beyond.retain(|&dot| {
            if has_gap != Some(dot.actor) {
                if dot.counter.saturating_sub(vector.get(dot.actor)) <= 1 {
                    vector.add(dot);
                    return false;
                }
                has_gap = Some(dot.actor);
            }
            true
        });
    }

    /// The size on the wire, in 64-bit words.
    pub fn words(&self) -> usize {
        2 * (self.vector.len() + self.beyond.len())
    }

    /// Encodes the history as a client's token: the length of the vector, and then an actor and a counter for
    /// each entry and each single dot.
    pub fn to_token(&self) -> Rc<[u64]> {
        let dots = self.vector.iter().chain(self.beyond.iter().copied());
        let words = dots.flat_map(|dot| [dot.actor.0, dot.counter]);
        std::iter::once(self.vector.len() as u64).chain(words).collect()
    }

    /// Decodes a client's token. A malformed token is not an error, but gives an arbitrary history.
    pub fn from_token(token: &[u64]) -> Self {
        let Some((&in_vector, pairs)) = token.split_first() else { return Self::default() };
        let mut seen = Self::default();
        for (index, pair) in pairs.chunks_exact(2).enumerate() {
            let dot = Dot { actor: Actor(pair[0]), counter: pair[1] };
            if dot.counter == 0 {
                continue;
            }
            if (index as u64) < in_vector {
                seen.vector.add(dot);
            } else {
                seen.beyond.insert(dot);
            }
        }
        seen.compact();
        seen
    }

    /// Formats the vector and then the single dots, such as `n1:4 n2:1 and n3:7`.
    pub fn describe(&self) -> String {
        let vector: Vec<String> = self.vector.iter().map(Dot::describe).collect();
        let beyond: Vec<String> = self.beyond.iter().map(|dot| dot.describe()).collect();
        match (vector.is_empty(), beyond.is_empty()) {
            (true, true) => "nothing".to_owned(),
            (false, true) => vector.join(" "),
            (true, false) => beyond.join(" "),
            (false, false) => format!("{} and {}", vector.join(" "), beyond.join(" ")),
        }
    }
}

impl Seen {
    /// The entries of the vector.
    pub fn counters(&self) -> Vec<Counter> {
        self.vector.iter().map(|dot| self.counter(dot)).collect()
    }

    /// The dots that follow a gap.
    pub fn counters_beyond(&self) -> Vec<Counter> {
        self.beyond.iter().map(|&dot| self.counter(dot)).collect()
    }

    /// A dot for display. Its incarnation is numbered by its rank among the node's incarnations in the
    /// vector.
    pub fn counter(&self, Dot { actor, counter }: Dot) -> Counter {
        let earlier =
            self.vector.iter().filter(|other| other.actor.node() == actor.node() && other.actor < actor);
        Counter { node: actor.node(), life: earlier.count(), count: counter.into() }
    }
}

impl Dot {
    /// Formats the dot, such as `n1:4`.
    pub fn describe(self) -> String {
        format!("n{}:{}", u32::from(self.actor.node().0) + 1, self.counter)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::random::{Purpose, Random, stream};

    fn dot(node: u16, counter: u64) -> Dot {
        Dot { actor: Actor::new(NodeId(node), 0), counter }
    }

    fn seen(dots: &[Dot]) -> Seen {
        let mut seen = Seen::default();
        dots.iter().for_each(|&dot| seen.insert(dot));
        seen
    }

    /// A random subset of the first five dots of three actors.
    fn some(random: &mut Random) -> Vec<Dot> {
        let all = (0..3).flat_map(|node| (1..=5).map(move |counter| dot(node, counter)));
        all.filter(|_| random.below(2) == 1).collect()
    }

    fn joined(a: &Seen, b: &Seen) -> Seen {
        let mut joined = a.clone();
        joined.join(b);
        joined
    }

    #[test]
    fn a_gap_stays_a_gap_until_it_is_filled() {
        let mut gap = seen(&[dot(0, 1), dot(0, 3)]);
        assert!(gap.contains(dot(0, 3)) && !gap.contains(dot(0, 2)));
        assert_eq!((gap.up_to(dot(0, 1).actor), gap.highest(dot(0, 1).actor)), (1, 3));
        assert_eq!(gap.describe(), "n1:1 and n1:3");
        gap.insert(dot(0, 2));
        assert_eq!(gap.describe(), "n1:3");
    }

    #[test]
    fn a_history_contains_exactly_the_inserted_dots() {
        let mut random = stream(1, Purpose::Faults, 0, 0);
        for _ in 0..2_000 {
            let (a, b) = (some(&mut random), some(&mut random));
            let mut backwards = a.clone();
            backwards.reverse();
            assert_eq!(seen(&a), seen(&backwards), "the order of seeing does not matter");
            let both = joined(&seen(&a), &seen(&b));
            for node in 0..3 {
                for counter in 1..=6 {
                    let dot = dot(node, counter);
                    assert_eq!(seen(&a).contains(dot), a.contains(&dot));
                    assert_eq!(both.contains(dot), a.contains(&dot) || b.contains(&dot));
                }
            }
            let actor = dot(1, 1).actor;
            let counters = a.iter().chain(&b).filter(|dot| dot.actor == actor).map(|dot| dot.counter);
            assert_eq!(both.highest(actor), counters.max().unwrap_or(0));
            assert_eq!(both, seen(&[&a[..], &b[..]].concat()), "a history has only one form");
            assert_eq!(seen(&a).covers(&seen(&b)), b.iter().all(|dot| a.contains(dot)));
            assert_eq!(Seen::from_token(&seen(&a).to_token()), seen(&a));
        }
    }

    #[test]
    fn joining_is_a_least_upper_bound() {
        let mut random = stream(2, Purpose::Faults, 0, 0);
        for _ in 0..2_000 {
            let [a, b, c] = [0; 3].map(|_| seen(&some(&mut random)));
            assert_eq!(joined(&a, &b), joined(&b, &a));
            assert_eq!(joined(&joined(&a, &b), &c), joined(&a, &joined(&b, &c)));
            assert_eq!(joined(&a, &a), a);
            assert!(joined(&a, &b).covers(&a) && joined(&a, &b).covers(&b));
            // The join is the least upper bound, so a history that covers both also covers their join.
            let above = joined(&joined(&a, &b), &c);
            assert!(above.covers(&joined(&a, &b)));
            if a.covers(&b) && b.covers(&a) {
                assert_eq!(a, b);
            }
        }
    }

    #[test]
    fn a_malformed_token_is_accepted() {
        for token in [&[][..], &[7], &[u64::MAX, 1, 2, 3], &[0, 5, 5, 5, 6]] {
            let seen = Seen::from_token(token);
            assert_eq!(Seen::from_token(&seen.to_token()), seen);
        }
    }

    #[test]
    fn incarnations_of_different_generations_differ() {
        let times = [0, 1, 999, 1_000, 5_000_000, 68_719_476_736, u64::MAX].map(Time);
        let lives = |generation| times.map(|now| Actor::life(generation, now));
        for (one, other) in [(0, 1), (1, 2), (7, 2_000), (0, 2_048)] {
            assert!(lives(one).iter().all(|life| !lives(other).contains(life)), "{one} and {other}");
        }
        assert!(lives(0).iter().chain(&lives(3)).all(|&life| life > 0 && life >> LIFE_BITS == 0));
        assert_eq!(Actor::life(0, Time(5)), 5);
        assert_ne!(Actor::life(4, Time(5_000)), Actor::life(4, Time(6_000)), "a disk was lost in between");
    }

    #[test]
    fn a_new_incarnation_is_a_new_actor() {
        let (before, after) = (Actor::new(NodeId(2), 1), Actor::new(NodeId(2), 2));
        assert_ne!(before, after);
        assert_eq!((before.node(), after.node()), (NodeId(2), NodeId(2)));
        let seen = seen(&[Dot { actor: before, counter: 1 }]);
        assert!(!seen.contains(Dot { actor: after, counter: 1 }));
    }
}
