//! Describes a fault that is active while every client is served.

use std::cmp::Reverse;

use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_scenario::request_trace::Spent;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Status as NodeStatus;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

use super::result::serves_everyone;
use super::unserved::as_clause;
use super::{Status, Tone, texts};
use crate::run::Run;
use crate::run::account::incident::STEADY;
use crate::run::causes::Subject;
use crate::run::causes::faults::{Fault, Faults};
use crate::run::causes::unserved::{is_stalled, is_unserved};
use crate::units;

/// How many stale reads are examined, and how many operations before each.
const EXAMINED: (usize, usize) = (8, 500);
const TRACED_WRITES: usize = 16;

/// The fault that explains most, its description, and a sentence about the nodes that are down besides.
pub(super) fn current_fault(run: &Run, faults: &Faults<'_>) -> Option<(Fault, String, String)> {
    let link = run.cut_links().next().and_then(|link| faults.between(link.a, link.b));
    let (fault, down) = (link.or_else(|| faults.latest())?, crashed(run));
    let (name, more) = match &down[..] {
        _ if down.iter().any(|node| fault.place == Some([(*node).into(); 2])) => {
            (run.are_down(&down), String::new())
        }
        [] => (fault.text.clone(), String::new()),
        _ => (fault.text.clone(), texts::meanwhile(run.are_down(&down))),
    };
    Some((fault, name, more))
}

fn crashed(run: &Run) -> Vec<NodeId> {
    run.frame.nodes.iter().filter(|node| node.status == NodeStatus::Down).map(|node| node.id).collect()
}

/// `None` if there is no fault.
pub(super) fn under_fault(run: &Run, faults: &Faults<'_>) -> Option<Status> {
    let ((fault, name, more), down) = (current_fault(run, faults)?, crashed(run));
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
        missed_writes(run, read).filter_map(|write| Some(read.invoked.since(write.returned?))).max()
    };
    let mut by_age: Vec<_> = reads.map(|read| (Reverse(age(read)), read)).collect();
    by_age.put_in_order_by_key(|(age, _)| *age);
    let mut reads = by_age.iter().map(|(_, read)| *read);
    let side = |request: &Operation| request.node.and_then(|node| run.sides.of_node(node));
    let across = reads
        .clone()
        .find(|read| is_partitioned && missed_writes(run, read).any(|write| side(write) != side(read)));
    let cut_off = reads
        .clone()
        .find(|read| read.node.is_some_and(|node| missing.contains(&node) && !down.contains(&node)));
    let stale = |text: String, read: &Operation| {
        Status::new(Tone::Stale, text).about(Some(Subject::StaleRead(read.id)))
    };
    let commits = account.clients.iter().any(|client| client.writes.has_successes());
    let mut status = match (across, cut_off.zip(leader), reads.next(), leader) {
        (Some(read), ..) if !down.is_empty() => stale(texts::STALE_IN_PARTITION.to_owned(), read),
        (Some(read), ..) => stale(texts::STALE_BUT_AVAILABLE.to_owned(), read),
        (_, Some((read, (leader, role))), ..) => stale(
            texts::stale_without_leader(
                run.place_names(&missing),
                run.lost_contact(&missing, &[leader]),
                role,
            ),
            read,
        ),
        (_, _, Some(read), _) => stale(texts::stale_during(as_clause(name)), read),
        (.., Some((leader, role))) if commits && took_over(run, faults).is_some() => {
            Status::new(Tone::Plain, texts::failed_over(name, run.node_name(leader), role))
        }
        (.., Some((leader, role))) if commits && !missing.is_empty() => Status::new(
            Tone::Failed,
            texts::leader_commits_without(
                role,
                run.lost_contact(&[leader], &missing),
                run.place_names(&missing),
            ),
        ),
        _ if harmed.is_some() => Status::new(Tone::Plain, texts::fault_and_past_failures(name)),
        _ if stalled.is_some() => Status::new(Tone::Plain, texts::fault_and_stalled(name)),
        (.., Some((_, role)))
            if missing.is_empty()
                && fault.is_cut()
                && (run.cut_links().all(|link| link.b.node().is_some()) || serves_everyone(run)) =>
        {
            Status::new(Tone::Plain, texts::link_is_unused(name, role))
        }
        _ if is_partitioned => Status::new(Tone::Plain, texts::PARTITIONED),
        (.., None) if (fault.is_cut() || !down.is_empty()) && serves_everyone(run) => {
            Status::new(Tone::Plain, texts::enough_replicas(name))
        }
        _ => cost_of_slow_node(run, &fault)
            .unwrap_or_else(|| Status::new(Tone::Plain, texts::fault_without_harm(name))),
    };
    status.text += &more;
    status.why = status.why.or(harmed.map(Subject::Unserved));
    Some(status)
}

/// Says how many of the latest writes had to wait for a slow node, and for how long.
fn cost_of_slow_node(run: &Run, fault: &Fault) -> Option<Status> {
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
        return (!waits.is_empty()).then(|| Status::new(Tone::Plain, texts::slow_without_cost(&fault.text)));
    };
    let which = if delayed == waits.len() { texts::WRITES_WAIT } else { texts::SOME_WRITES_WAIT };
    Some(Status::new(Tone::Latency, texts::slow_with_cost(&fault.text, which, units::span(Span(mean)))))
}

/// The current leader and its role, if it replaced another node during one of these faults.
pub(super) fn took_over(run: &Run, faults: &Faults<'_>) -> Option<(NodeId, &'static str)> {
    let (leader, old) = (run.leader()?, run.leader_at(Time(faults.start()?.0.saturating_sub(1)))?);
    (leader != old).then_some(leader).zip(run.leader_word())
}

/// The nodes that a node can't exchange messages with now.
pub(super) fn unreachable_from(run: &Run, node: NodeId) -> Vec<NodeId> {
    let others = run.frame.nodes.iter().filter(|other| other.id != node);
    let missing = others
        .filter(|other| other.status != NodeStatus::Up || !run.is_connected(node.into(), other.id.into()));
    missing.map(|other| other.id).collect()
}

fn missed_writes<'a>(run: &'a Run, read: &'a Operation) -> impl Iterator<Item = &'a Operation> {
    let earlier = run.session.cluster().history().operations[..read.id.index()].iter().rev();
    earlier.take(EXAMINED.1).filter(|write| {
        is_acknowledged(write)
            && write.call.key() == read.call.key()
            && write.returned_event < read.invoked_event
            && run.is_newer(write, read)
    })
}
