//! Tests the list of the metrics that a scenario can produce.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::time::{Span, Time};

#[test]
fn every_metric_of_a_run_is_known_before_it_starts() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests");
    let goldens = std::fs::read_dir(format!("{folder}/goldens")).expect("the folder").flatten();
    let mut paths: Vec<_> = goldens.map(|entry| entry.path()).collect();
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "toml"));
    paths.push(format!("{folder}/manual/reference/everything.toml").into());
    let mut appeared_later = 0;
    for path in paths {
        let scenario = text::parse(&std::fs::read_to_string(&path).expect("text")).expect("valid");
        let mut session = Session::new(scenario).expect("valid");
        let (possible, at_first) = (session.possible_metrics(), session.metrics().list().len());
        session.seek(Time::ZERO + Span::from_s(2), u64::MAX);
        for metric in session.metrics().list() {
            let is_known =
                possible.iter().any(|known| (&known.name, &known.title) == (&metric.name, &metric.title));
            assert!(is_known, "{} in {}", metric.name, path.display());
        }
        appeared_later += session.metrics().list().len().saturating_sub(at_first);
    }
    assert!(appeared_later > 100, "{appeared_later}");
}
