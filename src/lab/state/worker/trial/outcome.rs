//! The period of a trial, and its results.

use netsplit_scenario::Scenario;
use netsplit_scenario::metrics::meters::{DEADLINE, Window};
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use crate::state::run::account::Consequence;
use crate::state::run::causes::stale::StaleCause;
use crate::state::run::changes::is_change;

/// A table that counts up has totals for the period's start, and after each of this many equal steps.
pub(super) const STEPS: u64 = 60;

/// A trial counts the requests that are sent in this period.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    pub from_ns: u64,
    pub until_ns: u64,
}

impl Period {
    pub(crate) fn sent(self) -> Window {
        Window { from: Time(self.from_ns), to: Time(self.until_ns) }
    }

    /// By this time, each of the requests has been served or is overdue.
    pub(crate) fn end(self) -> Time {
        Time(self.until_ns) + DEADLINE
    }

    /// Whether it includes neither the run's start nor a change, so that a replay would have nothing to show.
    pub(crate) fn is_steady(self, scenario: &Scenario) -> bool {
        self.from_ns > 0
            && !scenario.script.iter().any(|step| is_change(&step.action) && self.sent().contains(step.at))
    }

    pub(super) fn time_of(self, step: u64) -> Time {
        Time(self.from_ns + (self.end().0 - self.from_ns) * step / STEPS)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Latency {
    /// The mean over the clients. `None` if no request succeeded.
    pub(crate) ms: Option<f64>,
    /// Whether some client's requests don't get through, so that the mean leaves them out.
    pub(crate) is_partial: bool,
}

/// Of the period's requests, as far as they are known at some time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Totals {
    pub(crate) requests: usize,
    /// They failed, or took over a second.
    pub(crate) failed: usize,
    /// The successful reads.
    pub(crate) reads: usize,
    /// The stale and the forged ones. `None` if no read can be checked, as with counters.
    pub(crate) stale: Option<usize>,
    /// The acknowledged writes that no replica has by the end of the trial.
    pub(crate) discarded: usize,
    /// The acknowledged writes that a concurrent write has replaced by then.
    pub(crate) overwritten: usize,
    /// The part of `overwritten` that needed no fault.
    pub(crate) raced: usize,
    pub(crate) write_latency: Latency,
    pub(crate) read_latency: Latency,
}

impl Totals {
    pub(crate) fn lost(self) -> usize {
        self.discarded + self.overwritten
    }

    pub(crate) fn stale_reads(self) -> usize {
        self.stale.unwrap_or(0)
    }
}

/// The state of one client at the end of the period.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct ClientResult {
    pub(crate) is_unserved: bool,
    /// Whether its card shows any problem, apart from an ordinary race.
    pub(crate) is_affected: bool,
    /// The name of the node that it uses.
    pub(crate) server: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    /// Such as `synchronous replication`.
    pub(crate) design: String,
    pub(crate) period: Period,
    /// One for each step, or only the final totals if the period is steady.
    pub(super) totals: Vec<Totals>,
    /// In requests per second.
    pub(crate) offered: f64,
    pub(crate) throughput: f64,
    /// The median time from sending a write until every replica shows it. `None` with shards or caches, and if most writes
    /// don't get that far.
    pub(crate) visible_ms: Option<f64>,
    /// `None` unless all stale reads have the same cause.
    pub(crate) stale_cause: Option<StaleCause>,
    /// Whether some of the lost writes are lost only after the added repair.
    pub(crate) needs_repair: bool,
    /// How often another node became the leader.
    pub(crate) takeovers: usize,
    /// Without a workload, the script has every request, so no difference is chance.
    pub(crate) has_workload: bool,
    /// This and the following fields describe the end of the period.
    pub(crate) worst: Consequence,
    pub(crate) clients: Vec<ClientResult>,
    pub(crate) has_incident: bool,
    pub(crate) is_overloaded: bool,
    /// Whether one key causes the overload.
    pub(crate) has_hot_key: bool,
    pub(crate) nodes: usize,
    pub(crate) replicas: usize,
    /// These three are what the design guarantees under the run's faults.
    pub(crate) keeps_reads_fresh: bool,
    pub(crate) keeps_writes: bool,
    pub(crate) never_overwrites: bool,
    /// Whether the design is for Byzantine nodes, although the run has none.
    pub(crate) is_overkill: bool,
}

impl Outcome {
    /// Whether the totals still grow after an instant.
    pub(crate) fn is_counting(&self, at: Time) -> bool {
        self.totals.len() > 1 && at < self.period.end()
    }

    /// The totals that were recorded last before an instant.
    pub(crate) fn totals_at(&self, at: Time) -> Totals {
        if !self.is_counting(at) {
            return self.totals();
        }
        let step = (0..=STEPS).rfind(|step| self.period.time_of(*step) <= at);
        self.totals.get(step.unwrap_or(0) as usize).copied().unwrap_or_default()
    }

    pub(crate) fn totals(&self) -> Totals {
        self.totals.last().copied().unwrap_or_default()
    }

    pub(crate) fn unserved_clients(&self) -> usize {
        self.clients.iter().filter(|client| client.is_unserved).count()
    }
}
