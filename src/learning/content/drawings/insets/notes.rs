//! Draws the lines of a beat's `label` on a card below a distant caller. The first line is the heading.

use crate::theatre::context::DrawContext;
use crate::theatre::drawing::Drawing;
use crate::theatre::shape::{Shape, at, group, rect, text};

pub(crate) static DRAWING: Drawing = Drawing { name: "notes", draw: Some(draw), ..Drawing::NONE };

const WIDTH: f64 = 350.0;
const LINE: f64 = 28.0;

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let label = &stage.player.beat().label;
    if label.is_empty() {
        return Vec::new();
    }
    let height = LINE * (label.lines().count() as f64 + 0.6);
    let mut shapes = vec![rect("box", (0.0, -height / 2.0), (WIDTH, height), 6.0)];
    for (line, number) in label.lines().zip(1..) {
        let class = if number == 1 { "sum start" } else { "row-name start" };
        shapes.push(text(class, (12.0 - WIDTH / 2.0, LINE * f64::from(number) - height), line));
    }
    let scale = if stage.layout.wide { 1.45 } else { 1.0 };
    vec![group("", at(stage.layout.size.0 / 2.0, stage.layout.ground[3] - 10.0, scale), shapes)]
}
