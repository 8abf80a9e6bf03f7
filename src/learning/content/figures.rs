//! The scenes' shops, server cards and people, for pictures that have no scene, such as a question's map. Each is centred on its origin,
//! and has its styles in `static/styles/scene/figures.css`.

use netsplit_geometry::{CHAIR, Rect};

use crate::drawings::props::person::{Mood, bust};
use crate::drawings::props::{bystander, card, shop};
use crate::faces;
use crate::theatre::shape::{At, PROPER_NAME, Shape, at, group, path, text};

/// The seats in a shop's window.
const SEATS: u32 = 12;
const SHOP_SCALE: f64 = 0.8;
/// The height of a shop whose window has room for only one word.
const LOW_SHOP: f64 = 60.0;
const CARD_HEIGHT: f64 = 40.0;
const PERSON_SCALE: f64 = 0.46;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Window {
    /// The last seats of the plan are free.
    FreeSeats(u32),
    /// A question mark.
    Unknown,
}

pub fn shop(name: &str, window: Option<Window>) -> Shape {
    let height = if window.is_some() { shop::HEIGHT } else { LOW_SHOP };
    let mut shapes = shop::walls(name.to_owned(), height);
    match window {
        Some(Window::FreeSeats(free)) => shapes.extend((0..SEATS).map(|seat| {
            let class = if seat + free >= SEATS { "seat free" } else { "seat" };
            group(class, shop::place_of(seat, SEATS as usize), vec![path("", CHAIR)])
        })),
        Some(Window::Unknown) => shapes.push(text("unknown", (0.0, 36.0), "?")),
        None => {}
    }
    group("shop", at(0.0, -(shop::TOP + height / 2.0) * SHOP_SCALE, SHOP_SCALE), shapes)
}

/// A card that is as wide as its name needs.
pub fn server(name: &str, runs: bool) -> Shape {
    let width = 18.0 + 8.2 * name.chars().count().max(2) as f64;
    let area = Rect { x: -width / 2.0, y: -CARD_HEIGHT / 2.0, width, height: CARD_HEIGHT };
    card::with_status(area, Some(name.to_owned()), runs)
}

/// One of the cast, or a bystander, with the name below. Bystanders differ by their `number`.
pub fn person(name: &str, number: usize) -> Shape {
    let figure = face(name, number, at(0.0, 0.0, PERSON_SCALE));
    group("", At::default(), vec![figure, text(format!("who {PROPER_NAME}"), (0.0, 34.0), name)])
}

pub(crate) fn face(name: &str, number: usize, place: At) -> Shape {
    match faces::named(name) {
        Some(who) => group(format!("person {}", faces::CAST[who]), place, bust(who, Mood::Calm)),
        None => bystander::one(number, place, Mood::Calm),
    }
}
