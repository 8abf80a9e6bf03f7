//! Tests the linearizability checker against one that tries every order.

use proptest::prelude::*;

use crate::history::observation::{Call, Observation, Outcome};
use crate::linearizability::points;
use crate::testing::{
    Numbers, Shape, agrees, compare_all, correct, judge, observations, operation, small, spoil,
};
use crate::{DEFAULT_BUDGET, Verdict};
use netsplit_sim::ids::Value;
use netsplit_test_seeds::scaled;

const NOTHING: Option<Value> = None;
const A: Option<Value> = Some(Value(1));
const B: Option<Value> = Some(Value(2));

#[test]
#[ignore = "slow"]
fn all_histories_of_three_operations_agree_with_brute_force() {
    let mut deeds = vec![];
    deeds.extend([NOTHING, A, B].map(|value| (Call::Read, Outcome::Read(value))));
    for to in [A, B] {
        deeds.extend([Outcome::Done, Outcome::Unknown].map(|outcome| (Call::Write(to), outcome)));
        for from in [NOTHING, A, B] {
            let outcomes = [Outcome::Done, Outcome::NotSwapped, Outcome::Unknown];
            deeds.extend(outcomes.map(|outcome| (Call::Cas { from, to }, outcome)));
        }
    }
    compare_all(3, &deeds);
}

#[test]
#[ignore = "slow"]
fn all_histories_of_four_operations_agree_with_brute_force() {
    let cas = Call::Cas { from: A, to: B };
    let mut deeds = vec![(cas, Outcome::Done), (cas, Outcome::NotSwapped), (cas, Outcome::Unknown)];
    deeds.extend([NOTHING, A, B].map(|value| (Call::Read, Outcome::Read(value))));
    deeds.extend([(Call::Write(A), Outcome::Done), (Call::Write(B), Outcome::Done)]);
    deeds.push((Call::Write(A), Outcome::Unknown));
    compare_all(4, &deeds);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: scaled(5_000), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn spoilt_histories_agree_with_brute_force(shape in small(4..10), seed: u64) {
        let mut observations = correct(shape, seed);
        spoil(&mut observations, seed ^ 1);
        agrees(&observations)?;
    }

    #[test]
    fn wild_histories_agree_with_brute_force(count in 4..8usize, seed: u64) {
        let mut numbers = Numbers(seed);
        // Calls and returns in any order, few values, any outcome.
        let mut events: Vec<u64> = (0..2 * count as u64).collect();
        for i in (1..events.len()).rev() {
            events.swap(i, numbers.below(i as u64 + 1) as usize);
        }
        let mut wild: Vec<Observation> = events.chunks(2).map(|pair| {
            let values = [NOTHING, A, B];
            let mut value = || values[numbers.below(3) as usize];
            let (seen, from, to) = (value(), value(), [A, B][usize::from(value() == A)]);
            let (call, outcome) = match numbers.below(10) {
                0..4 => (Call::Read, Outcome::Read(seen)),
                4..6 => (Call::Write(to), Outcome::Done),
                6 => (Call::Write(to), Outcome::Unknown),
                7 => (Call::Cas { from, to }, Outcome::Done),
                8 => (Call::Cas { from, to }, Outcome::NotSwapped),
                _ => (Call::Cas { from, to }, Outcome::Unknown),
            };
            operation(0, 0, call, outcome, pair[0].min(pair[1]), Some(pair[0].max(pair[1])))
        }).collect();
        wild.sort_by_key(|operation| operation.invoked);
        agrees(&observations(wild))?;
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: scaled(300), max_global_rejects: 3, failure_persistence: None, ..ProptestConfig::default()
    })]

    #[test]
    fn a_correct_register_is_linearizable_and_its_points_are_legal(
        clients in 1..12u32, keys in 1..4u32, operations in 1..400usize, values in 0..4u64, unknown in 0..20u64,
        seed: u64,
    ) {
        let observations = correct(Shape { clients, keys, operations, values, unknown }, seed);
        let verdict = judge("linearizable", &observations);
        // The question is NP-complete: of some thousands of histories one is too hard for the budget, and the verdict says so.
        prop_assume!(!matches!(verdict, Verdict::Unknown(_)));
        prop_assert_eq!(verdict, Verdict::Holds);
        let points = points(&observations, DEFAULT_BUDGET).expect("it holds");
        let mut states = vec![None; keys as usize];
        let mut events = vec![0; keys as usize];
        let mut placed = vec![false; observations.operations.len()];
        for point in points {
            let operation = &observations.operations[point.operation.index()];
            let (state, event) = (&mut states[operation.key.0 as usize], &mut events[operation.key.0 as usize]);
            prop_assert!(*event <= point.event && operation.invoked <= point.event);
            if operation.outcome != Outcome::Unknown {
                prop_assert!(operation.returned.is_none_or(|returned| point.event < returned));
            }
            *event = point.event;
            placed[point.operation.index()] = true;
            match (operation.call, operation.outcome) {
                (Call::Read, outcome) => prop_assert_eq!(outcome, Outcome::Read(*state)),
                (Call::Cas { from, .. }, Outcome::NotSwapped) => prop_assert_ne!(from, *state),
                (Call::Cas { from, to }, _) => {
                    prop_assert_eq!(from, *state);
                    *state = to;
                }
                (Call::Write(value), _) => *state = value,
                _ => unreachable!("not generated"),
            }
        }
        for operation in &observations.operations {
            let known = !matches!(operation.outcome, Outcome::Unknown | Outcome::Pending);
            prop_assert!(!known || placed[operation.id.index()], "every known operation has a point");
        }
    }
}
