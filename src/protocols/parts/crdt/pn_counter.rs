//! The PN-counter (RR-7506, specification 7). Each actor has its own totals of increments and decrements, and
//! the value is all increments minus all decrements. Both totals only grow, so a merge keeps the higher of
//! each.

use netsplit_watch_macro::watched;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::ids::{OpId, Value, Version};

use super::Crdt;
use super::dots::{Actor, Dot, Vector};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct PnCounter {
    of: OrderedMap<Actor, Contribution>,
}

/// One actor's totals.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Contribution {
    /// The total of its increments. The type is wide enough never to overflow.
    pub added: u128,
    pub taken: u128,
    /// The counter in the dot of the actor's last update to this key.
    pub last: u64,
    pub version: Version,
    pub op: OpId,
}

#[watched]
impl PnCounter {
    /// Adds an amount. A negative amount counts as a decrement.
    pub fn add(&mut self, dot: Dot, amount: i64, version: Version, op: OpId) {
        let new = Contribution { added: 0, taken: 0, last: 0, version, op };
        let own = self.of.or_insert_with(dot.actor, || new);
        let size = u128::from(amount.unsigned_abs());
        if amount < 0 {
            own.taken += size;
        } else {
            own.added += size;
        }
        *own = Contribution { last: dot.counter, version, op, ..*own };
    }

    /// The counter's value. A negative value is in two's complement, as in the other stores.
    pub fn value(&self) -> Value {
        let sum =
            |sum: u64, of: &Contribution| sum.wrapping_add(of.added as u64).wrapping_sub(of.taken as u64);
        Value(self.of.values().fold(0, sum))
    }

    pub fn contributions(&self) -> impl Iterator<Item = (Actor, Contribution)> {
        self.of.iter().map(|(&actor, &of)| (actor, of))
    }

    pub fn newest(&self) -> Option<Contribution> {
        self.of.values().copied().max_by_key(|of| (of.version, of.op))
    }

    /// The entries of the actors that have updated the counter since `base`.
    pub fn since(&self, base: &Vector) -> Self {
        let newer = self.contributions().filter(|(actor, of)| of.last > base.get(*actor));
        Self { of: newer.collect() }
    }

    /// A deliberate flaw: adds the other replica's totals to these, so an update that arrives twice is
    /// counted twice.
    pub fn accumulate(&mut self, other: &Self) -> bool {
        for (actor, theirs) in other.contributions() {
            match self.of.get_mut(&actor) {
                Some(of) => {
                    let (added, taken) = (of.added + theirs.added, of.taken + theirs.taken);
                    let last = of.last.max(theirs.last);
                    *of = Contribution { added, taken, last, ..theirs };
                }
                None => {
                    self.of.insert(actor, theirs);
                }
            }
        }
        !other.of.is_empty()
    }

    /// Replaces every count, for a Byzantine node.
    pub fn forge(&mut self, value: Value) {
        for of in self.of.values_mut() {
            *of = Contribution { added: u128::from(value.0), taken: 0, ..*of };
        }
    }
}

impl Crdt for PnCounter {
    fn merge(&mut self, other: &Self) -> bool {
        let mut changed = false;
        for (actor, theirs) in other.contributions() {
            let mine = self.of.get(&actor).copied();
            let mut both = mine.filter(|mine| mine.last >= theirs.last).unwrap_or(theirs);
            if let Some(mine) = mine {
                both.added = mine.added.max(theirs.added);
                both.taken = mine.taken.max(theirs.taken);
            }
            if mine != Some(both) {
                self.of.insert(actor, both);
                changed = true;
            }
        }
        changed
    }
}
