//! Draws a timeline of each machine's uptime, and below it, for each rule that was tried, a timeline of when the shop was
//! open.

use netsplit_scenario::describe::units::rounded_percent;
use netsplit_sim::ids::ClientId;

use crate::drawings::props::machine;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::shop::plate;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Keeps, Room};
use crate::theatre::recording::{Recording, Snapshot, gaps, share};
use crate::theatre::shape::{Shape, at, rect, text};

pub(crate) static DRAWING: Drawing =
    Drawing { name: "strips", draw: Some(draw), room: Room::Whole, keeps: Keeps::Attempts, ..Drawing::NONE };

/// How many rules fit.
const ROWS: usize = 3;

pub(crate) fn is_open(snapshot: &Snapshot) -> bool {
    snapshot.people.first().is_some_and(|person| person.served != Some(false))
}

pub(crate) fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let mut shapes =
        vec![rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0)];
    let machines = stage.snapshot.shops.len();
    let wide = stage.layout.wide;
    // Ada has the right side of a wide stage and the foot of a tall one.
    let (name, side, foot) = if wide { (200.0, 236.0, 0.0) } else { (132.0, 72.0, 96.0) };
    let height = (bottom - top - 72.0 - foot) / (machines + ROWS) as f64;
    let area = |row: usize, below: f64| {
        let y = top + 38.0 + below + height * row as f64;
        [left + name, y + height * 0.14, right - side, y + height * 0.86]
    };
    let mut row =
        |place: [f64; 4], class, recording: &Recording, seconds, is_so: &dyn Fn(&Snapshot) -> bool| {
            shapes.extend(strip(class, place, recording, seconds, is_so));
            let shown = shown_ns(recording, seconds);
            if shown > 0.0 {
                let share = share(&recording.snapshots, shown, is_so);
                let middle = (place[2] + 34.0, (place[1] + place[3]) / 2.0 + 6.0);
                shapes.push(text("ms", middle, availability_label(share)));
            }
        };
    for machine in 0..machines {
        row(area(machine, 0.0), "machine", stage.recording, stage.seconds, &|snapshot| {
            machine::runs(snapshot, machine)
        });
    }
    let rule = |set: &[usize]| -> Vec<&str> {
        if stage.scene.knobs.is_empty() {
            return vec![texts::PEOPLE_SERVED];
        }
        stage.scene.knobs.iter().zip(set).map(|(knob, set)| &*knob.options[*set].say).collect()
    };
    // Finished tries stay, and the present one is below them.
    let mut tried: Vec<(Vec<&str>, &Recording, f64)> =
        stage.player.attempts().iter().map(|way| (rule(&way.set), &*way.recording, f64::INFINITY)).collect();
    if stage.player.is_trying() || tried.is_empty() {
        let name = if stage.player.is_trying() { rule(&stage.player.set) } else { vec![texts::THE_SHOP] };
        tried.push((name, stage.recording, stage.seconds));
    }
    let tried = &tried[tried.len().saturating_sub(ROWS)..];
    for (number, (_, recording, seconds)) in tried.iter().enumerate() {
        row(area(machines + number, 28.0), "served", recording, *seconds, &is_open);
    }
    let [from, _, to, _] = area(0, 0.0);
    shapes.push(text("quiet start", (from, top + 26.0), texts::DARK_IS_DOWN));
    shapes.push(text("quiet", (to + 34.0, top + 26.0), texts::UPTIME));
    shapes.push(text("quiet end", (to + 64.0, area(machines, 28.0)[1] - 10.0), texts::AVAILABILITY));
    shapes.push(text("quiet start", (from, area(machines, 28.0)[1] - 10.0), texts::TIME));
    let middle = |[from, above, _, under]: [f64; 4]| ((left + from) / 2.0, (above + under) / 2.0);
    for number in 0..machines {
        let (x, y) = middle(area(number, 0.0));
        shapes.push(machine::draw(stage.snapshot, number, at(x, y, if wide { 1.3 } else { 1.0 })));
    }
    for (number, (words, ..)) in tried.iter().enumerate() {
        let (x, y) = middle(area(machines + number, 28.0));
        let first = y + 6.0 - 10.0 * (words.len() as f64 - 1.0);
        let line = |(line, word): (usize, &&str)| text("row-name", (x, first + 20.0 * line as f64), *word);
        shapes.extend(words.iter().enumerate().map(line));
    }
    let (ada, sign) = if wide {
        (at(right - 76.0, top + 120.0, 1.5), at(right - 76.0, top + 262.0, 1.25))
    } else {
        (at(left + 118.0, bottom - 58.0, 0.8), at(left + 236.0, bottom - 50.0, 1.0))
    };
    let is_open = is_open(stage.snapshot);
    let mood = if is_open { Mood::Glad } else { Mood::Sad };
    shapes.push(figure(stage, ClientId(0), ada, mood, true));
    // A shop that nobody can reach is open all the same.
    if stage.scene.below == &DRAWING {
        shapes.push(plate(sign, if is_open { texts::SIGN_OPEN } else { texts::SIGN_CLOSED }, is_open));
    }
    shapes
}

/// Near 100%, the first decimal is what matters.
pub(crate) fn availability_label(share: f64) -> String {
    rounded_percent(share, usize::from((0.985..0.9995).contains(&share)))
}

/// How much of the run has been shown.
pub(crate) fn shown_ns(recording: &Recording, seconds: f64) -> f64 {
    recording.time_ns(seconds) - recording.snapshots[0].at.0 as f64
}

/// Pale while something was true, dark while it was not, as far as it has been shown.
pub(crate) fn strip(
    class: &'static str,
    [left, top, right, bottom]: [f64; 4],
    recording: &Recording,
    seconds: f64,
    is_so: impl Fn(&Snapshot) -> bool,
) -> Vec<Shape> {
    let (middle, height) = ((top + bottom) / 2.0, bottom - top);
    let mut shapes = vec![rect("track", ((left + right) / 2.0, middle), (right - left, height), 3.0)];
    let (whole, now) = (shown_ns(recording, f64::INFINITY), shown_ns(recording, seconds));
    if now <= 0.0 {
        return shapes;
    }
    let scale = (right - left) / whole;
    shapes.push(rect(class, (left + now * scale / 2.0, middle), (now * scale, height), 3.0));
    for (from, to) in gaps(&recording.snapshots, now, is_so) {
        let width = (to - from) * scale;
        shapes.push(rect("dark", (left + (from + to) / 2.0 * scale, middle), (width, height), 0.0));
    }
    shapes
}
