//! Exports that are easy to misread. A model wrote those in `exports/`, with invented names. Ana's token solves the assignment,
//! and Bo's doesn't.

use super::*;
use crate::Site;
use Status::{NoToken, NotSolved, Solved};

fn open(names: &[&str]) -> Vec<Document> {
    let one = |name: &&str| {
        let path = format!("{}/tests/exports/{name}", env!("CARGO_MANIFEST_DIR"));
        crate::files::documents(name, &std::fs::read(path).expect("the sample exists"))
    };
    names.iter().flat_map(one).collect()
}

fn sample(names: &[&str]) -> Graded {
    grade(&open(names))
}

fn edited(name: &str, from: &str, to: &str) -> Document {
    let text = open(&[name]).remove(0).text.expect("it is text");
    assert!(text.contains(from), "{name} has no “{from}”");
    document(name, &text.replace(from, to))
}

fn titled(column: &str) -> Options {
    Options { column: column.to_owned(), ..Options::default() }
}

#[test]
fn canvas_is_recognised_whatever_its_question_and_language() {
    let plain = out_of_one(&open(&["canvas-plain.csv"]));
    assert_eq!(plain.statuses(), [("Ana Kovač", Solved), ("Ola Lind", NoToken)]);
    assert!(plain.file.ends_with("Ana Kovač,71,s71,,A,1\r\n") && plain.warnings.is_empty());
    let example = edited("canvas-plain.csv", "Paste your token", &format!("Such as {}", token("Kim", BAD)));
    let unknown_attempt = edited("canvas-spanish.csv", "entregado,intento", "inlämnad,försök");
    for other in [
        open(&["canvas-question-names-netsplit.csv"]),
        open(&["canvas-spanish.csv"]),
        vec![example],
        vec![unknown_attempt],
    ] {
        let other = out_of_one(&other);
        assert_eq!((&other.file, &other.rows, other.warnings.len()), (&plain.file, &plain.rows, 0));
    }
}

#[test]
fn canvas_gets_the_assignments_points_and_keeps_its_grades() {
    let documents = open(&["canvas-plain.csv", "canvas-gradebook.csv"]);
    for title in ["Lab 2", "lab  2", "Lab 2 (412)"] {
        let graded = grade_with(&documents, &titled(title));
        assert!(
            graded
                .file
                .ends_with("Lab 2 (412)\r\nPoints Possible,,,,,20.00\r\n\"Kovač, Ana\",71,s71,ana,A,20\r\n")
        );
        assert_eq!(graded.rows.iter().map(Row::final_grade).collect::<Vec<_>>(), ["20", "15.00", "EX"]);
        assert!(graded.warnings.is_empty());
    }
}

#[test]
fn the_points_come_from_the_export_or_the_lecturer_and_are_never_guessed() {
    assert_eq!(sample(&["moodle-quiz-german.csv"]).column("Netsplit"), "10");
    for (documents, title) in [
        (vec![edited("moodle-quiz-german.csv", "Bewertung/10,00", "Bewertung")], ""),
        (vec![edited("moodle-plain.csv", "10.00", "")], ""),
        (open(&["canvas-plain.csv"]), ""),
        (open(&["canvas-plain.csv"]), "Lab 2"),
        (open(&["canvas-plain.csv", "canvas-gradebook.csv"]), "Lab 3"),
    ] {
        let graded = grade_with(&documents, &titled(title));
        assert!(graded.rows[0].status == Solved && graded.rows.iter().all(|row| row.grade.is_none()));
        assert_eq!(graded.warnings[0], crate::texts::POINTS_ARE_MISSING);
        let given = grade_with(&documents, &Options { points: Some(20.0), ..titled(title) });
        assert_eq!(given.rows[0].grade, Some(20.0));
    }
}

#[test]
fn an_assignment_that_is_not_found_once_in_canvas_is_announced() {
    let warning =
        |documents: &[Document], title: &str| grade_with(documents, &titled(title)).warnings.join(" ");
    assert!(warning(&open(&["canvas-plain.csv"]), "Lab 2").contains("Add the gradebook’s export"));
    assert!(
        warning(&open(&["canvas-plain.csv", "canvas-gradebook.csv"]), "Lab 3").contains("propose a new one")
    );
    let twice = [
        open(&["canvas-plain.csv"]).remove(0),
        edited("canvas-gradebook.csv", "Current Score", "Lab 2 (500)"),
    ];
    assert!(warning(&twice, "Lab 2").contains("“Lab 2 (412)”, “Lab 2 (500)”"));
    assert_eq!(grade_with(&twice, &titled("Lab 2")).cells().len(), 2);
}

#[test]
fn a_name_like_canvas_does_not_make_a_class_one_student() {
    let canvas = out_of_one(&open(&["cs_425_2026_fall.zip"]));
    assert_eq!((canvas.column("ID"), canvas.column("Netsplit")), (" 71 72".into(), "1 1 0".into()));
    let loose = sample(&["loose.zip"]);
    assert_eq!((loose.site, loose.statuses()), (Site::None, vec![("Ana Kovač", Solved), ("Bo", NotSolved)]));
    assert!(loose.warnings[0].contains("can’t tell whether Canvas named these files"));
}

#[test]
fn several_uploads_are_one_students_once_the_gradebook_or_the_lecturer_confirms_canvas() {
    let files = [
        document("s.zip/kovačana_71_901_token.txt", &token("Ana", GOOD)),
        document("s.zip/kovačana_71_902_essay.txt", "An essay"),
        document("s.zip/dahlbo_72_903_work.zip/kovačana_71_text.html", &token("Bo", BAD)),
    ];
    assert_eq!((grade(&files).site, grade(&files).rows.len()), (Site::None, 3));
    let chosen = grade_as(&files, Some(Site::Canvas), &Options::default());
    assert_eq!(chosen.statuses(), [("kovačana", Solved), ("dahlbo", NotSolved)]);
    let listed = grade(&[&files[..], &open(&["canvas-gradebook.csv"])].concat());
    assert_eq!(listed.statuses(), [("Kovač, Ana", Solved), ("Dahl, Bo", NotSolved), ("Lind, Ola", NoToken)]);
}

#[test]
fn moodle_keeps_the_lecturers_grades_and_comments() {
    let graded = sample(&["moodle-own-marks.csv"]);
    assert_eq!(graded.column("Grade"), "8.00 6.00");
    assert_eq!(
        graded.column("Feedback comments"),
        "Good, -2 for being late Partial credit:\n- right idea\n- wrong quorum"
    );
    assert_eq!(graded.rows[0].remarks, "The existing grade 8.00 is kept, although the token gives 10.");
}

#[test]
fn grading_again_changes_nothing_unless_a_result_has_changed() {
    let once = sample(&["moodle-plain.csv"]).file.replace("Raft &lt;2>.", "Raft &lt;2>. Well done!");
    assert_eq!(grade(&[document("a.csv", &once)]).file, once);
    let resubmitted = [document("a.csv", &once.replace(&token("Bo", BOS_RUN), &token("Bo", GOOD)))];
    assert_eq!(grade(&resubmitted).column("Grade"), "10 0 ");
    let replaced = grade_with(&resubmitted, &Options { replaces_grades: true, ..Options::default() });
    assert_eq!(replaced.column("Grade"), "10 10 ");
    assert!(
        replaced.rows[1].remarks.contains("0 is replaced with 10")
            && replaced.rows[1].remarks.contains("Well done!")
    );
}

#[test]
fn a_graded_table_keeps_the_grades_and_columns_that_the_lecturer_added() {
    let text = "Name,Token,Netsplit,Netsplit result,Netsplit details,Netsplit remarks,Name in token,Explanation,Notes\n\
        Ola,,0.5,No token,,,,,-2 for being late,ask again\n";
    let graded = grade(&[document("a.csv", text)]);
    assert_eq!(graded.cells()[1][..5], ["Ola", "", "'-2 for being late", "ask again", "0.5"]);
    assert!(graded.warnings[0].starts_with("In the column “Notes”, an apostrophe"));
}

#[test]
fn a_groups_members_share_its_grade() {
    let folder =
        |name: &str| document(&format!("a.zip/{name}_assignsubmission_file/a.txt"), &token("Ana", GOOD));
    let renamed = |group: &str| edited("moodle-groups.csv", "Team Red", group);
    for documents in [
        open(&["moodle-groups.csv", "moodle-groups.zip"]),
        vec![renamed("Team Red"), folder("Team Red-Ana Kovač_17"), folder("Team Red-Bo Dahl_18")],
        vec![renamed("Équipe 1/2"), folder("E\u{301}quipe 12_17")],
        vec![renamed("Default group"), folder("Default group")],
    ] {
        let graded = grade(&documents);
        assert_eq!((graded.column("Grade"), graded.warnings.len()), ("10 10".into(), 0));
        assert!(graded.rows.iter().all(|row| row.remarks.is_empty()), "{:?}", graded.rows);
    }
    assert_eq!(grade(&[renamed("Team Red"), folder("A_17")]).column("Grade"), " ");
}

#[test]
fn anonymous_and_decomposed_folders_find_their_participants() {
    for zip in ["moodle-anonymous.zip", "moodle-decomposed.zip"] {
        let graded = sample(&["moodle-files.csv", zip]);
        assert_eq!((graded.column("Grade"), graded.warnings.len()), ("10 0".into(), 0));
    }
}

#[test]
fn a_mail_joins_the_participant_with_its_address() {
    let mail = document("late.eml", &format!("From: Bo <BO@example.edu>\n\n{}", token("Bo", GOOD)));
    assert_eq!(grade(&[open(&["moodle-files.csv"]).remove(0), mail]).column("Grade"), " 10");
}

#[test]
fn a_forms_attempts_are_joined_by_the_students_own_address() {
    for form in ["forms-with-section.xlsx", "forms-anonymous.xlsx", "forms-german.xlsx"] {
        let graded = sample(&[form]);
        assert_eq!(
            (graded.site, graded.rows.len(), graded.rows[0].status),
            (Site::Table, 1, Solved),
            "{form}"
        );
        assert_eq!((&*graded.cells()[1][1], graded.warnings.len()), ("2026-10-06 09:00:00", 0), "{form}");
    }
    let tutor = sample(&["forms-tutor.csv"]);
    assert_eq!(tutor.statuses(), [("Ana Kovač", Solved), ("Bo Dahl", NotSolved)]);
    assert!(tutor.warnings[0].contains("“Your tutor”"));
    let shared = grade(&[edited("forms-tutor.csv", "Your tutor", "Email")]);
    assert!(shared.rows[0].remarks.contains("different names: Ana Kovač, Bo Dahl."));
}

#[test]
fn the_newest_attempt_counts_in_every_known_language_or_else_a_remark_says_so() {
    let dates = |new: &str, old: &str| {
        let text = edited("moodle-quiz-german.csv", "6. Oktober 2026", new).text.expect("it is text");
        grade(&[document("a.csv", &text.replace("5. Oktober 2026", old))]).rows.remove(0)
    };
    for [new, old] in [
        ["6. Oktober 2026", "5. Oktober 2026"],
        ["mar. 1 décembre 2026", "lun. 30 novembre 2026"],
        ["1 de enero de 2027", "31 de diciembre de 2026"],
        ["01.11.2026", "31.10.2026"],
    ] {
        let row = dates(new, old);
        assert_eq!((row.status, &*row.remarks), (Solved, "Attempt 2 of 2 counts (the last)."), "{new}");
    }
    assert!(dates("6 ottobre 2026", "5 ottobre 2026").remarks.contains("no number or time"));
}

#[test]
fn a_worksheet_in_an_unknown_language_is_filled_in_once_the_lecturer_confirms_it() {
    let documents = open(&["moodle-italian.csv"]);
    assert!(grade(&documents).warnings[0].contains("export it in English"));
    let chosen = grade_as(&documents, Some(Site::MoodleWorksheet), &Options::default());
    assert_eq!((chosen.column("Valutazione"), chosen.warnings.len()), ("10".into(), 0));
    assert!(chosen.column("Commenti di feedback").starts_with("Netsplit: Solved."));
}

#[test]
fn a_worksheet_survives_full_width_brackets_capitals_and_a_nul() {
    let plain = sample(&["moodle-plain.csv"]).file;
    for [from, to] in [
        [" (grade)", "（grade）"],
        ["Identifier", "IDENTIFIER"],
        [",Grade,", ",grade,"],
        ["Bo Dahl", "Bo\0 Dahl"],
    ] {
        let text = edited("moodle-plain.csv", from, to).text.expect("it is text");
        assert_eq!(grade(&crate::files::documents("a.csv", text.as_bytes())).file, plain, "{to}");
    }
}

#[test]
fn a_quiz_without_addresses_and_a_draft_are_announced() {
    let quiz = out_of_one(&open(&["moodle-quiz-no-email.csv"]));
    assert!(quiz.warnings.len() == 1 && quiz.warnings[0].contains("no email address or id"));
    assert!(sample(&["moodle-draft.csv"]).rows[0].remarks.contains("“Draft (not submitted)”"));
}

#[test]
fn an_oversized_upload_affects_only_its_own_student() {
    for zip in ["one-large-project.zip", "long-docx.zip"] {
        let graded = sample(&["moodle-files.csv", zip]);
        assert_eq!(graded.statuses(), [("Ana Kovač", Solved), ("Bo Dahl", NoToken)]);
        assert!(graded.rows[1].details.contains("too large"), "{}", graded.rows[1].details);
    }
}

#[test]
fn a_copied_token_hides_no_student() {
    let copied = token("Kim", GOOD);
    let files = grade(&[document("kim.txt", &copied), document("jo.txt", &copied)]);
    assert_eq!((files.rows.len(), files.rows[1].same_token_as), (2, Some(0)));
    assert!(grade(&[document("", &format!("{copied}\n{copied}"))]).warnings[0].contains("more than once"));
}
