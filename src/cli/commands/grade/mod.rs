//! `netsplit grade`: grades the submissions to an assignment, and prints a row for each token.
//!
//! Rows without a token and files that can't be used are listed on the standard error, and the rest is still graded.

mod gradebook;
mod marking;
pub(crate) mod options;

use netsplit_gradebook::assignment::marks::{Mark, csv};
use netsplit_gradebook::assignment::{Assignment, code_in};
use netsplit_gradebook::lines::Submissions;

use self::marking::Marking;
use self::options::GradeOptions;
use crate::Watcher;
use crate::input::{ReadFile, missing};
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
    for file in &options.answers {
        let text = read(file).and_then(|text| text.ok_or_else(|| missing(file, "")));
        match text.and_then(|text| Submissions::read(&text).map_err(|why| format!("{file}: {why}\n"))) {
            Ok(Submissions { tokens, ungraded }) => {
                all.extend(tokens);
                error.extend(ungraded.iter().map(|why| format!("{file}: {why}\n")));
            }
            Err(why) => {
                code = BAD_INPUT;
                error.push_str(&why);
            }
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
    use netsplit_gradebook::assignment::Assignment;
    use netsplit_gradebook::assignment::exercises::solution_link;
    use netsplit_gradebook::assignment::token::Token;
    use netsplit_scenario::link::open;

    use crate::tests::{netsplit, with_files};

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
