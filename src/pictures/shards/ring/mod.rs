//! The hash ring, laid out for a given size in pixels: virtual nodes, the arcs that they own, keys, and what the last change
//! moves. A smaller or fuller ring drops detail rather than shrinking its text.
//!
//! Positions on the ring are fractions of a turn, clockwise from hash 0 at the top.

mod arcs;
mod keys;
mod labels;
mod moving;
mod positions;
#[cfg(test)]
mod tests;
mod texts;

use std::f64::consts::TAU;

pub use netsplit_geometry::Point;
use netsplit_scenario::describe::{Names, units};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Key, NodeId};

use crate::Shards;
use crate::health::Health;
use crate::moves::{Cause, Moves, node_colour};
use crate::names::{COLOURS, Colour};
pub use arcs::{Arc, Transfer};
pub use keys::KeyDot;
pub use labels::{Label, SMALLEST_TEXT};
pub use moving::Swatch;
use positions::Positions;

/// A smaller disc has no room for a name, so its virtual node becomes a tick.
const SMALLEST_DISC: f64 = 12.0;
/// The fraction of the ring that discs may cover. With more, they would be pushed too far from their hash values.
const DISC_COVERAGE: f64 = 0.56;
/// The least average distance between ticks, in pixels.
const TICK_SPACING: f64 = 4.0;
/// How far a pointer may miss a key, in pixels.
const REACH: f64 = 22.0;

#[derive(Clone, Copy)]
pub struct Source<'a> {
    pub shards: &'a Shards<'a>,
    pub moves: &'a Moves,
    pub health: &'a Health,
    pub names: &'a Names,
    pub focus: Focus<'a>,
}

/// The key, node and shards that the reader points at, has selected or follows.
#[derive(Clone, Copy, Default)]
pub struct Focus<'a> {
    pub key: Option<Key>,
    pub node: Option<NodeId>,
    /// The indices of a followed request's shards. All other keys are dimmed.
    pub lit_shards: Option<&'a [usize]>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Ring {
    pub width: f64,
    pub height: f64,
    pub centre: Point,
    pub radius: f64,
    /// How far the band and its discs reach to each side of the radius.
    pub reach: f64,
    /// The radius of a virtual node. `None` if they are ticks.
    pub disc: Option<f64>,
    /// Empty if there are too many to tell apart.
    pub points: Vec<VirtualNode>,
    /// In order. Together they cover the whole ring.
    pub arcs: Vec<Arc>,
    pub transfers: Vec<Transfer>,
    /// By key.
    pub keys: Vec<KeyDot>,
    /// The key in focus, and the positions from it to the next virtual node.
    pub walk: Option<(Key, f64, f64)>,
    pub labels: Vec<Label>,
    /// The lines from arcs to labels that found no room beside them.
    pub leaders: Vec<(Point, Point)>,
    pub spoken: String,
    /// Describes the key in focus. Empty if there is none.
    pub spoken_key: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct VirtualNode {
    pub node: NodeId,
    pub position: f64,
    /// At most three letters.
    pub name: String,
    /// `None` means grey.
    pub colour: Option<Colour>,
    pub is_down: bool,
    /// Whether the last change took it off the ring.
    pub has_left: bool,
    /// Whether its node is in focus, or holds the key in focus.
    pub is_lit: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hit {
    Key(Key),
    Node(NodeId),
}

/// The inputs that all parts of the layout share.
struct Plan<'a> {
    source: Source<'a>,
    positions: Positions,
    /// Whether every node has a colour. Otherwise only the node in focus and the nodes of the last change have one.
    is_colourful: bool,
    has_points: bool,
}

impl Ring {
    /// `None` if the scheme has no ring.
    pub fn new(source: Source<'_>, width: f64, height: f64) -> Option<Self> {
        let points = &source.shards.map.picture.points;
        let old_points = source.moves.change.as_ref().map_or(points, |change| &change.old_points);
        let mut positions = source.moves.has_ring.then(|| Positions::new(points, old_points))?;
        let reach = (width.min(height) / 20.0).clamp(13.0, 21.0);
        let radius = (width.min(height - 12.0) / 2.0 - reach - 10.0).max(40.0);
        let spacing = TAU * radius / positions.points.len() as f64;
        let disc = Some(reach.min(DISC_COVERAGE * spacing / 2.0)).filter(|disc| *disc >= SMALLEST_DISC);
        if let Some(disc) = disc {
            positions.spread((2.0 * disc + 9.0) / (TAU * radius));
        }
        let has_points = spacing >= TICK_SPACING;
        let has_own_colours = positions.points.iter().all(|point| point.node.index() < COLOURS);
        let is_colourful = disc.is_some() || (has_points && has_own_colours);
        let plan = Plan { source, positions, is_colourful, has_points };
        let centre = Point { x: width / 2.0, y: height / 2.0 + 6.0 };
        let mut ring = Self { width, height, centre, radius, reach, disc, ..Self::default() };
        ring.add_keys(&plan);
        ring.add_arcs(&plan);
        ring.add_points(&plan);
        ring.add_labels(&plan);
        Some(ring)
    }

    /// The point at a position, this far outside the middle of the band.
    pub fn at(&self, position: f64, outside: f64) -> Point {
        let (angle, radius) = (position * TAU, self.radius + outside);
        Point { x: self.centre.x + radius * libm::sin(angle), y: self.centre.y - radius * libm::cos(angle) }
    }

    /// The virtual node under a pointer, or else the nearest key.
    pub fn hit(&self, pointer: Point) -> Option<Hit> {
        let is_under = |point: &&VirtualNode| {
            self.disc.is_some_and(|disc| self.at(point.position, 0.0).distance(pointer) <= disc)
        };
        if let Some(point) = self.points.iter().find(is_under) {
            return Some(Hit::Node(point.node));
        }
        let mut nearest = (REACH, None);
        for dot in &self.keys {
            if dot.at.distance(pointer) < nearest.0 {
                nearest = (dot.at.distance(pointer), Some(Hit::Key(dot.key)));
            }
        }
        nearest.1
    }

    /// The neighbour of the key in focus, or the key next to hash 0.
    pub fn next_key(&self, is_clockwise: bool) -> Option<Key> {
        // The key breaks ties, because keys with the same hash tag share a position.
        let rank = |dot: &KeyDot| {
            let rank = (dot.position * 1e12) as i64 * 100_000 + i64::from(dot.key.0);
            if is_clockwise { rank } else { -rank }
        };
        let current = self.walk.map_or(i64::MIN, |(key, ..)| rank(&self.keys[key.0 as usize]));
        self.keys.iter().min_by_key(|dot| (rank(dot) <= current, rank(dot))).map(|dot| dot.key)
    }

    fn add_points(&mut self, plan: &Plan<'_>) {
        let Source { shards, names, focus, .. } = plan.source;
        let point = |point: &positions::Placed| VirtualNode {
            node: point.node,
            position: point.position,
            name: short_name(names.node(point.node)),
            colour: plan.colour(point.node),
            is_down: plan.is_down(point.node),
            has_left: point.has_left,
            is_lit: focus.node == Some(point.node),
        };
        if plan.has_points {
            self.points = plan.positions.points.iter().map(point).collect();
        }
        let Some((key, ..)) = self.walk else { return };
        let (first, count) = (self.keys[key.0 as usize].arc, self.points.len());
        for holder in shards.map.owner(key).iter().flat_map(|shard| &shard.members) {
            let mut clockwise = (first..first + count).map(|index| index % count);
            if let Some(index) = clockwise.find(|index| self.points[*index].node == *holder) {
                self.points[index].is_lit = true;
            }
        }
    }
}

impl Plan<'_> {
    fn colour(&self, node: NodeId) -> Option<Colour> {
        let Source { moves, focus, .. } = self.source;
        let is_changing = |cause| cause == Cause::Join(node) || cause == Cause::Leave(node);
        let is_singled_out =
            focus.node == Some(node) || moves.change.as_ref().is_some_and(|change| is_changing(change.cause));
        (self.is_colourful || is_singled_out).then(|| node_colour(node))
    }

    fn is_down(&self, node: NodeId) -> bool {
        self.source.shards.frame.nodes[node.index()].status != Status::Up
    }
}

fn count_keys(keys: usize) -> String {
    units::count(keys as u64, texts::KEY)
}

/// Keeps the digits at the end of a long name, because they usually tell nodes apart: `cache-12` becomes `c12`.
pub fn short_name(name: &str) -> String {
    let digits = name.bytes().rev().take(2).take_while(u8::is_ascii_digit).count();
    let (start, end) = name.split_at(name.len() - digits);
    start.chars().take(3 - digits).chain(end.chars()).collect()
}
