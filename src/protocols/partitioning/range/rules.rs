//! The rules that split and merge ranges automatically.
//!
//! Splits take priority. A range with too many keys is split in the middle, and a **hot** range is split so
//! that each half gets about half of the load. A range is hot if its load exceeds both a set percentage of
//! the average range's load and an eighth of a node's fair share. Each split lowers the average, so without
//! the second condition the splitting would never end. No range counts as hot until there have been 100
//! operations.
//!
//! Adjacent ranges are merged only if there is nothing to split, and only if neither was placed manually or
//! both have the same manual placement. The merged range must not be too large, or have more than half of the
//! load that would make it hot. A merge also raises the average load, so it makes no other range hot. As long
//! as the load stays the same, a merge is therefore never followed by a split. The rules terminate, because
//! ranges can't be split indefinitely and each merge removes a range.

use netsplit_sim::action::Reshape;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Key;

use super::manual_owners;
use crate::partitioning::Layout;
use crate::partitioning::blocks::{self, KeyRange};

/// With fewer operations than this, nothing counts as hot.
const MIN_OPERATIONS: u128 = 100;
/// A range is hot only if its load exceeds a node's fair share divided by this number.
const FAIR_SHARE_DIVISOR: u128 = 8;

struct HotThreshold {
    total: u128,
    /// The threshold, as a percentage of the average range's load.
    above: u128,
    ranges: u128,
    nodes: u128,
}

impl HotThreshold {
    fn is_hot(&self, load: u128) -> bool {
        load * self.ranges * 100 > self.above * self.total
            && load * FAIR_SHARE_DIVISOR * self.nodes > self.total
    }
}

/// A threshold of 0 turns its rule off.
fn if_on(threshold: u64) -> Option<u64> {
    (threshold > 0).then_some(threshold)
}

/// The next split or merge that the rules ask for. `load_by_key` counts each key's operations over the same
/// period. Keys beyond its end have no load.
pub fn automatic(layout: &Layout, load_by_key: &[u64]) -> Option<Reshape> {
    let ranges = blocks::ranges(layout);
    let load = |range: &KeyRange| -> u128 {
        let keys = range.first as usize..range.end as usize;
        load_by_key
            .get(keys.start..keys.end.min(load_by_key.len()))
            .unwrap_or_default()
            .iter()
            .map(|&load| u128::from(load))
            .sum()
    };
    let loads: Vec<u128> = ranges.iter().map(load).collect();
    let threshold = if_on(layout.settings.hot).map(|above| HotThreshold {
        total: loads.iter().sum(),
        above: u128::from(above),
        ranges: ranges.len() as u128,
        nodes: layout.nodes.len() as u128,
    });
    let known = threshold.as_ref().is_none_or(|threshold| threshold.total >= MIN_OPERATIONS);
    split_large(layout, &ranges)
        .or_else(|| split_hot(threshold.as_ref().filter(|_| known)?, &ranges, &loads, load_by_key))
        .map(Reshape::Split)
        .or_else(|| merge(layout, threshold.as_ref(), &ranges, &loads).filter(|_| known).map(Reshape::Merge))
}

/// The middle key of the largest range, if that range is too large.
fn split_large(layout: &Layout, ranges: &[KeyRange]) -> Option<Key> {
    let most = if_on(layout.settings.split)?;
    // A tie goes to the first range.
    let largest = ranges.iter().rev().max_by_key(|range| range.keys())?;
    let too_large = largest.keys() >= 2 && u64::from(largest.keys()) > most;
    too_large.then(|| Key(largest.first + largest.keys() / 2))
}

/// The split point that halves the load of the hottest range that can be split.
fn split_hot(
    threshold: &HotThreshold,
    ranges: &[KeyRange],
    loads: &[u128],
    load_by_key: &[u64],
) -> Option<Key> {
    let hot = ranges.iter().zip(loads).filter(|&(_, &load)| threshold.is_hot(load));
    let mut hot: Vec<(&KeyRange, u128)> = hot.map(|(range, &load)| (range, load)).collect();
    // The sort is stable, so a tie goes to the first range.
    hot.put_in_order_by_key(|&(_, load)| std::cmp::Reverse(load));
    hot.into_iter().find_map(|(range, load)| load_midpoint(range, load, load_by_key))
}

/// The key that splits the load most evenly, with some load on both sides.
fn load_midpoint(range: &KeyRange, load: u128, load_by_key: &[u64]) -> Option<Key> {
    let mut before = 0;
    let mut best: Option<(u128, Key)> = None;
    for key in range.first + 1..range.end {
        before += load_by_key.get(key as usize - 1).map_or(0, |&load| u128::from(load));
        let difference = before.abs_diff(load - before);
        if before > 0 && before < load && best.is_none_or(|(least, _)| difference < least) {
            best = Some((difference, Key(key)));
        }
    }
    best.map(|(_, key)| key)
}

/// Picks the adjacent ranges with the fewest keys among those that can be merged, and returns the split point
/// between them.
fn merge(
    layout: &Layout,
    threshold: Option<&HotThreshold>,
    ranges: &[KeyRange],
    loads: &[u128],
) -> Option<Key> {
    let most = if_on(layout.settings.merge)?.min(if_on(layout.settings.split).unwrap_or(u64::MAX));
    let fits = |place: usize| {
        let (one, other) = (&ranges[place], &ranges[place + 1]);
        let load = loads[place] + loads[place + 1];
        u64::from(one.keys()) + u64::from(other.keys()) <= most
            && manual_owners(one) == manual_owners(other)
            && threshold.is_none_or(|threshold| !threshold.is_hot(2 * load))
    };
    let places = (0..ranges.len().saturating_sub(1)).filter(|&place| fits(place));
    let fewest = places.min_by_key(|&place| ranges[place].keys() + ranges[place + 1].keys())?;
    Some(Key(ranges[fewest + 1].first))
}
