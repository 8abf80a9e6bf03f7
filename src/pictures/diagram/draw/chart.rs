//! Draws a line chart in the diagram's style, for a result that takes many runs.

use netsplit_chart::Axis;
use netsplit_scenario::describe::units;
use netsplit_sim::collections::sorting::InOrder;

use super::geometry::{Axes, Point, Rect};
use super::paper::Paper;
use super::{Canvas, Picture};
use crate::texts;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chart {
    /// The titles of the horizontal and the vertical axis.
    pub titles: (String, String),
    /// Ascending. There are at least two.
    pub x: Vec<f64>,
    /// Each with its name, and a value for each x.
    pub series: Vec<(String, Vec<f64>)>,
}

/// Series that have equal values stay distinguishable, because the later one is dashed.
const STYLES: [&str; 4] = ["sd-c0", "sd-c1", "sd-c2 sd-copy", "sd-c3"];

impl Chart {
    /// The last of the points that are shown, for screen readers.
    pub fn sentences(&self, shown: usize) -> Vec<String> {
        let (last, (x_title, y_title)) = (shown.clamp(1, self.x.len()) - 1, &self.titles);
        let sentence = |(name, values): &(String, Vec<f64>)| {
            texts::point(name, units::tick(values[last].round()), y_title, units::tick(self.x[last]), x_title)
        };
        self.series.iter().map(sentence).collect()
    }

    /// Draws the first `shown` points of each series. The axes always have room for all of them.
    pub fn draw(&self, shown: usize, canvas: Canvas) -> Picture {
        let mut paper = Paper::new(
            (canvas.width, canvas.height.max(200.0)),
            if canvas.width < 600.0 { 13.0 } else { 15.0 },
        );
        let (shown, unit) =
            (shown.clamp(1, self.x.len()), if self.titles.1.contains('%') { "%" } else { "" });
        let widest =
            self.series.iter().map(|(name, _)| paper.measure(name).0 + 3.6 * paper.font).fold(0.0, f64::max);
        let width = (canvas.width - widest - 56.0).min(760.0);
        let plot = Rect::new((canvas.width - width - widest + 36.0) / 2.0, 34.0, width, paper.size.1 - 80.0);
        let most =
            self.series.iter().flat_map(|(_, values)| values).fold(0.01_f64, |most, value| most.max(*value));
        let (first, last) = (self.x[0], self.x[self.x.len() - 1]);
        let (across, up) = (Axis { from: first, to: last, ..Axis::default() }, Axis::in_steps(most, 5));
        let point = |x: f64, y: f64| Point {
            x: plot.x + plot.width * across.share(x),
            y: plot.y + plot.height * (1.0 - up.share(y)),
        };
        let write = |paper: &mut Paper, class: &str, text: &str, centres: &[Point]| {
            if let Some(place) = paper.first_free(paper.measure(text), centres.iter().copied()) {
                paper.text(class, place, text);
            }
        };
        for &(y, ref text) in &up.ticks {
            paper.path("sd-lane", &[point(first, y), point(last, y)]);
            write(&mut paper, "sd-quiet sd-small", text, &[point(first, y) + (-22.0, 0.0)]);
        }
        for &x in &self.x {
            write(&mut paper, "sd-quiet sd-small", &units::tick(x), &[point(x, 0.0) + (0.0, 15.0)]);
        }
        write(&mut paper, "sd-value", &self.titles.0, &[point((first + last) / 2.0, 0.0) + (0.0, 35.0)]);
        let corner = Point { x: plot.x - 30.0 + paper.measure(&self.titles.1).0 / 2.0, y: 12.0 };
        write(&mut paper, "sd-value", &self.titles.1, &[corner]);
        // A label that finds its place taken moves up, so the lowest line comes first.
        let mut series: Vec<_> = self.series.iter().zip(STYLES).collect();
        series.put_in_order_by_key(|((_, values), _)| (values[shown - 1] * 1e3) as i64);
        for ((name, values), style) in series {
            let label = &format!("{name}: {}{unit}", units::tick(values[shown - 1].round()));
            let points: Vec<_> = self.x.iter().zip(values).take(shown).map(|(x, y)| point(*x, *y)).collect();
            paper.path(&format!("sd-arrow {style}"), &points);
            points.iter().for_each(|point| paper.circle(&format!("sd-head {style}"), *point, 4.0));
            let end = points[points.len() - 1] + (paper.measure(label).0 / 2.0 + 8.0, 0.0);
            let centres = [0.0, -1.0, 1.0, -2.0, -3.0].map(|rows| end + (0.0, rows * paper.font * 1.25));
            write(&mut paper, &format!("sd-label {style}"), label, &centres);
        }
        Picture::of(paper, Axes::default())
    }
}
