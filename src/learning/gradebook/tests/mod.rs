//! Tests with made-up runs, so that no simulation is needed: a link says what its mark is. Only `exercises` runs real solutions.

mod dates;
mod exercises;
mod files;
mod rules;
mod samples;
mod sites;

use crate::assignment::judge::Reached;
use crate::assignment::marks::Mark;
use crate::assignment::token::Token;
use netsplit_test_seeds::scaled;
use proptest::prelude::*;

use crate::files::Document;
use crate::{Class, Counted, Gradebook, Options, Row, Site, Status, csv};

const GOOD: &str = "3.good--_abcdefghijklmnopqrstuvwxyz";
const BAD: &str = "3.bad_abcdefghijklmnopqrstuvwxyz";
/// The runs in the sample exports.
const ANAS_RUN: &str = "3.isW9oQDdG_6GPwiKkjM177a5MA";
const BOS_RUN: &str = "3.At5DUgDdHAzMpTRaKCrZbm6n1w";

fn token(name: &str, link: &str) -> String {
    Token::new(name, link).to_string()
}

fn mark(token: &Token) -> Mark {
    let is_intact = *token == Token::new(&token.name, &token.link).explained(&token.explanation);
    let link = if is_intact && [GOOD, BAD, ANAS_RUN, BOS_RUN].contains(&&*token.link) {
        token.link.clone()
    } else {
        String::new()
    };
    let judged = Ok(vec![Reached {
        holds: link == GOOD || link == ANAS_RUN,
        measured: "lost writes: 2".to_owned(),
        ..Reached::default()
    }]);
    Mark { name: token.name.clone(), link, way: vec!["Raft <2>".to_owned()], judged, needed: 1, tested: None }
}

fn document(name: &str, text: &str) -> Document {
    Document { name: name.to_owned(), text: Ok(text.to_owned()) }
}

struct Graded {
    site: Site,
    recognition: String,
    rows: Vec<Row>,
    file: String,
    report: String,
    warnings: Vec<String>,
}

fn grade_with(documents: &[Document], options: &Options) -> Graded {
    grade_as(documents, None, options)
}

fn grade_as(documents: &[Document], chosen: Option<Site>, options: &Options) -> Graded {
    let class = Class::read_as(documents, chosen);
    let marks: Vec<Mark> = class.tokens().iter().map(mark).collect();
    let book = Gradebook::new(&class, &marks, options).expect("every token has a mark");
    Graded {
        site: class.site(),
        recognition: class.recognition(),
        file: book.file(),
        report: book.report(),
        warnings: book.warnings(),
        rows: book.rows,
    }
}

fn grade(documents: &[Document]) -> Graded {
    grade_with(documents, &Options::default())
}

fn out_of_one(documents: &[Document]) -> Graded {
    grade_with(documents, &Options { points: Some(1.0), ..Options::default() })
}

impl Graded {
    fn statuses(&self) -> Vec<(&str, Status)> {
        self.rows.iter().map(|row| (&*row.name, row.status)).collect()
    }

    /// The cells of the site's file under a title, with spaces between them.
    fn column(&self, title: &str) -> String {
        let cells = self.cells();
        let column = cells[0].iter().position(|own| own == title).expect("the file has this column");
        cells[1..].iter().map(|row| &*row[column]).collect::<Vec<_>>().join(" ")
    }

    fn cells(&self) -> Vec<Vec<String>> {
        csv::records(&self.file, ',').map(|row| row.cells).collect()
    }
}

#[test]
fn a_token_survives_mail_html_and_phones() {
    let whole = Token::new("Åsa Ek", GOOD).explained("Two of three:\n50% + 1, “always”.");
    let text = whole.to_string();
    let every = |width: usize, between: &str| {
        let letters: Vec<char> = text.chars().collect();
        letters.chunks(width).map(String::from_iter).collect::<Vec<_>>().join(between)
    };
    let mail = {
        use base64::Engine;
        let body = base64::engine::general_purpose::STANDARD.encode(format!("Hej!\r\n{text}"));
        format!(
            "Subject: Hej\r\nContent-Transfer-Encoding: base64\r\n\r\n{}\r\n{}\r\n--end",
            &body[..76],
            &body[76..]
        )
    };
    let breaks = [
        "\r\n",
        "\n> > ",
        "=\r\n",
        "<br>",
        "<wbr />",
        "</span>\n<span class=\"x\">",
        "&shy;",
        "&#8203;",
        "<br>&gt;&nbsp;",
    ];
    let mut forms: Vec<String> =
        [5, 7, 40].iter().flat_map(|width| breaks.map(|one| every(*width, one))).collect();
    forms.extend([text.replace("nets", "Nets"), text.replace("--", "—"), format!("<{text}>"), mail]);
    forms.push(format!("<a href=\"{text}\">{text}</a> and again: {text}"));
    for form in forms {
        let found = crate::unwrapping::tokens(&format!(
            "<title>Netsplit: my answer</title> 1 < 2 & so on {form} Bye: me"
        ));
        assert_eq!(found, std::slice::from_ref(&whole), "{form}");
    }
    assert_eq!(whole.explanation, "Two of three: 50% + 1, “always”.");
}

#[test]
fn a_cut_explanation_keeps_the_grade_but_a_cut_run_does_not() {
    let text = Token::new("Kim", GOOD).explained("A majority survives").to_string();
    let status = |length: usize| grade(&[document("", &text[..length])]).rows[0].status;
    assert_eq!((status(text.len() - 9), status(30)), (Status::Solved, Status::Damaged));
    assert_eq!(grade(&[document("", &text.replace(":2:", ":9:"))]).rows[0].status, Status::Damaged);
}

#[test]
fn the_last_intact_attempt_counts_unless_the_best_is_chosen() {
    let (good, bad) = (token("Kim", GOOD), token("Kim", BAD));
    let export = format!(
        "Timestamp,Username,Token\n2026/12/01 1:00:00 PM CET,Kim@uni.example,{bad}\n2026/12/01 11:00:00 AM CET,kim@uni.example,{good}\n\
         2026/12/02 9:00:00 AM CET,kim@uni.example,{}\n2026/12/03 9:00:00 AM CET,kim@uni.example,oops\n",
        &good[..25]
    );
    let documents = [document("form.csv", &export)];
    let last = grade(&documents);
    assert_eq!(last.statuses(), [("kim@uni.example", Status::NotSolved)]);
    assert_eq!(last.rows[0].remarks, "Attempt 2 of 3 counts (the last with an intact token).");
    assert_eq!(last.cells()[1][..4], ["2026/12/01 1:00:00 PM CET", "Kim@uni.example", &bad, "0"]);
    let best =
        grade_with(&documents, &Options { counted: Counted::Best, points: Some(2.5), ..Options::default() });
    assert_eq!(
        (best.rows[0].grade, &*best.rows[0].remarks),
        (Some(2.5), "Attempt 1 of 3 counts (the best).")
    );
}

#[test]
fn namesakes_without_an_identity_are_never_merged_and_copies_are_noted() {
    let (good, bad) = (token("Kim", GOOD), token("Kim", BAD));
    let export = format!(
        "ID,Start time,Email,Name,Token\n1,,anonymous,,{good}\n2,,anonymous,,{bad}\n3,,anonymous,Jo,{good}\n4,,anonymous,,\n"
    );
    let graded = grade(&[document("form.xlsx", &export)]);
    let expected = [
        ("Kim", Status::Solved),
        ("Kim", Status::NotSolved),
        ("Jo", Status::Solved),
        ("Row 5", Status::NoToken),
    ];
    assert_eq!(graded.statuses(), expected);
    assert!(
        graded.rows[1].remarks.contains("the same name") && graded.rows[2].remarks == "Same token as Kim."
    );
}

#[test]
fn a_shared_token_names_the_other_student_and_tells_namesakes_apart() {
    let (shared, own) = (token("Kim", GOOD), token("Kim", BAD));
    let export = format!(
        "name,email,answer\nKim,kim1@uni.example,{own}\nKim,kim2@uni.example,{shared}\nJo,jo@uni.example,{shared}\n\
        Al,al@uni.example,\nBo,bo@uni.example,\n"
    );
    let rows = grade(&[document("class.csv", &export)]).rows;
    let found: Vec<_> = rows.iter().map(|row| (row.same_token_as, &*row.remarks)).collect();
    let (of_kim, of_jo) =
        ((Some(2), "Same token as Jo."), (Some(1), "Same token as Kim (kim2@uni.example)."));
    assert_eq!(found, [(None, ""), of_kim, of_jo, (None, ""), (None, "")]);
}

#[test]
fn a_newer_export_on_top_of_an_older_one_counts_nothing_twice() {
    let first =
        format!("name,email,answer\nKim,kim@uni.example,{}\nJo,,{}\n", token("Kim", BAD), token("Jo", GOOD));
    let second = format!("{first}Kim,kim@uni.example,{}\n", token("Kim", GOOD));
    let both = grade(&[document("class.csv", &first), document("class.csv", &second)]);
    assert_eq!(both.file, grade(&[document("class.csv", &second)]).file);
    let remarks = format!("Attempt 2 of 2 counts (the last). {}", crate::texts::ORDER_IS_UNKNOWN);
    assert_eq!((both.rows.len(), &both.rows[0].remarks), (2, &remarks));
}

#[test]
fn students_without_an_identity_or_a_token_are_counted_once_in_repeated_exports() {
    let export = format!("name,answer\nKim,{}\nJo,none\nJon,one\n", token("Kim", GOOD));
    let once = [document("class.csv", &export), document("class/essay.txt", "Dear lecturer")];
    let twice = grade(&[once.clone(), once.clone()].concat());
    assert_eq!((twice.rows.len(), twice.file), (4, grade(&once).file));
}

#[test]
fn a_token_that_a_list_repeats_is_graded_once_and_reported_once() {
    let [kim, jo] = ["Kim", "Jo"].map(|name| token(name, GOOD) + "\n");
    let graded = grade(&[document("", &[&*kim, &jo, &kim, &kim].concat())]);
    assert_eq!(graded.statuses(), [("Kim", Status::Solved), ("Jo", Status::Solved)]);
    assert_eq!(graded.warnings, [crate::texts::repeated_token("Kim")]);
}

#[test]
fn a_graded_file_can_be_graded_again() {
    let export = format!("name;email;answer\nKim;kim@uni.example;{}\n", token("Kim", GOOD));
    let once = grade(&[document("class.csv", &export)]).file;
    assert!(once.starts_with("\u{feff}name;email;answer;Netsplit;"), "{once}");
    assert_eq!(grade(&[document("graded.csv", &once)]).file, once);
}

#[test]
fn a_list_reports_its_lines_without_a_token_and_a_wrong_file_is_named() {
    let list = format!("{}\nJun: I ran out of time\n", token("Kim", GOOD));
    let graded = grade(&[document("", &list), document("essay.txt", "Dear lecturer")]);
    assert_eq!(graded.statuses(), [("Kim", Status::Solved)]);
    assert!(graded.warnings[0].contains("Jun") && graded.warnings[1].starts_with("essay.txt: no token"));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(scaled(256)))]

    #[test]
    fn no_cell_begins_a_formula_wherever_the_file_is_split(name in "[=+@＝a1 ;,\t\r\n\"\\\\-]{1,12}", why in "[=+@a ;,\"\\\\-]{0,12}") {
        let token = Token::new(&name, GOOD).explained(&why).to_string();
        let tables = ["name,id,section,8812: answer\n", "name,email,x,answer\n"];
        for header in tables {
            let graded = out_of_one(&[document("a.csv", &(header.to_owned() + &netsplit_files::csv::line([&*name, "7", "A", &token])))]);
            prop_assert_eq!(graded.rows[0].status, Status::Solved);
            for file in [&graded.file, &graded.report] {
                // This ignores quotes, so it finds every place at which any reader could begin a cell.
                for cell in file.split([',', ';', '\t', '\r', '\n']).map(|cell| cell.trim_start_matches([' ', '"'])) {
                    prop_assert!(cell == "-" || !cell.starts_with(['=', '+', '-', '@', '＝']), "{:?}", file);
                }
                prop_assert!(!file.contains("\\\""), "{:?}", file);
                let widths: Vec<usize> = csv::records(file, ',').map(|row| row.cells.len()).collect();
                prop_assert!(widths.iter().all(|width| *width == widths[0]), "{:?}", file);
            }
        }
    }

    #[test]
    fn no_text_panics(parts in prop::collection::vec(prop::sample::select(vec![
        "netsplit:", "2:", "why.", "é", "\"", ",", ";", "\n", "\r", " ", "<", ">", "&#x", "name", "id", "section", "Identifier,Grade,Last modified (grade)",
        "Netsplit result", "From: a@b", "7", "%",
    ]), 0..30)) {
        let text = parts.concat();
        let graded = grade(&[document("a.csv", &text), document("a/b_1_text.html", &text), document("", &text)]);
        prop_assert!(graded.file.starts_with('\u{feff}'), "no byte order mark");
    }
}
