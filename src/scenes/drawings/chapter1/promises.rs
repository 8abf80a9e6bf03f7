//! Draws four businesses during a partition between their two cities. Each has one item to give away, and is shown in one
//! of three states: before any request, after both cities gave the item away, or closed behind a shutter.

use netsplit_sim::ids::ClientId;

use crate::dialogue::Press;
use crate::drawings::insets::plans;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::seat::{seat, sitting};
use crate::drawings::props::{bystander, cable, shop};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Keeps, Room};
use crate::theatre::shape::{At, Shape, Touch, at, circle, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "promises",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    knob_places: &["bank", "basket", "theatre", "feed"],
    styles: &["houses", "promises"],
    ..Drawing::NONE
};

const NAMES: [&str; 4] = [texts::BANK, texts::BASKET, texts::THEATRE, texts::FEED];
/// A shop's width and height, and how much of its top is awning.
const SHOP: (f64, f64) = (286.0, 386.0);
const SHUTTER: f64 = 196.0;
const APPLE: &str = "M0 -7C-12 -14 -16 4 -7 11Q-3 13 0 11Q3 13 7 11C16 4 12 -14 0 -7Z";
const HILLS: &str = "M-25 15V3L-10 -12L4 5L12 -2L25 8V15Z";

#[derive(Clone, Copy, PartialEq, Eq)]
enum State {
    Untouched,
    Twice,
    Closed,
}

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    // A scene with labels has them on the beats that try a plan. In any other scene, the plans come last.
    let has_labels = stage.scene.beats.iter().any(|beat| !beat.label.is_empty());
    let shows_plans =
        if has_labels { !stage.player.beat().label.is_empty() } else { stage.player.has_attempts() };
    if shows_plans {
        return plans::draw(stage);
    }
    let [left, top, right, bottom] = stage.layout.ground;
    let wide = stage.layout.wide;
    let middle = ((left + right) / 2.0, (top + bottom) / 2.0);
    let mut shapes = vec![rect("ground", middle, (right - left, bottom - top), 8.0)];
    shapes.extend(line(stage));
    for trade in 0..NAMES.len() {
        let place = if wide {
            at(178.0 + 308.0 * trade as f64, 297.0, 1.0)
        } else {
            at(106.0 + 178.0 * (trade % 2) as f64, 152.0 + 212.0 * (trade / 2) as f64, 0.53)
        };
        let knob = stage.scene.knobs.iter().position(|knob| knob.at == Some(trade));
        let is_closed = knob.is_some_and(|knob| stage.player.set[knob] > 0);
        let mut holders = stage.snapshot.shops.iter().filter_map(|shop| shop.seats[trade]);
        let state = match (is_closed, holders.next(), holders.next()) {
            (true, ..) => State::Closed,
            (_, Some(one), Some(other)) if one != other => State::Twice,
            _ => State::Untouched,
        };
        let touch = knob.filter(|_| stage.player.can_turn());
        let touch = touch.map(|knob| Touch { press: Press::Knob(knob), name: Some(String::new()) });
        let mut front = front(stage, trade, state);
        if touch.is_some() && state != State::Closed {
            front.push(group("", at(104.0, -72.0, 0.9), vec![group("rocks", At::default(), padlock(false))]));
        }
        shapes.push(Shape::Group { class: "trade".into(), at: place, shapes: front, touch });
    }
    shapes
}

/// The line between the cities, with its ends apart.
fn line(stage: &DrawContext<'_>) -> Vec<Shape> {
    let (from, to, y, size) =
        if stage.layout.wide { (96.0, 1184.0, 35.0, 1.5) } else { (56.0, 334.0, 25.0, 1.0) };
    let middle = (from + to) / 2.0;
    let mut shapes = Vec::new();
    for (name, x, side) in [(texts::LONDON, from, 1.0), (texts::TOKYO, to, -1.0)] {
        let (begins, ends) = (x + 41.0 * size * side, middle - 26.0 * size * side);
        let pull = (begins + ends) / 2.0;
        let cable = format!(
            "M{begins:.0} {y}Q{pull:.0} {:.0} {ends:.0} {:.0}l{:.0} {:.0}",
            y + 22.0 * size,
            y + 2.0,
            5.0 * side * size,
            16.0 * size
        );
        shapes.push(path("cable", cable));
        let plate = vec![rect("board", (0.0, 0.0), (82.0, 25.0), 4.0), text("board-name", (0.0, 4.5), name)];
        shapes.push(group("", at(x, y, size), plate));
    }
    shapes.push(cable::has_cut(at(middle, y - 26.0 * size, size * 0.62)));
    shapes
}

/// A shop, around its middle.
fn front(stage: &DrawContext<'_>, trade: usize, state: State) -> Vec<Shape> {
    let (width, height) = SHOP;
    let top = -height / 2.0;
    let mut shapes = vec![rect("box", (0.0, 0.0), SHOP, 9.0)];
    let inside = match state {
        State::Closed => shutter(stage),
        _ => goods(stage, trade, state == State::Twice),
    };
    shapes.push(group("", at(0.0, 35.0, 1.0), inside));
    shapes.extend(shop::roof(at(0.0, top + 112.0, width / 112.0)));
    shapes.push(rect("board", (0.0, top + 21.0), (width, 42.0), 9.0));
    shapes.push(text("house-name", (16.0, top + 31.0), NAMES[trade]));
    let sign = at(-74.0, top + 20.0, 1.0);
    shapes.push(group("sign-of", sign, vec![circle("face", (0.0, 0.0), 26.0), thing(stage, trade)]));
    shapes
}

/// The icon of the item that a business gives away.
fn thing(stage: &DrawContext<'_>, trade: usize) -> Shape {
    match trade {
        0 => coin(at(0.0, 0.0, 0.8)),
        1 => apple(at(0.0, 0.0, 1.2)),
        2 => seat(stage, at(0.0, 0.0, 1.7), None),
        _ => picture(at(0.0, 0.0, 0.6), false),
    }
}

fn goods(stage: &DrawContext<'_>, trade: usize, is_twice: bool) -> Vec<Shape> {
    let person = |index: u16, x, y, size, mood| figure(stage, ClientId(index), at(x, y, size), mood, false);
    match (trade, is_twice) {
        (0, false) => vec![safe(at(-14.0, 20.0, 1.5), true)],
        (0, true) => vec![
            safe(at(30.0, -42.0, 0.98), false),
            bystander::one(1, at(-72.0, -36.0, 1.05), Mood::Startled),
            person(0, -76.0, 88.0, 1.1, Mood::Glad),
            coin(at(-27.0, 104.0, 0.95)),
            person(1, 76.0, 88.0, 1.1, Mood::Glad),
            coin(at(27.0, 104.0, 0.95)),
        ],
        (1, false) => vec![basket(at(0.0, 44.0, 2.1), 1)],
        (1, true) => vec![
            person(0, -84.0, 6.0, 1.3, Mood::Glad),
            person(1, 84.0, 6.0, 1.3, Mood::Glad),
            basket(at(0.0, 92.0, 1.9), 2),
        ],
        (2, false) => sitting(stage, at(0.0, 20.0, 9.5), &[]),
        (2, true) => sitting(stage, at(0.0, 44.0, 12.0), &[ClientId(0), ClientId(1)]),
        (_, false) => vec![picture(at(0.0, 20.0, 2.2), false)],
        // She sees what was there before, and knows of nothing newer.
        (_, true) => vec![person(1, -64.0, 40.0, 1.6, Mood::Glad), picture(at(62.0, 40.0, 1.6), true)],
    }
}

/// Closed: people who come have to wait, and nothing is given away.
fn shutter(stage: &DrawContext<'_>) -> Vec<Shape> {
    let (width, top) = (SHOP.0 - 22.0, -126.0);
    let slats: String =
        (1..12).map(|slat| format!("M{} {}h{width}", -width / 2.0, top + 17.0 * f64::from(slat))).collect();
    let mut shapes = vec![
        rect("shutter", (0.0, top + SHUTTER / 2.0), (width, SHUTTER), 0.0),
        path("slats", slats),
        rect("slat-end", (0.0, top + SHUTTER), (width, 12.0), 3.0),
        group("", at(0.0, -22.0, 1.7), padlock(true)),
    ];
    for (index, x) in [(0, -62.0), (1, 62.0)] {
        shapes.push(figure(stage, ClientId(index), at(x, 98.0, 1.0), Mood::Calm, false));
    }
    shapes
}

fn padlock(is_shut: bool) -> Vec<Shape> {
    vec![
        path(
            "shackle",
            if is_shut { "M-16 -8V-20A16 16 0 0 1 16 -20V-8" } else { "M-16 -8V-22A16 16 0 0 1 14 -30" },
        ),
        rect("gold", (0.0, 11.0), (52.0, 42.0), 6.0),
        path("keyhole", "M0 2A5 5 0 0 1 3 11L5 22H-5L-3 11A5 5 0 0 1 0 2Z"),
    ]
}

fn coin(place: At) -> Shape {
    group("money", place, vec![circle("gold", (0.0, 0.0), 22.0), circle("edge-of", (0.0, 0.0), 14.0)])
}

fn apple(place: At) -> Shape {
    group("", place, vec![path("apple", APPLE), path("twig", "M0 -7Q0 -13 5 -15")])
}

fn basket(place: At, apples: usize) -> Shape {
    let mut shapes = vec![path("handle-of", "M-24 -4Q-22 -40 0 -40T24 -4")];
    let x = |number: usize| (number as f64 - (apples as f64 - 1.0) / 2.0) * 25.0;
    shapes.extend((0..apples).map(|number| apple(at(x(number), -14.0, 0.92))));
    shapes.push(path("wicker", "M-33 -4H33L26 26Q25 29 21 29H-21Q-25 29 -26 26Z"));
    shapes.push(path("weave", "M-31 6H31M-28 17H28M-16 -3L-13 28M0 -3V28M16 -3L13 28"));
    group("", place, shapes)
}

fn safe(place: At, is_full: bool) -> Shape {
    let mut shapes = vec![
        rect("steel", (0.0, 0.0), (104.0, 92.0), 6.0),
        rect("hollow", (0.0, 0.0), (80.0, 68.0), 3.0),
        path("steel door", "M52 -46L88 -34V38L52 46Z"),
    ];
    shapes.push(if is_full {
        coin(at(0.0, 8.0, 1.1))
    } else {
        path(
            "web",
            "M-40 -34L-8 -30M-40 -34L-34 -4M-40 -34L-16 -12M-26 -32Q-24 -22 -36 -18M-14 -31Q-16 -14 -35 -8",
        )
    });
    group("", place, shapes)
}

/// Of a friend's holiday; an old one has yellowed.
fn picture(place: At, is_old: bool) -> Shape {
    let mut shapes = vec![
        rect("print", (0.0, 0.0), (60.0, 64.0), 1.0),
        rect("heaven", (0.0, -6.0), (50.0, 42.0), 1.0),
        circle("sun", (11.0, -15.0), 6.0),
        path("hills", HILLS),
    ];
    if is_old {
        shapes.push(path("curl", "M30 32V18Q28 30 16 32Z"));
    }
    group(if is_old { "holiday old" } else { "holiday" }, At { turn: -4.0, ..place }, shapes)
}
