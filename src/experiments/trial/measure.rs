//! Measures the run of a trial.

use netsplit_checkers::Verdict;
use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::Session;
use netsplit_scenario::describe::units;
use netsplit_scenario::metrics::lost_writes::{LostWrites, Paths, time_of};
use netsplit_scenario::metrics::meters::throughput::Throughput;
use netsplit_scenario::metrics::meters::{Estimate, OfferedLoad, Reading, Request, Window};
use netsplit_sim::cluster::Progress;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{ClientId, OpId};
use netsplit_sim::protocol::{Needs, Promise};
use netsplit_sim::time::{Span, Time};

use super::outcome::{Coverage, Guarantee, Latency, Meters, NamedMetrics, Outcome, STEPS, Share, Totals};
use super::{Failure, Period, diagnosis, frame, shard_map, texts};
use crate::replication_modes;

/// A design has recovered if it serves every request in this last part of the period.
const ENDING: Span = Span::from_s(3);

pub(super) fn totals(session: &mut Session, in_steps: bool, outcome: &mut Outcome) {
    let period = outcome.period;
    let mut requests = session.requests(Window { to: period.end(), ..period.sent() });
    let rates = Throughput::of(&requests, period.sent(), period.end());
    (outcome.offered, outcome.throughput) = (rates.offered, rates.served);
    requests.retain(|request| period.sent().contains(request.called));
    let clients = session.scenario().clients.len();
    let load = OfferedLoad::of(session.scenario());
    let reading_at = |at: Time| {
        // The requests of the period are followed beyond its end, but the load after it doesn't count.
        let sent = Window { to: at.min(period.sent().to), ..period.sent() };
        Reading::of(&requests, clients, Window { to: at, ..sent }).weighted_by(&load, sent)
    };
    let at_step = |step| count(&requests, &reading_at(outcome.time_of(step)));
    outcome.totals = (if in_steps { 0 } else { STEPS }..=STEPS).map(at_step).collect();
    record_coverage(&reading_at(period.end()), outcome);
    count_losses(session, outcome);
    outcome.visible_ms = visible_ms(session, period);
    describe_design(session, outcome);
}

pub(super) fn describe_design(session: &mut Session, outcome: &mut Outcome) {
    let frame = frame(session);
    outcome.nodes = match shard_map(&frame) {
        Some(map) => map.nodes.len(),
        None => frame.nodes.iter().filter(|node| !session.cluster().is_absent(node.id.into())).count(),
    };
    let replicas = replication_modes::replication_factor(session) as usize;
    let has_all_replicas = replicas == replication_modes::initial_nodes(session.scenario());
    outcome.replicas = match () {
        () if session.about().transactions => 1,
        // A node that has joined an unsharded cluster has every key too.
        () if has_all_replicas && !session.is_sharded() => outcome.nodes,
        () => replicas,
    };
    let guarantees = session.guarantee_status();
    outcome.keeps_reads_fresh = guarantees(Promise::Linearizable.checker()).0;
    outcome.keeps_writes = guarantees(Promise::NoLostWrites.checker()).0;
    outcome.never_overwrites = !session.contract().overwrites;
    replication_modes::words(session).0.clone_into(&mut outcome.design);
}

/// Whether a read asks a replica that has the latest acknowledged write. That keeps reads fresh without being linearizable.
pub(super) fn quorums_overlap(session: &Session, replicas: usize) -> bool {
    let contract = session.contract();
    session.profile().coordinator == Coordinator::AnyReplica
        && matches!((contract.reads, contract.writes), (Needs::Any(r), Needs::Any(w)) if usize::from(r + w) > replicas)
}

/// Adds the writes that the repair has lost.
pub(super) fn after_repair(session: &Session, outcome: &mut Outcome) {
    let before = outcome.totals().lost();
    count_losses(session, outcome);
    outcome.needs_repair = outcome.totals().lost() > before;
}

/// Of all requests up to the playhead, without the lost writes.
pub fn totals_so_far(session: &mut Session) -> Totals {
    let window = Window { from: Time::ZERO, to: session.now() };
    let requests = session.requests(window);
    count(&requests, &Reading::by_load(&requests, session.scenario(), window))
}

/// A forged value counts as stale.
pub fn is_stale(read: &Request) -> bool {
    read.versions_behind > Some(0) || read.forged.is_some()
}

fn record_coverage(reading: &Reading, outcome: &mut Outcome) {
    let coverage = |of_writes| Coverage {
        mostly_fails: reading.mostly_fails(of_writes),
        failed_clients: reading.failed_clients(of_writes).into_iter().map(|client| client.0).collect(),
    };
    outcome.read_coverage = coverage(false);
    outcome.write_coverage = coverage(true);
}

fn count(requests: &[Request], reading: &Reading) -> Totals {
    let window = reading.window;
    let sent = requests.iter().filter(|request| window.contains(request.called));
    let reads = sent.clone().filter(|request| {
        !request.is_write && request.succeeded && request.ended.is_some_and(|at| at <= window.to)
    });
    let stale = reads.clone().filter(|read| is_stale(read)).count();
    let is_checked = stale > 0
        || reads.clone().next().is_none()
        || reads.clone().any(|read| read.versions_behind.is_some());
    let latency = |of_writes| Latency {
        ms: reading.latency_ms(of_writes, &|_| true).map(|mean| mean.value),
        is_partial: reading.measured_clients(of_writes).len() < reading.active_clients(of_writes)
            || reading.unserved_clients(of_writes) > 0
            || reading.mostly_fails(of_writes),
    };
    Totals {
        requests: sent.clone().count(),
        failed: sent.filter(|request| request.is_unserved_at(window.to)).count(),
        reads: reads.count(),
        stale: is_checked.then_some(stale),
        write_latency: latency(true),
        read_latency: latency(false),
        ..Totals::default()
    }
}

/// A lost write counts from its acknowledgement, even if it was sent before the period.
fn count_losses(session: &Session, outcome: &mut Outcome) {
    let (cluster, sent, mut losses) = (session.cluster(), outcome.period.sent(), LostWrites::default());
    losses.update(cluster);
    losses.discarded.retain(|write| write.known_at(cluster) >= sent.from);
    losses.overwritten.retain(|write| time_of(write.event, cluster) >= sent.from);
    let discarded: Vec<OpId> = losses.discarded.iter().map(|write| write.op).collect();
    let overwritten: Vec<OpId> = losses.overwritten.iter().map(|write| write.op).collect();
    let paths = Paths::of(session);
    losses.overwritten.retain(|write| !paths.were_apart(cluster.history(), write));
    let raced: Vec<OpId> = losses.overwritten.iter().map(|write| write.op).collect();
    for (step, index) in (0..=STEPS).rev().zip((0..outcome.totals.len()).rev()) {
        let at = outcome.time_of(step);
        let count = |writes: &Vec<OpId>| {
            let writes = writes.iter().map(|op| &cluster.history().operations[op.index()]);
            writes
                .filter(|write| write.invoked <= sent.to && write.returned.is_some_and(|end| end <= at))
                .count()
        };
        let totals = &mut outcome.totals[index];
        [totals.discarded, totals.overwritten, totals.raced] = [&discarded, &overwritten, &raced].map(count);
    }
}

/// The book's definition of latency, for the period's acknowledged writes.
fn visible_ms(session: &Session, period: Period) -> Option<f64> {
    let has_cache = session.scenario().clients.iter().any(|client| client.cache > Span::ZERO);
    if has_cache || session.is_sharded() {
        return None;
    }
    let metrics = session.cached_metrics();
    let writes = metrics
        .writes()
        .iter()
        .filter(|write| write.acknowledged.is_some() && period.sent().contains(write.invoked));
    let everywhere = |write| metrics.visible_at(write).map(|(_, at)| at.unwrap_or(Time::MAX)).max();
    let mut times: Vec<Span> =
        writes.filter_map(|write| Some(everywhere(write)?.since(write.invoked))).collect();
    times.put_in_order();
    let median = *times.get(times.len().checked_sub(1)? / 2)?;
    (median.0 <= period.end().0).then(|| median.as_ms())
}

/// The lost and the overwritten writes are those of the whole run.
pub(super) fn meters(session: &mut Session, outcome: &mut Outcome) -> Result<(), Failure> {
    let (window, clients) = (outcome.period.sent(), session.scenario().clients.len());
    let (requests, losses) = (session.requests(window), session.lost_writes());
    let (discarded, overwritten) = (losses.discarded.len(), losses.overwritten.len());
    let reading = Reading::by_load(&requests, session.scenario(), window);
    outcome.totals = vec![Totals { discarded, overwritten, ..count(&requests, &reading) }];
    record_coverage(&reading, outcome);
    let ending = Window { from: window.from.max(Time(window.to.0.saturating_sub(ENDING.0))), ..window };
    let share = |estimate: Estimate| Share { value: estimate.value, requests: estimate.samples };
    let served = reading.availability(None).map(share);
    let by_client =
        (0..clients as u16).filter_map(|client| reading.only(&[ClientId(client)]).availability(None));
    let partly_served = by_client.filter(|served| served.value > 0.0 && served.value < 1.0);
    outcome.meters = Meters {
        fresh: reading.fresh_reads().map(share),
        served,
        fewest_of_partly_served: partly_served
            .map(|served| served.samples)
            .min()
            .filter(|_| !reading.is_weighted_by_load()),
        has_failures: [false, true].map(|of_writes| reading.has_failures(of_writes)),
        recovers: Reading::of(&requests, clients, ending)
            .availability(None)
            .is_some_and(|last| last.value >= 1.0),
        problem: served
            .filter(|served| served.value < diagnosis::HEALTHY)
            .map(|_| diagnosis::why_unserved(session, window)),
        leader: outcome.meters.leader,
        guarantee: guarantee(session),
        link: session.link().map_err(|problem| Failure::Invalid(problem.to_string()))?,
    };
    Ok(())
}

fn guarantee(session: &Session) -> Guarantee {
    let contract = session.contract();
    let has = |promise| contract.promises.contains(&promise);
    Guarantee {
        is_linearizable: has(Promise::Linearizable),
        reads_own_writes: has(Promise::ReadYourWrites),
        // A write that one disk acknowledges is lost with that disk.
        can_lose_writes: if contract.overwrites {
            contract.writes == Needs::Any(1)
        } else {
            !has(Promise::NoLostWrites)
        },
        can_overwrite: contract.overwrites,
        lacks_failover: matches!(contract.writes, Needs::Primary(_)),
    }
}

pub(super) fn named(session: &mut Session, names: &[String], progress: Progress) -> NamedMetrics {
    let stopped = match session.cluster().error() {
        Some(error) => Some(error.message.clone()),
        None => {
            (progress == Progress::TraceFull).then(|| texts::reached_limit(units::playhead(session.now())))
        }
    };
    let values =
        names.iter().map(|name| if stopped.is_some() { None } else { value(session, name) }).collect();
    let skipped = session.skipped_steps().next().is_some();
    NamedMetrics { values, broke: broke(session).map(str::to_owned), skipped, stopped }
}

fn broke(session: &mut Session) -> Option<&'static str> {
    let (terms, lost) = (session.guarantee_status(), Promise::NoLostWrites.checker());
    let broken = session.check_results().iter().filter(|(_, verdict)| matches!(verdict, Verdict::Broken(_)));
    let broken: Vec<&str> = broken.map(|(name, _)| *name).collect();
    let is_lost = broken.iter().find(|name| **name == lost);
    is_lost.or_else(|| broken.iter().find(|name| terms(name).0)).copied()
}

fn value(session: &mut Session, name: &str) -> Option<f64> {
    let Some(checker) = checker_of(name) else { return session.metrics().value(name) };
    session.is_violated(checker).map(f64::from)
}

/// The checker whose violations a metric counts. `violated.` is an alias of `broken.`.
pub(crate) fn checker_of(metric: &str) -> Option<&str> {
    metric.strip_prefix("broken.").or_else(|| metric.strip_prefix("violated."))
}
