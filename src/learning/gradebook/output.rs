//! Writes the grades as a file for the course site, and as a report with every student.
//!
//! The importers' rules come from the source of Moodle and Canvas, and not from a running site:
//!
//! | importer | rule | consequence |
//! |---|---|---|
//! | Moodle's worksheet, in its `importgradeslib.php` | It needs `Identifier`, `Grade` and `Last modified (grade)` in the uploader's language, and ignores other columns | Rows go back with their header, in which only the case and brackets of these English titles are restored, and the results are extra columns |
//! | | It reads text in `Grade` as 0, and skips an empty grade or one above the maximum | A grade is a number with a decimal point, or stays as it was |
//! | | A feedback comment is HTML, and an empty one deletes the stored comment. Any comment that differs is stored | The comment is escaped, and the lecturer's own goes back without the formula guard |
//! | Moodle's CSV reader, `csvlib.class.php` | Every row must have the same number of cells, and a backslash escapes a quote | Rows are padded, and a backslash is never followed by a quote |
//! | Moodle's gradebook, in its `load_data.php` | One unknown or blank user aborts the import | The file has one row per student, and only students from the export who have a grade |
//! | Canvas, `gradebook_importer.rb` | The header must begin with `Student,ID`, and have `SIS Login ID` if it has `SIS User ID`. Every column after `Section` is an assignment | The file has a fixed header and one column of grades. Results are in the report |
//! | | An empty cell replaces the stored grade | Students without a new grade are left out |
//! | | It finds an assignment by the id in its title, or else by the exact title, and ignores `Points Possible` for an existing one | The title and the points are copied from the gradebook's export |
//!
//! Quotes don't protect a cell if a spreadsheet splits the file at the wrong separator. So an apostrophe goes before `=`, `+`, `-` and
//! `@` at the start of a cell, and after any separator or line break inside it. A lone `-` stays, because Moodle uses it for “nothing”.

use crate::class::Student;
use crate::entered::number;
use crate::grades::{Gradebook, Row};
use crate::sites::moodle::as_moodle_spells;
use crate::sites::table::Table;
use crate::sites::{Key, Site};
use crate::{csv, texts};

/// Canvas requires these titles in this order, and takes every further column as an assignment.
const CANVAS: [&str; 5] = ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"];

impl<'a> Gradebook<'a> {
    /// The grades in the form that [`crate::Class::site`] imports. Without such a site, it is the report.
    pub fn file(&self) -> String {
        match self.class.site() {
            Site::Canvas => self.for_canvas(),
            Site::MoodleWorksheet => self.for_worksheet(),
            // Moodle's import forms expect commas unless the lecturer changes them.
            Site::MoodleQuiz => {
                csv::file(&self.table(&|one, row| self.is_sent(one, row)), ',', &|_, _| false)
            }
            Site::Table | Site::None => self.report(),
        }
    }

    /// Every student's row as it was exported, with the grade, the result and the explanation.
    pub fn report(&self) -> String {
        // A file with semicolons came from a spreadsheet that expects them.
        let has_semicolons = self.main_table().is_some_and(|table| table.separator == ';');
        csv::file(&self.table(&|_, _| true), if has_semicolons { ';' } else { ',' }, &|_, _| false)
    }

    /// Moodle's gradebook refuses a whole file for one unknown student, so the site's file has only students from the site.
    pub(crate) fn is_importable(&self, student: &Student) -> bool {
        match self.class.site() {
            Site::Canvas => matches!(student.key, Some(Key::Canvas(_))),
            Site::MoodleWorksheet | Site::MoodleQuiz => {
                student.key.is_some() && self.own_row(student, None).is_some()
            }
            Site::Table | Site::None => true,
        }
    }

    /// Whether a gradebook's import gets this row. An empty cell would delete the grade that the gradebook has, and a copy of
    /// that grade would undo any change since the export.
    fn is_sent(&self, student: &Student, row: &Row) -> bool {
        let is_unchanged = row.kept_grade.is_some() && self.class.site() == Site::Canvas;
        self.is_importable(student) && !row.final_grade().is_empty() && !is_unchanged
    }

    fn main_table(&self) -> Option<&'a Table> {
        let site = self.class.site();
        self.class.tables.iter().rfind(|table| table.site == site)
    }

    /// The student's row in the site's export: the one with this token, or else the last. In a worksheet it is always the
    /// last, which has the lecturer's latest entries.
    pub(crate) fn own_row<'s>(
        &'s self,
        student: &'s Student,
        token: Option<usize>,
    ) -> Option<(&'s Table, &'s [String])> {
        let site = self.class.site();
        let token = token.filter(|_| site != Site::MoodleWorksheet);
        let latest = || student.entries.iter().rev();
        let with_token = latest().filter(|entry| token.is_some_and(|token| entry.tokens.contains(&token)));
        with_token
            .chain(latest())
            .filter_map(|entry| self.class.row(entry))
            .find(|(table, _)| table.site == site)
    }

    fn for_canvas(&self) -> String {
        let owned =
            |cells: [&str; 5], last: String| cells.map(str::to_owned).into_iter().chain([last]).collect();
        let (title, maximum) = match &self.assignments[..] {
            [assignment] => (assignment.title, assignment.points_possible.to_owned()),
            _ => (self.options.title(), self.points.map(|points| points.to_string()).unwrap_or_default()),
        };
        let mut rows: Vec<Vec<String>> =
            vec![owned(CANVAS, title.to_owned()), owned(["Points Possible", "", "", "", ""], maximum)];
        // Of several assignments with one title, Canvas would pick any.
        let students = self.class.students.iter().zip(&self.rows).filter(|_| self.assignments.len() < 2);
        for (student, row) in students.filter(|(student, row)| self.is_sent(student, row)) {
            let Some(Key::Canvas(id)) = &student.key else { continue };
            let own: Vec<[&str; 3]> =
                self.class.rows(student).map(|(table, cells)| table.canvas_cells(cells)).collect();
            // A quiz's export has fewer of these than the gradebook's.
            let [sis_id, login, section] = [0, 1, 2].map(|at| {
                own.iter().map(|cells| cells[at]).rfind(|cell| !cell.is_empty()).unwrap_or_default()
            });
            rows.push(owned([&row.name, id, sis_id, login, section], row.final_grade()));
        }
        // Canvas finds the assignment by its title.
        csv::file(&rows, ',', &|row, _| row == 0)
    }

    /// Moodle skips an empty grade here, so every participant has a row.
    fn for_worksheet(&self) -> String {
        let mut rows = self.table(&|student, _| self.is_importable(student));
        for title in &mut rows[0] {
            *title = as_moodle_spells(title).to_owned();
        }
        let (columns, sheet) = (self.copied_columns(), self.main_table().and_then(|table| table.worksheet));
        let is_imported = |column: &usize| {
            sheet.is_some_and(|sheet| [Some(sheet.grade), sheet.feedback].contains(&Some(*column)))
        };
        csv::file(&rows, ',', &|_, column| columns.get(column).is_some_and(is_imported))
    }

    /// The main table's columns, without those that an earlier grading added and this one adds again.
    fn copied_columns(&self) -> Vec<usize> {
        let Some(table) = self.main_table() else { return vec![0, 1] };
        let results = table.earlier_results().map_or(0..0, |first| first..first + texts::COLUMNS.len());
        let grades = table.earlier_grades(self.options.title());
        (0..table.header.len())
            .filter(|column| !results.contains(column) && Some(*column) != grades)
            .collect()
    }

    /// The header, and each included student's row with the results added.
    fn table(&self, is_included: &dyn Fn(&Student, &Row) -> bool) -> Vec<Vec<String>> {
        let plain = [texts::NAME, texts::IDENTITY].map(str::to_owned);
        let header = self.main_table().map_or(&plain[..], |table| &table.header);
        let columns = self.copied_columns();
        let copied = |cells: &[String]| -> Vec<String> {
            columns.iter().map(|column| cells.get(*column).cloned().unwrap_or_default()).collect()
        };
        let mut rows = vec![copied(header)];
        rows[0].extend([self.options.title()].into_iter().chain(texts::COLUMNS).map(str::to_owned));
        for (student, row) in
            self.class.students.iter().zip(&self.rows).filter(|(one, row)| is_included(one, row))
        {
            let mut cells = copied(&match self.own_row(student, row.token) {
                Some((table, cells)) => rearranged(&filled_in(table, cells, row), &table.header, header),
                None => vec![row.name.clone(), row.identity.clone()],
            });
            cells.extend([row.final_grade(), row.status.words().to_owned()]);
            cells.extend([&row.details, &row.remarks, &row.typed_name, &row.explanation].map(String::clone));
            rows.push(cells);
        }
        rows
    }
}

/// A worksheet's row with its new grade and its new comment, if it has them.
fn filled_in(table: &Table, cells: &[String], row: &Row) -> Vec<String> {
    let mut cells = cells.to_vec();
    cells.resize(table.header.len(), String::new());
    let Some(sheet) = table.worksheet else { return cells };
    if sheet.maximum.is_some()
        && row.grade.is_some()
        && row.kept_grade.is_none()
        && number(&cells[sheet.grade]) != row.grade
    {
        cells[sheet.grade] = row.final_grade();
    }
    if let Some((column, comment)) = sheet.feedback.zip(row.comment.clone()) {
        cells[column] = comment;
    }
    cells
}

/// Puts the cells of one export under the titles of another, which may have other columns.
fn rearranged(cells: &[String], from: &[String], to: &[String]) -> Vec<String> {
    let cell = |(column, title): (usize, &String)| {
        let own = if from.get(column) == Some(title) {
            Some(column)
        } else {
            from.iter().position(|own| own == title)
        };
        own.and_then(|column| cells.get(column)).cloned().unwrap_or_default()
    };
    to.iter().enumerate().map(cell).collect()
}
