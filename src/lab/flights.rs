//! Messages on their way, and crosses where messages were lost a moment ago.

use netsplit_sim::frame::{FlightFrame, NodeFrame};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Endpoint, Key, MessageId, OpId};
use netsplit_sim::sorting::InOrder;
use netsplit_sim::time::Span;
use netsplit_sim::trace::{DropCause, EventKind, REQUEST, RESPONSE};

use crate::geometry::Point;
use crate::run::Run;
use crate::stage::COLOURED;
use crate::versions::last_seen;

/// How far to the right of the straight line messages travel, in pixels, so that both directions pass each other like
/// traffic.
const LANE: f64 = 5.0;
/// The most events that are searched for losses in one frame.
const LOOK_BACK: usize = 4_000;

/// How many outline colours and how many shapes the first kinds of messages have. Together they tell 25 kinds apart.
const OUTLINES: u8 = 5;
/// How many kinds that makes. A sharded cluster has more, with shapes of their own.
const USUAL: u8 = OUTLINES * OUTLINES;

/// How far a node sees along a link, as a share of its length.
const SIGHT: f64 = 0.35;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    Arrow,
    Disc,
    /// The first of the protocol's own kinds. The next four shapes follow, then squares again in another colour.
    Square,
    Diamond,
    Hexagon,
    Bar,
    Triangle,
    /// The last three are for kinds beyond the first 25.
    Star,
    Pennant,
    Plus,
}

impl Shape {
    pub fn of(label: u8) -> Self {
        match label {
            REQUEST => Self::Arrow,
            RESPONSE => Self::Disc,
            kind if kind >= USUAL => [Self::Star, Self::Pennant, Self::Plus][usize::from(kind % 3)],
            kind => [Self::Square, Self::Diamond, Self::Hexagon, Self::Bar, Self::Triangle]
                [usize::from(kind % OUTLINES)],
        }
    }
}

/// The colour of a kind: 0 for requests, 1 for answers, then the protocol's own. The style sheet names them `--kind-0`
/// and so on.
pub fn outline(label: u8) -> u8 {
    match label {
        REQUEST => 0,
        RESPONSE => 1,
        // Three shapes and five colours have no common factor, so this gives 15 more.
        kind if kind >= USUAL => 2 + kind % OUTLINES,
        kind => 2 + (kind % OUTLINES + kind / OUTLINES) % OUTLINES,
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Flight {
    pub at: Point,
    pub way: Point,
    pub shape: Shape,
    pub outline: u8,
    /// The hue of the watched key's version that it carries.
    pub fill: Option<u8>,
    /// Its opacity: 1 for a live message, less for a lost one that fades.
    pub strength: f64,
    pub lost: bool,
    /// `None` once it is no longer on its way.
    pub message: Option<MessageId>,
    pub held: bool,
    /// Whether it is pointed at, or belongs to an operation that is.
    pub lit: bool,
}

#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub run: &'a Run,
    /// The key whose versions give the fill.
    pub watched: Key,
    /// How long a lost message stays in sight, in virtual time.
    pub afterglow: Span,
    pub lit: &'a [OpId],
}

pub fn flights(context: &Context<'_>, flights: &mut Vec<Flight>) {
    flights.clear();
    let (frame, pointed) = (&context.run.frame, context.run.pointed_message());
    if let Some(eyes) = context.run.ground.attention.eyes {
        noticed(context, eyes.into(), flights);
        arriving(context, eyes.into(), flights);
        return;
    }
    for flight in frame.flights.iter().filter(|flight| is_seen(context.run, flight.from, flight.to)) {
        let whole = flight.arrives.since(flight.sent).0;
        let until = flight.held.unwrap_or(frame.now);
        let share = if whole == 0 { 1.0 } else { until.since(flight.sent).0 as f64 / whole as f64 };
        let fills = flight.version.is_some_and(|(key, _)| key == context.watched);
        let fill = if fills { writer(context.run, flight) } else { None };
        let fill =
            fill.map(|op| context.run.worn_side(flight.from).unwrap_or_else(|| context.run.versions.hue(op)));
        let mut seen = on_the_way(context, flight.from, flight.to, share.min(1.0), flight.label, fill);
        seen.message = Some(flight.message);
        seen.held = flight.held.is_some();
        seen.lit = pointed == Some(flight.message) || flight.op.is_some_and(|op| context.lit.contains(&op));
        flights.push(seen);
    }
    losses(context, flights);
}

/// The writes that have a colour on the stage: those that nodes hold, that clients saw last, and that are on their way,
/// each oldest first.
pub(crate) fn on_the_stage(run: &Run, watched: Key) -> Vec<OpId> {
    let held = |node: &NodeFrame| {
        let held = node.replica.keys.iter().filter(|held| held.key == watched);
        held.take(COLOURED).map(|held| held.op).collect::<Vec<_>>()
    };
    let history = run.session.machine().history();
    let seen =
        run.frame.clients.iter().filter_map(|client| last_seen(history, client.id, watched).value(history));
    let fills = |flight: &&FlightFrame| flight.version.is_some_and(|(key, _)| key == watched);
    let mut all: [Vec<OpId>; 3] = [
        run.frame.nodes.iter().flat_map(held).collect(),
        seen.filter_map(|value| run.versions.writer(watched, value)).collect(),
        run.frame.flights.iter().filter(fills).filter_map(|flight| writer(run, flight)).collect(),
    ];
    all.iter_mut().for_each(|ops| ops.put_in_order());
    all.concat()
}

/// The write whose value a message carries. A read carries the value of another operation.
fn writer(run: &Run, flight: &FlightFrame) -> Option<OpId> {
    let (key, version) = flight.version?;
    let history = &run.session.machine().history().operations;
    let writes = |op: &OpId| !matches!(history[op.index()].call, Call::Read { .. });
    let read = flight.read.and_then(|value| run.versions.writer(key, value));
    let held = || run.frame.nodes.iter().flat_map(|node| &node.replica.keys);
    let held = || held().find(|held| (held.key, held.version) == (key, version)).map(|held| held.op);
    flight.op.filter(writes).or(read).or_else(held)
}

/// What a node sees of its own messages: how they leave, and for a moment where they arrived.
fn noticed(context: &Context<'_>, eyes: Endpoint, flights: &mut Vec<Flight>) {
    let floor = |other: Endpoint| link_floor(context.run, eyes, other).0.max(1) as f64;
    let links = context.run.links_of(eyes);
    let longest = links.iter().map(|link| link.floor.0).max().unwrap_or(0) as f64 * SIGHT;
    // Messages are over in a blink, so they stay in sight a while.
    let afterglow = context.afterglow.0.max(1) as f64 / 2.0;
    for event in context.run.session.machine().trace().kept().iter().rev().take(LOOK_BACK) {
        let age = context.run.frame.now.since(event.at).0 as f64;
        if age > longest + afterglow {
            break;
        }
        let (from, to, label, share, gone) = match event.kind {
            EventKind::Sent { from, to, label, .. } if from == eyes => {
                let share = age / floor(to);
                (from, to, label, share.min(SIGHT), age - SIGHT * floor(to))
            }
            EventKind::Delivered { from, to, label, .. } if to == eyes => (from, to, label, 1.0, age),
            _ => continue,
        };
        let strength = 1.0 - gone.max(0.0) / afterglow;
        if strength > 0.0 {
            let mut flight = on_the_way(context, from, to, share, label, None);
            flight.strength = strength;
            flights.push(flight);
        }
    }
}

/// The last part of the way of messages that reach a node.
fn arriving(context: &Context<'_>, eyes: Endpoint, flights: &mut Vec<Flight>) {
    for flight in context.run.frame.flights.iter().filter(|flight| flight.to == eyes && flight.held.is_none())
    {
        let left = flight.arrives.since(context.run.frame.now).0 as f64;
        let share = left / link_floor(context.run, flight.from, flight.to).0.max(1) as f64;
        if share < SIGHT {
            let mut seen = on_the_way(context, flight.from, flight.to, 1.0 - share, flight.label, None);
            seen.strength = 1.0 - share / SIGHT;
            flights.push(seen);
        }
    }
}

fn on_the_way(
    context: &Context<'_>,
    from: Endpoint,
    to: Endpoint,
    share: f64,
    label: u8,
    fill: Option<u8>,
) -> Flight {
    // Nothing can be seen under a node, so messages travel from rim to rim.
    let [start, end] = context.run.way(from, to, rim);
    let length = start.distance(end).max(1e-6);
    let way = Point::new((end.x - start.x) / length, (end.y - start.y) / length);
    let along = length * share;
    Flight {
        at: Point::new(start.x + way.x * along - way.y * LANE, start.y + way.y * along + way.x * LANE),
        way,
        shape: Shape::of(label),
        outline: outline(label),
        fill,
        strength: 1.0,
        lost: false,
        message: None,
        held: false,
        lit: false,
    }
}

/// From inside a site, what other sites tell each other is out of sight.
fn is_seen(run: &Run, from: Endpoint, to: Endpoint) -> bool {
    run.is_drawn(from) || run.is_drawn(to)
}

fn rim(run: &Run, endpoint: Endpoint) -> f64 {
    run.radius_of(endpoint) - if endpoint.node().is_some() { 0.0 } else { 4.0 }
}

/// Recent losses. A message that the network loses is gone at once. The cross is half way, because nobody can say where
/// it was lost.
fn losses(context: &Context<'_>, flights: &mut Vec<Flight>) {
    let window = context.afterglow.0.max(1);
    let trace = context.run.session.machine().trace();
    for event in trace.kept().iter().rev().take(LOOK_BACK) {
        let age = context.run.frame.now.since(event.at).0;
        if age > window {
            break;
        }
        let EventKind::Dropped { from, to, why, .. } = event.kind else { continue };
        if !is_seen(context.run, from, to) {
            continue;
        }
        let Some(sent) = trace.get(event.cause.index()) else { continue };
        let EventKind::Sent { label, .. } = sent.kind else { continue };
        let needs = link_floor(context.run, from, to).0.max(1) as f64;
        let travelled = event.at.since(sent.at).0 as f64 / needs;
        let got_to = match why {
            DropCause::NodeDown | DropCause::Busy => 0.97,
            DropCause::Cut | DropCause::Loss if event.at == sent.at => 0.5,
            DropCause::Cut | DropCause::Loss | DropCause::Hand => travelled.min(0.97),
        };
        let mut flight = on_the_way(context, from, to, got_to, label, None);
        flight.lost = true;
        flight.strength = 1.0 - age as f64 / window as f64;
        flights.push(flight);
    }
}

fn link_floor(run: &Run, from: Endpoint, to: Endpoint) -> Span {
    run.link(from, to).map_or(Span::ZERO, |link| link.floor)
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::Scenario;
    use netsplit_scenario::model::{Client, Node};
    use netsplit_sim::history::Outcome;
    use netsplit_sim::ids::NodeId;
    use netsplit_sim::setup::Position;
    use netsplit_sim::time::Time;

    use super::*;
    use crate::geometry::{Size, View};

    /// Two nodes 400 pixels apart, a client that is never heard, and a message between the nodes.
    fn run(now: u64) -> Run {
        let node = |name, x_km| Node::new(name, Position { x_km, y_km: 0 });
        let mut scenario = Scenario::empty("primary-backup");
        scenario.nodes = vec![node("n1", 0), node("n2", 100)];
        scenario.clients = vec![Client::new("c1", Position { x_km: 50, y_km: 50 })];
        scenario.network.loss = 1.0;
        let mut run = Run::new(scenario, Size::default()).expect("it is valid");
        run.session.frame(&mut run.frame);
        run.ground.view = View { scale: 4.0, ..View::default() };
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
        flights(&Context { run, watched: Key(0), afterglow: Span(100), lit: &[] }, &mut seen);
        seen
    }

    #[test]
    fn a_message_is_where_virtual_time_puts_it() {
        let seen = look(&run(200));
        assert_eq!(seen.len(), 1);
        assert!((seen[0].at.x - 200.0).abs() < 1e-9, "half way between 0 and 400 px");
        assert!((seen[0].at.y - LANE).abs() < 1e-9, "on the right-hand lane");
        assert_eq!(seen[0].shape, Shape::Square);
    }

    #[test]
    fn every_kind_of_every_protocol_looks_different() {
        for entry in netsplit_protocols::ALL {
            assert!((entry.about)().messages.len() <= 40, "{}", (entry.about)().id);
        }
        let kinds = (0..40).chain([REQUEST, RESPONSE]);
        let looks: Vec<_> = kinds.map(|kind| (Shape::of(kind), outline(kind))).collect();
        for (place, look) in looks.iter().enumerate() {
            assert!(!looks[..place].contains(look), "kind {place}");
        }
    }

    #[test]
    fn an_answer_has_the_colour_of_the_value_that_it_brings() {
        let mut run = Run::new(crate::examples::ALL[1].scenario(), Size::default()).expect("it is valid");
        let mut seen = Vec::new();
        for ms in 1..2_000 {
            run.session.seek(Time(ms * 1_000_000), u64::MAX);
            run.session.frame(&mut run.frame);
            run.versions.follow(run.session.machine().history(), &[]);
            let answers = run.frame.flights.iter().filter(|flight| flight.label == RESPONSE);
            seen.extend(answers.filter_map(|flight| Some((flight.op?, writer(&run, flight)))));
        }
        let mut reads = 0;
        for (op, writer) in seen {
            let operation = &run.session.machine().history().operations[op.index()];
            if let Outcome::Read(Some(value)) = operation.outcome {
                assert_eq!(writer, run.versions.writer(operation.call.key(), value), "{operation:?}");
                reads += 1;
            }
        }
        assert!(reads > 20, "{reads}");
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
            let last = run.session.machine().trace().kept().last().expect("something happened");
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
