//! The results of a trial.

use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use super::crashes::Played;
use super::{Costs, Period};

/// Totals in steps are taken at the period's start, and after each of this many equal steps.
pub(super) const STEPS: u64 = 60;

/// The trial's [`Measure`](super::Measure) decides which fields are filled.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Outcome {
    pub period: Period,
    /// One for each step, or only the final totals.
    pub(super) totals: Vec<Totals>,
    pub read_coverage: Coverage,
    pub write_coverage: Coverage,
    /// In requests per second.
    pub offered: f64,
    pub throughput: f64,
    /// The median time from sending a write until every replica shows it. `None` with shards or caches, and if most writes
    /// don't get that far.
    pub visible_ms: Option<f64>,
    pub costs: Costs,
    /// Whether some of the lost writes are lost only after the added repair.
    pub needs_repair: bool,
    /// Such as `synchronous replication`. This and the following fields describe the end of the period.
    pub design: String,
    pub nodes: usize,
    pub replicas: usize,
    /// These three are what the design guarantees under the run's faults.
    pub keeps_reads_fresh: bool,
    pub keeps_writes: bool,
    pub never_overwrites: bool,
    pub meters: Meters,
    pub named: NamedMetrics,
    pub crashes: Vec<Played>,
}

impl Outcome {
    /// Whether the totals still grow after an instant.
    pub fn is_counting(&self, at: Time) -> bool {
        self.totals.len() > 1 && at < self.period.end()
    }

    /// The totals that were recorded last before an instant.
    pub fn totals_at(&self, at: Time) -> Totals {
        if !self.is_counting(at) {
            return self.totals();
        }
        let step = (0..=STEPS).rfind(|step| self.time_of(*step) <= at);
        self.totals.get(step.unwrap_or(0) as usize).copied().unwrap_or_default()
    }

    pub fn totals(&self) -> Totals {
        self.totals.last().copied().unwrap_or_default()
    }

    pub(super) fn time_of(&self, step: u64) -> Time {
        let from = self.period.from_ns;
        Time(from + (self.period.end().0 - from) * step / STEPS)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Latency {
    /// The mean over the clients, weighted as in the meters. `None` if no request succeeded.
    pub ms: Option<f64>,
    /// Whether the mean leaves out a client whose requests don't get through, or most of the requests.
    pub is_partial: bool,
}

/// Says which of the period's reads, or writes, are missing from their latencies.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Coverage {
    /// Whether most of them failed. The few that survive are usually the fastest, so their latency is never compared.
    pub mostly_fails: bool,
    /// The clients without any success.
    pub failed_clients: Vec<u16>,
}

/// Of the period's requests, as far as they are known at some time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Totals {
    pub requests: usize,
    /// They failed, or took over a second.
    pub failed: usize,
    /// The successful reads.
    pub reads: usize,
    /// The stale and the forged ones. `None` if no read can be checked, as with counters.
    pub stale: Option<usize>,
    /// The acknowledged writes that no replica has by the end of the trial.
    pub discarded: usize,
    /// The acknowledged writes that a concurrent write has replaced by then.
    pub overwritten: usize,
    /// The part of `overwritten` that needed no fault.
    pub raced: usize,
    pub write_latency: Latency,
    pub read_latency: Latency,
}

impl Totals {
    pub fn lost(self) -> usize {
        self.discarded + self.overwritten
    }

    pub fn stale_reads(self) -> usize {
        self.stale.unwrap_or(0)
    }
}

/// The meters' reading of the period, as `netsplit run --window` prints it, with the clients weighted by their load.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Meters {
    pub fresh: Option<Share>,
    pub served: Option<Share>,
    /// The fewest requests of any client that was served only in part. `None` if the clients are weighted by their load, because
    /// a client with few requests then has little weight.
    pub fewest_of_partly_served: Option<u32>,
    /// Whether the latency of the reads, and of the writes, leaves out requests that weren't served.
    pub has_failures: [bool; 2],
    /// Whether every request is served in the last seconds of the period.
    pub recovers: bool,
    /// Why it serves too few requests, if it does.
    pub problem: Option<String>,
    /// The leader when the period began. `None` with shards.
    pub leader: Option<u16>,
    pub guarantee: Guarantee,
    /// Opens the run at its end.
    pub link: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Share {
    pub value: f64,
    pub requests: u32,
}

/// The protocol's contract at the end of the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Guarantee {
    pub is_linearizable: bool,
    pub reads_own_writes: bool,
    pub can_lose_writes: bool,
    pub can_overwrite: bool,
    /// Whether writes need one fixed primary.
    pub lacks_failover: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct NamedMetrics {
    /// In the order of their names.
    pub values: Vec<Option<f64>>,
    /// The name of a checker that failed. Lost writes are always reported, and take priority. Other
    /// violations are reported only if the settings guarantee the property.
    pub broke: Option<String>,
    /// Whether the run skipped a step of its script, for example because there was no leader to crash.
    pub skipped: bool,
    /// Why the run stopped before its end: a limit, or a script's error. Such a run has no metrics, because they couldn't
    /// be compared with those of other runs.
    pub stopped: Option<String>,
}
