//! Draws a card for each setting of the knobs: who got a seat, who was refused, and which seats stayed empty.

use netsplit_sim::ids::ClientId;

use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::{promised_twice, seat};
use crate::drawings::props::shop::plate;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::player::Attempt;
use crate::theatre::recording::Reply;
use crate::theatre::shape::{At, Shape, at, group, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "ways",
    draw: Some(draw),
    room: Room::Half,
    styles: &["ways"],
    has_signs: true,
    ..Drawing::NONE
};

/// Width and height of a card.
const CARD: (f64, f64) = (220.0, 188.0);

/// A card for each setting that was tried, and a pale one for each that is left.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let settings = stage.player.all_settings().enumerate();
    let cards = settings.filter_map(|(number, set)| {
        let way = stage.player.attempts().iter().find(|way| way.set == set);
        (way.is_some() || stage.player.has_knobs()).then(|| card(stage, place(stage, number), &set, way))
    });
    cards.collect()
}

/// Four fit beside each other, or two rows of two.
fn place(stage: &DrawContext<'_>, number: usize) -> At {
    let [left, top, right, _] = stage.layout.below;
    let middle = (left + right) / 2.0;
    if stage.layout.wide {
        let step = CARD.0 + 22.0;
        at(middle + (number as f64 - 2.0) * step + 11.0, top, 1.0)
    } else {
        let (column, row) = ((number % 2) as f64, (number / 2) as f64);
        at(middle - 117.0 + column * 122.0, top + row * 104.0, 0.52)
    }
}

fn card(stage: &DrawContext<'_>, place: At, set: &[usize], way: Option<&Attempt>) -> Shape {
    let (width, height) = CARD;
    let half = |class, x| rect(class, (x, height / 2.0), (width / 2.0 - 4.0, height), 7.0);
    let mut shapes = vec![half("ground west", width / 4.0 - 2.0), half("ground east", width * 0.75 + 2.0)];
    let sides = [52.0, 168.0];
    for (knob, set) in stage.scene.knobs.iter().zip(set) {
        let Some(shop) = knob.at else { continue };
        let place = at(sides[shop % 2], 24.0, if stage.layout.wide { 0.74 } else { 1.05 });
        shapes.push(plate(place, &knob.options[*set].say, *set == 0));
    }
    let Some(way) = way else {
        // The settings that have no icon on the card.
        let others = stage.scene.knobs.iter().zip(set).filter(|(knob, _)| knob.at.is_none());
        let words: Vec<&str> = others.map(|(knob, set)| &*knob.options[*set].say).collect();
        if stage.layout.wide && !words.is_empty() {
            shapes.push(text("caption", (110.0, 209.0), words.join(", ")));
        }
        return group("way untried", place, shapes);
    };
    let people = &way.end().people;
    let held = |seat: u32| {
        let holders = people.iter().enumerate().filter(|(_, person)| person.told == Reply::Yours(seat));
        holders.map(|(index, _)| ClientId(index as u16)).collect::<Vec<_>>()
    };
    let twice = stage.scene.free.iter().any(|seat| held(*seat).len() > 1);
    for (index, person) in people.iter().enumerate() {
        let (mood, class) = match person.told {
            Reply::Yours(_) if twice => (Mood::Startled, ""),
            Reply::Yours(_) => (Mood::Glad, ""),
            _ => (Mood::Sad, "away"),
        };
        let side = sides[person.at.index() % 2];
        let mates = people.iter().filter(|other| other.at == person.at).count();
        let before = people[..index].iter().filter(|other| other.at == person.at).count();
        let place = match mates {
            1 => at(side, 92.0, 0.9),
            _ => at(side - 24.0 + 48.0 * before as f64, 98.0, 0.55),
        };
        let figure = figure(stage, ClientId(index as u16), place, mood, false);
        shapes.push(group(class, At::default(), vec![figure]));
    }
    shapes.push(rect("hall", (110.0, 156.0), (112.0, 46.0), 6.0));
    for (index, free) in stage.scene.free.iter().enumerate() {
        let place = at(86.0 + 48.0 * index as f64, 157.0, 1.8);
        shapes.push(match held(*free).as_slice() {
            [one, other, ..] => promised_twice(stage, place, [*one, *other]),
            people => seat(stage, place, people.first().copied()),
        });
    }
    if stage.layout.wide {
        shapes.push(text(
            "caption",
            (110.0, 209.0),
            if twice { texts::SOLD_TWICE_OVER.to_owned() } else { caption(stage, way) },
        ));
    }
    group("way", place, vec![group("comes", At::default(), shapes)])
}

/// The outcome of an attempt, in words.
fn caption(stage: &DrawContext<'_>, way: &Attempt) -> String {
    let people = way.end().people.iter().enumerate();
    let away: Vec<String> = people
        .filter(|(_, person)| !matches!(person.told, Reply::Yours(_)))
        .map(|(index, _)| stage.display_name(&stage.scene.people[index].name))
        .collect();
    match away.as_slice() {
        [] => texts::BOTH_SIT.to_owned(),
        [one] => texts::sent_away(one),
        _ => texts::BOTH_SENT_AWAY.to_owned(),
    }
}
