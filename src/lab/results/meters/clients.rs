//! Measures the latencies on the clients' labels, in the same windows as the latency meter.

use netsplit_scenario::metrics::meters::{Estimate, Reading, Request, Window};
use netsplit_sim::history::History;
use netsplit_sim::ids::{ClientId, OpId};

use super::pairing::latency_differs;
use super::timeline::Windows;
use crate::map::picture::ClientLatency;
use crate::run::Run;
use crate::run::time_scale::milliseconds;

/// In standard errors. The map has many numbers, so at the meter's threshold one of them would often change by chance.
const SIGNIFICANT: f64 = 4.0;
/// Fewer requests say too little about their own variance.
const FEWEST_SAMPLES: u32 = 3;

#[derive(Default)]
pub(super) struct Clients {
    /// By client.
    pub(super) latencies: Vec<Vec<ClientLatency>>,
    /// By client: the latest of the writes that were measured, or else of the reads.
    pub(super) measured: Vec<Option<OpId>>,
    /// The reading from before the last change, and whether it is of the previous protocol.
    before: Option<(Reading, bool)>,
}

impl Clients {
    pub(super) fn invalidate(&mut self) {
        self.before = None;
    }

    /// Runs at every frame, so it looks only at the latest operations.
    pub(super) fn update(&mut self, run: &Run) {
        let (windows, clients) = (Windows::of(run), run.session.scenario().clients.len());
        self.update_before(run, &windows, clients);
        let requests = called_in(run, windows.trailing);
        let [recent, trailing] =
            [windows.recent, windows.trailing].map(|window| Reading::of(&requests, clients, window));
        let before = self.before.as_ref().filter(|_| windows.is_settled);
        let latency = |client: ClientId, of_writes: bool| {
            let own = |reading: &Reading| reading.latency_ms(of_writes, &|other| other == client);
            let now = own(&recent);
            let change = before.and_then(|(reading, _)| own(reading)).zip(now);
            let before_ms =
                change.filter(|(before, now)| differs(*before, *now)).map(|(before, _)| before.value);
            Some(ClientLatency { of_writes, ms: now.or_else(|| own(&trailing))?.value, before_ms })
        };
        let of_client = |client: ClientId| {
            let measured =
                requests.iter().filter(|one| one.client == client && one.succeeded && !one.is_outvoted);
            let both: Vec<_> = [false, true].into_iter().filter_map(|kind| latency(client, kind)).collect();
            (both, measured.map(|one| (one.is_write, one.op)).max().map(|(_, op)| op))
        };
        (self.latencies, self.measured) = (0..).map(ClientId).take(clients).map(of_client).unzip();
    }

    fn update_before(&mut self, run: &Run, windows: &Windows, clients: usize) {
        let previous =
            run.previous_protocol.as_ref().filter(|one| one.revision == run.session.edit_revision());
        let window = previous.map_or(windows.before, |previous| {
            Some(Windows::until(run, run.session.now().min(previous.until)).recent)
        });
        self.before.take_if(|(known, is_previous)| {
            Some(known.window) != window || *is_previous != previous.is_some()
        });
        if self.before.is_none() {
            self.before = window.map(|window| match previous {
                Some(previous) => (Reading::of(&previous.requests, clients, window), true),
                None => (Reading::of(&called_in(run, window), clients, window), false),
            });
        }
    }
}

fn differs(before: Estimate, now: Estimate) -> bool {
    before.samples.min(now.samples) >= FEWEST_SAMPLES
        && latency_differs(before, now, SIGNIFICANT)
        && milliseconds(before.value) != milliseconds(now.value)
}

fn called_in(run: &Run, Window { from, to }: Window) -> Vec<Request> {
    let History { operations, queries, .. } = run.session.cluster().history();
    let operations = operations[operations.partition_point(|one| one.invoked < from)..].iter();
    let single = operations.take_while(|one| one.invoked <= to).filter(|one| one.query.is_none());
    let queries = queries[queries.partition_point(|one| one.invoked < from)..].iter();
    single
        .map(Request::of)
        .chain(queries.take_while(|one| one.invoked <= to).map(Request::of_query))
        .collect()
}
