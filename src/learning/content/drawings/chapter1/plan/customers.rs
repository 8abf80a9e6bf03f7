//! Draws the people with their tickets, and each shop's queue. Every grey customer is a request that waits in the run.

use netsplit_sim::ids::ClientId;

use super::places::Places;
use super::{ROW, ROWS, keepers};
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::{bystander, ticket};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::{Call, Recording, Reply};
use crate::theatre::shape::{At, Shape, at, group, path};

/// For how many seconds the previous arrangement's queue fades.
const FADES_S: f64 = 0.7;
/// A queue of this many makes people unhappy.
const LONG: usize = 8;
/// On a phone, a queue is a block with this many in each line.
const ABREAST: usize = 4;

pub(super) fn draw(stage: &DrawContext<'_>, places: Places) -> Vec<Shape> {
    let now = stage.recording.time_ns(stage.seconds);
    let mut shapes = Vec::new();
    for shop in 0..places.shops {
        let people: Vec<ClientId> = (0..stage.scene.people.len())
            .filter(|person| stands_at(stage, *person) == shop)
            .map(|person| ClientId(person as u16))
            .collect();
        let is_here = |call: &&Call| keepers(stage, call.seat as usize / ROW).next() == Some(shop);
        let queue = waiting(stage.recording, now).filter(is_here).count();
        let own = match people[..] {
            [] if queue == 0 => Vec::new(),
            [person] => alone(stage, places, shop, person, queue),
            _ => line(stage, places, shop, queue, &people),
        };
        shapes.push(group("", At::default(), own));
    }
    if let Some(earlier) = stage.player.rows.earlier.last().filter(|_| stage.seconds < FADES_S) {
        shapes.push(group(
            "dissolves",
            At::default(),
            line(stage, places, 0, waiting(earlier, f64::MAX).count(), &[]),
        ));
    }
    shapes
}

fn waiting(recording: &Recording, now: f64) -> impl Iterator<Item = &Call> {
    recording
        .calls
        .iter()
        .filter(move |call| call.asked.0 as f64 <= now && call.answered.is_none_or(|at| at.0 as f64 > now))
}

/// Someone whose own shop is still empty waits at the shop that has the row with that shop's number.
fn stands_at(stage: &DrawContext<'_>, person: usize) -> usize {
    let own = stage.scene.people[person].at.index();
    let is_open = (0..ROWS).any(|row| keepers(stage, row).any(|shop| shop == own));
    keepers(stage, own).next().filter(|_| !is_open).unwrap_or(own)
}

/// One person with a ticket, or with the shop's queue beside them.
fn alone(stage: &DrawContext<'_>, places: Places, shop: usize, person: ClientId, queue: usize) -> Vec<Shape> {
    let (reply, place) = (stage.reply(person), places.ticket(shop));
    let (mood, held) = match reply {
        Reply::Unsure(_) => {
            (Mood::Sad, ticket::labelled(stage, person, place, texts::UNANSWERED, "ticket there no"))
        }
        Reply::Yours(_) => (Mood::Glad, ticket::ticket(stage, person, place)),
        _ => (Mood::Calm, ticket::ticket(stage, person, place)),
    };
    let (from, to) = if places.is_wide {
        (at(place.x - 30.0, 348.0, 0.7), place.x + 190.0)
    } else {
        (at(262.0, place.y + 2.0, 0.42), 372.0)
    };
    let queue = group("queue", At::default(), bystander::line(queue, from, to, Mood::Calm).0);
    vec![figure(stage, person, places.person(shop), mood, places.is_wide), held, queue]
}

/// A queue with several people at its end. It reaches as far as the next shop that has a row.
fn line(
    stage: &DrawContext<'_>,
    places: Places,
    shop: usize,
    queue: usize,
    people: &[ClientId],
) -> Vec<Shape> {
    let (mood, door) = (if queue < LONG { Mood::Calm } else { Mood::Sad }, places.shop(shop));
    let next = (0..ROWS)
        .flat_map(|row| keepers(stage, row))
        .filter(|other| *other > shop && !people.is_empty())
        .min();
    let (left, right) = (door.x - 80.0, next.map_or(1240.0, |next| places.shop(next).x - 100.0));
    let step = ((right - left - 68.0 * people.len() as f64) / queue.max(1) as f64).min(46.0);
    let customer = |number: usize| {
        if places.is_wide {
            at(left + step * number as f64, 350.0, 0.7)
        } else {
            at(
                264.0 + 31.0 * (number % ABREAST) as f64,
                door.y - 32.0 + 38.0 * (number / ABREAST) as f64,
                0.44,
            )
        }
    };
    let person = |number: usize| {
        if places.is_wide {
            at(left + step * queue as f64 + 14.0 + 68.0 * number as f64, 340.0, 0.95)
        } else {
            at(270.0 + 42.0 * number as f64, door.y - 22.0 + 38.0 * queue.div_ceil(ABREAST) as f64, 0.6)
        }
    };
    let mut shapes = Vec::new();
    if places.is_wide && !people.is_empty() {
        shapes.push(path("queue-lane", format!("M{left:.0} 292V346H{:.0}", person(people.len() - 1).x)));
    }
    shapes.push(group(
        "queue",
        At::default(),
        (0..queue).map(|number| bystander::one(number, customer(number), mood)).collect(),
    ));
    shapes.extend(
        people.iter().enumerate().map(|(number, id)| figure(stage, *id, person(number), mood, false)),
    );
    shapes
}
