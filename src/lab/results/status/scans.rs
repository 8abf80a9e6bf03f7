//! The trade-off between sharding schemes, in a cluster whose clients scan: how many shards a scan contacts, and how
//! evenly the load is spread.

use netsplit_shards::demand::Demand;
use netsplit_sim::history::Many;
use netsplit_sim::time::Span;

use super::texts;
use crate::state::run::Run;
use crate::units;

/// The numbers change once in this time, so that they can be read.
const STEP: Span = Span::from_s(1);
/// How many of the latest queries are averaged.
const SAMPLE: usize = 50;
/// Fewer scans were probably sent by hand, and their mean says little.
const LEAST_SCANS: u32 = 5;

pub(super) fn sentence(run: &Run) -> Option<String> {
    let (map, history) = (run.shard_map()?, run.session.cluster().history());
    let end = run.frame.now - Span(run.frame.now.0 % STEP.0);
    let earlier = &history.queries[..history.queries.partition_point(|query| query.invoked <= end)];
    let (mut scans, mut shards) = (0, 0);
    for query in earlier.iter().rev().take(SAMPLE) {
        if matches!(query.many, Many::Scan { .. }) && query.is_exact() && query.returned <= Some(end) {
            (scans, shards) = (scans + 1, shards + query.shards);
        }
    }
    let is_recent = earlier.last()?.invoked + STEP * 2 > end;
    if scans < LEAST_SCANS || !is_recent {
        return None;
    }
    let demand = Demand::steady(history, map, end);
    let (mean, total) = (f64::from(shards) / f64::from(scans), demand.by_shard.iter().sum::<f64>());
    (total > 0.0).then(|| {
        texts::scans_and_load(
            format!("{mean:.1}"),
            map.shards.len(),
            units::rounded_percent(demand.most / total, 0),
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::design::setup::headline::Phrase;
    use crate::design::setup::headline::tests::{begun, choose};
    use crate::results::status::tests::said;
    use crate::shell::tests::play_on;
    use crate::state::run::side::Side;

    /// The shards that a scan contacts, all shards, and the busiest shard's percentage of the load.
    fn numbers(sentence: &str) -> Vec<f64> {
        sentence
            .split(|letter: char| !letter.is_ascii_digit() && letter != '.')
            .flat_map(str::parse)
            .collect()
    }

    #[test]
    fn ranges_make_scans_cheap_and_a_hash_evens_out_the_load() {
        let mut lab = begun("range-or-hash", 3_000);
        let range = numbers(&said(&mut lab));
        choose(&mut lab, Phrase::Sharding, "ring");
        play_on(&mut lab, 3_000);
        let hash = numbers(&said(&mut lab));
        assert!(matches!(range[..], [scan, 4.0, load] if scan < 1.5 && load > 50.0), "{range:?}");
        assert!(matches!(hash[..], [scan, 4.0, load] if scan > 3.0 && load < 50.0), "{hash:?}");
    }

    #[test]
    fn other_queries_are_not_scans() {
        assert_eq!(sentence(begun("query-all-shards", 3_000).run(Side::A)), None);
    }
}
