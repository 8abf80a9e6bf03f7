//! Encodings, zips and office documents.

use std::io::Write;

use super::*;
use crate::files::documents;

pub(super) fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = rawzip::ZipArchiveWriter::new(Vec::new());
    for (name, content) in files {
        let file = archive.new_file(*name).compression_method(rawzip::CompressionMethod::DEFLATE);
        let (mut entry, config) = file.start().expect("in memory");
        entry.write_all(&miniz_oxide::deflate::compress_to_vec(content, 6)).expect("in memory");
        let mut counter = config.wrap(std::io::sink());
        counter.write_all(content).expect("in memory");
        entry.finish(counter.finish().expect("in memory").1).expect("in memory");
    }
    archive.finish().expect("in memory")
}

fn latin1(text: &str) -> Vec<u8> {
    text.chars().map(|letter| letter as u8).collect()
}

#[test]
fn a_table_in_another_encoding_is_refused_with_the_cause() {
    let table = format!("name\tanswer\r\nZoë\t{}\r\nKim\t\r\n", token("Zoe", GOOD));
    let utf16 =
        |mark: &str| [mark, &table].concat().encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>();
    assert_eq!(documents("a.txt", &utf16("\u{feff}")), [document("a.txt", &table)]);
    for bytes in [latin1(&table), utf16("")] {
        for found in [documents("a.csv", &bytes), documents("a.zip", &zip(&[("a.csv", &bytes)]))] {
            assert!(found[0].text.as_ref().is_err_and(|why| why.contains("Save it as UTF-8")), "{found:?}");
        }
    }
}

#[test]
fn an_upload_in_another_encoding_is_graded() {
    let letter = |name| format!("Grüße\n{}", token(name, GOOD));
    let utf16: Vec<u8> = letter("Bo").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let group = latin1(&format!("name,answer\nZoë,{}\nKim,\n", token("Zoe", GOOD)));
    let found = documents(
        "a.zip",
        &zip(&[
            ("Ana Roy_11_assignsubmission_file/a.txt", &latin1(&letter("Ana"))),
            ("Bo Eze_12_assignsubmission_file/a.txt", &utf16),
            ("Zoe Ito_13_assignsubmission_file/a.csv", &group),
        ]),
    );
    assert!(found[0].text.as_ref().is_ok_and(|text| text.starts_with("Gr\u{fffd}")));
    assert_eq!(grade(&found).statuses(), ["Ana Roy", "Bo Eze", "Zoe Ito"].map(|name| (name, Status::Solved)));
}

/// A zip in which each `#` of a name is the byte 0xE8, and each `$` is 0xE9, as an older Windows writes è and é.
fn zip_in_another_encoding(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut bytes = zip(files);
    for (name, _) in files {
        let encoded = latin1(&name.replace('#', "è").replace('$', "é"));
        while let Some(at) = bytes.windows(name.len()).position(|window| window == name.as_bytes()) {
            bytes[at..at + name.len()].copy_from_slice(&encoded);
        }
    }
    bytes
}

#[test]
fn students_whose_files_names_are_in_another_encoding_are_told_apart() {
    let shared = token("", GOOD);
    for (content, status) in [(shared.as_bytes(), Status::Solved), (b"Sorry", Status::NoToken)] {
        let bytes = zip_in_another_encoding(&[("L#a.txt", content), ("L$a.txt", content)]);
        let graded = grade(&documents("a.zip", &bytes));
        assert_eq!(
            graded.statuses(),
            ["a.zip/L\u{fffd}232a.txt", "a.zip/L\u{fffd}233a.txt"].map(|name| (name, status))
        );
        assert_eq!(graded.report.matches(crate::texts::NAME_IS_NOT_UTF_8).count(), 2);
    }
}

#[test]
fn a_worksheet_names_the_students_whose_folders_are_in_another_encoding() {
    let [good, bad] = [GOOD, BAD].map(|link| token("Lea", link));
    let bytes = zip_in_another_encoding(&[
        ("L#a_11_assignsubmission_file/a.txt", good.as_bytes()),
        ("L$a_12_assignsubmission_file/a.txt", bad.as_bytes()),
    ]);
    let mut found = documents("a.zip", &bytes);
    assert_eq!(
        grade(&found).statuses(),
        [("L\u{fffd}232a", Status::Solved), ("L\u{fffd}233a", Status::NotSolved)]
    );
    let sheet = "Identifier,Full name,Grade,Maximum Grade,Last modified (grade)\nParticipant 11,Lèa,,10,-\nParticipant 12,Léa,,10,-\n";
    found.push(document("Grades.csv", sheet));
    let graded = grade(&found);
    assert_eq!(graded.statuses(), [("Lèa", Status::Solved), ("Léa", Status::NotSolved)]);
    assert!(graded.rows.iter().all(|row| row.remarks.is_empty()));
}

#[test]
fn a_row_that_may_be_cut_off_gets_a_remark_and_rows_between_stray_quotes_a_warning() {
    let [ana, bo] = ["Ana", "Bo"].map(|name| token(name, GOOD));
    let graded = grade(&[document("a.csv", &format!("name,answer,hours\nAna,{ana},2\nBo,{bo}"))]);
    let is_short = |row: usize| graded.rows[row].remarks.contains(crate::texts::ROW_IS_SHORT);
    assert!(!is_short(0) && is_short(1));
    let whole = grade(&[document("a.csv", &format!("name,answer,hours\nAna,{ana}\nBo,{bo}\n"))]);
    assert!(whole.rows.iter().all(|row| !row.remarks.contains(crate::texts::ROW_IS_SHORT)));
    let joined = format!("name,answer,hours\nAna,\"{ana},2\nBo,{bo}\",3\n");
    let problems = crate::Class::read(&[document("a.csv", &joined)]).problems;
    assert!(problems.len() == 1 && problems[0].contains("line 2"), "{problems:?}");
}

#[test]
fn a_time_that_does_not_exist_orders_no_attempts() {
    let is_ordered = |time: &str| {
        let [first, second] = ["Ana", "Ana Roy"].map(|name| token(name, GOOD));
        let rows = format!("2026-03-01 10:00:00,a@uni.example,{first}\n{time},a@uni.example,{second}");
        let class = crate::Class::read(&[document("a.csv", &format!("Timestamp,Email,Token\n{rows}"))]);
        class.students[0].has_ordered_attempts()
    };
    assert!(is_ordered("2026-02-28 23:30:00"));
    assert!(!is_ordered("2026-02-30 10:00:00") && !is_ordered("2026-02-28 24:30:00"));
}

#[test]
fn a_zip_gives_its_files_and_names_those_that_are_unreadable() {
    let word = zip(&[("word/document.xml", b"<d xmlns:w='w'><w:p><w:t>nets</w:t><w:t>plit</w:t></w:p></d>")]);
    let inner = zip(&[("Åsa.docx", &word)]);
    let all = zip(&[
        ("a/own.zip", &inner),
        ("__MACOSX/a/._own.zip", b"\0"),
        ("b.pdf", b"%PDF-1.7"),
        ("empty.txt", b""),
    ]);
    let found = documents("all.zip", &all);
    assert_eq!(found[0], document("all.zip/a/own.zip/Åsa.docx", "netsplit\n"));
    assert!(found.len() == 3 && found[1].text.is_err() && found[2] == document("all.zip/empty.txt", ""));
    for length in 4..all.len() {
        assert!(documents("cut.zip", &all[..length]).iter().any(|one| one.text.is_err()));
    }
}

#[test]
fn an_uploads_prose_is_not_reported_as_missed_submissions_but_a_lists_rows_are() {
    let kim = token("Kim", GOOD);
    let page = format!("<html>\n<p>Dear lecturer</p>\n<p>{}</p>", kim.replace("good", "go<wbr>od"));
    let list = format!("name,answer\nKim,{kim}\nJo,none\n");
    let found = documents("a.zip", &zip(&[("kim.html", page.as_bytes()), ("all.csv", list.as_bytes())]));
    for (document, ungraded) in found.iter().zip([0, 1]) {
        let read = crate::lines::Submissions::in_document(document).expect("it has a token");
        assert_eq!((read.tokens, read.ungraded.len()), (vec![Token::new("Kim", GOOD)], ungraded));
    }
}

#[test]
fn a_picture_is_not_text_and_an_empty_zip_is_still_a_submission() {
    assert!(documents("a.png", b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR")[0].text.is_err());
    let class = zip(&[("kim.zip", &zip(&[(".DS_Store", b"")])), (".jo.txt", b"Sorry")]);
    assert_eq!(
        documents("a.zip", &class),
        [document("a.zip/kim.zip", ""), document("a.zip/.jo.txt", "Sorry")]
    );
}

#[test]
fn a_long_text_is_kept_only_if_grading_needs_it() {
    let log = "Compiling\n".repeat(200);
    let answer = format!("{log}{}", token("Kim", GOOD));
    let found = documents("a.zip", &zip(&[("build.log", log.as_bytes()), ("answer.txt", answer.as_bytes())]));
    assert_eq!(found, [document("a.zip/build.log", ""), document("a.zip/answer.txt", &answer)]);
}

#[test]
#[ignore = "slow"]
fn a_document_with_too_many_elements_is_refused() {
    let xml = format!("<d>{}</d>", "<p/>".repeat(1_000_000));
    let found = documents("a.docx", &zip(&[("word/document.xml", xml.as_bytes())]));
    assert_eq!(found[0].text, Err(crate::texts::DOCUMENT_TOO_LARGE.to_owned()));
}

#[test]
fn a_gigabyte_in_a_class_zip_is_neither_read_nor_charged_to_other_students() {
    const GAP: u64 = 1 << 30;
    let mut bytes = zip(&[("ana.txt", token("Ana", GOOD).as_bytes()), ("bo.mp4", b"")]);
    // Makes the last file a gigabyte long, which moves the list of files by as much.
    let find = |signature: &[u8]| bytes.windows(4).rposition(|window| window == signature).expect("a record");
    let (record, end) = (find(b"PK\x01\x02"), find(b"PK\x05\x06"));
    let field =
        |bytes: &[u8], at: usize| u32::from_le_bytes(bytes[at..at + 4].try_into().expect("four bytes"));
    let list = field(&bytes, end + 16) as usize;
    for at in [record + 20, record + 24, end + 16] {
        let larger = field(&bytes, at) + GAP as u32;
        bytes[at..at + 4].copy_from_slice(&larger.to_le_bytes());
    }
    let found = crate::files::read_blocking("a.zip", bytes.len() as u64 + GAP, |range| {
        assert!(range.end - range.start <= 16 << 20, "{range:?} is read at once");
        let mut part = vec![0; (range.end - range.start) as usize];
        for (index, byte) in bytes.iter().enumerate() {
            let at = index as u64 + if index < list { 0 } else { GAP };
            if range.contains(&at) {
                part[(at - range.start) as usize] = *byte;
            }
        }
        Ok(part)
    });
    let graded = grade(&found);
    assert_eq!(graded.statuses(), [("Ana", Status::Solved), ("a.zip/bo.mp4", Status::NoToken)]);
    assert!(graded.rows[1].details.contains("too large"));
}

#[test]
fn a_workbook_of_microsoft_forms_is_read_with_its_dates_and_gaps() {
    let strings = format!(
        "<sst><si><t>Start time</t></si><si><t>Email</t></si><si><r><t>kim@</t></r><r><t>uni.example</t></r></si><si><t>{}</t></si></sst>",
        token("Kim", GOOD)
    );
    let sheet = "<worksheet><row><c r='A1' t='s'><v>0</v></c><c r='B1' t='s'><v>1</v></c><c r='C1' t='inlineStr'><is><t>Name</t></is></c>\
        <c r='D1' t='str'><v>Token</v></c></row><row><c r='A2' s='1'><v>46357.5</v></c><c r='B2' t='s'><v>2</v></c><c r='D2' t='s'><v>3</v></c></row></worksheet>";
    let parts = [
        ("xl/workbook.xml", "<w/>"),
        (
            "xl/styles.xml",
            "<styleSheet><cellXfs><xf numFmtId='0'/><xf numFmtId='22'/></cellXfs></styleSheet>",
        ),
        ("xl/sharedStrings.xml", &strings),
        ("xl/worksheets/sheet1.xml", sheet),
    ];
    let graded = grade(&documents("Form.xlsx", &zip(&parts.map(|(name, text)| (name, text.as_bytes())))));
    assert_eq!(
        graded.cells()[1][..5],
        ["2026-12-01 12:00:00", "kim@uni.example", "", &token("Kim", GOOD), "1"]
    );
}
