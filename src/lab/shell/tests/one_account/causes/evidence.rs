//! Checks a sentence's causes against the raw trace, and against the simulator's links and nodes.

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_sim::frame::{Leaderless, Status as NodeStatus};
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::OpId;
use netsplit_sim::protocol::Needs;
use netsplit_sim::trace::{DropCause, Event, EventKind};

use super::super::recount::{DEADLINE, is_acknowledged_write, is_fault_or_repair};
use super::*;
use crate::results::status::claim::{Claim, Link};
use crate::state::page::emphasis::plain;
use crate::state::run::causes::cause::{Cause, Mishap, Shortfall};
use crate::state::run::causes::fault::FaultKind;
use crate::state::run::causes::losses::LossReason;
use crate::state::run::causes::stale::Miss;
use netsplit_scenario::describe::fault_spans::Fault as Condition;
use netsplit_sim::observe::lost_writes::LossKind;

pub(super) const NAMES: &str = "a reason has causes, and names only their nodes and sites";
pub(super) const PAUSES: &str = "a pause of some clients names them all";
pub(super) const COMMON: [&str; 14] = [
    NAMES,
    "down",
    "cuts",
    "another fault",
    "unreachable",
    "responses lost",
    "a small side",
    "a request's mishap",
    "leaderless",
    "shard",
    "took over",
    "separated",
    "failover",
    "lacks",
];
/// Each with the name of its scenario.
pub(super) const RARE: [(&str, &str); 5] = [
    ("stranded", "stranded"),
    ("too-few-reached", "too few reached"),
    ("lag", "lag"),
    ("destroyed", "destroyed"),
    ("concurrent", "concurrent"),
];

pub(super) fn events(run: &Run) -> impl DoubleEndedIterator<Item = &Event> {
    run.session.cluster().trace().since(0).iter()
}

fn status(run: &Run, end: Endpoint) -> NodeStatus {
    end.node().map_or(NodeStatus::Up, |node| run.frame.nodes[node.index()].status)
}

fn is_cut_from(run: &Run, from: Endpoint, to: Endpoint) -> bool {
    let link = run.session.cluster().link(from, to);
    link.is_some_and(|link| if link.a == from { link.cut_forward } else { link.cut_back })
}

pub(super) fn is_cut(run: &Run, a: Endpoint, b: Endpoint) -> bool {
    is_cut_from(run, a, b) || is_cut_from(run, b, a)
}

pub(super) fn talks(run: &Run, a: impl Into<Endpoint>, b: impl Into<Endpoint>) -> bool {
    let (a, b) = (a.into(), b.into());
    status(run, a) == NodeStatus::Up && status(run, b) == NodeStatus::Up && (a == b || !is_cut(run, a, b))
}

/// The nodes that have a path to this one in at least one direction, whether they run or not.
fn side(run: &Run, node: NodeId) -> Vec<NodeId> {
    let mut side = vec![node];
    let is_next = |side: &[NodeId], new: NodeId| {
        let has_link = |old: &NodeId| {
            !is_cut_from(run, new.into(), (*old).into()) || !is_cut_from(run, (*old).into(), new.into())
        };
        !side.contains(&new) && side.iter().any(has_link)
    };
    while let Some(new) = run.frame.nodes.iter().map(|node| node.id).find(|new| is_next(&side, *new)) {
        side.push(new);
    }
    side
}

pub(super) fn takeovers(run: &Run) -> Vec<(Time, NodeId)> {
    let takeover = |event: &Event| match event.kind {
        EventKind::Noted { node, note } if run.roles.note(note) == Some(NoteRole::TookOver) => {
            Some((event.at, node))
        }
        _ => None,
    };
    events(run).filter_map(takeover).collect()
}

/// When a node first applied a write.
pub(super) fn applied_at(run: &Run, write: OpId, at: NodeId) -> Option<Time> {
    let is_it = |event: &&Event| matches!(event.kind, EventKind::Visible { node, op, .. } if (node, op) == (at, write));
    events(run).find(is_it).map(|event| event.at)
}

pub(super) fn operations(run: &Run) -> &[Operation] {
    &run.session.cluster().history().operations
}

fn operation(run: &Run, op: OpId) -> &Operation {
    &operations(run)[op.index()]
}

/// The nodes on the chain of messages that led to a request's response.
pub(super) fn path(run: &Run, request: &Operation) -> Vec<NodeId> {
    let trace = run.session.cluster().trace();
    let chain = std::iter::successors(trace.get(request.returned_event.index()), |event| {
        trace.get(event.cause.index())
    });
    let receiver =
        |event: &Event| if let EventKind::Delivered { to, .. } = event.kind { to.node() } else { None };
    chain.take_while(|event| event.at >= request.invoked).filter_map(receiver).collect()
}

fn has_missed(run: &Run, read: OpId, write: OpId) -> bool {
    let (read, write) = (operation(run, read), operation(run, write));
    is_acknowledged_write(write)
        && write.call.key() == read.call.key()
        && write.returned_event < read.invoked_event
        && read.outcome != Outcome::Read(write.call.writes())
}

fn is_short(run: &Run, Shortfall { groups, is_partition, needed, voters }: &Shortfall) -> bool {
    let (all, contract) = (run.voters(), run.session.contract());
    let is_small = |(node, claimed): &(NodeId, Vec<NodeId>)| {
        let (direct, side) = (all.iter().filter(|other| talks(run, *node, **other)), side(run, *node));
        let on_side = all.iter().filter(|other| side.contains(other) && talks(run, **other, **other));
        let is_right = on_side.eq(claimed) || !is_partition && direct.eq(claimed);
        is_right && claimed.len() < *needed
    };
    all.len() == *voters
        && [contract.reads, contract.writes].contains(&Needs::Any(*needed as _))
        && groups.iter().all(is_small)
}

fn is_leaderless(run: &Run, why: Leaderless) -> bool {
    let voters = run.voters();
    let reached = |node: NodeId| voters.iter().filter(|other| talks(run, node, **other)).count() as u32;
    let leads = |node: NodeId| run.frame.nodes[node.index()].replica.leads;
    match why {
        // While the members change, only the protocol knows whose votes count.
        _ if run.session.cluster().member_changes().next().is_some() => run.frame.leaderless == Some(why),
        Leaderless::NoMajority { needed, .. } => voters.iter().all(|node| reached(*node) < needed),
        Leaderless::Waits { leader, needed, .. } => leads(leader) && reached(leader) <= needed,
        Leaderless::CutOff { leader, .. } | Leaderless::Held(leader) => {
            leads(leader) && 2 * reached(leader) as usize <= voters.len()
        }
        _ => run.frame.leaderless == Some(why),
    }
}

/// Returns the kind of the cause too. The causes of a `request` may be over, if its messages were lost to them.
pub(in super::super) fn check(run: &Run, cause: &Cause, request: Option<OpId>) -> (&'static str, Check) {
    let cluster = run.session.cluster();
    let was_dropped = |op: Option<OpId>, is_it: &dyn Fn(Endpoint, Endpoint, DropCause) -> bool| {
        op.is_some_and(|op| {
            let mut later = events(run).filter(|event| event.at + DEADLINE >= operation(run, op).invoked);
            later.any(|event| matches!(event.kind, EventKind::Dropped { from, to, why, .. } if is_it(from, to, why)))
        })
    };
    let was_cut = |a, b| {
        was_dropped(request, &|from, to, why| why == DropCause::Cut && [[a, b], [b, a]].contains(&[from, to]))
    };
    let is_gone = |op: OpId| {
        cluster.losses().iter().any(|loss| loss.op == op)
            || cluster.overwrites().iter().any(|one| one.op == op)
    };
    let (kind, holds) = match cause {
        Cause::Down(nodes) => {
            let was_down =
                |node: Endpoint| was_dropped(request, &|_, to, why| (to, why) == (node, DropCause::NodeDown));
            (
                "down",
                nodes
                    .iter()
                    .map(|node| (*node).into())
                    .all(|node| status(run, node) == NodeStatus::Down || was_down(node)),
            )
        }
        Cause::Cuts(links) => ("cuts", links.iter().all(|[a, b]| is_cut(run, *a, *b))),
        Cause::Fault(fault) => {
            let is_now = request.is_some() || fault.to > run.session.now();
            let is_paused = request.is_some()
                || fault.place.is_some_and(|[node, _]| status(run, node) == NodeStatus::Paused);
            let has_step = run.session.scenario().script.iter().any(|step| step.at == fault.from);
            (
                "another fault",
                is_now
                    && has_step
                    && (is_paused || !matches!(fault.kind, FaultKind::Of(Condition::Paused, _))),
            )
        }
        Cause::Unreachable { from, to, role } => {
            let is_apart = |a: &Endpoint| to.iter().all(|b| !talks(run, *a, *b) || was_cut(*a, *b));
            let has_led =
                |node: NodeId| node == NodeId(0) || takeovers(run).iter().any(|(_, leader)| *leader == node);
            let is_leader = |end: &Endpoint| {
                run.frame
                    .leader()
                    .filter(|_| request.is_none())
                    .map_or(end.node().is_some_and(has_led), |leader| *end == leader.into())
            };
            (
                "unreachable",
                !to.is_empty() && from.iter().all(is_apart) && (role.is_none() || to.iter().all(is_leader)),
            )
        }
        Cause::ResponsesLost([from, to]) => {
            ("responses lost", is_cut_from(run, *from, *to) || was_cut(*from, *to))
        }
        Cause::Shortfall(rule) => {
            (if rule.is_partition { "a small side" } else { "too few reached" }, is_short(run, rule))
        }
        Cause::Stranded(clients) => (
            "stranded",
            clients.iter().all(|client| run.members().into_iter().all(|node| !talks(run, *client, node))),
        ),
        Cause::Request { op, place, mishap } => {
            let request = operation(run, *op);
            let has_arrived = || {
                events(run).any(|event| {
                    event.at >= request.invoked
                        && matches!(event.kind, EventKind::Delivered { to, .. } if to == *place)
                })
            };
            let holds = match mishap {
                Mishap::RandomLoss => was_dropped(Some(*op), &|_, _, why| why == DropCause::Loss),
                Mishap::Dropped => was_dropped(Some(*op), &|_, _, why| why == DropCause::Hand),
                Mishap::Error(_) => matches!(request.outcome, Outcome::Refused(_) | Outcome::Unknown(_)),
                Mishap::OutOfTime(timeout) => {
    request.returned.is_some_and(|at| at.since(request.invoked) >= *timeout) && !request.outcome.is_success()
 }
 Mishap::Stalled => !request.outcome.is_success() && has_arrived(),
                Mishap::Overloaded | Mishap::Slow => place.node().is_some_and(|node| {
                    let (frame, setup) = (&run.frame.nodes[node.index()], &run.session.scenario().script);
                    let was_slowed = setup.iter().any(|step| matches!(step.action, StepAction::Do(Action::Slow(of, _) | Action::SlowDisk(of, _)) if of == node));
                    frame.queue > 1 || frame.utilisation > 0.1 || was_slowed || was_dropped(Some(*op), &|_, to, why| (to, why) == (*place, DropCause::Busy))
                }),
            };
            ("a request's mishap", holds)
        }
        Cause::Overloaded(nodes) => {
            ("overloaded", nodes.iter().all(|node| run.frame.nodes[node.index()].utilisation > 0.5))
        }
        Cause::Leaderless(why) => ("leaderless", is_leaderless(run, *why)),
        Cause::Shard(key) => {
            let members = run
                .shards()
                .and_then(|shards| Some(shards.holder(*key)?.shard.members.clone()))
                .unwrap_or_default();
            let is_hit = |node: &NodeId| run.names.endpoints().iter().any(|other| !talks(run, *node, *other));
            // A shard may still be recovering from a fault, or moving.
            let has_changed = run.session.scenario().script.iter().any(|step| step.at <= run.session.now());
            (
                "shard",
                !members.is_empty()
                    && (members.iter().any(is_hit)
                        || has_changed
                        || run.session.now() < Time::ZERO + DEADLINE * 3),
            )
        }
        Cause::TookOver(node) => (
            "took over",
            run.frame.leader() == Some(*node) && takeovers(run).iter().any(|(_, leader)| leader == node),
        ),
        Cause::Separated { write, read } => {
            let (side, end) =
                (side(run, operation(run, *read).node.unwrap()), operation(run, *read).returned);
            let has_crossed =
                side.iter().any(|node| applied_at(run, *write, *node).is_some_and(|at| Some(at) <= end));
            (
                "separated",
                has_missed(run, *read, *write) && !has_crossed && side.len() < run.frame.nodes.len(),
            )
        }
        Cause::Missed { write, read, miss } => {
            check_miss(run, operation(run, *write), operation(run, *read), miss)
        }
        Cause::Failover(write, one) => {
            let is_in_order =
                applied_at(run, *write, one.old).is_none_or(|at| (at > one.at) == one.accepted_afterwards);
            let is_lag = !one.accepted_afterwards && one.fault.is_none();
            // A write that was in flight when a fault began is lost to lag.
            let mut changes = run.session.scenario().script.iter().map(|step| step.at);
            let accepted = applied_at(run, *write, one.old);
            let calm_until =
                changes.find(|at| Some(*at) > accepted).map_or(one.at, |at| Time(at.0 - 1).min(one.at));
            let lacked_it = applied_at(run, *write, one.new).is_none_or(|at| at > one.at);
            (
                "failover",
                is_gone(*write)
                    && is_in_order
                    && lacked_it
                    && !(is_lag && lag::was_dropped(run, operation(run, *write), one.new, calm_until))
                    && takeovers(run).contains(&(one.at, one.new)),
            )
        }
        Cause::Destroyed(write, reason) => ("destroyed", was_destroyed(run, *write, *reason)),
        Cause::Lacks(leader, writes) => (
            "lacks",
            writes.iter().all(|write| {
                is_acknowledged_write(operation(run, *write)) && !cluster.stores(*leader, *write)
            }),
        ),
        Cause::Concurrent { writes, .. } => {
            ("concurrent", writes.iter().all(|write| was_displaced(run, *write)))
        }
    };
    (kind, if holds { Check::Holds } else { Check::Violated(format!("This isn't true: {cause:?}")) })
}

fn check_miss(run: &Run, write: &Operation, read: &Operation, miss: &Miss) -> (&'static str, bool) {
    let had_it = |node: NodeId| applied_at(run, write.id, node).is_some_and(|at| at <= read.invoked);
    let lacked_it = |node: NodeId| path(run, read).contains(&node) && !had_it(node);
    let end = read.returned.unwrap();
    let (kind, holds) = match *miss {
        Miss::Cached(None) => ("cached", read.node.is_none()),
        Miss::Cached(Some(ref earlier)) => {
            let is_source = |one: &&Operation| {
                (one.client, one.call, one.outcome) == (read.client, read.call, read.outcome)
                    && one.node.is_some()
                    && one.returned_event < read.invoked_event
            };
            let source = operations(run).iter().filter(is_source).max_by_key(|one| one.returned_event);
            (
                "cached while stale",
                read.node.is_none() && source.is_some_and(|source| check_miss(run, write, source, earlier).1),
            )
        }
        Miss::Lag(node) => ("lag", lacked_it(node) && !lag::was_dropped(run, write, node, end)),
        Miss::Lacking(node) => ("lacking", lacked_it(node)),
        Miss::Dropped([from, to], at, cause) => {
            let is_it = |kind| matches!(kind, EventKind::Dropped { from: a, to: b, why, .. } if (a, b, why) == (from.into(), to.into(), cause));
            let was_dropped = events(run).any(|event| event.at == at && is_it(event.kind));
            ("dropped", lacked_it(to) && was_dropped && (write.invoked..=end).contains(&at))
        }
        Miss::Wiped(node) => ("wiped", path(run, read).contains(&node) && was_wiped_with(run, write, node)),
        Miss::Lost(lost) => ("lost", lost.op == write.id && lost.event < read.returned_event),
        Miss::Failover(ref one) => {
            let is_explained = if one.wipe.is_some() {
                was_wiped_with(run, write, one.new)
            } else {
                !had_it(one.new) && !was_wiped_with(run, write, one.new)
            };
            ("missed in a failover", is_explained && takeovers(run).contains(&(one.at, one.new)))
        }
        Miss::Deposed([old, new], at) => ("deposed", lacked_it(old) && takeovers(run).contains(&(at, new))),
    };
    (kind, holds && has_missed(run, read.id, write.id))
}

/// Whether a node's disk was wiped after it had applied a write, or had handled a message that the write caused.
fn was_wiped_with(run: &Run, write: &Operation, node: NodeId) -> bool {
    let (cluster, mut caused) = (run.session.cluster(), vec![write.invoked_event]);
    let got = cluster.trace().numbered(write.invoked_event.index()).find(|(id, event)| {
        let is_caused = caused.binary_search(&event.cause).is_ok();
        caused.extend(is_caused.then_some(*id));
        match event.kind {
            EventKind::Visible { node: own, op, .. } => (own, op) == (node, write.id),
            EventKind::Delivered { to, .. } => is_caused && to == node.into(),
            _ => false,
        }
    });
    got.is_some_and(|(got, _)| cluster.wipes().iter().any(|(wiped, event)| *wiped == node && got < *event))
}

/// Compares the reason for a lost write with the kernel's record.
pub(super) fn was_destroyed(run: &Run, write: OpId, reason: LossReason) -> bool {
    let cluster = run.session.cluster();
    let (node, how) = match reason {
        LossReason::OlderValueWon(_) => return cluster.overwrites().iter().any(|one| one.op == write),
        LossReason::ResyncedAfterWipe([wiped, _]) if !was_wiped_with(run, operation(run, write), wiped) => {
            return false;
        }
        LossReason::Resynced(node) | LossReason::ResyncedAfterWipe([_, node]) => (node, LossKind::Replaced),
        LossReason::Wiped(node) => (node, LossKind::Wiped),
        LossReason::Unflushed(node) => (node, LossKind::Unsynced),
        LossReason::NeverStored(node) => (node, LossKind::NeverKept),
        LossReason::TombstoneExpired(node) => (node, LossKind::Expired),
    };
    cluster.losses().iter().any(|loss| (loss.op, loss.node, loss.how) == (write, node, how))
}

/// Whether a replica that had the write dropped it for one whose own node had never applied it before, or no replica ever had it.
pub(super) fn was_displaced(run: &Run, write: OpId) -> bool {
    let nodes = || run.frame.nodes.iter().map(|node| node.id);
    let was_kept = nodes().any(|node| {
        applied_at(run, write, node).is_some_and(|at| Some(at) <= operation(run, write).returned)
    });
    run.session.cluster().overwrites().iter().filter(|one| one.op == write).any(|one| {
        let (loser, winner) = (operation(run, write), operation(run, one.by));
        let is_own_successor = loser.client == winner.client && loser.returned_event < winner.invoked_event;
        let first = nodes().filter_map(|node| Some((applied_at(run, one.by, node)?, node))).min();
        let had_seen = first.is_some_and(|(at, node)| {
            let is_wiped = run.session.cluster().wipes().iter().any(|(wiped, _)| *wiped == node);
            !is_wiped && applied_at(run, write, node).is_some_and(|earlier| earlier < at)
        });
        !is_own_successor
            && !had_seen
            && (!was_kept
                || !run.session.cluster().wipes().is_empty()
                || applied_at(run, write, one.node).is_some())
    })
}

/// The nodes and clients that a cause is about.
fn endpoints(run: &Run, cause: &Cause) -> Vec<Endpoint> {
    let of_nodes = |nodes: &[NodeId]| nodes.iter().map(|node| (*node).into()).collect();
    match cause {
        Cause::Down(nodes) | Cause::Overloaded(nodes) => of_nodes(nodes),
        Cause::Cuts(links) => links.concat(),
        Cause::Fault(fault) => fault.place.into_iter().flatten().collect(),
        Cause::Unreachable { from, to, .. } => [&from[..], to].concat(),
        Cause::Stranded(clients) => clients.clone(),
        Cause::ResponsesLost(ends) => ends.to_vec(),
        Cause::Shortfall(rule) => rule
            .groups
            .iter()
            .flat_map(|(node, reached)| of_nodes(&[&[*node], &reached[..]].concat()))
            .collect(),
        Cause::Request { place, .. } => vec![*place],
        Cause::TookOver(node) | Cause::Lacks(node, _) => of_nodes(&[*node]),
        Cause::Failover(_, one) => {
            let script = run.session.scenario().script.iter();
            let faults = script.filter(|step| one.fault.as_ref().is_some_and(|fault| fault.from == step.at));
            faults.flat_map(|step| step.action.endpoints()).chain([one.old.into(), one.new.into()]).collect()
        }
        Cause::Destroyed(_, LossReason::ResyncedAfterWipe(nodes)) => of_nodes(nodes),
        Cause::Destroyed(
            _,
            LossReason::Wiped(node)
            | LossReason::Resynced(node)
            | LossReason::Unflushed(node)
            | LossReason::NeverStored(node)
            | LossReason::TombstoneExpired(node)
            | LossReason::OlderValueWon(node),
        ) => of_nodes(&[*node]),
        Cause::Shard(key) => of_nodes(&run.shards().unwrap().holder(*key).unwrap().shard.members),
        Cause::Leaderless(why) => match *why {
            Leaderless::Held(node) | Leaderless::CutOff { leader: node, .. }
                if !run.frame.nodes.iter().any(is_candidate) =>
            {
                of_nodes(&[node])
            }
            Leaderless::NoMajority { .. } | Leaderless::Waits { .. } | Leaderless::ByHand => Vec::new(),
            // The caption of an election names its leading candidate.
            _ => of_nodes(&run.voters()),
        },
        &Cause::Missed { write, read, miss: Miss::Cached(Some(ref earlier)) } => {
            endpoints(run, &Cause::Missed { write, read, miss: (**earlier).clone() })
        }
        Cause::Missed { miss: Miss::Wiped(node), .. } => of_nodes(&[*node]),
        Cause::Missed { miss: Miss::Failover(one), .. } => of_nodes(&[one.new]),
        Cause::Missed { miss: Miss::Deposed(nodes, _) | Miss::Dropped(nodes, ..), .. } => of_nodes(nodes),
        Cause::Separated { .. } | Cause::Missed { .. } | Cause::Concurrent { .. } => Vec::new(),
    }
}

fn is_candidate(node: &netsplit_sim::frame::NodeFrame) -> bool {
    node.replica.ballot.is_some_and(|ballot| ballot.votes.is_some())
}

pub(super) fn check_names(run: &Run, status: &Status) -> Check {
    let text = plain(&status.text);
    if status.causes.is_empty() {
        return match status.claim {
            Some(Claim::Unserved(_, link) | Claim::Stale(link)) if link != Link::Alone => {
                Check::Violated("Its reason has no cause.".to_owned())
            }
            _ => Check::NoCase,
        };
    }
    let known: Vec<Endpoint> = status.causes.iter().flat_map(|cause| endpoints(run, cause)).collect();
    let sites: Vec<_> = known.iter().filter_map(|end| run.site_of(*end)).collect();
    let nodes = run
        .frame
        .nodes
        .iter()
        .filter(|node| !known.contains(&node.id.into()))
        .map(|node| run.names.node(node.id));
    let others =
        (0..run.names.sites.len() as u16).map(|site| SiteId(site as _)).filter(|site| !sites.contains(site));
    match nodes.chain(others.map(|site| run.names.site(site))).find(|name| has_word(&text, name)) {
        Some(name) => Check::Violated(format!("No cause is about {name}: {:?}", status.causes)),
        None => Check::Holds,
    }
}

/// A client has certainly paused if the first write that it sent after a fault was still unacknowledged a second later, and so were
/// all later ones.
pub(super) fn check_pauses(run: &Run, status: &Status) -> Check {
    let text = plain(&status.text);
    if !text.contains("’s writes paused") && !text.starts_with("Writes from") || !text.contains(" paused ")
    {
        return Check::NoCase;
    }
    let (start, script) = (run.incident().start().unwrap(), &run.session.scenario().script);
    let is_fault = |step: &&netsplit_scenario::model::Step| {
        step.at >= start
            && is_fault_or_repair(step)
            && matches!(&step.action, StepAction::Do(action) if netsplit_scenario::describe::fault_spans::is_fault(action))
    };
    let has_paused = |client: &ClientId| {
        script.iter().filter(is_fault).any(|fault| {
            let all = run.session.cluster().history().operations.iter();
            let writes = all.filter(|one| {
                one.client == *client && one.invoked > fault.at && one.call.kind() != CallKind::Read
            });
            let resumed =
                writes.clone().filter(|one| is_acknowledged_write(one)).filter_map(|one| one.returned).min();
            writes
                .map(|one| one.invoked)
                .next()
                .zip(resumed)
                .is_some_and(|(sent, resumed)| resumed.since(sent) > DEADLINE)
        })
    };
    let paused: Vec<&str> = run
        .frame
        .clients
        .iter()
        .map(|client| client.id)
        .filter(has_paused)
        .map(|client| run.names.client(client))
        .collect();
    let counted = text.split(' ').nth(2).and_then(|word| word.parse::<usize>().ok());
    if counted.is_some_and(|count| count >= paused.len()) || paused.iter().all(|name| text.contains(name)) {
        Check::Holds
    } else {
        Check::Violated(format!("The writes of {paused:?} paused."))
    }
}
