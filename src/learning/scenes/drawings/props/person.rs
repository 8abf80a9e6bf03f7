//! Draws a buyer: head and shoulders, and a face that shows the outcome.

use netsplit_sim::ids::ClientId;

use crate::scene::Place;
use crate::theatre::context::DrawContext;
use crate::theatre::recording::Reply;
use crate::theatre::shape::{At, PROPER_NAME, Shape, Touch, circle, group, inscription, path, text};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mood {
    Calm,
    Glad,
    Sad,
    Startled,
}

impl Mood {
    pub(crate) fn mouth(self) -> &'static str {
        match self {
            Self::Calm => "M-4 -17Q0 -16 4 -17",
            Self::Glad => "M-6 -19Q0 -11 6 -19",
            Self::Sad => "M-5 -14Q0 -19 5 -14",
            Self::Startled => "M-2.5 -16Q0 -19.5 2.5 -16Q0 -12.5 -2.5 -16",
        }
    }
}

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let place = |index: usize| stage.moved(stage.layout.people[index], stage.snapshot.people[index].at);
    (0..stage.snapshot.people.len())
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

/// One of the cast.
pub(crate) fn figure(stage: &DrawContext<'_>, id: ClientId, place: At, mood: Mood, has_name: bool) -> Shape {
    let who = stage.cast(id);
    let mut shapes = match who {
        0 => vec![circle("hair", (0.0, -45.0), 8.5)],
        2 => vec![path("hair", "M-21 -6C-26 -54 26 -54 21 -6Q0 2 -21 -6Z")],
        _ => Vec::new(),
    };
    shapes.extend([
        path("body", "M-32 37C-32 8 -18 0 0 0S32 8 32 37Q32 42 27 42H-27Q-32 42 -32 37Z"),
        path("skin", "M-6 -12H6V0Q0 6 -6 0Z"),
        circle("skin", (0.0, -23.0), 17.0),
        path(
            "hair",
            [
                "M-18 -21C-21 -47 21 -47 18 -21C15 -31 6 -34 -3 -34C-11 -33 -16 -29 -18 -21Z",
                "M-17.5 -25C-20 -45 20 -45 17.5 -25Q13 -32 0 -32T-17.5 -25Z",
                "M-18 -20C-21 -45 21 -45 18 -20Q14 -27 0 -27T-18 -20Z",
            ][who],
        ),
        circle("eye", (-6.0, -22.0), 1.9),
        circle("eye", (6.0, -22.0), 1.9),
        path("mouth", mood.mouth()),
        inscription("chest", (0.0, 29.0), stage.initial(id).unwrap_or_default(), 0.5),
    ]);
    if has_name {
        shapes.push(text(
            format!("who {PROPER_NAME}"),
            (0.0, 46.0 + 16.0 / place.scale.min(1.0)),
            stage.display_name(&stage.scene.people[id.index()].name),
        ));
    }
    group(format!("person {}", stage.colour(id)), place, shapes)
}
