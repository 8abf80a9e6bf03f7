//! Chooses the arrows that show a request's messages on the map. `placement` finds room for them.

use netsplit_protocols::sharded::Routing;
use netsplit_scenario::request_trace::{Fate, HopRole, PartKind, RequestTrace};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Endpoint;

use super::Follow;
use crate::map::Map;
use crate::map::layout::cards::SIGN;
use crate::map::layout::detail::{CLIENT_LINES, Detail, Extent};
use crate::state::geometry::{Curve, Rect, Size};
use crate::state::run::Run;

/// The most arrows without a number. More would hide the critical path.
const MOST_OTHERS: usize = 24;
/// Replaces `MOST_OTHERS` on a map that is narrower than `NARROW` pixels.
const MOST_OTHERS_IF_NARROW: usize = 10;
const NARROW: f64 = 480.0;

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

/// Everything that the arrows' layout depends on. Laying them out is slow, so do it only when this changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Plan {
    pub(super) size: Size,
    /// The areas of the nodes and clients, and whether each is dimmed.
    pub(super) bodies: Vec<(Rect, bool)>,
    /// From front to back, each with the areas of its ends.
    pub(super) routes: Vec<(Route, [Rect; 2])>,
    pub(super) stop: Option<(Endpoint, Rect)>,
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

impl Follow {
    /// `None` without a trace.
    pub fn arrow_plan(&self, map: Map<'_>, size: Size) -> Option<Plan> {
        let trace = self.trace()?;
        let drawn = map.run.names.endpoints().into_iter().filter(|endpoint| map.is_drawn(*endpoint));
        let bodies =
            drawn.map(|endpoint| (body(map, endpoint), self.bystanders.contains(&endpoint))).collect();
        // A query that only lacks some shards didn't stop at its coordinator.
        let has_replies =
            self.route().is_some_and(|route| route.branches.iter().any(|one| one.reply.is_some()));
        let stop = trace
            .stop
            .as_ref()
            .filter(|stop| !trace.is_pending() && (!has_replies || stop.crashed.is_some()));
        let most = if size.width < NARROW { MOST_OTHERS_IF_NARROW } else { MOST_OTHERS };
        let (mut routes, mut others) = (routes(map.run, trace), 0);
        routes.put_in_order_by(|a, b| b.look.cmp(&a.look));
        routes.retain(|route| {
            others += usize::from(route.numbers.is_empty());
            others <= most || !route.numbers.is_empty()
        });
        let with_ends = |route: Route| {
            let ends = [route.from, route.to].map(|end| body(map, end));
            (route, ends)
        };
        let stop = stop.map(|stop| (stop.place, body(map, stop.place)));
        Some(Plan { size, bodies, routes: routes.into_iter().map(with_ends).collect(), stop })
    }
}

/// The area at which an endpoint's arrows begin and end.
fn body(map: Map<'_>, endpoint: Endpoint) -> Rect {
    if let Some(area) = map.tile_area(endpoint) {
        return area;
    }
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
