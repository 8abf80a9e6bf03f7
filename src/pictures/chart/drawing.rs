//! Lays out a chart in pixels for a given width, as paths and texts that both the page and saved files draw. Also finds the
//! point under the pointer.

use std::fmt::Write;

use netsplit_geometry::{Rect, text_width};
use netsplit_sim::collections::sorting::InOrder;

use crate::{Chart, Form, Place, Plot, Series};

/// Charts at least this wide show their plots side by side.
const NARROW: f64 = 460.0;
pub(super) const FONT_SIZE: f64 = 11.0;
/// How near a pointer has to be to a mark, in pixels.
const REACH: f64 = 14.0;
const LINE: f64 = 13.0;
/// The distance from a point to its label.
const LABEL_GAP: f64 = 13.0;

#[derive(Clone, Debug, PartialEq)]
pub enum Shape {
    /// Its classes, its outline, and its tooltip.
    Path(String, String, String),
    Text(String, (f64, f64), String),
}

#[derive(Clone, Debug, PartialEq)]
pub struct Drawing {
    pub size: (f64, f64),
    pub areas: Vec<Rect>,
    pub shapes: Vec<Shape>,
    font_size: f64,
}

fn longest<'a>(texts: impl Iterator<Item = &'a str>) -> f64 {
    texts.map(|text| text_width(text, FONT_SIZE)).fold(0.0, f64::max)
}

impl Drawing {
    pub fn new(chart: &Chart, width: f64) -> Self {
        let count = chart.plots.len().max(1);
        let columns = if width < NARROW { 1 } else { count.min(3) };
        let rows = count.div_ceil(columns);
        // Plots in several rows are shorter, so that they fit on the screen together.
        let height = if rows > 1 { chart.height * 0.7 } else { chart.height };
        let cell = width / columns as f64;
        let texts = chart.plots.iter().flat_map(|plot| &plot.up.ticks).map(|(_, text)| text.as_str());
        let left = (longest(texts) + 9.0).max(24.0);
        let ends = chart.plots.iter().flat_map(|plot| &plot.series).map(|series| series.end.as_str());
        // The last tick may be at the very end.
        let last =
            chart.plots.iter().filter_map(|plot| plot.across.ticks.last()).map(|(_, text)| text.as_str());
        let right = (longest(ends) + 12.0).max(longest(last) / 2.0 + 4.0);
        let has = |text: fn(&Plot) -> &str| chart.plots.iter().any(|plot| !text(plot).is_empty());
        let top = if has(|plot| &plot.title) { 27.0 } else { 14.0 };
        let bottom = if has(|plot| &plot.across.title) { 33.0 } else { 20.0 };
        let area = |place: usize| {
            let (x, y) = ((place % columns) as f64 * cell, (place / columns) as f64 * height);
            Rect::from_edges([x + left, y + top, x + cell - right, y + height - bottom])
        };
        let mut drawing = Self {
            size: (width, height * rows as f64),
            areas: (0..chart.plots.len()).map(area).collect(),
            shapes: Vec::new(),
            font_size: FONT_SIZE,
        };
        for (plot, area) in chart.plots.iter().zip(drawing.areas.clone()) {
            drawing.plot(plot, area);
        }
        drawing
    }

    /// A single plot that fills the whole size. Its ticks and titles lie outside, so the page must leave margins for them.
    pub fn without_margins(plot: &Plot, size: (f64, f64), font_size: f64) -> Self {
        let area = Rect::new(0.0, 0.0, size.0, size.1);
        let mut drawing = Self { size, areas: vec![area], shapes: Vec::new(), font_size };
        drawing.plot(plot, area);
        drawing
    }

    /// The baseline of a text whose middle is at `y`.
    fn baseline(&self, y: f64) -> f64 {
        y + 3.5 * self.font_size / FONT_SIZE
    }

    fn path(&mut self, class: impl Into<String>, path: String) {
        if !path.is_empty() {
            self.shapes.push(Shape::Path(class.into(), path, String::new()));
        }
    }

    fn text(&mut self, class: impl Into<String>, at: (f64, f64), text: &str) {
        self.shapes.push(Shape::Text(class.into(), at, text.to_owned()));
    }

    fn plot(&mut self, plot: &Plot, area: Rect) {
        let [left, top, right, bottom] = area.edges();
        for band in &plot.bands {
            let (from, to) = (plot.x(area, band.from), plot.x(area, band.to));
            let path = format!("M{from:.1} {top:.1}H{:.1}V{bottom:.1}H{from:.1}z", to.max(from + 1.0));
            self.shapes.push(Shape::Path(format!("tint {}", band.ink), path, band.text.clone()));
        }
        // Skips ticks whose texts would overlap.
        let mut last = f64::MAX;
        for (value, text) in &plot.up.ticks {
            let y = plot.y(area, *value);
            if (last - y).abs() >= LINE - 1.0 {
                self.path("grid", format!("M{left:.1} {y:.1}H{right:.1}"));
                self.text("up", (left - 5.0, self.baseline(y)), text);
                last = y;
            }
        }
        let mut free = f64::MIN;
        for (value, text) in &plot.across.ticks {
            let (x, half) = (plot.x(area, *value), longest([text.as_str()].into_iter()) / 2.0);
            if x - half >= free {
                self.path("grid", format!("M{x:.1} {bottom:.1}v4"));
                self.text("across", (x, bottom + 15.0), text);
                free = x + half + 4.0;
            }
        }
        if !plot.across.title.is_empty() {
            self.text("axis", (right, bottom + 29.0), &plot.across.title);
        }
        if !plot.title.is_empty() {
            self.text("head", (left, top - 10.0), &plot.title);
        }
        let upright = |values: &[f64]| {
            values
                .iter()
                .map(|x| format!("M{:.1} {top:.1}V{bottom:.1}", plot.x(area, *x)))
                .collect::<String>()
        };
        self.path("change", upright(&plot.changes));
        for series in &plot.series {
            let points: Vec<_> = series.points.iter().map(|point| plot.point(area, point)).collect();
            match &series.form {
                Form::Names(names) => self.names(series.ink, &points, names),
                Form::Bars(bar_width) => {
                    let bar_width = plot.x(area, plot.across.from + bar_width) - left - 0.6;
                    self.path(series.class(), bars(&points, bar_width.max(0.4), area));
                }
                Form::Sign(text) => {
                    for (x, y) in present(&points) {
                        self.text(series.class(), (x, self.baseline(y)), text);
                    }
                }
                Form::Label(text) => present(&points).for_each(|at| self.label(series, at, text, area)),
                form => self.path(series.class(), path(form, &points)),
            }
        }
        self.path("now", upright(plot.now.as_slice()));
        self.ends(plot, area);
    }

    /// The label is a little above or below its point, to keep clear of a line that runs level through it.
    fn label(&mut self, series: &Series, (x, y): (f64, f64), text: &str, area: Rect) {
        let centre = area.centre();
        let (side, dx) = if x > centre.x { ("before", -LABEL_GAP) } else { ("after", LABEL_GAP) };
        let dy = if y < centre.y { 0.7 } else { -0.7 } * self.font_size;
        self.text(format!("{side} {}", series.class()), (x + dx, self.baseline(y + dy)), text);
    }

    /// Names that would overlap share a box.
    fn names(&mut self, ink: &'static str, points: &[(f64, Option<f64>)], names: &[String]) {
        let mut boxes: Vec<(f64, f64, String)> = Vec::new();
        for ((x, y), name) in points.iter().zip(names) {
            let Some(y) = *y else { continue };
            match boxes.last_mut() {
                Some(last) if last.1 == y && x - last.0 < 15.0 + 2.8 * last.2.len() as f64 => {
                    last.2.push_str(&format!(",{name}"));
                }
                _ => boxes.push((*x, y, name.clone())),
            }
        }
        for (x, y, name) in boxes {
            let box_width = 5.6 * name.len() as f64 - 3.6;
            self.path(
                format!("names {ink}"),
                format!(
                    "M{:.1} {:.1}h{box_width:.1}a7 7 0 0 1 0 14h-{box_width:.1}a7 7 0 0 1 0-14z",
                    x - box_width / 2.0,
                    y - 7.0
                ),
            );
            self.text("name", (x, y + 3.8), &name);
        }
    }

    /// Labels the ends of the series, moving labels up until none overlap.
    fn ends(&mut self, plot: &Plot, area: Rect) {
        let end = |series: &&Series| {
            let last = series.points.iter().rev().find_map(|(_, value)| *value).unwrap_or(plot.up.from);
            self.baseline(plot.y(area, last))
        };
        // Leaves room for the name of a series that has no values yet.
        let named = plot.series.iter().filter(|series| !series.end.is_empty() && !series.points.is_empty());
        let mut ends: Vec<(f64, &Series)> = named.map(|series| (end(&series), series)).collect();
        ends.put_in_order_by(|a, b| b.0.total_cmp(&a.0));
        let mut highest = f64::MAX;
        for (y, series) in ends {
            highest = y.min(highest - LINE);
            self.text(format!("end {}", series.ink), (area.right() + 6.0, highest), &series.end);
        }
    }

    /// The place under a pointer: a mark if it is near enough, otherwise the column or row.
    pub fn nearest(&self, chart: &Chart, x: f64, y: f64) -> Option<usize> {
        let plot = self.areas.iter().position(|area| area.grown(REACH).contains(x, y))?;
        let (plot, area) = (&chart.plots[plot], self.areas[plot]);
        let only_marks = chart.places.first().is_some_and(|place| place.x.is_some() && place.y.is_some());
        let mut best: Option<(usize, f64)> = None;
        for (index, place) in chart.places.iter().enumerate() {
            let (dx, dy) = (place.x.map(|at| plot.x(area, at) - x), place.y.map(|at| plot.y(area, at) - y));
            let distance = match (dx, dy) {
                (Some(dx), Some(dy)) => {
                    let distance = libm::sqrt(dx * dx + dy * dy);
                    if distance > if only_marks { REACH } else { REACH / 2.0 } {
                        continue;
                    }
                    // A mark takes precedence over its column.
                    distance - REACH
                }
                (dx, dy) => dx.or(dy)?.abs(),
            };
            // If marks overlap, the latest wins.
            if best.is_none_or(|(_, least)| distance <= least) {
                best = Some((index, distance));
            }
        }
        best.map(|(index, _)| index)
    }

    /// The outline of the cursor at a place: a ring around a mark, a line through a column with a ring at each value,
    /// or a line beside a row.
    pub fn cursor(&self, chart: &Chart, place: &Place) -> String {
        let mut drawn = String::new();
        for (plot, &area) in chart.plots.iter().zip(&self.areas) {
            match (place.x, place.y) {
                (Some(x), Some(y)) => {
                    // Marks are in the first plot.
                    return path(&Form::RINGS, &[plot.point(area, &(x, Some(y)))]);
                }
                (Some(x), None) => {
                    let lines = plot.series.iter().filter(|series| series.form == Form::Line);
                    let crossings = lines.flat_map(|series| &series.points).filter(|(at, _)| *at == x);
                    let crossings: Vec<_> = crossings.map(|point| plot.point(area, point)).collect();
                    let x = plot.x(area, x);
                    let _ = write!(drawn, "M{x:.1} {:.1}V{:.1}", area.y, area.bottom());
                    drawn.push_str(&path(&Form::RINGS, &crossings));
                }
                (None, y) => {
                    let y = plot.y(area, y.unwrap_or_default());
                    let _ = write!(drawn, "M{:.1} {:.1}v15", area.x - 3.0, y - 7.5);
                }
            }
        }
        drawn
    }
}

impl Plot {
    fn point(&self, area: Rect, (x, y): &(f64, Option<f64>)) -> (f64, Option<f64>) {
        (self.x(area, *x), y.map(|y| self.y(area, y)))
    }

    fn x(&self, area: Rect, value: f64) -> f64 {
        area.x + area.width * self.across.share(value)
    }

    /// Infinity is drawn above the axis.
    fn y(&self, area: Rect, value: f64) -> f64 {
        if value.is_infinite() {
            return area.y - 7.0;
        }
        area.bottom() + (area.y - area.bottom()) * self.up.share(value)
    }
}

impl Series {
    pub fn class(&self) -> String {
        let form = match self.form {
            Form::Line => "line",
            Form::Area => "tint",
            Form::Each(class, _) => class,
            Form::Intervals => "intervals",
            Form::Bars(_) => "bars",
            Form::Names(_) => "names",
            Form::Sign(_) => "sign",
            Form::Label(_) => "label",
        };
        format!("{form} {}", self.ink)
    }

    /// A sample for the legend, 18 by 12 pixels.
    pub fn sample(&self) -> String {
        match &self.form {
            Form::Line => "M0 6h18".to_owned(),
            Form::Bars(_) | Form::Area => "M3 1h12v10h-12z".to_owned(),
            Form::Names(_) => "M6 1h6a5 5 0 0 1 0 10h-6a5 5 0 0 1 0-10z".to_owned(),
            Form::Intervals => "M6 1h6M9 1v10M6 11h6".to_owned(),
            form => path(form, &[(9.0, Some(6.0))]),
        }
    }
}

fn present(points: &[(f64, Option<f64>)]) -> impl Iterator<Item = (f64, f64)> {
    points.iter().filter_map(|(x, y)| Some((*x, (*y)?)))
}

fn bars(points: &[(f64, Option<f64>)], wide: f64, area: Rect) -> String {
    let bottom = area.bottom();
    let bar = |(x, y): &(f64, Option<f64>)| {
        y.map(|y| format!("M{x:.1} {bottom:.1}V{y:.1}h{:.1}V{bottom:.1}z", wide.min(area.right() - x)))
    };
    points.iter().filter_map(bar).collect()
}

/// Joins the points into one path, so that hundreds of them need only one element.
fn path(form: &Form, points: &[(f64, Option<f64>)]) -> String {
    match form {
        Form::Line | Form::Area => {
            let mut path = String::new();
            for piece in points.split(|(_, value)| value.is_none()) {
                for (place, (x, y)) in piece.iter().enumerate() {
                    let sign = if place == 0 { 'M' } else { 'L' };
                    let _ = write!(path, "{sign}{x:.1} {:.1}", y.unwrap_or_default());
                }
                // A single point would be invisible.
                path.push_str(if piece.len() == 1 { "m-2 0h4" } else { "" });
            }
            path
        }
        Form::Intervals => {
            let ends: Vec<(f64, f64)> = present(points).collect();
            let interval = |pair: &[(f64, f64)]| {
                format!("M{:.1} {:.1}h6m-3 0V{:.1}m-3 0h6", pair[0].0 - 3.0, pair[0].1, pair[1].1)
            };
            ends.chunks_exact(2).map(interval).collect()
        }
        Form::Each(_, outline) => present(points).map(|(x, y)| format!("M{x:.1} {y:.1}{outline}")).collect(),
        Form::Bars(_) | Form::Names(_) | Form::Sign(_) | Form::Label(_) => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use netsplit_sim::ids::OpId;

    use super::*;
    use crate::Axis;

    fn chart(places: Vec<Place>) -> Chart {
        let line = vec![(0.0, Some(1.0)), (50.0, Some(2.0)), (60.0, None), (100.0, Some(4.0))];
        let series = vec![Series::new("p50", Form::Line, "first", line)];
        let plot =
            Plot { across: Axis::from_zero(100.0), up: Axis::from_zero(4.0), series, ..Plot::default() };
        Chart { plots: vec![plot], height: 138.0, places, ..Chart::default() }
    }

    fn place(id: u64, x: f64, y: Option<f64>) -> Place {
        Place { id, x: Some(x), y, words: String::new(), op: Some(OpId(id as u32)) }
    }

    #[test]
    fn a_line_has_gaps_and_a_single_point_is_a_dot() {
        let drawing = Drawing::new(&chart(Vec::new()), 276.0);
        let line = drawing.shapes.iter().find_map(|shape| match shape {
            Shape::Path(class, path, _) if class == "line first" => Some(path.as_str()),
            _ => None,
        });
        let line = line.expect("it is drawn");
        assert_eq!(
            (line.matches('M').count(), line.matches('L').count(), line.ends_with("h4")),
            (2, 1, true)
        );
    }

    #[test]
    fn the_pointer_picks_the_nearest_mark_or_else_the_column() {
        let both = chart(vec![
            place(0, 0.0, None),
            place(1, 50.0, None),
            place(2, 100.0, None),
            place(7, 55.0, Some(3.0)),
            place(8, 55.0, Some(3.0)),
        ]);
        let drawing = Drawing::new(&both, 276.0);
        let (plot, area) = (&both.plots[0], drawing.areas[0]);
        let (x, y) = (plot.x(area, 55.0), plot.y(area, 3.0));
        assert_eq!(drawing.nearest(&both, x + 2.0, y + 2.0), Some(4), "the one on top");
        assert_eq!(drawing.nearest(&both, x, y + 20.0), Some(1));
        assert_eq!(drawing.nearest(&both, x, area.bottom() + 60.0), None);
        assert_eq!(both.steps(), 3);
        // From a mark, the arrow keys continue from its column.
        assert_eq!(
            (both.step(None, -1), both.step(Some(4), 1), both.step(Some(2), 1)),
            (Some(2), Some(2), Some(2))
        );
        let marks = chart(vec![place(7, 55.0, Some(3.0)), place(9, 90.0, Some(3.0))]);
        assert_eq!(drawing.nearest(&marks, x + 30.0, y), None, "too far from either");
        assert_eq!((marks.step(None, -1), marks.step(Some(0), -1)), (Some(1), Some(0)));
        assert_eq!(chart(Vec::new()).step(None, 1), None);
    }

    #[test]
    fn names_at_the_ends_and_names_in_boxes_do_not_cover_each_other() {
        let mut crowded = chart(Vec::new());
        let axis = crowded.plots[0].up.clone();
        crowded.plots[0].series =
            [2.0, 1.0, 4.0, 2.1].map(|value| Series::level("", "name", "first", &axis, value)).to_vec();
        let names = ["1", "2", "3"].map(str::to_owned).to_vec();
        let seen = [0.0, 80.0, 81.0].map(|x| (x, Some(0.5))).to_vec();
        crowded.plots[0].series.push(Series::new("", Form::Names(names), "first", seen));
        let drawing = Drawing::new(&crowded, 276.0);
        let texts = |wanted: &str| {
            let text = |shape: &Shape| match shape {
                Shape::Text(class, at, text) if class.starts_with(wanted) => Some((at.1, text.clone())),
                _ => None,
            };
            drawing.shapes.iter().filter_map(text).collect::<Vec<_>>()
        };
        let ends: Vec<f64> = texts("end").into_iter().map(|(y, _)| y).collect();
        assert_eq!(ends.len(), 4);
        assert!(ends.windows(2).all(|pair| pair[0] - pair[1] >= LINE - 1e-9), "{ends:?}");
        let boxes: Vec<String> = texts("name").into_iter().map(|(_, text)| text).collect();
        assert_eq!(boxes, ["1", "2,3"]);
    }
}
