//! `netsplit grade`: grades the submissions to an assignment, and prints a row for each token.
//!
//! Rows without a token and files that can't be used are listed on the standard error, and the rest is still graded.

mod gradebook;
mod marking;
pub(crate) mod options;
mod submissions;

use netsplit_gradebook::assignment::marks::{Mark, csv};
use netsplit_gradebook::assignment::token::Token;
use netsplit_gradebook::assignment::{Assignment, code_in};
use netsplit_gradebook::files::remark_on_name;
use netsplit_gradebook::lines::Submissions;

use self::marking::Marking;
use self::options::GradeOptions;
use crate::Watcher;
use crate::input::ReadFile;
use crate::reply::{BAD_INPUT, Reply};

pub(crate) fn grade(
    options: &GradeOptions,
    read: ReadFile<'_>,
    watcher: Watcher<'_>,
) -> Result<Reply, String> {
    let task = &options.task;
    let link = if code_in(task).is_some() { None } else { read(task)? };
    let link = link.as_deref().unwrap_or(task);
    let refuse = |why| format!("the assignment: {why}\n");
    let assignment = Assignment::read(link).map_err(refuse)?;
    let mut error = assignment.remark().map(|remark| format!("{remark}\n")).unwrap_or_default();
    let marking = Marking::new(assignment, options.threads).map_err(refuse)?;
    if options.gradebook {
        let reply = gradebook::gradebook(marking, options, watcher)?;
        return Ok(Reply { error: error + &reply.error, ..reply });
    }
    let (mut code, mut all) = (0, Vec::new());
    for name in &options.answers {
        if !add_tokens(name, &mut all, &mut error) {
            code = BAD_INPUT;
        }
    }
    let is_exercise = matches!(marking, Marking::Solutions { .. });
    let mut marks = marking.marks(&all, watcher)?;
    for mark in &marks {
        error.extend(mark.remarks_on_newer_tests().map(|remark| format!("{}: {remark}\n", mark.name)));
    }
    if let Some(root) = site_root(link).filter(|_| is_exercise) {
        marks.iter_mut().for_each(|mark| complete_addresses(mark, root));
    }
    let out = if marks.is_empty() { String::new() } else { csv(&marks) };
    Ok(Reply { code, out, error })
}

/// Adds the tokens in a file or a folder, and a line for each thing in it that can't be graded. Returns whether every file had a token.
fn add_tokens(name: &str, all: &mut Vec<Token>, error: &mut String) -> bool {
    let documents = submissions::documents(name).and_then(|found| {
        if found.is_empty() { Err(format!("{name}: this folder is empty\n")) } else { Ok(found) }
    });
    let Ok(documents) = documents.inspect_err(|why| error.push_str(why)) else { return false };
    let mut is_usable = true;
    for document in &documents {
        let found = Submissions::in_document(document);
        is_usable &= found.is_ok();
        let Submissions { tokens, ungraded } =
            found.unwrap_or_else(|why| Submissions { tokens: Vec::new(), ungraded: vec![why] });
        all.extend(tokens);
        // A student may have chosen the file's name.
        let path = submissions::full_path(name, document).replace(char::is_control, " ");
        let remark = remark_on_name(&document.name).filter(|_| !ungraded.is_empty());
        error.extend(ungraded.iter().map(String::as_str).chain(remark).map(|why| format!("{path}: {why}\n")));
    }
    is_usable
}

/// The address of the site that an assignment's link leads to, unless it would need quotes in CSV.
fn site_root(link: &str) -> Option<&str> {
    let page = link.split_once('#')?.0.split_whitespace().last()?;
    let end = page.rfind("exercises/").max(page.rfind("lab/"))?;
    Some(&page[..end]).filter(|root| root.starts_with(char::is_alphabetic) && !root.contains([',', ';', '"']))
}

fn complete_addresses(mark: &mut Mark, root: &str) {
    let failing_run = mark.tested.as_mut().map(|tested| &mut tested.failing_run);
    for address in failing_run.into_iter().chain([&mut mark.link]).filter(|address| !address.is_empty()) {
        address.insert_str(0, root);
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering};

    use netsplit_gradebook::assignment::Assignment;
    use netsplit_gradebook::assignment::exercises::solution_link;
    use netsplit_gradebook::assignment::token::Token;
    use netsplit_scenario::link::open;

    use crate::reply::Reply;
    use crate::tests::{netsplit, perform};

    /// Runs the command on real files, in a temporary folder that the reply doesn't mention.
    fn with_files(words: &[&str], files: &[(&str, &str)]) -> Reply {
        static FOLDERS: AtomicUsize = AtomicUsize::new(0);
        let number = FOLDERS.fetch_add(1, Ordering::Relaxed);
        let folder = std::env::temp_dir().join(format!("netsplit-grade-{}-{number}", std::process::id()));
        std::fs::create_dir_all(&folder).expect("a folder");
        for (name, text) in files {
            std::fs::write(folder.join(name), text).expect("a file");
        }
        let prefix = folder.join("").display().to_string();
        let is_file = |word: &str| word.ends_with(".txt") || word.ends_with(".csv");
        let word = |word: &&str| if is_file(word) { format!("{prefix}{word}") } else { (*word).to_owned() };
        let reply = perform(&words.iter().map(word).collect::<Vec<_>>(), &crate::read_file);
        std::fs::remove_dir_all(&folder).expect("it was there");
        Reply { error: reply.error.replace(&prefix, ""), ..reply }
    }

    #[test]
    fn a_zip_or_a_workbook_is_graded_without_gradebook() {
        let task = include_str!("../../../learning/gradebook/tests/exports/task.txt").trim();
        for export in ["cs_425_2026_fall.zip", "moodle-anonymous.zip", "forms-german.xlsx"] {
            let path = format!("{}/../learning/gradebook/tests/exports/{export}", env!("CARGO_MANIFEST_DIR"));
            let reply = netsplit(&["grade", task, &path]);
            assert!(reply.code == 0 && reply.out.contains("\n\"Ana Kovač\",1,3,"), "{export}: {reply:?}");
            assert!(
                reply.out.contains("\n\"Bo\",0,1,") && !reply.error.contains("no token"),
                "{export}: {reply:?}"
            );
        }
    }

    /// Students may have submitted these already, so their grades must never change.
    #[test]
    fn tokens_of_the_first_form_keep_their_grades() {
        let files = [
            ("task.txt", include_str!("fixtures/old-task.txt")),
            ("answers.txt", include_str!("fixtures/old-answers.txt")),
        ];
        let reply = with_files(&["mark", "task.txt", "answers.txt"], &files);
        assert!(reply.error.contains("earlier version"), "{}", reply.error);
        // The last column is the run's link, which is written anew.
        let rows = |table: &str| -> Vec<_> {
            let row =
                |line: &str| line.rsplit_once(',').map(|(cells, link)| (cells.to_owned(), open(link).ok()));
            table.lines().map(row).collect()
        };
        assert_eq!(rows(&reply.out), rows(include_str!("fixtures/old-marks.csv")));
    }

    #[test]
    #[ignore = "slow"]
    fn an_exercise_gets_the_same_grades_on_any_number_of_threads() {
        let files = [
            ("task.txt", include_str!("fixtures/exercise-task.txt")),
            ("answers.txt", include_str!("fixtures/exercise-answers.txt")),
        ];
        let grade = |threads| with_files(&["grade", "--threads", threads, "task.txt", "answers.txt"], &files);
        let reply = grade("1");
        assert_eq!((reply.code, &reply), (0, &grade("3")));
        let [_, ana, bo] = reply.out.lines().collect::<Vec<_>>()[..] else { panic!("{}", reply.out) };
        assert!(ana.starts_with("\"Ana\",1,") && bo.starts_with("\"Bo\",0,1,"), "{}", reply.out);
        assert!(ana.contains(",https://your.host/exercises/survive-a-crash/#code="), "{ana}");
        let failing_run = bo.rsplit(',').next().expect("it has columns");
        assert!(failing_run.starts_with("https://your.host/lab/#/lab/3."), "{bo}");
        assert_eq!(netsplit(&["run", failing_run, "--fail-on", "linearizable"]).code, 1);
    }

    #[test]
    #[ignore = "slow"]
    fn a_grade_that_newer_tests_would_lower_gets_a_remark_in_every_form_of_output() {
        let source = "const serve = (kind, run) => node.serve(kind, (r) => (node.id === 'n2' ? run(r) : r.redirect('n2')));
            const values = {};
            serve('write', (r) => { values[r.key] = r.value; r.reply(); });
            serve('read', (r) => r.reply(values[r.key] ?? null));";
        let id = "last-writer-wins";
        let task =
            format!("#/task/{}", Assignment::of_exercise(id).code().replace("exercise.4.", "exercise.3."));
        let token = Token::new("Eze", &solution_link(id, source)).to_string();
        for (flags, row) in [(&[][..], "\n\"Eze\",1,"), (&["--gradebook"], ",1,Solved,")] {
            let reply = with_files(&[&["grade", &task, "eze.txt"], flags].concat(), &[("eze.txt", &token)]);
            assert!(
                reply.out.contains(row) && reply.error.contains("fails tests that were added"),
                "{reply:?}"
            );
        }
    }

    #[test]
    fn a_name_begins_no_formula_after_a_separator() {
        let files = [
            ("task.txt", include_str!("fixtures/old-task.txt")),
            ("answers.txt", "netsplit:1:x%3B%3D1%2B1%3B:3.At5DUgDdHAzMpTRaKCrZbm6n1w:"),
        ];
        let reply = with_files(&["grade", "task.txt", "answers.txt"], &files);
        assert!(reply.out.contains("\n\"x;'=1+1;\","), "{}", reply.out);
    }

    #[test]
    fn marking_reports_what_it_cannot_grade_and_continues() {
        let link = netsplit(&["link", "a.toml"]).out.trim().to_owned();
        let task = format!("#/task/{}", Assignment::new(link.clone()).code());
        let export =
            format!("name,answer\nMina,{}\nJun,I ran out of time\n", Token::new("Mina", &link[..20]));
        let files = [("class.csv", export.as_str()), ("essay.txt", "Dear lecturer")];
        let alone = with_files(&["mark", &task, "class.csv"], &files);
        let jun = "class.csv: line 3 has no token, so it was not graded: “Jun,I ran out of time”\n";
        assert_eq!((alone.code, alone.error.as_str()), (0, jun));
        assert!(alone.out.contains("\n\"Mina\","), "{}", alone.out);
        let all = with_files(&["mark", &task, "essay.txt", "gone.txt", "class.csv"], &files);
        assert_eq!((all.code, &all.out), (64, &alone.out));
        let begins: Vec<&str> = all.error.lines().filter_map(|line| line.split(':').next()).collect();
        assert_eq!(begins, ["essay.txt", "gone.txt", "class.csv"]);
    }
}
