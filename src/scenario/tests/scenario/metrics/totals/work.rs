//! Tests the metrics of queueing and batching, the distributions and the CSV export.

use netsplit_scenario::metrics::{Quantity, Series};
use netsplit_scenario::model::{Client, Node, ParameterValue, Step, StepAction};
use netsplit_scenario::{Metrics, Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::faults::random_failures::{RandomFailures, Reliability, at_least};
use netsplit_sim::history::{Call, CallKind};
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::setup::{Mix, Pace, Position};
use netsplit_sim::time::{Span, Time};

use super::{ms, two_nodes, value};
use crate::generate::playable;

/// One node that works 1 ms on a message and 0.02 ms on each operation in it, and a client that sends 20 reads per ms.
fn one_node(batch: u16) -> Scenario {
    let here = Position { x_km: 0, y_km: 0 };
    let node =
        Node { service: Span::from_ms(1), service_per_operation: Span::from_us(20), ..Node::new("n1", here) };
    let client = Client {
        pace: Pace::Open { per_second: 20_000.0 },
        mix: Mix { read: 1, ..Mix::default() },
        batch,
        linger: Span::from_s(1),
        timeout: Span::from_s(60),
        ..Client::new("c1", here)
    };
    Scenario { nodes: vec![node], clients: vec![client], ..Scenario::empty("single") }
}

pub(super) fn played(scenario: Scenario, until: u64) -> Session {
    let mut session = Session::new(scenario).expect("valid");
    session.advance(ms(until), u64::MAX);
    session
}

#[test]
#[ignore = "slow"]
fn batching_does_what_its_formula_says() {
    // 1 ms a message and 0.02 ms an operation at 20 arrivals per ms: the published figures.
    let published = [
        (1, 0.98, None),
        (10, 8.33, Some(0.225)),
        (25, 16.67, Some(0.6)),
        (50, 25.0, Some(1.225)),
        (100, 33.3, Some(2.475)),
        (500, 45.45, Some(12.475)),
    ];
    for (batch, rate, wait) in published {
        let mut session = played(one_node(batch), 1_000);
        let metrics = session.metrics();
        let measured = value(metrics, "operations_per_busy_ms.n1").expect("it worked");
        assert!((measured / rate - 1.0).abs() < 0.005, "{batch}: {measured} for {rate}");
        let Some(wait) = wait else {
            assert!(metrics.get("batch.wait_ms").is_none(), "one by one, nothing is gathered");
            continue;
        };
        let measured = value(metrics, "batch.wait_ms").expect("gathered");
        assert!((measured / wait - 1.0).abs() < 0.03, "{batch}: {measured} for {wait}");
        assert_eq!(value(metrics, "batch.operations_mean"), Some(f64::from(batch)));
    }
}

#[test]
fn each_operation_costs_its_share_however_it_comes() {
    let service =
        |batch| value(played(one_node(batch), 200).metrics(), "service.n1.mean_ms").expect("worked");
    assert!((service(1) - 1.02).abs() < 1e-9, "a single request carries one operation");
    assert!((service(50) - 2.0).abs() < 1e-9);
    let mut free = one_node(50);
    free.nodes[0].service_per_operation = Span::ZERO;
    let service = value(played(free, 200).metrics(), "service.n1.mean_ms").expect("worked");
    assert!((service - 1.0).abs() < 1e-9);
}

/// Random arrivals and random work: the M/M/1 queue, over many seeds.
#[test]
#[ignore = "slow"]
fn the_queue_is_as_long_as_theory_says() {
    let run = |seed, load: f64| {
        let mut scenario = one_node(1);
        scenario.seed = seed;
        scenario.nodes[0].service_per_operation = Span::ZERO;
        scenario.nodes[0].service_varies = true;
        scenario.clients[0].pace = Pace::Open { per_second: load * 1_000.0 };
        let mut session = played(scenario, 20_000);
        let metrics = session.metrics();
        let of = |name| value(metrics, name).expect("measured");
        assert!((of("utilisation.n1") - load).abs() < 0.03, "{}", of("utilisation.n1"));
        // Little: the mean number that wait is the arrival rate times the mean wait.
        let little = of("throughput_per_s") / 1_000.0 * of("waiting.n1.mean_ms");
        assert!((of("queue.n1.mean") / little - 1.0).abs() < 0.05, "{} and {little}", of("queue.n1.mean"));
        of("response_over_service.n1")
    };
    for load in [0.5, 0.8] {
        let ratios: Vec<f64> = (0..12).map(|seed| run(seed, load)).collect();
        let mean = ratios.iter().sum::<f64>() / 12.0;
        let variance = ratios.iter().map(|ratio| (ratio - mean) * (ratio - mean)).sum::<f64>() / 11.0;
        let error = 3.0 * (variance / 12.0).sqrt();
        let theory = 1.0 / (1.0 - load);
        assert!((mean - theory).abs() < error, "{load}: {mean} +- {error}, {theory}");
        assert!(error < 0.1 * theory, "{load}: {error}");
    }
}

#[test]
fn a_window_has_the_work_of_its_time() {
    let mut scenario = one_node(1);
    scenario.nodes[0].service_per_operation = Span::ZERO;
    scenario.clients[0].pace = Pace::Silent;
    let read = |at_ms| Step {
        at: ms(at_ms),
        action: StepAction::Do(Action::Operate(ClientId(0), Call::Read { key: Key(0) })),
    };
    // Three at once, 0.1 ms away: served from 10.1 to 13.1; one more at 20.1.
    scenario.script = vec![read(10), read(10), read(10), read(20)];
    let mut session = played(scenario, 40);
    let metrics = session.metrics();
    let of = |from, to, name: &str| {
        let window = metrics.window(ms(from), ms(to));
        window.iter().find(|metric| metric.name == name).unwrap_or_else(|| panic!("{name}")).value
    };
    let close = |value: Option<f64>, expected: f64| {
        assert!(value.is_some_and(|value| (value - expected).abs() < 1e-9), "{value:?} for {expected}");
    };
    close(of(0, 40, "utilisation.n1"), 0.1);
    close(of(10, 20, "utilisation.n1"), 0.3);
    close(of(12, 14, "utilisation.n1"), 0.55);
    // Two wait for 1 ms, then one for 1 ms.
    close(of(10, 20, "queue.n1.mean"), 0.3);
    assert_eq!((of(10, 20, "queue.n1.max"), of(20, 40, "queue.n1.max")), (Some(2.0), Some(0.0)));
    close(of(0, 20, "waiting.n1.mean_ms"), 1.0);
    close(of(0, 20, "response_over_service.n1"), 2.0);
    close(of(20, 40, "response_over_service.n1"), 1.0);
    assert_eq!(of(30, 40, "response_over_service.n1"), None);
}

#[test]
fn operations_cost_what_their_nodes_do() {
    let mut scenario = one_node(1);
    let mut free = played(scenario.clone(), 100);
    assert!(free.metrics().list().iter().all(|metric| !metric.name.contains("price")), "nobody gave one");
    scenario.clients[0].pace = Pace::Closed { think: Span::ZERO };
    scenario.nodes[0].price = 0.75;
    scenario.nodes.push(Node { price: 0.25, ..Node::new("n2", Position::default()) });
    let mut session = played(scenario, 12_200);
    let metrics = session.metrics();
    // Each read takes 1.02 ms and 0.1 ms each way: 2,950,819 in an hour.
    assert_eq!(value(metrics, "price_per_hour"), Some(1.0));
    let million = value(metrics, "price_per_million_operations").expect("it was measured");
    assert!((million - 1.22 / 3.6).abs() < 1e-4, "{million}");
    let window = metrics.window(ms(0), ms(0));
    let found = window.iter().find(|metric| metric.name == "price_per_million_operations");
    assert_eq!(found.expect("it is listed").value, None, "nothing was done");
}

/// Going back cuts the record of the work too; playing on from there measures the same as before.
#[test]
fn going_back_and_on_measures_the_same() {
    let mut scenario = playable(11, "quorum");
    for node in &mut scenario.nodes {
        (node.service, node.fsync) = (Span::from_us(900), Span::from_us(300));
    }
    scenario.clients[0].batch = 4;
    scenario.clients[0].pace = Pace::Open { per_second: 400.0 };
    scenario.clients[0].linger = Span::from_ms(20);
    let mut straight = played(scenario.clone(), 3_000);
    let mut winding = played(scenario, 2_500);
    for to in [700, 1_900, 3_000] {
        winding.seek(ms(to), u64::MAX);
        winding.metrics();
    }
    let figures = straight.metrics().list();
    assert_eq!(winding.metrics().list(), figures);
    let names = ["queue.n1.max", "waiting.n2.mean_ms", "batch.wait_ms", "utilisation.n1"];
    for name in names {
        let value = value(straight.metrics(), name);
        assert!(value.is_some_and(|value| value > 0.0), "{name}: {value:?}");
    }
    let window = winding.metrics().window(Time::ZERO, Time::MAX);
    for metric in window {
        assert_eq!(Some(&metric), straight.metrics().get(&metric.name));
    }
}

/// Every distribution has what the exact figures of the same run say, within 0.1 %.
#[test]
fn distributions_agree_with_exact_figures() {
    let mut scenario = playable(11, "quorum");
    scenario.nodes.iter_mut().for_each(|node| node.service = Span::from_us(300));
    let mut session = played(scenario, 3_000);
    let metrics = session.metrics();
    let pairs = [
        (Quantity::Latency(Some(CallKind::Read)), "read"),
        (Quantity::Latency(Some(CallKind::Write)), "write"),
        (Quantity::VisibleCopies, "visible_copies"),
        (Quantity::VisibleCopiesAfterAck, "visible_copies_after_ack"),
        (Quantity::VisibleEverywhere, "visible_everywhere"),
        (Quantity::VisibleEverywhereAfterAck, "visible_everywhere_after_ack"),
        (Quantity::Staleness, "stale_reads"),
    ];
    let mut seen = 0;
    for (from, to) in [(Time::ZERO, Time::MAX), (ms(1_000), ms(1_400))] {
        let window = metrics.window(from, to);
        for (quantity, name) in pairs {
            let spread = metrics.distribution(quantity, from, to);
            for (share, figure) in [(0.5, "p50_ms"), (0.99, "p99_ms"), (1.0, "max_ms")] {
                let name = format!("{name}.{figure}");
                let exact = window.iter().find(|metric| metric.name == name).expect("a figure").value;
                let got = spread.quantile_ms(share);
                assert_eq!(got.is_some(), exact.is_some(), "{name}");
                if let (Some(got), Some(exact)) = (got, exact) {
                    assert!((got - exact).abs() <= exact * 0.001, "{name}: {got} for {exact}");
                    seen += 1;
                }
            }
        }
    }
    assert!(seen > 24, "{seen}");
    let reads: usize = metrics.versions_behind(Time::ZERO, Time::MAX).iter().map(|(_, reads)| reads).sum();
    let points = metrics.points().iter().filter(|point| point.versions_behind.is_some()).count();
    assert_eq!(reads, points);
    // Windows add up.
    let count = |from, to| metrics.distribution(Quantity::Latency(None), from, to).count();
    assert_eq!(count(Time::ZERO, ms(1_000)) + count(ms(1_000), Time::MAX), count(Time::ZERO, Time::MAX));
}

/// A store that loses what it acknowledged: no copy shows it any more.
#[test]
fn writes_that_no_copy_shows_are_counted() {
    let mut scenario = two_nodes();
    let step = |at_ms, action| Step { at: ms(at_ms), action };
    let cut = StepAction::Do(Action::Cut(NodeId(0).into(), NodeId(1).into()));
    scenario.script.insert(1, step(6, cut));
    scenario.script.truncate(4);
    scenario.script.push(step(50, StepAction::Do(Action::Wipe(NodeId(0)))));
    let mut session = Session::new(scenario).expect("valid");
    session.seek(ms(45), u64::MAX);
    assert_eq!(session.metrics().value("unseen_writes"), Some(0.0));
    session.seek(ms(60), u64::MAX);
    assert_eq!(session.metrics().value("unseen_writes"), Some(1.0), "the write at 10 ms never left n1");
}

fn columns(table: &str) -> (usize, usize) {
    let mut lines = table.split_terminator("\r\n");
    let head = lines.next().expect("a line of headings").split(',').count();
    let rows: Vec<_> = lines.collect();
    assert!(rows.iter().all(|row| row.contains('"') || row.split(',').count() == head), "{table}");
    (head, rows.len())
}

#[test]
fn tables_have_a_line_for_each_thing() {
    let mut scenario = two_nodes();
    scenario.nodes[0].service = Span::from_us(1);
    let mut session = played(scenario, 200);
    let metrics: &Metrics = session.metrics();
    let table = |series| metrics.csv(series, Time::ZERO, Time::MAX);
    assert_eq!(columns(&table(Series::Operations)), (8, 6));
    assert_eq!(columns(&table(Series::Writes)), (6, 3));
    assert_eq!(columns(&table(Series::Metrics)), (5, metrics.window(Time::ZERO, Time::MAX).len()));
    let writes = table(Series::Writes);
    assert!(writes.contains("\r\n5,0,100,0.2"), "{writes}");
    assert_eq!(columns(&metrics.csv(Series::Operations, ms(10), ms(20))), (8, 2));
}

#[test]
fn wear_becomes_ordinary_steps_in_one_undo() {
    let before = two_nodes();
    let machines = Reliability { mtbf: Span::from_ms(900), mttr: Span::from_ms(100) };
    let wear = RandomFailures {
        machines,
        regions: Reliability::default(),
        nodes: None,
        seed: 4,
        from: ms(50),
        until: ms(60_000),
    };
    let with = before.with_wear(&wear).expect("it fits");
    assert!(with.script.is_sorted_by_key(|step| step.at));
    assert_eq!(with.script.len(), before.script.len() + wear.actions(&before.nodes).len());
    let mut session = Session::new(before.clone()).expect("valid");
    session.advance(ms(100), u64::MAX);
    let added = session.edit().add_wear(&wear).expect("it fits");
    assert_eq!(added, wear.actions(&before.nodes).len());
    assert_eq!(session.scenario(), &with);
    assert!(session.edit().undo());
    assert_eq!(session.scenario(), &before);
    let sentence = |wear: RandomFailures| before.with_wear(&wear).expect_err("it does not fit").to_string();
    let often = Reliability { mtbf: Span::from_ms(10), mttr: Span::from_ms(1) };
    let many = sentence(RandomFailures { machines: often, ..wear });
    assert!(
        many.starts_with("script: a script can have at most 2000 steps, but it has 7 and these faults add "),
        "{many}"
    );
    let at_once = Reliability { mttr: Span::ZERO, ..machines };
    assert_eq!(
        sentence(RandomFailures { machines: at_once, ..wear }),
        "mttr: expected more than 0 and at most 5000000 hours, but found 0"
    );
    assert_eq!(
        sentence(RandomFailures { regions: at_once, ..wear }),
        "region_mttr: expected more than 0 and at most 5000000 hours, but found 0"
    );
    let never = sentence(RandomFailures { machines: Reliability::default(), ..wear });
    assert!(never.starts_with("mtbf: expected more than 0"), "{never}");
    assert_eq!(sentence(RandomFailures { from: Time::MAX, ..wear }), "from: expected no later than until");
}

/// Three copies of which any one serves reads, as clients feel them: in one region they are no better than the region, and in
/// three they hardly ever fail together.
#[test]
#[ignore = "slow"]
fn clients_feel_whether_copies_share_a_region() {
    let regions = Reliability { mtbf: Span::from_s(9), mttr: Span::from_s(1) };
    let machines = Reliability { mtbf: Span::from_s(19), mttr: Span::from_s(1) };
    let served = |spread: bool| {
        let shares = (0..12).map(|seed| {
            let mut scenario = playable(seed, "quorum");
            scenario.protocol.parameters.insert("r".to_owned(), ParameterValue::Count(1));
            scenario.script.clear();
            (scenario.links, scenario.network) = (Vec::new(), Default::default());
            for (place, node) in (0..).zip(&mut scenario.nodes) {
                node.region = if spread { place } else { 0 };
            }
            scenario.clients.truncate(1);
            let client = &mut scenario.clients[0];
            client.pace = Pace::Open { per_second: 2.0 };
            client.mix = Mix { read: 1, ..Mix::default() };
            (client.timeout, client.retries) = (Span::from_ms(40), 2);
            let wear = RandomFailures {
                machines,
                regions,
                nodes: None,
                seed,
                from: Time::ZERO,
                until: ms(1_000_000),
            };
            let mut session = played(scenario.with_wear(&wear).expect("it fits"), 1_000_000);
            value(session.metrics(), "availability").expect("it was asked")
        });
        shares.collect::<Vec<f64>>()
    };
    let mut unserved = Vec::new();
    for (spread, formula) in [(false, 0.9 * at_least(1, 3, 0.95)), (true, at_least(1, 3, 0.9 * 0.95))] {
        let shares = served(spread);
        let mean = shares.iter().sum::<f64>() / 12.0;
        let variance = shares.iter().map(|share| (share - mean) * (share - mean)).sum::<f64>() / 11.0;
        let error = 3.0 * (variance / 12.0).sqrt();
        assert!((mean - formula).abs() < error, "{spread}: {mean} +- {error}, {formula}");
        assert!(error < 0.03, "{spread}: {error}");
        unserved.push(1.0 - mean);
    }
    assert!(unserved[0] > 10.0 * unserved[1], "{unserved:?}");
}

#[test]
fn a_flush_counts_as_utilisation_only_without_group_commit() {
    let utilisation = |group_commit: bool| {
        let mut scenario = one_node(1);
        scenario.nodes[0] =
            Node { fsync: Span::from_ms(5), group_commit, ..Node::new("n1", Position::default()) };
        scenario.clients[0].pace = Pace::Open { per_second: 100.0 };
        scenario.clients[0].mix = Mix { write: 1, ..Mix::default() };
        let mut session = Session::new(scenario).expect("it is valid");
        session.advance(Time::ZERO + Span::from_s(5), u64::MAX);
        session.metrics().get("utilisation.n1").cloned().expect("every node has it")
    };
    let [shared, own] = [true, false].map(utilisation);
    assert_eq!(shared.value, Some(0.0));
    assert!(own.value.is_some_and(|busy| (0.4..0.6).contains(&busy)), "{own:?}");
    assert!(own.meaning.contains("only with group_commit = false"), "{}", own.meaning);
}
