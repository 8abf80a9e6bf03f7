//! Published results on partitioning, each compared with a measurement of the schemes here. None needs a
//! simulated cluster.
//!
//! Some results depend on chance, such as where the hash function puts ten nodes. These are averaged over
//! many rings or many sets of keys.

use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Settings as _;

use super::{ALL, Layout, Partitioned, ShardSettings, bounded, hash, jump, measure, modulo, ring};

#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    pub what: String,
    pub measured: f64,
    /// The published or calculated value.
    pub published: f64,
    /// The allowed difference.
    pub within: f64,
    pub source: &'static str,
}

const KARGER: &str = "Karger et al. 1997";
const LAMPING: &str = "Lamping and Veach 2014";
const THALER: &str = "Thaler and Ravishankar 1998";
const MIRROKNI: &str = "Mirrokni et al. 2018";
const COUNTED: &str = "counting remainders";
const SPACINGS: &str = "spacings of random points, Beta(v, v(n-1))";
const ZIPF: &str = "Zipf's law";
const HASHED_ZIPF: &str =
    "Zipf's law, with one hash function; the mean over many sets of keys differs a little";

pub fn all() -> Vec<Figure> {
    [balance(), movement(), popularity()].concat()
}

/// A layout with default settings, but only one replica of each key.
fn layout(scheme: &str, keys: u32, nodes: &[u16]) -> Layout {
    let place = ALL.iter().position(|entry| (entry.about)().id == scheme).unwrap_or(0);
    let count = nodes.len() as u16;
    let own = (ALL[place].about)().parameters;
    Layout {
        keys,
        nodes: nodes.iter().copied().map(NodeId).collect(),
        regions: vec![0; nodes.iter().max().map_or(0, |&last| usize::from(last) + 1)],
        rooms: Vec::new(),
        scheme: place as u16,
        settings: ShardSettings { replicas: 1, ..ShardSettings::defaults(count) },
        own: own.iter().map(|parameter| parameter.range.default_value(count)).collect(),
        blocks: Vec::new(),
        pins: Vec::new(),
    }
}

fn first(count: u16) -> Vec<u16> {
    (0..count).collect()
}

fn balance() -> Vec<Figure> {
    let mut figures = Vec::new();
    for virtual_nodes in [1, 8, 64, 100, 128, 1_000] {
        let rings = if virtual_nodes <= 8 { 4_000 } else { 400 };
        let published = libm::sqrt(9.0 / (virtual_nodes as f64 * 10.0 + 1.0));
        figures.push(Figure {
            what: format!(
                "ring: fraction of the ring per node, deviation / mean, 10 nodes, {virtual_nodes} virtual"
            ),
            measured: ring_deviation(10, virtual_nodes, rings),
            published,
            within: 0.04 * published,
            source: SPACINGS,
        });
    }
    figures.push(Figure {
        what: "ring: largest fraction of the ring, 10 nodes, 1 virtual".to_owned(),
        measured: ring_largest(10, 4_000),
        published: (1..=10).map(|k| 1.0 / f64::from(k)).sum::<f64>() / 10.0,
        within: 0.005,
        source: SPACINGS,
    });
    figures.push(Figure {
        what: "jump: keys per bucket, deviation / mean, 10 buckets, 10,000 keys".to_owned(),
        measured: jump_deviation(10, 10_000, 100),
        published: libm::sqrt(9.0 / 10_000.0),
        within: 0.003,
        source: LAMPING,
    });
    for load in [110, 125, 200] {
        let mut layout = layout("bounded", 10_000, &first(10));
        // With one virtual node each, the arcs are so unequal that the fullest node always reaches the bound.
        layout.own = bounded::Settings { virtual_nodes: 1, load }.values();
        let most = measure::keys(&layout.nodes, &layout.place()).into_iter().max().unwrap_or(0);
        figures.push(Figure {
            what: format!("bounded: most keys on a node, 10 nodes, 10,000 keys, c = {}", load as f64 / 100.0),
            measured: most as f64,
            published: (load * 10) as f64,
            within: 0.0,
            source: MIRROKNI,
        });
    }
    figures
}

/// The fraction of keys that move when nodes join or leave.
fn movement() -> Vec<Figure> {
    const KEYS: u32 = 100_000;
    let mut figures = Vec::new();
    for (before, after) in [(3, 4), (4, 5), (10, 11), (4, 8)] {
        figures.push(Figure {
            what: format!("modulo: keys moved, {before} to {after} nodes"),
            measured: share_moved("modulo", KEYS, &first(before), &first(after)),
            published: modulo::moved(before.into(), after.into()),
            within: 0.005,
            source: COUNTED,
        });
    }
    for (scheme, source) in [("ring", KARGER), ("rendezvous", THALER), ("jump", LAMPING)] {
        for before in [4, 10] {
            let after = before + 1;
            let measured = match scheme {
                "ring" => ring_moved(before, 1_000),
                _ => share_moved(scheme, KEYS, &first(before), &first(after)),
            };
            figures.push(Figure {
                what: format!("{scheme}: keys moved, {before} to {after} nodes"),
                measured,
                published: 1.0 / f64::from(after),
                within: 0.005,
                source,
            });
        }
        figures.push(Figure {
            what: format!("{scheme}: keys moved between nodes that stay, 10 to 11 nodes"),
            measured: strays(scheme, KEYS, &first(10), &first(11)) as f64,
            published: 0.0,
            within: 0.0,
            source,
        });
        // With jump hash, only the last bucket can leave, which reverses the join above.
        let left = if scheme == "jump" { 9 } else { 4 };
        let rest: Vec<u16> = first(10).into_iter().filter(|&node| node != left).collect();
        figures.push(Figure {
            what: format!("{scheme}: keys moved between nodes that stay, when n{} of 10 leaves", left + 1),
            measured: strays(scheme, KEYS, &first(10), &rest) as f64,
            published: 0.0,
            within: 0.0,
            source,
        });
    }
    figures
}

/// The load skew of 1,000 keys in 10 shards under Zipf's law, with the keys in order of popularity.
fn popularity() -> Vec<Figure> {
    let mut figures = Vec::new();
    for (exponent, by_range, by_hash) in [(0.8, 5.3, 1.5), (1.0, 6.9, 2.2), (1.2, 8.3, 3.0)] {
        let weights = measure::zipf(1_000, exponent);
        let layout = layout("range", 1_000, &first(10));
        let load = measure::load(&layout.nodes, &layout.place(), &weights);
        figures.push(Figure {
            what: format!("range: largest / mean load, 10 nodes, 1,000 keys, Zipf {exponent}"),
            measured: measure::max_over_mean(&load),
            published: by_range,
            within: 0.05,
            source: ZIPF,
        });
        figures.push(Figure {
            what: format!("hash: largest / mean load, 10 nodes, 1,000 keys, Zipf {exponent}"),
            measured: hashed_skew(10, &weights, 400),
            published: by_hash,
            within: 0.1,
            source: HASHED_ZIPF,
        });
    }
    figures
}

/// The hashes of the given set of keys. Sets don't overlap, so each gives an independent measurement.
fn hashes(set: u64, keys: usize) -> impl Iterator<Item = u64> {
    let start = set * keys as u64;
    (start..start + keys as u64).map(hash::of_tag)
}

fn shares(nodes: u16, virtual_nodes: u64, salt: u64) -> Vec<f64> {
    let nodes: Vec<NodeId> = (0..nodes).map(NodeId).collect();
    ring::shares(&nodes, &ring::points(&nodes, virtual_nodes, salt))
}

/// The relative standard deviation of a node's fraction of the ring, over many rings.
pub fn ring_deviation(nodes: u16, virtual_nodes: u64, rings: u64) -> f64 {
    // Every ring has the same mean, so the fractions of all rings can be pooled into one sample.
    let all: Vec<f64> = (0..rings).flat_map(|salt| shares(nodes, virtual_nodes, salt)).collect();
    measure::variation(&all)
}

/// The largest node's fraction of the ring, with one virtual node each, averaged over many rings.
pub fn ring_largest(nodes: u16, rings: u64) -> f64 {
    let largest = |salt| shares(nodes, 1, salt).into_iter().fold(0.0, f64::max);
    measure::mean(&(0..rings).map(largest).collect::<Vec<_>>())
}

/// The fraction of 1,000 keys that move when a node joins, with 8 virtual nodes each, averaged over many
/// rings.
pub fn ring_moved(nodes: u16, rings: u64) -> f64 {
    let ids = |count: u16| (0..count).map(NodeId).collect::<Vec<_>>();
    let moved = |salt: u64| {
        let (before, after) = (ring::points(&ids(nodes), 8, salt), ring::points(&ids(nodes + 1), 8, salt));
        let moves = |&place: &u64| ring::owner(&before, place) != ring::owner(&after, place);
        hashes(0, 1_000).filter(moves).count() as f64 / 1_000.0
    };
    measure::mean(&(0..rings).map(moved).collect::<Vec<_>>())
}

/// The relative standard deviation of the number of keys in a jump hash's buckets, as a root mean square over
/// sets of keys.
pub fn jump_deviation(buckets: usize, keys: usize, sets: u64) -> f64 {
    let square = |set| {
        let mut held = vec![0.0; buckets];
        hashes(set, keys).for_each(|hash| held[jump::bucket(hash, buckets)] += 1.0);
        let variation = measure::variation(&held);
        variation * variation
    };
    libm::sqrt(measure::mean(&(0..sets).map(square).collect::<Vec<_>>()))
}

/// The largest load divided by the mean load, when keys with these weights are hashed to nodes.
pub fn hashed_skew(nodes: usize, weights: &[f64], sets: u64) -> f64 {
    let skew = |set| {
        let mut load = vec![0.0; nodes];
        let places = hashes(set, weights.len()).map(|hash| modulo::bucket(hash, nodes));
        places.zip(weights).for_each(|(place, weight)| load[place] += weight);
        measure::max_over_mean(&load)
    };
    measure::mean(&(0..sets).map(skew).collect::<Vec<_>>())
}

/// The fraction of keys that move to another node.
pub fn share_moved(scheme: &str, keys: u32, before: &[u16], after: &[u16]) -> f64 {
    let (before, after) = (layout(scheme, keys, before), layout(scheme, keys, after));
    let moved = measure::moved(&before.nodes, &before.place(), &after.nodes, &after.place());
    moved.first as f64 / f64::from(keys)
}

/// The number of keys that move needlessly, between two nodes that are in the cluster both before and after.
pub fn strays(scheme: &str, keys: u32, before: &[u16], after: &[u16]) -> u64 {
    let (before, after) = (layout(scheme, keys, before), layout(scheme, keys, after));
    let owners = |layout: &Layout| {
        let mut owners = vec![NodeId(0); keys as usize];
        for shard in layout.place() {
            shard.keys.iter().for_each(|key| owners[key.0 as usize] = shard.owners[0]);
        }
        owners
    };
    let strays = owners(&before)
        .into_iter()
        .zip(owners(&after))
        .filter(|(old, new)| old != new && after.nodes.contains(old) && before.nodes.contains(new));
    strays.count() as u64
}
