//! The three rules of `lib.rs`, on random classes with misleading file names and questions.

use proptest::collection::vec;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use super::*;
use crate::Site;

const MAXIMUM: f64 = 20.0;
const NAMES: [&str; 5] = ["Kim Aho", "Ana Kovač", "Bo Dahl", "李 明", "Jo O’Neil"];
/// File names without an extension. Each student gets a different number in place of `#`.
const FILE_NAMES: [&str; 9] = [
    "submissions",
    "cs_425_2026_fall",
    "lab_2_2026#_answer",
    "hw_3_10#_x",
    "kim_7#_2026_lab",
    "week_1_assignsubmission_file",
    "netsplit: answers",
    ".answer",
    "Grades-Lab 2",
];
const QUESTIONS: [&str; 14] = [
    "Paste your token",
    "Netsplit: paste your token",
    "Your token (it begins with netsplit:)",
    "Paste it, as in netsplit:2:Name:3.abc:12345678:",
    "Name, email; id\tsection\nand \"token\"",
    "8812: Token",
    "Email",
    "Name",
    "Student ID",
    "Section",
    "SIS ID",
    "Feedback comments",
    "Netsplit",
    "Netsplit result",
];

#[derive(Clone, Copy, Debug, PartialEq)]
enum Export {
    Worksheet,
    WorksheetAndZip,
    CanvasQuiz,
    CanvasZip,
    MoodleQuiz,
    Form,
    Folder,
}

#[derive(Clone, Debug)]
struct Person {
    name: &'static str,
    /// Each attempt's run, the oldest first. `None` is an answer without a token.
    attempts: Vec<Option<&'static str>>,
    file_name: &'static str,
    entered_grade: &'static str,
    comment: String,
}

#[derive(Clone, Debug)]
struct Course {
    export: Export,
    people: Vec<Person>,
    file_name: &'static str,
    question: &'static str,
    /// The sort key of each column.
    column_order: Vec<u8>,
    separator: char,
    is_newest_first: bool,
    replaces_grades: bool,
}

fn person() -> impl Strategy<Value = Person> {
    let attempts = vec(select(vec![Some(GOOD), Some(BAD), None]), 1..4);
    let grades = select(vec!["", "", "0.00", "20.00", "7,50", "EX", "-1"]);
    let comments = "(Netsplit: (Solved\\. )?)?[a=+@,;<\" \n\\\\-]{0,8}";
    (select(&NAMES[..]), attempts, select(&FILE_NAMES[..]), grades, comments).prop_map(
        |(name, attempts, file_name, entered_grade, comment)| Person {
            name,
            attempts,
            file_name,
            entered_grade,
            comment,
        },
    )
}

fn course() -> impl Strategy<Value = Course> {
    use Export::{CanvasQuiz, CanvasZip, Folder, Form, MoodleQuiz, Worksheet, WorksheetAndZip};
    let export = select(vec![Worksheet, WorksheetAndZip, CanvasQuiz, CanvasZip, MoodleQuiz, Form, Folder]);
    let layout = (vec(any::<u8>(), 10), select(&csv::SEPARATORS[..]), any::<bool>());
    (export, vec(person(), 2..8), select(&FILE_NAMES[..]), select(&QUESTIONS[..]), layout, any::<bool>())
        .prop_map(
            |(
                export,
                people,
                file_name,
                question,
                (column_order, separator, is_newest_first),
                replaces_grades,
            )| Course {
                export,
                people,
                file_name,
                question,
                column_order,
                separator,
                is_newest_first,
                replaces_grades,
            },
        )
}

impl Person {
    /// Namesakes with the same run have the same token, as if one had copied it.
    fn answer(&self, run: Option<&str>) -> String {
        run.map_or_else(|| "I ran out of time".to_owned(), |run| token(self.name, run))
    }

    fn counted_run(&self) -> Option<&'static str> {
        self.attempts.iter().rev().find_map(|run| *run)
    }
}

impl Course {
    /// Each person with an id.
    fn people(&self) -> impl Iterator<Item = (usize, &Person)> {
        (71..).zip(&self.people)
    }

    fn site(&self) -> Site {
        match self.export {
            Export::Worksheet | Export::WorksheetAndZip => Site::MoodleWorksheet,
            Export::CanvasQuiz | Export::CanvasZip => Site::Canvas,
            Export::MoodleQuiz => Site::MoodleQuiz,
            Export::Form => Site::Table,
            Export::Folder => Site::None,
        }
    }

    /// The id or email address that identifies this person's row.
    fn identity(&self, id: usize) -> String {
        if self.site() == Site::Canvas { id.to_string() } else { format!("s{id}@uni.example") }
    }

    /// `rows` has a line for each row, with `|` between its cells.
    fn table(&self, header: &str, rows: impl Iterator<Item = String>) -> Document {
        let line = |row: String| {
            let mut cells: Vec<(&u8, &str)> = self.column_order.iter().zip(row.split('|')).collect();
            cells.sort_by_key(|(key, _)| **key);
            netsplit_files::csv::record(cells.into_iter().map(|(_, cell)| cell), self.separator) + "\r\n"
        };
        let text: String = [header.to_owned()].into_iter().chain(rows).map(line).collect();
        document(&format!("{}.csv", self.file_name.replace('#', "0")), &text)
    }

    /// A row for each attempt. `cells` takes the person's id and name, and the attempt's number.
    fn attempts(&self, header: &str, cells: impl Fn(usize, &str, usize) -> String) -> Document {
        let mut rows = Vec::new();
        for (id, one) in self.people() {
            rows.extend(
                (1..)
                    .zip(&one.attempts)
                    .map(|(number, run)| cells(id, one.name, number) + "|" + &one.answer(*run)),
            );
        }
        if self.is_newest_first {
            rows.reverse();
        }
        self.table(header, rows.into_iter())
    }

    /// A file for each person. `path` takes the person's id and name, and the file's own name.
    fn files(&self, path: impl Fn(usize, &str, &str) -> String) -> Vec<Document> {
        let file = |(id, one): (usize, &Person)| {
            let own = format!("{}.{id}.txt", one.file_name.replace('#', &id.to_string()));
            let name = format!("{}.zip/{}", self.file_name.replace('#', "0"), path(id, one.name, &own));
            document(&name, &one.answer(one.counted_run()))
        };
        self.people().map(file).collect()
    }

    fn worksheet(&self) -> Document {
        let row = |(id, one): (usize, &Person)| {
            let text =
                if self.export == Export::Worksheet { one.answer(one.counted_run()) } else { String::new() };
            let Person { name, entered_grade, comment, .. } = one;
            format!("Participant {id}|{name}|s{id}@uni.example|{entered_grade}|20.00|{text}|-|{comment}")
        };
        let header = "Identifier|Full name|Email address|Grade|Maximum grade|Online text|Last modified (grade)|Feedback comments";
        self.table(header, self.people().map(row))
    }

    fn gradebook(&self) -> Document {
        let rows = self.people().map(|(id, one)| format!("{}|{id}|A|3|{}", one.name, one.entered_grade));
        self.table(
            "Student|ID|Section|Lab 1 (411)|Lab 2 (412)",
            ["Points Possible|||5|20.00".to_owned()].into_iter().chain(rows),
        )
    }

    fn documents(&self) -> Vec<Document> {
        let question = self.question;
        match self.export {
            Export::Worksheet => vec![self.worksheet()],
            Export::WorksheetAndZip => {
                let files = self.files(|id, name, own| format!("{name}_{id}_assignsubmission_file/{own}"));
                [files, vec![self.worksheet()]].concat()
            }
            Export::CanvasQuiz => {
                let header = format!("name|id|section|attempt|8812: {question}");
                vec![
                    self.attempts(&header, |id, name, number| format!("{name}|{id}|A|{number}")),
                    self.gradebook(),
                ]
            }
            Export::CanvasZip => {
                let files = self.files(|id, name, own| {
                    format!("{}_{id}_9{id}_{own}", name.to_lowercase().replace(' ', ""))
                });
                [vec![self.gradebook()], files].concat()
            }
            Export::MoodleQuiz => vec![self.attempts(
                "First name|Last name|Email address|State|Started on|Grade/20.00|Question 1|Response 1",
                |id, name, day| {
                    format!(
                        "{}|s{id}@uni.example|Finished|{day} May 2026|-|{question}",
                        name.replace(' ', "|")
                    )
                },
            )],
            Export::Form => vec![self.attempts(
                &format!("ID|Start time|Your email|Name|Section|Your tutor|{question}"),
                |id, name, day| {
                    format!("{id}{day}|2026-05-0{day}|s{id}@uni.example|{name}|A|tutor@uni.example")
                },
            )],
            Export::Folder => self.files(|_, _, own| own.to_owned()),
        }
    }

    fn graded(&self, chosen: Option<Site>) -> Graded {
        let options = Options {
            column: "Lab 2".to_owned(),
            replaces_grades: self.replaces_grades,
            ..Options::default()
        };
        grade_as(&self.documents(), chosen, &options)
    }

    fn row<'g>(&self, graded: &'g Graded, id: usize) -> &'g Row {
        let rows: Vec<&Row> = graded.rows.iter().filter(|row| row.identity == self.identity(id)).collect();
        assert_eq!(rows.len(), 1, "student {id} in {:?}", graded.rows);
        rows[0]
    }
}

fn status(person: &Person) -> Status {
    person
        .counted_run()
        .map_or(Status::NoToken, |run| if run == GOOD { Status::Solved } else { Status::NotSolved })
}

/// The cell of the site's file under a title, in the row that has this identity. `None` if the row is left out.
fn imported(graded: &Graded, identity: &str, title: &str) -> Option<String> {
    let cells = graded.cells();
    let column = cells[0].iter().position(|own| own == title).expect("the file has this column");
    let mut rows = cells.iter().filter(|row| row.iter().any(|cell| cell == identity));
    let row = rows.next()?;
    assert!(rows.next().is_none(), "{identity} has two rows");
    Some(row[column].clone())
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: scaled(1_000),
        rng_seed: RngSeed::Fixed(1),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn every_student_is_accounted_for_exactly_once(course in course()) {
        let graded = course.graded(None);
        prop_assert_eq!(graded.rows.len(), course.people.len());
        for (index, (id, person)) in course.people().enumerate() {
            let row = if course.export == Export::Folder { &graded.rows[index] } else { course.row(&graded, id) };
            prop_assert_eq!(row.status, status(person));
        }
        prop_assert_eq!(csv::SEPARATORS.map(|one| csv::records(&graded.report, one).count()).into_iter().min().unwrap(), 1 + course.people.len());
    }

    #[test]
    #[ignore = "slow"]
    fn nothing_that_the_lecturer_entered_changes_without_a_remark(
        course in course().prop_filter("it has the lecturer's entries", |course| course.site() <= Site::Canvas),
    ) {
        let graded = course.graded(None);
        let is_canvas = course.site() == Site::Canvas;
        for (id, person) in course.people() {
            let (identity, remarks) = (course.identity(id), &course.row(&graded, id).remarks);
            let earned = person.counted_run().map(|run| if run == GOOD { MAXIMUM } else { 0.0 });
            let entered = person.entered_grade;
            let sent = imported(&graded, &identity, if is_canvas { "Lab 2 (412)" } else { "Grade" });
            prop_assert!(!is_canvas || sent.as_deref() != Some(""), "an empty cell deletes a grade in Canvas");
            let stored = sent.unwrap_or_else(|| entered.to_owned());
            if entered.is_empty() || course.replaces_grades && earned.is_some() {
                prop_assert_eq!(stored.parse().ok(), earned);
            }
            let is_same = stored == entered || entered.parse::<f64>().is_ok_and(|entered| stored.parse() == Ok(entered));
            if !entered.is_empty() && !is_same {
                prop_assert!(course.replaces_grades && remarks.contains(&format!("{entered} is replaced")), "{}", remarks);
            }
            if !is_canvas && !person.comment.trim().is_empty() {
                let is_same = imported(&graded, &identity, "Feedback comments").as_ref() == Some(&person.comment);
                let may_change = person.comment.starts_with("Netsplit: Solved.") || person.comment.contains('\\');
                prop_assert!(is_same || may_change && remarks.contains("comment"), "{}", graded.file);
            }
        }
    }

    #[test]
    #[ignore = "slow"]
    fn the_kind_of_export_is_named_and_can_be_chosen(course in course(), chosen in select(&Site::ALL[..])) {
        let automatic = course.graded(None);
        prop_assert_eq!(automatic.recognition.starts_with("Netsplit recognised"), automatic.site < Site::Table || automatic.recognition.contains("Moodle assignment"));
        if course.export != Export::Folder {
            prop_assert_eq!(automatic.site, course.site());
            prop_assert!(automatic.recognition.contains(course.site().words()));
            prop_assert_eq!(&course.graded(Some(course.site())).file, &automatic.file);
        }
        let graded = course.graded(Some(chosen));
        let is_refused = graded.warnings.iter().any(|warning| warning.starts_with("This can’t be read as"));
        prop_assert_eq!(graded.recognition == crate::texts::chosen(chosen.words()), !is_refused);
        prop_assert!(is_refused || graded.site == chosen || chosen == Site::MoodleWorksheet && graded.site == Site::None);
    }
}
