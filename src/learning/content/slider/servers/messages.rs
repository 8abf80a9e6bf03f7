//! A dot for each message in flight, and a cross for each that was just dropped.

use netsplit_sim::ids::{Endpoint, EndpointKind};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{DropCause, EventKind};

use super::figures::cross;
use super::{Moment, Ports};
use crate::theatre::shape::{Curve, Shape, circle, path};

/// A faster message is still drawn for this many seconds, because the eye would miss it.
const LEAST_FLIGHT_S: f64 = 0.35;
const MOST_DOTS: usize = 64;

/// Returns the routes, which lie under the machines, and the dots and crosses, which lie on top.
pub(super) fn draw(moment: &Moment<'_>, ports: &Ports) -> (Vec<Shape>, Vec<Shape>) {
    let (cluster, now, least) =
        (moment.session.cluster(), moment.frame.now, moment.round.shown.span(LEAST_FLIGHT_S));
    let share = |sent: Time, takes: Span| (now.since(sent).as_ms() / takes.as_ms()).min(1.0);
    let (mut flights, mut drawn, mut marks) = (Vec::new(), Vec::new(), Vec::new());
    for flight in moment.frame.flights.iter().filter(|flight| flight.arrives.since(flight.sent) > least) {
        flights.push((
            flight.from,
            flight.to,
            flight.label,
            share(flight.sent, flight.arrives.since(flight.sent)),
        ));
        drawn.push(flight.message);
    }
    for event in cluster.trace().kept().iter().rev().take_while(|event| now.since(event.at) < least) {
        match event.kind {
            EventKind::Dropped { message, from, to, why } if marks.len() < MOST_DOTS => {
                let share = if matches!(why, DropCause::Busy | DropCause::NodeDown) { 1.0 } else { 0.5 };
                marks.push(cross(ports.route(from, to).at(share), 4.0));
                drawn.push(message);
            }
            EventKind::Sent { message, from, to, label } if !drawn.contains(&message) => {
                flights.push((from, to, label, share(event.at, least)));
            }
            _ => {}
        }
    }
    flights.retain(|(from, to, label, _)| from != to && !cluster.is_control(*label));
    let (mut routes, mut dots) = ([String::new(), String::new()], Vec::new());
    for (from, to, _, share) in flights.into_iter().take(MOST_DOTS) {
        let (class, is_internal) = match (from.node(), to.node()) {
            (Some(node), to) if moment.frame.nodes[node.index()].lie.is_some() => ("sv-lie", to.is_some()),
            (Some(_), Some(_)) => ("sv-overhead", true),
            _ => ("sv-useful", false),
        };
        let route = ports.route(from, to);
        routes[usize::from(is_internal)].push_str(&route.d());
        dots.push(circle(class, route.at(share), 3.2));
    }
    dots.append(&mut marks);
    let [external, internal] = routes;
    (vec![path("sv-route", external), path("sv-route sv-internal", internal)], dots)
}

impl Ports {
    /// A route between two servers is an arc, so that it clears the servers between them.
    fn route(&self, from: Endpoint, to: Endpoint) -> Curve {
        let is_arc = from.node().is_some() && to.node().is_some();
        let [from, to] = [from, to].map(|endpoint| match endpoint.kind() {
            EndpointKind::Node(node) => self.nodes[node.index()],
            EndpointKind::Client(client) => self.clients[client.index()],
        });
        let rise =
            if is_arc { (10.0 + (from.0 - to.0).abs() * 0.25).min(from.1.min(to.1) * 0.7) } else { 0.0 };
        Curve { from, pull: ((from.0 + to.0) / 2.0, (from.1 + to.1) / 2.0 - rise), to }
    }
}
