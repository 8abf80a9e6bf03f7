//! Draws the messages in flight: orders to a shop, and sales to the other replica of their row.

use netsplit_sim::frame::Status;

use super::places::Places;
use super::{ROW, ROWS, meter};
use crate::drawings::props::seat::seat;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::{Flight, FlightKind};
use crate::theatre::shape::{At, Curve, Shape, at, circle, group, path, text};

pub(super) fn draw(stage: &DrawContext<'_>, places: Places) -> Vec<Shape> {
    let now = stage.recording.time_ns(stage.seconds);
    let is_about_copies = matches!(stage.player.beat().meter, meter::SALE | meter::DISAGREEMENTS);
    let draw = |flight: Flight| {
        let shop = flight.to.node()?.index();
        let share =
            ((now - flight.sent.0 as f64) / flight.arrives.since(flight.sent).0.max(1) as f64).min(1.0);
        let own = stage.scene.people.get(flight.who.index())?.at.index();
        let is_detour = flight.kind == FlightKind::Order && own != shop;
        // The arrows that the step is about stay, so that the picture needs no motion.
        let stays = is_about_copies || is_detour;
        if stage.snapshot.shops.get(shop)?.status == Status::Down || share >= 1.0 && !stays {
            return None;
        }
        let way = match flight.from.node() {
            Some(from) => between_copies(places, from.index(), shop, flight.seat as usize),
            None => from_buyer(places, own, shop, flight.seat as usize),
        };
        let colour = stage.colour(flight.who);
        let mut shapes = vec![path(format!("trail {colour}"), way.until(share).d())];
        let (x, y) = way.at(share);
        shapes.push(if share < 1.0 {
            let token =
                vec![circle("token", (0.0, 0.0), 14.0), seat(stage, at(0.0, 0.0, 0.9), Some(flight.who))];
            group("", at(x, y, if places.is_wide { 1.4 } else { 1.0 }), token)
        } else {
            let turn = libm::atan2(way.to.1 - way.pull.1, way.to.0 - way.pull.0).to_degrees();
            group("", At { turn, ..at(x, y, 1.0) }, vec![path("tip", "M2 0L-12 -7V7Z")])
        });
        if is_detour && places.is_wide {
            let name = stage.display_name(stage.player.shop_name(shop));
            shapes.push(text(
                "detour start",
                (way.at(0.35).0 + 8.0, way.at(0.35).1 + 22.0),
                texts::asks(name),
            ));
        }
        Some(group(format!("sale {colour}"), At::default(), shapes))
    };
    sent(stage).into_iter().filter_map(draw).collect()
}

/// The orders and the sales that have been sent so far in this beat. A repeated one counts once.
pub(super) fn sent(stage: &DrawContext<'_>) -> Vec<Flight> {
    let mut flights: Vec<Flight> = Vec::new();
    let shown = stage
        .recording
        .snapshots
        .iter()
        .zip(&stage.recording.starts)
        .filter(|(_, start)| **start <= stage.seconds);
    for flight in shown.flat_map(|(snapshot, _)| &snapshot.flights) {
        let is_new = flights.iter().all(|other| (other.to, other.seat) != (flight.to, flight.seat));
        if is_new
            && matches!(flight.kind, FlightKind::Order | FlightKind::News)
            && (flight.seat as usize) < ROWS * ROW
        {
            flights.push(*flight);
        }
    }
    flights
}

/// The end of a seat's row, on the side that faces a point.
fn row_end(places: Places, shop: usize, seat: usize, towards: f64) -> (f64, f64) {
    let place = places.shop(shop);
    (place.point((towards - place.x).signum() * 55.0, 0.0).0, places.seat(shop, seat).1)
}

fn from_buyer(places: Places, own: usize, shop: usize, seat: usize) -> Curve {
    let (person, ticket) = (places.person(own), places.ticket(own));
    let (x, y) = places.seat(shop, seat);
    if !places.is_wide {
        let (from, to) = ((ticket.x - 46.0, ticket.y), (242.0, y));
        Curve { from, pull: (272.0, to.1), to }
    } else if own == shop {
        let (from, to) = (person.point(0.0, -52.0), (x, y + 22.0));
        Curve { from, pull: (to.0, from.1 - 12.0), to }
    } else {
        let from = ticket.point(54.0, 0.0);
        let to = row_end(places, shop, seat, from.0);
        Curve { from, pull: (from.0.midpoint(to.0) - 10.0, to.1 + 20.0), to }
    }
}

/// From one copy of the seat's row to the other, by way of their cable.
fn between_copies(places: Places, a: usize, b: usize, seat: usize) -> Curve {
    let middle = places.cable(a, b).at(0.5);
    if !places.is_wide {
        let [from, to] = [a, b].map(|shop| row_end(places, shop, seat, 0.0));
        return Curve { from, pull: (2.0 * middle.0 - from.0, from.1.midpoint(to.1)), to };
    }
    let (from, to) = (row_end(places, a, seat, places.shop(b).x), row_end(places, b, seat, places.shop(a).x));
    Curve { from, pull: (middle.0, 2.0 * middle.1 - from.1), to }
}
