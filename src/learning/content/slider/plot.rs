//! The plots above the slider and the bar under the picture: their fields, units and scales.

use netsplit_chart::axis::round_top;
use netsplit_chart::trend::Target;
use netsplit_scenario::claims::condition::Expression;
use netsplit_scenario::describe::units::{grouped, ms, percent, three_digits};
use netsplit_scenario::format::fields::Fields;

use super::setup::parsed;
use super::texts;
use crate::scene::read::{self, choice, items};
use crate::texts::only_expected;

pub struct Plot {
    pub title: String,
    pub unit: Unit,
    /// One or two.
    pub curves: Vec<Series>,
    pub target: Option<Target>,
    note: String,
    max: f64,
}

/// A whole, such as a request's time, divided into parts. The first part is the useful work.
pub struct Bar {
    pub unit: Unit,
    pub parts: Vec<Series>,
}

pub struct Series {
    pub name: String,
    pub y: Expression,
}

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub enum Unit {
    #[default]
    Count,
    Ms,
    Percent,
    PerSecond,
    Times,
    Dollars,
}

impl Plot {
    pub(super) fn read(fields: &mut Fields<'_>, sides: &[String]) -> Self {
        let tree = fields.require("y", texts::CURVES);
        let expressions = parsed(fields, "y", Expression::parse);
        let own = read::texts(fields, "names");
        let names = if own.is_empty() && expressions.len() == 2 { sides } else { &own };
        let mistake = match expressions.len() {
            1 => None,
            2 => (names.len() != 2).then_some(("names", texts::TWO_NAMES)),
            _ => Some(("y", texts::CURVES)),
        };
        if let Some((tree, (field, expected))) = tree.zip(mistake) {
            fields.reader().add(tree.line, &fields.path(field), only_expected(expected));
        }
        let series = |(index, y)| Series { name: names.get::<usize>(index).cloned().unwrap_or_default(), y };
        Self {
            title: fields.require_text("title", texts::A_LABEL),
            unit: Unit::read(fields),
            curves: expressions.into_iter().enumerate().map(series).collect(),
            target: fields
                .number("at_most")
                .map(Target::AtMost)
                .or_else(|| fields.number("at_least").map(Target::AtLeast)),
            note: fields.text("note"),
            max: fields.number("max").unwrap_or_default(),
        }
    }

    /// The line under its title.
    pub fn note(&self) -> String {
        let target = self.target.map(|target| match target {
            Target::AtMost(limit) => texts::at_most(self.unit.rounded(limit)),
            Target::AtLeast(limit) => texts::at_least(self.unit.rounded(limit)),
        });
        let prices = (self.unit == Unit::Dollars).then(|| texts::EXAMPLE_PRICES.to_owned());
        let own = Some(self.note.clone()).filter(|note| !note.is_empty());
        [own, prices, target].into_iter().flatten().collect::<Vec<_>>().join(", ")
    }

    /// A round number for the top of a scale that has room for `highest` and for the target.
    pub(super) fn top(&self, highest: f64) -> f64 {
        let limit = self.target.map_or(0.0, |(Target::AtMost(limit) | Target::AtLeast(limit))| limit);
        let least = if matches!(self.unit, Unit::Percent | Unit::Ms) { 0.01 } else { 1.0 };
        let needed = highest.max(limit);
        if needed.max(least) <= self.max { self.max } else { round_top(needed, least) }
    }
}

impl Bar {
    pub(super) fn read(fields: &mut Fields<'_>) -> Self {
        let parts = items(fields, "parts", |fields| {
            let name = fields.require_text("label", texts::A_LABEL);
            fields.require_text("y", texts::AN_EXPRESSION);
            Some(Series { name, y: parsed(fields, "y", Expression::parse).pop()? })
        });
        Self { unit: Unit::read(fields), parts: parts.into_iter().flatten().collect() }
    }
}

impl Unit {
    fn read(fields: &mut Fields<'_>) -> Self {
        let known = [
            ("count", Self::Count),
            ("ms", Self::Ms),
            ("percent", Self::Percent),
            ("per-second", Self::PerSecond),
            ("times", Self::Times),
            ("dollars", Self::Dollars),
        ];
        choice(fields, "unit", &known)
    }

    /// With the same digits as in a caption.
    pub fn format(self, value: f64) -> String {
        match self {
            Self::Count => grouped(value),
            Self::Ms if value < 0.005 => "0 ms".to_owned(),
            Self::Ms => ms(value),
            Self::Percent => percent(value),
            Self::PerSecond => format!("{}/s", grouped(value)),
            Self::Times => format!("{}×", three_digits(value)),
            Self::Dollars if value.fract() == 0.0 => format!("${}", grouped(value)),
            Self::Dollars => format!("${value:.2}"),
        }
    }

    /// Without trailing zeros, for a scale or a target.
    pub fn rounded(self, value: f64) -> String {
        let text = self.format(value);
        let (number, unit) =
            text.split_at(text.rfind(|letter: char| letter.is_ascii_digit()).map_or(0, |last| last + 1));
        if number.contains('.') {
            [number.trim_end_matches('0').trim_end_matches('.'), unit].concat()
        } else {
            text
        }
    }
}
