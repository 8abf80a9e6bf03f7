//! Draws what two shops say to each other before they sell a seat, and the result if they can't reach each other. The
//! words stay after the messages have gone, so that a still picture explains the outcome.

use netsplit_sim::ids::{ClientId, NodeId};

use crate::drawings::props::ticket::TICKET;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::Drawing;
use crate::theatre::recording::{FlightKind, Person, Reply};
use crate::theatre::shape::{At, Shape, at, group, path, rect, text};

pub(crate) static DRAWING: Drawing =
    Drawing { name: "checks", draw: Some(draw), styles: &["checks"], ..Drawing::NONE };

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    if stage.player.is_dragging() || stage.snapshot.shops.len() != 2 {
        return Vec::new();
    }
    let seat = stage.scene.free.first().map_or(1, |seat| seat + 1);
    let mut shapes = Vec::new();
    for (person, id) in stage.snapshot.people.iter().zip((0..).map(ClientId)) {
        shapes.extend(check(stage, person, seat));
        if matches!(stage.reply(id), Reply::Nothing | Reply::Waits) && stage.player.buy_label().is_none() {
            let wish = vec![path("", TICKET), text("", (0.0, 6.0), texts::wanted_seat(seat))];
            shapes.push(group("wish", stage.moved(stage.layout.tickets[id.index()], person.at), wish));
        }
    }
    shapes.extend(result(stage));
    shapes
}

/// The question of a buyer's shop, and the other shop's reply once it was sent.
fn check(stage: &DrawContext<'_>, buyer: &Person, seat: u32) -> Vec<Shape> {
    let (snapshot, other) = (stage.snapshot, NodeId(1 - buyer.at.0));
    let is_cut = snapshot.cut.contains(&true);
    // A check from before the cut no longer explains the picture.
    if buyer.told == Reply::Nothing || is_cut && buyer.told != Reply::Waits && snapshot.lost_so_far == 0 {
        return Vec::new();
    }
    let has_given_up = is_cut && buyer.told != Reply::Waits;
    let question =
        bubble(stage, buyer.at, texts::is_seat_free(seat), has_given_up.then_some(texts::UNANSWERED));
    let mut seen = stage.recording.snapshots.iter().take_while(|earlier| earlier.at <= snapshot.at);
    let has_replied = matches!(buyer.told, Reply::Yours(_))
        || seen.any(|earlier| {
            earlier
                .flights
                .iter()
                .any(|flight| flight.kind == FlightKind::Question && flight.from == other.into())
        });
    let reply = (has_replied && !is_cut).then(|| bubble(stage, other, texts::YES_IT_IS.to_owned(), None));
    [question].into_iter().chain(reply).collect()
}

/// A shop's speech bubble, on the side of the other shop.
fn bubble(stage: &DrawContext<'_>, shop: NodeId, words: String, problem: Option<&str>) -> Shape {
    let is_first = shop == NodeId(0);
    let (place, tip) = match (stage.layout.wide, is_first) {
        (true, true) => (at(506.0, 84.0, 1.2), "M-91 -8L-108 4L-91 8"),
        (true, false) => (at(774.0, 84.0, 1.2), "M91 -8L108 4L91 8"),
        (false, true) => (at(278.0, 196.0, 1.0), "M-91 -12L-112 -42L-76 -22"),
        (false, false) => (at(278.0, 290.0, 1.0), "M-91 12L-112 42L-76 22"),
    };
    let mut shapes = vec![rect("", (0.0, 0.0), (184.0, 46.0), 10.0), path("", tip)];
    shapes.push(text("", (0.0, if problem.is_some() { -4.0 } else { 6.0 }), words));
    shapes.extend(problem.map(|problem| text("over", (0.0, 16.0), problem)));
    group("bubble", stage.moved(place, shop), shapes)
}

/// The cost of the shops' choice, in the gap between them.
fn result(stage: &DrawContext<'_>) -> Option<Shape> {
    let [one, other] = stage.snapshot.people[..] else { return None };
    let words = match one.told {
        _ if one.told != other.told => return None,
        Reply::Yours(_) => texts::SOLD_TWICE,
        Reply::Closed => texts::NO_ONE_SERVED,
        _ => return None,
    };
    let place = if stage.layout.wide { at(640.0, 384.0, 1.45) } else { at(278.0, 243.0, 1.0) };
    let shapes = vec![rect("", (0.0, 0.0), (160.0, 40.0), 5.0), text("", (0.0, 7.0), words)];
    Some(group("stamp", At { turn: -4.0, ..place }, shapes))
}
