//! Files of the repository, damaged in a few places at once: see `netsplit_tests::untrusted_input`.

use netsplit_test_seeds::scaled;
use netsplit_tests::untrusted_input::{INPUT_KINDS, InputKind};
use proptest::prelude::*;
use proptest::sample::Index;
use proptest::test_runner::{Config, TestRunner};

/// Texts that were trouble once.
const FOUND: [&str; 0] = [];

/// What takes the place of a stretch of text.
#[derive(Clone, Debug)]
enum With {
    Word(&'static str),
    /// A stretch of the same text, or of another one.
    Stretch(Index, Index, usize),
}

/// Words that stand at the edges of what is expected.
const WORDS: [&str; 24] = [
    "",
    "0",
    "-1",
    "1",
    "0.5",
    "1e308",
    "-1e-320",
    "nan",
    "inf",
    "65536",
    "4294967296",
    "9223372036854775807",
    "18446744073709551615",
    "\"",
    "'",
    "[",
    "]",
    "{",
    "}",
    "\n",
    "\0",
    "é",
    "\u{FEFF}",
    "nil",
];

fn damage() -> impl Strategy<Value = Vec<(Index, usize, With)>> {
    let word = prop::sample::select(&WORDS[..]).prop_map(With::Word);
    let stretch = (any::<Index>(), any::<Index>(), 0..80usize)
        .prop_map(|(text, at, long)| With::Stretch(text, at, long));
    prop::collection::vec((any::<Index>(), 0..20usize, prop_oneof![word, stretch]), 1..5)
}

fn damaged(texts: &[String], which: Index, damage: &[(Index, usize, With)]) -> String {
    let mut text: Vec<char> = texts[which.index(texts.len())].chars().collect();
    for (at, length, with) in damage {
        let new: Vec<char> = match with {
            With::Word(word) => word.chars().collect(),
            With::Stretch(from, at, length) => {
                let from = &texts[from.index(texts.len())];
                from.chars().skip(at.index(from.len())).take(*length).collect()
            }
        };
        let at = at.index(text.len() + 1);
        let end = (at + length).min(text.len());
        text.splice(at..end, new);
    }
    text.into_iter().collect()
}

fn check(kind: &InputKind, cases: u32) {
    FOUND.iter().for_each(|text| (kind.check)(text));
    let texts = kind.texts();
    assert!(texts.len() > 2, "{}", kind.name);
    texts.iter().for_each(|text| (kind.check)(text));
    let config = Config { cases: scaled(cases), failure_persistence: None, ..Config::default() };
    TestRunner::new_with_rng(config, prop::test_runner::TestRng::deterministic_rng(Default::default()))
        .run(&(any::<Index>(), damage()), |(which, damage)| {
            let text = damaged(&texts, which, &damage);
            std::panic::catch_unwind(|| (kind.check)(&text)).map_err(|_| TestCaseError::fail(text))
        })
        .unwrap_or_else(|error| panic!("{}: {error}", kind.name));
}

#[test]
#[ignore = "slow"]
fn whatever_is_in_a_scenario_it_is_read_or_refused() {
    check(&INPUT_KINDS[0], 1_000);
}

#[test]
#[ignore = "slow"]
fn whatever_is_in_a_link_it_is_read_or_refused() {
    check(&INPUT_KINDS[1], 2_000);
}

#[test]
fn whatever_is_in_a_history_it_is_judged_or_refused() {
    check(&INPUT_KINDS[2], 500);
}
