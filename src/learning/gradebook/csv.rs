//! The rows of a class's table, and files that are safe for spreadsheets and importers.

use std::borrow::Cow;

use netsplit_files::csv;
pub(crate) use netsplit_files::csv::SEPARATORS;

/// A spreadsheet evaluates a cell that begins with one of these (OWASP, “CSV Injection”).
const FORMULA: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

/// A [`csv::Record`] whose cells the class can keep.
pub(crate) struct Record<'t> {
    pub(crate) line: usize,
    pub(crate) text: &'t str,
    pub(crate) cells: Vec<String>,
    pub(crate) may_join_rows: bool,
    pub(crate) has_line_end: bool,
}

pub(crate) fn records(text: &str, separator: char) -> impl Iterator<Item = Record<'_>> {
    csv::records(text, separator).map(move |record| Record {
        may_join_rows: record.may_join_rows(separator),
        has_line_end: record.has_line_end,
        line: record.line,
        text: record.text,
        cells: record.cells.into_iter().map(Cow::into_owned).collect(),
    })
}

/// A file for spreadsheets and importers. Excel reads it as UTF-8 only if it has a byte order mark.
///
/// `is_verbatim` takes a cell's row and column. It exempts the lecturer's own text from [`without_formulas`] where an
/// importer would store the apostrophe.
pub(crate) fn file(
    rows: &[Vec<String>],
    separator: char,
    is_verbatim: &dyn Fn(usize, usize) -> bool,
) -> String {
    let mut text = "\u{feff}".to_owned();
    for (row, cells) in rows.iter().enumerate() {
        let guarded = |(column, cell): (usize, &String)| {
            without_escapes(&if is_verbatim(row, column) { cell.clone() } else { without_formulas(cell) })
        };
        text += &(csv::record(cells.iter().enumerate().map(guarded), separator) + "\r\n");
    }
    text
}

/// Puts an apostrophe before anything that could begin a formula. A spreadsheet that splits the file at the wrong separator
/// ignores the quotes, so a cell can also begin after any separator or line break inside this one.
pub(crate) fn without_formulas(cell: &str) -> String {
    // Moodle writes a dash for “nothing”, and reads it back.
    if cell == "-" {
        return cell.to_owned();
    }
    let (mut text, mut may_begin) = (String::new(), true);
    for letter in cell.chars() {
        if may_begin && FORMULA.contains(&letter) {
            text.push('\'');
        }
        text.push(letter);
        may_begin = SEPARATORS.contains(&letter)
            || matches!(letter, '\r' | '\n')
            || may_begin && (letter.is_whitespace() || letter == '"');
    }
    text
}

/// Moodle's reader takes a backslash before a quote as an escape, and would then join two rows.
pub(crate) fn without_escapes(text: &str) -> String {
    let padding = if text.ends_with('\\') { " " } else { "" };
    text.replace("\\\"", "\\ \"") + padding
}
