//! Names the clients with a red card, and finds the cause in the traces of their requests.

use netsplit_sim::collections::sorting::InOrder;

use netsplit_sim::ids::{Endpoint, NodeId, OpId};

use super::claim::{Claim, Extent, Link, Problem};
use super::faults::{active_faults, took_over};
use super::{Status, texts};

use crate::state::run::Run;
use crate::state::run::account::clients::ClientState;
use crate::state::run::causes::Subject;
use crate::state::run::causes::cause::{Cause, Mishap, Shortfall, merged};

use crate::state::run::causes::faults::Faults;
use crate::state::run::causes::unserved::{Evidence, Obstacle};

/// The most clients whose requests are traced for one sentence.
const TRACED: usize = 12;
/// The most clauses of a reason. With more, the sentence only lists the faults.
const CLAUSES: usize = 3;

fn extent(ClientState { reads, writes, .. }: &ClientState) -> Extent {
    match (writes.has_successes(), reads.has_successes()) {
        (false, false) => Extent::Everything,
        (false, true) if writes.is_blocked() => Extent::Writes,
        _ => Extent::SomeRequests,
    }
}

/// The largest loss of service, with one request of each affected client. `None` if no card is red.
pub(super) fn problem(run: &Run) -> Option<(Problem, Vec<OpId>)> {
    let clients = &run.account.clients;
    let requests = |is_included: &dyn Fn(&ClientState) -> bool| -> Vec<OpId> {
        clients.iter().filter(|one| is_included(one)).filter_map(ClientState::unserved).collect()
    };
    let blocked = requests(&|one| one.writes.is_blocked());
    if blocked.len() > 1 && run.axis_span.is_some() && !clients.iter().any(|one| one.writes.has_successes()) {
        return Some((problem_of(run, Extent::AllWrites, &blocked), blocked));
    }
    let worst = clients.iter().filter(|one| one.unserved().is_some()).map(extent).min()?;
    let requests = requests(&|one| extent(one) == worst);
    Some((problem_of(run, worst, &requests), requests))
}

fn problem_of(run: &Run, extent: Extent, requests: &[OpId]) -> Problem {
    Problem { extent, clients: requests.iter().filter_map(|op| Some(run.operation(*op)?.client)).collect() }
}

/// The red cards that [`problem`] leaves out.
pub(super) fn others(run: &Run) -> Option<Claim> {
    let (_, named) = problem(run)?;
    let mut others: Vec<OpId> = run.account.clients.iter().filter_map(ClientState::unserved).collect();
    others.retain(|op| !named.contains(op));
    (!others.is_empty()).then(|| Claim::AlsoUnserved(problem_of(run, Extent::SomeRequests, &others)))
}

/// `None` if no card is red.
pub(super) fn status(run: &Run, faults: &Faults<'_>) -> Option<Status> {
    let (problem, requests) = problem(run)?;
    let status = with_cause(run, problem.clone(), &requests).unwrap_or_else(|| {
        let causes = active_faults(run, faults);
        let link = if causes.is_empty() { Link::Alone } else { Link::While };
        Claim::Unserved(problem, link).status(run, causes).about(Some(Subject::Unserved(requests[0])))
    });
    let mut status = status.with_other_crashes(run);
    if let Some(cause) = took_over(run, faults).map(|(leader, _)| Cause::TookOver(leader)) {
        status.text += &texts::aside(run.clause(&cause));
        status.causes.push(cause);
    }
    Some(status)
}

/// The traced requests show only the nodes that they met, so this puts all overloaded nodes in their place.
fn name_all_overloaded(run: &Run, causes: &mut Vec<Cause>) {
    let nodes: Vec<NodeId> = run.overloaded_nodes().collect();
    let is_one = |cause: &Cause| matches!(cause, Cause::Request { place, mishap: Mishap::Overloaded, .. } if place.node().is_some_and(|node| nodes.contains(&node)));
    if let Some(first) = causes.iter().position(is_one).filter(|_| nodes.len() > 1) {
        causes.retain(|cause| !is_one(cause));
        causes.insert(first, Cause::Overloaded(nodes));
    }
}

/// `None` if the requests were merely slow, if the faults that stopped them are over, or if they have too many causes.
fn with_cause(run: &Run, problem: Problem, requests: &[OpId]) -> Option<Status> {
    let traced = requests.iter().take(TRACED).filter_map(|op| Some((*op, run.obstacle(*op)?)));
    let mut obstacles: Vec<(OpId, Obstacle)> = traced.collect();
    for (_, obstacle) in &mut obstacles {
        let is_over = obstacle.fault.as_ref().is_some_and(|fault| fault.to <= run.session.now());
        let causes = std::mem::take(&mut obstacle.causes).into_iter().filter(|_| !is_over);
        obstacle.causes = causes.filter_map(|cause| run.still_true(cause)).collect();
    }
    let has_rule = |one: &Obstacle| one.causes.first().is_some_and(Cause::is_rule);
    obstacles.put_in_order_by_key(|(_, one)| (one.evidence, one.causes.is_empty(), !has_rule(one)));
    let (op, main) = obstacles.first().filter(|(_, obstacle)| !obstacle.causes.is_empty())?;
    // A request that merely stalls adds nothing to one that has lost a message.
    let alike = obstacles.iter().map(|(_, one)| one).filter(|one| {
        !one.causes.is_empty() && (one.evidence == main.evidence || one.evidence < Evidence::Place)
    });
    let mut causes = merged(alike.clone().flat_map(|one| one.causes.clone()));
    // A side that is too small also explains why its messages don't reach the other side.
    if let Some(Cause::Shortfall(Shortfall { groups, is_partition: true, .. })) = causes.first() {
        let sides: Vec<_> = groups.iter().map(|(node, _)| run.sides.of_node(*node)).collect();
        let is_explained = |a: Endpoint, b: Endpoint| {
            run.side_of(a) != run.side_of(b) && [a, b].iter().any(|end| sides.contains(&run.side_of(*end)))
        };
        causes.retain(|cause| match cause {
            Cause::Unreachable { from, to, .. } => {
                !from.iter().all(|a| to.iter().all(|b| is_explained(*a, *b)))
            }
            Cause::ResponsesLost([a, b]) => !is_explained(*a, *b),
            _ => true,
        });
    }
    name_all_overloaded(run, &mut causes);
    let names_clients = |cause: &Cause| match cause {
        Cause::Unreachable { from, .. } => from[0].client().is_some(),
        _ => matches!(cause, Cause::Stranded(_)),
    };
    // A lasting fault stops every request that it can stop. If only some fail while messages are lost at random, it may be innocent.
    let is_partial = |op: &OpId| {
        run.operation(*op)
            .is_some_and(|one| extent(&run.account.clients[one.client.index()]) == Extent::SomeRequests)
    };
    let names_loss =
        causes.iter().any(|cause| matches!(cause, Cause::Request { mishap: Mishap::RandomLoss, .. }));
    let link = match main.evidence {
        _ if !names_loss && requests.iter().all(is_partial) && Faults::now(run).message_loss().is_some() => {
            return None;
        }
        _ if causes.len() > CLAUSES + usize::from(has_rule(main)) => return None,
        // It would count only the clients that were traced.
        _ if requests.len() > TRACED && causes.iter().any(names_clients) => return None,
        Evidence::Nearby => Link::While,
        _ if requests.len() > TRACED => Link::While,
        Evidence::Own | Evidence::Place => Link::Because,
    };
    let waits = alike.flat_map(|one| one.waits.clone()).collect();
    Some(Status {
        why: Some(Subject::Unserved(*op)),
        waits,
        ..Claim::Unserved(problem, link).status(run, causes)
    })
}
