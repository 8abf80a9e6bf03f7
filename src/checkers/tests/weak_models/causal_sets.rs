//! Tests the causal models, PRAM and the session guarantees on sets, against their literal definitions.

use std::collections::BTreeMap;

use netsplit_sim::ids::{Key, Value};
use netsplit_test_seeds::scaled;

use super::causal::short;
use super::lattice::follow;
use crate::history::observation::{Call, Observation, Observations, Outcome, ValuesId};
use crate::testing::{Held, Numbers, history, judge, observations, operation, says};
use crate::tests::recorded::user_files::opened;

const MODELS: [&str; 4] = ["causal", "causal-convergence", "causal-memory", "pram"];
const GUARANTEES: [&str; 4] =
    ["read-your-writes", "monotonic-reads", "monotonic-writes", "writes-follow-reads"];

/// The contents of a generated history.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::tests) enum Mix {
    OneSet,
    /// Two sets and a register.
    SeveralKeys,
    /// One set, with removals and repeated elements.
    Removals,
}

/// A history whose reads return arbitrary values. Some operations overlap, are refused or have unknown outcomes.
pub(in crate::tests) fn random_sets(seed: u64, count: u64, mix: Mix) -> Observations {
    const REGISTER: u32 = 2;
    let (mut numbers, mut operations, mut several) = (Numbers(seed), Vec::new(), Vec::new());
    let sessions = 2 + numbers.below(2);
    for event in 0..count {
        let key = if mix == Mix::SeveralKeys { numbers.below(3) as u32 } else { 0 };
        let value = Value(if mix == Mix::Removals { numbers.below(3) } else { event });
        let call = match numbers.below(6) {
            0..3 if event > 0 => Call::Read,
            _ if key == REGISTER => Call::Write(Some(value)),
            3 if mix == Mix::Removals => Call::Remove(value),
            _ => Call::Insert(value),
        };
        let outcome = match numbers.below(20) {
            0 if call != Call::Read => Outcome::Refused,
            1..4 => Outcome::Unknown,
            _ => Outcome::Done,
        };
        let longer = if numbers.one_in(5) { numbers.below(4) } else { 0 };
        let (invoked, returned) = (event * 100, (event + longer) * 100 + event + 1);
        operations.push(operation(
            numbers.below(sessions) as u32,
            key,
            call,
            outcome,
            invoked,
            Some(returned),
        ));
    }
    for index in 0..operations.len() {
        let read = operations[index];
        if (read.call, read.outcome) != (Call::Read, Outcome::Done) {
            continue;
        }
        let mut values: Vec<Value> = Vec::new();
        for update in operations.iter().filter(|update| update.key == read.key) {
            let is_likely = update.invoked < read.invoked && update.may_update();
            if let Call::Insert(value) | Call::Write(Some(value)) = update.call
                && numbers.below(20) < if is_likely { 13 } else { 1 }
            {
                values.push(value);
            }
        }
        values.sort();
        values.dedup();
        operations[index].outcome = if read.key.0 == REGISTER || values.is_empty() && numbers.one_in(2) {
            Outcome::Read(values.pop())
        } else {
            several.push(values);
            Outcome::Values(ValuesId(several.len() as u32 - 1))
        };
    }
    Observations { several, ..observations(operations) }
}

fn in_session(earlier: &Observation, later: &Observation) -> bool {
    earlier.session == later.session && earlier.outcome != Outcome::Unknown && earlier.precedes(later)
}

/// A partial order: for each operation, the bits of its predecessors.
type Order = Vec<u32>;

/// The operations that took effect, in one choice of the unknown outcomes.
struct Execution<'a> {
    seen: &'a Observations,
    operations: Vec<Observation>,
}

impl Execution<'_> {
    fn all(&self) -> std::ops::Range<usize> {
        0..self.operations.len()
    }

    fn reads(&self) -> impl Iterator<Item = usize> {
        self.all().filter(|&index| self.operations[index].call == Call::Read)
    }

    /// The transitive closure of session order and these edges, unless it has a cycle.
    fn order(&self, edges: &[(usize, usize)]) -> Option<Order> {
        let is_edge = |a: usize, b: usize| {
            in_session(&self.operations[a], &self.operations[b]) || edges.contains(&(a, b))
        };
        let before = |b| self.all().filter(|&a| is_edge(a, b)).map(|a| 1 << a).sum();
        let mut order: Order = self.all().map(before).collect();
        for middle in self.all() {
            for later in self.all() {
                order[later] |= if order[later] >> middle & 1 == 1 { order[middle] } else { 0 };
            }
        }
        self.all().all(|index| order[index] >> index & 1 == 0).then_some(order)
    }

    /// Every causal order that results from making some updates visible to some reads of their keys.
    fn causal_orders(&self) -> Vec<Order> {
        let pairs = self.reads().flat_map(|read| self.all().map(move |update| (update, read)));
        let is_relevant = |&(update, read): &(usize, usize)| {
            self.operations[update].call.is_update()
                && self.operations[update].key == self.operations[read].key
        };
        let pairs: Vec<(usize, usize)> = pairs.filter(is_relevant).collect();
        let mut orders: Vec<Order> = subsets(&pairs).filter_map(|edges| self.order(&edges)).collect();
        orders.sort();
        orders.dedup();
        orders
    }

    /// Whether some sequence of all operations respects `order`, and each read passes `fits` with the
    /// operations before it.
    fn has_sequence(
        &self,
        order: &Order,
        so_far: &mut Vec<usize>,
        fits: &dyn Fn(usize, &[usize]) -> bool,
    ) -> bool {
        let done: u32 = so_far.iter().map(|index| 1 << index).sum();
        so_far.len() == self.operations.len()
            || self.all().any(|next| {
                let is_ready = done >> next & 1 == 0 && order[next] & !done == 0;
                if !is_ready || self.operations[next].call == Call::Read && !fits(next, so_far) {
                    return false;
                }
                so_far.push(next);
                let found = self.has_sequence(order, so_far, fits);
                so_far.pop();
                found
            })
    }

    /// Whether a read returns its result after the updates in `sequence` that are in `visible`.
    fn returns(&self, read: usize, sequence: &[usize], visible: u32) -> bool {
        let mut state: BTreeMap<Key, Held> = BTreeMap::new();
        let visible = sequence.iter().filter(|&&index| visible >> index & 1 == 1);
        for update in visible.map(|&index| &self.operations[index]).filter(|one| one.call.is_update()) {
            let held = state.entry(update.key).or_default();
            *held = held.after(self.seen, update).expect("an update of the key's type");
        }
        let read = &self.operations[read];
        state.entry(read.key).or_default().after(self.seen, read).is_some()
    }

    fn every_session_has_a_view(&self, order: &Order) -> bool {
        self.reads().all(|own| {
            let is_other = |read: usize| self.operations[read].session != self.operations[own].session;
            self.has_sequence(order, &mut Vec::new(), &|read, before| {
                is_other(read) || self.returns(read, before, u32::MAX)
            })
        })
    }

    /// Whether each of [`MODELS`] holds.
    fn models(&self) -> [bool; 4] {
        let mut orders = self.causal_orders();
        orders.retain(|order| {
            self.reads().all(|one| {
                let fits = |read, before: &[usize]| read != one || self.returns(read, before, order[read]);
                self.has_sequence(order, &mut Vec::new(), &fits)
            })
        });
        let converges = |order: &Order| {
            self.has_sequence(order, &mut Vec::new(), &|read, before| self.returns(read, before, order[read]))
        };
        [
            !orders.is_empty(),
            orders.iter().any(converges),
            orders.iter().any(|order| self.every_session_has_a_view(order)),
            self.every_session_has_a_view(&self.order(&[]).expect("session order has no cycle")),
        ]
    }
}

fn subsets<T: Copy>(items: &[T]) -> impl Iterator<Item = Vec<T>> {
    let subset =
        |bits: u32| (0..items.len()).filter(|item| bits >> item & 1 == 1).map(|item| items[item]).collect();
    (0..1 << items.len()).map(subset)
}

/// Whether each of [`MODELS`] holds for some choice of the unknown outcomes.
fn brute_force(seen: &Observations) -> [bool; 4] {
    let all = seen.operations.iter().copied();
    let unknown: Vec<Observation> =
        all.clone().filter(|one| one.may_update() && one.outcome == Outcome::Unknown).collect();
    let certain = all.filter(|one| !matches!(one.outcome, Outcome::Unknown | Outcome::Refused));
    subsets(&unknown).fold([false; 4], |holds, effective| {
        let now = Execution { seen, operations: certain.clone().chain(effective).collect() }.models();
        std::array::from_fn(|model| holds[model] || now[model])
    })
}

#[test]
#[ignore = "slow"]
fn the_models_agree_with_brute_force() {
    let mut counts: BTreeMap<&str, u32> = BTreeMap::new();
    for seed in 0..scaled(6_000) {
        let mix = [Mix::OneSet, Mix::SeveralKeys, Mix::SeveralKeys, Mix::Removals][seed as usize % 4];
        let seen = random_sets(seed, 4 + seed % 3 + u64::from(mix == Mix::SeveralKeys), mix);
        let expected = brute_force(&seen);
        for (name, holds) in MODELS.into_iter().zip(expected) {
            let verdict = judge(name, &seen).name();
            let is_open = verdict == "unknown" && mix == Mix::Removals;
            let expected = if holds { "holds" } else { "broken" };
            // Without an insertion that may have taken effect, nothing says that a key is a set.
            let has_siblings = verdict == "unknown" && !holds && has_set_without_insertion(&seen);
            assert!(
                verdict == expected || is_open || has_siblings,
                "{name} {verdict}, seed {seed}: {}",
                short(&seen)
            );
            *counts.entry(verdict).or_default() += 1;
        }
        for name in GUARANTEES.into_iter().filter(|_| expected[0]) {
            assert_ne!(judge(name, &seen).name(), "broken", "{name}, seed {seed}: {}", short(&seen));
        }
    }
    assert!(counts["holds"] > 50 && counts["broken"] > 50, "{counts:?}");
}

fn has_set_without_insertion(seen: &Observations) -> bool {
    let is_inserted_into = |key| seen.operations.iter().any(|one| one.key == key && one.may_update());
    seen.operations.iter().any(|read| seen.values_read(read).count() > 1 && !is_inserted_into(read.key))
}

/// Whether a history of one set violates each of [`GUARANTEES`], as Terry et al. define them.
fn violations(seen: &Observations) -> [bool; 4] {
    let all = || seen.operations.iter();
    let has = |read: &Observation, insertion: &Observation| {
        let elements = seen.elements_read(read).unwrap_or_default();
        elements.iter().any(|&element| insertion.call == Call::Insert(element)) && insertion.may_update()
    };
    let saw = |read: &Observation, insertion: &Observation| has(read, insertion) && !read.precedes(insertion);
    let mut found = [false; 4];
    for read in all().filter(|read| seen.elements_read(read).is_some()) {
        for missed in all().filter(|one| one.may_update() && !has(read, one)) {
            let saw_later = |earlier| all().any(|later| in_session(earlier, later) && saw(read, later));
            found[0] |= in_session(missed, read);
            found[1] |= all().any(|earlier| saw(earlier, missed) && in_session(earlier, read));
            found[2] |= saw_later(missed);
            found[3] |= all().any(|earlier| saw(earlier, missed) && saw_later(earlier));
        }
    }
    found
}

#[test]
#[ignore = "slow"]
fn the_guarantees_agree_with_their_definitions_on_one_set() {
    let mut broken = [0; 4];
    for seed in 0..scaled(20_000) {
        let seen = random_sets(seed, 4 + seed % 7, Mix::OneSet);
        if has_set_without_insertion(&seen) {
            continue;
        }
        for (index, is_violated) in violations(&seen).into_iter().enumerate() {
            let (name, expected) = (GUARANTEES[index], if is_violated { "broken" } else { "holds" });
            assert_eq!(judge(name, &seen).name(), expected, "{name}, seed {seed}: {}", short(&seen));
            broken[index] += u32::from(is_violated);
        }
    }
    assert!(broken.iter().all(|&count| count > 0), "{broken:?}");
}

#[test]
#[ignore = "slow"]
fn the_lattice_holds_and_the_guarantees_add_up_to_causal_consistency() {
    for seed in 0..scaled(9_000) {
        let mix = [Mix::OneSet, Mix::SeveralKeys, Mix::Removals][seed as usize % 3];
        let seen = random_sets(seed, 5 + seed % 8, mix);
        follow(&seen);
        let is_explained = |read: &Observation| {
            seen.values_read(read).flatten().all(|value| {
                let wrote =
                    |one: &Observation| [Call::Insert(value), Call::Write(Some(value))].contains(&one.call);
                seen.operations.iter().any(|one| wrote(one) && one.may_update() && !read.precedes(one))
            })
        };
        if mix != Mix::Removals && seen.operations.iter().all(is_explained) {
            let all_hold = GUARANTEES.iter().all(|name| judge(name, &seen).name() == "holds");
            assert_eq!(judge("causal", &seen).name() == "holds", all_hold, "seed {seed}: {}", short(&seen));
        }
    }
}

#[test]
fn a_cart_that_loses_an_item_violates_the_session_guarantees() {
    let cart = opened(
        r#"{"process":0,"f":"insert","key":"cart","value":10,"call":0,"return":1,"ok":true}
{"process":0,"f":"insert","key":"cart","value":20,"call":2,"return":3,"ok":true}
{"process":0,"f":"insert","key":"cart","value":30,"call":4,"return":5,"ok":true}
{"process":0,"f":"read","key":"cart","value":null,"out":[10,20,30],"call":6,"return":7,"ok":true}
{"process":0,"f":"read","key":"cart","value":null,"out":[10,30],"call":8,"return":9,"ok":true}"#,
    );
    assert_eq!(MODELS.map(|name| judge(name, &cart).name()), ["broken"; 4]);
    assert_eq!(
        GUARANTEES.map(|name| judge(name, &cart).sentence().to_owned()),
        [
            "p0's read of cart is missing 20, even though p0 had inserted it",
            "p0's read of cart is missing 20, even though an earlier read by p0 included it",
            "p0's read of cart includes 30 but not 20, even though p0 inserted 20 first",
            "",
        ]
    );
}

fn violated(text: &str) -> Vec<&'static str> {
    let names = GUARANTEES.into_iter().chain(["pram", "causal"]);
    names.filter(|name| judge(name, &history(text)).name() == "broken").collect()
}

#[test]
fn order_carries_over_between_sets_and_registers() {
    for text in [
        "c1 i1 0 1; c1 k2:w2 2 3; c2 k2:r2 4 5; c2 m 6 7",
        "c1 i1 0 1; c1 k2:i2 2 3; c2 k2:m2 4 5; c2 m 6 7",
        "c1 w1 0 1; c1 k2:i2 2 3; c2 k2:m2 4 5; c2 r- 6 7",
    ] {
        assert_eq!(violated(text), ["monotonic-writes", "pram", "causal"], "{text}");
    }
    for text in [
        "c1 i1 0 1; c2 m1 2 3; c2 k2:w2 4 5; c3 k2:r2 6 7; c3 m 8 9",
        "c1 w1 0 1; c2 r1 2 3; c2 k2:i2 4 5; c3 k2:m2 6 7; c3 r- 8 9",
    ] {
        assert_eq!(violated(text), ["writes-follow-reads", "causal"], "{text}");
    }
    // Only the register's order puts the insertion before the read that lacks it.
    let text =
        "c1 i1 0 1; c1 k2:w1 2 3; c1 k3:w1 4 5; c2 k2:w2 6 7; c2 m 8 9; c2 k3:r1 10 11; c2 k2:r2 12 13";
    assert_eq!(MODELS.map(|name| judge(name, &history(text)).name()), ["holds", "holds", "broken", "broken"]);
    assert_eq!(brute_force(&history(text)), [true, true, false, false]);
}

#[test]
fn an_insertion_with_an_unknown_outcome_counts_only_once_it_is_read() {
    assert!(violated("c1 i1? 0 1; c1 i2 2 3; c1 m2 4 5; c1 m1,2 6 7").is_empty());
    assert_eq!(violated("c1 i1? 0 1; c2 m1 2 3; c2 m 4 5"), ["monotonic-reads", "pram", "causal"]);
    assert_eq!(violated("c1 i1 0 1; c1 i2? 2 3; c2 m2 4 5"), ["monotonic-writes", "pram", "causal"]);
}

#[test]
fn a_removal_or_a_repeated_element_leaves_only_violations_provable() {
    for text in ["c1 i1 0 1; c2 d1? 2 3; c1 m 4 5", "c1 i1? 0 1; c1 i1 2 3; c1 m1 4 5"] {
        assert_eq!(judge("causal", &history(text)).name(), "unknown", "{text}");
    }
    assert_eq!(violated("c1 i1 0 1; c1 i2 2 3; c2 d2 4 5; c1 m 6 7"), ["read-your-writes", "pram", "causal"]);
}

#[test]
fn violations_on_sets_name_the_element() {
    assert_eq!(
        says("writes-follow-reads", "c1 i1 0 1; c2 m1 2 3; c2 i2 4 5; c3 m2 6 7"),
        "broken: c3's read of k1 includes v2 but not v1, even though c2 had read v1 before inserting v2"
    );
    assert_eq!(
        says("causal", "c1 i1 0 1; c1 i2! 2 3; c2 m1,2 4 5"),
        "broken: c2's read of k1 includes v2, which no client inserted"
    );
    assert_eq!(
        says("pram", "c1 i1 0 1; c1 k2:w2 2 3; c2 k2:r2 4 5; c2 m 6 7"),
        "broken: c2's read of k1 is missing v1, even though each of these operations must come before the next: c1's insertion \
         of v1 into k1; c1's write of v2 to k2; c2's read of k2, which returned v2; c2's read of k1, which returned an empty set"
    );
    assert!(says("pram", "c1 i1 0 1; c2 i2 2 3; c3 m1 4 7; c3 m2 5 6").contains("several reads in flight"));
}
