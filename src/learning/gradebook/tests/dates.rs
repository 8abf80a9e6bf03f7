//! Dates that may begin with the day or with the month.

use super::*;
use crate::texts::{DATES_ARE_AMBIGUOUS, ORDER_IS_UNKNOWN};

const LAST_COUNTS: &str = "Attempt 2 of 2 counts (the last).";

/// A form with Kim's solution, then Kim's failed attempt, and then a row of another student for each further time.
fn form(times: &[&str]) -> Document {
    let row = |(index, time): (usize, &&str)| match index {
        0 | 1 => format!("\"{time}\",kim@uni.example,{}\n", token("Kim", [GOOD, BAD][index])),
        _ => format!("\"{time}\",other{index}@uni.example,\n"),
    };
    let rows: String = times.iter().enumerate().map(row).collect();
    document("form.csv", &format!("Timestamp,Email,Token\n{rows}"))
}

fn kim(times: &[&str]) -> (Status, String) {
    let row = grade(&[form(times)]).rows.remove(0);
    (row.status, row.remarks)
}

#[test]
fn the_later_attempt_counts_in_each_form_of_a_date() {
    for times in [
        ["11/2/2026", "10/30/2026"],
        ["02/11/2026 08:00:00", "30/10/2026 09:00:00"],
        ["02-11-2026 08:00", "30-10-2026 09:00"],
        ["1/2/27 8:00", "12/30/26 9:00"],
        ["02.01.27", "03.12.26"],
        ["10/30/2026 1:05:00 PM", "10/30/2026 11:00:00 AM"],
        ["10/30/26, 1:05\u{202f}AM", "10/30/26, 12:30\u{202f}AM"],
        ["30/10/2026 1:05:00 p.m.", "30/10/2026 11:00:00 a.m."],
        ["30/10/2026 1:05:00 p.\u{a0}m.", "30/10/2026 11:00:00 a.\u{a0}m."],
    ] {
        assert_eq!(kim(&times), (Status::Solved, LAST_COUNTS.to_owned()), "{times:?}");
    }
}

#[test]
fn another_students_date_decides_between_day_and_month() {
    assert_eq!(kim(&["4/3/2026", "3/4/2026", "3/13/2026"]), (Status::Solved, LAST_COUNTS.to_owned()));
    assert_eq!(kim(&["4/3/2026", "3/4/2026", "13/3/2026"]), (Status::NotSolved, LAST_COUNTS.to_owned()));
}

#[test]
fn ambiguous_dates_get_a_remark_only_if_they_decide_which_attempt_counts() {
    assert_eq!(kim(&["6/10/2026", "5/10/2026"]), (Status::Solved, LAST_COUNTS.to_owned()));
    for times in [["4/3/2026", "3/4/2026"], ["3/4/2026", "4/3/2026"]] {
        assert_eq!(kim(&times), (Status::NotSolved, format!("{LAST_COUNTS} {DATES_ARE_AMBIGUOUS}")));
        let best = grade_with(&[form(&times)], &Options { counted: Counted::Best, ..Options::default() });
        assert_eq!(best.rows[0].remarks, "Attempt 1 of 2 counts (the best).");
    }
}

#[test]
fn mixed_or_incomplete_dates_leave_the_rows_in_their_order() {
    for times in [
        &["4/3/2026", "3/4/2026", "3/13/2026", "13/3/2026"][..],
        &["3/25 9:30", "3/14 9:30"],
        &["10:11:12", "9:10:11"],
        &["26-03-25", "26-03-14"],
        &["13/13/2026", "3/14/2026"],
    ] {
        assert_eq!(kim(times), (Status::NotSolved, format!("{LAST_COUNTS} {ORDER_IS_UNKNOWN}")), "{times:?}");
    }
}

#[test]
fn a_longer_export_settles_the_dates_of_an_earlier_one() {
    let times = ["4/3/2026", "3/4/2026", "3/13/2026"];
    let row = grade(&[form(&times[..2]), form(&times)]).rows.remove(0);
    assert_eq!((row.status, &*row.remarks), (Status::Solved, LAST_COUNTS));
}
