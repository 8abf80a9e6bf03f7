//! Decides which site exported a table. A title that any form could have, such as “ID” or “Section”, is never enough.

use super::moodle::Worksheet;
use super::table::Table;
use super::titles::{self, Titles};
use super::{Site, is_number};
use crate::csv::Record;
use crate::texts;

/// The site that the lecturer has chosen if the table has the columns for it, or else the site that the table shows.
pub(super) fn site(table: &Table, rows: &[Record<'_>], chosen: Option<Site>) -> Site {
    let fits = |site: &Site| match site {
        Site::MoodleWorksheet => {
            Worksheet::by_titles(table, rows).or_else(|| Worksheet::by_layout(table, rows)).is_some()
        }
        Site::Canvas => has_ids(table, rows),
        Site::MoodleQuiz | Site::Table => true,
        Site::None => false,
    };
    chosen.filter(fits).unwrap_or_else(|| recognised(table, rows))
}

fn recognised(table: &Table, rows: &[Record<'_>]) -> Site {
    let has = |titles: Titles| table.column(titles).is_some();
    let has_points = rows.iter().any(|row| is_points_row(&row.cells));
    if Worksheet::by_titles(table, rows).is_some() {
        Site::MoodleWorksheet
    } else if has(titles::FORM_TIME) {
        Site::Table
    } else if has_ids(table, rows)
        && (has(titles::ONLY_IN_CANVAS) || has_points || has(titles::SECTION) && has_canvas_question(table))
    {
        Site::Canvas
    } else if has(titles::FIRST_NAME) && has(titles::LAST_NAME) && has(titles::STATUS) && has_responses(table)
    {
        Site::MoodleQuiz
    } else {
        Site::Table
    }
}

/// Advice for a table that resembles a site's export, but wasn't recognised as one.
pub(crate) fn doubt(table: &Table, rows: &[Record<'_>]) -> Option<&'static str> {
    let has = |titles: Titles| table.column(titles).is_some();
    if table.site != Site::Table || has(titles::FORM_TIME) {
        None
    } else if Worksheet::by_layout(table, rows).is_some() {
        Some(texts::PERHAPS_WORKSHEET)
    } else if has_ids(table, rows) && (has(titles::SECTION) || has_canvas_question(table)) {
        Some(texts::PERHAPS_CANVAS_TABLE)
    } else {
        has_responses(table).then_some(texts::PERHAPS_QUIZ)
    }
}

/// Canvas's gradebook has each assignment's maximum in this row.
pub(super) fn is_points_row(cells: &[String]) -> bool {
    cells.iter().any(|cell| cell.trim().eq_ignore_ascii_case("Points Possible"))
}

fn has_ids(table: &Table, rows: &[Record<'_>]) -> bool {
    rows.iter().any(|row| is_number(table.cell(&row.cells, titles::ID)))
}

/// Such as “8812: Paste your token”. A form's questions have smaller numbers.
fn has_canvas_question(table: &Table) -> bool {
    let mut numbers = table.header.iter().filter_map(|title| title.split_once(':'));
    numbers.any(|(number, _)| is_number(number) && number.len() > 2)
}

/// Such as “Response 1”.
fn has_responses(table: &Table) -> bool {
    table.titles.iter().any(|title| {
        title.ends_with(|c: char| c.is_ascii_digit())
            && titles::RESPONSE.contains(&titles::without_number(title))
    })
}
