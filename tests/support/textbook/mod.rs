//! Compares the simulator's numbers with a textbook's predictions, on generated classroom clusters.
//!
//! The other tests check that a number comes from the run. These check that it is the right number. The predictions use only
//! reachability, quorum sizes and distances, and neither a protocol's `Contract` nor the simulator's routing.
//!
//! The predictions make these exceptions:
//!
//! | exception | reason |
//! |---|---|
//! | A client without a link to the node that responds isn't served | Nodes don't relay responses. |
//! | A leaderless mode with `retries` may be stale, or lose a write | A resent write gets a second timestamp. |
//! | A Raft or ABD read may take two round trips | It waits for the previous batch, or writes the value back. |
//! | A shard's request may pass through any replica | A node without the shard doesn't know its leader. |
//! | Reads may stay stale after a failover has been repaired | A lost write is missing until its key is written again. |
//! | A mode with failover may be 25% slower than a stronger one without | Its heartbeats take service time. |
//! | Two modes whose writes stall may serve closed-loop clients differently | Such clients send only a few requests. |
//! | The table loses up to 35% of the requests that need a recovery | Its window includes the timeouts and the election. |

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
