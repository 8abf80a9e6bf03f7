//! Describes a fault that is active while every client is served.

use std::cmp::Reverse;

use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_scenario::request_trace::Spent;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::{LinkFrame, Status as NodeStatus};
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::time::{Span, Time};

use super::claim::{Claim, Link};
use super::result::serves_everyone;
use super::{Status, Tone, texts};
use crate::state::run::Run;
use crate::state::run::account::incident::STEADY;
use crate::state::run::causes::Subject;
use crate::state::run::causes::cause::{Cause, merged};

use crate::state::run::causes::faults::Faults;
use crate::state::run::causes::unserved::{is_stalled, is_unserved};
use crate::units;

/// How many stale reads are examined, and how many operations before each.
const EXAMINED: (usize, usize) = (8, 500);
const TRACED_WRITES: usize = 16;

/// The map doesn't show a client's links to other nodes than its own, so their cuts count only if they may do harm.
pub(super) fn noticeable_cuts(run: &Run) -> impl Iterator<Item = [Endpoint; 2]> {
    let is_idle = |link: &LinkFrame| {
        let home = link.b.client().map(|client| run.frame.clients[client.index()].home);
        home.is_some_and(|home| run.reaches(home.into(), link.b))
    };
    let is_served = serves_everyone(run);
    run.cut_links().filter(move |link| !(is_served && is_idle(link))).map(|link| [link.a, link.b])
}

/// Every active fault, or else the crashes. [`Status::with_other_crashes`] adds those.
pub(super) fn active_faults(run: &Run, faults: &Faults<'_>) -> Vec<Cause> {
    let cuts =
        Some(noticeable_cuts(run).collect::<Vec<_>>()).filter(|cuts| !cuts.is_empty()).map(Cause::Cuts);
    let causes: Vec<Cause> =
        cuts.into_iter().chain(faults.pauses_and_degradations().map(Cause::Fault)).collect();
    let down = crashed_nodes(run);
    if causes.is_empty() && !down.is_empty() { vec![Cause::Down(down)] } else { causes }
}

/// `None` if there is no fault.
pub(super) fn under_fault(run: &Run, faults: &Faults<'_>) -> Option<Status> {
    let (causes, down) = (active_faults(run, faults), crashed_nodes(run));
    let (first, name) = (causes.first()?, run.opening_clauses(&causes));
    let plainly = |text: String| Status::new(Tone::Plain, text).because(causes.clone());
    let to_endpoints = |nodes: &[NodeId]| nodes.iter().map(|node| (*node).into()).collect();
    let (account, now) = (&run.account, run.session.now());
    // Requests that failed just before the fault count too, so that a new fault doesn't seem to have cured them.
    let harmed = run
        .operations_from(Time(faults.start()?.0.saturating_sub(STEADY.0)))
        .iter()
        .rfind(|one| is_unserved(one, now))
        .map(|one| one.id);
    let oldest_pending = account.requests.iter().find(|one| one.ended.is_none());
    let stalled = oldest_pending.and_then(|one| run.request_trace(one.op)).filter(|trace| is_stalled(trace));
    let leader = run.leader().zip(run.leader_word());
    let missing = leader.map(|(leader, _)| unreachable_from(run, leader)).unwrap_or_default();
    let is_partitioned = run.sides.of_node(NodeId(0)).is_some();
    let reads = account.stale.iter().rev().take(EXAMINED.0).filter_map(|op| run.operation(*op));
    // Ordinary replication lag is short, so the read that missed the oldest write is the likeliest victim of the fault.
    let age = |read: &Operation| {
        run.missed_writes(read, EXAMINED.1)
            .filter_map(|write| Some(read.invoked.since(write.returned?)))
            .max()
    };
    let mut by_age: Vec<_> = reads.map(|read| (Reverse(age(read)), read)).collect();
    by_age.put_in_order_by_key(|(age, _)| *age);
    let mut reads = by_age.iter().map(|(_, read)| *read);
    let across =
        reads.clone().filter(|_| is_partitioned).find_map(|read| Some((read, separation(run, read)?)));
    let cut_off = reads
        .clone()
        .find(|read| read.node.is_some_and(|node| missing.contains(&node) && !down.contains(&node)));
    let stale = |link, causes, read: &Operation| {
        Claim::Stale(link).status(run, causes).about(Some(Subject::StaleRead(read.id)))
    };
    let commits = account.clients.iter().any(|client| client.writes.has_successes());
    let status = match (across, cut_off.zip(leader), reads.next(), leader) {
        (Some((read, cause)), ..) if down.is_empty() && causes.len() == 1 => {
            Status { text: texts::STALE_BUT_AVAILABLE.to_owned(), ..stale(Link::Because, vec![cause], read) }
        }
        (Some((read, cause)), ..) => stale(Link::Because, vec![cause], read),
        (_, Some((read, (leader, role))), ..) => {
            let cause = Cause::Unreachable {
                from: to_endpoints(&missing),
                to: vec![leader.into()],
                role: Some(role),
            };
            stale(Link::Because, vec![cause], read)
        }
        (_, _, Some(read), _) => stale(Link::While, causes.clone(), read),
        (.., Some((leader, role))) if commits && took_over(run, faults).is_some() => {
            // A crash is the likeliest reason for a takeover, so it isn't left for an aside.
            let crashes = (!down.is_empty()).then(|| Cause::Down(down.clone()));
            let causes = merged(crashes.into_iter().chain(causes.clone()));
            Status::new(
                Tone::Plain,
                texts::failed_over(run.opening_clauses(&causes), run.node_name(leader), role),
            )
            .because(causes.into_iter().chain([Cause::TookOver(leader)]))
        }
        (.., Some((leader, role))) if commits && !missing.is_empty() => {
            let text = texts::leader_commits_without(
                role,
                run.lost_contact(&[leader], &missing),
                run.place_names(&missing),
            );
            let cause =
                Cause::Unreachable { from: vec![leader.into()], to: to_endpoints(&missing), role: None };
            let status = Status::new(Tone::Failed, text).because([cause]);
            // The sentence already names them.
            if matches!(first, Cause::Down(_)) { status.because(causes.clone()) } else { status }
        }
        _ if harmed.is_some() => plainly(texts::fault_and_past_failures(&name)),
        _ if stalled.is_some() => plainly(texts::fault_and_stalled(&name)),
        (.., Some((_, role)))
            if missing.is_empty()
                && matches!(causes[..], [Cause::Cuts(_)])
                && (run.cut_links().all(|link| link.b.node().is_some()) || serves_everyone(run)) =>
        {
            let is_one = matches!(first, Cause::Cuts(links) if faults.cuts_of(links).len() == 1);
            plainly(texts::link_is_unused(
                &name,
                role,
                if is_one { texts::THAT_LINK } else { texts::THOSE_LINKS },
            ))
        }
        _ if is_partitioned => Status::new(Tone::Plain, texts::PARTITIONED),
        (.., None) if !(matches!(first, Cause::Fault(_)) && down.is_empty()) && serves_everyone(run) => {
            plainly(texts::enough_replicas(&name))
        }
        _ => cost_of_slow_node(run, &causes).unwrap_or_else(|| plainly(texts::fault_without_harm(&name))),
    };
    Some(Status { why: status.why.or(harmed.map(Subject::Unserved)), ..status.with_other_crashes(run) })
}

/// Evidence that the partition has kept a write from a stale read.
fn separation(run: &Run, read: &Operation) -> Option<Cause> {
    let (side, until) = (run.sides.of_node(read.node?), read.returned?);
    let is_across = |node: NodeId| run.sides.of_node(node) != side;
    let write = run.missed_writes(read, EXAMINED.1).find(|write| write.node.is_some_and(is_across))?;
    run.applied(write, until)
        .all(|(_, node)| is_across(node))
        .then_some(Cause::Separated { write: write.id, read: read.id })
}

/// Says how many of the latest writes had to wait for a slow node, and for how long.
fn cost_of_slow_node(run: &Run, causes: &[Cause]) -> Option<Status> {
    let [Cause::Fault(fault)] = causes else { return None };
    let [place, _] = fault.place.filter(|_| !fault.is_cut())?;
    run.frame
        .nodes
        .get(place.node()?.index())
        .filter(|node| node.slow > 1 || node.disk_delay > Span::ZERO)?;
    let latest = run.session.cluster().history().operations.iter().rev().take(EXAMINED.1);
    let writes = latest.filter(|one| one.invoked >= fault.from && is_acknowledged(one)).take(TRACED_WRITES);
    let wait = |write: &Operation| {
        let trace = run.request_trace(write.id)?;
        let there = trace.parts.iter().filter(|part| {
            part.place == place && !matches!(part.kind.spent(), Spent::Network | Spent::Waiting)
        });
        Some(there.map(|part| part.duration().0).sum::<u64>())
    };
    let waits: Vec<u64> = writes.filter_map(wait).collect();
    let delayed = waits.iter().filter(|wait| **wait > 0).count();
    let Some(mean) = waits.iter().sum::<u64>().checked_div(delayed as u64) else {
        return (!waits.is_empty()).then(|| {
            Status::new(Tone::Plain, texts::slow_without_cost(run.fault_sentence(&fault.kind)))
                .because(causes.to_vec())
        });
    };
    let which = if delayed == waits.len() { texts::WRITES_WAIT } else { texts::SOME_WRITES_WAIT };
    Some(
        Status::new(
            Tone::Latency,
            texts::slow_with_cost(run.fault_sentence(&fault.kind), which, units::span(Span(mean))),
        )
        .because(causes.to_vec()),
    )
}

/// The current leader and its role, if it replaced another node during one of these faults.
pub(super) fn took_over(run: &Run, faults: &Faults<'_>) -> Option<(NodeId, &'static str)> {
    let (leader, old) = (run.leader()?, run.leader_at(Time(faults.start()?.0.saturating_sub(1)))?);
    // An old primary that has restarted still takes itself for the primary.
    (leader != old && run.leader_at(run.session.now()) == Some(leader))
        .then_some(leader)
        .zip(run.leader_word())
}

/// The nodes that a node can't exchange messages with now.
pub(super) fn unreachable_from(run: &Run, node: NodeId) -> Vec<NodeId> {
    let others = run.frame.nodes.iter().filter(|other| other.id != node && run.is_present(other.id.into()));
    let missing = others
        .filter(|other| other.status != NodeStatus::Up || !run.is_connected(node.into(), other.id.into()));
    missing.map(|other| other.id).collect()
}

pub(crate) fn crashed_nodes(run: &Run) -> Vec<NodeId> {
    let down = run.frame.nodes.iter().filter(|node| node.status == NodeStatus::Down).map(|node| node.id);
    down.filter(|node| run.is_present((*node).into())).collect()
}
