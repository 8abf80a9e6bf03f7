//! Draws a client's response as a ticket in their hand. It is torn if their shop now has the seat under another name.

use netsplit_sim::ids::ClientId;

use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::Reply;
use crate::theatre::shape::{At, Shape, at, circle, group, path, text};

pub(crate) const TICKET: &str =
    "M-50 -17q0 -5 5 -5H45q5 0 5 5V-6a6 6 0 0 0 0 12V17q0 5 -5 5H-45q-5 0 -5 -5V6a6 6 0 0 0 0 -12Z";

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    (0..stage.snapshot.people.len())
        .filter(|index| stage.player.is_on_stage(ClientId(*index as u16)))
        .map(|index| {
            let place = stage.moved(stage.layout.tickets[index], stage.snapshot.people[index].at);
            ticket(stage, ClientId(index as u16), place)
        })
        .collect()
}

pub(crate) fn ticket(stage: &DrawContext<'_>, id: ClientId, place: At) -> Shape {
    let (word, class) = match stage.reply(id) {
        Reply::Nothing | Reply::Waits => ("", "ticket"),
        Reply::Yours(seat) if stage.is_overwritten(id, seat) => (texts::YOURS, "ticket there void"),
        Reply::Yours(_) => (texts::YOURS, "ticket there"),
        Reply::Sold => (texts::SOLD, "ticket there no"),
        Reply::Closed => (texts::CLOSED, "ticket there no"),
        Reply::Unsure(_) => ("?", "ticket there no"),
        Reply::Asks => (texts::IS_IT_OPEN, "ticket there no"),
        Reply::Open => (texts::IT_IS_OPEN, "ticket there"),
    };
    labelled(stage, id, place, word, class)
}

pub(crate) fn labelled(
    stage: &DrawContext<'_>,
    id: ClientId,
    place: At,
    word: &str,
    class: &'static str,
) -> Shape {
    let mut shapes = vec![path("paper", TICKET), text("", (0.0, 7.0), word), path("rip", "M-44 14L44 -14")];
    if let Some(turn) = turn(stage, id) {
        let badge = vec![circle("", (0.0, 0.0), 12.0), text("", (0.0, 5.5), turn.to_string())];
        shapes.push(group("turn", at(46.0, -20.0, 1.0), badge));
    }
    // The outer group has the place; the inner one comes up.
    group(stage.colour(id), place, vec![group(class, At::default(), shapes)])
}

/// If a seat was promised twice: whose ticket was first, and whose second.
fn turn(stage: &DrawContext<'_>, id: ClientId) -> Option<usize> {
    let person = stage.snapshot.people[id.index()];
    let mates = || {
        stage
            .snapshot
            .people
            .iter()
            .filter(|other| matches!(other.told, Reply::Yours(_)) && other.told == person.told)
    };
    let differ = mates().any(|other| other.told_at != person.told_at);
    differ.then(|| 1 + mates().filter(|other| other.told_at < person.told_at).count())
}
