//! Which replicas a coordinator asks, if it asks only R or W of them.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::time::{Span, Time};

const QUORUM: &str =
    "keys = 25\nprotocol = { name = 'quorum', r = 2, w = 2, ask = 'minimum', silence = '250ms' }";
const LOCAL: &str = "nodes = [{ name = 'a' }, { name = 'b' }, { name = 'c' }]";

/// The share of the first client's requests from `from_s` on that took over 10 ms.
fn slow_share(scenario: &str, from_s: u64, until_s: u64) -> f64 {
    let protocol = if scenario.contains("protocol =") { "" } else { QUORUM };
    let scenario = text::parse(&format!("{protocol}\n{scenario}")).expect("a scenario");
    let mut session = Session::new(scenario).expect("valid");
    session.advance(Time::ZERO + Span::from_s(until_s), u64::MAX);
    let own = session.cluster().history().operations.iter().filter(|one| one.client.index() == 0);
    let late = own.filter(|one| one.invoked >= Time::ZERO + Span::from_s(from_s));
    let latencies: Vec<Span> = late.filter_map(|one| Some(one.returned?.since(one.invoked))).collect();
    assert!(latencies.len() >= 10, "{latencies:?}");
    latencies.iter().filter(|latency| **latency > Span::from_ms(10)).count() as f64 / latencies.len() as f64
}

#[test]
fn even_the_first_request_stays_at_the_coordinators_site() {
    assert_eq!(slow_share(
        "sites = [{ name = 'Lima', latitude = -12, longitude = -77 }, { name = 'Oslo', latitude = 60, longitude = 11 }]
        nodes = [{ name = 'a', site = 'Lima' }, { name = 'far', site = 'Oslo' }, { name = 'b', site = 'Lima' }]
        clients = [{ name = 'app', site = 'Lima', home = 'a' }]",
        0,
        10,
    ), 0.0);
}

#[test]
fn without_sites_the_response_times_decide() {
    let nodes = "nodes = [{ name = 'a' }, { name = 'far', x_km = 6000 }, { name = 'b', x_km = 100 }]";
    assert_eq!(slow_share(&format!("{nodes}\nclients = [{{ name = 'app', home = 'a' }}]"), 1, 10), 0.0);
}

#[test]
fn a_replica_that_has_become_the_nearest_is_found() {
    let share = slow_share(
        "nodes = [{ name = 'a' }, { name = 'b', x_km = 3000 }, { name = 'c', x_km = 9000 }]
        clients = [{ name = 'app', home = 'a' }]
        script = [{ at = '3s', action = 'move', site = 'c', x_km = 50, y_km = 0 }]",
        12,
        20,
    );
    assert_eq!(share, 0.0);
}

#[test]
fn a_replicas_own_requests_do_not_end_its_suspicion() {
    let script = "script = [{ at = '1s', action = 'cut-one-way', from = 'a', to = 'b' }]";
    // With W = 3, each of b's writes reaches a.
    let clients = "clients = [{ name = 'app', home = 'a' }, { name = 'other', home = 'b', mix = { write = 1 }, write_level = 'all' }]";
    assert_eq!(slow_share(&format!("{LOCAL}\n{clients}\n{script}"), 5, 30), 0.0);
}

#[test]
fn a_suspicion_outlasts_any_pause_between_requests() {
    let clients = "clients = [{ name = 'app', home = 'a', pace = { kind = 'closed', think = '20s' } }]";
    let script = "script = [{ at = '1s', action = 'crash', node = 'b' }]";
    assert_eq!(slow_share(&format!("{LOCAL}\n{clients}\n{script}"), 200, 800), 0.0);
}

#[test]
fn a_write_with_version_vectors_is_forwarded_to_the_nearest_replica() {
    let scenario = "keys = 25
        protocol = { name = 'quorum', r = 1, w = 1, ask = 'minimum', versions = 'vectors' }
        sites = [
            { name = 'Lima', latitude = -12, longitude = -77 },
            { name = 'Ica', latitude = -14, longitude = -76, replicas = 1 },
            { name = 'Oslo', latitude = 60, longitude = 11, replicas = 1 },
        ]
        nodes = [{ name = 'a', site = 'Lima' }, { name = 'far', site = 'Oslo' }, { name = 'b', site = 'Ica' }]
        clients = [{ name = 'app', site = 'Lima', home = 'a', mix = { write = 1 } }]";
    assert_eq!(slow_share(scenario, 2, 10), 0.0);
}
