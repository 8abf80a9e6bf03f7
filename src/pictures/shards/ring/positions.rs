//! Turns hash values into positions on the ring. Hash values cluster, so virtual nodes that would overlap are pushed apart, and
//! the keys between them follow. Their order never changes, so each key stays on its own arc.

use netsplit_sim::ids::NodeId;

/// Pushing neighbours apart converges long before this many rounds.
const ROUNDS: usize = 2_000;

pub(super) struct Positions {
    /// The virtual nodes before and after the last change, in ascending order. Each ends the arc with its index.
    pub(super) points: Vec<Placed>,
}

pub(super) struct Placed {
    pub(super) hash: u64,
    pub(super) node: NodeId,
    pub(super) position: f64,
    pub(super) has_left: bool,
}

/// A hash value as a fraction of the ring.
pub(super) fn turn(hash: u64) -> f64 {
    hash as f64 / 18_446_744_073_709_551_616.0
}

impl Positions {
    pub(super) fn new(points: &[(u64, NodeId)], old_points: &[(u64, NodeId)]) -> Self {
        let placed =
            |&(hash, node): &(u64, NodeId), has_left| Placed { hash, node, position: turn(hash), has_left };
        let mut all: Vec<Placed> = points.iter().map(|point| placed(point, false)).collect();
        for old in old_points {
            let index = all.partition_point(|point| point.hash < old.0);
            if all.get(index).is_none_or(|point| point.hash != old.0) {
                all.insert(index, placed(old, true));
            }
        }
        Self { points: all }
    }

    /// Leaves at least `gap` between neighbours, and keeps hash 0 at the top.
    pub(super) fn spread(&mut self, gap: f64) {
        let count = self.points.len();
        for _ in 0..ROUNDS {
            let mut has_pushed = false;
            for arc in 0..count {
                let lack = gap - (self.points[arc].position - self.start(arc));
                if lack > gap / 1_000.0 {
                    self.points[(arc + count - 1) % count].position -= lack / 2.0;
                    self.points[arc].position += lack / 2.0;
                    has_pushed = true;
                }
            }
            if !has_pushed {
                break;
            }
        }
        let (_, zero) = self.locate(0);
        self.points.iter_mut().for_each(|point| point.position -= zero);
    }

    /// Less than 0 for the first arc, which crosses the top.
    pub(super) fn start(&self, arc: usize) -> f64 {
        self.before(arc, |point| point.position)
    }

    /// The arc of a hash value, and its position between that arc's ends.
    pub(super) fn locate(&self, hash: u64) -> (usize, f64) {
        let next = self.points.partition_point(|point| point.hash < hash);
        let (arc, at) = if next == self.points.len() { (0, turn(hash) - 1.0) } else { (next, turn(hash)) };
        let (from, end) = (self.before(arc, |point| turn(point.hash)), &self.points[arc]);
        let fraction = (at - from) / (turn(end.hash) - from).max(f64::EPSILON);
        (arc, self.start(arc) + fraction * (end.position - self.start(arc)))
    }

    fn before(&self, arc: usize, position: fn(&Placed) -> f64) -> f64 {
        match arc {
            0 => position(&self.points[self.points.len() - 1]) - 1.0,
            _ => position(&self.points[arc - 1]),
        }
    }
}
