//! Measures the run of a trial.

use netsplit_experiments::replication_modes;
use netsplit_scenario::metrics::meters::{Reading, Request, Window};
use netsplit_shards::load::bottleneck::Cause;
use netsplit_shards::load::throughput::Throughput;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, Key, OpId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::{Span, Time};

use super::outcome::{ClientResult, Latency, Outcome, Period, STEPS, Totals};
use crate::state::run::account::clients::Trouble;
use crate::state::run::account::damage::Damage;
use crate::state::run::causes::stale::StaleCause;
use crate::state::run::{Accuracy, Run};

/// Call it at the end of the period.
pub(super) fn outcome(run: &mut Run, period: Period) -> Outcome {
    run.update(Key(0), Accuracy::Exact);
    let mut requests = run.session.requests(Window { to: period.end(), ..period.sent() });
    let rates = Throughput::of(&requests, period.sent(), period.end());
    requests.retain(|request| period.sent().contains(request.called));
    let first_step = if period.is_steady(run.session.scenario()) { STEPS } else { 0 };
    let at_step = |step| {
        count(&requests, run.names.clients.len(), Window { to: period.time_of(step), ..period.sent() })
    };
    let mut totals: Vec<Totals> = (first_step..=STEPS).map(at_step).collect();
    count_losses(run, period, &mut totals);
    let guarantees = run.session.guarantee_status();
    let is_race = |trouble| matches!(trouble, Trouble::Overwritten { op, .. } if run.account.damage.raced.contains(&op));
    let clients = (0..).map(ClientId).zip(&run.account.clients).map(|(client, state)| ClientResult {
        is_unserved: state.unserved().is_some(),
        is_affected: state.trouble.is_some_and(|trouble| !is_race(trouble)),
        server: server(run, client),
    });
    let nodes = run.members().len();
    let replicas = replication_modes::replication_factor(&run.session) as usize;
    let has_all_replicas = replicas == replication_modes::initial_nodes(run.session.scenario());
    Outcome {
        design: replication_modes::words(&run.session).0.to_owned(),
        period,
        totals,
        offered: rates.offered,
        throughput: rates.served,
        visible_ms: visible_ms(run, period),
        stale_cause: stale_cause(run, &requests),
        needs_repair: false,
        takeovers: run.takeovers().iter().filter(|(at, _)| at.0 >= period.from_ns).count(),
        has_workload: run.axis_span.is_some(),
        worst: run.account.worst(),
        clients: clients.collect(),
        has_incident: run.incident().start().is_some(),
        is_overloaded: run.has_overloaded_node(),
        has_hot_key: run
            .load
            .bottleneck
            .as_ref()
            .is_some_and(|one| matches!(one.cause, Cause::HotKey { .. })),
        nodes,
        replicas: match () {
            () if run.session.about().transactions => 1,
            // A node that has joined an unsharded cluster has every key too.
            () if has_all_replicas && !run.session.is_sharded() => nodes,
            () => replicas,
        },
        keeps_reads_fresh: guarantees(Promise::Linearizable.checker()).0,
        keeps_writes: guarantees(Promise::NoLostWrites.checker()).0,
        never_overwrites: !run.session.contract().overwrites,
        is_overkill: run
            .frame
            .nodes
            .iter()
            .all(|node| node.replica.byzantine_limit.is_some() && node.lie.is_none()),
    }
}

/// Adds the writes that the repair has lost.
pub(super) fn after_repair(run: &mut Run, outcome: &mut Outcome) {
    let before = outcome.totals().lost();
    run.update(Key(0), Accuracy::Exact);
    count_losses(run, outcome.period, &mut outcome.totals);
    outcome.needs_repair = outcome.totals().lost() > before;
}

/// Of all requests up to the playhead, without the lost writes.
pub(crate) fn totals_so_far(run: &mut Run) -> Totals {
    let window = Window { from: Time::ZERO, to: run.session.now() };
    count(&run.session.requests(window), run.names.clients.len(), window)
}

fn is_stale(read: &Request) -> bool {
    read.versions_behind > Some(0) || read.forged.is_some()
}

fn count(requests: &[Request], clients: usize, window: Window) -> Totals {
    let reading = Reading::of(requests, clients, window);
    let sent = requests.iter().filter(|request| request.called <= window.to);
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
            || reading.unserved_clients(of_writes) > 0,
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
fn count_losses(run: &mut Run, period: Period, totals: &mut [Totals]) {
    // Under another design, the same faults may be several incidents.
    run.account.damage = Damage::since(run, period.sent().from, period.sent().from);
    let Damage { lost, overwritten, raced, .. } = &run.account.damage;
    let discarded: Vec<OpId> = lost.iter().map(|(_, write)| write.op).collect();
    let count = |writes: &[OpId], at: Time| {
        let writes = writes.iter().filter_map(|op| run.operation(*op));
        writes
            .filter(|write| write.invoked.0 <= period.until_ns && write.returned.is_some_and(|end| end <= at))
            .count()
    };
    for (step, totals) in (0..=STEPS).rev().zip(totals.iter_mut().rev()) {
        let at = period.time_of(step);
        totals.discarded = count(&discarded, at);
        totals.raced = count(raced, at);
        totals.overwritten = totals.raced + count(overwritten, at);
    }
}

/// The book's definition of latency, for the period's acknowledged writes.
fn visible_ms(run: &Run, period: Period) -> Option<f64> {
    let has_cache = run.session.scenario().clients.iter().any(|client| client.cache > Span::ZERO);
    if has_cache || run.session.is_sharded() {
        return None;
    }
    let metrics = run.session.cached_metrics();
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

fn stale_cause(run: &Run, requests: &[Request]) -> Option<StaleCause> {
    let mut stale = requests.iter().filter(|request| is_stale(request));
    let cause = |read: &Request| read.forged.is_none().then(|| run.stale_cause(read.op));
    let first = cause(stale.next()?)?;
    stale.all(|read| cause(read) == Some(first)).then_some(first)
}

/// Writes may go straight to the leader, so a read is the better sign of the node that a client has chosen.
fn server(run: &Run, client: ClientId) -> Option<String> {
    let latest = run.operations_from(run.account.windows.recent.from).iter().rev();
    let served = latest.filter(|one| one.client == client && one.outcome.is_success());
    let node = served.min_by_key(|one| one.call.kind() != CallKind::Read)?.node?;
    let other_site = run.site_of(node.into()).filter(|site| Some(*site) != run.site_of(client.into()));
    Some(other_site.map_or(run.node_name(node), |site| run.names.site(site)).to_owned())
}
