//! Shows that the swarm's trials can detect a bug. `planted_bugs.tsv` stores a seed that catches each planted bug, so this
//! test takes one trial per bug, however rare the bug is.
//!
//! A change to the trials or to a protocol can make a stored seed miss. `UPDATE=1` searches for new seeds.

use netsplit_tests::mutants::{self, Bug};
use netsplit_tests::trials::{Subject, Trial};

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/protocols/planted_bugs.tsv");
/// As many seeds as `make swarm` tries.
const SEARCHED_SEEDS: u64 = 10_000;

fn is_caught(bug: &Bug, seed: u64) -> bool {
    let violations = |subject: &Subject| Trial::new(subject, seed).report(subject).broken;
    if violations(&bug.subject).is_empty() {
        return false;
    }
    // `swarm.rs` runs too few sharded seeds to show that this one passes with the correct code.
    if let Some(correct) = bug.correct_sharded_subject() {
        let without_bug = violations(&correct);
        assert!(without_bug.is_empty(), "seed {seed} fails even without “{}”: {without_bug:?}", bug.name);
    }
    true
}

#[test]
#[ignore = "slow"]
fn every_planted_bug_is_caught_by_its_stored_seed() {
    let stored = std::fs::read_to_string(FILE).expect("the file can be read");
    let is_updating = std::env::var_os("UPDATE").is_some();
    let (mut caught, mut missed) = (String::new(), Vec::new());
    for bug in mutants::all().into_iter().chain(mutants::of_shards()) {
        let name = format!("{}\t{}", (bug.subject.about)().id, bug.name);
        let seed = stored.lines().find_map(|line| line.strip_suffix(&name)?.trim_end().parse().ok());
        let others = 0..if is_updating { SEARCHED_SEEDS } else { 0 };
        match seed.into_iter().chain(others).find(|seed| is_caught(&bug, *seed)) {
            Some(seed) => caught += &format!("{seed}\t{name}\n"),
            None => missed.push(name),
        }
    }
    if is_updating {
        std::fs::write(FILE, &caught).expect("the file can be written");
    }
    assert!(missed.is_empty(), "these bugs were not caught (UPDATE=1 searches for new seeds): {missed:#?}");
    assert!(is_updating || caught == stored, "the file lists other bugs than the code; UPDATE=1 rewrites it");
}
