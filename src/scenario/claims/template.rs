//! Renders sentences with measured values in braces, such as `Half of the reads took {read.p50_ms@cut}.`
//!
//! A measure is formatted in the unit that its name ends in. An expression names its unit, as in `{a / b as times}`; the
//! units are `ms`, `percent`, `count`, `times`, `km` and `plain`. `{a <= 60 as kept}` renders as “kept” or “broken”.

use crate::claims::condition::{Condition, Expression, Measure};
use crate::claims::texts;
use crate::describe::units::{grouped, km, ms, percent, price, three_digits};
use crate::problem::texts as problems;

/// The placeholder for a value that is not measured yet.
const NOTHING: &str = "…";

#[derive(Clone, Debug, PartialEq)]
pub enum Value {
    Number(f64),
    /// For example, the result of a check.
    Text(String),
}

impl Value {
    pub fn number(&self) -> Option<f64> {
        if let Self::Number(number) = self { Some(*number) } else { None }
    }
}

/// Looks up the value of a measure; `None` if it hasn't been taken.
pub type Measured<'a> = dyn Fn(&Measure) -> Option<Value> + 'a;

enum Piece<'a> {
    Text(&'a str),
    Value(Measure),
    Sum(Expression, fn(f64) -> String),
    Kept(Condition),
}

/// A piece of a rendered sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    pub text: String,
    /// The measures in it; empty for the sentence's own words.
    pub measures: String,
}

/// Fills in the measured values.
pub fn render(text: &str, measured: &Measured<'_>) -> Vec<Phrase> {
    let number = |measure: &Measure| measured(measure)?.number();
    let value = |piece: &Piece<'_>| match piece {
        Piece::Text(text) => Some((*text).to_owned()),
        Piece::Value(measure) => measured(measure).map(|value| match value {
            Value::Number(number) => unit_of(&measure.name)(number),
            Value::Text(words) => words,
        }),
        Piece::Sum(sum, unit) => sum.value(&number).map(*unit),
        Piece::Kept(condition) => {
            condition.holds(&number).map(|holds| if holds { texts::KEPT } else { texts::VIOLATED }.to_owned())
        }
    };
    // Malformed sentences are reported when the scene is packed.
    let pieces = pieces(text).unwrap_or_default();
    let told = |piece: &Piece<'_>| {
        let mut names = Vec::new();
        piece.measures(&mut |measure| names.push(measure.to_string()));
        let text = value(piece).unwrap_or_else(|| NOTHING.to_owned());
        // No line break between a number and its unit.
        let is_number = text.starts_with(|first: char| first.is_ascii_digit()) && !names.is_empty();
        Phrase { text: if is_number { text.replace(' ', "\u{a0}") } else { text }, measures: names.join(" ") }
    };
    pieces.iter().map(told).collect()
}

/// Calls `each` with every measure in a sentence, or returns the syntax error.
pub fn measures(text: &str, each: &mut dyn FnMut(&Measure)) -> Result<(), String> {
    pieces(text)?.iter().for_each(|piece| piece.measures(each));
    Ok(())
}

impl Piece<'_> {
    fn measures(&self, each: &mut dyn FnMut(&Measure)) {
        match self {
            Piece::Text(_) => {}
            Piece::Value(measure) => each(measure),
            Piece::Sum(sum, _) => sum.measures(each),
            Piece::Kept(condition) => condition.measures(each),
        }
    }
}

fn pieces(mut text: &str) -> Result<Vec<Piece<'_>>, String> {
    let mut pieces = Vec::new();
    while let Some((before, rest)) = text.split_once('{') {
        let (value, after) = rest.split_once('}').ok_or(problems::OPEN_BRACE)?;
        pieces.extend([Piece::Text(before), self::value(value)?]);
        text = after;
    }
    pieces.push(Piece::Text(text));
    Ok(pieces)
}

fn value(text: &str) -> Result<Piece<'_>, String> {
    let Some((value, unit)) = text.split_once(" as ") else {
        return match Expression::parse(text)? {
            Expression::Measure(measure) => Ok(Piece::Value(measure)),
            _ => Err(problems::UNIT_OF_SUM.to_owned()),
        };
    };
    let unit = match unit.trim() {
        "kept" => return Condition::parse(value).map(Piece::Kept),
        "ms" => ms,
        "percent" => percent,
        "count" => grouped,
        "times" => |value| texts::times(three_digits(value)),
        "km" => km,
        "plain" => three_digits,
        other => {
            return Err(problems::expected(problems::A_UNIT, format_args!("{other:?}")));
        }
    };
    Ok(Piece::Sum(Expression::parse(value)?, unit))
}

fn unit_of(name: &str) -> fn(f64) -> String {
    if name.starts_with("price") {
        return price;
    }
    match name.rsplit(['.', '_']).next() {
        Some("ms") => ms,
        Some("share") => percent,
        Some("km") => km,
        _ => grouped,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn measured(measure: &Measure) -> Option<Value> {
        Some(match measure.name.as_str() {
            "read.p50_ms" => Value::Number(55.904),
            "read.stale_share" => Value::Number(0.9999),
            "read.count" => Value::Number(1_234.0),
            "verdict.linearizable" => Value::Text("broken".to_owned()),
            _ => return None,
        })
    }

    #[test]
    fn values_stand_in_the_sentence_in_their_units() {
        let told = |text| {
            let all: String = render(text, &measured).into_iter().map(|told| told.text).collect();
            all.replace('\u{a0}', " ")
        };
        assert_eq!(
            told("Of {read.count@a} reads {read.stale_share@a} were old."),
            "Of 1,234 reads 99.99% were old."
        );
        assert_eq!(told("{read.p50_ms}, {read.p50_ms / 2 as ms}"), "55.9 ms, 28.0 ms");
        assert_eq!(told("{read.count / 617 as times}: {verdict.linearizable@a}"), "2.00 times: broken");
        assert_eq!(told("{read.p50_ms < 60 as kept}, {read.p50_ms > 60 as kept}"), "kept, violated");
        assert_eq!(told("{nothing.yet@b} and {nothing + 1 as plain}"), "… and …");
    }

    #[test]
    fn what_is_wrong_is_said() {
        let problem = |text| measures(text, &mut |_| {}).expect_err(text);
        assert_eq!(problem("a {b"), "a { has no }");
        assert_eq!(problem("{a / b}"), "a sum needs a unit: {a / b as times}");
        assert!(problem("{a as inches}").ends_with("found \"inches\""));
        assert!(problem("{1 +}").contains("at the end"));
        let mut names = Vec::new();
        let all = measures("{a@x}, {b * c@y as ms}, {d < 1 as kept}", &mut |one| names.push(one.to_string()));
        assert_eq!((all, names.join(" ")), (Ok(()), "a@x b c@y d".to_owned()));
    }
}
