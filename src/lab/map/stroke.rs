//! A stroke across the map, and the two sides into which its line divides the nodes and clients.

use std::f64::consts::PI;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Endpoint;

use super::Map;
use super::picture::shown_links;
use crate::state::geometry::{Point, cross};

/// A shorter drag is more likely a click that slipped.
const SHORTEST: f64 = 40.0;
/// The number of steps in which the keyboard turns a line by a right angle.
pub(super) const TURNS: i32 = 6;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stroke {
    pub from: Point,
    pub to: Point,
}

impl Stroke {
    /// Whether a point is to the right of the line, seen in the stroke's direction.
    pub(crate) fn has_on_right(self, point: Point) -> bool {
        (self.to - self.from).cross(point - self.from) > 0.0
    }
}

/// The unit vector that is perpendicular to a line which has been turned from the vertical by this many steps.
fn normal(turn: i32) -> Point {
    let angle = f64::from(turn) * PI / f64::from(2 * TURNS);
    Point::new(libm::cos(angle), libm::sin(angle))
}

/// How far a point lies along [`normal`].
pub(super) fn offset(point: Point, turn: i32) -> f64 {
    point.to_vec2().dot(normal(turn).to_vec2())
}

/// A stroke along the line with this offset, which reaches `reach` pixels either way from its nearest point to `near`.
fn stroke_at(turn: i32, at: f64, near: Point, reach: f64) -> Stroke {
    let across = normal(turn).to_vec2();
    let (middle, along) = (near + across * (at - offset(near, turn)), across.turn_90() * reach);
    Stroke { from: middle - along, to: middle + along }
}

impl Map<'_> {
    /// The point that decides an endpoint's side: the centre of its site's card, or else its own. An absent endpoint without
    /// a card has none, and the simulator gives it the cuts of its neighbour.
    pub(crate) fn centre_of(&self, endpoint: Endpoint) -> Option<Point> {
        let site = self.run.frame.membership.get(self.number_of(endpoint));
        let card = site.filter(|site| Some(**site) != self.inside()).and_then(|site| self.card(*site));
        match (card, endpoint.client()) {
            (Some(card), _) => Some(card.centre()),
            _ if !self.run.is_present(endpoint) => None,
            (_, Some(client)) if !self.is_drawn(endpoint) => {
                self.centre_of(self.run.frame.clients[client.index()].home.into())
            }
            _ => Some(self.point_of(endpoint)),
        }
    }

    fn centres(&self) -> Vec<Point> {
        self.run.names.endpoints().into_iter().filter_map(|one| self.centre_of(one)).collect()
    }

    /// The endpoints to the left and to the right of a stroke's line. `None` unless the stroke itself passes between two of them.
    pub(crate) fn sides_of(&self, stroke: Stroke) -> Option<[Vec<Endpoint>; 2]> {
        let (mut sides, mut centres) = (<[Vec<Endpoint>; 2]>::default(), <[Vec<Point>; 2]>::default());
        for endpoint in self.run.names.endpoints() {
            let Some(centre) = self.centre_of(endpoint) else { continue };
            let side = usize::from(stroke.has_on_right(centre));
            sides[side].push(endpoint);
            centres[side].push(centre);
        }
        let (Stroke { from, to }, [left, right]) = (stroke, centres);
        // A cable may bend around a site, away from the straight line between its ends.
        let is_between = left.iter().any(|a| right.iter().any(|b| cross(*a, *b, from, to)))
            || shown_links(*self).iter().any(|link| self.curve(link.a, link.b).crosses(from, to));
        (is_between && from.distance(to) >= SHORTEST && !left.is_empty() && !right.is_empty())
            .then_some(sides)
    }

    /// The offsets of the lines that run midway between neighbouring centres, in ascending order.
    pub(super) fn gaps_at(&self, turn: i32) -> Vec<f64> {
        let mut centres = self.centres();
        centres.put_in_order_by(|a, b| offset(*a, turn).total_cmp(&offset(*b, turn)));
        let pairs = centres.windows(2).map(|pair| (offset(pair[0], turn), offset(pair[1], turn)));
        pairs.filter(|(low, high)| high - low > 1.0).map(|(low, high)| f64::midpoint(low, high)).collect()
    }

    /// The line through one of the gaps, across the whole map.
    pub(super) fn line_in_gap(&self, turn: i32, gap: usize) -> Stroke {
        let (gaps, size) = (self.gaps_at(turn), self.state.size);
        let middle = Point::new(size.width / 2.0, size.height / 2.0);
        let at = gaps.get(gap).or(gaps.last()).copied().unwrap_or(offset(middle, turn));
        stroke_at(turn, at, middle, size.width + size.height)
    }

    /// The stroke that passes an endpoint's card with the most room, and leaves all other nodes behind. `None` if other nodes
    /// surround it.
    pub(super) fn stroke_around(&self, endpoint: Endpoint) -> Option<Stroke> {
        let (own, mut best) = (self.centre_of(endpoint)?, (0.0, None));
        let nodes = self.run.frame.nodes.iter().filter_map(|node| self.centre_of(node.id.into()));
        for turn in 0..4 * TURNS {
            let others = nodes.clone().filter(|other| *other != own);
            let room = others.map(|other| offset(other, turn)).reduce(f64::min)? - offset(own, turn);
            if room > best.0 {
                best = (room, Some(stroke_at(turn, offset(own, turn) + room / 2.0, own, 5.0 * SHORTEST)));
            }
        }
        best.1
    }
}
