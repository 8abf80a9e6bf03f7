//! Draws a seat: free, sold earlier, or in its buyer's colour. A seat that was sold twice has both names and both
//! colours.

pub(crate) use netsplit_geometry::CHAIR;
use netsplit_sim::ids::ClientId;

use super::person::{Mood, figure};
use crate::scene::Goods;
use crate::theatre::context::DrawContext;
use crate::theatre::shape::{At, Shape, at, group, inscription, path};

const LEFT: &str = "M0 8V-9H-3.5Q-7.5 -9 -7.5 -5V-2Q-10 -2 -10 0V5Q-10 8 -7 8Z";
const RIGHT: &str = "M0 8V-9H3.5Q7.5 -9 7.5 -5V-2Q10 -2 10 0V5Q10 8 7 8Z";

const SHOE: &str = "M-9.5 -9H-1Q0.5 -9 1 -7.5Q2.5 -3 6 -2Q10.5 -1 10.5 3V8H-10.5V-8Q-10.5 -9 -9.5 -9Z";

pub(crate) fn seat(stage: &DrawContext<'_>, place: At, holder: Option<ClientId>) -> Shape {
    let what = match stage.scene.sells {
        Goods::Seats => CHAIR,
        Goods::Shoes => SHOE,
    };
    let Some(person) = holder else {
        // Free seats glow while the reader is asked to buy one.
        let glow = stage.player.buy_label().map(|_| path("glow", GLOW));
        return group("seat free", place, glow.into_iter().chain([path("", what)]).collect());
    };
    let Some(name) = stage.initial(person) else { return group("seat", place, vec![path("", what)]) };
    group(
        format!("seat {}", stage.colour(person)),
        place,
        vec![path("", what), inscription("", (0.0, 4.0), name, 1.1)],
    )
}

const GLOW: &str = "M-11 -6Q-11 -11 -6 -11H6Q11 -11 11 -6V5Q11 10 6 10H-6Q-11 10 -11 5Z";

const BACK: &str = "M-7.5 4V-5Q-7.5 -9 -3.5 -9H3.5Q7.5 -9 7.5 -5V4Z";
const ARMS: &str = "M-10 0Q-10 -2 -8 -2T-6 0V2H6V0Q6 -2 8 -2T10 0V5Q10 8 7 8H-7Q-10 8 -10 5Z";

/// A seat so large that somebody can sit in it.
pub(crate) fn armchair(place: At, people: impl IntoIterator<Item = Shape>) -> Vec<Shape> {
    let part = |d| group("seat free armchair", place, vec![path("", d)]);
    [part(BACK)].into_iter().chain(people).chain([part(ARMS)]).collect()
}

/// One person or two in it.
pub(crate) fn sitting(stage: &DrawContext<'_>, place: At, people: &[ClientId]) -> Vec<Shape> {
    let At { x, y, scale: size, .. } = place;
    let who = people.iter().enumerate().map(|(number, person)| {
        if people.len() > 1 {
            let side = if number == 0 { -3.1 } else { 3.1 };
            figure(stage, *person, at(x + side * size, y - 3.2 * size, 0.135 * size), Mood::Sad, false)
        } else {
            figure(stage, *person, at(x, y - 5.0 * size, 0.165 * size), Mood::Glad, false)
        }
    });
    armchair(place, who)
}

/// One seat that was promised to two people.
pub(crate) fn promised_twice(stage: &DrawContext<'_>, place: At, [one, other]: [ClientId; 2]) -> Shape {
    let half =
        |person, d| group(format!("seat {}", stage.colour(person)), at(0.0, 0.0, 1.0), vec![path("", d)]);
    group("twice", place, vec![half(one, LEFT), half(other, RIGHT)])
}
