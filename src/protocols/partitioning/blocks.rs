//! The operations on key ranges that [`super::range`] and [`super::directory`] share.
//!
//! A [`KeyRange`] combines a range with its manual placement, which the layout stores in blocks and pins.
//! Although a pin names a key, it is meant for that key's range, so it stays with the range when split points
//! move.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, NodeId};

use super::{Block, Layout};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct KeyRange {
    pub(super) first: u32,
    /// The first key after the range.
    pub(super) end: u32,
    /// The owners that the block lists. It is empty if the scheme chooses them.
    pub(super) owners: Vec<NodeId>,
    pub(super) pin: Option<Vec<NodeId>>,
}

impl KeyRange {
    pub(super) fn keys(&self) -> u32 {
        self.end - self.first
    }
}

/// The layout's ranges, in key order. A layout without blocks gets one range of equal size for each node.
pub(super) fn ranges(layout: &Layout) -> Vec<KeyRange> {
    let mut blocks: Vec<(u32, Vec<NodeId>)> =
        layout.blocks.iter().map(|block| (block.first.0, block.owners.clone())).collect();
    // Blocks that a user supplied may be unsorted, and may start after the first key.
    blocks.put_in_order_by_key(|(first, _)| *first);
    blocks.dedup_by_key(|(first, _)| *first);
    blocks.retain(|(first, _)| *first < layout.keys);
    if blocks.is_empty() {
        let count = layout.keys.min(layout.nodes.len() as u32);
        let first = |place: u32| (u64::from(place) * u64::from(layout.keys) / u64::from(count)) as u32;
        blocks = (0..count).map(|place| (first(place), Vec::new())).collect();
    }
    blocks[0].0 = 0;
    let mut ranges: Vec<KeyRange> = Vec::new();
    for (first, owners) in blocks.into_iter().rev() {
        let end = ranges.last().map_or(layout.keys, |after| after.first);
        ranges.push(KeyRange { first, end, owners, pin: None });
    }
    ranges.reverse();
    for (key, owners) in &layout.pins {
        let range = ranges.iter_mut().find(|range| (range.first..range.end).contains(&key.0));
        if let Some(range) = range {
            range.pin = Some(owners.clone());
        }
    }
    ranges
}

pub(super) fn write(layout: &mut Layout, ranges: Vec<KeyRange>) {
    layout.blocks.clear();
    layout.pins.clear();
    for KeyRange { first, owners, pin, .. } in ranges {
        layout.blocks.push(Block { first: Key(first), owners });
        layout.pins.extend(pin.map(|owners| (Key(first), owners)));
    }
}

/// Splits a range before this key. Both halves keep the owners. Returns the index of the second half.
pub(super) fn split(ranges: &mut Vec<KeyRange>, key: Key) -> Result<usize, &'static str> {
    let place = ranges.iter().position(|range| (range.first..range.end).contains(&key.0));
    let place = place.ok_or("there is no such key")?;
    if ranges[place].first == key.0 {
        return Err("a range already begins at this key");
    }
    let mut half = ranges[place].clone();
    half.first = key.0;
    ranges[place].end = key.0;
    ranges.insert(place + 1, half);
    Ok(place + 1)
}

/// Merges the range that begins at this key into the one before it, which keeps its owners.
pub(super) fn merge(ranges: &mut Vec<KeyRange>, key: Key) -> Result<(), &'static str> {
    let place = index_starting_at(ranges, key)?;
    if place == 0 {
        return Err("there is no range before the first");
    }
    ranges[place - 1].end = ranges[place].end;
    ranges.remove(place);
    Ok(())
}

/// Moves the start of a range.
pub(super) fn shift(ranges: &mut [KeyRange], from: Key, to: Key) -> Result<(), &'static str> {
    let place = index_starting_at(ranges, from)?;
    if place == 0 {
        return Err("the first range begins at the first key");
    }
    if from == to {
        return Err("the range already begins there");
    }
    if to.0 <= ranges[place - 1].first {
        return Err("the range before it would be empty");
    }
    if to.0 >= ranges[place].end {
        return Err("the range would be empty");
    }
    ranges[place - 1].end = to.0;
    ranges[place].first = to.0;
    Ok(())
}

fn index_starting_at(ranges: &[KeyRange], key: Key) -> Result<usize, &'static str> {
    ranges.iter().position(|range| range.first == key.0).ok_or("no range begins at this key")
}
