//! The table of two designs: its replay, its link, and the gestures that keep or close it.

use super::*;
use crate::shell::tests::{BASE, page};

fn traded() -> Lab {
    let mut lab = cut_off_tokyo();
    try_remedies(&mut lab);
    press(&mut lab);
    lab
}

pub(super) fn by_link(address: &str) -> Lab {
    let mut lab = page(address.strip_prefix(BASE).expect("it leads to the lab"));
    try_remedies(&mut lab);
    lab
}

#[test]
fn it_counts_up_during_the_replay_and_stops_at_the_end_of_the_period() {
    let mut lab = cut_off_tokyo();
    try_remedies(&mut lab);
    lab.workspace.page.reduced_motion = false;
    lab.apply(Lab::accept_trade);
    settle(&mut lab);
    assert!(
        lab.run(Side::A).session.now() < Time::ZERO + Span::from_s(5)
            && lab.compare.trade.accepted().is_some()
    );
    let mut failed = Vec::new();
    while lab.clock().playing {
        lab.tick(100.0, &mut || true);
        failed.push(row(&lab, "failed")[0]);
    }
    assert!(failed[0] == 0.0 && failed.is_sorted() && failed[failed.len() / 2] > 0.0, "{failed:?}");
    let table = lab.table();
    assert_eq!(table, traded().table());
    play_on(&mut lab, 5_000);
    assert!(lab.table() == table && table.is_some_and(|table| !table.is_counting));
}

#[test]
fn undo_restores_the_previous_run_and_a_double_click_is_one_step() {
    let mut lab = traded();
    lab.apply(Lab::accept_trade);
    lab.undo();
    assert_eq!(offered(&mut lab), "Keep serving");
    assert_eq!(lab.run(Side::A).session.scenario(), cut_off_tokyo().run(Side::A).session.scenario());
    assert!(lab.table().is_none());
}

#[test]
fn a_repair_extends_both_designs_and_another_gesture_closes_the_table() {
    let mut lab = traded();
    let failed = row(&lab, "failed")[0];
    play_on(&mut lab, 4_000);
    heal(&mut lab, 7_000);
    try_remedies(&mut lab);
    let table = lab.table().expect("it is still open");
    assert_eq!(
        (table.caption.as_str(), table.rows[3].cells[1].note.as_str()),
        ("From 5.0\u{a0}s to 20.0\u{a0}s", "overwritten")
    );
    assert!(
        row(&lab, "lost")[1] > lab.run(Side::A).account.damage.overwritten.len() as f64,
        "races count too"
    );
    // Without the heal, it would be three times as many.
    assert!((1.5 * failed..2.5 * failed).contains(&row(&lab, "failed")[0]), "{table:?}");
    lab.act(Action::Crash(NodeId(1)));
    lab.tick(0.0, &mut || true);
    assert!(lab.table().is_none() && !lab.workspace.address().unwrap().contains("before="));
}

#[test]
fn a_link_runs_the_previous_design_again() {
    let lab = traded();
    let address = lab.workspace.address().expect("it fits");
    let opened = by_link(&address);
    assert!(lab.table().is_some() && opened.workspace.address() == Some(address.clone()));
    assert_eq!(opened.table(), lab.table());
    let embed = by_link(&address.replace("#/lab/", "#/embed/"));
    assert_eq!(embed.table(), lab.table());
    let whole = crate::teach::share::embed::whole_page(&embed.workspace).expect("it links to the lab");
    assert!(!embed.compare.trade.has_button() && by_link(&whole).table().is_some(), "{whole}");
    for (part, damaged) in
        [("before=3.", "before=3.x"), ("period=", "period=x"), ("period=", "period=9"), (",", ",9999999")]
    {
        let opened = by_link(&address.replace(part, damaged));
        let notices = opened.workspace.out.notices();
        assert!(
            opened.table().is_none() && notices[0].text.contains("previous design is damaged"),
            "{damaged}"
        );
    }
}

#[test]
fn redo_brings_the_table_back() {
    for has_frame_between in [true, false] {
        let mut lab = traded();
        let table = lab.table();
        lab.undo();
        if has_frame_between {
            try_remedies(&mut lab);
            assert!(lab.table().is_none());
        }
        lab.redo();
        try_remedies(&mut lab);
        assert!(table.is_some() && lab.table() == table);
    }
}

#[test]
fn an_embed_from_the_middle_of_the_period_says_that_its_counts_are_partial() {
    let mut lab = traded();
    for (seconds, ending) in [(7, "s, so far"), (11, "s")] {
        lab.scrub(Time::ZERO + Span::from_s(seconds));
        try_remedies(&mut lab);
        let embed = by_link(&lab.workspace.address().expect("it fits").replace("#/lab/", "#/embed/"));
        let table = embed.table().expect("it is open");
        assert_eq!(table.caption, format!("From 5.0\u{a0}s to 10.0\u{a0}{ending}"));
    }
}
