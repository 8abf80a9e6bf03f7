//! Small scenarios whose results can be worked out by hand. Each file's title describes the mistake that it guards against.

use std::path::Path;

use netsplit_experiments::all_modes::{Column, Comparison, Table};
use netsplit_experiments::replication_modes::MODES;
use netsplit_scenario::metrics::meters::{Reading, Window};
use netsplit_scenario::model::{Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::{Span, Time};
use netsplit_tests::textbook::tables::check_plausible;

use super::scenario_at;

fn case(name: &str) -> Scenario {
    scenario_at(Path::new(&format!("textbook/cases/{name}.toml")))
}

fn settled(scenario: Scenario) -> Reading {
    let window = Window { from: Time::ZERO + Span::from_ms(6_500), to: Time::ZERO + Span::from_s(10) };
    let mut session = Session::new(scenario).unwrap();
    session.advance(window.to, u64::MAX);
    Reading::of(&session.requests(window), session.scenario().clients.len(), window)
}

fn percent_served(scenario: Scenario, of_writes: Option<bool>) -> u32 {
    libm::round(100.0 * settled(scenario).availability(of_writes).unwrap().value) as u32
}

fn value(table: &Table, mode: &str, half: usize, column: Column) -> f64 {
    let row = table.rows.iter().find(|row| row.mode == mode).unwrap();
    column.value(&row.runs.as_ref().unwrap()[half]).unwrap()
}

#[test]
fn clients_find_a_node_that_serves_them() {
    for (name, of_writes) in [
        ("refusal", None),
        ("flapping", None),
        ("stays-with-the-old-leader", None),
        ("stalled-writes", Some(false)),
    ] {
        assert_eq!(percent_served(case(name), of_writes), 100, "{name}");
    }
}

#[test]
fn a_client_needs_its_own_link_to_the_node_that_responds() {
    assert_eq!(percent_served(case("no-relay"), None), 0);
}

#[test]
fn requests_take_no_needless_detour() {
    for (name, most_ms) in [("next-not-nearest", 1.5), ("query-per-key", 12.0)] {
        let ms = settled(case(name)).latency_ms(false, &|_| true).unwrap().value;
        assert!(ms < most_ms, "{name} takes {ms} ms");
    }
}

#[test]
fn an_old_value_that_a_retry_has_brought_back_is_stale() {
    assert_eq!(settled(case("stale-counts-as-fresh")).fresh_reads().map(|fresh| fresh.value), Some(0.0));
}

#[test]
fn on_the_first_screen_a_majority_masks_a_crash_but_not_a_partition() {
    let first_screen = scenario_at(Path::new("../static/runs/replication/three-cities.toml"));
    for mode in MODES.iter().filter(|mode| ["raft", "quorum"].contains(&mode.id)) {
        for place in 0..3 {
            let served = [Action::Crash(NodeId(place)), Action::Site(SiteId(place), SiteAction::CutOff)].map(
                |fault| {
                    let mut scenario = mode.led_by_first_node(&first_screen).0;
                    scenario
                        .script
                        .push(Step { at: Time::ZERO + Span::from_s(1), action: StepAction::Do(fault) });
                    percent_served(scenario, None)
                },
            );
            assert_eq!(served, [100, 67], "{} at place {place}", mode.id);
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_table_is_a_fair_experiment() {
    let table = |name| {
        let table = Comparison::new(&case(name), false).finish();
        assert_eq!(check_plausible(&table), Ok(()), "{name}");
        table
    };
    for name in ["dragged", "compare-long-distances", "no-clients", "rigged-clock"] {
        assert!(value(&table(name), "raft", 0, Column::Served) > 0.99, "{name}");
    }
    assert!(!table("rigged-clock").has_own_faults);
    let same_leader = table("compare-another-leader");
    let [raft, primary] = ["raft", "semisynchronous"].map(|mode| value(&same_leader, mode, 0, Column::Write));
    assert!((raft - primary).abs() < 0.1, "{raft} and {primary} ms");
    assert!(table("overload").footnotes().contains("because a is overloaded"));

    let [headline, evidence] = table("no-failover").summary().unwrap();
    assert!(
        headline.contains("Raft consensus stays fresh, and soon")
            && evidence.starts_with("Weaker guarantees don’t help"),
        "{headline} {evidence}"
    );
    let etcd = Comparison::new(&scenario_at(Path::new("../static/runs/systems/etcd.toml")), false).finish();
    let [_, evidence] = etcd.summary().unwrap();
    assert!(
        evidence.contains("as Raft consensus does") && evidence.contains("Without faults, writes take"),
        "{evidence}"
    );
}
