//! Reads the table of a guided run. Its cells may contain measured values, and its marks point at the row that a measured
//! value falls in.

use netsplit_scenario::claims::condition::{Expression, Measure};
use netsplit_scenario::claims::template;
use netsplit_scenario::format::fields::{Fields, Reader};
use netsplit_scenario::format::tree::Tree;

use super::curves::parsed;
use crate::scene::read::{items, items_of, texts as list_of_texts};
use crate::texts;

#[derive(Clone, Debug, PartialEq)]
pub struct Table {
    pub title: String,
    pub columns: Vec<String>,
    pub rows: Vec<Row>,
    pub marks: Vec<Mark>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// A template for each column.
    pub cells: Vec<String>,
    /// The smallest value whose mark is in this row.
    pub from: Option<f64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Mark {
    pub say: String,
    pub value: Expression,
}

impl Table {
    /// The labels of the marks in a row. A mark is in the last row whose `from` its value reaches.
    pub fn marks_in(&self, row: usize, number: &dyn Fn(&Measure) -> Option<f64>) -> Vec<&str> {
        let row_of =
            |value: f64| self.rows.iter().rposition(|row| row.from.is_some_and(|from| from <= value));
        let marks = self.marks.iter().filter(|mark| mark.value.value(number).and_then(row_of) == Some(row));
        marks.map(|mark| mark.say.as_str()).collect()
    }
}

/// Reads a table, and calls `note` with every measure that it needs.
pub(crate) fn read(reader: &Reader, tree: &Tree, note: &dyn Fn(&Measure)) -> Table {
    let mut fields = reader.table("table", tree);
    let title = fields.require_text("title", texts::TABLE_TITLE);
    let columns = list_of_texts(&mut fields, "columns");
    let rows = items(&mut fields, "rows", |fields| row(fields, columns.len(), note));
    let marks = items(&mut fields, "marks", |fields| {
        let say = fields.require_text("say", texts::A_NAME);
        let value = parsed(fields, "value", texts::A_MEASURE, Expression::parse)?;
        value.measures(&mut |measure| note(measure));
        Some(Mark { say, value })
    });
    fields.finish();
    Table { title, columns, rows, marks: marks.into_iter().flatten().collect() }
}

fn row(fields: &mut Fields<'_>, columns: usize, note: &dyn Fn(&Measure)) -> Row {
    let cells = items_of(fields, "cells", |reader, path, tree| {
        let text = reader.text(path, tree).unwrap_or_default();
        if let Err(message) = template::measures(&text, &mut |measure| note(measure)) {
            reader.add(tree.line, path, message);
        }
        text
    });
    let wanted = texts::cell_count(columns);
    if let Some(tree) = fields.require("cells", &wanted).filter(|_| cells.len() != columns) {
        fields.reader().add(tree.line, &fields.path("cells"), texts::expected(wanted, cells.len()));
    }
    Row { cells, from: fields.number("from") }
}
