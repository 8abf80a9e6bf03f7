//! Draws a shop whose machines are all healthy, and then zooms out to the street that no customer can cross.

use netsplit_sim::ids::ClientId;

use super::uptime;
use crate::dialogue::Press;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::shop::plate;
use crate::drawings::props::{bystander, machine};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Keeps, Room};
use crate::theatre::shape::{At, Shape, Touch, at, ease, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "street",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Attempts,
    styles: &["street"],
    ..Drawing::NONE
};

/// How long stepping back takes, in seconds.
const STEP_S: f64 = 0.8;

/// The shop, and then its street; after an evening, how it went for the machines and for the customers.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    if stage.player.has_attempts() {
        return uptime::draw(stage);
    }
    let [left, top, right, bottom] = stage.layout.ground;
    let back = match (stage.player.beat_index(), stage.player.is_waiting()) {
        _ if stage.player.is_foggy() => 0.0,
        (0, true) => 0.0,
        (0, false) => ease(stage.seconds / STEP_S),
        _ => 1.0,
    };
    let (wide, middle) = (stage.layout.wide, ((left + right) / 2.0, (top + bottom) / 2.0));
    // The shop fills the stage, or stands at the far end of its street.
    let near = at(middle.0, middle.1, if wide { 1.75 } else { 1.35 });
    let far = if wide { at(right - 220.0, middle.1 - 10.0, 1.4) } else { at(middle.0, top + 106.0, 1.0) };
    vec![
        rect("ground east", middle, (right - left, bottom - top), 8.0),
        group(
            "street",
            At::default(),
            if back > 0.6 { vec![group("comes", At::default(), street(stage))] } else { Vec::new() },
        ),
        group("shop", near.towards(far, back), inside(stage, back == 0.0)),
    ]
}

/// The road to the shop's door, and the customers on the far side of the roadworks.
fn street(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let is_torn = stage.snapshot.cut.contains(&true);
    let mood = if is_torn { Mood::Sad } else { Mood::Glad };
    let mut shapes = Vec::new();
    if stage.layout.wide {
        shapes.push(rect("ground west", (left + 336.0, (top + bottom) / 2.0), (672.0, bottom - top), 8.0));
        shapes.extend([
            rect("road-way", (left + 440.0, 330.0), (880.0, 70.0), 0.0),
            path("road-dashes", "M40 330H880"),
        ]);
        shapes.extend(is_torn.then(|| path("gap", tear(696.0, [top, bottom], true))));
        shapes.extend(bystander::line(22, at(left + 60.0, 230.0, 1.05), 590.0, mood).0);
        shapes.push(figure(stage, ClientId(0), at(580.0, 350.0, 1.5), mood, true));
    } else {
        shapes.push(rect("ground west", (195.0, bottom - 90.0), (right - left, 180.0), 8.0));
        shapes.extend([
            rect("road-way", (195.0, 340.0), (64.0, 268.0), 0.0),
            path("road-dashes", "M195 216V474"),
        ]);
        shapes.extend(is_torn.then(|| path("gap", tear(290.0, [left, right], false))));
        for (from, to) in [(left + 28.0, 146.0), (254.0, right - 14.0)] {
            shapes.extend(bystander::line(9, at(from, 400.0, 0.72), to, mood).0);
        }
        shapes.push(figure(stage, ClientId(0), at(195.0, 372.0, 0.95), mood, true));
    }
    shapes
}

/// The inside of the shop: a counter, lit machines, and a sign.
fn inside(stage: &DrawContext<'_>, is_near: bool) -> Vec<Shape> {
    let mut shapes = vec![
        rect("box", (0.0, 0.0), (250.0, 190.0), 8.0),
        rect("board", (0.0, -82.0), (250.0, 30.0), 6.0),
        text("house-name", (0.0, -76.0), texts::LONDON),
    ];
    for number in 0..stage.snapshot.shops.len() {
        let machine = machine::draw(stage.snapshot, number, at(-58.0, -34.0 + 44.0 * number as f64, 1.0));
        let touch =
            (is_near && stage.player.can_bet()).then_some(Touch { press: Press::Answer(number), name: None });
        shapes.push(Shape::Group { class: "".into(), at: At::default(), shapes: vec![machine], touch });
    }
    shapes.push(plate(at(70.0, -38.0, 0.9), texts::SIGN_OPEN, true));
    shapes.push(bystander::one(5, at(70.0, 36.0, 1.05), Mood::Glad));
    shapes.push(rect("desk", (70.0, 78.0), (104.0, 26.0), 4.0));
    shapes
}

/// A ragged gap along a line.
fn tear(at: f64, [from, to]: [f64; 2], is_upright: bool) -> String {
    let steps = 12;
    let point = |step: i32, side: f64| {
        let along = from + (to - from) * f64::from(step) / f64::from(steps);
        let across = at + side + if step % 2 == 0 { 7.0 } else { -6.0 };
        if is_upright { format!("{across:.1} {along:.1}L") } else { format!("{along:.1} {across:.1}L") }
    };
    let there = (0..=steps).map(|step| point(step, -15.0));
    let back = (0..=steps).rev().map(|step| point(step, 15.0));
    let mut d: String = "M".to_owned() + &there.chain(back).collect::<String>();
    d.pop();
    d + "Z"
}
