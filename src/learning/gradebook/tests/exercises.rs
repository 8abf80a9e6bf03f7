//! Assignments that are exercises: their links, their tokens, and the grades of real solutions.

use base64::Engine;
use netsplit_protocols::scripted::SOURCE_BYTES;
use netsplit_scenario::{Session, link};

use super::files::zip;
use super::*;
use crate::assignment::exercises::{self, FIRST, solution_link};
use crate::assignment::marks::{self, Marker};
use crate::assignment::solutions::{self, Results, Solution, Testing};
use crate::assignment::{Assignment, link_of};
use crate::files::documents;
use crate::lines::Submissions;

const CORRECT: &str = include_str!("../../../../tests/exercises/survive-a-crash/reference.js");
const NO_SYNC: &str = include_str!("../../../../tests/exercises/survive-a-crash/mistakes/no-sync.js");

fn submit(name: &str, source: &str) -> Token {
    Token::new(name, &solution_link(FIRST, source))
}

fn marks_of(assignment: &Assignment, tokens: &[Token]) -> Vec<Mark> {
    netsplit_scripting::provide();
    let (solutions, mut results) = (Solution::all_in(assignment, tokens), Results::default());
    for index in results.untested(&solutions) {
        let mark = Testing::new(&solutions[index]).and_then(Testing::finish).expect("the engine works");
        results.add(solutions[index].clone(), mark);
    }
    results.marks(assignment, tokens, &solutions)
}

/// The rows, the marks and the report of a pasted class, with 10 points for a solution.
fn grade_class(assignment: &Assignment, tokens: &[Token]) -> (Vec<Row>, Vec<Mark>, String) {
    let text: String = tokens.iter().map(|token| format!("{token}\n")).collect();
    let (class, options) =
        (Class::read(&[document("", &text)]), Options { points: Some(10.0), ..Options::default() });
    let marks = marks_of(assignment, class.tokens());
    let book = Gradebook::new(&class, &marks, &options).expect("every token has a mark");
    (book.rows.clone(), marks, book.report())
}

#[test]
fn an_assignment_is_read_from_the_students_link_and_only_on_its_own_page() {
    for has_partial_credit in [true, false] {
        let mut assignment = Assignment::of_exercise(FIRST);
        assignment.terms.has_partial_credit = has_partial_credit;
        let (code, address) =
            (assignment.code(), exercises::student_address(&assignment).expect("an exercise"));
        assert_eq!(address, format!("exercises/survive-a-crash/#assignment={code}"));
        for link in [
            format!("https://x/{address}\n"),
            address.replace('!', "%21") + "&code=a",
            format!("lab/#/task/{code}"),
        ] {
            assert_eq!(Assignment::read(&link).as_ref(), Ok(&assignment), "{link}");
        }
        assert_eq!(exercises::read(&code, FIRST), Ok(assignment));
        assert!(exercises::read(&code, "paxos").is_err_and(|why| why.contains("different exercise")));
        assert!(exercises::read(&code[..20], FIRST).is_err_and(|why| why.contains("incomplete")));
    }
}

#[test]
#[ignore = "slow"]
fn each_test_that_the_starter_fails_earns_its_part_of_the_points_unless_the_assignment_says_otherwise() {
    let mut assignment = Assignment::of_exercise(FIRST);
    // This passes the fixed tests, none of which has a fourth write between two crashes.
    let rare =
        format!("let writes = 0;\n{}", CORRECT.replace("node.sync();", "if (++writes < 4) node.sync();"));
    let tokens = [submit("Ana", CORRECT), submit("Bo", NO_SYNC), submit("Eze", &rare), submit("Jun", "")];
    let (rows, marks, _) = grade_class(&assignment, &tokens);
    let all = solutions::open(FIRST).expect("it is built in").tests.len() + 1;
    let passed = [all, 1, all - 1, 0];
    assert_eq!(marks.iter().map(Mark::reached).collect::<Vec<_>>(), passed);
    // The starter passes only the first of the six tests.
    assert_eq!(rows.iter().map(Row::final_grade).collect::<Vec<_>>(), ["10", "0", "8", "0"]);
    assert!(rows[2].details.ends_with("passes 4 of them.") && rows[2].status == Status::NotSolved);
    assert!(
        rows[1].details.contains(
            "“Crash and restart” failed. Ada's write is missing after a crash (not linearizable): "
        ),
        "{}",
        rows[1].details
    );
    assert!(
        rows[2].details.contains("The fault search found a failure. ")
            && rows[2].details.contains("(not linearizable)"),
        "{}",
        rows[2].details
    );

    assignment.terms.has_partial_credit = false;
    let grades: Vec<_> = grade_class(&assignment, &tokens[1..]).0.iter().map(|row| row.grade).collect();
    assert_eq!(grades, [Some(0.0); 3]);
}

#[test]
#[ignore = "slow"]
fn a_starter_and_a_script_that_only_replies_with_null_get_zero() {
    let serve = |kind: &str| format!("node.serve('{kind}', (request) => request.reply(null));");
    let (reads, everything) = (serve("read"), ["read", "write", "add", "cas"].map(serve).concat());
    for id in netsplit_exercises::catalogue::ids() {
        let starter = solutions::open(id).expect("it is built in").starter;
        let commented = format!("{starter}// Mine");
        let sources = [&starter, &commented, &reads, &everything];
        let tokens = sources.map(|source| Token::new("Ana", &solution_link(id, source)));
        for assignment in [Assignment::of_exercise(id), first_edition(id)] {
            let marks = marks_of(&assignment, &tokens);
            assert!(assignment.terms.has_partial_credit && marks.iter().all(|mark| mark.tested.is_some()));
            assert_eq!(marks.iter().map(|mark| mark.grade(100.0)).collect::<Vec<_>>(), [0.0; 4], "{id}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_script_that_sends_every_client_to_one_node_gets_zero_unless_its_assignment_is_older() {
    let source = "const values = new Map();
        const serve = (kind, run) => node.serve(kind, (r) => (node.id === 'n1' ? run(r) : r.redirect('n1')));
        serve('write', (r) => { values.set(r.key, r.value); r.reply(); });
        serve('read', (r) => r.reply(values.get(r.key) ?? null));";
    let mark = |assignment: Assignment| {
        let token = Token::new("Ana", &solution_link(assignment.exercise().expect("it is one"), source));
        marks_of(&assignment, &[token]).remove(0)
    };
    for id in ["last-writer-wins", "primary-backup", "quorum-register", "paxos"] {
        let mark = mark(Assignment::of_exercise(id));
        assert!(mark.grade(100.0) == 0.0 && mark.how().contains("redirected"), "{id}: {mark:?}");
    }
    for edition in ["", "2.", "3."] {
        let mark = mark(first_edition(&format!("{edition}last-writer-wins")));
        let tested = mark.tested.as_ref().expect("it was tested");
        assert!(mark.is_solved() && tested.fails_newer_tests, "{mark:?}");
        assert!(tested.details.contains("redirected") && !tested.failing_run.is_empty(), "{mark:?}");
    }
    let unsolved = mark(first_edition("3.quorum-register"));
    assert!(!unsolved.is_solved() && unsolved.remarks_on_newer_tests().count() == 1, "{unsolved:?}");
}

#[test]
#[ignore = "slow"]
fn a_correct_solution_to_an_older_edition_gets_no_remark() {
    let id = "last-writer-wins";
    let source = include_str!("../../../../tests/exercises/last-writer-wins/reference.js");
    let row = &grade_class(&second_edition(id), &[Token::new("Ana", &solution_link(id, source))]).0[0];
    assert_eq!((row.status, &*row.remarks), (Status::Solved, ""));
}

/// An assignment as its link was written before the tests had editions.
fn first_edition(id: &str) -> Assignment {
    let link = include_str!("../../../cli/commands/grade/fixtures/exercise-task.txt");
    Assignment::read(&link.replace(FIRST, id)).expect("an old link opens")
}

fn second_edition(id: &str) -> Assignment {
    first_edition(&format!("2.{id}"))
}

#[test]
fn an_assignment_keeps_its_edition_of_the_tests() {
    for (id, expected) in [("paxos", [200, 300, 300]), ("move-a-shard", [200, 300, 350])] {
        let exercise = solutions::open(id).expect("it is built in");
        let runs = [first_edition(id), second_edition(id), Assignment::of_exercise(id)].map(|assignment| {
            let reopened = exercises::read(&assignment.code(), id).expect("it is this exercise");
            exercises::graded_runs(&reopened, &exercise)
        });
        assert_eq!(runs, expected);
    }
    assert!(exercises::read(&first_edition("5.paxos").code(), "paxos").is_err());
}

#[test]
#[ignore = "slow"]
fn a_returning_shard_does_not_change_a_grade_of_the_second_edition() {
    let id = "move-a-shard";
    let source =
        include_str!("../../../../tests/exercises/move-a-shard/mistakes/pull-deletes-a-later-copy.js");
    let row = &grade_class(&second_edition(id), &[Token::new("Ana", &solution_link(id, source))]).0[0];
    assert_eq!((row.status, row.grade), (Status::Solved, Some(10.0)));
    assert!(row.remarks.contains("added after"), "{row:?}");
}

#[test]
#[ignore = "slow"]
fn a_failure_in_newer_tests_gets_a_remark_and_keeps_its_grade() {
    let id = "quorum-register";
    let source =
        include_str!("../../../../tests/exercises/quorum-register/mistakes/counts-late-acknowledgements.js");
    let tokens = [Token::new("Ana", &solution_link(id, source))];
    let (rows, marks, _) = grade_class(&first_edition(id), &tokens);
    let row = &rows[0];
    assert_eq!((row.status, row.grade), (Status::Solved, Some(10.0)));
    assert!(row.remarks.contains("added after") && row.details.contains("(not linearizable)"), "{row:?}");
    assert!(marks[0].tested.as_ref().is_some_and(|tested| !tested.failing_run.is_empty()));

    let row = &grade_class(&Assignment::of_exercise(id), &tokens).0[0];
    assert_eq!((row.status, row.remarks.as_str()), (Status::NotSolved, ""));
}

#[test]
#[ignore = "needs Node"]
fn a_mark_links_to_the_solution_and_to_its_failing_run() {
    let [mark] = &marks_of(&Assignment::of_exercise(FIRST), &[submit("Bo", NO_SYNC)])[..] else {
        panic!("one mark")
    };
    assert_eq!(mark.link, netsplit_exercises::address::solution_address(FIRST, NO_SYNC));
    let address = &mark.tested.as_ref().expect("it was tested").failing_run;
    let shared = link::decode(address.strip_prefix("lab/#/lab/").expect("it opens the lab")).expect("a run");
    assert_eq!(shared.scenario.protocol.script.as_ref().map(|script| &*script.source), Some(NO_SYNC));
    let mut session = Session::new(shared.scenario).expect("it is valid");
    session.advance(shared.until, u64::MAX);
    assert_eq!(Some(session.hash()), shared.hash);
}

#[test]
#[ignore = "slow"]
fn a_runaway_script_fails_with_its_error_and_the_next_is_still_graded() {
    let on_write = |body: &str| {
        format!(
            "node.serve('read', (request) => request.reply(null));\nnode.serve('write', () => {{ {body} }});"
        )
    };
    let tokens = [
        submit("Loop", &on_write("for (;;) {}")),
        submit("Recursion", &on_write("const deeper = () => deeper() + 1; deeper();")),
        submit(
            "Flood",
            &on_write("const again = () => { node.after(1, again); node.after(1, again); }; again();"),
        ),
        submit("Formula", &on_write("throw new Error('x;=1+1,@A1');")),
        submit("Ana", CORRECT),
    ];
    let (rows, marks, report) = grade_class(&Assignment::of_exercise(FIRST), &tokens);
    for row in &rows[..4] {
        assert!(row.status == Status::NotSolved && row.details.contains("“No faults” failed"), "{row:?}");
        assert!(
            row.details.contains("n1 failed") || row.details.contains("Too many messages"),
            "{}",
            row.details
        );
    }
    assert!(rows[0].details.contains("on line 2"), "{}", rows[0].details);
    assert_eq!(rows[4].status, Status::Solved);
    assert!([report, marks::csv(&marks)].iter().all(|table| table.contains("x;'=1+1,'@A1")));
}

#[test]
#[ignore = "needs Node"]
fn identical_code_is_tested_once_and_gets_a_remark() {
    let (assignment, starter) =
        (Assignment::of_exercise(FIRST), solutions::open(FIRST).expect("built in").starter);
    let tokens =
        [submit("Ana", NO_SYNC), submit("Bo", &starter), submit("Eze", NO_SYNC), submit("Jun", &starter)];
    assert_eq!(Results::default().untested(&Solution::all_in(&assignment, &tokens)), [0, 1]);
    let remarks: Vec<String> =
        grade_class(&assignment, &tokens).0.into_iter().map(|row| row.remarks).collect();
    let is_starter = "This is the unchanged starter.";
    assert_eq!(remarks, ["Same code as Eze.", is_starter, "Same code as Ana.", is_starter]);
}

#[test]
fn a_token_without_a_solution_to_this_exercise_is_not_tested() {
    let whole = submit("Ana", CORRECT).to_string();
    let read = |text: &str| Token::all_in(text).expect("a token").remove(0);
    let own_cluster = link_of(solutions::open(FIRST).expect("built in").playground(CORRECT));
    let tokens = [
        read(&whole.replace("Ana", "Eve")),
        read(&whole[..100]),
        Token::new("Cut", &solution_link(FIRST, CORRECT)[..100]),
        Token::new("Other", &solution_link("quorum-register", CORRECT)),
        Token::new("Cluster", &own_cluster),
        submit("Long", &format!("{CORRECT}{}", " ".repeat(SOURCE_BYTES))),
    ];
    let marks = marks_of(&Assignment::of_exercise(FIRST), &tokens);
    assert!(marks.iter().all(|mark| mark.tested.is_none() && mark.grade(1.0) == 0.0));
    assert_eq!(
        marks.iter().map(Mark::is_damaged).collect::<Vec<_>>(),
        [true, true, true, false, false, false]
    );
    assert!(
        marks[3].how().contains("different assignment") && marks[5].how().contains("at most 16,384 bytes")
    );
}

#[test]
#[ignore = "slow"]
fn a_design_neither_starts_with_a_script_nor_accepts_one() {
    netsplit_scripting::provide();
    let scripted = link_of(solutions::open(FIRST).expect("built in").playground(CORRECT));
    assert!(
        Assignment::read(&Assignment::new(scripted.clone()).code())
            .is_err_and(|why| why.contains("custom protocol"))
    );
    let mut marker = Marker::new(Assignment::new(ANAS_RUN.to_owned())).expect("it opens");
    let mark = marker.mark(&Token::new("Eve", &scripted));
    assert!(!mark.is_damaged() && mark.how().contains("custom protocol"), "{mark:?}");
}

/// The longest source, in printable characters that hardly compress.
fn longest_source() -> String {
    let mut state = 1_u64;
    let mut letter = || {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        char::from(b' ' + ((state >> 33) % 95) as u8)
    };
    (0..SOURCE_BYTES).map(|_| letter()).collect()
}

#[test]
fn the_longest_token_survives_every_route() {
    const EXCEL_CELL: usize = 32_767;
    let (assignment, source) = (Assignment::of_exercise(FIRST), longest_source());
    let whole = submit(&"名".repeat(200), &source).explained(&"説".repeat(500));
    let text = whole.to_string();
    assert!(text.len() < EXCEL_CELL, "{}", text.len());
    assert_eq!(exercises::unpack(&whole.link), Some((FIRST, source)));
    let wrap = |text: &str, between: &str| {
        text.as_bytes().chunks(72).map(String::from_utf8_lossy).collect::<Vec<_>>().join(between)
    };
    let encoded = wrap(&base64::engine::general_purpose::STANDARD.encode(&text), "\r\n");
    let worksheet = include_str!("exports/moodle-plain.csv").lines().next().expect("a header").to_owned()
        + &format!(
            "\nParticipant 17,Ana,ana@example.edu,Submitted for grading,,10.00,Yes,-,\"<p>{}</p>\",-,\n",
            wrap(&text, "<br>")
        );
    let cell = |text: &str| format!("<c t='inlineStr'><is><t>{text}</t></is></c>");
    let sheet = format!(
        "<worksheet><row>{}{}</row><row>{}{}</row></worksheet>",
        cell("Email"),
        cell("Token"),
        cell("a@uni.example"),
        cell(&text)
    );
    let table = format!("name,answer\nAna,\"{}\"\n", wrap(&text, "\n"));
    let files: [(&str, Vec<u8>); 8] = [
        ("worksheet.csv", worksheet.into()),
        ("form.xlsx", zip(&[("xl/workbook.xml", b"<w/>"), ("xl/worksheets/sheet1.xml", sheet.as_bytes())])),
        ("class.zip", zip(&[("ana/token.txt", text.as_bytes())])),
        ("quoted.eml", format!("From: a@uni.example\r\n\r\n> {}", wrap(&text, "\r\n> ")).into()),
        ("printable.eml", format!("From: a@uni.example\r\n\r\n{}", wrap(&text, "=\r\n")).into()),
        (
            "base64.eml",
            format!("From: a@uni.example\r\nContent-Transfer-Encoding: base64\r\n\r\n{encoded}\r\n").into(),
        ),
        // Its formula guard has put apostrophes into the token.
        ("graded.csv", grade(&[document("table.csv", &table)]).file.into()),
        ("table.csv", table.into()),
    ];
    let expected = Solution::all_in(&assignment, &[whole]);
    for (name, bytes) in files {
        assert!(
            Solution::all_in(&assignment, Class::read(&documents(name, &bytes)).tokens()) == expected,
            "{name}"
        );
    }
    let plain = Submissions::read(&wrap(&text, "\n> ")).expect("it has a token");
    assert!(Solution::all_in(&assignment, &plain.tokens) == expected);
}

#[test]
fn a_token_for_another_assignment_gets_no_grade_and_no_comment() {
    let design = Assignment::read(include_str!("exports/task.txt")).expect("whole");
    // Neither a run that can't be opened nor a cut solution needs a simulation.
    for (own, link) in [(design, "3.cut"), (Assignment::of_exercise(FIRST), "exercise.cut")] {
        let mut other = own.clone();
        other.terms.words.push('!');
        let token = |assignment| Token::new("Ana", link).for_assignment(assignment).explained("Two of three");
        let foreign = token(&other).to_string();
        assert_eq!(crate::unwrapping::tokens(&foreign.replace(':', ":\n> ")), [token(&other)]);
        let relabelled = foreign.replace(&other.checksum(), &own.checksum());
        let texts = [foreign.clone(), relabelled, foreign.replace("t:3:", "t:2:"), token(&own).to_string()];
        let rows = (1..).zip(texts).map(|(id, text)| format!("Participant {id},,10,{text},-,\n"));
        let header = "Identifier,Grade,Maximum grade,Online text,Last modified (grade),Feedback comments\n";
        let class = Class::read(&[document("a.csv", &(header.to_owned() + &rows.collect::<String>()))]);
        let marks = match own.exercise() {
            Some(_) => marks_of(&own, class.tokens()),
            None => {
                let mut marker = Marker::new(own).expect("it opens");
                class.tokens().iter().map(|token| marker.mark(token)).collect()
            }
        };
        let options = Options::default();
        let book = Gradebook::new(&class, &marks, &options).expect("every token has a mark");
        let statuses: Vec<Status> = book.rows.iter().map(|row| row.status).collect();
        assert_eq!(statuses, [Status::WrongAssignment, Status::Damaged, Status::Damaged, Status::Damaged]);
        assert!(book.rows[0].grade.is_none() && book.rows[0].comment.is_none());
        assert!(book.rows[0].details.contains("different assignment") && book.warnings()[0].contains("link"));
        assert!(marks::csv(&marks).contains("\n\"Ana\",,,"));
    }
}
