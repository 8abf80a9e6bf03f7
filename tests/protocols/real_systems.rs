//! Holds the examples of real systems to the recording in `static/real-systems/`. The files are read at run time.

use std::path::Path;
use std::sync::LazyLock;

use netsplit_experiments::real_systems::{Comparison, Difference, Measure, Point, Spread, built_in};
use netsplit_scenario::Session;
use serde_json::{Value, json};

static COMPARISON: LazyLock<Comparison> =
    LazyLock::new(|| Comparison::run(&read).unwrap_or_else(|error| panic!("{error}")));

fn read(path: &str) -> Result<String, String> {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(path);
    std::fs::read_to_string(file).map_err(|error| format!("{path}: {error}"))
}

/// Compares one case, after a change to the file whose path has this ending.
fn compare_one(id: &str, ending: &str, change: impl Fn(&mut Value)) -> Result<Comparison, String> {
    Comparison::run(&|path| {
        let text = read(path)?;
        let Ok(mut file) = serde_json::from_str::<Value>(&text) else { return Ok(text) };
        if let Some(cases) = file.get_mut("cases").and_then(Value::as_array_mut) {
            cases.retain(|case| case["id"] == id);
        }
        if path.ends_with(ending) {
            change(&mut file);
        }
        Ok(file.to_string())
    })
}

fn point<'a>(comparison: &'a Comparison, id: &str) -> &'a Point {
    comparison.points.iter().find(|point| point.id == id).unwrap_or_else(|| panic!("{id} is missing"))
}

#[test]
#[ignore = "slow"]
fn exactly_the_known_differences_are_outside_their_tolerance() {
    let surprises = COMPARISON.surprises();
    assert!(
        surprises.is_empty(),
        "\n{}\n`netsplit validate real-systems --from .` prints all points",
        surprises.join("\n")
    );
    assert!(Measure::ALL.iter().all(|measure| COMPARISON.of(*measure).count() >= 5));
}

#[test]
#[ignore = "slow"]
fn the_examples_also_fit_the_recording_that_their_settings_were_chosen_with() {
    let tuning =
        Comparison::run(&|path| read(&path.replace("measurements.json", "measurements-tuning.json")))
            .unwrap();
    assert_eq!(Measure::ALL.map(|measure| tuning.score(measure)), [(102, 105), (12, 13), (6, 10), (17, 17)]);
}

#[test]
fn the_page_has_every_file_built_in() {
    let cases: Value = serde_json::from_str(&read("static/real-systems/cases.json").unwrap()).unwrap();
    for case in cases["cases"].as_array().unwrap() {
        built_in(&format!("static/runs/systems/{}.toml", case["example"].as_str().unwrap())).unwrap();
    }
}

#[test]
fn a_miss_must_be_listed_and_a_listed_point_must_miss() {
    let comparison = compare_one("etcd-linearizable-leader", "measurements.json", |file| {
        file["cases"]["etcd-linearizable-leader"] = json!([{ "failover_ms": 60_000, "lost": 0 }]);
    });
    let surprises = |listed: &[&str]| {
        let points = listed.iter().map(|measure| format!("etcd-linearizable-leader/{measure}")).collect();
        let differences = vec![Difference { points, reason: "Because.".to_owned() }];
        Comparison { differences, ..comparison.clone().unwrap() }.surprises().join("\n")
    };
    assert_eq!(surprises(&["failover"]), "");
    assert!(
        surprises(&[])
            .starts_with("etcd-linearizable-leader/failover is outside its tolerance (real 60.0 s, ")
    );
    assert!(
        surprises(&["failover", "lost"]).starts_with("etcd-linearizable-leader/lost is within its tolerance")
    );
    assert!(surprises(&["failover", "stale"]).ends_with("there is no such point"));
}

#[test]
#[ignore = "slow"]
fn the_tolerances_are_those_that_the_page_states() {
    let (never, any) = (f64::INFINITY, &COMPARISON.points[0]);
    for (measure, real, near, far) in [
        (Measure::Latency, 1.0, 6.0, 6.1),
        (Measure::Latency, 200.0, 180.0, 179.0),
        (Measure::StaleReads, 1.0, 3.0, 3.1),
        (Measure::StaleReads, 20.0, 25.0, 25.1),
        (Measure::Failover, 8.0, 6.0, 5.9),
        (Measure::Failover, 8.0, 10.0, never),
        (Measure::Failover, never, never, 8.0),
        (Measure::LostWrites, 100.0, 125.0, 126.0),
        (Measure::LostWrites, 0.0, 0.0, 1.0),
        (Measure::LostWrites, 1.0, 1.0, 0.0),
    ] {
        let side = |median| Spread { median, ..any.real };
        let agrees = |simulated| {
            Point { measure, real: side(real), simulated: side(simulated), ..any.clone() }.agrees()
        };
        assert_eq!((agrees(near), agrees(far)), (true, false), "{measure:?} {real}");
    }
}

#[test]
#[ignore = "slow"]
fn a_point_opens_a_run_with_its_median() {
    let failover = point(&COMPARISON, "etcd-linearizable-leader/failover");
    assert!(
        failover.simulated.least < failover.simulated.median
            && failover.simulated.median < failover.simulated.most
    );
    let (mut session, until, hash) = Session::open(&failover.link).unwrap();
    session.advance(until, u64::MAX);
    assert_eq!(Some(session.hash()), hash);
    let failed = session.scenario().script[0].at;
    let writers = ["w2", "w3"].map(|name| session.find(name).unwrap());
    let operations = session.cluster().history().operations.iter();
    let writes = operations.filter(|op| writers.contains(&op.client.into()) && op.invoked > failed);
    let first = writes.filter(|op| op.outcome.is_success()).filter_map(|op| op.returned).min().unwrap();
    assert_eq!(first.since(failed).as_ms() / 1_000.0, failover.simulated.median);
}

#[test]
fn writes_that_only_an_old_primary_has_count_as_lost() {
    // Without the heal, nothing can demote the old primary.
    let comparison = compare_one("pg-async-leader", "cases.json", |file| {
        file["cases"][0]["steps"].as_array_mut().unwrap().retain(|step| step["action"] != "heal");
    });
    let lost = point(comparison.as_ref().unwrap(), "pg-async-leader/lost");
    let (mut session, until, _) = Session::open(&lost.link).unwrap();
    session.advance(until, u64::MAX);
    assert_eq!(session.metrics().value("thrown_away_writes"), Some(0.0));
    // The old primary's client writes five times a second for 20 s.
    assert!((95.0..=105.0).contains(&lost.simulated.median), "{lost:?}");
}

#[test]
fn a_mistake_in_a_file_is_reported_with_its_place() {
    for (file, field, value, expected) in [
        (
            "cases.json",
            "/cases/0/system",
            json!("mysql"),
            "cases.json: cases[1].system: expected one of etcd, ",
        ),
        ("cases.json", "/cases/0/example", json!("oracle"), "static/runs/systems/oracle.toml: "),
        ("cases.json", "/cases/0/parameters", json!({ "acs": 1 }), "pg-any1: protocol.acs: "),
        (
            "cases.json",
            "/workloads/one-key/clients/1/home",
            json!("n4"),
            "workloads.one-key.clients[2].home: ",
        ),
        ("measurements.json", "/cases/pg-any1", json!([]), "expected at least one run of pg-any1"),
        ("measurements.json", "/cases/pg-any1/0/lost", json!(-1), "cases.pg-any1[1].lost: expected a number"),
        ("measurements.json", "/measured_round_trips_ms", json!([0, 1]), "expected three round trips"),
        ("differences.json", "/differences", json!([{ "points": [] }]), "differences[1].reason: "),
    ] {
        let error = compare_one("pg-any1", file, |file| *file.pointer_mut(field).unwrap() = value.clone())
            .unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
#[ignore = "slow"]
fn the_readme_has_the_current_headline() {
    let [(fast, latencies), _, (timely, failovers), _] = Measure::ALL.map(|one| COMPARISON.score(one));
    let readme = read("README.md").unwrap();
    for part in
        [format!("{fast} of {latencies} median latencies"), format!("{timely} of {failovers} failover times")]
    {
        assert!(readme.contains(&part), "README.md should say “{part}”");
    }
}
