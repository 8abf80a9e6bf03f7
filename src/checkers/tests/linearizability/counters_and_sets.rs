//! Tests counters and sets: linearizability against brute force, and every checker on correct and corrupted
//! histories.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_test_seeds::scaled;
use proptest::prelude::*;

use crate::history::observation::{Call, Observation, Observations, Outcome, ValuesId};
use crate::history::replicas::{Replica, Replicas};
use crate::testing::{
    Held, Numbers, Shape, agrees, any_shape, as_run, compare_all, follows, generate, judge, judge_with,
    keeps_every_promise, small,
};
use crate::{ALL, Live, Verdict};

const A: Value = Value(1);
const B: Value = Value(2);

fn set_read(index: u32) -> (Call, Outcome) {
    (Call::Read, Outcome::Values(ValuesId(index)))
}

fn number_read(number: i64) -> (Call, Outcome) {
    (Call::Read, Outcome::Read(Some(Value(number as u64))))
}

#[test]
#[ignore = "slow"]
fn all_histories_of_four_operations_on_a_number_agree_with_brute_force() {
    compare_all(
        4,
        &[
            (Call::Read, Outcome::Read(None)),
            number_read(1),
            number_read(2),
            number_read(3),
            (Call::Add(1), Outcome::Done),
            (Call::Add(2), Outcome::Done),
            (Call::Add(1), Outcome::Unknown),
            (Call::Add(-1), Outcome::Unknown),
        ],
    );
}

#[test]
#[ignore = "slow"]
fn all_histories_of_four_operations_on_a_set_agree_with_brute_force() {
    compare_all(
        4,
        &[
            set_read(0),
            set_read(1),
            set_read(3),
            (Call::Insert(A), Outcome::Done),
            (Call::Insert(A), Outcome::Unknown),
            (Call::Insert(B), Outcome::Done),
            (Call::Remove(A), Outcome::Done),
            (Call::Remove(A), Outcome::Unknown),
        ],
    );
}

#[test]
#[ignore = "slow"]
fn all_histories_of_three_operations_of_every_kind_agree_with_brute_force() {
    compare_all(
        3,
        &[
            set_read(0),
            set_read(3),
            (Call::Read, Outcome::Read(None)),
            number_read(1),
            number_read(2),
            (Call::Write(Some(A)), Outcome::Done),
            (Call::Write(None), Outcome::Unknown),
            (Call::Cas { from: Some(A), to: Some(B) }, Outcome::Done),
            (Call::Cas { from: Some(B), to: Some(A) }, Outcome::NotSwapped),
            (Call::Add(1), Outcome::Done),
            (Call::Add(1), Outcome::Refused),
            (Call::Insert(A), Outcome::Done),
            (Call::Insert(B), Outcome::Unknown),
            (Call::Insert(B), Outcome::Refused),
            (Call::Remove(B), Outcome::Done),
        ],
    );
}

/// The history of a number or a set that is correct, and what it holds at the end.
fn correct(is_set: bool, shape: Shape, seed: u64) -> (Observations, Vec<Held>) {
    let call = |numbers: &mut Numbers, held: &Held, fresh: Value| match (numbers.below(5), held) {
        (0..2, _) => Call::Read,
        (2, Held::Set(elements)) if is_set => {
            let choice = numbers.below(elements.len() as u64) as usize;
            Call::Remove(*elements.iter().nth(choice).expect("an element"))
        }
        (2, _) if !is_set => Call::Add(if shape.values == 0 { 1 } else { numbers.below(7) as i64 - 3 }),
        _ if is_set => Call::Insert(fresh),
        _ => Call::Add(1),
    };
    generate(shape, seed, call, |operation, held, several| {
        let outcome = match (operation.call, held.elements()) {
            (Call::Read, Some(elements)) if is_set => {
                several.push(elements.into_iter().collect());
                Outcome::Values(ValuesId(several.len() as u32 - 1))
            }
            (Call::Read, _) => Outcome::Read(held.as_read().expect("a number")),
            _ => Outcome::Done,
        };
        if operation.call.is_update() {
            let done = Observation { outcome, ..*operation };
            *held = held.after(&Observations::default(), &done).expect("it fits what the key is");
        }
        outcome
    })
}

/// Spoils a history in a few places: other numbers read, elements too many or too few, other outcomes.
fn spoil(observations: &mut Observations, seed: u64) {
    let mut numbers = Numbers(seed);
    let count = observations.operations.len() as u64;
    for _ in 0..=numbers.below(3) {
        let named = match observations.operations[numbers.below(count) as usize].call {
            Call::Insert(element) => element,
            _ => B,
        };
        let operation = &mut observations.operations[numbers.below(count) as usize];
        operation.outcome = match (operation.call, operation.outcome) {
            (_, Outcome::Pending) => continue,
            (Call::Read, Outcome::Read(value)) => {
                let number = value.map_or(0, |value| value.0);
                let number = number.wrapping_add(numbers.below(4)).wrapping_sub(2);
                Outcome::Read(Some(Value(number)).filter(|_| number != 0))
            }
            (Call::Read, Outcome::Values(id)) => {
                let found: BTreeSet<Value> = observations.several[id.0 as usize].iter().copied().collect();
                let spoilt = &found ^ &BTreeSet::from([named]);
                observations.several[id.0 as usize] = spoilt.into_iter().collect();
                Outcome::Values(id)
            }
            _ => [Outcome::Done, Outcome::Unknown, Outcome::Refused][numbers.below(3) as usize],
        };
    }
}

/// Two replicas that hold this, at rest.
fn at_rest(states: &[Held]) -> Replicas {
    let values = states.iter().enumerate().filter_map(|(key, held)| {
        let values = held.elements().unwrap_or_else(|| held.as_read().flatten().into_iter().collect());
        (!values.is_empty()).then(|| (Key(key as u32), values.into_iter().collect()))
    });
    let values: BTreeMap<Key, Vec<Value>> = values.collect();
    let replica = |node| Replica {
        node: NodeId(node),
        name: String::new(),
        live: true,
        values: values.clone(),
        holds: None,
    };
    Replicas { replicas: vec![replica(0), replica(1)], settled: true, ..Replicas::default() }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: scaled(4_000), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn spoilt_histories_agree_with_brute_force(is_set: bool, shape in small(4..9), seed: u64) {
        let (mut seen, _) = correct(is_set, shape, seed);
        spoil(&mut seen, seed ^ 1);
        agrees(&seen)?;
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: scaled(1_000), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_correct_counter_or_set_has_no_violation(is_set: bool, shape in any_shape(), seed: u64) {
        let (seen, states) = correct(is_set, shape, seed);
        prop_assert_eq!(judge("linearizable", &seen), Verdict::Holds);
        for checker in ALL {
            let verdict = judge_with(checker.name, &seen, Some(&at_rest(&states)));
            prop_assert!(!matches!(verdict, Verdict::Broken(_)), "{:?} {:?} {:#?}", verdict, states, seen);
        }
    }

    #[test]
    fn a_linearizable_history_satisfies_every_guarantee(is_set: bool, shape in any_shape(), seed: u64) {
        let (mut seen, _) = correct(is_set, shape, seed);
        spoil(&mut seen, seed ^ 4);
        keeps_every_promise(&seen)?;
    }

    #[test]
    #[ignore = "slow"]
    fn following_a_run_gives_the_verdicts_of_the_whole(is_set: bool, shape in any_shape(), spoilt: bool, seed: u64) {
        let (mut seen, _) = correct(is_set, shape, seed);
        if spoilt {
            spoil(&mut seen, seed ^ 2);
        }
        follows(&seen, seed ^ 3)?;
    }

    #[test]
    fn planted_losses_are_found_at_rest(is_set: bool, clients in 1..5u32, operations in 10..60usize, seed: u64) {
        let shape = Shape { clients, keys: 1, operations, values: 0, unknown: 0 };
        let (seen, states) = correct(is_set, shape, seed);
        if seen.operations.iter().any(|operation| operation.returned.is_none()) {
            return Ok(());
        }
        let spoilt: Vec<Held> = match &states[0] {
            Held::Nothing => return Ok(()),
            Held::One(number) => [-1, 1].map(|by| Held::One(Value(number.0.wrapping_add_signed(by)))).into(),
            Held::Set(elements) => {
                let removed = |value: &Value| seen.operations.iter().any(|o| o.call == Call::Remove(*value));
                let kept = elements.iter().filter(|value| !removed(value));
                kept.map(|value| Held::of(elements - &BTreeSet::from([*value]))).collect()
            }
        };
        for held in spoilt {
            let verdict = judge_with("no-lost-writes", &seen, Some(&at_rest(std::slice::from_ref(&held))));
            prop_assert!(matches!(verdict, Verdict::Broken(_)), "{:?} {:?} {:#?}", verdict, held, seen);
        }
    }
}

#[test]
#[ignore = "slow"]
fn long_runs_are_followed_and_their_violations_found() {
    // Thousands of operations on one key, some of unknown outcome, and a wrong answer at the end.
    for (is_set, operations) in [(false, 10_000), (true, 4_000)] {
        let shape = Shape { clients: 5, keys: 1, operations, values: 0, unknown: 30 };
        let (mut seen, _) = correct(is_set, shape, 11);
        let mut live = Live::new();
        live.observe(&as_run(&seen));
        assert_eq!(live.verdicts(None)[0].1, Verdict::Holds);
        let returned = |o: &&mut Observation| o.call == Call::Read && o.outcome != Outcome::Pending;
        let last = seen.operations.iter_mut().rev().find(returned).expect("a read");
        match last.outcome {
            Outcome::Values(id) => drop(seen.several[id.0 as usize].remove(0)),
            _ => last.outcome = Outcome::Read(None),
        }
        let id = last.id;
        live.reset();
        live.observe(&as_run(&seen));
        let verdict = live.verdicts(None).swap_remove(0).1;
        let Verdict::Broken(witness) = verdict else { panic!("{is_set} {verdict:?}") };
        assert!(witness.operations.contains(&id), "{}", witness.sentence);
    }
}
