//! Lays out a request's messages on the map, as arrows that bend around nodes, clients and each other's numbers.

use netsplit_protocols::sharded::Routing;
use netsplit_scenario::request_trace::{Fate, HopRole, PartKind, RequestTrace};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Endpoint;

use super::texts;
use crate::geometry::{Curve, Point, Rect, Size};
use crate::map::Map;
use crate::map::layout::cards::SIGN;
use crate::map::layout::detail::{CLIENT_LINES, Detail, Extent, text_width};
use crate::run::Run;

/// The most arrows without a number. More would hide the critical path.
const MOST_OTHERS: usize = 24;
/// The most numbers on one arrow.
const MOST_NUMBERS: usize = 3;
/// The offsets of a curve's control point that are tried, in pixels to either side.
const BENDS: [f64; 8] = [14.0, 28.0, 50.0, 75.0, 105.0, 150.0, 210.0, 280.0];
/// The places along an arrow that are tried for its badge.
const BADGE_PLACES: [f64; 3] = [0.5, 0.35, 0.65];
/// A badge is on its arrow if there is room, and otherwise this many pixels beside it.
const BADGE_OFFSETS: [f64; 3] = [0.0, 15.0, -15.0];
/// The number of points at which a curve is checked for obstacles.
const SAMPLES: u32 = 12;
const BADGE_RADIUS: f64 = 12.0;
/// A shorter arrow would be little more than its head, or would be hidden by a badge on it.
const SHORTEST: f64 = 26.0;
const SHORTEST_UNDER_BADGE: f64 = 56.0;
/// The gap between an arrow and its ends.
const GAP: f64 = 3.0;

/// How an arrow is drawn, from back to front.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Look {
    NotWaitedFor,
    Early,
    Lost,
    Critical,
}

impl Look {
    /// The name in `data-hop`.
    pub fn name(self) -> &'static str {
        ["not-waited-for", "early", "lost", "critical"][self as usize]
    }
}

/// The messages that share an arrow.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Route {
    pub from: Endpoint,
    pub to: Endpoint,
    pub look: Look,
    /// The numbers of those that are on the critical path.
    pub numbers: Vec<usize>,
    pub is_both_ways: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub route: Route,
    /// A lost message's curve ends at its cross.
    pub curve: Curve,
    /// The numbers as text, and their place.
    pub badge: Option<(String, Rect)>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Arrows {
    /// From back to front.
    pub arrows: Vec<Arrow>,
    pub stop: Option<StopMark>,
}

/// Marks the node or client at which a request failed.
#[derive(Clone, Debug, PartialEq)]
pub struct StopMark {
    pub endpoint: Endpoint,
    pub outline: Rect,
    pub label: (&'static str, Rect),
}

pub(super) fn is_fan_out(run: &Run, trace: &RequestTrace) -> bool {
    trace.operation.query.is_some() && run.session.scenario().partitioning.is_some()
}

/// The critical path comes first, in order.
pub(super) fn routes(run: &Run, trace: &RequestTrace) -> Vec<Route> {
    let mut routes: Vec<Route> = Vec::new();
    let mut add = |from: Endpoint, to: Endpoint, look: Look, number: Option<usize>| {
        let is_minor = look < Look::Lost;
        // A more prominent arrow in the same direction also represents a minor message.
        let covers = |route: &Route| {
            let is_along = (route.from, route.to) == (from, to);
            let is_back = is_minor && route.look == look && (route.to, route.from) == (from, to);
            is_back || is_along && (route.look == look || is_minor && route.look == Look::Critical)
        };
        if let Some(route) = routes.iter_mut().find(|route| covers(route)) {
            route.numbers.extend(number);
            route.is_both_ways |= route.from != from;
        } else if from != to {
            routes.push(Route { from, to, look, numbers: number.into_iter().collect(), is_both_ways: false });
        }
    };
    let look = |fate: Fate, role: HopRole| match (fate, role) {
        (Fate::Lost { .. }, _) => Look::Lost,
        (_, HopRole::Critical) => Look::Critical,
        (_, HopRole::Early) => Look::Early,
        (_, HopRole::NotWaitedFor) => Look::NotWaitedFor,
    };
    let critical = trace.parts.iter().filter_map(|part| match part.kind {
        PartKind::Network(index) => Some(&trace.hops[index]),
        _ => None,
    });
    for (number, hop) in (1..).zip(critical) {
        add(hop.from, hop.to, look(hop.fate, hop.role), Some(number));
    }
    for hop in &trace.hops {
        let look = look(hop.fate, hop.role);
        if look >= Look::Lost || !is_fan_out(run, trace) {
            add(hop.from, hop.to, look, None);
        } else if Routing::of_message(hop.label, run.session.about()).is_some() {
            // A query waits for every shard. The messages within the faster shards would hide its fan-out.
            let is_in_time = matches!(hop.fate, Fate::Handled { at, .. } if at <= trace.end);
            add(hop.from, hop.to, if is_in_time { Look::Early } else { Look::NotWaitedFor }, None);
        }
    }
    // As in the sentences about the stop, other traffic matters only if none of the request's own messages was lost.
    for loss in trace.stop.iter().filter(|stop| stop.lost.is_empty()).flat_map(|stop| &stop.lost_nearby) {
        add(loss.from, loss.to, Look::Lost, None);
    }
    routes
}

impl Arrows {
    pub fn of(map: Map<'_>, size: Size, trace: &RequestTrace) -> Self {
        let drawn = map.run.names.endpoints().into_iter().filter(|endpoint| map.is_drawn(*endpoint));
        let mut space =
            Space { size, bodies: drawn.map(|endpoint| body(map, endpoint)).collect(), taken: Vec::new() };
        let stop = trace.stop.as_ref().filter(|_| !trace.is_pending());
        let stop = stop.map(|stop| space.mark_stop(stop.place, body(map, stop.place)));
        let (mut routes, mut others) = (routes(map.run, trace), 0);
        routes.put_in_order_by(|a, b| b.look.cmp(&a.look));
        routes.retain(|route| {
            others += usize::from(route.numbers.is_empty());
            others <= MOST_OTHERS || !route.numbers.is_empty()
        });
        let place = |route: Route| {
            let ends = [route.from, route.to].map(|end| body(map, end));
            space.place(route, ends)
        };
        let mut arrows: Vec<Arrow> = routes.into_iter().filter_map(place).collect();
        arrows.reverse();
        Self { arrows, stop }
    }
}

/// The area at which an endpoint's arrows begin and end.
fn body(map: Map<'_>, endpoint: Endpoint) -> Rect {
    let (at, cell) = (map.point_of(endpoint), map.cell(endpoint));
    if endpoint.client().is_some() {
        return Rect::around(at, cell.side * 0.85, CLIENT_LINES.0 / 2.0 * map.detail().client_scale());
    }
    match map.detail() {
        Detail::Cards if map.has_card(endpoint) || map.is_its_site(endpoint) => {
            Extent { above: cell.above + SIGN, ..cell }.around(at)
        }
        Detail::Cards => Extent { side: cell.side * 0.7, ..cell }.around(at),
        detail => Rect::around(at, detail.radius(), detail.radius()),
    }
}

struct Space {
    size: Size,
    bodies: Vec<Rect>,
    /// The badges and labels so far, and a few points along each arrow.
    taken: Vec<Rect>,
}

impl Space {
    fn mark_stop(&mut self, endpoint: Endpoint, body: Rect) -> StopMark {
        let outline = Rect::around(body.centre, body.half_width + GAP, body.half_height + GAP);
        let (half_width, half_height) = (text_width(texts::STOPPED_HERE, 14.0) / 2.0 + 7.0, 11.0);
        let (right, down) = (outline.half_width + half_width, outline.half_height + half_height);
        let places = [(0.0, -down), (0.0, down), (right, 0.0), (-right, 0.0)].map(|(x, y)| {
            Rect::around(Point::new(body.centre.x + x, body.centre.y + y), half_width, half_height)
        });
        let label = places.into_iter().min_by(|a, b| self.cost_of(a).total_cmp(&self.cost_of(b)));
        let label = label.unwrap_or(places[0]);
        self.taken.push(label);
        StopMark { endpoint, outline, label: (texts::STOPPED_HERE, label) }
    }

    /// Chooses the bend and the badge's place that cover the least. `None` if the ends are drawn at the same point.
    fn place(&mut self, route: Route, [from, to]: [Rect; 2]) -> Option<Arrow> {
        let text = badge_text(&route.numbers);
        let half_width = BADGE_RADIUS.max(text_width(&text, 15.0) / 2.0 + 4.0);
        let is_lost = route.look == Look::Lost;
        let offsets = if text.is_empty() { &BADGE_OFFSETS[..1] } else { &BADGE_OFFSETS[..] };
        let mut best: Option<(f64, Curve, Rect)> = None;
        // Arrows prefer to bend to their right, which separates a message from its reply.
        for (bend, cost) in BENDS.into_iter().flat_map(|bend| [(bend, 0.0), (-bend, 10.0)]) {
            let Some(whole) = bent(from, to, bend) else { continue };
            let length = whole.from.distance(whole.at(0.5)) + whole.at(0.5).distance(whole.to);
            let cost = cost + self.cost_of_curve(whole, length) + 12.0 * (SHORTEST - length).max(0.0);
            for (place, &offset) in
                BADGE_PLACES.into_iter().flat_map(|place| offsets.iter().map(move |one| (place, one)))
            {
                let badge = Rect::around(
                    beside(whole.at(place), whole.from, whole.to, offset),
                    half_width,
                    BADGE_RADIUS,
                );
                let hidden = if offset.abs() < 1.0 && !text.is_empty() {
                    (SHORTEST_UNDER_BADGE - length).max(0.0)
                } else {
                    0.0
                };
                let cost = cost
                    + self.cost_of(&badge)
                    + 40.0 * (place - 0.5).abs()
                    + 8.0 * hidden
                    + 4.0 * offset.abs();
                // The cross of a lost message takes the place of a badge, unless the message has a number.
                let end = match (is_lost, text.is_empty()) {
                    (true, true) => place,
                    (true, false) => f64::midpoint(place, 1.0),
                    (false, _) => 1.0,
                };
                if best.is_none_or(|(least, ..)| cost < least) {
                    best = Some((cost, part_of(whole, 0.0, end), badge));
                }
            }
        }
        let (_, curve, badge) = best?;
        self.taken.extend([0.25, 0.5, 0.75].map(|place| Rect::around(curve.at(place), 4.0, 4.0)));
        self.taken.extend((is_lost || !text.is_empty()).then_some(badge));
        Some(Arrow { route, curve, badge: (!text.is_empty()).then_some((text, badge)) })
    }

    fn cost_of(&self, area: &Rect) -> f64 {
        let covered = |others: &[Rect]| others.iter().map(|other| other.overlap(area)).sum::<f64>();
        let outside = if area.inside(self.size) { 0.0 } else { 2_000.0 };
        covered(&self.bodies) / 2.0 + 4.0 * covered(&self.taken) + outside
    }

    /// Its length, in which the stretches that cross something or leave the map count several times.
    fn cost_of_curve(&self, curve: Curve, length: f64) -> f64 {
        let points = (1..SAMPLES).map(|sample| curve.at(f64::from(sample) / f64::from(SAMPLES)));
        let weight = |point: Point| {
            let hits =
                self.bodies.iter().chain(&self.taken).filter(|area| contains(area, point, 0.0)).count();
            3.0 * hits as f64 + if Rect::around(point, 0.0, 0.0).inside(self.size) { 1.0 } else { 20.0 }
        };
        points.map(weight).sum::<f64>() * length / f64::from(SAMPLES)
    }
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
    (point.x - area.centre.x).abs() < area.half_width + margin
        && (point.y - area.centre.y).abs() < area.half_height + margin
}

/// The part of a curve between two centres that lies outside both areas. `None` if there is no such part.
fn bent(from: Rect, to: Rect, bend: f64) -> Option<Curve> {
    let (start, end) = (from.centre, to.centre);
    let control = beside(start.towards(end, 0.5), start, end, bend);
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
    let control = curve
        .control
        .map(|control| curve.from.towards(control, start).towards(control.towards(curve.to, start), end));
    Curve { from: curve.at(start), control, to: curve.at(end) }
}
