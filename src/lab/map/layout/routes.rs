//! Routes an arrow around the cards and clients that are in its way. All arrows on the map take their paths from here.

use std::cell::RefCell;

use netsplit_sim::ids::Endpoint;

use super::cards::SIGN;
use crate::map::Map;
use crate::state::geometry::{Curve, Point, Rect, Size};

/// A shorter arrow would be only its head.
const SHORTEST: f64 = 22.0;
/// The room between an arrow and the things that it passes.
const CLEARANCE: f64 = 3.0;
/// The distance between the ends of arrows in neighbouring lanes.
const LANE: f64 = 10.0;
/// How far an arrow in a lane bends away from its link.
const LANE_BEND: f64 = 46.0;
/// The distances of a curve's control point from the straight line.
const BENDS: [f64; 11] = [0.0, 24.0, -24.0, 55.0, -55.0, 95.0, -95.0, 150.0, -150.0, 230.0, -230.0];
const TRIM_STEPS: u32 = 40;

/// The direct curves that have been asked for, each with its route. A moving arrow needs its route in every frame.
pub(crate) type Routes = RefCell<Vec<(Curve, Option<Curve>)>>;

impl Map<'_> {
    /// The shape at which an endpoint's arrows end: its site's card, or its own area.
    pub(crate) fn outline(&self, endpoint: Endpoint) -> Rect {
        let is_on_card = endpoint.node().is_some() || !self.is_drawn(endpoint);
        self.card_of(endpoint).filter(|_| is_on_card).and_then(|site| self.card(site)).unwrap_or_else(|| {
            let mut cell = self.cell(endpoint);
            cell.above += if self.has_card(endpoint) { SIGN } else { 0.0 };
            cell.around(self.point_of(endpoint))
        })
    }

    /// The `direct` curve if nothing is in its way, or else the free curve that is closest to it. Arrows between the same ends
    /// keep apart if their lanes (−1, 0 or 1) differ. `None` if there is no free curve.
    pub(crate) fn route(&self, from: Endpoint, to: Endpoint, direct: Curve, lane: f64) -> Option<Curve> {
        let layout = self.layout();
        if let Some((_, route)) = layout.routes.borrow().iter().find(|(known, _)| *known == direct) {
            return *route;
        }
        let drawn = self.run.names.endpoints().into_iter().filter(|one| self.is_drawn(*one));
        let cards = layout.cards.iter().map(|card| card.ground);
        let others: Vec<Rect> = drawn.map(|one| self.outline(one)).chain(cards).collect();
        let route =
            around(self.state.size, [from, to].map(|end| self.outline(end)), &others, direct, lane, &|_| {
                true
            });
        layout.routes.borrow_mut().push((direct, route));
        route
    }
}

/// Like [`Map::route`], but between any two areas, on a map of this size. The ends may be among the `others`. The
/// curve also has to pass `is_good`.
pub(crate) fn around(
    size: Size,
    ends: [Rect; 2],
    others: &[Rect],
    direct: Curve,
    lane: f64,
    is_good: &dyn Fn(&Curve) -> bool,
) -> Option<Curve> {
    let mut obstacles = ends.map(|end| end.grown(-1.0)).to_vec();
    for area in others {
        if !ends.contains(area) && !obstacles.contains(&area.grown(CLEARANCE)) {
            obstacles.push(area.grown(CLEARANCE));
        }
    }
    let is_free = |curve: Curve| {
        curve.from.distance(curve.to) >= SHORTEST
            && (0..=8).all(|step| Rect::around(curve.at(f64::from(step) / 8.0), 2.0, 2.0).inside(size))
            && !obstacles.iter().any(|area| curve.meets(area))
            && is_good(&curve)
    };
    let trimmed = trimmed(direct, ends);
    if is_free(trimmed) {
        return Some(trimmed);
    }
    let ([starts, stops], mut best, mut least) = (ends.map(|end| anchors(end, lane)), None, f64::MAX);
    for bend in BENDS {
        for &from in &starts {
            for &to in &stops {
                let length = from.distance(to).max(1.0);
                let cost =
                    length + bend.abs() / 2.0 + (from.distance(direct.from) + to.distance(direct.to)) / 3.0;
                let control = from.lerp(to, 0.5) + (to - from).turn_90() * (bend / length);
                let curve = Curve { from, control: (bend != 0.0).then_some(control), to };
                if cost < least && is_free(curve) {
                    (best, least) = (Some(curve), cost);
                }
            }
        }
    }
    best
}

/// Bends an arrow away from its link: above it in lane −1, and below it in lane 1, whatever its direction.
pub(crate) fn in_lane(link: Curve, lane: f64) -> Curve {
    let length = link.from.distance(link.to);
    if lane == 0.0 || length < 1.0 {
        return link;
    }
    let is_above = (lane < 0.0) == (link.from.x < link.to.x);
    let across = (link.to - link.from).turn_90() / length * if is_above { -1.0 } else { 1.0 };
    let control = link.control.unwrap_or(link.at(0.5)) + across * LANE_BEND.min(length / 3.0);
    Curve { from: link.from + across * 11.0, control: Some(control), to: link.to + across * 11.0 }
}

/// The part of a curve that is outside both of its ends.
fn trimmed(curve: Curve, ends: [Rect; 2]) -> Curve {
    let shares = (0..=TRIM_STEPS).map(|step| f64::from(step) / f64::from(TRIM_STEPS));
    let mut outside =
        shares.filter(|share| ends.iter().all(|end| end.grown(-0.5).distance(curve.at(*share)) > 0.0));
    let first = outside.next().unwrap_or(0.0);
    curve.part(first, outside.next_back().unwrap_or(first))
}

/// Three points on each side of an area, and its corners.
fn anchors(area: Rect, lane: f64) -> Vec<Point> {
    let [left, top, right, bottom] = area.grown(1.0).edges();
    let along =
        |low: f64, high: f64, share: f64| (low + share * (high - low) + lane * LANE).max(low).min(high);
    let mut anchors = Vec::new();
    for share in [0.5, 0.2, 0.8] {
        let (x, y) = (along(left, right, share), along(top, bottom, share));
        anchors.extend([(x, top), (x, bottom), (left, y), (right, y)].map(Point::from));
    }
    // Corners have no room for lanes.
    anchors.extend(
        [(left, top), (right, top), (left, bottom), (right, bottom)]
            .map(Point::from)
            .into_iter()
            .filter(|_| lane == 0.0),
    );
    anchors
}
