//! Draws a shop whose machines are all healthy, and then zooms out to the street that no customer can cross.

use netsplit_sim::ids::ClientId;

use super::strips;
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

/// The shop, and the street if somebody looks; after an evening, how it went for the machines and for the people.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    if stage.player.is_trying() || !stage.player.attempts().is_empty() {
        return strips::draw(stage);
    }
    let [left, top, right, bottom] = stage.layout.ground;
    let is_near = stage.player.is_foggy() || stage.player.is_waiting();
    let back = if is_near { 0.0 } else { ease(stage.seconds / STEP_S) };
    let wide = stage.layout.wide;
    let (width, height) = (right - left, bottom - top);
    let mut shapes =
        vec![rect("ground east", ((left + right) / 2.0, (top + bottom) / 2.0), (width, height), 8.0)];
    // The shop fills the stage, or stands at its far end.
    let near = at((left + right) / 2.0, (top + bottom) / 2.0, if wide { 1.75 } else { 1.4 });
    let far = if wide {
        at(right - 250.0, top + height * 0.47, 1.0)
    } else {
        at((left + right) / 2.0, top + 110.0, 0.72)
    };
    shapes.push(group("shop", near.towards(far, back), inside(stage)));
    if back <= 0.0 {
        return shapes;
    }
    let is_torn = stage.snapshot.cut.iter().any(|cut| *cut);
    let mut street = Vec::new();
    let (edge, people) = if wide {
        (left + width * 0.55 * back, at(left + 60.0, top + height * 0.52, 1.05))
    } else {
        (bottom - height * 0.52 * back, at(left + 40.0, bottom - 96.0, 0.72))
    };
    let (middle, size) = if wide {
        (((left + edge) / 2.0, (top + bottom) / 2.0), (edge - left, height))
    } else {
        (((left + right) / 2.0, (edge + bottom) / 2.0), (width, bottom - edge))
    };
    street.push(rect("ground west", middle, size, 8.0));
    // The road, which leads to the shop.
    let road = if wide {
        ((left + right) / 2.0, top + height * 0.86)
    } else {
        (left + width * 0.5, (top + bottom) / 2.0)
    };
    let (long, dashes) = if wide {
        ((width, 56.0), format!("M{left:.0} {:.0}H{right:.0}", road.1))
    } else {
        ((50.0, height), format!("M{:.0} {top:.0}V{bottom:.0}", road.0))
    };
    street.extend([rect("road-way", road, long, 0.0), path("road-dashes", dashes)]);
    if is_torn {
        street.push(path("gap", tear(edge, if wide { [top, bottom] } else { [left, right] }, wide)));
    }
    if back > 0.5 {
        let mood = if is_torn { Mood::Sad } else { Mood::Glad };
        let room = if wide { edge - 90.0 } else { right - 30.0 };
        street.extend(bystander::line(if wide { 26 } else { 18 }, people, room, mood).0);
        let ada = if wide {
            at(edge - 120.0, top + height * 0.74, 1.5)
        } else {
            at(right - 60.0, bottom - 80.0, 0.95)
        };
        street.push(figure(stage, ClientId(0), ada, mood, true));
    }
    shapes.push(group("street", at(0.0, 0.0, 1.0), street));
    shapes
}

/// The inside of the shop: a counter, lit machines, and a sign.
fn inside(stage: &DrawContext<'_>) -> Vec<Shape> {
    let mut shapes = vec![
        rect("box", (0.0, 0.0), (250.0, 190.0), 8.0),
        rect("board", (0.0, -82.0), (250.0, 30.0), 6.0),
        text("house-name", (0.0, -76.0), texts::LONDON),
    ];
    for number in 0..stage.snapshot.shops.len() {
        let machine = machine::draw(stage.snapshot, number, at(-56.0, -34.0 + 44.0 * number as f64, 1.0));
        let touch = stage.player.can_bet().then_some(Touch { press: Press::Answer(number), name: None });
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
