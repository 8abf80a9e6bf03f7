//! Draws a month on call. Each night has a moon, or a phone if an outage got Bo out of bed. Above are the servers, which
//! turn red on the night they fail, the service's sign, and Bo's bed.

use netsplit_geometry::Rect;
use netsplit_sim::ids::ClientId;

use super::uptime::{is_open, shown_ns};
use crate::drawings::props::calendar::{self, Row};
use crate::drawings::props::card;
use crate::drawings::props::machine::runs;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::shop::plate;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Keeps, Room};
use crate::theatre::recording::{NIGHTS, Recording, bad_nights};
use crate::theatre::shape::{At, Shape, at, group, path, rect};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "nights",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    styles: &["nights"],
    ..Drawing::NONE
};

const MOON: &str = "M3 -9.5A10 10 0 1 0 3 9.5A10.6 10.6 0 0 1 3 -9.5Z";
const PHONE: &str = "M-5 -9H5V9H-5ZM-9 -6Q-12 0 -9 6M9 -6Q12 0 9 6";

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let wide = stage.layout.wide;
    let mut shapes =
        vec![rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0)];
    let night = shown_ns(stage.recording, f64::INFINITY) / NIGHTS as f64;
    let now = shown_ns(stage.recording, stage.seconds);
    // The last night is over when the film is.
    let tonight = ((now / night.max(1.0)) as usize).min(NIGHTS - 1);
    let (wall, sign, bed) = if wide {
        let sign = at(left + 776.0, top + 46.0, 1.4);
        ([left + 24.0, top + 22.0, left + 700.0, top + 262.0], sign, at(right - 214.0, top + 156.0, 1.3))
    } else {
        (
            [left + 10.0, top + 12.0, left + 200.0, top + 176.0],
            at(right - 80.0, top + 30.0, 0.85),
            at(right - 80.0, top + 130.0, 0.52),
        )
    };
    shapes.extend(machines(stage, wall, |machine| {
        bad_nights(&stage.recording.snapshots, now, |snapshot| runs(snapshot, machine))[tonight]
    }));
    let is_called = bad_nights(&stage.recording.snapshots, now, is_open)[tonight];
    shapes.push(plate(sign, if is_called { texts::SIGN_CLOSED } else { texts::SIGN_OPEN }, !is_called));
    shapes.push(group("", bed, in_bed(stage, is_called)));
    shapes.extend(calendar::draw(stage, month));
    shapes
}

/// As large as they fit into this room, in a few rows.
fn machines(
    stage: &DrawContext<'_>,
    [left, top, right, bottom]: [f64; 4],
    is_broken: impl Fn(usize) -> bool,
) -> Vec<Shape> {
    let count = stage.snapshot.shops.len();
    let across = count.div_ceil(if stage.layout.wide { 3 } else { 5 });
    let down = count.div_ceil(across);
    let (width, height) = ((right - left) / across as f64, (bottom - top) / down as f64);
    let size = (width / 70.0).min(height / 70.0).min(2.2);
    let machine = |number: usize| {
        let x = left + width * ((number % across) as f64 + 0.5);
        let y = top + height * ((number / across) as f64 + 0.5);
        let area = Rect::with_centre_and_size((x, y).into(), (60.0 * size, 54.0 * size));
        card::with_status(area, (count == 1).then(|| texts::SERVER.to_owned()), !is_broken(number))
    };
    (0..count).map(machine).collect()
}

fn in_bed(stage: &DrawContext<'_>, is_called: bool) -> Vec<Shape> {
    let bo = ClientId(0);
    let mut shapes = vec![
        rect("wood", (-130.0, 14.0), (14.0, 124.0), 5.0),
        rect("wood", (136.0, 36.0), (12.0, 80.0), 5.0),
        rect("wood", (2.0, 52.0), (264.0, 18.0), 4.0),
        rect("pillow", (-92.0, 24.0), (62.0, 30.0), 12.0),
    ];
    if is_called {
        shapes.push(figure(stage, bo, at(-52.0, -14.0, 1.25), Mood::Sad, false));
    } else {
        let lying = At { turn: -90.0, ..at(-62.0, 10.0, 1.1) };
        shapes.push(group("asleep", At::default(), vec![figure(stage, bo, lying, Mood::Calm, false)]));
    }
    let blanket = if is_called {
        "M-58 46Q-62 8 -24 6H104Q130 8 130 46Z"
    } else {
        "M-50 46V-12Q-48 -30 -22 -30Q24 -28 64 -6Q130 -2 130 46Z"
    };
    shapes.push(path("blanket", blanket));
    if is_called {
        let sky = rect("sky", (0.0, 0.0), (32.0, 32.0), 8.0);
        shapes.push(group("called", at(52.0, -66.0, 2.0), vec![sky, path("phone", PHONE)]));
    }
    shapes
}

/// How many machines it took, the nights that have passed, and how many calls there were.
fn month(recording: &Recording, seconds: f64) -> Row {
    let (whole, now) = (shown_ns(recording, f64::INFINITY), shown_ns(recording, seconds));
    let calls = bad_nights(&recording.snapshots, now, is_open);
    let cell = |(number, is_called): (usize, &bool)| {
        let has_begun = whole > 0.0 && number as f64 * whole / (NIGHTS as f64) < now;
        match (has_begun, is_called) {
            (false, _) => ("to-come", None),
            (true, false) => ("", Some(["moon", MOON])),
            (true, true) => ("called", Some(["phone", PHONE])),
        }
    };
    let count = calls.iter().filter(|is_called| **is_called).count();
    Row {
        unit: if count == 1 { texts::CALL } else { texts::CALLS },
        name: match recording.snapshots[0].shops.len() {
            1 => texts::ONE_SERVER.to_owned(),
            count => texts::needed(recording.needed, count),
        },
        cells: calls.iter().enumerate().map(cell).collect(),
        count: (now > 0.0).then_some(count),
    }
}
