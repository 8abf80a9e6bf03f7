//! Tests the measured load, and the causes of an overload, on real runs.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::metrics::meters::throughput::Throughput;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::time::Time;

use super::bottleneck::Cause;
use super::{Level, Load, WINDOW};

const RANGES: &str = "protocol = { name = 'single' }\npartitioning = { scheme = 'range', replicas = 1 }";
const BACKUPS: &str = "protocol = { name = 'primary-backup', acks = 0, reads = 'any' }";
const END: Time = Time(3_000_000_000);

/// Four nodes that process 100 messages a second each, and one client.
fn run(settings: &str, rate: u32, client: &str) -> Session {
    let node = |n: u32| format!("{{ name = 'n{n}', x_km = {n}, service_ms = 10, queue = 10 }}");
    let nodes = [1, 2, 3, 4].map(node).join(", ");
    let keys = if client.contains("sequential") { 1_000 } else { 60 };
    let client = format!("{{ name = 'Ada', pace = {{ kind = 'open', per_second = {rate} }}, {client} }}");
    let scenario =
        text::parse(&format!("keys = {keys}\nnodes = [{nodes}]\nclients = [{client}]\n{settings}"));
    let mut session = Session::new(scenario.expect("it can be read")).expect("it is valid");
    session.advance(END, u64::MAX);
    session
}

fn frame(session: &Session) -> Frame {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    frame
}

fn load(session: &mut Session) -> Load {
    let frame = frame(session);
    Load::of(session, &frame)
}

fn cause(settings: &str, rate: u32, client: &str) -> Cause {
    let load = load(&mut run(settings, rate, client));
    load.bottleneck.clone().unwrap_or_else(|| panic!("no node is overloaded: {load:?}")).cause
}

#[test]
fn a_node_is_as_busy_as_its_rate_and_its_service_time_imply() {
    let load = load(&mut run(RANGES, 160, "caches_map = true"));
    for node in &load.nodes {
        assert!((25.0..55.0).contains(&node.served), "{node:?}");
        assert!((node.busy.expect("it is limited") - node.served / 100.0).abs() < 0.04, "{node:?}");
        assert_eq!(node.level(), Level::Normal);
    }
    assert_eq!(load.bottleneck, None);
}

#[test]
fn a_hot_shard_fills_its_nodes_queue_and_the_rest_is_refused() {
    let mut session = run(RANGES, 280, "caches_map = true, zipf = 0.7");
    let load = load(&mut session);
    let hot = &load.nodes[0];
    assert_eq!((hot.busy, hot.level(), hot.queue_limit), (Some(1.0), Level::Overloaded, Some(10)));
    assert!((95.0..=101.0).contains(&hot.served) && hot.waiting >= 6, "{hot:?}");
    let total = Throughput::of(&session.requests(load.window), load.window, END);
    assert!((total.served - load.nodes.iter().map(|node| node.served).sum::<f64>()).abs() < 0.01);
    assert!(hot.refused > 30.0 && (total.shortfall(true) - hot.refused).abs() < 8.0, "{total:?} {hot:?}");
}

#[test]
fn the_cause_follows_from_where_the_requests_went() {
    assert_eq!(cause(RANGES, 600, "caches_map = true"), Cause::Saturated);
    assert!(matches!(cause(RANGES, 200, "caches_map = true, zipf = 3"), Cause::HotKey { key: Key(0), .. }));
    assert_eq!(cause(RANGES, 200, "caches_map = true, keys = { kind = 'sequential' }"), Cause::RisingKeys);
    assert_eq!(cause(BACKUPS, 200, "home = 'n1', mix = { read = 1 }"), Cause::LeaderTakesAll);
    assert_eq!(cause(BACKUPS, 200, "home = 'n2', mix = { read = 1 }"), Cause::Clients(1.0));
    assert_eq!(cause(BACKUPS, 600, "home = 'round-robin', mix = { read = 1 }"), Cause::Saturated);
    assert_eq!(
        cause(&BACKUPS.replace("acks = 0", "acks = 3"), 70, "home = 'round-robin'"),
        Cause::LeaderTakesWrites
    );
    assert_eq!(
        cause("protocol = { name = 'quorum', r = 1, w = 4, n = 4 }", 200, "home = 'round-robin'"),
        Cause::ReplicatedWrites
    );
}

#[test]
fn a_slowed_node_is_a_fault_and_not_a_bottleneck() {
    let script = "script = [{ at = '1s', action = 'slow', node = 'n2', times = 10 }]";
    let load = load(&mut run(&format!("{script}\n{RANGES}"), 160, "caches_map = true"));
    assert_eq!((load.nodes[1].level(), &load.bottleneck), (Level::Overloaded, &None));
}

#[test]
fn the_rates_change_only_a_few_times_a_second_and_dont_depend_on_the_frames() {
    let mut session = run(RANGES, 280, "caches_map = true, zipf = 0.7");
    let (mut followed, mut changes) = (load(&mut session), 0);
    for step in 1..=50 {
        let before = followed.nodes.clone();
        session.advance(Time(END.0 + step * 20_000_000), u64::MAX);
        let frame = frame(&session);
        followed.update(&mut session, &frame, WINDOW);
        followed.find_bottleneck(&session, &frame);
        changes += u32::from(followed.nodes != before);
    }
    assert_eq!((changes, &followed), (4, &load(&mut session)));
    assert_eq!(followed.bottleneck.map(|one| one.node), Some(NodeId(0)));
}

#[test]
fn requests_in_flight_are_no_shortfall() {
    let mut session = run(RANGES, 160, "caches_map = true");
    let start = Window { from: Time::ZERO, to: Time(50_000_000) };
    let rates = Throughput::of(&session.requests(start), start, END);
    assert!(rates.offered > rates.served, "{rates:?}");
    assert!(rates.shortfall(false) == 0.0);
}

#[test]
fn work_that_began_before_the_window_counts_for_every_worker() {
    // With 5 s, no message begins or ends in the window.
    for (workers, service, rate, least) in [(6, "90ms", 100, 1.0), (12, "200ms", 30, 0.3), (3, "5s", 20, 1.0)]
    {
        let file = format!(
            "protocol = {{ name = 'single' }}
            nodes = [{{ name = 'db', workers = {workers}, service = '{service}' }}]
            clients = [{{ name = 'Ada', pace = {{ kind = 'open', per_second = {rate} }} }}]"
        );
        let mut session = Session::new(text::parse(&file).expect("it can be read")).expect("it is valid");
        session.advance(END, u64::MAX);
        let load = load(&mut session);
        let metrics = session.window_metrics(load.window);
        let metric = metrics.iter().find(|metric| metric.name == "utilisation.db").and_then(|one| one.value);
        let busy = load.nodes[0].busy.expect("it is limited");
        assert!(busy >= least && (busy - metric.expect("it is measured")).abs() < 0.01, "{busy} {metric:?}");
    }
}
