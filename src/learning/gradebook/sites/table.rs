//! An exported table: its header, and the meaning of each row's cells.

use std::cmp::Reverse;

use super::dates::{self, Readings};
use super::moodle::{Participant, Worksheet};
use super::titles::{self, Titles, normal};
use super::{Key, Site, is_number, recognition};
use crate::assignment::token::BEGINS;
use crate::csv::{self, Record, SEPARATORS};
use crate::texts;
use crate::unwrapping::has_token;

/// How many lines a spreadsheet's user may have put above the header.
const ABOVE: usize = 10;
/// Forms and students enter these words when they have no user name or student number.
const NO_ACCOUNT: [&str; 8] = ["anonymous", "anonym", "anonyme", "anónimo", "n/a", "na", "none", "unknown"];
/// How Moodle's status of an unfinished submission or attempt begins.
const UNFINISHED: [&str; 6] = ["draft", "entwurf", "brouillon", "borrador", "in progress", "never submitted"];

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Table {
    pub(crate) site: Site,
    pub(crate) separator: char,
    pub(crate) header: Vec<String>,
    /// The header in the form of [`titles`].
    pub(super) titles: Vec<String>,
    pub(crate) worksheet: Option<Worksheet>,
    /// The row “Points Possible” of Canvas's gradebook. Other tables have none.
    pub(crate) points_possible: Vec<String>,
    /// The cells of the last row, if it has no line end.
    unended_row: Option<Vec<String>>,
}

/// The table and its students' rows. `None` if the text has no header or no students.
pub(crate) fn read<'t>(name: &str, text: &'t str, chosen: Option<Site>) -> Option<(Table, Vec<Record<'t>>)> {
    let (mut table, line) = header(name, text)?;
    let has_text = |cell: &String| cell.contains(char::is_alphanumeric);
    // Joined exports repeat the header.
    let mut rows: Vec<Record<'_>> = csv::records(text, table.separator)
        .filter(|row| {
            row.line > line && row.cells.iter().any(has_text) && !row.cells.starts_with(&table.header)
        })
        .collect();
    // A letter with the line “Name, Kim” isn't a table.
    if !is_sheet(name) && rows.iter().filter(|row| row.cells.len() > 1).count() * 2 < rows.len() {
        return None;
    }
    table.unended_row = rows.last().filter(|row| !row.has_line_end).map(|row| row.cells.clone());
    table.site = recognition::site(&table, &rows, chosen);
    match table.site {
        Site::MoodleWorksheet => {
            table.worksheet =
                Worksheet::by_titles(&table, &rows).or_else(|| Worksheet::by_layout(&table, &rows));
        }
        Site::Canvas => {
            let points =
                rows.iter().find(|row| table.is_setting(row) && recognition::is_points_row(&row.cells));
            table.points_possible = points.map(|row| row.cells.clone()).unwrap_or_default();
            rows.retain(|row| !table.is_setting(row));
        }
        _ => {}
    }
    // The lecturer may have put notes in a column without a title.
    let width = rows.iter().map(|row| width(&row.cells)).max()?.max(table.header.len());
    table.header.resize(width, String::new());
    table.titles.resize(width, String::new());
    Some((table, rows))
}

pub(super) fn is_sheet(name: &str) -> bool {
    [".csv", ".tsv", ".xlsx"].iter().any(|ending| name.to_lowercase().ends_with(ending))
}

/// The row near the top that is most like a header, and its line.
fn header(name: &str, text: &str) -> Option<(Table, usize)> {
    // A form in another language has no known title, but its first row is still its header. A student's own data isn't a form.
    let may_be_form = is_sheet(name) && (!name.contains('/') || text.contains(BEGINS));
    let mut candidates = Vec::new();
    for separator in &SEPARATORS {
        for row in csv::records(text, *separator).take(ABOVE) {
            let (has_token, table) = (has_token(row.text), Table::new(row.cells, *separator));
            let is_header = match table.known() {
                0 => may_be_form && row.line == 1 && !has_token && table.looks_like_titles(),
                // A question may show a token as an example, but a student's answer begins with it.
                1 if has_token => !table.titles.iter().any(|title| title.starts_with(BEGINS)),
                _ => true,
            };
            if is_header && table.header.iter().filter(|title| !title.is_empty()).count() > 1 {
                candidates.push((table, row.line));
            }
            // A header further down would hide this student.
            if has_token {
                break;
            }
        }
    }
    candidates
        .into_iter()
        .min_by_key(|(table, line)| (Reverse(table.known()), Reverse(table.header.len()), *line))
}

/// Without the empty cells at the end.
fn width(cells: &[String]) -> usize {
    cells.iter().rposition(|cell| !cell.is_empty()).map_or(0, |last| last + 1)
}

fn is_address(cell: &str) -> bool {
    cell.contains('@') && cell.contains('.') && !cell.contains([' ', ':'])
}

impl Table {
    fn new(mut header: Vec<String>, separator: char) -> Self {
        header.truncate(width(&header));
        let titles = header.iter().map(|title| normal(title)).collect();
        Self {
            site: Site::Table,
            separator,
            header,
            titles,
            worksheet: None,
            points_possible: Vec::new(),
            unended_row: None,
        }
    }

    /// Whether a row lacks both its last cells and its line end. Other rows only leave out their empty cells.
    pub(crate) fn may_be_cut_off(&self, cells: &[String]) -> bool {
        cells.len() < width(&self.header) && self.unended_row.as_deref() == Some(cells)
    }

    /// How many kinds of identity it has a column for.
    fn known(&self) -> usize {
        use titles::{ACCOUNT, EMAIL, FIRST_NAME, FORM_TIME, IDENTIFIER, LAST_NAME, NAME, QUIZ_TIME};
        let kinds = [NAME, FIRST_NAME, LAST_NAME, EMAIL, ACCOUNT, IDENTIFIER, FORM_TIME, QUIZ_TIME];
        kinds.into_iter().filter(|titles| self.column(titles).is_some()).count()
    }

    /// In a table without a header, the first student's row must not be taken for one.
    fn looks_like_titles(&self) -> bool {
        self.titles.len() > 2
            && !self.titles.iter().any(|title| title.contains('@') || title.starts_with(char::is_numeric))
    }

    /// Canvas's gradebook has rows for the points and the posting policy.
    fn is_setting(&self, row: &Record<'_>) -> bool {
        self.cell(&row.cells, titles::ID).is_empty()
            && (self.name(&row.cells).is_empty() || recognition::is_points_row(&row.cells))
            && !has_token(row.text)
    }

    fn columns(&self, titles: Titles) -> impl Iterator<Item = usize> {
        titles
            .iter()
            .flat_map(move |title| (0..self.titles.len()).filter(move |at| self.titles[*at] == *title))
    }

    pub(super) fn column(&self, titles: Titles) -> Option<usize> {
        self.columns(titles).next()
    }

    /// The cells under these titles that aren't empty. A token identifies no one, whatever its question is called.
    fn cells<'c>(&self, cells: &'c [String], titles: Titles) -> impl Iterator<Item = &'c str> {
        let all = self.columns(titles).filter_map(move |column| cells.get(column)).map(|cell| cell.trim());
        all.filter(|cell| !cell.is_empty() && !cell.to_ascii_lowercase().contains(BEGINS))
    }

    pub(super) fn cell<'c>(&self, cells: &'c [String], titles: Titles) -> &'c str {
        self.cells(cells, titles).next().unwrap_or_default()
    }

    /// Empty if the table has no names.
    pub(crate) fn name(&self, cells: &[String]) -> String {
        match [titles::NAME, titles::FIRST_NAME, titles::LAST_NAME].map(|titles| self.cell(cells, titles)) {
            ["", first, last] => format!("{first} {last}").trim().to_owned(),
            [name, ..] => name.to_owned(),
        }
    }

    /// The student's address. An address under any other title may be a tutor's or a partner's.
    pub(crate) fn email<'c>(&self, cells: &'c [String]) -> Option<&'c str> {
        self.cells(cells, titles::EMAIL)
            .chain(self.cells(cells, titles::ACCOUNT))
            .find(|cell| is_address(cell))
    }

    /// The title of a column with an address, in a row that has no key.
    pub(crate) fn unknown_address(&self, cells: &[String]) -> Option<&str> {
        let column = cells.iter().position(|cell| is_address(cell.trim()))?;
        self.header.get(column).filter(|_| self.key(cells).is_none()).map(String::as_str)
    }

    pub(crate) fn key(&self, cells: &[String]) -> Option<Key> {
        let is_account = |cell: &&str| {
            cell.contains(char::is_alphanumeric)
                && (!cell.contains(' ') || is_number(&cell.replace(' ', "")))
                && !NO_ACCOUNT.contains(&&*cell.to_lowercase())
        };
        match self.site {
            Site::MoodleWorksheet => Some(Key::Moodle(self.worksheet?.identifier(cells)?.1.to_owned())),
            Site::Canvas => {
                self.cells(cells, titles::ID).find(|id| is_number(id)).map(|id| Key::Canvas(id.to_owned()))
            }
            // A plain “ID” isn't used, because Microsoft Forms numbers its responses in that column.
            _ => {
                let account =
                    self.email(cells).or_else(|| self.cells(cells, titles::ACCOUNT).find(is_account));
                account.map(|account| Key::Account(account.to_lowercase()))
            }
        }
    }

    pub(crate) fn participant<'c>(&self, cells: &'c [String]) -> Option<Participant<'c>> {
        let identifier = self.worksheet?.identifier(cells)?;
        Some(Participant { identifier, name: self.name(cells), group: self.cell(cells, titles::GROUP) })
    }

    /// Each row's place among its student's attempts: its number, or else its time.
    pub(crate) fn orders(&self, rows: &[Record<'_>]) -> Vec<Option<Readings>> {
        let times = dates::column(rows.iter().map(|row| self.times(&row.cells)));
        let order = |(row, time): (&Record<'_>, Option<Readings>)| {
            let number = self.cell(&row.cells, titles::ATTEMPT).parse().ok();
            number.map(|number| [[0, 0, 0, 0, 0, number]; 2]).or(time)
        };
        rows.iter().zip(times).map(order).collect()
    }

    /// The cells that may have an attempt's time.
    fn times<'c>(&self, cells: &'c [String]) -> impl Iterator<Item = &'c str> {
        // Canvas writes its times in one form, in every language.
        let in_utc = cells
            .iter()
            .map(String::as_str)
            .filter(|cell| self.site == Site::Canvas && cell.ends_with(" UTC"));
        self.cells(cells, titles::FORM_TIME).chain(self.cells(cells, titles::QUIZ_TIME)).chain(in_utc)
    }

    /// Moodle's status, if it says that the student hasn't submitted this yet.
    pub(crate) fn unfinished<'c>(&self, cells: &'c [String]) -> Option<&'c str> {
        let status = self.cell(cells, titles::STATUS);
        let is_unfinished = UNFINISHED.iter().any(|word| status.to_lowercase().starts_with(word));
        (is_unfinished && matches!(self.site, Site::MoodleWorksheet | Site::MoodleQuiz)).then_some(status)
    }

    /// The cells in which the student may have pasted a token.
    pub(crate) fn responses<'c>(&self, cells: &'c [String]) -> impl Iterator<Item = &'c str> {
        let is_question = move |title: &String| {
            self.site == Site::MoodleQuiz && titles::NOT_A_RESPONSE.contains(&titles::without_number(title))
        };
        let feedback = self.worksheet.and_then(|sheet| sheet.feedback);
        let cells = cells.iter().enumerate();
        cells
            .filter(move |(column, _)| {
                Some(*column) != feedback && !self.titles.get(*column).is_some_and(is_question)
            })
            .map(|(_, cell)| &**cell)
    }

    /// The number in a Moodle quiz's title “Grade/10.00”.
    pub(crate) fn quiz_maximum(&self) -> Option<&str> {
        let mut halves = self.titles.iter().filter_map(|title| title.split_once('/'));
        halves.find(|(word, _)| titles::GRADE.contains(&word.trim())).map(|(_, maximum)| maximum)
    }

    /// The student's SIS id, SIS login and section.
    pub(crate) fn canvas_cells<'c>(&self, cells: &'c [String]) -> [&'c str; 3] {
        [titles::SIS_ID, titles::SIS_LOGIN, titles::SECTION].map(|titles| self.cell(cells, titles))
    }

    /// The columns of Canvas's gradebook for assignments with this title. The export adds each one's id, as in “Lab 2 (412)”.
    pub(crate) fn canvas_assignments(&self, title: &str) -> Vec<usize> {
        let words = |text: &str| text.to_lowercase().split_whitespace().collect::<Vec<_>>().join(" ");
        let is_it = |column: &usize| {
            let own = &self.header[*column];
            let named =
                own.strip_suffix(')').and_then(|own| own.rsplit_once('(')).filter(|(_, id)| is_number(id));
            let has_points =
                self.points_possible.get(*column).is_some_and(|cell| cell.starts_with(char::is_numeric));
            named.is_some_and(|(name, _)| words(name) == words(title))
                || (named.is_some() || has_points) && words(own) == words(title)
        };
        (0..self.header.len()).filter(|_| self.site == Site::Canvas).filter(is_it).collect()
    }

    /// The first of the [`texts::COLUMNS`] that an earlier grading added.
    pub(crate) fn earlier_results(&self) -> Option<usize> {
        self.header.windows(texts::COLUMNS.len()).rposition(|titles| titles == texts::COLUMNS)
    }

    /// The column of grades that an earlier grading added under this title.
    pub(crate) fn earlier_grades(&self, title: &str) -> Option<usize> {
        self.header[..self.earlier_results()?].iter().rposition(|own| own == title)
    }
}
