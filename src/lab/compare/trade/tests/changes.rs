//! The table after a change in the sentence or in Settings. Each expectation is the textbook's.

use netsplit_scenario::format::text;

use super::table::by_link;
use super::*;
use crate::design::membership::{Newcomer, Place};
use crate::design::setup::controls::Entry;
use crate::design::setup::headline::Phrase;
use crate::state::page::panels::Panel;
use crate::state::views::Kind;

fn choose(lab: &mut Lab, phrase: Phrase, id: &str) {
    lab.choose_in_sentence(phrase, id);
    try_remedies(lab);
}

fn set(lab: &mut Lab, name: &str, value: f64) {
    lab.workspace.page.panel = Some(Panel::SETUP);
    lab.enter(name, &Entry::Number(value), true);
    try_remedies(lab);
}

fn headings(lab: &Lab) -> [String; 2] {
    lab.table().expect("the table is open").designs.map(|name| name.replace('\u{a0}', " "))
}

/// The rows that are shown. A grey one is in brackets.
fn rows(lab: &Lab) -> String {
    let rows = lab.table().expect("the table is open").rows;
    let ids =
        rows.iter().map(|row| if row.is_different { row.id.to_owned() } else { format!("({})", row.id) });
    ids.collect::<Vec<_>>().join(" ")
}

#[test]
fn a_cache_makes_reads_faster_and_some_of_them_stale() {
    let mut lab = first_screen(5_000);
    set(&mut lab, "cache_ms", 2_000.0);
    let ([old, new], [_, stale]) = (row(&lab, "read-ms"), row(&lab, "stale"));
    assert!(new < old / 2.0 && stale > 10.0);
    let headline = headline(&mut lab);
    assert!(headline.starts_with(&format!("Reads take {new:.0} ms, not {old:.0}. ")), "{headline}");
    assert!(headline.ends_with("% of reads are stale, because a client’s cache serves them."), "{headline}");
    assert_eq!(
        (rows(&lab).as_str(), headings(&lab)),
        ("read-ms stale", ["No cache".into(), "Cache for 2 s".into()])
    );
    assert_eq!(lab.run(Side::A).session.now(), Time::ZERO + Span::from_s(5), "the playhead stays");
}

#[test]
fn read_replicas_and_quorums_of_one_pay_for_their_speed_with_consistency() {
    for (mode, gain, price, shown) in [
        ("read-replicas", "Reads take 0.", "reads are stale", "read-ms visible-ms stale"),
        ("one", "Writes take ", "are overwritten and ", "write-ms visible-ms stale lost"),
    ] {
        let mut lab = first_screen(5_000);
        choose(&mut lab, Phrase::Replication, mode);
        let headline = headline(&mut lab);
        assert!(headline.starts_with(gain) && headline.contains(price), "{headline}");
        assert!(
            headline.ends_with("because writes are acknowledged before they reach every replica."),
            "{headline}"
        );
        assert_eq!(rows(&lab), shown);
    }
}

#[test]
fn two_more_raft_nodes_gain_nothing_until_two_nodes_crash() {
    let mut lab = first_screen(5_000);
    choose(&mut lab, Phrase::Replication, "raft");
    choose(&mut lab, Phrase::Nodes, "5");
    assert!(
        headline(&mut lab).starts_with("No gain in this run. It takes 5 nodes, not 3."),
        "{}",
        headline(&mut lab)
    );
    assert_eq!(rows(&lab), "(write-ms) (visible-ms) (stale) nodes");
    assert_eq!(headings(&lab), ["3 nodes", "5 nodes"]);

    choose(&mut lab, Phrase::Nodes, "3");
    assert!(lab.act(Action::Crash(NodeId(1))) && lab.act(Action::Crash(NodeId(2))));
    play_on(&mut lab, 3_000);
    choose(&mut lab, Phrase::Nodes, "5");
    assert!(
        headline(&mut lab).starts_with("Everyone is served. It takes 5 nodes, not 3."),
        "{}",
        headline(&mut lab)
    );
}

#[test]
fn a_shorter_heartbeat_applies_at_the_playhead_and_makes_no_difference() {
    let mut lab = first_screen(5_000);
    set(&mut lab, "heartbeat_ms", 50.0);
    assert!(headline(&mut lab).starts_with("No measurable difference. This change may matter"));
    assert_eq!(rows(&lab), "(write-ms) (visible-ms) (stale)");
    assert_eq!(headings(&lab), ["Heartbeat interval: 110 ms", "Heartbeat interval: 50 ms"]);
    let table = lab.table();
    assert_eq!(table.as_ref().map(|table| table.period.sent().from), Some(Time::ZERO + Span::from_s(7)));
    assert_eq!(lab.run(Side::A).session.scenario().script.len(), 1);
    let opened = by_link(&lab.workspace.address().expect("it fits"));
    assert_eq!(opened.table(), table);
}

#[test]
fn larger_batches_let_an_overloaded_disk_keep_up() {
    let scenario = text::parse(
        r#"keys = 10
        protocol = { name = "single" }
        network = { base_ms = 0.001 }
        nodes = [{ name = "server", fsync_ms = 5, group_commit = false, queue = 8 }]
        clients = [{ name = "clients", pace = { kind = "open", per_second = 1000 }, mix = { write = 1 }, linger_ms = 1000, timeout_ms = 150, batch = 2 }]"#,
    );
    let mut lab = lab();
    assert!(lab.load(scenario.expect("it is valid")));
    play_on(&mut lab, 500);
    set(&mut lab, "batch", 8.0);
    let [old, new] = row(&lab, "throughput");
    assert!((old - 400.0).abs() < 20.0 && (new - 1_000.0).abs() < 100.0, "{old} and {new}");
    let headline = headline(&mut lab);
    assert!(
        headline.starts_with("Throughput is ") && headline.contains("No downside in this run."),
        "{headline}"
    );
    assert_eq!(rows(&lab), "throughput write-ms (stale)");
}

#[test]
fn the_left_column_stays_within_one_phrase_or_one_visit_to_settings() {
    let mut lab = first_screen(5_000);
    for (phrase, id, expected) in [
        (Phrase::Replication, "raft", ["Synchronous", "Raft consensus"]),
        (Phrase::Replication, "multi-leader", ["Synchronous", "Multi-leader"]),
        (Phrase::Replication, "synchronous", ["Multi-leader", "Synchronous"]),
        (Phrase::Nodes, "5", ["3 nodes", "5 nodes"]),
    ] {
        lab.choose_in_sentence(phrase, id);
        lab.tick(0.0, &mut || true);
        assert!(lab.table().is_none_or(|table| table.is_outdated) || id == "synchronous");
        try_remedies(&mut lab);
        assert_eq!(headings(&lab), expected);
    }
    set(&mut lab, "cache_ms", 200.0);
    set(&mut lab, "cache_ms", 500.0);
    assert_eq!(headings(&lab), ["No cache", "Cache for 500 ms"]);
    lab.workspace.page.panel = None;
    lab.tick(0.0, &mut || true);
    set(&mut lab, "cache_ms", 900.0);
    assert_eq!(headings(&lab), ["Cache for 500 ms", "Cache for 900 ms"]);
}

#[test]
fn the_keys_that_sharding_adds_apply_to_both_columns_and_a_dropped_replica_is_named() {
    let mut lab = first_screen(5_000);
    choose(&mut lab, Phrase::Sharding, "range");
    let designs = lab.workspace.views.designs().expect("the table is open");
    assert!(designs.previous.keys > 6 && designs.previous.keys == lab.run(Side::A).session.scenario().keys);
    assert_eq!(headings(&lab), ["No sharding", "Range sharding"]);
    assert!(headline(&mut lab).contains("Each key has 2 replicas, not 3."), "{}", headline(&mut lab));
}

#[test]
fn an_event_or_other_requests_leave_no_table() {
    let changes: [fn(&mut Lab); 8] = [
        |lab| set(lab, "seed", 8.0),
        |lab| set(lab, "keys", 9.0),
        |lab| set(lab, "mix_read", 9.0),
        |lab| set(lab, "loss", 1.0),
        |lab| set(lab, "per_second", 4.0),
        |lab| choose(lab, Phrase::Replication, "paxos"),
        |lab| lab.apply(|lab| lab.add(Side::A, Newcomer::Client, &Place::Anywhere)),
        Lab::undo,
    ];
    for (number, change) in changes.into_iter().enumerate() {
        let mut lab = first_screen(3_000);
        choose(&mut lab, Phrase::Replication, "semisynchronous");
        assert!(lab.table().is_some());
        change(&mut lab);
        try_remedies(&mut lab);
        assert!(lab.table().is_none() && !lab.workspace.views.has(Kind::Table), "change {number}");
    }
}

#[test]
fn a_resize_that_drops_a_fault_and_an_assignment_get_no_table() {
    let mut lab = first_screen(3_000);
    lab.act(Action::Crash(NodeId(2)));
    choose(&mut lab, Phrase::Nodes, "2");
    assert!(lab.table().is_none());
    lab.workspace.page.hosting.assignment.code = Some(String::new());
    choose(&mut lab, Phrase::Replication, "raft");
    assert!(lab.table().is_none());
}

#[test]
fn a_switch_during_an_incident_replays_it_with_the_buttons_table() {
    let mut pressed = cut_off_tokyo();
    try_remedies(&mut pressed);
    press(&mut pressed);
    let mut lab = cut_off_tokyo();
    lab.workspace.page.reduced_motion = false;
    lab.choose_in_sentence(Phrase::Replication, "raft");
    assert!(lab.clock().playing && lab.run(Side::A).session.seek_target() < Time::ZERO + Span::from_s(5));
    // The playhead is before the fault now, but the second switch still covers it.
    lab.choose_in_sentence(Phrase::Replication, "multi-leader");
    run_trials(&mut lab);
    assert!(lab.table().is_some_and(|table| table.is_counting));
    let frames = (0..1_000).take_while(|_| (lab.tick(20.0, &mut || true), lab.clock().playing).1).count();
    assert!((200..=310).contains(&frames), "about six seconds: {frames}");
    assert_eq!(lab.table(), pressed.table());
    assert!(headline(&mut lab).starts_with("Everyone is served. "), "{}", headline(&mut lab));
}

#[test]
fn the_headings_count_a_node_that_has_joined() {
    let mut lab = first_screen(3_000);
    lab.apply(|lab| lab.add(Side::A, Newcomer::Node, &Place::Named("Delhi".to_owned())));
    play_on(&mut lab, 3_000);
    lab.apply(|lab| lab.remove(Side::A, "n2"));
    try_remedies(&mut lab);
    assert_eq!((headings(&lab), row(&lab, "nodes")), (["4 nodes".into(), "3 nodes".into()], [4.0, 3.0]));
}

#[test]
fn a_rise_that_may_be_chance_is_no_clear_price() {
    let mut lab = first_screen(5_000);
    choose(&mut lab, Phrase::Replication, "one");
    set(&mut lab, "cache_ms", 400.0);
    let [old, new] = row(&lab, "stale");
    assert!(new > old && rows(&lab).contains("(stale)"), "{old} and {new}: {}", rows(&lab));
    assert!(headline(&mut lab).contains("No clear downside in this run."), "{}", headline(&mut lab));
}

#[test]
fn the_left_column_survives_a_pinned_sliders_return_to_it() {
    let mut lab = first_screen(3_000);
    lab.compare.pin.touch(&lab.workspace.runs[Side::A], "cache_ms");
    lab.apply(|lab| lab.compare.pin.pin(&mut lab.workspace));
    lab.apply(|lab| lab.workspace.close_view(Kind::Trend));
    let left = ["1", "0", "2"].map(|position| {
        lab.apply(|lab| lab.move_pin(position));
        try_remedies(&mut lab);
        headings(&lab)[0] == "No cache"
    });
    assert_eq!(left, [true, false, true]);
}
