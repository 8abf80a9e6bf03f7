//! Draws each response as a letter on a ruler of seconds. A flag marks the timeout, and the letters after it arrived too
//! late.

use netsplit_sim::ids::ClientId;
use netsplit_sim::time::Span;

use crate::drawings::props::clock;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Room};
use crate::theatre::shape::{Shape, at, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "waits",
    draw: Some(draw),
    room: Room::Wide,
    facts: &[Facts::EveryResponse],
    styles: &["waits"],
    ..Drawing::NONE
};

/// The length of the ruler.
const WHOLE_S: f64 = 6.0;
const COLUMNS: f64 = 30.0;
const LETTER: &str = "M-14 -9H14V9H-14ZM-14 -9L0 2L14 -9";

/// Empty until somebody was answered.
fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, _, right, bottom] = stage.layout.below;
    let y = bottom - 34.0;
    let place = |seconds: f64| left + (right - left) * (seconds / WHOLE_S).min(1.0);
    let marks: String =
        (0..=WHOLE_S as u32).map(|second| format!("M{:.1} {y}v9", place(f64::from(second)))).collect();
    let mut shapes = vec![path("axis", format!("M{left} {y}H{right}{marks}"))];
    for second in 1..=WHOLE_S as u32 {
        let word = if second == 1 { texts::ONE_SECOND.to_owned() } else { second.to_string() };
        shapes.push(text("unit", (place(f64::from(second)), y + 28.0), word));
    }
    let size = if stage.layout.wide { 1.0 } else { 0.5 };
    for half in (0..WHOLE_S as u32).map(|second| f64::from(second) + 0.5).filter(|_| stage.layout.wide) {
        shapes.push(clock::draw("ada", at(place(half), y + 21.0, 0.48), half / WHOLE_S));
    }
    let patience = stage.client_timeout();
    if let Some(x) = patience.map(|patience| place(patience.as_ms() / 1000.0)) {
        shapes.push(rect("served", ((left + x) / 2.0, y - 56.0), (x - left, 112.0), 0.0));
    }
    let now = stage.recording.time_ns(stage.seconds);
    let mut heaps = [0_u32; COLUMNS as usize + 1];
    let mut letters = Vec::new();
    for call in &stage.player.calls {
        let Some(answered) = call.answered else { continue };
        let waited = answered.since(call.asked);
        let seconds = waited.as_ms() / 1000.0;
        let column = (seconds / WHOLE_S * COLUMNS).min(COLUMNS) as usize;
        let heap = &mut heaps[column];
        if patience.is_some() || answered.0 as f64 <= now {
            let late = patience.is_some_and(|patience| waited > patience);
            letters.push((
                if late { "outline late" } else { "outline" },
                place((column as f64 + 0.5) / COLUMNS * WHOLE_S),
                f64::from(*heap),
            ));
        }
        *heap += 1;
    }
    // Letters overlap until the highest heap fits.
    let highest = heaps.into_iter().fold(1.0, |highest, heap| f64::from(heap).max(highest));
    let step = ((y - stage.layout.ground[1] - 12.0) / highest).min(20.0 * size);
    let letter =
        |(class, x, heap)| group("", at(x, y - 4.0 - step * (heap + 0.5), size), vec![path(class, LETTER)]);
    shapes.extend(letters.into_iter().map(letter));
    if let Some(patience) = patience.map(Span::as_ms) {
        let x = place(patience / 1000.0);
        // Near the edge it blows the other way.
        let (cloth, side) = if x + 96.0 > right {
            ("M0 -112H-96L-88 -99L-96 -86H0Z", -1.0)
        } else {
            ("M0 -112H96L88 -99L96 -86H0Z", 1.0)
        };
        let flag = vec![
            figure(stage, ClientId(0), at(-30.0 * side * size, -82.0, 0.6 * size), Mood::Sad, false),
            path("pole", "M0 0V-112"),
            path("cloth", cloth),
            text("", (44.0 * side, -94.0), texts::GIVE_UP),
        ];
        shapes.push(group("flag", at(x, y, 1.0), flag));
    }
    shapes
}
