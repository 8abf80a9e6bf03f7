//! A fast proof that a register's history isn't linearizable, for registers in which each value is written
//! once.
//!
//! If a value was written only once, the register holds it for one interval, its lifetime, and never again.
//! All of the value's operations (its write, its reads, and the compare-and-sets that found it) take effect
//! in that interval. Let `f` be the first return among them and `s` the last call. One of them took effect by
//! `f`, and one at `s` or later. So if `f < s`, the lifetime covers `f..s`, which is called the value's zone.
//! The lifetimes of two values don't overlap, so there is no legal order if `f(a) < s(b)` and `f(b) < s(a)`
//! for two values `a` and `b`. (If only one of the two has `f < s`, the other's `s..f` lies inside that zone,
//! so its lifetime can't be wholly before or after it.)
//!
//! For reads and writes of distinct values, this test and a test for reads of unwritten values find every
//! violation (Gibbons and Korach 1997, section 4). With compare-and-set they find most, and
//! [`crate::linearizability::search`] finds the rest. This matters because the search has to backtrack to the
//! first operation to prove a violation, whereas this test takes a few steps.
//!
//! Values that were written twice are ignored, and so is an initial value that was written again.

use std::collections::BTreeMap;

use netsplit_sim::ids::Value;

use crate::history::events::Event;
use crate::history::observation::{Call, Observation, Outcome};

#[derive(Clone, Debug)]
pub(crate) struct Zones {
    values: BTreeMap<Option<Value>, Lifetime>,
    /// The first return of each value that has one, in ascending order.
    first_returns: Vec<u64>,
    /// The last call of each of those values, or zero if the value is ignored.
    last_calls: MaxTree,
    is_decisive: bool,
    is_contradiction: bool,
}

#[derive(Clone, Copy, Debug, Default)]
struct Lifetime {
    writers: u32,
    /// The call of the write.
    written: u64,
    /// The index in `first_returns`, once one of the value's operations has returned.
    zone: Option<u32>,
    /// Whether a compare-and-set has replaced the value.
    replaced: bool,
}

impl Default for Zones {
    /// The zones of a key that has no value yet.
    fn default() -> Self {
        let begun = Lifetime { writers: 1, written: 0, zone: Some(0), replaced: false };
        let mut last_calls = MaxTree::default();
        last_calls.push(0);
        Self {
            values: BTreeMap::from([(None, begun)]),
            first_returns: vec![0],
            last_calls,
            is_decisive: true,
            is_contradiction: false,
        }
    }
}

impl Zones {
    pub(crate) fn is_contradiction(&self) -> bool {
        self.is_contradiction
    }

    /// Whether the absence of a contradiction proves that a legal order exists. It does if there have been
    /// only reads and writes, and no value was written twice.
    pub(crate) fn is_decisive(&self) -> bool {
        self.is_decisive
    }

    pub(crate) fn event(&mut self, operation: &Observation, event: Event) {
        // Events are numbered from 1 here, so that the initial value precedes all of them.
        let (number, called) = (event.number.saturating_add(1), operation.invoked.saturating_add(1));
        match (operation.call, operation.outcome) {
            (call, _) if !event.returns => self.called(call, number),
            (Call::Read, Outcome::Read(value)) | (Call::Write(value), Outcome::Done) => {
                self.returned(value, called, number);
            }
            (Call::Cas { from, to }, Outcome::Done) => {
                self.replaced(from);
                self.returned(from, called, number);
                self.returned(to, called, number);
            }
            (call, Outcome::NotSwapped | Outcome::Refused) => self.discard(call),
            _ => {}
        }
    }

    fn called(&mut self, call: Call, number: u64) {
        let Some(value) = call.writes() else {
            self.is_decisive &= call == Call::Read;
            return;
        };
        let lifetime = self.values.entry(value).or_default();
        lifetime.writers += 1;
        lifetime.written = number;
        self.is_decisive &= matches!(call, Call::Write(_)) && lifetime.writers == 1;
        if let (Some(zone), 2..) = (lifetime.zone, lifetime.writers) {
            self.last_calls.set(zone, 0);
        }
    }

    /// An operation of this value returned.
    fn returned(&mut self, value: Option<Value>, called: u64, number: u64) {
        let Some(lifetime) = self.values.get_mut(&value) else {
            // No operation had written this value.
            self.is_contradiction = true;
            return;
        };
        if lifetime.writers != 1 {
            return;
        }
        let zone = *lifetime.zone.get_or_insert_with(|| {
            self.first_returns.push(number);
            self.last_calls.push(0);
            self.first_returns.len() as u32 - 1
        });
        let last_call = self.last_calls.maximum(zone, zone + 1).max(called).max(lifetime.written);
        self.last_calls.set(zone, last_call);
        // Look for another value whose first return precedes this one's last call, and whose last call
        // follows this one's first return.
        let before = self.first_returns.partition_point(|&other| other < last_call) as u32;
        let other = self.last_calls.maximum(0, zone.min(before));
        let other = other.max(self.last_calls.maximum(zone + 1, before));
        self.is_contradiction |= other > self.first_returns[zone as usize];
    }

    /// A compare-and-set found this value and replaced it.
    fn replaced(&mut self, value: Option<Value>) {
        if let Some(lifetime) = self.values.get_mut(&value) {
            self.is_contradiction |= lifetime.replaced && lifetime.writers == 1;
            lifetime.replaced = true;
        }
    }

    /// Handles an update that definitely had no effect.
    fn discard(&mut self, call: Call) {
        let Some(value) = call.writes() else { return };
        match self.values.get(&value) {
            // A client has read the value, and this was its only write.
            Some(Lifetime { writers: 1, zone: Some(_), .. }) => self.is_contradiction = true,
            Some(Lifetime { writers: 1, zone: None, .. }) => {
                self.values.remove(&value);
            }
            _ => {}
        }
    }
}

/// A segment tree for range maximum queries, which also supports appending. It is a complete binary tree in
/// an array. The second half contains the numbers, and each inner node is the larger of its two children.
#[derive(Clone, Debug, Default)]
struct MaxTree {
    tree: Vec<u64>,
    len: usize,
}

impl MaxTree {
    fn push(&mut self, number: u64) {
        if self.len * 2 == self.tree.len() {
            let leaves = self.tree[self.tree.len() / 2..].to_vec();
            self.tree = vec![0; (self.tree.len() * 2).max(2)];
            let half = self.tree.len() / 2;
            self.tree[half..half + leaves.len()].copy_from_slice(&leaves);
            for node in (1..half).rev() {
                self.tree[node] = self.tree[node * 2].max(self.tree[node * 2 + 1]);
            }
        }
        self.len += 1;
        self.set(self.len as u32 - 1, number);
    }

    fn set(&mut self, index: u32, number: u64) {
        let mut node = self.tree.len() / 2 + index as usize;
        self.tree[node] = number;
        while node > 1 {
            node /= 2;
            self.tree[node] = self.tree[node * 2].max(self.tree[node * 2 + 1]);
        }
    }

    /// The largest number in `start..end`, or zero if the range is empty.
    fn maximum(&self, start: u32, end: u32) -> u64 {
        let half = self.tree.len() / 2;
        let (mut start, mut end) = (half + start as usize, half + end as usize);
        let mut maximum = 0;
        while start < end {
            if start % 2 == 1 {
                maximum = maximum.max(self.tree[start]);
                start += 1;
            }
            if end % 2 == 1 {
                end -= 1;
                maximum = maximum.max(self.tree[end]);
            }
            (start, end) = (start / 2, end / 2);
        }
        maximum
    }
}

#[cfg(test)]
mod tests {
    use netsplit_test_seeds::scaled;
    use proptest::prelude::*;

    use super::*;
    use crate::history::events;
    use crate::testing::{Shape, brute_force, correct, intervals, observations, operation, spoil};

    proptest! {
        #![proptest_config(ProptestConfig { cases: scaled(5_000), failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn zones_decide_reads_and_writes_of_distinct_values(
            clients in 1..5u32, operations in 1..10usize, unknown in 0..4u64, spoilt: bool, seed: u64,
        ) {
            let mut history = correct(Shape { clients, keys: 1, operations, values: 0, unknown }, seed);
            if spoilt {
                spoil(&mut history, seed ^ 1);
            }
            history.operations.retain(|operation| operation.outcome != Outcome::NotSwapped);
            for operation in &mut history.operations {
                if let Call::Cas { to, .. } = operation.call {
                    operation.call = Call::Write(to);
                }
            }
            let history = observations(history.operations);
            let mut zones = Zones::default();
            for event in events::all(&history) {
                zones.event(&history.operations[event.operation.index()], event);
            }
            prop_assert!(zones.is_decisive());
            prop_assert_eq!(zones.is_contradiction(), !brute_force(&history), "{:#?}", history);
        }
    }

    #[test]
    #[ignore = "slow"]
    fn zones_decide_all_histories_of_two_writes_and_three_reads() {
        let values = [None, Some(Value(1)), Some(Value(2))];
        let (mut contradictions, mut others) = (0, 0);
        for intervals in intervals(5) {
            for (first, second) in (0..5).flat_map(|first| (0..5).map(move |second| (first, second))) {
                for choice in (0..27).filter(|_| first != second) {
                    let mut reads =
                        [values[choice % 3], values[choice / 3 % 3], values[choice / 9]].into_iter();
                    let deed = |index: usize| match index {
                        _ if index == first => (Call::Write(values[1]), Outcome::Done),
                        _ if index == second => (Call::Write(values[2]), Outcome::Done),
                        _ => (Call::Read, Outcome::Read(reads.next().expect("three reads"))),
                    };
                    let made = (0..5).map(deed).zip(&intervals).enumerate();
                    let made = made.map(|(client, ((call, outcome), &(invoked, returned)))| {
                        operation(client as u32, 0, call, outcome, invoked, Some(returned))
                    });
                    let history = observations(made.collect());
                    let mut zones = Zones::default();
                    for event in events::all(&history) {
                        zones.event(&history.operations[event.operation.index()], event);
                    }
                    assert_eq!(zones.is_contradiction(), !brute_force(&history), "{history:#?}");
                    *if zones.is_contradiction() { &mut contradictions } else { &mut others } += 1;
                }
            }
        }
        assert!(contradictions > 1_000 && others > 1_000, "{contradictions} {others}");
    }

    #[test]
    fn maxima_of_ranges_are_those_of_a_list() {
        let (mut maxima, mut list) = (MaxTree::default(), Vec::new());
        for i in 0..40u64 {
            maxima.push(i * 7 % 11);
            list.push(i * 7 % 11);
            maxima.set((i / 2) as u32, i * 5 % 13);
            list[(i / 2) as usize] = i * 5 % 13;
            for start in 0..=list.len() {
                for end in start..=list.len() {
                    let expected = list[start..end].iter().copied().max().unwrap_or(0);
                    assert_eq!(maxima.maximum(start as u32, end as u32), expected);
                }
            }
        }
    }
}
