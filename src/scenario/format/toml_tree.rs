//! Parses TOML into a document tree. Only the command line, the worker and the tests use this, so the page doesn't link a
//! TOML parser.

use std::ops::Range;

use netsplit_checkers::formats::{hidden_character, tidy};
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::format::tree::{Table, Tree, Value};
use crate::problem::texts;
use crate::problem::{PROBLEMS, Problem};

pub fn read(text: &str) -> Result<Tree, Vec<Problem>> {
    let text = &*tidy(text);
    let lines = Lines::new(text);
    let (table, errors) = DeTable::parse_recoverable(text);
    if errors.is_empty() {
        return Ok(Value::Table(toml_table(table.get_ref(), &lines)).into());
    }
    let causes = causes(text, &lines, &errors);
    if !causes.is_empty() {
        return Err(causes);
    }
    let problem = |error: &toml::de::Error| {
        let span = error.span();
        Problem {
            line: span.as_ref().map(|span| lines.of(span.start)),
            field: String::new(),
            message: span
                .and_then(|span| given_twice(error, text, span))
                .unwrap_or_else(|| error.message().to_owned()),
        }
    };
    let mut problems: Vec<Problem> = errors.iter().take(PROBLEMS).map(problem).collect();
    problems.dedup();
    // After a wrong table header, fields land in the wrong table, and further errors would only mislead.
    let head = problems.iter().position(|problem| problem.message.contains("[["));
    problems.truncate(head.map_or(PROBLEMS, |head| head + 1));
    Err(problems)
}

/// Finds the mistakes that the parser doesn't name, or buries under follow-up errors.
fn causes(text: &str, lines: &Lines, errors: &[toml::de::Error]) -> Vec<Problem> {
    let line_of = |error: &toml::de::Error| error.span().map(|span| lines.of(span.start));
    let problem = |line, message| Problem { line, field: String::new(), message };
    let mut wrong: Vec<u32> = errors.iter().filter_map(line_of).collect();
    wrong.sort_unstable();
    let wrong = (1..).zip(text.lines()).filter(|(number, _)| wrong.binary_search(number).is_ok());
    let hidden = wrong.filter_map(|(number, line)| Some(problem(Some(number), hidden_character(line)?)));
    let hidden: Vec<Problem> = hidden.take(PROBLEMS).collect();
    if !hidden.is_empty() {
        return hidden;
    }
    let brackets = [
        ("cannot recurse", "recurse", texts::TOO_DEEP),
        ("unclosed array,", "array", texts::LIST_NOT_CLOSED),
        ("unclosed inline table", "inline table", texts::TABLE_NOT_CLOSED),
    ];
    let bracket = brackets.iter().find_map(|(begins, topic, message)| {
        errors.iter().find(|error| error.message().starts_with(begins))?;
        // The parser may give up only at the end of the file, but its first error is right after the missing bracket.
        let first = errors.iter().find(|error| error.message().contains(topic))?;
        Some(problem(line_of(first), (*message).to_owned()))
    });
    bracket.into_iter().collect()
}

/// `None` for other mistakes.
fn given_twice(error: &toml::de::Error, text: &str, name: Range<usize>) -> Option<String> {
    if error.message() != "duplicate key" {
        return None;
    }
    let (before, name) = (text.get(..name.start)?, text.get(name)?);
    let is_head = before.lines().next_back().is_some_and(|line| line.trim_start().starts_with('['));
    let more = if is_head { texts::write_brackets(name) } else { String::new() };
    Some(texts::given_twice(name) + &more)
}

/// The offset at which each line begins.
struct Lines(Vec<usize>);

impl Lines {
    fn new(text: &str) -> Self {
        Self(text.bytes().enumerate().filter(|(_, byte)| *byte == b'\n').map(|(at, _)| at).collect())
    }

    fn of(&self, at: usize) -> u32 {
        u32::try_from(self.0.partition_point(|&end| end < at) + 1).unwrap_or(u32::MAX)
    }
}

fn toml_table(table: &DeTable<'_>, lines: &Lines) -> Table {
    let mut fields: Vec<_> = table.iter().collect();
    fields.sort_by_key(|(key, _)| key.span().start);
    fields
        .into_iter()
        .map(|(key, value)| {
            let mut tree = toml_tree(value, lines);
            // A missing field is reported at the table's header.
            tree.line = Some(lines.of(key.span().start));
            (key.get_ref().clone().into_owned(), tree)
        })
        .collect()
}

fn toml_tree(value: &Spanned<DeValue<'_>>, lines: &Lines) -> Tree {
    let tree = match value.get_ref() {
        DeValue::String(text) => Value::Text(text.clone().into_owned()),
        DeValue::Integer(number) => match i128::from_str_radix(number.as_str(), number.radix()) {
            Ok(number) => Value::Integer(number),
            Err(_) => Value::Other(texts::TOO_MANY_DIGITS),
        },
        DeValue::Float(number) => match number.as_str().parse() {
            Ok(number) => Value::Float(number),
            Err(_) => Value::Other(texts::TOO_MANY_DIGITS),
        },
        DeValue::Boolean(truth) => Value::Boolean(*truth),
        DeValue::Datetime(_) => Value::Other(texts::A_DATE),
        DeValue::Array(list) => Value::List(list.iter().map(|value| toml_tree(value, lines)).collect()),
        DeValue::Table(table) => Value::Table(toml_table(table, lines)),
    };
    Tree { line: Some(lines.of(value.span().start)), value: tree }
}
