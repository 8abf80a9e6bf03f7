//! The scatter plot of one measure: real values across, simulated values up.

use netsplit_chart::{Axis, Cell, Chart, Form, Place, Plot, Row, Series, Table};
use netsplit_experiments::real_systems::{Comparison, Measure, Point};
use netsplit_sim::collections::sorting::InOrder;

use crate::check::validation::texts;

const HEIGHT: f64 = 280.0;
/// Each system's colour and shape. The shapes aren't filled, so that points with the same values stay visible.
const MARKS: [(&str, Form); 4] = [
    ("version-0", Form::Each("outlines", "m0-4.5a4.5 4.5 0 1 0 .01 0z")),
    ("version-3", Form::Each("outlines", "m-4-4h8v8h-8z")),
    ("version-2", Form::Each("outlines", "m0-5l5 9h-10z")),
    ("other-3", Form::Each("outlines", "m0-5.5l5.5 5.5l-5.5 5.5l-5.5-5.5z")),
];
const MISS: Form = Form::Each("outlines", "m0-8.5a8.5 8.5 0 1 0 .01 0z");

/// The table's rows are the points of [`Comparison::of`], and a place's id is the index of its row.
pub fn scatter(comparison: &Comparison, measure: Measure) -> Chart {
    let about = measure.about();
    let points: Vec<&Point> = comparison.of(measure).collect();
    let values = points.iter().flat_map(|point| [point.real.median, point.simulated.median]);
    let axis = Axis::from_zero(values.filter(|value| value.is_finite()).fold(0.0, f64::max));
    let marks = |name: &str, form: Form, ink, is_drawn: &dyn Fn(&Point) -> bool| {
        let drawn = points.iter().filter(|point| is_drawn(point));
        Series::new(
            name,
            form,
            ink,
            drawn.map(|point| (point.real.median, Some(point.simulated.median))).collect(),
        )
    };
    let mut series = vec![
        Series::new(&texts::within(about.within), Form::Area, "read", band(measure, axis.to)),
        Series::new("", Form::Line, "change", vec![(0.0, Some(0.0)), (axis.to, Some(axis.to))]),
    ];
    for (system, (name, (ink, form))) in comparison.systems.iter().zip(MARKS).enumerate() {
        series.push(marks(name, form, ink, &|point| point.system == system));
    }
    series.push(marks(texts::MISS, MISS, "bad", &|point| !point.agrees()));
    let mut places: Vec<Place> = (0..).zip(&points).map(|(row, point)| place(row, point)).collect();
    places.put_in_order_by(|a, b| a.x.unwrap_or_default().total_cmp(&b.x.unwrap_or_default()));
    let titled =
        |side: &str| if about.unit.is_empty() { side.to_owned() } else { format!("{side}, {}", about.unit) };
    let across = Axis { title: titled(texts::REAL), ..axis.clone() };
    let (good, all) = comparison.score(measure);
    let score = texts::score(good, all, about.within);
    let columns = [
        (texts::CASE, ""),
        (texts::REAL, about.unit),
        (texts::SIMULATED, about.unit),
        (texts::RESULT, ""),
        (texts::REAL_RANGE, ""),
        (texts::SIMULATED_RANGE, ""),
    ];
    Chart {
        name: format!("real-{}", about.id),
        title: about.title.to_owned(),
        spoken: texts::scatter_spoken(about.title, &score),
        about: score,
        plots: vec![Plot { title: titled(texts::SIMULATED), across, up: axis, series, ..Plot::default() }],
        height: HEIGHT,
        places,
        notes: vec![about.definition.to_owned()],
        table: Table::new(texts::TABLE_SAYS, &columns, points.iter().map(|point| row(point)).collect()),
        ..Chart::default()
    }
}

/// The outline of the values that are within the tolerance, on axes that end at `end`.
fn band(measure: Measure, end: f64) -> Vec<(f64, Option<f64>)> {
    let about = measure.about();
    // Up to the knee the tolerance is constant, and from there on it is proportional.
    let knee = (about.absolute / about.relative).min(end);
    let leaves = (end / (1.0 + about.relative)).min(end - about.absolute).max(0.0);
    let upper = [0.0, knee.min(leaves), leaves, end].map(|real| (real, real + measure.tolerance(real)));
    let lower = [end, knee, about.absolute, 0.0].map(|real| (real, real - measure.tolerance(real)));
    upper.into_iter().chain(lower).map(|(real, simulated)| (real, Some(simulated.clamp(0.0, end)))).collect()
}

fn place(row: u64, point: &Point) -> Place {
    let mut words = format!("{}: {}", point.title, point.values());
    if !point.agrees() {
        words = format!("{words} ({})", texts::MISS);
    }
    Place { id: row, x: Some(point.real.median), y: Some(point.simulated.median), words, op: None }
}

fn row(point: &Point) -> Row {
    let result = if point.agrees() { texts::AGREES } else { texts::DIFFERS };
    let sides = [point.real, point.simulated];
    let medians = sides.map(|side| match side.median {
        median if median.is_finite() => Cell::Number(Some(median)),
        never => Cell::Text(point.measure.number(never)),
    });
    let ranges = sides.map(|side| Cell::Text(side.range(point.measure).unwrap_or_default()));
    let cells = [Cell::Text(point.title.clone())].into_iter().chain(medians);
    Row { cells: cells.chain([Cell::Text(result.to_owned())]).chain(ranges).collect(), op: None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_band_follows_the_tolerance_and_stays_on_the_axes() {
        let corners = |measure, end| -> Vec<(i32, i32)> {
            let corner = |(x, y): (f64, Option<f64>)| (x.round() as i32, y.expect("no gaps").round() as i32);
            let mut corners: Vec<_> = band(measure, end).into_iter().map(corner).collect();
            corners.dedup();
            corners
        };
        let latency = [(0, 5), (50, 55), (400, 440), (440, 440), (440, 396), (50, 45), (5, 0), (0, 0)];
        assert_eq!(corners(Measure::Latency, 440.0), latency);
        assert_eq!(corners(Measure::LostWrites, 100.0), [(0, 0), (80, 100), (100, 100), (100, 75), (0, 0)]);
    }
}
