//! Charts that compare measurements with a formula. For a guided scene, there is a point for every beat that was watched to its
//! end. For a sweep, there is the mean of each cell with its confidence interval, and a line for each value of the second
//! parameter.
//!
//! The axes fit the curves from the start, so that points stay where they appeared. The curves appear with the first point: any
//! earlier, they would give the answer away.

use std::rc::Rc;

use netsplit_chart::{Axis, Cell, Chart, Form, Place, Row, Series, Table};
use netsplit_content::cluster::curves::{self, Curves};
use netsplit_experiments::sweep::{Results, Sweep};
use netsplit_scenario::claims::condition::Expression;
use netsplit_sim::collections::sorting::InOrder;

use super::texts;
use crate::units;

const SEGMENTS: u32 = 60;
/// If the largest value is more than this many times the smallest, the axis is logarithmic.
const SPAN_OF_A_LINEAR_AXIS: f64 = 30.0;
const INKS: [&str; 4] = ["other-0", "other-1", "other-2", "other-3"];

#[derive(Clone, Debug, PartialEq)]
pub struct Plot {
    pub figure: Chart,
    pub taken: usize,
    pub of: usize,
}

impl Plot {
    /// The chart under this name. `empty` is shown until it has points.
    pub fn named(&self, name: &str, empty: &'static str) -> Rc<Chart> {
        Rc::new(Chart { name: name.to_owned(), empty, ..self.figure.clone() })
    }
}

struct Line {
    name: String,
    points: Vec<Point>,
    curve: Vec<(f64, Option<f64>)>,
}

struct Point {
    x: f64,
    /// The x value, as a number or a name.
    head: Cell,
    measured: Option<f64>,
    half: Option<f64>,
    formula: Option<f64>,
}

/// The chart of a guided scene. `value` is the measured value of a point, once it is known.
pub fn curves(chart: &Curves, value: &dyn Fn(&Expression) -> Option<f64>) -> Plot {
    let places = chart.series.iter().flat_map(|series| &series.points).map(|point| point.x);
    let across = axis_with_ticks(places.map(|x| (x, units::tick(x))).collect(), chart.x_is_log, &chart.x);
    let (first, last) = (across.share(across.ticks[0].0), 1.0);
    let line = |series: &curves::Series| {
        let share = |part: u32| first + (last - first) * f64::from(part) / f64::from(SEGMENTS);
        let along = (0..=SEGMENTS).map(|part| across.value(share(part)));
        let point = |point: &curves::Point| Point {
            x: point.x,
            head: Cell::Number(Some(point.x)),
            measured: value(&point.y),
            half: None,
            formula: series.formula.as_ref().and_then(|formula| formula.value(point.x)),
        };
        Line {
            name: series.name.clone(),
            points: series.points.iter().map(point).collect(),
            curve: series
                .formula
                .iter()
                .flat_map(|formula| along.clone().map(|x| (x, formula.value(x))))
                .collect(),
        }
    };
    let lines: Vec<Line> = chart.series.iter().map(line).collect();
    let has_formula = chart.series.iter().any(|series| series.formula.is_some());
    let begun =
        has_formula && lines.iter().flat_map(|line| &line.points).any(|point| point.measured.is_some());
    lay_out(
        &chart.title,
        &chart.y,
        across,
        &lines,
        texts::MEASURED,
        begun.then_some(texts::FORMULA.to_owned()),
    )
}

/// The results of a sweep so far, for one of its measures.
pub fn of_sweep(
    sweep: &Sweep,
    results: &Results,
    measure: usize,
    title: &str,
    unit: &str,
    scenario: &str,
) -> Plot {
    let knob = &sweep.parameters()[0];
    let values = &sweep.plan().axes[0].values;
    let is_choice = !knob.choices.is_empty();
    // Choices are side by side, in the order in which they were asked for.
    let places: Vec<f64> =
        if is_choice { (0..values.len()).map(|place| place as f64).collect() } else { values.clone() };
    // Fractions are shown as percentages.
    let (scale, unit) = if unit == "share" { (100.0, "%") } else { (1.0, unit) };
    let second_values = sweep.plan().axes.get(1).map_or(&[0.0][..], |axis| &axis.values);
    let mut formulas = Vec::new();
    let mut lines: Vec<Line> = Vec::new();
    for (second, value) in second_values.iter().enumerate() {
        let mut point = |first: usize| {
            let cell = first * second_values.len() + second;
            let summary = results.summary(cell, measure).map(|summary| summary.times(scale));
            let theory = sweep.theory(cell, measure);
            formulas.extend(theory.as_ref().map(|theory| {
                texts::formula(if theory.is_floor { texts::FLOOR } else { texts::FORMULA }, theory.formula)
            }));
            Point {
                x: places[first],
                head: if is_choice {
                    Cell::Text(knob.value_text(values[first]))
                } else {
                    Cell::Number(Some(values[first]))
                },
                measured: summary.map(|summary| summary.mean),
                half: summary.and_then(|summary| summary.half_width),
                formula: theory.map(|theory| theory.value * scale),
            }
        };
        let points: Vec<Point> = (0..values.len()).map(&mut point).collect();
        let name = sweep.parameters().get(1).map_or_else(String::new, |knob| {
            let text = knob.value_text(*value);
            if knob.choices.is_empty() { format!("{} {text}", knob.id) } else { text }
        });
        lines.push(Line {
            name,
            curve: points.iter().map(|point| (point.x, point.formula)).collect(),
            points,
        });
    }
    let (least, most) =
        places.iter().fold((f64::MAX, f64::MIN), |(least, most), x| (least.min(*x), most.max(*x)));
    let is_log = !is_choice && least > 0.0 && most / least > SPAN_OF_A_LINEAR_AXIS;
    let ticks = places.iter().zip(values).map(|(place, value)| {
        (*place, if is_choice { knob.value_text(*value) } else { units::tick(*value) })
    });
    let x = if knob.unit.is_empty() { knob.title.clone() } else { format!("{}, {}", knob.title, knob.unit) };
    let across = axis_with_ticks(ticks.collect(), is_log, &x);
    let key = if results.has_stopped_runs() { texts::MEAN_OF_COMPLETE_RUNS } else { texts::MEAN_OF_SEEDS };
    let mut plot = lay_out(title, unit, across, &lines, key, formulas.into_iter().next());
    if !scenario.is_empty() {
        plot.figure.spoken.push_str(&texts::of_scenario(scenario));
    }
    plot
}

/// An axis with a tick at every measured x value. The first tick is set slightly off the vertical axis.
fn axis_with_ticks(mut ticks: Vec<(f64, String)>, is_log: bool, title: &str) -> Axis {
    ticks.put_in_order_by(|a, b| a.0.total_cmp(&b.0));
    ticks.dedup_by(|a, b| a.0 == b.0);
    let (least, most) = (ticks.first().map_or(0.0, |tick| tick.0), ticks.last().map_or(1.0, |tick| tick.0));
    let to = if most > least { most } else { least + 1.0 };
    let from = if is_log { least / libm::pow(to / least, 0.05) } else { least - (to - least) * 0.05 };
    Axis { title: title.to_owned(), from, to, is_log, ticks }
}

fn lay_out(
    title: &str,
    unit: &str,
    across: Axis,
    lines: &[Line],
    key: &str,
    formula: Option<String>,
) -> Plot {
    let has_names = lines.iter().any(|line| !line.name.is_empty());
    let has_intervals = lines.iter().flat_map(|line| &line.points).any(|point| point.half.is_some());
    let shown = formula.is_some();
    let (mut series, mut curves, mut rows) = (Vec::new(), Vec::new(), Vec::new());
    for (place, line) in lines.iter().enumerate() {
        let ink = INKS[place % INKS.len()];
        let interval = |point: &Point| {
            let (mean, half) = (point.measured?, point.half?);
            Some([(point.x, Some((mean - half).max(0.0))), (point.x, Some(mean + half))])
        };
        let intervals = line.points.iter().filter_map(interval).flatten().collect();
        series.push(Series::new("", Form::Intervals, ink, intervals));
        let marks = line.points.iter().filter(|point| point.measured.is_some());
        let marks: Vec<_> = marks.map(|point| (point.x, point.measured)).collect();
        let mut marks = Series::new(key, Form::MARKS[place % INKS.len()].clone(), ink, marks);
        let mut curve = formula.as_ref().map(|name| Series::new(name, Form::Line, ink, line.curve.clone()));
        let longer = curve.as_mut().filter(|curve| curve.values().next().is_some());
        longer.unwrap_or(&mut marks).end.clone_from(&line.name);
        series.push(marks);
        curves.extend(curve);
        rows.extend(line.points.iter().map(|point| {
            let half = has_intervals.then_some(point.half);
            let values = [point.measured].into_iter().chain(half).chain([point.formula.filter(|_| shown)]);
            let mut row = Row::new(point.head.clone(), values);
            row.cells.splice(0..0, has_names.then(|| Cell::Text(line.name.clone())));
            row
        }));
    }
    // Curves are drawn on top of the measurements, but the axis is scaled to fit them from the start.
    let highest = lines.iter().flat_map(|line| &line.curve).filter_map(|(_, value)| *value);
    let up = Axis::from_zero(highest.chain(series.iter().flat_map(Series::values)).fold(0.0, f64::max));
    series.extend(curves);
    let mut columns = vec![(across.title.clone(), ""), (texts::measured(unit), "")];
    columns.splice(0..0, has_names.then(|| (texts::LINE.to_owned(), "")));
    columns.extend(has_intervals.then(|| ("±".to_owned(), "")));
    columns.push((texts::by_formula(unit), ""));
    let table = Table { columns, rows, ..Table::default() };
    let points = lines.iter().flat_map(|line| &line.points).enumerate();
    let place = |(row, point): (usize, &Point)| {
        let y = Some(point.measured?);
        Some(Place { id: row as u64, x: Some(point.x), y, words: table.words(row), op: None })
    };
    let places: Vec<Place> = points.filter_map(place).collect();
    let (taken, of) = (places.len(), table.rows.len());
    let figure = Chart {
        title: title.to_owned(),
        about: unit.to_owned(),
        spoken: texts::spoken_plot(title, &across.title, unit, taken, of),
        plots: vec![netsplit_chart::Plot { across, up, series, ..Default::default() }],
        height: 226.0,
        places,
        table,
        ..Chart::default()
    };
    Plot { figure, taken, of }
}

#[cfg(test)]
mod tests {
    use netsplit_content::cluster::curves::{Point, Series};
    use netsplit_scenario::claims::condition::Formula;

    use super::*;

    #[test]
    fn a_point_that_fits_the_formula_lies_on_its_curve() {
        for x_is_log in [false, true] {
            // Nothing is measured at 4 yet.
            let point = |x| Point { x, y: Expression::Number(x) };
            let series = Series {
                name: "all".to_owned(),
                points: [1.0, 2.0, 4.0].map(point).to_vec(),
                formula: Some(Formula::parse("10 * x").expect("a formula")),
            };
            let text = str::to_owned;
            let chart = Curves {
                title: text("All"),
                x: text("machines"),
                x_is_log,
                y: text("ms"),
                series: vec![series],
            };
            let value =
                |expression: &Expression| expression.value(&|_| None).filter(|x| *x < 4.0).map(|x| 10.0 * x);
            let before = super::curves(&chart, &|_| None).figure;
            let plot = super::curves(&chart, &value);
            assert_eq!((plot.taken, plot.of), (2, 3));
            let axes = &plot.figure.plots[0];
            assert_eq!(
                (&axes.across, &axes.up),
                (&before.plots[0].across, &before.plots[0].up),
                "the axes stay"
            );
            assert!(
                before.plots[0].series.iter().all(|series| series.form != Form::Line),
                "no curve before a point"
            );
            let curve = axes.series.iter().find(|series| series.form == Form::Line).expect("a curve");
            assert!(curve.points.iter().all(|(x, y)| y.is_some_and(|y| (y - 10.0 * x).abs() < 1e-6)));
            assert!((curve.points[0].0 - 1.0).abs() < 1e-9 && (curve.points[60].0 - 4.0).abs() < 1e-9);
            assert!(axes.across.share(1.0) > 0.04 && axes.up.to >= 40.0);
            assert_eq!(
                plot.figure.places[1].words,
                "line all · machines 2 · measured, ms 20 · formula, ms 20"
            );
        }
    }
}
