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

/// The fields that the upgrade changes in a link, each by its table and its name. Null is the default, which isn't written.
fn upgrades(link: &str) -> Vec<(&'static str, &'static str, Value)> {
    let silent = json!({ "kind": "silent" });
    let silenced = vec![("/clients/1", "operations", Value::Null), ("/clients/1", "pace", silent.clone())];
    let one_controller = vec![("/partitioning", "controllers", json!(1))];
    match link {
        "zero-operations" => silenced,
        "zero-operations-with-later-steps" => [silenced, vec![("/script/0", "pace", silent)]].concat(),
        "shards-without-controllers" | "shards-with-zero-controllers" => one_controller,
        "x-with-shards" | "x-with-a-controller" => {
            vec![("/script/0", "key", Value::Null), ("/script/1", "key", Value::Null)]
        }
        "only-spares-at-replica-sites" | "only-spares-at-replica-sites-with-ranges" => {
            vec![("/sites/1", "replicas", json!(1))]
        }
        "format-1-without-revision" => [silenced, one_controller].concat(),
        _ => Vec::new(),
    }
}

#[test]
fn links_that_need_an_upgrade_keep_their_other_fields_and_play() {
    let records = Record::all_in(include_str!("upgraded_links.txt"));
    assert_eq!(records.len(), 10);
    for mut record in records {
        let (_, scenario) =
            record.fields.iter_mut().find(|(field, _)| *field == "scenario").expect("it has one");
        for (table, field, value) in upgrades(record.name) {
            let table = scenario.pointer_mut(table).and_then(Value::as_object_mut).expect(table);
            table.insert(field.to_owned(), value);
            table.retain(|_, value| !value.is_null());
        }
        let shared = open(&record);
        record.assert_matches(&contents(&shared));
        assert_eq!(shared.hash, None, "{}", record.name);
        assert_plays(record.name, shared);
    }
}
