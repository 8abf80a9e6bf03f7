//! Draws messages in flight: a dot with a tail, in the buyer's colour. Requests are hollow. A lost message rolls to the
//! end of the cut cable and falls.

use netsplit_sim::ids::Endpoint;

use super::{cable, shop};
use crate::theatre::context::DrawContext;
use crate::theatre::pace::FALL_S;
use crate::theatre::recording::{Flight, FlightKind};
use crate::theatre::shape::{Curve, Shape, circle, group, path};

/// In pixels.
const TAIL: f64 = 54.0;
/// The share of its fall that a lost message spends on the cable.
const ROLLS: f64 = 0.45;

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let now = stage.recording.time_ns(stage.seconds);
    let flying = stage.snapshot.flights.iter().filter_map(|flight| {
        let (sent, arrives) = (flight.sent.0 as f64, flight.arrives.0 as f64);
        let share = ((now - sent) / (arrives - sent).max(1.0)).clamp(0.0, 1.0);
        Some(dot(stage, flight, &way(stage, flight)?, share, (0.0, 0.0)))
    });
    // Without motion, the picture stops at the very end of the last fall, which rounding must not undo.
    let lost = stage.recording.lost(stage.seconds).filter(|(_, seconds)| *seconds < FALL_S - 1e-6);
    let falling = lost.filter_map(|(flight, seconds)| {
        let (share, straight) = (seconds / FALL_S, (0.0, 0.0));
        if stage.player.is_foggy() {
            // The sender sees nothing unusual.
            return way(stage, flight).map(|way| dot(stage, flight, &way, share, straight));
        }
        let [end, _] = cable::ends(stage, flight.from, flight.to);
        let fall = ((share - ROLLS) / (1.0 - ROLLS)).max(0.0);
        let across = stage.layout.beside;
        let down =
            if across { (30.0 * fall, 190.0 * fall * fall) } else { (150.0 * fall * fall, 20.0 * fall) };
        let rolled = (share / ROLLS).min(1.0);
        Some(dot(stage, flight, &end, rolled * rolled, down))
    });
    trails(stage).into_iter().chain(flying).chain(falling).collect()
}

/// The paths of everything that flew, for people who prefer no motion.
fn trails(stage: &DrawContext<'_>) -> Vec<Shape> {
    if !stage.player.still {
        return Vec::new();
    }
    let mut flights: Vec<&Flight> = Vec::new();
    for flight in stage.recording.snapshots.iter().flat_map(|snapshot| &snapshot.flights) {
        if flights.iter().all(|other| other.message != flight.message) {
            flights.push(flight);
        }
    }
    let trail =
        |flight: &Flight| Some(path(format!("trail {}", stage.colour(flight.who)), way(stage, flight)?.d()));
    flights.into_iter().filter_map(trail).collect()
}

/// Along a cable, or from hand to hand at a counter.
fn way(stage: &DrawContext<'_>, flight: &Flight) -> Option<Curve> {
    let (a, b) = (flight.from, flight.to);
    let is_drawn = |(x, y): &&(Endpoint, Endpoint)| (*x, *y) == (a, b) || (*x, *y) == (b, a);
    if let Some(&(x, y)) = stage.scene.cables.iter().find(is_drawn) {
        let course = cable::course(stage, x, y);
        return Some(if x == a { course } else { course.back() });
    }
    let (person, shop) = (a.client()?, b.node()?);
    let (place, seat) =
        (stage.endpoint(person.into()), shop::place_of(flight.seat, stage.snapshot.shops[0].seats.len()));
    let (from, to) = (place.point(0.0, 4.0), stage.shop(shop).point(seat.x, seat.y));
    let pull = ((from.0 + to.0) / 2.0, from.1.min(to.1) - if stage.layout.wide { 10.0 } else { 22.0 });
    Some(Curve { from, pull, to })
}

fn dot(stage: &DrawContext<'_>, flight: &Flight, way: &Curve, share: f64, moved: (f64, f64)) -> Shape {
    let (x, y) = way.at(share);
    let length = libm::hypot(way.to.0 - way.from.0, way.to.1 - way.from.1).max(1.0);
    let centre = (x + moved.0, y + moved.1);
    let class = if flight.kind == FlightKind::Question { "question" } else { "news" };
    let mut shapes = Vec::new();
    if moved == (0.0, 0.0) {
        shapes.push(path("tail", way.stretch((share - TAIL / length).max(0.0), share)));
    }
    shapes.push(circle("dot", centre, if stage.layout.wide { 9.0 } else { 8.0 }));
    group(format!("{class} {}", stage.colour(flight.who)), crate::theatre::shape::At::default(), shapes)
}
