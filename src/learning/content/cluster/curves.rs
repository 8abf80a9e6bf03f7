//! Reads the chart of a guided run, which compares measured points with the curves of published formulas. The points come
//! from the run's beats, and the curves from the scene's file.
//!
//! ```toml
//! title = "Time of a job, by number of machines"
//! x = "machines"
//! x_scale = "log"
//! y = "ms"
//!
//! [[series]]
//! name = "high"
//! points = [{ x = 1, y = "job.high.mean_ms@one" }, { x = 2, y = "job.high.mean_ms@two" }]
//! formula = "1000 + 100 * (0.1 / x + 100 * (1 - 1 / x))"
//! ```

use netsplit_scenario::claims::condition::{Expression, Formula, Measure};
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::tree::{Tree, Value};

use crate::texts;

/// More series couldn't be distinguished without colour.
pub const SERIES: usize = 4;
/// The longest name of a series. Names are drawn at the end of their line.
const NAME: usize = 10;
const POINTS: usize = 50;

/// Points that the run measures, and curves over them.
#[derive(Clone, Debug, PartialEq)]
pub struct Curves {
    pub title: String,
    /// The label of the horizontal axis.
    pub x: String,
    pub x_is_log: bool,
    /// The unit of the vertical axis, which begins at zero.
    pub y: String,
    /// At least one.
    pub series: Vec<Series>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    pub name: String,
    /// From left to right, at least two.
    pub points: Vec<Point>,
    /// The expected curve. It has a value at every point.
    pub formula: Option<Formula>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Point {
    pub x: f64,
    /// The point appears once all measures in it were taken.
    pub y: Expression,
}

/// Reads a chart, and calls `note` with every measure that it needs.
pub(crate) fn read(reader: &Reader, tree: &Tree, note: &dyn Fn(&Measure)) -> Option<Curves> {
    let mut fields = reader.table("curves", tree);
    let title = fields.require_text("title", texts::CHART_TITLE);
    let x = fields.require_text("x", texts::CHART_X);
    let place = fields.get("x_scale").and_then(|tree| tree.line);
    let x_is_log = match fields.text("x_scale").as_str() {
        "" | "linear" => false,
        "log" => true,
        other => {
            reader.add(place, "curves.x_scale", texts::expected(texts::SCALE, format_args!("{other:?}")));
            false
        }
    };
    let y = fields.require_text("y", texts::CHART_Y);
    let list = fields.require("series", texts::SERIES);
    let items = list.map(|list| reader.list("curves.series", list, SERIES)).unwrap_or_default();
    if list.is_some_and(|list| matches!(&list.value, Value::List(list) if list.is_empty())) {
        reader.add(
            list.and_then(|list| list.line),
            "curves.series",
            texts::only_expected(texts::AT_LEAST_ONE),
        );
    }
    fields.finish();
    let mut series: Vec<Series> = Vec::new();
    for (path, item) in items {
        let mut fields = reader.table(&path, item);
        let name = fields.require_text("name", texts::SERIES_NAME);
        let points = points(&mut fields, x_is_log, note);
        let has_formula = fields.get("formula").is_some();
        let formula =
            if has_formula { parsed(&mut fields, "formula", texts::FORMULA, Formula::parse) } else { None };
        let mut line_of = |field| fields.get(field).and_then(|tree| tree.line);
        let (name_line, formula_line) = (line_of("name"), line_of("formula"));
        fields.finish();
        if name.chars().count() > NAME {
            reader.add(name_line, &format!("{path}.name"), texts::only_expected(texts::letters(NAME)));
        }
        if series.iter().any(|other| other.name == name) {
            reader.add(name_line, &path, texts::name_is_taken(format_args!("{name:?}")));
        }
        if let Some(formula) = &formula
            && let Some(point) = points.iter().find(|point| formula.value(point.x).is_none())
        {
            reader.add(formula_line, &format!("{path}.formula"), texts::no_value(point.x));
        }
        series.push(Series { name, points, formula });
    }
    Some(Curves { title, x, x_is_log, y, series })
}

/// Reads the points, whose x values must increase.
fn points(fields: &mut Fields<'_>, x_is_log: bool, note: &dyn Fn(&Measure)) -> Vec<Point> {
    let Some(list) = fields.require("points", texts::POINTS) else {
        return Vec::new();
    };
    let (reader, place) = (fields.reader(), fields.path("points"));
    let items = reader.list(&place, list, POINTS);
    let found = items.len();
    let mut points: Vec<Point> = Vec::new();
    for (path, item) in items {
        let mut fields = reader.table(&path, item);
        let x = fields.require_number("x");
        let y = parsed(&mut fields, "y", texts::A_MEASURE, Expression::parse);
        fields.finish();
        let least = points.last().map(|point| point.x);
        if !x.is_finite() || x_is_log && x <= 0.0 || least.is_some_and(|least| x <= least) {
            let what = if x_is_log { texts::LARGER_X_ABOVE_0 } else { texts::LARGER_X };
            reader.add(item.line, &format!("{path}.x"), texts::only_expected(what));
        }
        let Some(y) = y else { continue };
        let mut measures = 0;
        y.measures(&mut |measure| {
            note(measure);
            measures += 1;
        });
        if measures == 0 {
            reader.add(item.line, &format!("{path}.y"), texts::only_expected(texts::A_MEASURE));
        }
        points.push(Point { x, y });
    }
    if found < 2 {
        reader.add(list.line, &place, texts::expected(texts::TWO_POINTS, found));
    }
    points
}

/// A field in the language of [`netsplit_scenario::claims::condition`].
pub(crate) fn parsed<T>(
    fields: &mut Fields<'_>,
    name: &'static str,
    what: &str,
    parse: impl Fn(&str) -> Result<T, String>,
) -> Option<T> {
    let (tree, text) = (fields.require(name, what)?, fields.text(name));
    match parse(&text) {
        Ok(value) => Some(value),
        Err(message) => {
            fields.reader().add(tree.line, &fields.path(name), message);
            None
        }
    }
}
