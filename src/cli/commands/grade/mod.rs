//! `netsplit grade`: grades the submissions to an assignment, and prints a row for each token.
//!
//! Rows without a token and files that can't be used are listed on the standard error, and the rest is still graded.

mod gradebook;
pub(crate) mod options;

use netsplit_gradebook::assignment::Assignment;
use netsplit_gradebook::assignment::marks::{Marker, csv};
use netsplit_gradebook::lines::Submissions;

use self::options::GradeOptions;
use crate::input::{ReadFile, missing};
use crate::reply::{BAD_INPUT, Reply};

pub(crate) fn grade(options: &GradeOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let task = &options.task;
    let link = if task.contains("#/task/") { None } else { read(task)? };
    let marker = Assignment::read(link.as_deref().unwrap_or(task)).and_then(Marker::new);
    let (mut marker, mut marks) = (marker.map_err(|why| format!("the assignment: {why}\n"))?, Vec::new());
    if options.gradebook {
        return gradebook::gradebook(marker, options);
    }
    let (mut code, mut error) = (0, String::new());
    for file in &options.answers {
        let text = read(file).and_then(|text| text.ok_or_else(|| missing(file, "")));
        match text.and_then(|text| Submissions::read(&text).map_err(|why| format!("{file}: {why}\n"))) {
            Ok(Submissions { tokens, ungraded }) => {
                marks.extend(tokens.iter().map(|token| marker.mark(token)));
                error.extend(ungraded.iter().map(|why| format!("{file}: {why}\n")));
            }
            Err(why) => {
                code = BAD_INPUT;
                error.push_str(&why);
            }
        }
    }
    let out = if marks.is_empty() { String::new() } else { csv(&marks) };
    Ok(Reply { code, out, error })
}

#[cfg(test)]
mod tests {
    use netsplit_gradebook::assignment::Assignment;
    use netsplit_gradebook::assignment::token::Token;

    use crate::tests::{netsplit, with_files};

    /// Students may have submitted these already, so their grades must never change.
    #[test]
    fn tokens_of_the_first_form_keep_their_grades() {
        let files = [
            ("task.txt", include_str!("fixtures/old-task.txt")),
            ("answers.txt", include_str!("fixtures/old-answers.txt")),
        ];
        let reply = with_files(&["mark", "task.txt", "answers.txt"], &files);
        assert_eq!(
            reply.out.lines().collect::<Vec<_>>(),
            include_str!("fixtures/old-marks.csv").lines().collect::<Vec<_>>()
        );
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
