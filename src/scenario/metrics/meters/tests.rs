//! Readings of made-up requests and of real runs.

use super::*;
use crate::Session;
use crate::edit::templates;
use crate::model::ParameterValue;

fn at(ms: u64) -> Time {
    Time::ZERO + Span::from_ms(ms)
}

fn write(client: u16, called_ms: u64, ended_ms: Option<u64>) -> Request {
    Request {
        op: OpId(0),
        client: ClientId(client),
        is_write: true,
        called: at(called_ms),
        ended: ended_ms.map(at),
        succeeded: ended_ms.is_some(),
        is_outvoted: false,
        forged: None,
        versions_behind: None,
    }
}

fn reading(requests: &[Request], from_ms: u64, to_ms: u64) -> Reading {
    Reading::of(requests, 2, Window { from: at(from_ms), to: at(to_ms) })
}

fn value(estimate: Option<Estimate>) -> Option<f64> {
    estimate.map(|estimate| estimate.value)
}

#[test]
fn a_slow_client_has_the_same_weight_as_a_busy_one() {
    let mut requests: Vec<Request> = (0..50).map(|n| write(0, n * 10, Some(n * 10 + 10))).collect();
    requests.push(write(1, 0, Some(390)));
    assert_eq!(value(reading(&requests, 0, 500).latency_ms(true, &|_| true)), Some(200.0));
}

/// Two clients whose writes take 10 and 110 ms, from 0 to 2 s. Each argument is a part of a scenario file.
fn with_load(first: &str, second: &str, script: &str) -> (Reading, crate::Scenario) {
    let source = format!(
        "protocol = {{ name = 'single' }}\nnodes = [{{ name = 'n1' }}]\n\
        clients = [{{ name = 'a', {first} }}, {{ name = 'b', {second} }}]\nscript = [{script}]"
    );
    let scenario = crate::format::text::parse(&source).expect("it is valid");
    let requests = [write(0, 0, Some(10)), write(1, 1_500, Some(1_610))];
    (Reading::by_load(&requests, &scenario, Window { from: at(0), to: at(2_000) }), scenario)
}

fn open(per_second: u32) -> String {
    format!("pace = {{ kind = 'open', per_second = {per_second} }}, mix = {{ write = 1 }}")
}

fn write_ms(first: &str, second: &str, script: &str) -> f64 {
    let ms = value(with_load(first, second, script).0.latency_ms(true, &|_| true)).expect("they write");
    libm::round(1e6 * ms) / 1e6
}

#[test]
fn a_client_is_weighted_by_its_rate_of_that_kind_of_request() {
    assert_eq!(write_ms(&open(30), &open(10), ""), 35.0);
    let mostly_reads = "pace = { kind = 'open', per_second = 100 }, mix = { read = 9, write = 1 }";
    assert_eq!(write_ms(mostly_reads, &open(30), ""), 85.0);
}

#[test]
fn a_rate_counts_only_while_it_applies() {
    let pace = |client: &str, pace: &str| {
        format!("{{ at = '1s', action = 'set-pace', client = '{client}', pace = {pace} }}")
    };
    let raised = pace("b", "{ kind = 'open', per_second = 50 }");
    assert_eq!(write_ms(&open(10), &open(10), &raised), 85.0);
    let added = pace("b", "{ kind = 'open', per_second = 20 }");
    assert_eq!(write_ms(&open(30), "pace = { kind = 'absent' }, mix = { write = 1 }", &added), 35.0);
    assert_eq!(write_ms(&open(10), &open(15), &pace("a", "{ kind = 'absent' }")), 85.0);
    assert_eq!(write_ms(&open(30), &format!("{}, operations = 20", open(500)), ""), 35.0);
}

#[test]
fn the_weights_are_equal_unless_every_client_has_an_open_pace() {
    assert_eq!(write_ms(&open(30), "pace = { kind = 'closed', think_ms = 100 }", ""), 60.0);
    assert_eq!(write_ms(&open(30), "pace = { kind = 'silent' }", ""), 60.0);
    let waits_later =
        "{ at = '1s', action = 'set-pace', client = 'b', pace = { kind = 'closed', think_ms = 1 } }";
    assert_eq!(write_ms(&open(30), &open(10), waits_later), 60.0);
}

#[test]
fn the_metrics_of_the_meters_keep_their_equal_weights() {
    let metric = |second: u32, name: &str| {
        let (reading, scenario) = with_load(&open(30), &open(second), "");
        list(&reading, &scenario).into_iter().find(|metric| metric.name == name)?.value
    };
    assert_eq!([metric(10, "meters.write_ms"), metric(10, "by_load.write_ms")], [Some(60.0), Some(35.0)]);
    assert_eq!([metric(30, "meters.write_ms"), metric(30, "by_load.write_ms")], [Some(60.0), None]);
}

#[test]
fn most_requests_fail_only_if_the_latency_leaves_them_out() {
    let failed = Request { succeeded: false, ..write(1, 0, Some(30)) };
    let late = write(1, 0, Some(1_500));
    assert!(reading(&[write(0, 0, Some(1)), failed, failed], 0, 2_000).mostly_fails(true));
    assert!(!reading(&[write(0, 0, Some(1)), failed], 0, 2_000).mostly_fails(true));
    assert!(!reading(&[write(0, 0, Some(1)), late, late], 0, 2_000).mostly_fails(true));
}

#[test]
fn a_waiting_client_is_unserved_although_it_sends_nothing_more() {
    let mut requests: Vec<Request> = (0..400).map(|n| write(0, n * 10, Some(n * 10 + 10))).collect();
    requests.push(write(1, 100, None));
    let later = reading(&requests, 2_000, 4_000);
    assert_eq!((value(later.availability(None)), later.unserved_clients(true)), (Some(0.5), 1));
    assert_eq!(later.availability(Some(false)), None, "there were no reads");
    let early = reading(&requests, 0, 150);
    assert_eq!((value(early.availability(None)), early.unserved_clients(true)), (Some(1.0), 0));
}

#[test]
fn a_response_that_was_in_flight_at_a_fault_does_not_hide_the_outage() {
    let after = reading(&[write(0, 950, Some(1_050)), write(0, 1_050, None)], 1_000, 3_000);
    assert_eq!((after.latency_ms(true, &|_| true), after.unserved_clients(true)), (None, 1));
}

#[test]
fn a_late_success_has_a_latency_but_was_not_served() {
    let slow = reading(&[write(0, 0, Some(1_000)), write(0, 1_000, Some(3_000))], 0, 3_000);
    assert_eq!(value(slow.latency_ms(true, &|_| true)), Some(1_500.0));
    assert_eq!((value(slow.availability(Some(true))), slow.unserved_clients(true)), (Some(0.5), 0));
}

#[test]
fn availability_lies_between_its_parts() {
    let read = |client, succeeded| Request { is_write: false, succeeded, ..write(client, 0, Some(10)) };
    let failed = |client| Request { succeeded: false, ..write(client, 0, Some(10)) };
    // Each client mostly sends the kind of request that fails for it.
    let mut requests = vec![read(0, true), write(1, 0, Some(10))];
    requests.extend([failed(0), read(1, false)].repeat(3));
    let reading = reading(&requests, 0, 100);
    assert_eq!(value(reading.availability(None)), Some(0.25));
    assert_eq!([true, false].map(|kind| value(reading.availability(Some(kind)))), [Some(0.5); 2]);
    assert_eq!([true, false].map(|kind| reading.availability_part(kind)), [Some(0.25); 2]);
}

#[test]
fn an_outvoted_write_is_served_but_is_no_decision() {
    let outvoted = Request { is_outvoted: true, ..write(0, 100, Some(102)) };
    let reading = reading(&[write(0, 0, Some(100)), outvoted], 0, 200);
    let metrics = list(&reading, &templates::round_robin("paxos", templates::THREE_CONTINENTS, 3));
    let get = |name: &str| metrics.iter().find(|metric| metric.name == name).and_then(|metric| metric.value);
    assert_eq!(reading.latency_metric(true), "meters.decision_ms");
    assert_eq!(
        ["meters.decision_ms", "meters.decision_ms.client.Ada", "meters.write_ms", "meters.availability"]
            .map(get),
        [100.0, 100.0, 51.0, 1.0].map(Some)
    );
}

#[test]
fn a_reading_does_not_change_when_the_run_continues() {
    for entry in netsplit_protocols::ALL {
        let id = (entry.about)().id;
        let mut session =
            Session::new(templates::round_robin(id, templates::THREE_CONTINENTS, 3)).expect("valid");
        session.advance(at(3_000), u64::MAX);
        let isolated = netsplit_sim::action::Action::Isolate(netsplit_sim::ids::NodeId(0).into());
        session.edit().act(isolated).expect("n1 exists");
        let window = Window { from: at(2_000), to: at(4_500) };
        let mut read_at = |now: Time| {
            session.advance(now, u64::MAX);
            Reading::of(&session.requests(window), 3, window)
        };
        let first = read_at(window.to);
        assert!(first.availability(None).is_some(), "{id}");
        assert_eq!(first, read_at(at(9_000)), "{id}");
    }
}

#[test]
fn fresh_reads_are_the_reads_that_are_not_stale() {
    let mut scenario = templates::round_robin("quorum", templates::THREE_CONTINENTS, 3);
    scenario.protocol.parameters.extend(["r", "w"].map(|id| (id.to_owned(), ParameterValue::Count(1))));
    let mut session = Session::new(scenario).expect("valid");
    session.advance(at(5_000), u64::MAX);
    let metrics = session.window_metrics(Window { from: Time::ZERO, to: at(5_000) });
    let get = |name: &str| metrics.iter().find(|metric| metric.name == name).and_then(|metric| metric.value);
    let (fresh, stale) = (get("meters.fresh_reads").expect("reads"), get("stale_reads").expect("reads"));
    assert!(stale > 0.0 && (fresh + stale - 1.0).abs() < 1e-12, "{fresh} {stale}");
}
