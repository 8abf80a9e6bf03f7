//! The simulator's numbers agree with a textbook's predictions. `support/textbook` has the generator and the rules.

mod regressions;

use std::path::Path;

use netsplit_experiments::all_modes::Comparison;
use netsplit_scenario::Scenario;
use netsplit_scenario::format::text;
use netsplit_sim::setup::{Failover, Home};
use netsplit_test_seeds::{runs_all_seeds, scaled};
use netsplit_tests::textbook::{Case, failures, lossy, runs, tables};

fn scenario_at(path: &Path) -> Scenario {
    text::parse(&std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap()).unwrap()
}

fn assert_none(failures: &[String]) {
    assert!(failures.is_empty(), "{} disagreements:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn a_few_generated_runs_agree_with_the_textbook() {
    assert_none(&failures(1..9));
}

#[test]
#[ignore = "slow"]
fn clients_return_to_a_chain_that_has_backed_off_during_a_long_partition() {
    assert_none(&failures([7_045, 7_253, 8_256].into_iter()));
}

#[test]
#[ignore = "slow"]
fn generated_runs_and_tables_agree_with_the_textbook() {
    assert_none(&failures(0..scaled(5_000)));
}

#[test]
#[ignore = "slow"]
fn clients_that_never_fail_over_disagree_with_the_textbook() {
    let stay = |scenario: &mut Scenario| {
        scenario.clients.iter_mut().for_each(|client| client.failover = Failover::Off);
    };
    let wrong = (0..100).filter(|seed| runs::check(&Case::new(*seed), stay).is_err()).count();
    assert!(wrong >= 5, "only {wrong} of 100 cases notice");
}

#[test]
#[ignore = "slow"]
fn the_tables_of_the_examples_are_plausible() {
    let list = |folder: &Path| std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let folders = list(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../static/runs"));
    let mut paths: Vec<_> = folders.flat_map(|folder| list(&folder)).collect();
    paths.sort();
    assert!(paths.len() > 100);
    let mut failures = Vec::new();
    for path in paths.iter().step_by(if runs_all_seeds() { 1 } else { 5 }) {
        let table = Comparison::new(&scenario_at(path), false).finish();
        failures
            .extend(tables::check_plausible(&table).err().map(|why| format!("{}: {why}", path.display())));
    }
    assert_none(&failures);
}

#[test]
#[ignore = "slow"]
fn a_client_that_takes_lossy_links_in_turn_does_harm() {
    let take_turns = |scenario: &mut Scenario| {
        (scenario.clients[0].home, scenario.clients[0].failover) = (Home::RoundRobin, Failover::Off);
    };
    assert!((0..20).any(|seed| lossy::check(&lossy::scenario(seed), take_turns).is_err()));
}
