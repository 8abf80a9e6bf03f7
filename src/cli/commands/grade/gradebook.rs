//! `netsplit grade --gradebook`: prints the file for the course site, and accounts for every student on the standard error.

use netsplit_gradebook::{Class, Counted, Gradebook, Options, Row};

use super::marking::Marking;
use super::options::GradeOptions;
use super::submissions;
use crate::Watcher;
use crate::reply::{BAD_INPUT, Reply};

pub(super) fn gradebook(
    marking: Marking,
    arguments: &GradeOptions,
    watcher: Watcher<'_>,
) -> Result<Reply, String> {
    let mut documents = Vec::new();
    for name in &arguments.answers {
        documents.extend(submissions::documents(name)?);
    }
    let class = Class::read_as(&documents, arguments.from);
    let marks = marking.marks(class.tokens(), watcher)?;
    let options = Options {
        points: arguments.points,
        counted: if arguments.best { Counted::Best } else { Counted::Last },
        column: arguments.column.clone().unwrap_or_default(),
        replaces_grades: arguments.replace_grades,
    };
    let book = Gradebook::new(&class, &marks, &options).expect("every token has a mark");
    let hint = if arguments.from.is_none() { " Use --from to choose another kind of export." } else { "" };
    let keeps_others = !arguments.replace_grades && book.rows.iter().any(|row| row.has_other_grade);
    let replacing =
        keeps_others.then(|| "Use --replace-grades to replace the existing grades that differ.".to_owned());
    let remarks = book.rows.iter().filter_map(remark).chain(replacing);
    let lines = [class.recognition() + hint].into_iter().chain(remarks).chain(book.warnings());
    let mut error: String = lines.map(|line| line.replace(char::is_control, " ") + "\n").collect();
    if book.rows.is_empty() {
        return Err(error + "No students were found.\n");
    }
    let counts: Vec<String> =
        book.counts().map(|(status, count)| format!("{count} {}", status.words().to_lowercase())).collect();
    error += &format!("Students: {} ({})\n", book.rows.len(), counts.join(", "));
    if book.points.is_none() {
        error += "Use --points to give the points for a solution.\n";
        return Ok(Reply {
            code: BAD_INPUT,
            out: if arguments.report { book.report() } else { String::new() },
            error,
        });
    }
    let code = if class.has_unusable_file() { BAD_INPUT } else { 0 };
    Ok(Reply { code, out: if arguments.report { book.report() } else { book.file() }, error })
}

/// A line about a student whom the lecturer should look at.
fn remark(row: &Row) -> Option<String> {
    let identity = if row.identity.is_empty() { String::new() } else { format!(" ({})", row.identity) };
    let details = if row.status.has_result() { "" } else { &row.details };
    let notes: Vec<&str> = [details, &row.remarks].into_iter().filter(|note| !note.is_empty()).collect();
    let line = format!("{}{identity}: {}. {}", row.name, row.status.words().to_lowercase(), notes.join(" "));
    (!row.status.has_result() || !notes.is_empty()).then(|| line.trim_end().to_owned())
}

#[cfg(test)]
mod tests {
    use crate::reply::Reply;
    use crate::tests::netsplit;

    /// Grades one of the gradebook's sample exports.
    fn grade(flags: &[&str], export: &str) -> Reply {
        let path = format!("{}/../learning/gradebook/tests/exports/{export}", env!("CARGO_MANIFEST_DIR"));
        let task = include_str!("../../../learning/gradebook/tests/exports/task.txt").trim();
        netsplit(&[&["grade", "--gradebook"], flags, &[task, &path]].concat())
    }

    #[test]
    fn the_kind_of_export_is_named_and_can_be_chosen() {
        let recognised = grade(&["--points", "1"], "cs_425_2026_fall.zip");
        assert!(
            recognised.error.contains("Netsplit recognised a Canvas export. Use --from"),
            "{}",
            recognised.error
        );
        assert!(recognised.out.ends_with("kovačana,71,,,,1\r\ndahlbo,72,,,,0\r\n"), "{}", recognised.out);
        let chosen = grade(&["--from", "files"], "cs_425_2026_fall.zip");
        assert!(
            chosen.error.contains("as you chose") && chosen.out.starts_with("\u{feff}Name,"),
            "{}",
            chosen.error
        );
        let impossible = grade(&["--from", "canvas"], "forms-tutor.csv");
        assert!(impossible.code == 64 && impossible.error.contains("can’t be read as a Canvas export"));
        assert!(grade(&["--from", "paper"], "forms-tutor.csv").error.contains("moodle-quiz"));
    }

    #[test]
    fn a_course_site_gets_no_file_without_its_points() {
        let reply = grade(&["--column", "Lab 2"], "canvas-plain.csv");
        assert!(reply.code == 64 && reply.out.is_empty() && reply.error.contains("--points"), "{reply:?}");
    }

    #[test]
    fn existing_grades_are_replaced_only_on_request() {
        let kept = grade(&[], "moodle-own-marks.csv");
        assert!(
            kept.out.contains(",8.00,10.00,") && kept.error.contains("--replace-grades"),
            "{}",
            kept.error
        );
        let replaced = grade(&["--replace-grades"], "moodle-own-marks.csv");
        assert!(replaced.out.contains(",10,10.00,") && replaced.error.contains("8.00 is replaced with 10."));
    }
}
