//! Designs that a simplified copy would get wrong, and sites that fail.

use super::*;

fn case(name: &str) -> Year {
    let path = format!("{}/../../tests/cases/year-{name}.toml", env!("CARGO_MANIFEST_DIR"));
    play(&parse(&std::fs::read_to_string(path).unwrap()).unwrap())
}

#[track_caller]
fn assert_writes(
    year: &Year,
    assumptions: Assumptions,
    availability: f64,
    tolerance: f64,
    reason: Option<&str>,
) {
    let forecast = year.forecast(assumptions);
    let found = 1.0 - forecast.downtime(Requests::Writes);
    assert!((found - availability).abs() <= tolerance, "{found}");
    assert_eq!(words::reason(&forecast).as_deref(), reason);
}

#[test]
#[ignore = "slow"]
fn an_overloaded_design_serves_almost_nothing() {
    assert_writes(&case("overloaded"), nodes_up(0.99), 0.0, 0.02, Some(texts::ALWAYS_OVERLOADED));
}

#[test]
#[ignore = "slow"]
fn a_design_that_overloads_after_a_crash_is_down_for_that_time() {
    assert_writes(
        &case("overloaded-after-a-crash"),
        nodes_up(0.99),
        0.98,
        0.01,
        Some(texts::OVERLOADED_AFTER_CRASH),
    );
}

#[test]
fn a_read_replica_acknowledges_no_write() {
    assert_writes(&case("read-replica"), nodes_up(0.9), 0.81, 0.001, Some("because a write needs n1 and n2"));
}

#[test]
fn two_phase_commit_needs_the_nodes_of_its_keys() {
    assert_writes(&case("2pc"), nodes_up(0.9), 0.84, 0.005, None);
    assert_writes(&case("2pc-pairs"), nodes_up(0.9), 0.792, 0.01, None);
}

#[test]
fn a_client_without_failover_depends_on_its_node_whichever_leads_first() {
    let year = case("raft-fixed-client");
    assert_writes(&year, nodes_up(0.9), 0.9, 0.012, None);
    assert!(words::sum(&year.forecast(nodes_up(0.9))).contains(&texts::FIXED_CLIENTS.to_owned()));
}

#[test]
fn short_repairs_mean_many_failovers() {
    let year = case("weekly-crashes");
    let forecast = year.forecast(Assumptions { repair: Span::from_s(600), ..nodes_up(0.999) });
    let minutes = forecast.downtime(Requests::Writes) * DAYS * 24.0 * 60.0;
    assert!((9.0..14.0).contains(&minutes), "{minutes}");
    assert_eq!(words::times(forecast.repairs()), "158");
}

#[test]
#[ignore = "slow"]
fn a_design_that_replaces_dead_nodes_gets_a_bound() {
    let year = case("replaced");
    assert!(words::lead(&year.forecast(nodes_up(0.99)), true).starts_with("Writes are down at most 3 hours"));
}

#[test]
fn a_slow_network_and_a_missing_promotion_are_named() {
    assert_writes(&case("slow-links"), nodes_up(0.9), 0.0, 0.0, Some(texts::ALWAYS_SLOW));
    assert_writes(&play(&cities("asynchronous", 3)), nodes_up(0.9), 0.9, 0.001, Some(texts::NO_PROMOTION));
}

#[test]
fn a_design_without_load_still_needs_its_nodes() {
    let mut scenario = cities("raft", 3);
    scenario
        .clients
        .iter_mut()
        .for_each(|client| client.pace = netsplit_sim::setup::Pace::Open { per_second: 0.0 });
    assert_writes(&play(&scenario), nodes_up(0.9), 0.972, 0.001, Some("because a write needs 2 of 3 nodes"));
}

/// Raft, with these numbers of nodes at the sites of the three cities.
fn placed(counts: &[usize]) -> Scenario {
    let mut scenario = cities("raft", counts.iter().sum());
    let sites = (0..).map(SiteId).zip(counts).flat_map(|(site, count)| vec![site; *count]);
    for (node, site) in (0..).map(NodeId).zip(sites) {
        scenario.put_at(node.into(), site);
    }
    scenario
}

#[test]
#[ignore = "slow"]
fn a_second_site_alone_does_not_help_a_majority() {
    for (counts, expected) in [(&[3][..], 0.9), (&[2, 1], 0.9), (&[2, 2], 0.81), (&[1, 1, 1], 0.972)] {
        let year = play(&placed(counts));
        let forecast = year.forecast(Assumptions { site_uptime: 0.9, ..nodes_up(1.0) });
        assert!((1.0 - forecast.downtime(Requests::Writes) - expected).abs() < 1e-4, "{counts:?}");
        let both = year.forecast(Assumptions { site_uptime: 0.9, ..nodes_up(0.8) });
        assert!((both.combinations().map(|one| one.probability).sum::<f64>() - 1.0).abs() < 1e-12);
    }
}

#[test]
fn spreading_the_nodes_helps_when_their_site_causes_the_downtime() {
    let (mut scenario, reliable) = (placed(&[3]), Assumptions { site_uptime: 0.999, ..nodes_up(0.999) });
    let reason = "mostly because all nodes fail together when Ashburn does";
    let year = play(&scenario);
    assert_writes(&year, reliable, 0.999, 1e-5, Some(reason));
    let causes: Vec<bool> = year.forecast(reliable).groups().iter().map(|one| one.is_due_to_sites).collect();
    assert_eq!(causes, [false, false, false, true]);
    spread(&mut scenario);
    assert!(play(&scenario).forecast(reliable).downtime(Requests::Writes) < 2e-5);
}

/// Synchronous replication stops at every first crash, and Raft only at a second one.
#[test]
fn a_repair_is_urgent_if_its_failure_stops_requests() {
    let (crashes, up) = (3.0 * 0.01 * DAYS, 0.99);
    // Under synchronous replication, the primary's crash also stops the reads when a backup is already down.
    for (mode, fraction) in [("synchronous", (1.0 + 2.0 * up * up) / 3.0), ("raft", 2.0 * up * (1.0 - up))] {
        let year = play(&cities(mode, 3));
        let forecast = year.forecast(nodes_up(up));
        assert!((forecast.repairs() - crashes).abs() < 1e-9);
        assert!(
            (forecast.urgent_repairs() - crashes * fraction).abs() < 1e-9,
            "{mode}: {}",
            forecast.urgent_repairs()
        );
    }
}
