//! What the command answers: exit code, standard output and standard error.

use clap::builder::styling::Style;
use netsplit_scenario::Problem;
pub(crate) use netsplit_scenario::problem::did_you_mean;

/// The exit code for bad input, after `sysexits.h`.
pub(crate) const BAD_INPUT: u8 = 64;

/// The exit code for a result that says less than was asked for, as when a run stops at a limit.
pub(crate) const INCONCLUSIVE: u8 = 2;

/// How wide a terminal is, if nobody has made it wider.
pub(crate) const WIDTH: usize = 80;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Reply {
    pub(crate) code: u8,
    pub(crate) out: String,
    pub(crate) error: String,
}

impl Reply {
    pub(crate) fn good(out: impl Into<String>) -> Self {
        Self { code: 0, out: out.into(), error: String::new() }
    }

    pub(crate) fn bad(error: impl Into<String>) -> Self {
        Self { code: BAD_INPUT, out: String::new(), error: error.into() }
    }
}

/// One line for each problem, under the name of what it is about.
pub(crate) fn sentences(name: &str, problems: &[Problem]) -> String {
    problems.iter().map(|problem| format!("{name}: {problem}\n")).collect()
}

/// An empty line, and one that stands out.
pub(crate) fn heading(words: &str) -> String {
    let style = Style::new().bold();
    format!("\n{style}{words}{style:#}\n")
}

/// Lines that fit into a terminal, indented unless that leaves too little room. A word that is too long has a line of its own.
pub(crate) fn wrapped(text: &str, indent: usize) -> String {
    let lines = netsplit_texts::wrapped(text, WIDTH.saturating_sub(indent).max(30));
    lines.iter().map(|line| " ".repeat(indent) + line).collect::<Vec<_>>().join("\n") + "\n"
}

/// Rows of cells in aligned columns; the last one is wrapped.
pub(crate) fn table(rows: &[Vec<String>]) -> String {
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let width =
        |column: usize| rows.iter().filter_map(|row| row.get(column)).map(|cell| cell.chars().count()).max();
    let widths: Vec<usize> = (0..columns).map(|column| width(column).unwrap_or(0)).collect();
    let start = widths.iter().rev().skip(1).map(|width| width + 2).sum::<usize>() + 2;
    let line = |row: &Vec<String>| {
        let cell = |(column, cell): (usize, &String)| {
            let width = widths[column];
            let is_last = column + 1 == columns;
            if is_last { format!("  {}", wrapped(cell, start).trim()) } else { format!("  {cell:<width$}") }
        };
        row.iter().enumerate().map(cell).collect::<String>().trim_end().to_owned() + "\n"
    };
    rows.iter().map(line).collect()
}
