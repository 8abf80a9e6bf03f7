//! Bends a request's arrows around the nodes that took part and around each other's numbers. Where tiles are packed, an arrow
//! leaves by whichever side has room, and crosses the dimmed tiles.

use netsplit_sim::ids::Endpoint;

use super::arrows::{Arrow, Arrows, Look, Plan, Route, StopMark};
use super::clutter::{Clutter, length};
use super::texts;
use crate::geometry::{Curve, Point, Rect};
use crate::map::layout::detail::text_width;

/// The most numbers on one arrow.
const MOST_NUMBERS: usize = 3;
/// The offsets of a curve's control point that are tried, in pixels to either side.
const BENDS: [f64; 7] = [14.0, 28.0, 50.0, 75.0, 105.0, 150.0, 210.0];
/// The places along an arrow that are tried for its badge.
const BADGE_PLACES: [f64; 5] = [0.5, 0.38, 0.62, 0.25, 0.75];
/// A badge is on its arrow if there is room, and otherwise this many pixels beside it.
const BADGE_OFFSETS: [f64; 3] = [0.0, 15.0, -15.0];
const BADGE_RADIUS: f64 = 12.0;
/// A shorter arrow would be little more than its head, or would be hidden by a badge on it.
const SHORTEST: f64 = 26.0;
const SHORTEST_UNDER_BADGE: f64 = 56.0;
/// The gap between an arrow and its ends.
const GAP: f64 = 3.0;
/// The least sine of the angle between an arrow and the side that it meets.
const STEEPNESS: f64 = 0.45;

// The cost of drawing over each kind of element.
const DIMMED: f32 = 0.3;
const INVOLVED: f32 = 7.0;
const SHAFT: f32 = 1.5;
const HEAD: f32 = 12.0;
const BADGE: f32 = 40.0;

impl Plan {
    pub fn lay_out(&self) -> Arrows {
        let mut clutter = Clutter::new(self.size);
        for (body, is_dimmed) in &self.bodies {
            clutter.paint(*body, if *is_dimmed { DIMMED } else { INVOLVED });
        }
        let stop = self.stop.map(|(endpoint, body)| mark_stop(&mut clutter, endpoint, body));
        let mut arrows: Vec<Option<Arrow>> = vec![None; self.routes.len()];
        // The numbered arrows are placed twice, so that the earlier arrows can make way for the later ones.
        for is_numbered in [true, true, false] {
            for (arrow, (route, ends)) in arrows.iter_mut().zip(&self.routes) {
                if route.numbers.is_empty() != is_numbered {
                    arrow.iter().for_each(|arrow| paint(&mut clutter, arrow, -1.0));
                    *arrow = place(&clutter, route, *ends);
                    arrow.iter().for_each(|arrow| paint(&mut clutter, arrow, 1.0));
                }
            }
        }
        Arrows { arrows: arrows.into_iter().rev().flatten().collect(), stop }
    }
}

fn paint(clutter: &mut Clutter, arrow: &Arrow, sign: f32) {
    clutter.paint_curve(arrow.curve, sign * SHAFT);
    clutter.paint(Rect::around(arrow.curve.to, 8.0, 8.0), sign * HEAD);
    if let Some((_, badge)) = arrow.badge {
        clutter.paint(badge.grown(2.0), sign * BADGE);
    }
}

fn mark_stop(clutter: &mut Clutter, endpoint: Endpoint, body: Rect) -> StopMark {
    let outline = body.grown(GAP);
    let (half_width, half_height) = (text_width(texts::STOPPED_HERE, 14.0) / 2.0 + 7.0, 11.0);
    let (right, down) = (outline.half_width() + half_width, outline.half_height() + half_height);
    let places = [(0.0, -down), (0.0, down), (right, 0.0), (-right, 0.0)].map(|(x, y)| {
        Rect::around(Point::new(body.centre().x + x, body.centre().y + y), half_width, half_height)
    });
    let label = places
        .into_iter()
        .min_by(|a, b| clutter.under(*a).total_cmp(&clutter.under(*b)))
        .unwrap_or(places[0]);
    clutter.paint(label, BADGE);
    StopMark { endpoint, outline, label: (texts::STOPPED_HERE, label) }
}

/// Chooses the curve and the badge's place that cover the least. `None` if the ends are drawn at the same point.
fn place(clutter: &Clutter, route: &Route, [from, to]: [Rect; 2]) -> Option<Arrow> {
    let text = badge_text(&route.numbers);
    let half_width = BADGE_RADIUS.max(text_width(&text, 15.0) / 2.0 + 4.0);
    let is_lost = route.look == Look::Lost;
    let offsets = if text.is_empty() { &BADGE_OFFSETS[..1] } else { &BADGE_OFFSETS[..] };
    let (mut least, mut best) = (f64::MAX, None);
    for (whole, cost) in curves(from, to) {
        let length = length(whole);
        let cost = cost + length + 12.0 * (SHORTEST - length).max(0.0);
        if cost >= least {
            continue;
        }
        let cost = cost + clutter.along(whole);
        for (place, &offset) in
            BADGE_PLACES.into_iter().flat_map(|place| offsets.iter().map(move |one| (place, one)))
        {
            let is_on_shaft = offset.abs() < 1.0 && !text.is_empty();
            // The head must stay clear of the badge.
            let needed = SHORTEST_UNDER_BADGE.max((half_width + 14.0) / (1.0 - place));
            let hidden = if is_on_shaft { (needed - length).max(0.0) } else { 0.0 };
            let cost = cost + 60.0 * (place - 0.5).abs() + 8.0 * hidden + 8.0 * offset.abs();
            if cost >= least {
                continue;
            }
            let badge =
                Rect::around(beside(whole.at(place), whole.from, whole.to, offset), half_width, BADGE_RADIUS);
            let cost =
                cost + if is_lost || !text.is_empty() { 2.0 * clutter.under(badge.grown(2.0)) } else { 0.0 };
            // The cross of a lost message takes the place of a badge, unless the message has a number.
            let end = match (is_lost, text.is_empty()) {
                (true, true) => place,
                (true, false) => f64::midpoint(place, 1.0),
                (false, _) => 1.0,
            };
            if cost < least {
                (least, best) = (cost, Some((part_of(whole, 0.0, end), badge)));
            }
        }
    }
    let (curve, badge) = best?;
    Some(Arrow { route: route.clone(), curve, badge: (!text.is_empty()).then_some((text, badge)) })
}

/// The curves that may join two areas, each with a cost for being less plain than the others.
fn curves(from: Rect, to: Rect) -> Vec<(Curve, f64)> {
    if from.centre().distance(to.centre()) < 1.0 {
        return Vec::new();
    }
    // Arrows prefer to bend to their right, which separates a message from its reply.
    let bends = || BENDS.into_iter().flat_map(|bend| [(bend, 0.0), (-bend, 10.0)]);
    let mut curves: Vec<(Curve, f64)> =
        bends().filter_map(|(bend, cost)| Some((bent(from, to, bend)?, cost))).collect();
    let ends = ports(to);
    for (start, leaves) in ports(from) {
        for &(end, enters) in &ends {
            for (bend, cost) in [(0.0, 0.0)].into_iter().chain(bends()) {
                let control = beside(start.lerp(end, 0.5), start, end, bend);
                let is_steep = |port: Point, normal: Point| {
                    (control.x - port.x) * normal.x + (control.y - port.y) * normal.y
                        > STEEPNESS * control.distance(port)
                };
                // A hairpin doesn't read as an arrow.
                if is_steep(start, leaves) && is_steep(end, enters) && bend.abs() <= 2.0 * start.distance(end)
                {
                    curves.push((Curve { from: start, control: Some(control), to: end }, cost + 20.0));
                }
            }
        }
    }
    curves
}

/// Points just outside an area's sides, each with the direction away from the area.
fn ports(area: Rect) -> Vec<(Point, Point)> {
    let mut ports = Vec::new();
    for (x, y) in [(0.0, 1.0), (0.0, -1.0), (1.0, 0.0), (-1.0, 0.0)] {
        let half_side = if x == 0.0 { area.half_width() } else { area.half_height() };
        let shares: &[f64] = if half_side > 22.0 { &[0.0, -0.6, 0.6] } else { &[0.0] };
        for share in shares {
            let along = share * half_side;
            let (right, down) =
                (x * (area.half_width() + GAP) + y * along, y * (area.half_height() + GAP) + x * along);
            ports.push((Point::new(area.centre().x + right, area.centre().y + down), Point::new(x, y)));
        }
    }
    ports
}

/// Moves a point to the right of the direction from `start` to `end`.
fn beside(point: Point, start: Point, end: Point, pixels: f64) -> Point {
    let scale = pixels / start.distance(end).max(1.0);
    Point::new(point.x - (end.y - start.y) * scale, point.y + (end.x - start.x) * scale)
}

fn badge_text(numbers: &[usize]) -> String {
    let shown: Vec<String> = numbers.iter().take(MOST_NUMBERS).map(ToString::to_string).collect();
    shown.join(", ") + if numbers.len() > MOST_NUMBERS { "…" } else { "" }
}

fn contains(area: &Rect, point: Point, margin: f64) -> bool {
    (point.x - area.centre().x).abs() < area.half_width() + margin
        && (point.y - area.centre().y).abs() < area.half_height() + margin
}

/// The part of a curve between two centres that lies outside both areas. `None` if there is no such part.
fn bent(from: Rect, to: Rect, bend: f64) -> Option<Curve> {
    let (start, end) = (from.centre(), to.centre());
    let control = beside(start.lerp(end, 0.5), start, end, bend);
    let curve = Curve { from: start, control: Some(control), to: end };
    // Bisects between a position inside the area and one outside it.
    let edge = |area: &Rect, mut inside: f64, mut outside: f64| {
        for _ in 0..12 {
            let between = f64::midpoint(inside, outside);
            if contains(area, curve.at(between), GAP) { inside = between } else { outside = between }
        }
        outside
    };
    let (leaves, enters) = (edge(&from, 0.0, 1.0), edge(&to, 1.0, 0.0));
    (leaves < enters && !contains(&from, curve.at(leaves), 0.0) && !contains(&to, curve.at(enters), 0.0))
        .then(|| part_of(curve, leaves, enters))
}

/// The part of a quadratic curve between two positions, by de Casteljau's construction.
fn part_of(curve: Curve, start: f64, end: f64) -> Curve {
    let control =
        curve.control.map(|control| curve.from.lerp(control, start).lerp(control.lerp(curve.to, start), end));
    Curve { from: curve.at(start), control, to: curve.at(end) }
}
