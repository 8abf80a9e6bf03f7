//! Work is charged where it is done, so more shards mean more throughput and faster scans.

use netsplit_scenario::Session;
use netsplit_sim::time::Span;

use super::failures::{ended_after, run};

fn served_per_second(session: &Session) -> usize {
    ended_after(session, 2).iter().filter(|operation| operation.outcome.is_success()).count() / 4
}

/// The throughput of nodes that can serve 100 requests a second each, under twice that load.
fn saturated(nodes: u16, client: &str) -> usize {
    let settings = format!(
        "keys = 64\nprotocol = {{ name = 'single' }}\npartitioning = {{ scheme = 'range', replicas = 1 }}
        clients = [{{ name = 'c1', pace = {{ kind = 'open', per_second = {} }}, {client} }}]",
        200 * nodes
    );
    served_per_second(&run(&settings, nodes, ", service_ms = 10, queue = 20", 6))
}

#[test]
#[ignore = "slow"]
fn throughput_grows_with_the_nodes_unless_one_key_is_hot() {
    let served = [1, 2, 4, 8, 16].map(|nodes| saturated(nodes, "caches_map = true"));
    assert!(served.is_sorted() && served[4] >= 12 * served[0], "{served:?}");
    let (forwarded, hot) =
        (saturated(8, "home = 'round-robin'"), saturated(8, "caches_map = true, zipf = 4"));
    assert!(forwarded > 6 * served[0] && hot < 2 * served[0], "{forwarded} and {hot}");
}

#[test]
fn forwarded_requests_obey_the_queues_limit() {
    let settings = "protocol = { name = 'primary-backup', acks = 0 }
        clients = [{ name = 'c1', pace = { kind = 'open', per_second = 350 }, mix = { read = 1 }, home = 'round-robin' }]";
    let served = served_per_second(&run(settings, 5, ", service_ms = 10, queue = 20", 6));
    assert!((85..=100).contains(&served), "{served}");
}

#[test]
fn shards_scan_in_parallel() {
    let settings = "keys = 400\nprotocol = { name = 'single' }\npartitioning = { scheme = 'range', replicas = 1, deadline_ms = 5000 }
        clients = [{ name = 'c1', mix = { query_all = 1 }, operations = 1, timeout_ms = 10000 }]";
    for (nodes, ms) in [(1, 400), (4, 100), (10, 40)] {
        let session = run(settings, nodes, ", service_per_operation_ms = 1", 1);
        let query = session.cluster().history().queries[0];
        let took = query.returned.expect("it has ended").since(query.invoked);
        assert!(
            query.done == 400 && (Span::from_ms(ms)..Span::from_ms(ms + 2)).contains(&took),
            "{nodes} nodes: {took:?}"
        );
    }
}

#[test]
fn background_messages_grow_linearly_and_are_counted_apart() {
    let idle = |nodes| {
        let settings =
            "keys = 90\nprotocol = { name = 'single' }\npartitioning = { scheme = 'modulo', replicas = 1 }";
        let totals = run(settings, nodes, "", 10).cluster().totals();
        assert_eq!(totals.control_messages, totals.messages);
        totals.messages
    };
    assert!(idle(90) < 10 * idle(9), "{} and {}", idle(90), idle(9));
}
