//! Each site's export comes back in the form that its importer requires. `output.rs` has the sources.

use super::*;

fn worksheet() -> String {
    format!(
        "\u{feff}Identifier,\"Full name\",\"Email address\",Status,Grade,\"Maximum grade\",\"Online text\",\"Last modified (grade)\",\"Feedback comments\"\n\
         \"Participant 17\",\"Kim Aho\",aho@uni.example,Submitted,,10.00,\"<p>Mine:</p><p>{}</p>\",-,\n\
         \"Participant 18\",\"Kim Aho\",aho2@uni.example,Submitted,,10.00,{},-,\"See me\"\n\
         \"Participant 19\",\"Ola Lind\",lind@uni.example,\"No submission\",4.00,10.00,,-,\n",
        token("Kim", GOOD),
        token("Kim", BAD)
    )
}

#[test]
fn moodles_worksheet_comes_back_with_grades_and_keeps_what_the_lecturer_entered() {
    let cells = grade(&[document("Grades.csv", &worksheet())]).cells();
    let picked: Vec<_> = cells.iter().map(|row| [0, 4, 7, 8].map(|column| &*row[column])).collect();
    let expected = [
        ["Identifier", "Grade", "Last modified (grade)", "Feedback comments"],
        ["Participant 17", "10", "-", "Netsplit: Solved. Raft &lt;2>."],
        ["Participant 18", "0", "-", "See me"],
        ["Participant 19", "4.00", "-", ""],
    ];
    assert_eq!(picked, expected);
}

#[test]
fn the_details_say_what_was_measured_for_a_missed_goal() {
    let rows = grade(&[document("Grades.csv", &worksheet())]).rows;
    assert_eq!(rows[1].details, "Goal 1 isn’t met – lost writes: 2. Raft <2>.");
}

#[test]
fn a_german_worksheet_with_semicolons_gets_a_decimal_point() {
    let text = format!(
        "ID;Vollständiger Name;Bewertung;Bestwertung;Texteingabe online;Zuletzt geändert (Bewertung)\nTeilnehmer/in17;Jörg;;7,50;{};-\n",
        token("Jörg", GOOD)
    );
    assert_eq!(
        grade(&[document("Bewertungen.csv", &text)]).cells()[1][..3],
        ["Teilnehmer/in17", "Jörg", "7.5"]
    );
}

#[test]
fn grades_that_moodle_would_skip_are_announced() {
    let scale = grade(&[document("a.csv", &worksheet().replace("Maximum grade", "Scale"))]);
    assert!(scale.warnings[0].contains("scale") && scale.cells()[1][4].is_empty());
    let high =
        grade_with(&[document("a.csv", &worksheet())], &Options { points: Some(20.0), ..Options::default() });
    assert_eq!(high.warnings, ["Moodle skips grades above the assignment’s maximum of 10."]);
}

#[test]
fn moodles_files_join_their_rows_by_number_and_name() {
    let files = [
        document("all.zip/Ola Lind_19_assignsubmission_file_/answer.txt", &token("Ola", GOOD)),
        document("all.zip/Team Red_18_assignsubmission_onlinetext_onlinetext.html", &token("Red", GOOD)),
    ];
    assert!(grade(&files).warnings[0].contains("Add the assignment’s grading worksheet"));
    let graded = grade(&[&files[..], &[document("Grades.csv", &worksheet().replace("4.00", ""))]].concat());
    let grades: Vec<_> = graded.cells()[1..].iter().map(|row| format!("{} {}", row[0], row[4])).collect();
    assert_eq!(grades, ["Participant 17 10", "Participant 18 0", "Participant 19 10"]);
    assert!(graded.warnings[0].starts_with("Team Red isn’t in") && graded.report.contains("Team Red"));
}

#[test]
fn moodles_quiz_gets_one_row_for_each_user_and_ignores_the_question() {
    let (good, bad) = (token("Kim", GOOD), token("Kim", BAD));
    let text = format!(
        "\"Last name\",\"First name\",\"Email address\",Status,Started,Grade/10.00,\"Question 1\",\"Response 1\"\n\
         Aho,Kim,aho@uni.example,Finished,\"1 December 2026  9:05 AM\",-,Like {bad},{good}\n\
         Aho,Kim,aho@uni.example,Finished,\"30 November 2026  11:00 PM\",-,Like {bad},{bad}\n\
         Lind,Ola,lind@uni.example,-,-,-,Like {bad},-\n"
    );
    let graded = grade(&[document("responses.csv", &text), document("", &token("Guest", GOOD))]);
    let picked: Vec<_> =
        graded.cells().iter().map(|row| format!("{} {} {}", row[2], row[8], row[9])).collect();
    assert_eq!(picked, ["Email address Netsplit Netsplit result", "aho@uni.example 10 Solved"]);
    assert!(graded.report.contains("lind@uni.example"));
    assert!(graded.warnings[0].starts_with("Guest isn’t in"));
}

#[test]
fn canvas_gets_its_own_header_and_no_other_columns() {
    let (good, bad) = (token("Kim", GOOD), token("Kim", BAD));
    let quiz = format!(
        "name,id,sis_id,section,submitted,attempt,8812: Paste your token,1.0,score\n\
         Kim Aho,71,u71,A,2026-12-02 10:00:00 UTC,2,{good},0.0,0.0\nKim Aho,71,u71,A,2026-12-01 10:00:00 UTC,1,{bad},0.0,0.0\n\
         Kim Aho,72,u72,B,2026-12-01 10:00:00 UTC,1,{bad},0.0,0.0\n"
    );
    let roster = "Student,ID,SIS User ID,SIS Login ID,Section,Lab 1 (5)\n,,,,,Manual Posting\n    Points Possible,,,,,10\n\
        \"Lind, Ola\",73,u73,ola,A,9\n";
    let files = [
        document("quiz.csv", &quiz),
        document("grades.csv", roster),
        document("s.zip/ekeva_LATE_74_text.html", &good),
    ];
    let graded =
        grade_with(&files, &Options { column: "Lab 2".to_owned(), points: Some(1.0), ..Options::default() });
    let expected = "\u{feff}Student,ID,SIS User ID,SIS Login ID,Section,Lab 2\r\nPoints Possible,,,,,1\r\n\
        Kim Aho,71,u71,,A,1\r\nKim Aho,72,u72,,B,0\r\nekeva,74,,,,1\r\n";
    assert_eq!(graded.file, expected);
}

#[test]
fn a_submission_without_a_token_is_told_apart_from_a_missing_one() {
    let roster =
        "Student,ID,SIS User ID,SIS Login ID,Section\n\"Aho, Kim\",11,,kim,A\n\"Lind, Ola\",12,,ola,A\n";
    let graded =
        grade(&[document("grades.csv", roster), document("ahokim_11_901_essay.txt", "I ran out of time")]);
    let rows: Vec<_> = graded.rows.iter().map(|row| (row.status, &*row.details)).collect();
    let essay = "ahokim_11_901_essay.txt: no token was found. A token begins with “netsplit:”.";
    assert_eq!(rows, [(Status::NoToken, essay), (Status::NoToken, "")]);
}

#[test]
fn files_in_a_folder_are_students_even_without_a_token() {
    let mail = |token: &str| format!("From: \"Kim Aho\" <Kim@uni.example>\nSubject: Lab\n\nHello\n{token}\n");
    let graded = grade(&[
        document("class/essay_2026_12_01.txt", &format!("Dear lecturer,\n{}\nYours", token("Eva", GOOD))),
        Document { name: "class/jun.pdf".to_owned(), text: Err("not text".to_owned()) },
        document("class/1.eml", &mail(&token("Kim", BAD))),
        document("class/2.eml", &mail(&token("Kim", GOOD))),
    ]);
    let expected = [("Eva", Status::Solved), ("class/jun.pdf", Status::NoToken), ("Kim Aho", Status::Solved)];
    assert_eq!((graded.statuses(), graded.warnings.len()), (expected.to_vec(), 0));
    assert!(graded.file.starts_with("\u{feff}Name,") && graded.file.contains("jun.pdf: not text"));
}
