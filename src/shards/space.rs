//! The positions of nodes on the ring of hash values, as fractions of a full turn.

use netsplit_sim::ids::NodeId;
use netsplit_sim::sharding::ShardMap;

/// With more points than this on a ring, nodes have no names.
const NAMED: usize = 40;
/// Names nearer than this, as a fraction of the ring, would overlap.
const APART: f64 = 0.045;

/// A hash value as a fraction of the ring.
pub fn turn(place: u64) -> f64 {
    place as f64 / 18_446_744_073_709_551_616.0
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
