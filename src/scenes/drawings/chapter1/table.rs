//! Draws coordination overhead as helpers around a table, with a thread between each pair that talks, and the presents
//! that they have wrapped.

use crate::drawings::props::bystander;
use crate::drawings::props::person::Mood;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Keeps, Room};
use crate::theatre::recording::Snapshot;
use crate::theatre::shape::{At, Shape, at, circle, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "table",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    facts: &[Facts::Crowd],
    styles: &["table"],
    ..Drawing::NONE
};

/// The width and height of a picture in its own lengths, and how many presents lie beside each other.
const SIZE: (f64, f64) = (300.0, 480.0);
const ACROSS: usize = 18;

/// The last groups of helpers, side by side.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let shown = stage.player.films(if stage.layout.wide { 3 } else { 2 });
    let (width, height) = ((right - left) / shown.len() as f64, bottom - top - 30.0);
    let size = (width / SIZE.0).min(height / SIZE.1);
    let mut shapes =
        vec![rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0)];
    for (number, film) in shown.iter().enumerate() {
        let (x, y) = (left + width * (number as f64 + 0.5), bottom - height / 2.0);
        shapes.push(text("sum", (x, y - SIZE.1 * size / 2.0 - 4.0), film.label));
        let party = party(&film.recording.snapshots[0], film.recording.snapshot(film.seconds));
        shapes.push(group("party", at(x, y, size), party));
    }
    shapes
}

fn party(before: &Snapshot, snapshot: &Snapshot) -> Vec<Shape> {
    // Those whose cable to the next one is cut sit at another table.
    let mut tables = vec![vec![0]];
    for helper in 1..snapshot.shops.len() {
        if snapshot.cut.get(helper - 1) == Some(&true) {
            tables.push(Vec::new());
        }
        tables.last_mut().expect("the first").push(helper);
    }
    let mut shapes = Vec::new();
    let across = if tables.len() == 1 { 1 } else { 2 };
    let room = 290.0 / across as f64;
    for (number, helpers) in tables.iter().enumerate() {
        let x = room * ((number % across) as f64 - (across as f64 - 1.0) / 2.0);
        let y = -92.0 + room * ((number / across) as f64 - (across as f64 - 1.0) / 2.0);
        shapes.push(group("", at(x, y, room / 290.0), table(helpers)));
    }
    let presents = (snapshot.crowd.served - before.crowd.served) as usize;
    for number in 0..presents {
        let x = 15.4 * ((number % ACROSS) as f64 - (ACROSS as f64 - 1.0) / 2.0);
        shapes.push(present(at(x, 226.0 - 15.4 * (number / ACROSS) as f64, 1.0)));
    }
    if presents > 0 {
        let rows = presents.div_ceil(ACROSS) as f64;
        shapes.push(text("count", (0.0, 222.0 - 15.4 * rows), presents.to_string()));
    }
    shapes
}

fn table(helpers: &[usize]) -> Vec<Shape> {
    let seat = |place: usize, radius: f64| {
        let angle = std::f64::consts::TAU * (place as f64 / helpers.len() as f64 - 0.25);
        (radius * libm::cos(angle), radius * libm::sin(angle))
    };
    let mut threads = String::new();
    for one in 0..helpers.len() {
        for other in 0..one {
            let ((a, b), (c, d)) = (seat(one, 84.0), seat(other, 84.0));
            threads.push_str(&format!("M{a:.0} {b:.0}L{c:.0} {d:.0}"));
        }
    }
    let mut shapes = vec![circle("desk", (0.0, 0.0), 92.0), path("thread", threads)];
    let size = if helpers.len() > 8 { 0.5 } else { 0.66 };
    for (place, helper) in helpers.iter().enumerate() {
        let (x, y) = seat(place, 112.0);
        shapes.push(bystander::one(*helper, at(x, y, size), Mood::Calm));
    }
    shapes
}

fn present(place: At) -> Shape {
    group(
        "present",
        place,
        vec![rect("paper-box", (0.0, 0.0), (13.0, 13.0), 2.0), path("ribbon", "M0 -6V6M-6 0H6")],
    )
}
