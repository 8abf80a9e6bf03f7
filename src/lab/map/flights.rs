//! Positions the messages in flight, and the crosses that mark recently lost messages.

use netsplit_sim::frame::{FlightFrame, Status};
use netsplit_sim::ids::{Endpoint, MessageId, OpId};
use netsplit_sim::time::Span;
use netsplit_sim::trace::{DropCause, EventKind};

use super::Map;
use super::sample::sample;
use crate::state::geometry::Point;

/// How far to the right of the straight line messages travel, in pixels, so that both directions pass each other like
/// traffic.
const LANE: f64 = 4.0;
/// The most events that are searched for losses in one frame.
const LOOK_BACK: usize = 4_000;

/// How far a node sees along a link, as a fraction of its length.
const SIGHT: f64 = 0.35;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Flight {
    pub at: Point,
    /// Whether it goes to a client or comes from one.
    pub is_clients: bool,
    /// Its opacity: 1 for a live message, less for a lost one that fades.
    pub strength: f64,
    pub lost: bool,
    /// `None` once it is no longer in flight.
    pub message: Option<MessageId>,
    pub held: bool,
    /// Whether the pointer is on it, or on its operation.
    pub lit: bool,
}

#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub map: Map<'a>,
    /// How long a lost message stays visible, in virtual time.
    pub afterglow: Span,
    pub lit: &'a [OpId],
}

pub fn flights(context: &Context<'_>, flights: &mut Vec<Flight>) {
    flights.clear();
    let (frame, pointed) = (&context.map.run.frame, context.map.state.pointed_message());
    if let Some(viewpoint) = context.map.run.viewpoint {
        seen_by_node(context, viewpoint.into(), flights);
        arriving(context, viewpoint.into(), flights);
        return;
    }
    let is_lit = |flight: &FlightFrame| {
        pointed == Some(flight.message) || flight.op.is_some_and(|op| context.lit.contains(&op))
    };
    let dot = |flight: &FlightFrame, [from, to]: [Endpoint; 2]| {
        let whole = flight.arrives.since(flight.sent).0;
        let until = flight.held.unwrap_or(frame.now);
        let share = if whole == 0 { 1.0 } else { until.since(flight.sent).0 as f64 / whole as f64 };
        Flight {
            is_clients: flight.from.client().or(flight.to.client()).is_some(),
            message: Some(flight.message),
            held: flight.held.is_some(),
            lit: is_lit(flight),
            ..flight_at(context, from, to, share.min(1.0))
        }
    };
    let is_heavy = context.map.run.has_heavy_load();
    let sample = if is_heavy { sample(context.map) } else { Vec::new() };
    flights.extend(sample.iter().map(|(flight, ends)| dot(flight, *ends)));
    let is_added = |flight: &&FlightFrame| {
        let is_sampled = || sample.iter().any(|(one, _)| one.message == flight.message);
        (!is_heavy || (flight.held.is_some() || is_lit(flight)) && !is_sampled())
            && is_seen(context.map, flight.from, flight.to)
    };
    flights.extend(frame.flights.iter().filter(is_added).map(|flight| dot(flight, [flight.from, flight.to])));
    if !is_heavy {
        losses(context, flights);
    }
}

/// Adds the messages that a node can see: outgoing ones as they leave, and incoming ones briefly after they arrive.
fn seen_by_node(context: &Context<'_>, viewpoint: Endpoint, flights: &mut Vec<Flight>) {
    let floor = |other: Endpoint| link_floor(context.map, viewpoint, other).0.max(1) as f64;
    let links = context.map.run.links_of(viewpoint);
    let longest = links.iter().map(|link| link.floor.0).max().unwrap_or(0) as f64 * SIGHT;
    // Messages pass too quickly to notice, so they linger.
    let afterglow = context.afterglow.0.max(1) as f64 / 2.0;
    for event in context.map.run.session.cluster().trace().kept().iter().rev().take(LOOK_BACK) {
        let age = context.map.run.frame.now.since(event.at).0 as f64;
        if age > longest + afterglow {
            break;
        }
        let (from, to, share, gone) = match event.kind {
            EventKind::Sent { from, to, .. } if from == viewpoint => {
                let share = age / floor(to);
                (from, to, share.min(SIGHT), age - SIGHT * floor(to))
            }
            EventKind::Delivered { from, to, .. } if to == viewpoint => (from, to, 1.0, age),
            _ => continue,
        };
        let strength = 1.0 - gone.max(0.0) / afterglow;
        if strength > 0.0 {
            let mut flight = flight_at(context, from, to, share);
            flight.strength = strength;
            flights.push(flight);
        }
    }
}

/// Adds the messages that are about to reach a node.
fn arriving(context: &Context<'_>, viewpoint: Endpoint, flights: &mut Vec<Flight>) {
    for flight in
        context.map.run.frame.flights.iter().filter(|flight| flight.to == viewpoint && flight.held.is_none())
    {
        let left = flight.arrives.since(context.map.run.frame.now).0 as f64;
        let share = left / link_floor(context.map, flight.from, flight.to).0.max(1) as f64;
        if share < SIGHT {
            let mut seen = flight_at(context, flight.from, flight.to, 1.0 - share);
            seen.strength = 1.0 - share / SIGHT;
            flights.push(seen);
        }
    }
}

fn flight_at(context: &Context<'_>, from: Endpoint, to: Endpoint, share: f64) -> Flight {
    let curve = context.map.curve(from, to);
    let (on, length) = (curve.at(share), curve.from.distance(curve.to).max(1e-6));
    let way = Point::new((curve.to.x - curve.from.x) / length, (curve.to.y - curve.from.y) / length);
    Flight {
        at: Point::new(on.x - way.y * LANE, on.y + way.x * LANE),
        is_clients: from.client().or(to.client()).is_some(),
        strength: 1.0,
        lost: false,
        message: None,
        held: false,
        lit: false,
    }
}

/// Inside a site, messages between other sites are hidden.
fn is_seen(map: Map<'_>, from: Endpoint, to: Endpoint) -> bool {
    map.is_drawn(from) || map.is_drawn(to)
}

/// Adds recent losses. The network drops a message as soon as it is sent, so the loss has no position and its cross is drawn
/// halfway.
fn losses(context: &Context<'_>, flights: &mut Vec<Flight>) {
    let window = context.afterglow.0.max(1);
    let trace = context.map.run.session.cluster().trace();
    for event in trace.kept().iter().rev().take(LOOK_BACK) {
        let age = context.map.run.frame.now.since(event.at).0;
        if age > window {
            break;
        }
        let EventKind::Dropped { from, to, why, .. } = event.kind else { continue };
        // After a repair, the cross would say that the fault is still there.
        let run = context.map.run;
        let is_repaired = match why {
            DropCause::Cut => run.carries(from, to),
            DropCause::NodeDown => {
                to.node().is_some_and(|node| run.frame.nodes[node.index()].status != Status::Down)
            }
            _ => false,
        };
        if is_repaired || !is_seen(context.map, from, to) {
            continue;
        }
        let Some(sent) = trace.get(event.cause.index()) else { continue };
        let needs = link_floor(context.map, from, to).0.max(1) as f64;
        let travelled = event.at.since(sent.at).0 as f64 / needs;
        let got_to = match why {
            DropCause::NodeDown | DropCause::Busy => 0.97,
            DropCause::Cut | DropCause::Loss if event.at == sent.at => 0.5,
            DropCause::Cut | DropCause::Loss | DropCause::Hand => travelled.min(0.97),
        };
        let mut flight = flight_at(context, from, to, got_to);
        flight.lost = true;
        flight.strength = 1.0 - age as f64 / window as f64;
        flights.push(flight);
    }
}

fn link_floor(map: Map<'_>, from: Endpoint, to: Endpoint) -> Span {
    map.run.link(from, to).map_or(Span::ZERO, |link| link.floor)
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::Scenario;
    use netsplit_scenario::model::{Client, Node};
    use netsplit_sim::ids::NodeId;
    use netsplit_sim::setup::Position;
    use netsplit_sim::time::Time;

    use super::*;
    use crate::map::MapState;
    use crate::state::geometry::{Size, View};
    use crate::state::run::Run;
    use crate::state::run::side::Side;

    /// Two nodes 400 pixels apart, a client whose messages are all lost, and a message between the nodes.
    fn run(now: u64) -> Run {
        let node = |name, x_km| Node::new(name, Position { x_km, y_km: 0 });
        let mut scenario = Scenario::empty("primary-backup");
        scenario.nodes = vec![node("n1", 0), node("n2", 100)];
        scenario.clients = vec![Client::new("c1", Position { x_km: 50, y_km: 50 })];
        scenario.network.loss = 1.0;
        let mut run = Run::new(scenario).expect("it is valid");
        run.session.frame(&mut run.frame);

        run.frame.now = Time(now);
        run.frame.flights = vec![FlightFrame {
            message: MessageId(0),
            from: NodeId(0).into(),
            to: NodeId(1).into(),
            label: 0,
            op: None,
            version: None,
            read: None,
            sent: Time(100),
            arrives: Time(300),
            held: None,
        }];
        run
    }

    fn look(run: &Run) -> Vec<Flight> {
        let mut seen = Vec::new();
        let state = MapState {
            view: View { scale: 4.0, ..View::default() },
            size: Size::default(),
            ..MapState::new(Side::A)
        };
        let lab = crate::shell::tests::lab();
        flights(
            &Context { map: state.read_run(run, &lab.workspace), afterglow: Span(100), lit: &[] },
            &mut seen,
        );
        seen
    }

    #[test]
    fn a_message_is_where_virtual_time_puts_it() {
        let seen = look(&run(200));
        assert_eq!(seen.len(), 1);
        assert!((seen[0].at.x - 200.0).abs() < 1e-9, "half way between 0 and 400 px");
        assert!((seen[0].at.y - LANE).abs() < 1e-9, "on the right-hand lane");
    }

    #[test]
    fn a_held_message_stands_still() {
        let mut run = run(290);
        run.frame.flights[0].held = Some(Time(200));
        let seen = look(&run);
        assert!(seen[0].held && (seen[0].at.x - 200.0).abs() < 1e-9, "where it was stopped");
    }

    #[test]
    fn a_lost_message_leaves_a_cross_that_fades() {
        let mut run = run(0);
        let lost = loop {
            run.session.step();
            let last = run.session.cluster().trace().kept().last().expect("something happened");
            if let EventKind::Dropped { .. } = last.kind {
                break last.at;
            }
        };
        let mut strengths = |after| {
            run.frame.now = lost + Span(after);
            let seen = look(&run).into_iter().filter(|flight| flight.lost);
            seen.map(|flight| flight.strength).collect::<Vec<_>>()
        };
        let half = strengths(50);
        assert!(!half.is_empty() && half.iter().all(|strength| (strength - 0.5).abs() < 1e-9), "{half:?}");
        assert!(strengths(101).is_empty());
    }
}
