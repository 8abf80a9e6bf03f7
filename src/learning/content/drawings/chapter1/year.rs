//! Draws a year of availability as a calendar, in which each day is dark for the time that the service was closed. Above it
//! is each server with its timeline, and next to it are Ada, the availability in nines, and the remaining error budget.

use netsplit_geometry::Rect;
use netsplit_sim::ids::ClientId;

use super::uptime::{is_open, strip};
use super::{nines, uptime};
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::{card, machine};
use crate::drawings::texts;
use crate::scene::Place;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::recording::gaps;
use crate::theatre::shape::{Shape, at, group, rect, text};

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
/// How many days may be lost at 99% availability.
const BUDGET: f64 = 3.65;

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let mut shapes =
        vec![rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0)];
    if stage.player.beat().place == Place::Summary {
        shapes.extend(nines::draw(stage));
        return shapes;
    }
    let wide = stage.layout.wide;
    let (from, to) = if wide { (left + 150.0, right - 330.0) } else { (left + 46.0, right - 10.0) };
    shapes.extend(servers(stage, (from, to)));
    let now = uptime::shown_ns(stage.recording, stage.seconds);
    let day = uptime::shown_ns(stage.recording, f64::INFINITY) / 365.0;
    let closed = gaps(&stage.recording.snapshots, now, is_open);
    let (above, cell) = (top + if wide { 104.0 } else { 82.0 }, (to - from) / 31.0);
    let height = if wide { 31.0 } else { 23.0 };
    let mut number = 0;
    for (month, (name, days)) in MONTHS.into_iter().enumerate() {
        shapes.push(text("quiet end", (from - 6.0, above + height * (month as f64 + 0.5) + 6.0), name));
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
    let (ada, place) = if wide {
        (at(right - 165.0, above + 50.0, 1.5), at(right - 165.0, above + 200.0, 1.2))
    } else {
        (at(left + 48.0, bottom - 58.0, 0.78), at(left + 226.0, bottom - 82.0, 1.0))
    };
    shapes.push(figure(stage, ClientId(0), ada, if lost > BUDGET { Mood::Sad } else { Mood::Glad }, true));
    shapes.push(group("", place, score(lost, if day > 0.0 { now / day } else { 0.0 })));
    shapes
}

/// Each server's card, beside its timeline. They share the room above the calendar, whose left and right edges are given.
fn servers(stage: &DrawContext<'_>, (from, to): (f64, f64)) -> Vec<Shape> {
    let count = stage.snapshot.shops.len();
    let (room, width, begins) =
        if stage.layout.wide { (96.0, 96.0, from) } else { (75.0, 80.0, from + 48.0) };
    let row = room / count as f64;
    let mut shapes = Vec::new();
    for number in 0..count {
        let y = stage.layout.ground[1] + 5.0 + row * (number as f64 + 0.5);
        let runs = |snapshot: &_| machine::runs(snapshot, number);
        let half = (row * 0.36).min(12.0);
        shapes.extend(strip(
            "machine",
            [begins, y - half, to, y + half],
            stage.recording,
            stage.seconds,
            runs,
        ));
        let size = (width, (row - 2.0).min(width * 0.8));
        let area = Rect::with_centre_and_size((begins - 6.0 - width / 2.0, y).into(), size);
        let name = stage.display_name(stage.player.shop_name(number));
        shapes.push(card::with_status(area, Some(name), machine::runs(stage.snapshot, number)));
    }
    shapes
}

/// The availability after some days, of which `lost` were closed, and how much of the budget they have used.
fn score(lost: f64, days: f64) -> Vec<Shape> {
    let mut shapes = vec![text("quiet start", (-26.0, 61.0), texts::DAYS_ALLOWED)];
    for number in 0..libm::ceil(BUDGET) as u32 {
        let size = (BUDGET - f64::from(number)).min(1.0);
        let used = ((lost - f64::from(number)) / size).clamp(0.0, 1.0);
        shapes.extend(one_day(
            "day open",
            (-130.0 + 25.0 * f64::from(number), 44.0),
            (22.0 * size, 22.0),
            used,
        ));
    }
    if days <= 0.0 {
        return shapes;
    }
    let nines = match libm::round(-libm::log10(lost / days)) {
        _ if lost == 0.0 => texts::NEVER_CLOSED.to_owned(),
        ..1.0 => texts::NO_NINES.to_owned(),
        1.0 => texts::ONE_NINE.to_owned(),
        count => texts::nines(format_args!("{count:.0}")),
    };
    let class = if lost > BUDGET { "sum over" } else { "sum good" };
    shapes.push(text(
        class,
        (0.0, 0.0),
        texts::uptime(format_args!("{:.2}", 100.0 * (1.0 - lost / days)), nines),
    ));
    shapes.push(text(class, (0.0, 27.0), texts::closed_for(nines::duration(lost))));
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
