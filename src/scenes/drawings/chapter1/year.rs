//! Draws a year of availability as a calendar, in which each day is dark for the time that the shop was closed. Above it
//! is each machine's timeline, and next to it are Ada and the remaining error budget.

use netsplit_sim::ids::ClientId;

use super::strips;
use super::strips::{is_open, strip};
use crate::drawings::props::machine;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::recording::gaps;
use crate::theatre::shape::{Shape, at, rect, text};

pub(crate) static DRAWING: Drawing =
    Drawing { name: "year", draw: Some(draw), room: Room::Whole, styles: &["year"], ..Drawing::NONE };

const MONTHS: [(&str, u32); 12] = [
    ("Jan", 31),
    ("Feb", 28),
    ("Mar", 31),
    ("Apr", 30),
    ("May", 31),
    ("Jun", 30),
    ("Jul", 31),
    ("Aug", 31),
    ("Sep", 30),
    ("Oct", 31),
    ("Nov", 30),
    ("Dec", 31),
];
/// How many days may be lost: about a hundredth of a year.
const BUDGET: u32 = 4;

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let mut shapes =
        vec![rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0)];
    let wide = stage.layout.wide;
    let (from, to) = if wide { (left + 230.0, right - 270.0) } else { (left + 14.0, right - 14.0) };
    let row = if wide { 22.0 } else { 12.0 };
    for number in 0..stage.snapshot.shops.len() {
        let y = top + 14.0 + (row + 5.0) * number as f64;
        let runs = |snapshot: &_| machine::runs(snapshot, number);
        shapes.extend(strip("machine", [from, y, to, y + row], stage.recording, stage.seconds, runs));
        if wide {
            shapes.push(machine::draw(stage.snapshot, number, at(from - 78.0, y + row / 2.0, 0.75)));
        }
    }
    let now = strips::shown_ns(stage.recording, stage.seconds);
    let day = strips::shown_ns(stage.recording, f64::INFINITY) / 365.0;
    let closed = gaps(&stage.recording.snapshots, now, is_open);
    let (above, cell) = (top + if wide { 104.0 } else { 72.0 }, (to - from) / 31.0);
    let height = if wide { 31.0 } else { 24.0 };
    let mut number = 0;
    for (month, (name, days)) in MONTHS.into_iter().enumerate() {
        if wide {
            shapes.push(text("row-name", (from - 30.0, above + height * (month as f64 + 0.5) + 6.0), name));
        }
        for date in 0..days {
            let (begins, ends) = (day * f64::from(number), day * f64::from(number + 1));
            number += 1;
            let class = if day > 0.0 && begins < now { "day open" } else { "day" };
            let lost: f64 = closed.iter().map(|(from, to)| (to.min(ends) - from.max(begins)).max(0.0)).sum();
            let place = (from + cell * f64::from(date) + 1.0, above + height * month as f64 + 1.0);
            shapes.extend(one_day(class, place, (cell - 2.0, height - 2.0), lost / day.max(1.0)));
        }
    }
    // A sum of nothing would be −0.
    let lost = closed.iter().fold(0.0, |lost, (from, to)| lost + (to - from) / day.max(1.0));
    let is_over = lost > f64::from(BUDGET);
    let (ada, x, y) = if wide {
        (at(right - 134.0, above + 70.0, 1.5), right - 134.0, above + 226.0)
    } else {
        (at(left + 60.0, bottom - 58.0, 0.78), left + 220.0, bottom - 68.0)
    };
    shapes.push(figure(stage, ClientId(0), ada, if is_over { Mood::Sad } else { Mood::Glad }, true));
    if day > 0.0 {
        let class = if is_over { "sum over" } else { "sum" };
        shapes.push(text(class, (x, y), texts::days_closed(format_args!("{lost:.1}"))));
    }
    for number in 0..BUDGET {
        let place = (x - 60.0 + 30.0 * f64::from(number), y + 16.0);
        shapes.extend(one_day("day open", place, (26.0, 26.0), (lost - f64::from(number)).clamp(0.0, 1.0)));
    }
    shapes
}

/// Dark for this share of the day.
fn one_day(class: &'static str, (x, y): (f64, f64), (width, height): (f64, f64), lost: f64) -> Vec<Shape> {
    let part = |class, from: f64, share: f64| {
        rect(class, (x + width / 2.0, y + height * (from + share / 2.0)), (width, height * share), 2.0)
    };
    let mut shapes = vec![part(class, 0.0, 1.0)];
    if lost > 0.0 {
        shapes.push(part("dark", 1.0 - lost, lost));
    }
    shapes
}
