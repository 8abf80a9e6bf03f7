//! Draws a timeout as a flag on a ruler of seconds. Above the ruler, each response is a letter, and those after the flag are
//! false alarms. Below it is the wait for a shop that has crashed.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::ClientId;
use netsplit_sim::time::Span;

use crate::dialogue::Press;
use crate::drawings::props::person::{Mood, figure};
use crate::drawings::props::{grab, shop};
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Room};
use crate::theatre::facts::in_seconds;
use crate::theatre::shape::{Shape, at, group, path, rect, swipe_area, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "waits",
    draw: Some(draw),
    room: Room::Whole,
    facts: &[Facts::EveryResponse],
    styles: &["waits"],
    ..Drawing::NONE
};

/// The length of the ruler.
const WHOLE_S: f64 = 6.0;
const COLUMNS: usize = 24;
const LETTER: &str = "M-14 -9H14V9H-14ZM-14 -9L0 2L14 -9";
/// The heights of the flag's top, the ruler, and the bar of the wait after a crash.
const FLAG: f64 = 96.0;
const AXIS: f64 = 290.0;
const BAR: f64 = 408.0;

/// The horizontal extent of the ruler.
#[derive(Clone, Copy)]
struct Ruler {
    left: f64,
    right: f64,
}

impl Ruler {
    fn x(self, seconds: f64) -> f64 {
        self.left + (self.right - self.left) * (seconds / WHOLE_S).min(1.0)
    }
}

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let wide = stage.layout.wide;
    let ruler = if wide { Ruler { left: 330.0, right: 1200.0 } } else { Ruler { left: 28.0, right: 358.0 } };
    let mut shapes =
        vec![rect("ground", ((left + right) / 2.0, (top + bottom) / 2.0), (right - left, bottom - top), 8.0)];
    let timeout = stage.client_timeout();
    let end = timeout.map(|timeout| ruler.x(timeout.as_ms() / 1000.0));
    if let Some(end) = end {
        let middle = ((ruler.left + end) / 2.0, (FLAG + AXIS) / 2.0);
        shapes.push(rect("served", middle, (end - ruler.left, AXIS - FLAG), 0.0));
    }
    shapes.extend(axis(ruler));
    let (letters, late) = letters(stage, ruler, timeout);
    shapes.extend(letters);
    let label = &stage.player.beat().label;
    shapes.push(text(
        "heading start",
        (ruler.left, 42.0),
        if label.is_empty() { texts::REPLY_TIMES } else { label },
    ));
    if timeout.is_some() {
        let (class, words) = match late {
            0 => ("start good", texts::NO_FALSE_ALARM.to_owned()),
            1 => ("start over", texts::ONE_FALSE_ALARM.to_owned()),
            _ => ("start over", texts::false_alarms(late)),
        };
        shapes.push(text(format!("sum {class}"), (ruler.left, 72.0), words));
    }
    let ada = if wide { at(92.0, 200.0, 1.3) } else { at(338.0, 52.0, 0.7) };
    shapes.push(figure(stage, ClientId(0), ada, if late > 0 { Mood::Startled } else { Mood::Calm }, wide));
    if wide {
        shapes.push(shop::front(stage, at(228.0, 200.0, 1.2), &stage.scene.names.nodes[0], &[None]));
    }
    if stage.snapshot.shops[0].status == Status::Down {
        shapes.extend(after_the_crash(stage, ruler, timeout));
    }
    shapes.extend(timeout.map(|timeout| flag(stage, ruler, timeout)));
    shapes.extend(drop_areas(stage, ruler));
    shapes
}

fn axis(ruler: Ruler) -> Vec<Shape> {
    let seconds = || (0..=WHOLE_S as u32).map(|second| (second, ruler.x(f64::from(second))));
    let marks: String = seconds().map(|(_, x)| format!("M{x:.1} {AXIS}v9")).collect();
    let line = path("axis", format!("M{} {AXIS}H{}{marks}", ruler.left, ruler.right));
    let label =
        |(second, x): (u32, f64)| text("unit", (x, AXIS + 28.0), in_seconds(Span::from_s(second.into())));
    [line].into_iter().chain(seconds().map(label)).collect()
}

/// The responses so far, and how many of them came after the timeout.
fn letters(stage: &DrawContext<'_>, ruler: Ruler, timeout: Option<Span>) -> (Vec<Shape>, usize) {
    let size = if stage.layout.wide { 1.1 } else { 0.45 };
    let now = stage.recording.time_ns(stage.seconds);
    let has_ended = stage.player.has_ended();
    let mut heaps = [0_u32; COLUMNS];
    let mut letters = Vec::new();
    for call in &stage.player.calls {
        let Some(answered) = call.answered else { continue };
        let waited = answered.since(call.asked);
        let column = ((waited.as_ms() / 1000.0 / WHOLE_S * COLUMNS as f64) as usize).min(COLUMNS - 1);
        if has_ended || answered.0 as f64 <= now {
            let x = ruler.x((column as f64 + 0.5) / COLUMNS as f64 * WHOLE_S);
            letters.push((timeout.is_some_and(|timeout| waited > timeout), x, f64::from(heaps[column])));
        }
        heaps[column] += 1;
    }
    // Letters overlap until the highest heap fits.
    let highest = heaps.into_iter().fold(1.0, |highest, heap| f64::from(heap).max(highest));
    let step = ((AXIS - FLAG - 40.0) / highest).min(24.0 * size + 4.0);
    let letter = |&(is_late, x, heap): &(bool, f64, f64)| {
        let outline = path(if is_late { "outline late" } else { "outline" }, LETTER);
        group("", at(x, AXIS - 4.0 - step * (heap + 0.5), size), vec![outline])
    };
    (letters.iter().map(letter).collect(), letters.iter().filter(|(is_late, ..)| *is_late).count())
}

fn after_the_crash(stage: &DrawContext<'_>, ruler: Ruler, timeout: Option<Span>) -> Vec<Shape> {
    let end = timeout.map_or(ruler.right, |timeout| ruler.x(timeout.as_ms() / 1000.0));
    let words =
        timeout.map_or(texts::NO_REPLY.to_owned(), |timeout| texts::noticed_after(in_seconds(timeout)));
    let mut shapes = vec![
        text("heading start", (ruler.left, BAR - 34.0), texts::SHOP_HAS_CRASHED),
        rect("in-vain", ((ruler.left + end) / 2.0, BAR), (end - ruler.left, 30.0), 3.0),
        text("sum start", (ruler.left, BAR + 44.0), words),
    ];
    shapes.extend(
        stage.layout.wide.then(|| shop::crashed(stage, at(228.0, BAR, 1.2), &stage.scene.names.nodes[0])),
    );
    shapes
}

fn flag(stage: &DrawContext<'_>, ruler: Ruler, timeout: Span) -> Shape {
    let x = ruler.x(timeout.as_ms() / 1000.0);
    // Near the edge it points the other way.
    let side = if x + 140.0 > ruler.right { -1.0 } else { 1.0 };
    let mut shapes = vec![
        path("pole", format!("M0 0V{}", AXIS - FLAG)),
        path("cloth", format!("M0 0h{0}l{1} 15l{2} 15H0Z", 136.0 * side, -9.0 * side, 9.0 * side)),
        text("", (64.0 * side, 21.0), texts::timeout(in_seconds(timeout))),
    ];
    shapes.extend(stage.player.can_slide().then(|| grab::draw(at(0.0, 72.0, 1.0))));
    group("flag", at(x, FLAG, 1.0), shapes)
}

/// An invisible column for each setting. The settings are taken to be equal steps, with the last one at the ruler's end.
fn drop_areas(stage: &DrawContext<'_>, ruler: Ruler) -> Vec<Shape> {
    let count = if stage.player.can_slide() { stage.scene.knobs[0].options.len() } else { 0 };
    let width = (ruler.right - ruler.left) / count as f64;
    let area = |option: usize| {
        let middle = (ruler.left + width * (option as f64 + 1.0), (FLAG + AXIS) / 2.0);
        swipe_area(Press::Try(option), vec![rect("hit", middle, (width, AXIS - FLAG + 60.0), 0.0)])
    };
    (0..count).map(area).collect()
}
