//! Moodle's grading worksheet: its columns, and the participants to whom a folder in the zip of submissions belongs.

use super::table::Table;
use super::{is_number, titles};
use crate::csv::Record;

/// The titles that Moodle's importer looks for, letter by letter.
const ENGLISH_TITLES: [&str; 4] = ["Identifier", "Grade", "Last modified (grade)", "Feedback comments"];

/// The columns that grading reads or fills.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Worksheet {
    identifier: usize,
    pub(crate) grade: usize,
    /// It is missing if the assignment is graded on a scale.
    pub(crate) maximum: Option<usize>,
    pub(crate) feedback: Option<usize>,
}

impl Worksheet {
    pub(super) fn by_titles(table: &Table, rows: &[Record<'_>]) -> Option<Self> {
        table.column(titles::GRADED_AT)?;
        let sheet = Self {
            identifier: table.column(titles::IDENTIFIER)?,
            grade: table.column(titles::GRADE)?,
            maximum: table.column(titles::MAXIMUM),
            feedback: table.column(titles::FEEDBACK),
        };
        rows.iter().any(|row| sheet.identifier(&row.cells).is_some()).then_some(sheet)
    }

    /// For other languages. The identifier is first, the maximum follows the grade, and the comments follow “Last modified
    /// (grade)”, whose brackets repeat the grade's title.
    pub(super) fn by_layout(table: &Table, rows: &[Record<'_>]) -> Option<Self> {
        let (graded_at, grade) = table.titles.iter().enumerate().find_map(|(column, title)| {
            let inside = title.strip_suffix(')')?.rsplit_once('(')?.1;
            Some((column, table.titles[..column].iter().position(|title| title == inside)?))
        })?;
        let is_points = |cell: &String| cell.split(['.', ',']).all(is_number);
        let has_maximum = rows.iter().any(|row| row.cells.get(grade + 1).is_some_and(is_points));
        let last = table.earlier_results().map_or(table.titles.len(), |results| results.saturating_sub(1));
        let sheet = Self {
            identifier: 0,
            grade,
            maximum: has_maximum.then_some(grade + 1),
            feedback: Some(graded_at + 1).filter(|column| *column < last),
        };
        rows.iter().any(|row| sheet.identifier(&row.cells).is_some()).then_some(sheet)
    }

    /// The word and the number in “Participant 17”.
    pub(crate) fn identifier(self, cells: &[String]) -> Option<(&str, &str)> {
        let cell = cells.get(self.identifier)?.trim();
        let (word, number) = cell.split_at(cell.find(|c: char| c.is_ascii_digit())?);
        (!word.is_empty() && is_number(number)).then_some((word, number))
    }
}

/// Undoes what a spreadsheet or an input method has done to the case or the brackets of a title that Moodle needs.
pub(crate) fn as_moodle_spells(title: &str) -> &str {
    let normal = titles::normal(title);
    ENGLISH_TITLES.into_iter().find(|own| own.to_lowercase() == normal).unwrap_or(title)
}

/// A row of the worksheet.
pub(crate) struct Participant<'r> {
    /// Such as “Participant” and “17”.
    pub(crate) identifier: (&'r str, &'r str),
    /// Empty if the submissions are anonymous.
    pub(crate) name: String,
    /// Empty unless students submit in groups.
    pub(crate) group: &'r str,
}

/// The indices of the participants who submitted a folder: a group's members, one participant, or none that can be told.
pub(crate) fn submitters(number: &str, name: &str, all: &[Participant<'_>]) -> Vec<usize> {
    let those = |is_one: &dyn Fn(&Participant<'_>) -> bool| -> Vec<usize> {
        (0..all.len()).filter(|index| is_one(&all[*index])).collect()
    };
    let group_by =
        |form: fn(&str) -> String| those(&|one| !one.group.is_empty() && form(one.group) == form(name));
    let mut members = group_by(in_file_name);
    if members.is_empty() && name.contains(is_accent) {
        members = group_by(unaccented_part);
    }
    match members.first() {
        Some(first) if members.iter().all(|member| all[*member].group == all[*first].group) => members,
        Some(_) => Vec::new(),
        None => those(&|one| one.identifier.1 == number && one.is_called(name)),
    }
}

impl Participant<'_> {
    /// Groups are numbered separately from participants, so a folder's number alone proves nothing. Its name may have more or
    /// fewer letters than the worksheet's, because it may have a prefix, or may have been transliterated.
    fn is_called(&self, folder: &str) -> bool {
        let [word, own, other] = [self.identifier.0, &self.name, folder].map(ascii_letters);
        // Older versions give each member of a group a folder `Group-Full name`.
        let may_be_own =
            self.group.is_empty() || unaccented_part(folder).starts_with(&unaccented_part(self.group));
        let is_anonymous =
            titles::PARTICIPANT.contains(&&*other) || !word.is_empty() && other.ends_with(&word);
        is_anonymous
            || is_subsequence(&own, &other) && (may_be_own || !own.is_empty())
            || is_subsequence(&other, &own) && self.group.is_empty()
    }
}

/// A name without the characters that Moodle removes or replaces when it names a folder.
fn in_file_name(name: &str) -> String {
    name.replace(|c: char| c.is_whitespace() || "_&<>\"`|':\\/*?".contains(c), "")
}

/// Leaves out every accented letter, whether it is one character or, as on macOS, a letter and a combining accent.
fn unaccented_part(name: &str) -> String {
    let name = in_file_name(name);
    let is_plain = |(at, letter): &(usize, char)| letter.is_ascii() && !name[at + 1..].starts_with(is_accent);
    name.char_indices().filter(is_plain).map(|(_, letter)| letter).collect()
}

fn is_accent(letter: char) -> bool {
    ('\u{300}'..='\u{36F}').contains(&letter)
}

fn ascii_letters(name: &str) -> String {
    name.to_ascii_lowercase().replace(|c: char| !c.is_ascii_alphabetic(), "")
}

fn is_subsequence(part: &str, whole: &str) -> bool {
    let mut rest = whole.chars();
    part.chars().all(|letter| rest.any(|other| other == letter))
}
