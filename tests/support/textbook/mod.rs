//! Compares the simulator's numbers with a textbook's predictions, on generated classroom clusters.
//!
//! The other tests check that a number comes from the run. These check that it is the right number. The predictions use only
//! reachability, quorum sizes and distances, and neither a protocol's `Contract` nor the simulator's routing.

mod case;
pub mod lossy;
mod prediction;
pub mod relations;
pub mod runs;
pub mod tables;
mod world;

pub use case::Case;

/// One seed in this many also gets a table, and one table in this many is compared with its variants.
const ONE_IN: u64 = 20;
/// One seed in this many also gets lossy links, which takes twenty long runs.
const LOSSY_ONE_IN: u64 = 100;

/// Every disagreement on these seeds.
pub fn failures(seeds: impl Iterator<Item = u64>) -> Vec<String> {
    let mut failures = Vec::new();
    for seed in seeds {
        let mut results = vec![runs::check(&Case::new(seed), |_| {})];
        if seed.is_multiple_of(ONE_IN) {
            results.push(tables::check(&Case::for_table(seed)));
        }
        if seed % LOSSY_ONE_IN == LOSSY_ONE_IN / 2 {
            results.push(lossy::check(&lossy::scenario(seed), |_| {}));
        }
        if seed.is_multiple_of(ONE_IN * ONE_IN) {
            results.push(relations::check(seed));
        }
        failures.extend(results.into_iter().filter_map(Result::err).map(|why| format!("seed {seed}: {why}")));
    }
    failures
}
