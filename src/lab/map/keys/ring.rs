//! The hash ring, as an inset in a free corner of the map. Positions on it are fractions of a turn, clockwise from the top.

use netsplit_sim::ids::NodeId;
use netsplit_sim::sharding::ShardMap;

use crate::geometry::{Point, Rect, Size};
use crate::map::Map;
use crate::run::key_owners::Owners;
use netsplit_shards::space::turn;

/// With more virtual nodes or keys than this, the ring shows only those that the last change concerns.
const MOST_MARKS: usize = 120;
/// With more virtual nodes than this, arcs have no labels.
const MOST_LABELS: usize = 24;
/// The space that a label needs along the ring and beside it, in pixels.
const LABEL: f64 = 17.0;
/// The height of the row with “Add a node”.
const BUTTONS: f64 = 44.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Ring {
    pub centre: Point,
    pub radius: f64,
    pub arcs: Vec<Arc>,
    /// The position of each key, and whether the last change moves it.
    pub keys: Vec<(f64, bool)>,
}

/// The hash values that belong to one node, up to one of its virtual nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Arc {
    pub node: NodeId,
    /// Less than 0 if the arc crosses the top.
    pub from: f64,
    pub to: f64,
    /// Empty if there is no room for it.
    pub label: String,
    /// Whether its node is selected, or else has just joined.
    pub is_marked: bool,
}

impl Ring {
    /// The point at a position, this far outside the ring.
    pub fn point(&self, position: f64, outside: f64) -> Point {
        let (angle, radius) = (position * std::f64::consts::TAU, self.radius + outside);
        Point::new(self.centre.x + radius * libm::sin(angle), self.centre.y - radius * libm::cos(angle))
    }
}

/// `None` if the scheme has no ring, or every corner of the map is taken.
pub(super) fn of(map: Map<'_>, owners: &Owners, shards: &ShardMap) -> Option<Ring> {
    let (points, places) = (&shards.picture.points, &shards.picture.places);
    let mut from = turn(points.last()?.0) - 1.0;
    let (centre, radius) = free_corner(map)?;
    let selected = map.run.selected_endpoint().and_then(|endpoint| endpoint.node());
    let marked = selected.or(owners.rebalance.as_ref().and_then(|rebalance| rebalance.joined));
    let mut arcs: Vec<Arc> = Vec::new();
    for &(point, node) in points.iter() {
        let to = turn(point);
        match arcs.last_mut() {
            Some(last) if last.node == node && last.to == from => last.to = to,
            _ if points.len() > MOST_MARKS && marked != Some(node) => {}
            _ => arcs.push(Arc { node, from, to, label: String::new(), is_marked: marked == Some(node) }),
        }
        from = to;
    }
    if points.len() <= MOST_LABELS {
        label(map, &mut arcs, LABEL / (std::f64::consts::TAU * (radius + LABEL / 2.0)));
    }
    let keys = places.iter().zip(&owners.keys).map(|(place, key)| (turn(*place), key.from != key.to));
    let keys = keys.step_by(places.len().div_ceil(MOST_MARKS).max(1)).collect();
    Some(Ring { centre, radius, arcs, keys })
}

/// Labels the marked arcs first, and then each other arc whose label is at least `gap` away from the rest.
fn label(map: Map<'_>, arcs: &mut [Arc], gap: f64) {
    let mut taken: Vec<f64> = Vec::new();
    for is_marked in [true, false] {
        for arc in arcs.iter_mut().filter(|arc| arc.is_marked == is_marked) {
            let middle = f64::midpoint(arc.from, arc.to);
            if taken.iter().all(|other| (gap..=1.0 - gap).contains(&(other - middle).abs())) {
                taken.push(middle);
                arc.label = short_name(map, arc.node);
            }
        }
    }
}

/// The initial of the node's site if that identifies the node, and otherwise the node's own name.
fn short_name(map: Map<'_>, node: NodeId) -> String {
    let initial = |node: NodeId| map.run.names.site(map.run.site_of(node.into())?).chars().next();
    let is_unique = |own: &char| {
        map.run.frame.nodes.iter().all(|other| other.id == node || initial(other.id) != Some(*own))
    };
    initial(node)
        .filter(is_unique)
        .map_or_else(|| map.run.names.node(node).chars().take(3).collect(), String::from)
}

/// The centre and radius of a ring that covers no node or client. It shrinks before it changes corners, so that it is
/// easy to find again. The top left corner is for the summary, and the buttons are at the right edge.
fn free_corner(map: Map<'_>) -> Option<(Point, f64)> {
    let Size { width, height } = map.state.size;
    let drawn = map.run.names.endpoints().into_iter().filter(|endpoint| map.is_drawn(*endpoint));
    let mut taken: Vec<Rect> = drawn.map(|endpoint| map.footprint(endpoint)).collect();
    taken.extend(map.layout().cards.iter().map(|card| card.ground));
    // Without a world map, the scale is in the bottom left corner.
    let scale = if map.shows_world() { 0.0 } else { 26.0 };
    for smallest in [(width / 22.0).min(40.0), 0.0] {
        for (is_left, is_top) in [(true, false), (false, false), (false, true)] {
            for radius in [62.0, 50.0, 40.0, 32.0, 25.0].into_iter().filter(|radius| *radius >= smallest) {
                let reach = radius + LABEL + 6.0;
                let inset = reach + if is_left { scale } else { BUTTONS };
                let centre = Point::new(
                    if is_left { reach } else { width - reach },
                    if is_top { inset } else { height - inset },
                );
                let is_clear = |rect: &Rect| distance(centre, rect) > radius + LABEL;
                if reach * 4.0 < width && reach * 2.0 < height && taken.iter().all(is_clear) {
                    return Some((centre, radius));
                }
            }
        }
    }
    None
}

fn distance(point: Point, rect: &Rect) -> f64 {
    let gap = |own: f64, its: f64, half: f64| ((own - its).abs() - half).max(0.0);
    libm::hypot(gap(point.x, rect.centre.x, rect.half_width), gap(point.y, rect.centre.y, rect.half_height))
}
