//! Draws a card for each setting of the shops' signs that was tried: who got a seat, who was turned away, and which seats
//! stayed empty. A shop that refuses to sell has its shutter down, because no one can read its stale seating plan.

use netsplit_sim::ids::ClientId;

use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::{promised_twice, seat};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::player::Attempt;
use crate::theatre::recording::{Reply, Snapshot};
use crate::theatre::shape::{At, Shape, at, grid, group, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "ways",
    draw: Some(draw),
    room: Room::Half,
    styles: &["ways"],
    has_signs: true,
    ..Drawing::NONE
};

/// The width and height of a card, with the gap around it.
const CARD: (f64, f64) = (185.0, 105.0);
const MOST: usize = 4;

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    // Results from during a partition would contradict a beat that plays after it.
    let applies =
        |way: &&Attempt| stage.player.staged_beat().sets_knobs() || way.end().cut == stage.snapshot.cut;
    let ways = stage.player.attempts();
    let ways = ways[ways.len().saturating_sub(MOST)..].iter().filter(applies);
    let mut cards: Vec<_> = ways.map(|way| card(stage, &signs(stage, way), way.end())).collect();
    if cards.is_empty() {
        let name = if stage.snapshot.cut.contains(&true) { texts::PARTITION } else { texts::NO_PARTITION };
        cards.push(card(stage, name, stage.snapshot));
    }
    let places = grid(cards.len(), CARD, stage.layout.below);
    let refused = stage.snapshot.people.iter().filter(|person| person.told == Reply::Closed);
    let cards = cards.into_iter().zip(places).map(|(card, place)| group("way", place, card));
    cards.chain(refused.map(|person| shutter(stage.shop(person.at)))).collect()
}

fn shutter(shop: At) -> Shape {
    group(
        "",
        shop,
        vec![rect("shutter", (0.0, 17.0), (108.0, 64.0), 3.0), text("", (0.0, 23.0), texts::UNAVAILABLE)],
    )
}

fn card(stage: &DrawContext<'_>, name: &str, snapshot: &Snapshot) -> Vec<Shape> {
    let people = &snapshot.people;
    let is_pending = |told| matches!(told, Reply::Nothing | Reply::Waits);
    let holders = |seat: u32| {
        let holders = people.iter().zip(0..).filter(|(person, _)| person.told == Reply::Yours(seat));
        holders.map(|(_, index)| ClientId(index)).collect::<Vec<_>>()
    };
    let is_twice = stage.scene.free.iter().any(|seat| holders(*seat).len() > 1);
    let mut shapes = vec![
        rect("hall", (0.0, 0.0), (CARD.0 - 7.0, CARD.1 - 6.0), 6.0),
        text("way-name", (0.0, -30.0), name),
    ];
    let mut away = Vec::new();
    for (index, person) in people.iter().enumerate() {
        let mood = match person.told {
            Reply::Yours(_) if is_twice => Mood::Startled,
            Reply::Yours(_) => Mood::Glad,
            told if is_pending(told) => Mood::Calm,
            _ => Mood::Sad,
        };
        away.extend((mood == Mood::Sad).then(|| stage.display_name(&stage.scene.people[index].name)));
        let x = if index % 2 == 0 { -62.0 } else { 62.0 };
        let figure = figure(stage, ClientId(index as u16), at(x, 2.0, 0.46), mood, false);
        shapes.push(group(if mood == Mood::Sad { "away" } else { "" }, At::default(), vec![figure]));
    }
    for (free, x) in stage.scene.free.iter().zip([-19.0, 19.0]) {
        let place = at(x, 2.0, 1.6);
        shapes.push(match holders(*free).as_slice() {
            [one, other, ..] => promised_twice(stage, place, [*one, *other]),
            people => seat(stage, place, people.first().copied()),
        });
    }
    let (class, outcome) = match away.as_slice() {
        _ if is_twice => ("over", texts::SOLD_TWICE_OVER.to_owned()),
        [] if people.iter().any(|person| is_pending(person.told)) => ("", String::new()),
        [] => ("good", texts::BOTH_SIT.to_owned()),
        [one] => ("over", texts::sent_away(one)),
        _ => ("over", texts::BOTH_SENT_AWAY.to_owned()),
    };
    shapes.push(text(class, (0.0, 41.0), outcome));
    vec![group("comes", At::default(), shapes)]
}

/// Which shops were open. The first option of a sign opens its shop.
fn signs(stage: &DrawContext<'_>, way: &Attempt) -> String {
    let open = stage.scene.knobs.iter().zip(&way.set).filter(|(_, set)| **set == 0);
    match open.filter_map(|(knob, _)| knob.at).collect::<Vec<_>>()[..] {
        [] => texts::BOTH_CLOSED.to_owned(),
        [shop] => texts::only_open(stage.display_name(&stage.scene.names.nodes[shop])),
        _ => texts::BOTH_OPEN.to_owned(),
    }
}
