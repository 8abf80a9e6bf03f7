//! Finds what the lecturer has already entered in the course site, and decides what stays. Every change gets a remark.

use crate::class::{Class, Student};
use crate::grades::{Gradebook, Row, Status};
use crate::sites::Site;
use crate::sites::table::Table;
use crate::{csv, texts};

/// A column of Canvas's gradebook.
pub(crate) struct CanvasAssignment<'a> {
    /// With the assignment's id, as in “Lab 2 (412)”.
    pub(crate) title: &'a str,
    pub(crate) points_possible: &'a str,
}

/// The assignments with this title in the latest gradebook that has any.
pub(crate) fn canvas_assignments<'a>(class: &'a Class, title: &str) -> Vec<CanvasAssignment<'a>> {
    let in_table = |table: &'a Table| -> Vec<CanvasAssignment<'a>> {
        let assignment = |column: usize| CanvasAssignment {
            title: &table.header[column],
            points_possible: table.points_possible.get(column).map_or("", String::as_str),
        };
        table.canvas_assignments(title).into_iter().map(assignment).collect()
    };
    let tables = class.tables.iter().rev().filter(|_| class.site() == Site::Canvas);
    tables.map(in_table).find(|found| !found.is_empty()).unwrap_or_default()
}

/// The maximum grade in Canvas's gradebook, or in Moodle's worksheet or quiz.
pub(crate) fn maximum(class: &Class, assignments: &[CanvasAssignment<'_>]) -> Option<f64> {
    let maximum = match (class.site(), assignments) {
        (Site::Canvas, [assignment]) => number(assignment.points_possible),
        (Site::MoodleWorksheet, _) => {
            let mut rows = class.students.iter().flat_map(|student| class.rows(student).rev());
            rows.find_map(|(table, cells)| number(cells.get(table.worksheet?.maximum?)?))
        }
        (Site::MoodleQuiz, _) => class.tables.iter().rev().find_map(|table| number(table.quiz_maximum()?)),
        _ => None,
    };
    maximum.filter(|maximum| maximum.is_finite() && *maximum > 0.0)
}

/// Whether a course site compares the grades with a maximum of its own. Grades on a scale are never written.
pub(crate) fn site_has_maximum(class: &Class) -> bool {
    match class.site() {
        Site::Canvas | Site::MoodleQuiz => true,
        Site::MoodleWorksheet => {
            class.tables.iter().any(|table| table.worksheet.is_some_and(|sheet| sheet.maximum.is_some()))
        }
        Site::Table | Site::None => false,
    }
}

/// A grade with a decimal point or a decimal comma. Of several separators, the last is the decimal one.
pub(crate) fn number(cell: &str) -> Option<f64> {
    let (whole, fraction) = cell.trim().rsplit_once(['.', ',']).unwrap_or((cell.trim(), ""));
    format!("{}.{fraction}", whole.replace(['.', ',', ' ', '\u{A0}'], "")).parse().ok()
}

/// Compares a student's result with the grade and the comment that the export has.
pub(crate) fn reconcile(book: &Gradebook<'_>, student: &Student, row: &mut Row) {
    // Exports round grades to two decimals.
    let is_equal =
        |entered: &str, grade: f64| number(entered).is_some_and(|own| (own - grade).abs() < 0.005_1);
    match (entered_grade(book, student), row.grade) {
        (None, _) => {}
        (Some(entered), None) => {
            row.kept_grade = Some(entered.to_owned());
            row.remark(&texts::grade_is_kept(entered));
        }
        (Some(entered), Some(grade)) if is_equal(entered, grade) => row.grade = number(entered),
        (Some(entered), Some(grade)) if book.options.replaces_grades => {
            row.has_other_grade = true;
            row.remark(&texts::grade_is_replaced(entered, grade));
        }
        (Some(entered), Some(grade)) => {
            (row.kept_grade, row.has_other_grade) = (Some(entered.to_owned()), true);
            row.remark(&texts::other_grade_is_kept(entered, grade));
        }
    }
    let feedback = book
        .own_row(student, None)
        .and_then(|(table, cells)| Some(cells.get(table.worksheet?.feedback?).map_or("", String::as_str)));
    if let Some(entered) = feedback {
        reconcile_comment(entered, row);
    }
}

/// The latest grade that an export has for this student and this assignment.
fn entered_grade<'s>(book: &'s Gradebook<'_>, student: &'s Student) -> Option<&'s str> {
    let site = book.class.site();
    let column = |table: &Table| match (site, &book.assignments[..]) {
        // Grades on a scale are never written, so they can't be changed.
        (Site::MoodleWorksheet, _) => {
            table.worksheet.filter(|sheet| sheet.maximum.is_some()).map(|sheet| sheet.grade)
        }
        (Site::Canvas, [assignment]) => table.canvas_assignments(assignment.title).first().copied(),
        (Site::Canvas, _) => None,
        _ => table.earlier_grades(book.options.title()),
    };
    let mut grades =
        book.class.rows(student).filter_map(|(table, cells)| Some(cells.get(column(table)?)?.trim()));
    grades.rfind(|grade| !matches!(*grade, "" | "-"))
}

/// The result becomes the feedback comment, unless the lecturer has written one or has given another grade.
fn reconcile_comment(entered: &str, row: &mut Row) {
    let opening = |status: Status| format!("Netsplit: {}.", status.words());
    // Moodle shows it as HTML, and a student chooses the names of sites.
    let details = html_escape::encode_text_minimal(&row.details);
    let comment = csv::without_escapes(&csv::without_formulas(&format!("{} {details}", opening(row.status))));
    // The lecturer may have added to a comment that is still right.
    let is_outdated = Status::ALL.into_iter().any(|status| entered.starts_with(&opening(status)))
        && !entered.starts_with(comment.trim_end());
    // The lecturer may have opened the wrong link, which is nothing to tell the student.
    let has_result = !matches!(row.status, Status::NoToken | Status::WrongAssignment);
    if has_result && row.kept_grade.is_none() && (entered.trim().is_empty() || is_outdated) {
        row.comment = Some(comment);
        if is_outdated {
            row.remark(&texts::comment_is_replaced(entered));
        }
    } else if csv::without_escapes(entered) != entered {
        row.remark(texts::BACKSLASH_IN_COMMENT);
    }
}
