//! A chart as plain data. Values are kept with their axes; [`drawing`] turns them into pixels, and [`mod@file`] into files.
//! A [`trend`] is the plot of a slider.

pub mod axis;
pub mod drawing;
pub mod file;
mod texts;
pub mod trend;

use netsplit_scenario::describe::units;
use netsplit_sim::ids::OpId;

pub use axis::Axis;

/// The units of counts, whose whole values are shown without decimals.
const COUNTS: [&str; 5] = ["", "count", "bytes", "copies", "messages"];

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Chart {
    pub name: String,
    pub title: String,
    /// The subtitle: the unit, and what each point represents.
    pub about: String,
    pub spoken: String,
    /// Shown while there is no data.
    pub empty: &'static str,
    /// Side by side, if there is room.
    pub plots: Vec<Plot>,
    pub height: f64,
    /// The places that the user can inspect, in arrow-key order: columns first, then the marks between them.
    pub places: Vec<Place>,
    /// Results and formulas, in sentences.
    pub notes: Vec<String>,
    pub table: Table,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Plot {
    /// Empty if it is the only plot.
    pub title: String,
    pub across: Axis,
    pub up: Axis,
    pub series: Vec<Series>,
    pub bands: Vec<Band>,
    pub changes: Vec<f64>,
    pub now: Option<f64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    pub name: String,
    pub end: String,
    pub form: Form,
    /// Its colour, as a CSS class. A colour has the same meaning in every chart.
    pub ink: &'static str,
    /// From left to right. `None` is a gap, and infinity is something that never ended: it is drawn above the axis.
    pub points: Vec<(f64, Option<f64>)>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Form {
    Line,
    /// A tinted polygon through the points.
    Area,
    /// A mark for each value: its class and its outline.
    Each(&'static str, &'static str),
    /// An interval for each pair of values.
    Intervals,
    Bars(f64),
    /// A name in a box for each value. Names that would overlap share a box.
    Names(Vec<String>),
    /// This text in place of each value.
    Sign(&'static str),
    /// This text beside each value, on the side that has more room.
    Label(&'static str),
}

impl Form {
    pub const DOTS: Self = Self::Each("dots", "h0");
    pub const RINGS: Self = Self::Each("rings", "m0-5a5 5 0 1 0 .01 0");
    pub const CROSSES: Self = Self::Each("crosses", "m-3-3l6 6m-6 0l6-6");
    pub const TICKS: Self = Self::Each("ticks", "m0-7v14");
    pub const MARKS: [Self; 4] = [
        Self::Each("marks", "m0-4.5a4.5 4.5 0 1 0 .01 0z"),
        Self::Each("marks", "m-4-4h8v8h-8z"),
        Self::Each("marks", "m0-5l5 9h-10z"),
        Self::Each("marks", "m0-5.5l5.5 5.5l-5.5 5.5l-5.5-5.5z"),
    ];
}

#[derive(Clone, Debug, PartialEq)]
pub struct Band {
    pub from: f64,
    pub to: f64,
    /// Its colour, as a CSS class.
    pub ink: &'static str,
    pub name: &'static str,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Place {
    /// Stays the same while the chart scrolls.
    pub id: u64,
    /// `None` for a row.
    pub x: Option<f64>,
    /// `None` for a column through all plots.
    pub y: Option<f64>,
    pub words: String,
    /// The operation that is selected by Enter, or by a click on a mark or row.
    pub op: Option<OpId>,
}

impl Place {
    pub fn column(id: u64, x: f64, words: String) -> Self {
        Self { id, x: Some(x), y: None, words, op: None }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Table {
    pub says: String,
    pub columns: Vec<(String, &'static str)>,
    pub rows: Vec<Row>,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Row {
    pub cells: Vec<Cell>,
    pub op: Option<OpId>,
}

impl Row {
    pub fn new(head: Cell, values: impl IntoIterator<Item = Option<f64>>) -> Self {
        Self { cells: [head].into_iter().chain(values.into_iter().map(Cell::Number)).collect(), op: None }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub enum Cell {
    Text(String),
    /// In the unit of its column; `None` if nothing was measured.
    Number(Option<f64>),
}

impl Cell {
    /// The text on the page, without its unit.
    pub fn text(&self, unit: &str) -> String {
        match self {
            Self::Text(text) => text.clone(),
            Self::Number(None) => units::NO_SAMPLE.to_owned(),
            Self::Number(Some(value)) if unit == "share" => units::percent(*value),
            Self::Number(Some(value)) if matches!(unit, "per hour" | "per million") => units::price(*value),
            Self::Number(Some(value)) if unit == "%" => units::percent(value / 100.0).replace('%', ""),
            Self::Number(Some(value)) if COUNTS.contains(&unit) && *value == libm::trunc(*value) => {
                units::grouped(*value)
            }
            Self::Number(Some(value)) => units::three_digits(*value),
        }
    }
}

impl Table {
    pub fn new(says: impl Into<String>, columns: &[(&str, &'static str)], rows: Vec<Row>) -> Self {
        let columns = columns.iter().map(|(title, unit)| ((*title).to_owned(), *unit)).collect();
        Self { says: says.into(), columns, rows }
    }

    /// Describes a row: each column's title, followed by the value and its unit.
    pub fn words(&self, row: usize) -> String {
        let cells = self.columns.iter().zip(self.rows.get(row).map_or(&[][..], |row| &row.cells));
        let words = cells.filter_map(|((title, unit), cell)| {
            let text = cell.text(unit);
            let unit = if *cell == Cell::Number(None) { "" } else { unit };
            (!text.is_empty()).then(|| format!("{title} {text} {unit}").trim().to_owned())
        });
        words.collect::<Vec<_>>().join(" · ")
    }
}

impl Series {
    pub fn new(name: &str, form: Form, ink: &'static str, points: Vec<(f64, Option<f64>)>) -> Self {
        Self { name: name.to_owned(), end: String::new(), form, ink, points }
    }

    pub fn level(name: &str, end: &str, ink: &'static str, axis: &Axis, value: f64) -> Self {
        let points = vec![(axis.from, Some(value)), (axis.to, Some(value))];
        Self { end: end.to_owned(), ..Self::new(name, Form::Line, ink, points) }
    }

    pub fn values(&self) -> impl Iterator<Item = f64> + '_ {
        self.points.iter().filter_map(|(_, value)| *value).filter(|value| value.is_finite())
    }
}

impl Chart {
    pub fn is_empty(&self) -> bool {
        let measured =
            self.plots.iter().flat_map(|plot| &plot.series).filter(|series| series.ink != "formula");
        measured.flat_map(|series| &series.points).all(|(_, value)| value.is_none())
    }

    /// How many places the arrow keys step through: those of the first kind.
    pub fn steps(&self) -> usize {
        let kind = |place: &Place| (place.x.is_some(), place.y.is_some());
        self.places.iter().take_while(|place| kind(place) == kind(&self.places[0])).count()
    }

    /// The place `by` steps further. The first step goes to the latest place, and from a mark to its column.
    pub fn step(&self, from: Option<usize>, by: isize) -> Option<usize> {
        let last = self.steps().checked_sub(1)?;
        let Some(from) = from.and_then(|from| self.places.get(from).map(|place| (from, place))) else {
            // Rows start with the newest.
            return Some(if self.places[0].x.is_none() { 0 } else { last });
        };
        let from = match from {
            (from, _) if from <= last => from,
            (_, mark) => {
                let distance = |place: &Place| (place.x.unwrap_or(0.0) - mark.x.unwrap_or(0.0)).abs();
                (0..=last).min_by(|a, b| distance(&self.places[*a]).total_cmp(&distance(&self.places[*b])))?
            }
        };
        Some(from.saturating_add_signed(by).min(last))
    }
}
