//! Splits and writes CSV (RFC 4180). Unlike a general CSV reader, this one never lets a stray quote swallow the rows after it,
//! because each of those rows is a student.

use netsplit_scenario::format::csv::quoted;

pub(crate) const SEPARATORS: [char; 3] = [',', ';', '\t'];
/// A spreadsheet evaluates a cell that begins with one of these (OWASP, “CSV Injection”).
const FORMULA: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];

pub(crate) struct Record<'t> {
    /// The line on which it begins, from 1.
    pub(crate) line: usize,
    /// As it is in the file. A quoted cell may span several lines.
    pub(crate) text: &'t str,
    pub(crate) cells: Vec<String>,
}

/// Splits at any of the separators.
pub(crate) fn records<'t>(text: &'t str, separators: &'t [char]) -> impl Iterator<Item = Record<'t>> {
    let end = if text.contains('\n') { '\n' } else { '\r' };
    let (mut rest, mut next_line) = (text.trim_start_matches('\u{feff}'), 1);
    std::iter::from_fn(move || {
        let (mut length, mut cells) = (0, Vec::new());
        loop {
            let cell = &rest[length..];
            let indent = cell.len() - cell.trim_start_matches(' ').len();
            let quoted = quoted_length(&cell[indent..], separators);
            let skipped = quoted.map_or(0, |quoted| indent + quoted);
            let stop = cell[skipped..].find(|c| c == end || separators.contains(&c)).map(|at| skipped + at);
            cells.push(match quoted {
                Some(_) => cell[indent + 1..skipped - 1].replace("\"\"", "\""),
                None => cell[..stop.unwrap_or(cell.len())].trim().to_owned(),
            });
            length += stop.map_or(cell.len(), |stop| stop + 1);
            if stop.is_none_or(|stop| cell[stop..].starts_with(end)) {
                break;
            }
        }
        let (text, after) = rest.split_at(length);
        let line = next_line;
        (rest, next_line) = (after, line + text.matches(end).count());
        (!text.is_empty()).then_some(Record { line, text, cells })
    })
}

/// The length of the quoted cell that a text begins with. `None` for a stray quote.
fn quoted_length(text: &str, separators: &[char]) -> Option<usize> {
    let mut rest = text.strip_prefix('"')?;
    loop {
        rest = rest.split_once('"')?.1;
        match rest.strip_prefix('"') {
            Some(after) => rest = after,
            None => break,
        }
    }
    let after = rest.trim_start_matches(' ');
    let ends_cell = after.is_empty() || after.starts_with(separators) || after.starts_with(['\r', '\n']);
    ends_cell.then_some(text.len() - rest.len())
}

pub(crate) fn line<'c>(cells: impl IntoIterator<Item = &'c str>, separator: char) -> String {
    let quote = |cell: &str| {
        if cell.contains(SEPARATORS) || cell.contains(['"', '\r', '\n']) || cell != cell.trim() {
            quoted(cell)
        } else {
            cell.to_owned()
        }
    };
    cells.into_iter().map(quote).collect::<Vec<_>>().join(separator.encode_utf8(&mut [0; 4])) + "\r\n"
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
        let cells: Vec<String> = cells.iter().enumerate().map(guarded).collect();
        text += &line(cells.iter().map(String::as_str), separator);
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
