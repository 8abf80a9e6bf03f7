//! Draws the parts of one request's latency as consecutive bars. A coin on a bar halves it.

use crate::dialogue::Press;
use crate::drawings::texts;
use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Room};
use crate::theatre::recording::LatencyParts;
use crate::theatre::shape::{At, Shape, Touch, at, circle, group, path, rect, text};

pub(crate) static DRAWING: Drawing = Drawing {
    name: "parts",
    draw: Some(draw),
    room: Room::Wide,
    // In the order of `LatencyParts::all`.
    knob_places: &["work", "disk", "line", "light"],
    styles: &["parts"],
    ..Drawing::NONE
};

const NAMES: [&str; 4] = [texts::MACHINE, texts::DISK, texts::LINE, texts::DISTANCE];
const DISTANCE: usize = 3;

/// In front of each bar: a computer, a disk, a funnel, the globe.
const SIGNS: [&str; 4] = [
    "M-12 -10H12V6H-12ZM0 6V11M-7 11H7",
    "M-11 -11H7L11 -7V11H-11ZM-6 -11V-4H5V-11M-6 11V2H6V11",
    "M-12 -11H12L3 1V12L-3 9V1Z",
    "M0 -12A12 12 0 0 0 0 12A12 12 0 0 0 0 -12Q-11 0 0 12Q11 0 0 -12M-11 -4H11M-11 4H11",
];

/// An answer that is shorter than this looks short.
const SHORT_MS: f64 = 150.0;

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let distance = stage.snapshot.people.first().map(|person| {
        let words = texts::km_away(format_args!("{:.0}", person.km));
        text("row-name", stage.shop(person.at).point(0.0, 70.0), words)
    });
    let mut shapes = Vec::from_iter(distance);
    let Some(parts) = stage.snapshot.parts else { return shapes };
    let [left, top, right, bottom] = stage.layout.below;
    let row = (bottom - top) / 4.0;
    let (from, to) =
        if stage.layout.wide { (left + 190.0, right - 170.0) } else { (left + 118.0, right - 84.0) };
    let scale = (to - from) / stage.player.longest.max(SHORT_MS);
    let sign = if stage.layout.wide { 1.5 } else { 0.85 };
    let (mut begins, mut sum) = (0.0, 0.0);
    for (index, ms) in LatencyParts::all(parts).into_iter().enumerate() {
        let middle = top + row * (index as f64 + 0.5);
        let (start, width) = (from + begins * scale, (ms * scale).max(2.0));
        let mut bar = vec![
            rect("hit", ((left + right) / 2.0, middle), (right - left, row), 0.0),
            text("part-name", ((left + from) / 2.0 - 14.0 * sign, middle + 6.0), NAMES[index]),
            group("", at(start - 17.0 * sign, middle, sign), vec![path("outline", SIGNS[index])]),
            rect("bar", (start + width / 2.0, middle), (width, row * 0.66), 4.0),
            text(
                "ms",
                (start + width + if stage.layout.wide { 40.0 } else { 22.0 }, middle + 6.0),
                format!("{:.0}", ms.round()),
            ),
        ];
        if index == DISTANCE {
            bar.push(path("road-line", format!("M{start:.0} {middle:.0}h{width:.0}")));
        }
        let knob = stage.scene.knobs.iter().position(|knob| knob.at == Some(index));
        let touch = knob
            .filter(|_| stage.player.can_turn())
            .map(|knob| Touch { press: Press::Knob(knob), name: Some(String::new()) });
        if touch.is_some() {
            bar.push(group(
                "coin",
                at(right - row * 0.5, middle, 1.0),
                vec![group(
                    "",
                    At::default(),
                    vec![circle("", (0.0, 0.0), row * 0.36), text("", (0.0, 5.0), "½")],
                )],
            ));
        }
        let bounced = knob.is_some() && stage.player.bounced == knob;
        // Two classes in turn, so that each bounce is animated.
        let bounced = if bounced { format!(" bounced-{}", stage.player.bounces % 2) } else { String::new() };
        let class = format!("part part-{index}{bounced}");
        shapes.push(Shape::Group { class: class.into(), at: At::default(), shapes: bar, touch });
        begins += ms;
        sum += ms.round();
    }
    let middle =
        if stage.layout.wide { (640.0, top - 14.0) } else { ((left + right) / 2.0 + 30.0, top - 8.0) };
    shapes.push(text("sum", middle, texts::in_milliseconds(format_args!("{sum:.0}"))));
    shapes
}
