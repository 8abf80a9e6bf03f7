//! Lays out the key space: as a bar of ranges, a ring of hash values, or a bar of shards in the order of their owners.
//! Positions are fractions of the whole, from 0 to 1.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::sharding::ShardMap;

use crate::demand::Demand;

/// With more keys than this on a bar, neighbours share a tick.
const TICKS: usize = 160;
/// With more points than this on a ring, nodes have no names.
const NAMED: usize = 40;
/// Names nearer than this, as a fraction of the ring, would overlap.
const APART: f64 = 0.045;
/// With more points than this, arcs can't be told apart and only keys are drawn.
const ARCS: usize = 720;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    Ranges,
    /// Hash values, with nodes among the keys.
    Ring,
    Owners,
}

pub struct Space {
    pub shape: Shape,
    /// The parts of each shard. On a ring a shard may have many.
    pub pieces: Vec<Piece>,
    pub ticks: Vec<Tick>,
}

/// A part of the space that belongs to one shard.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Piece {
    pub shard: usize,
    /// Less than 0 if it goes across the top of the ring.
    pub from: f64,
    pub to: f64,
}

/// A key, or several neighbours.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Tick {
    pub shard: usize,
    pub at: f64,
    /// Its load compared with the hottest tick, from 0 to 1.
    pub tall: f64,
}

impl Space {
    /// `ordered`: whether the scheme keeps the order of keys.
    pub fn of(map: &ShardMap, ordered: bool, load: &Demand) -> Self {
        let picture = &map.picture;
        let owner = |key: Key| usize::from(map.owners[key.0 as usize]);
        let mut keys: Vec<Key> = (0..map.owners.len() as u32).map(Key).collect();
        let shape = if ordered {
            Shape::Ranges
        } else if !picture.points.is_empty() && picture.places.len() == keys.len() {
            keys.put_in_order_by_key(|key| picture.places[key.0 as usize]);
            Shape::Ring
        } else {
            let first = |shard: usize| map.shards.get(shard).and_then(|shard| shard.members.first());
            keys.put_in_order_by_key(|key| (first(owner(*key)), owner(*key)));
            Shape::Owners
        };
        let each = if shape == Shape::Ring { 1 } else { keys.len().div_ceil(TICKS) };
        let share = |keys_before: f64| keys_before / map.owners.len() as f64;
        let (mut pieces, mut ticks, mut before) = (Vec::new(), Vec::new(), 0.0);
        for run in keys.chunk_by(|a, b| owner(*a) == owner(*b)) {
            let (shard, length) = (owner(run[0]), run.len() as f64);
            pieces.push(Piece { shard, from: share(before), to: share(before + length) });
            // Keys of two shards never share a tick.
            for some in run.chunks(each) {
                let at = match shape {
                    Shape::Ring => turn(picture.places[some[0].0 as usize]),
                    Shape::Ranges | Shape::Owners => share(before + some.len() as f64 / 2.0),
                };
                let tall = some.iter().filter_map(|key| load.by_key.get(key.0 as usize)).sum();
                ticks.push(Tick { shard, at, tall });
                before += some.len() as f64;
            }
        }
        let hottest = ticks.iter().map(|tick| tick.tall).fold(0.0, f64::max);
        if hottest > 0.0 {
            ticks.iter_mut().for_each(|tick| tick.tall /= hottest);
        }
        Self { shape, pieces: if shape == Shape::Ring { arcs(map, &keys) } else { pieces }, ticks }
    }
}

/// A hash value as a fraction of the ring.
pub fn turn(place: u64) -> f64 {
    place as f64 / 18_446_744_073_709_551_616.0
}

/// The arcs between the nodes' points. Each belongs to the shard of its keys; an arc without keys is left out.
fn arcs(map: &ShardMap, keys: &[Key]) -> Vec<Piece> {
    let points = &map.picture.points;
    let mut arcs: Vec<Piece> = Vec::new();
    if points.len() > ARCS {
        return arcs;
    }
    let mut shards: Vec<Option<usize>> = vec![None; points.len()];
    for key in keys.iter().map(|key| key.0 as usize) {
        // A point ends its arc, so a key at the same place belongs to that arc.
        let arc = points.partition_point(|(point, _)| *point < map.picture.places[key]) % points.len();
        shards[arc].get_or_insert(usize::from(map.owners[key]));
    }
    let mut from = turn(points[points.len() - 1].0) - 1.0;
    for ((point, _), shard) in points.iter().zip(shards) {
        let to = turn(*point);
        match (shard, arcs.last_mut()) {
            (Some(shard), Some(last)) if last.shard == shard && last.to == from => last.to = to,
            (Some(shard), _) => arcs.push(Piece { shard, from, to }),
            (None, _) => {}
        }
        from = to;
    }
    arcs
}

/// The nodes' points on the ring, and whether there is room for the name.
pub fn points(map: &ShardMap) -> Vec<(f64, NodeId, bool)> {
    let points = &map.picture.points;
    let first = points.first().map_or(0.0, |(at, _)| turn(*at));
    let mut last = f64::MIN;
    let point = |&(at, node): &(u64, NodeId)| {
        let at = turn(at);
        // The last point has the first one beside it, across the top.
        let named = points.len() <= NAMED && at - last >= APART && (at == first || first + 1.0 - at >= APART);
        if named {
            last = at;
        }
        (at, node, named)
    };
    points.iter().map(point).collect()
}

/// The border between two keys that is nearest to a place on the bar.
pub fn border_at(share: f64, keys: u32) -> Key {
    let at = libm::round(share.clamp(0.0, 1.0) * f64::from(keys));
    Key((at as u32).clamp(1, keys.saturating_sub(1).max(1)))
}
