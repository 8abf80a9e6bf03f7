//! Tests that every result other than `holds` comes with a complete explanation.

use std::path::Path;

use netsplit_test_seeds::scaled;

use super::recorded::user_files::opened;
use super::weak_models::causal::{anything, short};
use super::weak_models::causal_sets::{Mix, random_sets};
use crate::history::observation::{Call, Observations, Outcome};
use crate::testing::{Numbers, Shape, correct, judge, spoil};
use crate::{ALL, DEFAULT_BUDGET, Input, Verdict, milestones, recording};

fn assert_explained(seen: &Observations) {
    let input = Input::of(seen);
    // A budget that runs out leads to other sentences.
    for budget in [DEFAULT_BUDGET, 10] {
        let alone = ALL.iter().chain(milestones::CHECKERS).map(|checker| {
            let verdict = (checker.check)(&input, budget);
            let sentence = verdict.sentence().to_owned();
            (checker, verdict, sentence)
        });
        for (checker, verdict, sentence) in alone.chain(recording::explain_all(&input, budget)) {
            let has_gap = sentence.trim().is_empty()
                || sentence.ends_with([':', ';', ',', ' '])
                || ["  ", ": ;", ": ,", ": .", ": and ", " ,", " ;", "()"]
                    .iter()
                    .any(|gap| sentence.contains(gap));
            let needs_none = verdict == Verdict::Holds && sentence.is_empty();
            assert!(needs_none || !has_gap, "{}: “{sentence}”\n{}", checker.name, short(seen));
            if let Verdict::Broken(witness) = verdict {
                assert!(!witness.operations.is_empty(), "{}: “{sentence}”\n{}", checker.name, short(seen));
            }
        }
    }
}

#[test]
#[ignore = "slow"]
fn no_explanation_of_a_random_history_is_empty_or_cut_short() {
    for seed in 0..scaled(4_000) {
        let mut registers = anything(&mut Numbers(seed), 2 + (seed % 9) as usize, 3 + seed % 5);
        assert_explained(&registers);
        for operation in &mut registers.operations {
            if let Call::Write(Some(value)) = operation.call {
                operation.call = Call::Add(value.0 as i64 - 2);
            } else if operation.call != Call::Read {
                (operation.call, operation.outcome) = (Call::Add(1), Outcome::Unknown);
            }
        }
        assert_explained(&registers);
        let mix = [Mix::OneSet, Mix::SeveralKeys, Mix::Removals][seed as usize % 3];
        assert_explained(&random_sets(seed, 2 + seed % 10, mix));
        let mut longer =
            correct(Shape { clients: 3, keys: 2, operations: 20, values: seed % 4, unknown: 6 }, seed);
        spoil(&mut longer, seed);
        assert_explained(&longer);
    }
}

#[test]
fn no_explanation_of_a_sample_file_is_empty_or_cut_short() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/histories");
    let mut count = 0;
    for file in std::fs::read_dir(folder).expect("the samples").flatten() {
        if file.path().extension().is_some_and(|extension| extension != "json") {
            assert_explained(&opened(&std::fs::read_to_string(file.path()).expect("a history")));
            count += 1;
        }
    }
    assert!(count > 50, "{count}");
}

#[test]
fn pram_names_a_read_that_came_before_its_own_write() {
    assert_eq!(
        judge("pram", &opened("P1: W(a)4\nP2: R(a)4 R(b)7 W(b)7")).sentence(),
        "P2's read of b returned 7, even though it came before P2's own write of 7"
    );
}
