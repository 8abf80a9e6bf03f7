//! Links of every format and revision open with their whole scenario, and play.

use netsplit_scenario::Session;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_sim::cluster::Progress;
use serde_json::{Value, json};

use super::{Record, scenario_fields};

fn open(record: &Record) -> SharedRun {
    link::decode(record.text).unwrap_or_else(|problems| panic!("{} doesn't open: {problems:?}", record.name))
}

fn contents(shared: &SharedRun) -> Value {
    json!({ "until_ns": shared.until.0, "scenario": scenario_fields(&shared.scenario) })
}

fn assert_plays(name: &str, shared: SharedRun) {
    let mut session =
        Session::new(shared.scenario).unwrap_or_else(|problems| panic!("{name} doesn't start: {problems:?}"));
    assert_eq!(session.advance(shared.until, u64::MAX), Progress::Reached, "{name}");
    let operations = &session.cluster().history().operations;
    assert!(operations.iter().any(|operation| operation.outcome.is_success()), "{name} serves no request");
}

#[test]
fn links_keep_their_contents_and_play() {
    let records = Record::all_in(include_str!("links.txt"));
    assert_eq!(records.len(), 22);
    for record in records {
        let shared = open(&record);
        record.assert_matches(&contents(&shared));
        assert_plays(record.name, shared);
    }
}

#[test]
fn links_that_need_an_upgrade_open_and_play() {
    let records = Record::all_in(include_str!("upgraded_links.txt"));
    assert_eq!(records.len(), 10);
    for record in records {
        assert_plays(record.name, open(&record));
    }
}
