//! Draws queueing as a till for each load that was tried. Its queue has the average length, or the current length while
//! that load is being tried.

use netsplit_sim::ids::ClientId;

use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::{bystander, clock};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Keeps, Room};
use crate::theatre::facts;
use crate::theatre::recording::Snapshot;
use crate::theatre::shape::{At, Shape, at, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "till",
    draw: Some(draw),
    room: Room::Whole,
    keeps: Keeps::Beats,
    facts: &[Facts::Crowd],
    styles: &["till"],
    ..Drawing::NONE
};

/// How many milliseconds of the run are a minute of the scene.
const MINUTE_MS: f64 = 10.0;
/// The height of a row's label.
const LABEL: f64 = 26.0;
/// The most rows that find room.
const ROWS: usize = 4;
/// The most people in a line that an eye can tell from more.
const MOST: usize = 60;

/// All tills.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let mut shapes =
        vec![rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0)];
    let rows = stage.player.films(ROWS);
    let height = (bottom - top - 12.0) / rows.len() as f64;
    let most = if !stage.layout.wide {
        // A line needs room, a single customer doesn't.
        if rows.len() == 1 && !stage.scene.is_play { 1.05 } else { 0.78 }
    } else if rows.len() == 1 {
        2.3
    } else {
        1.5
    };
    for (number, film) in rows.iter().enumerate() {
        let middle = top + 6.0 + height * (number as f64 + 0.5) + LABEL / 2.0;
        let row = at(left, middle, ((height - LABEL) / 122.0).min(most));
        let (before, now) = (&film.recording.snapshots[0], film.recording.snapshot(film.seconds));
        let is_over = stage.player.has_attempts() && film.seconds >= film.recording.ends;
        let wait = facts::crowd("wait_ms", before, now).filter(|_| is_over && !film.label.is_empty());
        let wait = wait.map(|ms| format!(": {}", texts::average_wait(format_args!("{:.0}", ms / MINUTE_MS))));
        let heading = format!("{}{}", film.label, wait.unwrap_or_default());
        shapes.push(text("sum start", (left + 12.0, middle - 58.0 * row.scale - 6.0), heading));
        shapes.push(group("till", At::default(), till(stage, row, right, before, now, is_over)));
    }
    shapes
}

/// One till, from its left edge on.
fn till(
    stage: &DrawContext<'_>,
    row: At,
    right: f64,
    before: &Snapshot,
    snapshot: &Snapshot,
    is_over: bool,
) -> Vec<Shape> {
    let size = row.scale;
    let of = |word| facts::crowd(word, before, snapshot).unwrap_or_default();
    let here = if is_over { libm::round(of("line")) as usize } else { snapshot.crowd.waiting as usize };
    let tills: usize = snapshot.shops.iter().map(|shop| usize::from(shop.workers)).sum();
    let mood = match here {
        0..=2 => Mood::Glad,
        3..=7 => Mood::Calm,
        _ => Mood::Sad,
    };
    let mut shapes = vec![clock::draw("clock", at(row.x + 52.0 * size, row.y, size), of("busy_share"))];
    let mut x = row.x + 156.0 * size;
    for number in 0..tills {
        let place = at(x, row.y - 10.0 * size, size * 0.92);
        shapes.push(match number {
            0 => figure(stage, ClientId(0), place, mood, false),
            _ => bystander::one(number, place, Mood::Glad),
        });
        shapes.push(rect("desk", (x, row.y + 36.0 * size), (100.0 * size, 30.0 * size), 4.0 * size));
        shapes.push(rect("desk top", (x, row.y + 24.0 * size), (100.0 * size, 8.0 * size), 3.0 * size));
        if of("busy_share") < 0.7 {
            shapes.push(cup(at(x - 36.0 * size, row.y + 8.0 * size, size)));
        }
        x += 116.0 * size;
    }
    let margin = 64.0 * size.max(0.8);
    let first = at(x - 18.0 * size, row.y + 8.0 * size, size * 0.8);
    let (line, end) = bystander::line(here.min(MOST), first, right - margin, mood);
    shapes.extend(line);
    if is_over {
        shapes.push(text("count", (end + margin * 0.4, row.y + 14.0 * size), here.to_string()));
    }
    shapes
}

/// Tea, for which there is time.
fn cup(place: At) -> Shape {
    group(
        "tea",
        place,
        vec![
            path("cup-side", "M-8 -6H8V8Q8 12 4 12H-4Q-8 12 -8 8ZM8 -3Q15 -3 13 3Q12 6 8 6"),
            path("steam", "M-3 -11Q-6 -15 -3 -19M4 -11Q1 -15 4 -19"),
        ],
    )
}
