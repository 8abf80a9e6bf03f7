//! Explains the marks that have no label of their own, in one line above the lanes.

use netsplit_geometry::text_width;

use super::Drawing;
use super::geometry::Point;
use crate::texts;

impl Drawing<'_> {
    /// It comes last, and takes only room that is left.
    pub(super) fn legend(&mut self) {
        let svg = self.paper.elements();
        let marks = [
            ("sd-past", texts::SHADING_LEGEND),
            ("sd-timer", texts::WEDGE_LEGEND),
            ("sd-tick", texts::TICK_LEGEND),
            ("sd-omitted", texts::OMITTED_LEGEND),
        ];
        let drawn = marks.iter().filter(|(class, _)| svg.contains(&format!("{class}\"")));
        let mut parts: Vec<_> = drawn.map(|(_, text)| *text).collect();
        while !parts.is_empty() {
            let text = parts.join(" ");
            let size = (text_width(&text, self.paper.font * 0.88), self.paper.font);
            let x =
                if self.axes.is_vertical { self.paper.size.0 / 2.0 } else { self.axes.end - size.0 / 2.0 };
            let lanes = self.axes.lanes.first().map_or(0.0, |(_, across)| across - self.axes.band / 2.0);
            let y = if self.axes.is_vertical {
                self.paper.size.1 - size.1 / 2.0
            } else {
                lanes - size.1 / 2.0 - 8.0
            };
            if let Some((0, place)) =
                self.paper.clearest(size, [Point { x, y }, Point { x, y: size.1 / 2.0 }])
            {
                return self.paper.text("sd-quiet sd-small", place, &text);
            }
            parts.pop();
        }
    }
}
