//! Compares years with the binomial formula, and with figures that were derived by hand.

mod cases;
mod long_runs;

use netsplit_scenario::edit::templates;
use netsplit_scenario::format::text::parse;
use netsplit_scenario::model::{ParameterValue, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::time::Span;

use super::*;
use crate::design::resize;
use crate::replication_modes::{MODES, listed, no_replication};

const THREE_CITIES: &str = include_str!("../../../../static/runs/replication/three-cities.toml");

fn cities(mode: &str, nodes: usize) -> Scenario {
    let mode = MODES.iter().find(|one| one.id == mode).unwrap();
    let mut scenario = mode.led_by_first_node(&parse(THREE_CITIES).unwrap()).0;
    resize(&mut scenario, Some(mode), nodes);
    scenario
}

fn try_to_play(scenario: &Scenario) -> Result<Year, Problem> {
    let design = healthy(scenario, Time::MAX);
    let mut year = Year::new(&design);
    for plan in plans(&design)? {
        year.add(&trial::play(design.clone(), &plan).map_err(Problem::Trial)?)?;
    }
    Ok(year)
}

/// Only nodes fail, and a repair takes a day.
fn nodes_up(uptime: f64) -> Assumptions {
    Assumptions { uptime, site_uptime: 1.0, repair: Span::from_s(86_400) }
}

fn play(scenario: &Scenario) -> Year {
    try_to_play(scenario).unwrap()
}

/// The probability that fewer than `needed` of the nodes are up.
fn too_few(needed: usize, nodes: usize, uptime: f64) -> f64 {
    let ways = |up: usize| (0..up).fold(1.0, |ways, step| ways * (nodes - step) as f64 / (step + 1) as f64);
    (0..needed)
        .map(|up| ways(up) * libm::pow(uptime, up as f64) * libm::pow(1.0 - uptime, (nodes - up) as f64))
        .sum()
}

/// The pauses come on top of the formula. None of these designs needs more than five seconds for a failover.
#[track_caller]
fn assert_downtime(year: &Year, requests: Requests, formula: impl Fn(f64) -> f64) {
    for uptime in [0.9, 0.99, 0.9999] {
        let year = year.forecast(nodes_up(uptime));
        let (pauses, expected) = (year.pauses(requests), formula(uptime));
        let found = year.downtime(requests) - pauses;
        let groups: Vec<_> = year.groups().iter().map(|group| group.failed).collect();
        assert!((found - expected).abs() <= 1e-9 * expected + 1e-18, "{found} for {expected}: {groups:?}");
        assert!(pauses * DAYS * SECONDS_PER_DAY < 5.0 * year.crashes());
    }
}

fn compare_with_binomial_formula(nodes: usize) {
    let majority = nodes / 2 + 1;
    let mut unequal = cities("quorum", nodes);
    let (r, w) = (nodes.div_ceil(3), nodes + 1 - nodes.div_ceil(3));
    for (id, count) in [("r", r), ("w", w)] {
        unequal.protocol.parameters.insert(id.to_owned(), ParameterValue::Count(count as u64));
    }
    for (scenario, writes, reads) in [
        (cities("synchronous", nodes), nodes, None),
        (cities("raft", nodes), majority, Some(majority)),
        (cities("quorum", nodes), majority, Some(majority)),
        (cities("one", nodes), 1, Some(1)),
        (unequal, w, Some(r)),
    ] {
        let year = play(&scenario);
        assert_downtime(&year, Requests::Writes, |uptime| too_few(writes, nodes, uptime));
        assert_downtime(&year, Requests::Reads, |uptime| {
            reads.map_or(1.0 - uptime, |r| too_few(r, nodes, uptime))
        });
        assert_eq!(year.need(Requests::Writes), Some(Need::AtLeast(writes, nodes)));
    }
}

#[test]
fn one_and_two_nodes_follow_the_binomial_formula() {
    (1..=2).for_each(compare_with_binomial_formula);
}

#[test]
#[ignore = "slow"]
fn three_to_nine_nodes_follow_the_binomial_formula() {
    (3..=9).for_each(compare_with_binomial_formula);
}

/// A takeover needs two nodes. So the last node serves only if it was already the primary: Ashburn after both orders of the
/// backups, London after Ashburn and then Tokyo, and Tokyo never. That is three of the six orders of two crashes.
#[test]
fn automatic_failover_survives_half_of_the_orders_of_two_crashes() {
    let year = play(&cities("failover", 3));
    assert_downtime(&year, Requests::Writes, |up| (1.0 - up) * (1.0 - up) * (1.5 * up + 1.0 - up));
    assert_eq!((year.need(Requests::Writes), words::reason(&year.forecast(nodes_up(0.9)))), (None, None));
}

fn sharded(mode: &str, replicas: u64) -> Year {
    let shards = format!("keys = 24\npartitioning = {{ scheme = 'range', replicas = {replicas} }}");
    let mut scenario = parse(&THREE_CITIES.replace("keys = 6", &shards).replace("acks = 2, ", "")).unwrap();
    resize(&mut scenario, None, 4);
    play(&MODES.iter().find(|one| one.id == mode).unwrap().over(&scenario).0)
}

/// Each key needs its own replicas, wherever the other shards are.
#[test]
#[ignore = "slow"]
fn a_shard_is_as_available_as_its_own_replicas() {
    let single = sharded(no_replication().id, 1);
    assert_downtime(&single, Requests::Writes, |uptime| 1.0 - uptime);
    assert!(
        single.forecast(nodes_up(0.9)).combinations().any(|one| one.failed[0] > 0.0 && one.failed[0] < 1.0)
    );
    assert_downtime(&sharded("quorum", 3), Requests::Writes, |uptime| too_few(2, 3, uptime));
    assert_downtime(&sharded("raft", 3), Requests::Reads, |uptime| too_few(2, 3, uptime));
}

#[test]
#[ignore = "slow"]
fn every_protocol_serves_everything_with_all_nodes_and_nothing_with_none() {
    let three = cities("synchronous", 3);
    for mode in listed(&three) {
        let groups = play(&cities(mode.id, 3)).forecast(nodes_up(0.9)).groups();
        assert_eq!([groups[0].failed, groups[3].failed], [[0.0; 2], [1.0; 2]], "{}", mode.id);
    }
}

#[test]
fn with_reliable_nodes_the_pauses_decide() {
    let year = play(&cities("raft", 3));
    assert_eq!(words::reason(&year.forecast(nodes_up(0.9))).unwrap(), "because a write needs 2 of 3 nodes");
    assert!(
        words::reason(&year.forecast(nodes_up(0.999_999)))
            .unwrap()
            .starts_with("mostly because a crash pauses writes for ")
    );
    // Only the leader's crash takes an election.
    let mut pauses: Vec<f64> =
        [1, 2, 4].map(|node| year.runs_of(Failed::after(&[node]))[0].pause_s[0]).into();
    pauses.sort_by(f64::total_cmp);
    assert!(pauses[2] > 1.3 * pauses[0] && pauses[0] > 0.3, "{pauses:?}");
}

#[test]
fn faults_and_caches_change_nothing() {
    let (plain, mut changed) = (cities("synchronous", 3), cities("synchronous", 3));
    changed.network.loss = 0.3;
    changed.clients.iter_mut().for_each(|client| client.cache = Span::from_s(600));
    changed.script.push(Step { at: Time(1), action: StepAction::Do(Action::Crash(NodeId(1))) });
    let year = play(&changed);
    assert_eq!(year.runs, play(&plain).runs);
    assert_eq!(words::about_reads(&year).unwrap(), "only Ashburn serves reads");
    assert_eq!(words::sum(&year.forecast(nodes_up(0.9))), ["Writes are down for 89 + 10 = 99 days."]);
}

#[test]
fn a_node_that_has_joined_by_then_can_fail_too() {
    let mut scenario = templates::round_robin("raft", templates::ONE_REGION, 3);
    scenario.join_node(scenario.new_node(), Time::ZERO + Span::from_s(2));
    assert_eq!([Time::ZERO, Time::MAX].map(|at| healthy(&scenario, at).nodes.len()), [3, 4]);
}

#[test]
#[ignore = "slow"]
fn an_unfinished_year_has_a_figure_only_if_the_missing_runs_cant_change_it() {
    for (mode, has_figure) in [("synchronous", true), ("raft", false)] {
        let design = healthy(&cities(mode, 7), Time::MAX);
        let mut year = Year::new(&design);
        year.add(&trial::play(design.clone(), &plans(&design).unwrap()[0]).unwrap()).unwrap();
        assert_eq!(
            (
                year.forecast(nodes_up(0.95)).has_figure(),
                year.forecast(nodes_up(0.9)).groups().len(),
                year.need(Requests::Writes)
            ),
            (has_figure, 3, None)
        );
    }
}

#[test]
#[ignore = "slow"]
fn a_design_that_is_too_large_or_too_busy_has_no_year() {
    assert_eq!(try_to_play(&cities("raft", 10)), Err(Problem::TooManyNodes(10)));
    let mut busy = cities("raft", 3);
    busy.clients[0].timeout = Span::from_s(3_000);
    assert_eq!(try_to_play(&busy), Err(Problem::Trial(Failure::TooManyEvents)));
}

#[test]
fn nines_are_counted_in_the_rounded_percentage() {
    let expected = [
        (0.271, "99 days", "72.9% up"),
        (1.0 - 0.9, "37 days", "90% up: one nine"),
        (0.001_004, "9 hours", "99.9% up: three nines"),
        (0.001_4, "12 hours", "99.86% up: two nines"),
        (1e-6, "32 seconds", "99.9999% up: six nines"),
        (0.905, "331 days", "9.5% up"),
        (1.0, "365 days", "0% up"),
        (0.0, "under a second", "over 99.9999999% up"),
    ];
    for (downtime, duration, nines) in expected {
        assert_eq!((words::duration(downtime).as_str(), words::nines(downtime).as_str()), (duration, nines));
    }
}
