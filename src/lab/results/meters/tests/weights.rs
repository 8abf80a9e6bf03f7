//! The meters and the tables weight clients by their load.

use netsplit_scenario::format::text;
use netsplit_sim::setup::Mix;

use super::*;
use crate::compare::trade::tests::{row, try_remedies};
use crate::design::setup::controls::Entry;

/// The clients' weights, for tests that recount a mean from the history. Requests are sent in `sent`, and followed `until`.
pub(crate) fn weights(session: &Session, sent: Window, until: Time) -> Reading {
    let history = session.cluster().history();
    let single = history.operations.iter().filter(|operation| operation.query.is_none()).map(Request::of);
    let mut requests: Vec<Request> = single.chain(history.queries.iter().map(Request::of_query)).collect();
    requests.retain(|request| request.called <= sent.to);
    let scenario = session.scenario();
    Reading::of(&requests, scenario.clients.len(), Window { to: until, ..sent })
        .weighted_by(&OfferedLoad::of(scenario), sent)
}

/// The mean of some clients' values, for writes, for reads or for both.
pub(crate) fn weighted_mean(
    weights: &Reading,
    of_writes: Option<bool>,
    value: impl Fn(ClientId) -> Option<f64>,
    clients: impl Iterator<Item = ClientId>,
) -> Option<f64> {
    let terms: Vec<(f64, f64)> =
        clients.filter_map(|client| Some((weights.weight(client, of_writes), value(client)?))).collect();
    let all: f64 = terms.iter().map(|(weight, _)| weight).sum();
    (all > 0.0).then(|| terms.iter().map(|(weight, value)| weight * value).sum::<f64>() / all)
}

/// The near client sends nine in ten requests. A round trip takes it almost no time, and the far client about 100 ms.
fn near_and_far() -> Scenario {
    let source = "protocol = { name = 'single' }
        nodes = [{ name = 'n1' }]
        clients = [
            { name = 'near', pace = { kind = 'open', per_second = 90 }, mix = { read = 1, write = 1 } },
            { name = 'far', x_km = 10000, pace = { kind = 'open', per_second = 10 }, mix = { read = 1, write = 1 } },
        ]";
    text::parse(source).expect("it is valid")
}

#[test]
fn the_numbers_and_the_lines_follow_the_busy_client() {
    let mut lab = playing(near_and_far());
    assert_agree(&mut lab);
    let view = lab.meters_view();
    let meter @ Meter { strip, .. } = &view.meters[0];
    for (headline, caption) in meter.parts() {
        let ms = headline.number.value().expect("it is measured");
        assert!((9.0..14.0).contains(&ms), "{caption} take {ms} ms");
        let label = strip.labels.iter().find(|label| label.name == caption).expect("it has a line");
        // The two labels are moved apart.
        assert!((label.y - strips::latency_y(ms, strip.ceiling_ms)).abs() < 30.0, "{label:?}");
        let metrics = lab.run_mut(Side::A).session.window_metrics(headline.number.window);
        let metric = metrics.iter().find(|metric| metric.name == headline.number.metric);
        assert_eq!(metric.and_then(|metric| metric.value), Some(ms));
    }
    assert!(strip.ceiling_ms < 25.0, "the lines reach {} ms", strip.ceiling_ms);

    let view = after(&mut lab, Action::Isolate(ClientId(1).into()), 4_000);
    assert_agree(&mut lab);
    let served = view.meters[2].headline.number.value().expect("it is measured");
    assert!((served - 0.9).abs() < 1e-9, "{served}");
}

#[test]
fn the_table_of_two_designs_follows_the_busy_client() {
    let mut scenario = three_cities("quorum", &[("r", 1), ("w", 1)]);
    for (client, per_second) in scenario.clients.iter_mut().zip([0.5, 0.5, 30.0]) {
        client.pace = Pace::Open { per_second };
        client.mix = Mix { write: 1, ..Mix::default() };
    }
    let mut lab = playing(scenario);
    lab.enter("w", &Entry::Number(2.0), true);
    try_remedies(&mut lab);
    let [_, shown] = row(&lab, "write-ms");
    play_on(&mut lab, 4_000);
    let reading = &lab.run(Side::A).account.reading;
    let of_tokyo = reading.latency_ms(true, &|client| client == ClientId(2)).expect("it writes").value;
    assert!((shown / of_tokyo - 1.0).abs() < 0.05, "{shown} ms, but {of_tokyo} ms in Tokyo");
}
