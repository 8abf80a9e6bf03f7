//! An exported table: its header, the site that wrote it, and the meaning of each row's cells.

use std::cmp::Reverse;

use crate::assignment::token::BEGINS;

use super::titles::{self, Titles, normal};
use super::{Key, Site, dates};
use crate::csv::{self, Record, SEPARATORS};

/// How many lines a spreadsheet's user may have put above the header.
const ABOVE: usize = 10;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Table {
    pub(crate) site: Site,
    pub(crate) separator: char,
    pub(crate) header: Vec<String>,
    /// The header in the form of [`titles`].
    titles: Vec<String>,
}

/// The columns of Moodle's grading worksheet that grading reads or fills.
pub(crate) struct Worksheet {
    pub(crate) grade: usize,
    /// It is missing if the assignment is graded on a scale.
    pub(crate) maximum: Option<usize>,
    pub(crate) feedback: Option<usize>,
}

/// The table and its students' rows. `None` if the text has no header.
pub(crate) fn read<'t>(name: &str, text: &'t str) -> Option<(Table, Vec<Record<'t>>)> {
    let is_sheet = [".csv", ".tsv", ".xlsx"].iter().any(|ending| name.to_lowercase().ends_with(ending));
    let candidates = SEPARATORS.iter().flat_map(|separator| {
        let top = csv::records(text, std::slice::from_ref(separator)).take(ABOVE);
        let top = top.take_while(|row| !row.text.to_ascii_lowercase().contains(BEGINS));
        top.map(|row| (Table::new(row.cells, *separator), row.line))
    });
    // A form in another language has no known title, but its first row is still its header.
    let is_header = |(table, line): &(Table, usize)| {
        table.titles.iter().filter(|title| !title.is_empty()).count() > 1
            && (table.known() > 0 || is_sheet && *line == 1 && table.looks_like_titles())
    };
    let (table, line) = candidates
        .filter(is_header)
        .min_by_key(|(table, line)| (Reverse(table.known()), Reverse(table.header.len()), *line))?;
    let separator = SEPARATORS.iter().find(|own| **own == table.separator)?;
    let rows = csv::records(text, std::slice::from_ref(separator));
    let rows = rows.filter(|row| row.line > line && table.is_student(&row.cells)).collect();
    Some((table, rows))
}

impl Table {
    fn new(mut header: Vec<String>, separator: char) -> Self {
        header.truncate(header.iter().rposition(|title| !title.is_empty()).map_or(0, |last| last + 1));
        let titles = header.iter().map(|title| normal(title)).collect();
        let mut table = Self { site: Site::Table, separator, header, titles };
        let has = |all: &[Titles]| all.iter().all(|titles| table.column(titles).is_some());
        table.site = if has(&[titles::IDENTIFIER, titles::GRADE, titles::GRADED_AT]) {
            Site::MoodleWorksheet
        } else if has(&[titles::ID, titles::SECTION]) {
            Site::Canvas
        } else if has(&[titles::FIRST_NAME, titles::LAST_NAME, titles::QUIZ_STATE]) {
            Site::MoodleQuiz
        } else {
            Site::Table
        };
        table
    }

    /// How many kinds of identity it has a column for.
    fn known(&self) -> usize {
        use titles::{ACCOUNT, EMAIL, FIRST_NAME, IDENTIFIER, LAST_NAME, NAME, TIME};
        let kinds = [NAME, FIRST_NAME, LAST_NAME, EMAIL, ACCOUNT, IDENTIFIER, TIME];
        kinds.into_iter().filter(|titles| self.column(titles).is_some()).count()
    }

    /// In a table without a header, the first student's row must not be taken for one.
    fn looks_like_titles(&self) -> bool {
        self.titles.len() > 2
            && !self.titles.iter().any(|title| title.contains('@') || title.starts_with(char::is_numeric))
    }

    fn is_student(&self, cells: &[String]) -> bool {
        let has_text = cells.iter().any(|cell| cell.contains(char::is_alphanumeric));
        // Canvas's gradebook has rows for the points and the posting policy. Joined exports repeat the header.
        let is_setting = self.site == Site::Canvas
            && self.cell(cells, titles::ID).is_empty()
            && matches!(cells[0].trim(), "" | "Points Possible");
        has_text && !is_setting && !cells.starts_with(&self.header)
    }

    fn column(&self, titles: Titles) -> Option<usize> {
        titles.iter().find_map(|title| self.titles.iter().position(|own| own == title))
    }

    fn cell<'c>(&self, cells: &'c [String], titles: Titles) -> &'c str {
        self.column(titles).and_then(|column| cells.get(column)).map_or("", |cell| cell.trim())
    }

    /// Empty if the table has no names.
    pub(crate) fn name(&self, cells: &[String]) -> String {
        match [titles::NAME, titles::FIRST_NAME, titles::LAST_NAME].map(|titles| self.cell(cells, titles)) {
            ["", first, last] => format!("{first} {last}").trim().to_owned(),
            [name, ..] => name.to_owned(),
        }
    }

    /// The student's address. A table with no known title for it may still have one.
    pub(crate) fn email<'c>(&self, cells: &'c [String]) -> Option<&'c str> {
        let is_address = |cell: &&str| cell.contains('@') && cell.contains('.') && !cell.contains([' ', ':']);
        match self.column(titles::EMAIL).or(self.column(titles::ACCOUNT)) {
            Some(column) => Some(cells.get(column)?.trim()).filter(is_address),
            None => cells.iter().map(|cell| cell.trim()).find(is_address),
        }
    }

    pub(crate) fn key(&self, cells: &[String]) -> Option<Key> {
        let key = match self.site {
            Site::MoodleWorksheet => {
                let number =
                    self.cell(cells, titles::IDENTIFIER).trim_start_matches(|c: char| !c.is_ascii_digit());
                Key::moodle(number, &self.name(cells))
            }
            Site::Canvas => Key::Canvas(self.cell(cells, titles::ID).to_owned()),
            // A plain “ID” isn't used, because Microsoft Forms numbers its responses in that column.
            _ => Key::Account(self.email(cells).unwrap_or(self.cell(cells, titles::ACCOUNT)).to_lowercase()),
        };
        key.text().contains(char::is_alphanumeric).then_some(key)
    }

    /// Orders a student's attempts: by their numbers, or else by their times.
    pub(crate) fn order(&self, cells: &[String]) -> Option<[u32; 6]> {
        let number = self.cell(cells, titles::ATTEMPT).parse().ok().map(|number| [0, 0, 0, 0, 0, number]);
        number.or_else(|| dates::sortable(self.cell(cells, titles::TIME)))
    }

    /// The cells in which the student may have pasted a token.
    pub(crate) fn responses<'c>(&self, cells: &'c [String]) -> impl Iterator<Item = &'c str> {
        let is_response = |title: &String| {
            let word = title.trim_end_matches(|c: char| c.is_ascii_digit() || c == ' ');
            !(self.site == Site::MoodleQuiz && titles::NOT_A_RESPONSE.contains(&word)
                || titles::FEEDBACK.contains(&word))
        };
        let cells = cells.iter().enumerate();
        cells
            .filter(move |(column, _)| self.titles.get(*column).is_none_or(is_response))
            .map(|(_, cell)| &**cell)
    }

    pub(crate) fn worksheet(&self) -> Option<Worksheet> {
        let grade = self.column(titles::GRADE).filter(|_| self.site == Site::MoodleWorksheet)?;
        Some(Worksheet {
            grade,
            maximum: self.column(titles::MAXIMUM),
            feedback: self.column(titles::FEEDBACK),
        })
    }

    /// The student's SIS id, SIS login and section.
    pub(crate) fn canvas_cells<'c>(&self, cells: &'c [String]) -> [&'c str; 3] {
        [titles::SIS_ID, titles::SIS_LOGIN, titles::SECTION].map(|titles| self.cell(cells, titles))
    }
}
