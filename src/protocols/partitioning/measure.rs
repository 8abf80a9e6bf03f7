//! Metrics for a placement: how evenly it spreads keys and load, and how much data a change moves.

use std::collections::BTreeMap;

use netsplit_sim::ids::NodeId;

use super::Wanted;

/// For each node, the total weight of the keys whose first replica it is. A key without a weight counts as 0.
pub fn load(nodes: &[NodeId], wanted: &[Wanted], weights: &[f64]) -> Vec<f64> {
    let mut load = vec![0.0; nodes.len()];
    for shard in wanted {
        let first = shard.owners.first().and_then(|owner| nodes.iter().position(|node| node == owner));
        if let Some(place) = first {
            let weight = |key: &netsplit_sim::ids::Key| weights.get(key.0 as usize).copied().unwrap_or(0.0);
            load[place] += shard.keys.iter().map(weight).sum::<f64>();
        }
    }
    load
}

/// For each node, the number of keys whose first replica it is.
pub fn keys(nodes: &[NodeId], wanted: &[Wanted]) -> Vec<u64> {
    counted(nodes, wanted, |shard| &shard.owners[..shard.owners.len().min(1)])
}

/// For each node, the number of keys that it stores.
pub fn copies(nodes: &[NodeId], wanted: &[Wanted]) -> Vec<u64> {
    counted(nodes, wanted, |shard| &shard.owners)
}

fn counted(nodes: &[NodeId], wanted: &[Wanted], owners: impl Fn(&Wanted) -> &[NodeId]) -> Vec<u64> {
    let of = |node: &NodeId| {
        let shards = wanted.iter().filter(|shard| owners(shard).contains(node));
        shards.map(|shard| shard.keys.len() as u64).sum()
    };
    nodes.iter().map(of).collect()
}

pub fn mean(values: &[f64]) -> f64 {
    if values.is_empty() { 0.0 } else { values.iter().sum::<f64>() / values.len() as f64 }
}

/// The largest value divided by the mean, or 1 if the mean is 0.
pub fn max_over_mean(values: &[f64]) -> f64 {
    let mean = mean(values);
    if mean > 0.0 { values.iter().copied().fold(0.0, f64::max) / mean } else { 1.0 }
}

/// The coefficient of variation: the standard deviation divided by the mean, or 0 if the mean is 0.
pub fn variation(values: &[f64]) -> f64 {
    let mean = mean(values);
    if mean == 0.0 {
        return 0.0;
    }
    let squares = values.iter().map(|value| (value - mean) * (value - mean)).sum::<f64>();
    libm::sqrt(squares / values.len() as f64) / mean
}

/// The data that has to move between two placements, counted in copies of keys.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Moved {
    /// The copies that have to be sent to nodes that lacked the key.
    pub copies: u64,
    /// The minimum for any scheme: the copies on removed nodes or the fair share of new nodes, whichever is
    /// larger.
    pub least: u64,
    /// The total number of copies after the change.
    pub all: u64,
    /// The keys whose first replica changed.
    pub first: u64,
}

/// Counts the data that moves between two placements, when the nodes change from `nodes_before` to
/// `nodes_after`.
pub fn moved(nodes_before: &[NodeId], before: &[Wanted], nodes_after: &[NodeId], after: &[Wanted]) -> Moved {
    let mut held: BTreeMap<u32, &[NodeId]> = BTreeMap::new();
    for shard in before {
        held.extend(shard.keys.iter().map(|key| (key.0, shard.owners.as_slice())));
    }
    let (mut moved, mut lost) = (Moved::default(), 0);
    for shard in after {
        for key in shard.keys.iter() {
            let had = held.get(&key.0).copied().unwrap_or_default();
            moved.all += shard.owners.len() as u64;
            moved.copies += shard.owners.iter().filter(|owner| !had.contains(owner)).count() as u64;
            moved.first += u64::from(had.first() != shard.owners.first());
            let gone = had.iter().filter(|owner| !nodes_after.contains(owner)).count();
            // If the shard now has fewer replicas, some lost copies don't have to be replaced.
            lost += gone.saturating_sub(had.len().saturating_sub(shard.owners.len())) as u64;
        }
    }
    let new = nodes_after.iter().filter(|node| !nodes_before.contains(node)).count() as u64;
    moved.least = lost.max(moved.all * new / nodes_after.len().max(1) as u64);
    moved
}

/// The weights of keys under Zipf's law. The k-th weight is proportional to 1 / k^exponent, and the weights
/// sum to 1.
pub fn zipf(keys: u32, exponent: f64) -> Vec<f64> {
    let weights: Vec<f64> = (1..=keys).map(|rank| 1.0 / libm::pow(f64::from(rank), exponent)).collect();
    let all: f64 = weights.iter().sum();
    weights.into_iter().map(|weight| weight / all).collect()
}
