//! Finds a line between two tiles, cards or clients that nothing hides, and that is long enough to click.

use super::arrangement::LINK;
use crate::state::geometry::{Curve, Point, Rect, Size};

/// The number of points at which a line is checked for obstacles.
const SAMPLES: u32 = 16;
/// How far the lowest arc rises from the edges that it joins, and how much more for each thing that it passes.
const ARC: (f64, f64) = (14.0, 16.0);

/// The least length of a link that can be clicked.
const SHORTEST: f64 = LINK - 4.0;

pub(super) struct Router<'a> {
    pub(super) obstacles: &'a [Rect],
    pub(super) size: Size,
}

fn straight(from: Point, to: Point) -> Curve {
    Curve { from, control: None, to }
}

fn length(curve: Curve) -> f64 {
    curve.from.distance(curve.at(0.5)) + curve.at(0.5).distance(curve.to)
}

pub(super) fn reversed(curve: Curve) -> Curve {
    Curve { from: curve.to, to: curve.from, ..curve }
}

/// The point of the top edge (`side` is −1) or the bottom edge (1) that is nearest to `x`, away from the round corners.
fn on_edge(area: Rect, x: f64, side: f64) -> Point {
    let reach = (area.half_width() - 16.0).max(0.0);
    Point::new(
        x.clamp(area.centre().x - reach, area.centre().x + reach),
        area.centre().y + side * area.half_height(),
    )
}

/// Mirrors a rectangle in the diagonal, so that the code for rows works for columns too.
fn transposed(area: Rect) -> Rect {
    Rect::around(Point::new(area.centre().y, area.centre().x), area.half_height(), area.half_width())
}

fn transposed_curve(curve: Curve) -> Curve {
    let flip = |point: Point| Point::new(point.y, point.x);
    Curve { from: flip(curve.from), control: curve.control.map(flip), to: flip(curve.to) }
}

impl Router<'_> {
    /// A line from a node down to a client. If other tiles are in the way, it begins at the node's card.
    pub(super) fn to_client(&self, node: Rect, card: Option<Rect>, client: Rect) -> Curve {
        let start = on_edge(node, node.centre().x, 1.0);
        let from_card = card.map(|card| Point::new(start.x, card.bottom()));
        let direct = straight(from_card.unwrap_or(start), on_edge(client, start.x, -1.0));
        if direct.from.y < direct.to.y && self.hidden(direct) == 0 {
            return direct;
        }
        self.between(card.unwrap_or(node), client)
    }

    pub(super) fn between(&self, a: Rect, b: Rect) -> Curve {
        if a.centre().y > b.centre().y + 0.5 {
            return reversed(self.between(b, a));
        }
        let mut best = (f64::MAX, straight(a.centre(), b.centre()));
        for curve in self.candidates(a, b) {
            let cost = 100.0 * self.hidden(curve) as f64 + 10.0 * (SHORTEST - length(curve)).max(0.0);
            if cost < best.0 {
                best = (cost, curve);
            }
            if cost == 0.0 {
                break;
            }
        }
        best.1
    }

    /// The simplest come first. `a` isn't below `b`.
    fn candidates(&self, a: Rect, b: Rect) -> Vec<Curve> {
        let (right, down) = (b.centre().x - a.centre().x, b.centre().y - a.centre().y);
        let (gap_x, gap_y) =
            (right.abs() - a.half_width() - b.half_width(), down - a.half_height() - b.half_height());
        let (way, mut curves) = (if right < 0.0 { -1.0 } else { 1.0 }, Vec::new());
        let (a_side, b_side) = (a.centre().x + way * a.half_width(), b.centre().x - way * b.half_width());
        let is_row = gap_x > 0.0 && down < a.half_height().max(b.half_height());
        if is_row {
            let y = if a.half_height() < b.half_height() { a.centre().y } else { b.centre().y };
            curves.push(straight(Point::new(a_side, y), Point::new(b_side, y)));
        } else if gap_y > 0.0 && right.abs() < a.half_width().max(b.half_width()) / 2.0 {
            let inwards = if a.centre().x > self.size.width / 2.0 + 1.0 { -1.0 } else { 1.0 };
            for x in [0.0, inwards, -inwards].map(|side| a.centre().x + side * a.half_width() * 0.75) {
                curves.push(straight(on_edge(a, x, 1.0), on_edge(b, x, -1.0)));
            }
        } else {
            let middle = f64::midpoint(a_side, b_side);
            if gap_y > 20.0 {
                curves.push(straight(
                    on_edge(a, middle - way * 22.0, 1.0),
                    on_edge(b, middle + way * 22.0, -1.0),
                ));
            }
            let from = on_edge(a, b_side - way * 36.0, 1.0);
            let to = Point::new(b_side, b.centre().y.max(from.y + 30.0).min(b.bottom() - 10.0));
            curves.push(Curve { from, control: Some(Point::new(from.x, to.y)), to });
            curves.push(straight(a.edge(b.centre()), b.edge(a.centre())));
        }
        let passed = self
            .obstacles
            .iter()
            .filter(|one| ![a, b].contains(one) && one.meets(a.centre(), b.centre()))
            .count();
        // Neighbours that have room for a straight link leave the lowest arc to the next pair.
        let is_spaced =
            passed > 0 && curves.iter().all(|curve| curve.control.is_none()) && self.has_gap_after(a, way);
        let depth = ARC.0 + ARC.1 * passed as f64 - if is_spaced && is_row { 11.0 } else { 0.0 };
        // An arc is flattened against the edge of the map only if neither side has room for it.
        for is_flattened in [false, true] {
            curves.extend([-1.0, 1.0].map(|side| {
                let limit = |whole: f64| is_flattened.then_some(whole);
                if is_row {
                    arc(a, b, side, depth, limit(self.size.height))
                } else {
                    transposed_curve(arc(transposed(a), transposed(b), side, depth, limit(self.size.width)))
                }
            }));
        }
        curves
    }

    fn has_gap_after(&self, area: Rect, way: f64) -> bool {
        let beyond = |by: f64| Point::new(area.centre().x + way * (area.half_width() + by), area.centre().y);
        !self.obstacles.iter().any(|one| one.meets(beyond(1.0), beyond(LINK - 4.0)))
    }

    pub(super) fn is_clickable(&self, curve: Curve) -> bool {
        let hidden = self.hidden(curve) as f64;
        let margin = if hidden > 0.0 { 2.0 } else { 0.0 };
        length(curve) * (1.0 - (hidden + margin) / f64::from(SAMPLES)) >= SHORTEST
    }

    /// How many points of a line are under an obstacle or off the map.
    fn hidden(&self, curve: Curve) -> usize {
        let is_hidden = |sample: &u32| {
            let point = curve.at(f64::from(*sample) / f64::from(SAMPLES));
            !Rect::around(point, 0.0, 0.0).inside(self.size)
                || self.obstacles.iter().any(|one| one.meets(point, point))
        };
        (1..SAMPLES).filter(is_hidden).count()
    }
}

/// An arc above two rectangles (`side` is −1) or below them (1), which stays between 0 and `limit`.
fn arc(a: Rect, b: Rect, side: f64, depth: f64, limit: Option<f64>) -> Curve {
    // Longer arcs begin further out, so that they enclose the shorter ones.
    let inwards = (0.6 - depth / 80.0).max(0.0) * if a.centre().x < b.centre().x { 1.0 } else { -1.0 };
    let from = on_edge(a, a.centre().x + inwards * a.half_width(), side);
    let to = on_edge(b, b.centre().x - inwards * b.half_width(), side);
    let middle = from.lerp(to, 0.5);
    let peak = middle.y + side * (depth + (from.y - to.y).abs() / 2.0);
    let peak = limit.map_or(peak, |limit| peak.min(limit - 3.0).max(3.0));
    Curve { from, control: Some(Point::new(middle.x, 2.0 * peak - middle.y)), to }
}
