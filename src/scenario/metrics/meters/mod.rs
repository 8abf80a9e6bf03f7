//! The metrics behind the lab's three meters: latency, consistency and availability in a window of time.
//!
//! They differ from [`crate::metrics`] in two ways, so that a blocked client can't make a run look better. A client's
//! weight doesn't depend on how many of its requests get through. And a request that is still waiting counts against availability.
//!
//! The metrics `meters.*` weight every client equally. The lab weights clients by the load that they offer: see [`Reading::by_load`].
//!
//! A reading depends only on what had happened by the end of its window, so it never changes afterwards.

mod list;
mod offered;
#[cfg(test)]
mod tests;
pub mod throughput;
mod weighted;

use netsplit_sim::history::{CallKind, History, Many, Operation, Outcome, Query};
use netsplit_sim::ids::{ClientId, OpId};
use netsplit_sim::reasons::Reason;
use netsplit_sim::time::{Span, Time};

use crate::metrics::Point;

pub use list::list;
pub use offered::OfferedLoad;

/// A request is served if it succeeds within this time.
pub const DEADLINE: Span = Span::from_s(1);

/// Includes both ends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Window {
    pub from: Time,
    pub to: Time,
}

impl Window {
    pub fn contains(self, at: Time) -> bool {
        self.from <= at && at <= self.to
    }
}

/// An operation or a query, from its client's point of view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// For a query, its first operation.
    pub op: OpId,
    pub client: ClientId,
    /// Everything but a read changes data, and counts as a write.
    pub is_write: bool,
    pub called: Time,
    pub ended: Option<Time>,
    /// See [`is_served`].
    pub succeeded: bool,
    /// Whether it was served with a refusal, because consensus had chosen another value. A node that already knows the value
    /// refuses immediately, so this says nothing about how long a decision takes.
    pub is_outvoted: bool,
    /// The read, or a part of the query, that returned a value that a Byzantine node made up.
    pub forged: Option<OpId>,
    /// See [`Point::versions_behind`].
    pub versions_behind: Option<u32>,
}

impl Request {
    /// Only [`crate::PlayedRun::requests`] knows whether a read was stale or forged.
    pub fn of(operation: &Operation) -> Self {
        let succeeded = is_served(operation.outcome);
        Self {
            op: operation.id,
            client: operation.client,
            is_write: operation.call.kind() != CallKind::Read,
            called: operation.invoked,
            ended: operation.returned,
            succeeded,
            is_outvoted: succeeded && !operation.outcome.is_success(),
            forged: None,
            versions_behind: None,
        }
    }

    pub fn of_query(query: &Query) -> Self {
        Self {
            op: query.first,
            client: query.client,
            is_write: matches!(query.many, Many::Pair { .. }),
            called: query.invoked,
            ended: query.returned,
            succeeded: query.is_exact(),
            is_outvoted: false,
            forged: None,
            versions_behind: None,
        }
    }

    /// Whether it had failed or was overdue by then.
    pub fn is_unserved_at(&self, at: Time) -> bool {
        match self.ended.filter(|ended| *ended <= at) {
            Some(ended) => !self.succeeded || ended.since(self.called) > DEADLINE,
            None => at.since(self.called) >= DEADLINE,
        }
    }

    /// Whether it was in progress at some moment of the window.
    pub fn overlaps(&self, window: Window) -> bool {
        self.called <= window.to && self.ended.is_none_or(|ended| ended >= window.from)
    }
}

/// Whether an operation succeeded. A proposal that lost counts too, because its client learned the decision.
pub fn is_served(outcome: Outcome) -> bool {
    match outcome {
        Outcome::Refused(reason) => reason == Reason::AlreadyChosen,
        outcome => outcome.is_success(),
    }
}

/// Whether a read returned a value that a Byzantine node made up.
pub fn is_forged(history: &History, read: &Operation) -> bool {
    match read.outcome {
        Outcome::Read(Some(value)) => value.is_forged(),
        Outcome::Values(several) => history.values(several).iter().any(|value| value.is_forged()),
        _ => false,
    }
}

/// The requests that overlap a window. `points` tell which reads were stale.
pub(crate) fn requests(history: &History, points: &[Point], window: Window) -> Vec<Request> {
    let single = history.operations.iter().filter(|operation| operation.query.is_none());
    let mut requests: Vec<Request> = single.map(Request::of).filter(|one| one.overlaps(window)).collect();
    let ended = points[points.partition_point(|point| point.ended < window.from)..].iter();
    for point in ended.take_while(|point| point.ended <= window.to) {
        if let Ok(index) = requests.binary_search_by_key(&point.op, |request| request.op) {
            requests[index].versions_behind = point.versions_behind;
        }
    }
    for request in &mut requests {
        request.forged = is_forged(history, &history.operations[request.op.index()]).then_some(request.op);
    }
    for query in history.queries.iter().filter(|query| Request::of_query(query).overlaps(window)) {
        let parts = &history.operations[query.first.index()..][..query.parts as usize];
        let forged = parts.iter().find(|part| is_forged(history, part)).map(|part| part.id);
        requests.push(Request { forged, ..Request::of_query(query) });
    }
    requests
}

/// A measured value, and how uncertain it is.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Estimate {
    pub value: f64,
    /// The square of the standard error. Only latencies have one.
    pub variance: f64,
    pub samples: u32,
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Sum {
    count: u32,
    sum: f64,
    squares: f64,
}

impl Sum {
    fn add(&mut self, value: f64) {
        self.count += 1;
        self.sum += value;
        self.squares += value * value;
    }

    fn mean(self) -> Option<Estimate> {
        let count = f64::from(self.count);
        let value = (self.count > 0).then(|| self.sum / count)?;
        let variance = (self.squares / count - value * value).max(0.0) / count;
        Some(Estimate { value, variance, samples: self.count })
    }
}

/// One client's reads, or its writes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
struct Outcomes {
    /// Without the requests that were outvoted.
    latency_ms: Sum,
    /// With them.
    response_ms: Sum,
    /// Of the reads that can be checked, how many there are and how many were fresh.
    checked: u32,
    fresh: u32,
    forged: u32,
    served: u32,
    unserved: u32,
    /// The part of `unserved` that was called before the window.
    unserved_earlier: u32,
    /// The part of `unserved` that succeeded after the deadline.
    late: u32,
    last_success: Option<Time>,
    /// When the latest request was called that failed or has waited for long.
    last_trouble: Option<Time>,
}

/// The clients' results in one window.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reading {
    pub window: Window,
    /// By client: its reads, then its writes.
    clients: Vec<[Outcomes; 2]>,
    /// In the same order. `None` if every client has the same weight.
    weights: Option<Vec<[f64; 2]>>,
}

impl Reading {
    /// Counts the requests that were called in the window. Earlier ones count only if they failed in it or are still waiting
    /// at its end: a response that was already in flight says nothing about the time after a fault. Every client has the same weight.
    pub fn of(requests: &[Request], clients: usize, window: Window) -> Self {
        let mut reading = Self { window, clients: vec![Default::default(); clients], weights: None };
        // In a short window, a client is missing from the mean long before the deadline.
        let long = DEADLINE.min(Span(window.to.since(window.from).0 / 2));
        for request in requests.iter().filter(|request| request.overlaps(window)) {
            let Some(client) = reading.clients.get_mut(request.client.index()) else { continue };
            let outcomes = &mut client[usize::from(request.is_write)];
            let ended = request.ended.filter(|ended| *ended <= window.to);
            let took = ended.unwrap_or(window.to).since(request.called);
            if ended.is_some() && request.succeeded {
                if request.called < window.from {
                    continue;
                }
                outcomes.response_ms.add(took.as_ms());
                if !request.is_outvoted {
                    outcomes.latency_ms.add(took.as_ms());
                }
                outcomes.last_success = outcomes.last_success.max(ended);
                *(if took <= DEADLINE { &mut outcomes.served } else { &mut outcomes.unserved }) += 1;
                outcomes.late += u32::from(took > DEADLINE);
                if let Some(behind) = request.versions_behind {
                    outcomes.checked += 1;
                    outcomes.fresh += u32::from(behind == 0 && request.forged.is_none());
                }
                outcomes.forged += u32::from(request.forged.is_some());
            } else {
                let is_unserved = ended.is_some() || took >= DEADLINE;
                outcomes.unserved += u32::from(is_unserved);
                outcomes.unserved_earlier += u32::from(is_unserved && request.called < window.from);
                if ended.is_some() || took >= long {
                    outcomes.last_trouble = outcomes.last_trouble.max(Some(request.called));
                }
            }
        }
        reading
    }

    /// The same window, as if the other clients had sent nothing.
    pub fn only(&self, clients: &[ClientId]) -> Self {
        let own = |(id, client): (ClientId, &[Outcomes; 2])| {
            if clients.contains(&id) { *client } else { Default::default() }
        };
        let clients = (0..).map(ClientId).zip(&self.clients).map(own).collect();
        Self { window: self.window, clients, weights: self.weights.clone() }
    }

    /// Leaves out the failures of requests from before the window, if their client's later requests of that
    /// kind were all served. Those failures are the timeouts of an outage that has ended. `None` if there are
    /// no such failures.
    pub(crate) fn after_recovery(&self) -> Option<Self> {
        let mut reading = self.clone();
        for outcomes in reading.clients.iter_mut().flatten() {
            if outcomes.served > 0 && outcomes.unserved == outcomes.unserved_earlier {
                (outcomes.unserved, outcomes.unserved_earlier) = (0, 0);
            }
        }
        (reading != *self).then_some(reading)
    }

    /// Each client's writes or reads.
    fn outcomes(&self, of_writes: bool) -> impl Iterator<Item = (ClientId, &Outcomes)> {
        (0..).map(ClientId).zip(self.clients.iter().map(move |client| &client[usize::from(of_writes)]))
    }

    /// The mean over some clients of each one's mean latency, for successful writes or reads. It leaves out the writes that
    /// were [outvoted](Request::is_outvoted).
    pub fn latency_ms(&self, of_writes: bool, includes: &dyn Fn(ClientId) -> bool) -> Option<Estimate> {
        let clients = self.outcomes(of_writes).filter(|(client, _)| includes(*client));
        self.mean_of(
            Some(of_writes),
            &mut clients.map(|(client, outcomes)| (client, outcomes.latency_ms.mean())),
        )
    }

    /// Like [`Self::latency_ms`], but with the writes that were outvoted.
    fn response_ms(&self, of_writes: bool, includes: &dyn Fn(ClientId) -> bool) -> Option<Estimate> {
        let clients = self.outcomes(of_writes).filter(|(client, _)| includes(*client));
        self.mean_of(
            Some(of_writes),
            &mut clients.map(|(client, outcomes)| (client, outcomes.response_ms.mean())),
        )
    }

    /// Whether any write was [outvoted](Request::is_outvoted).
    pub fn has_outvoted_writes(&self) -> bool {
        self.outcomes(true).any(|(_, writes)| writes.response_ms.count > writes.latency_ms.count)
    }

    /// The name that [`list()`] gives to a quantity of this reading, such as `read_ms`.
    pub fn metric(&self, quantity: &str) -> String {
        let family = if self.is_weighted_by_load() { "by_load" } else { "meters" };
        format!("{family}.{quantity}")
    }

    /// The name that [`list()`] gives to [`Self::latency_ms`] of all clients.
    pub fn latency_metric(&self, of_writes: bool) -> String {
        self.metric(match of_writes {
            true if self.has_outvoted_writes() => "decision_ms",
            true => "write_ms",
            false => "read_ms",
        })
    }

    /// The clients whose writes or reads don't get through: none has succeeded in the window, or for a second.
    pub fn unserved_clients(&self, of_writes: bool) -> usize {
        let is_unserved = |outcomes: &Outcomes| match (outcomes.last_trouble, outcomes.last_success) {
            (Some(trouble), Some(success)) => trouble >= success && self.window.to.since(success) >= DEADLINE,
            (trouble, _) => trouble.is_some(),
        };
        self.clients.iter().filter(|client| is_unserved(&client[usize::from(of_writes)])).count()
    }

    /// Whether the mean latency leaves out requests that failed or are overdue.
    pub fn has_failures(&self, of_writes: bool) -> bool {
        let mut outcomes = self.clients.iter().map(|client| client[usize::from(of_writes)]);
        outcomes.any(|outcomes| outcomes.unserved > 0 && outcomes.last_trouble.is_some())
    }

    /// Whether most writes or reads have failed, so that their latency describes only the few that survived. A late success
    /// is no failure here, because the latency includes it.
    pub fn mostly_fails(&self, of_writes: bool) -> bool {
        let mut succeeded = 0;
        let mut failed = 0;
        for (_, outcomes) in self.outcomes(of_writes) {
            succeeded += outcomes.response_ms.count;
            failed += outcomes.unserved - outcomes.late;
        }
        failed > succeeded
    }

    /// The clients that are missing from the mean latency, because none of their writes or reads has succeeded.
    pub fn failed_clients(&self, of_writes: bool) -> Vec<ClientId> {
        let has_failed = |outcomes: &Outcomes| outcomes.unserved > 0 && outcomes.last_success.is_none();
        self.outcomes(of_writes)
            .filter(|(_, outcomes)| has_failed(outcomes))
            .map(|(client, _)| client)
            .collect()
    }

    /// The clients that are in the mean latency.
    pub fn measured_clients(&self, of_writes: bool) -> Vec<ClientId> {
        let measured = self.outcomes(of_writes).filter(|(_, outcomes)| outcomes.latency_ms.count > 0);
        measured.map(|(client, _)| client).collect()
    }

    /// The number of clients that were served, or unserved, or both.
    pub fn active_clients(&self, of_writes: bool) -> usize {
        let is_active = |outcomes: &Outcomes| outcomes.last_success.or(outcomes.last_trouble).is_some();
        self.clients.iter().filter(|client| is_active(&client[usize::from(of_writes)])).count()
    }

    /// The fraction of successful reads that were neither stale nor forged.
    pub fn fresh_reads(&self) -> Option<Estimate> {
        let samples: u32 = self.outcomes(false).map(|(_, reads)| reads.checked).sum();
        let fresh: u32 = self.outcomes(false).map(|(_, reads)| reads.fresh).sum();
        (samples > 0).then(|| Estimate {
            value: f64::from(fresh) / f64::from(samples),
            variance: 0.0,
            samples,
        })
    }

    /// Unlike [`Self::fresh_reads`], it includes counters, sets and queries.
    pub fn forged_reads(&self) -> u32 {
        self.outcomes(false).map(|(_, reads)| reads.forged).sum()
    }

    /// The fraction of writes or reads that were served, where each request has the weight that it has in the availability of
    /// both. So that availability always lies between its two parts. Separate means over the clients don't guarantee that.
    pub(crate) fn availability_part(&self, of_writes: bool) -> Option<f64> {
        let (mut served, mut all) = (0.0, 0.0);
        for client in &self.clients {
            let requests: u32 = client.iter().map(|outcomes| outcomes.served + outcomes.unserved).sum();
            let (own, weight) = (&client[usize::from(of_writes)], 1.0 / f64::from(requests.max(1)));
            served += weight * f64::from(own.served);
            all += weight * f64::from(own.served + own.unserved);
        }
        (all > 0.0).then(|| served / all)
    }

    /// The mean over the clients of the fraction of each one's requests that were served. `None` means reads and writes.
    pub fn availability(&self, of_writes: Option<bool>) -> Option<Estimate> {
        let kinds = of_writes.map_or(0..2, |writes| usize::from(writes)..usize::from(writes) + 1);
        let of_client = |client: &[Outcomes; 2]| {
            let served: u32 = client[kinds.clone()].iter().map(|outcomes| outcomes.served).sum();
            let samples =
                served + client[kinds.clone()].iter().map(|outcomes| outcomes.unserved).sum::<u32>();
            (samples > 0).then(|| Estimate {
                value: f64::from(served) / f64::from(samples),
                variance: 0.0,
                samples,
            })
        };
        self.mean_of(of_writes, &mut (0..).map(ClientId).zip(self.clients.iter().map(of_client)))
    }

    /// The mean over the clients that have an estimate, each with its [weight](Self::weight).
    fn mean_of(
        &self,
        of_writes: Option<bool>,
        estimates: &mut dyn Iterator<Item = (ClientId, Option<Estimate>)>,
    ) -> Option<Estimate> {
        let mut sum = Estimate { value: 0.0, variance: 0.0, samples: 0 };
        let mut all = 0.0;
        for (client, estimate) in estimates {
            let Some(estimate) = estimate else { continue };
            let weight = self.weight(client, of_writes);
            all += weight;
            sum.value += weight * estimate.value;
            sum.variance += weight * weight * estimate.variance;
            sum.samples += estimate.samples;
        }
        (all > 0.0).then(|| Estimate { value: sum.value / all, variance: sum.variance / (all * all), ..sum })
    }
}
