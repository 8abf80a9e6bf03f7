//! Draws a buyer: head and shoulders, and a face that shows the outcome.

use netsplit_sim::ids::ClientId;

pub(crate) use crate::faces::Mood;
use crate::faces::{self, Part};
use crate::scene::Place;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::Reply;
use crate::theatre::shape::{At, PROPER_NAME, Shape, Touch, circle, group, inscription, path, text};

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let place = |index: usize| stage.moved(stage.layout.people[index], stage.snapshot.people[index].at);
    (0..stage.snapshot.people.len())
        .filter(|index| stage.player.is_on_stage(ClientId(*index as u16)))
        .map(|index| {
            let id = ClientId(index as u16);
            let figure = figure(stage, id, place(index), mood(stage, id), true);
            let touch = stage.player.answer_on(id).map(|press| Touch { press, name: None });
            Shape::Group { class: "".into(), at: At::default(), shapes: vec![figure], touch }
        })
        .collect()
}

fn mood(stage: &DrawContext<'_>, id: ClientId) -> Mood {
    match stage.reply(id) {
        Reply::Yours(_) if stage.player.places().1 == Place::Hall => Mood::Startled,
        Reply::Yours(seat) if stage.is_overwritten(id, seat) => Mood::Sad,
        Reply::Yours(_) | Reply::Open => Mood::Glad,
        Reply::Sold | Reply::Closed => Mood::Sad,
        Reply::Unsure(_) => Mood::Startled,
        Reply::Nothing | Reply::Waits | Reply::Asks => Mood::Calm,
    }
}

/// The head and the shoulders of a character, around the neck. The group around them gives them their colours.
pub(crate) fn bust(who: usize, mood: Mood) -> Vec<Shape> {
    let shape = |part| match part {
        Part::Circle(class, centre, radius) => circle(class, centre, radius),
        Part::Path(class, d) => path(class, d),
    };
    let mut shapes = Vec::from_iter(faces::back(who).map(shape));
    shapes.extend([
        path("body", "M-32 37C-32 8 -18 0 0 0S32 8 32 37Q32 42 27 42H-27Q-32 42 -32 37Z"),
        path("skin", "M-6 -12H6V0Q0 6 -6 0Z"),
    ]);
    shapes.extend(faces::front(who, mood).map(shape));
    shapes
}

/// One of the cast.
pub(crate) fn figure(stage: &DrawContext<'_>, id: ClientId, place: At, mood: Mood, has_name: bool) -> Shape {
    let mut shapes = bust(stage.cast(id), mood);
    shapes.push(inscription("chest", (0.0, 29.0), stage.initial(id).unwrap_or_default(), 0.5));
    if has_name {
        shapes.push(text(
            format!("who {PROPER_NAME}"),
            (0.0, 46.0 + 16.0 / place.scale.min(1.0)),
            stage.display_name(&stage.scene.people[id.index()].name),
        ));
    }
    group(format!("person {}", stage.colour(id)), place, shapes)
}
