//! Measures the latencies on the clients' labels, in the same windows as the latency meter.

use netsplit_scenario::metrics::meters::{Estimate, Reading};
use netsplit_sim::ids::{ClientId, OpId};

use super::pairing::latency_differs;
use crate::map::picture::ClientLatency;
use crate::state::run::Run;
use crate::state::run::account::Account;
use crate::state::run::account::incident::ChangeKind;
use crate::state::run::time_scale::milliseconds;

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
    /// The reading from before the last change.
    before: Option<Reading>,
    snapshot: Option<u64>,
}

impl Clients {
    pub(super) fn invalidate(&mut self) {
        (self.before, self.snapshot) = (None, None);
    }

    /// The latencies change together with the account's snapshot.
    pub(super) fn update(&mut self, run: &mut Run) {
        if self.snapshot.replace(run.account.snapshot) == Some(run.account.snapshot) {
            return;
        }
        let clients = run.names.clients.len();
        self.update_before(run, clients);
        let Account { windows, requests, reading, .. } = &run.account;
        // After a drag or a setting, a card keeps its latency until it has a new one. After a fault, that would hide the outage.
        let is_calm = run.incident().changes.last().is_none_or(|(_, kind)| *kind == ChangeKind::Other)
            && run.account.unserved_clients() == 0;
        let trailing = is_calm.then(|| Reading::of(requests, clients, windows.trailing));
        let before = self.before.as_ref().filter(|_| windows.is_settled);
        let latency = |client: ClientId, of_writes: bool| {
            let own = |reading: &Reading| reading.latency_ms(of_writes, &|other| other == client);
            let now = own(reading);
            let change = before.and_then(own).zip(now);
            let before_ms =
                change.filter(|(before, now)| differs(*before, *now)).map(|(before, _)| before.value);
            Some(ClientLatency { of_writes, ms: now.or_else(|| own(trailing.as_ref()?))?.value, before_ms })
        };
        let of_client = |client: ClientId| {
            let measured = requests.iter().filter(|one| {
                one.client == client
                    && one.succeeded
                    && !one.is_outvoted
                    && one.called >= windows.trailing.from
            });
            let both: Vec<_> = [false, true].into_iter().filter_map(|kind| latency(client, kind)).collect();
            (both, measured.map(|one| (one.is_write, one.op)).max().map(|(_, op)| op))
        };
        (self.latencies, self.measured) = (0..).map(ClientId).take(clients).map(of_client).unzip();
    }

    fn update_before(&mut self, run: &mut Run, clients: usize) {
        let window = run.account.windows.before;
        if self.before.as_ref().map(|known| known.window) != window {
            self.before = window.map(|window| Reading::of(&run.session.requests(window), clients, window));
        }
    }
}

fn differs(before: Estimate, now: Estimate) -> bool {
    before.samples.min(now.samples) >= FEWEST_SAMPLES
        && latency_differs(before, now, SIGNIFICANT)
        && milliseconds(before.value) != milliseconds(now.value)
}
