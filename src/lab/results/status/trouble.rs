//! Picks the most serious current problem of the cluster, and finds its cause.

use netsplit_checkers::Verdict;
use netsplit_scenario::metrics::meters::{Window, is_served};
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::frame::{Leaderless, Status as NodeStatus};
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::{Span, Time};

use super::{Status, Tone, texts};
use crate::run::Run;
use crate::run::causes::Subject;
use crate::run::causes::faults::Faults;
use crate::run::causes::unserved::is_unserved;
use crate::units;

/// How long a stale read or an overwritten write counts as the current state.
const RECENT: Span = Span::from_s(8);
/// The same for a request that failed.
const JUST_NOW: Span = Span::from_s(2);

/// `None` while there is no fault and every request is served.
pub(super) fn trouble(run: &mut Run) -> Option<Status> {
    if let Some(violation) = own_violation(run) {
        return Some(violation);
    }
    let now = run.session.now();
    let stale = latest_stale_read(run);
    if let Some(loss) = losses(run) {
        return Some(loss);
    }
    let overwritten = overwritten(run);
    let (faults, unserved) = (Faults::during(run, now, now), latest_unserved(run));
    let why = unserved.map(|request| Subject::Unserved(request.id));
    if let Some(leaderless) = run.frame.leaderless {
        let text = without_leader(run, leaderless, &faults);
        // Every Raft cluster starts with an election.
        let tone = if last_change(run) == Time::ZERO && why.is_none() { Tone::Plain } else { Tone::Failed };
        return Some(Status::new(tone, text).about(why.or(stale)));
    }
    if let Some(status) = two_leaders(run) {
        return Some(status.about(why.or(stale)));
    }
    let obstacle = unserved.map(|request| (request, run.obstacle(request)));
    if let Some((request, Some(obstacle))) = &obstacle
        && obstacle.fault.as_ref().is_none_or(|fault| fault.to > now)
        // Stale responses to a client matter more than its requests that get none.
        && !(stale.is_some() && served_clients(run)[request.client.index()])
    {
        let text = if served_clients(run)[request.client.index()] {
            texts::some_are_unserved(&obstacle.reason)
        } else {
            texts::is_unserved(run.names.client(request.client), &obstacle.reason)
        };
        return Some(Status::new(Tone::Failed, text).about(why));
    }
    match (under_fault(run, &faults, stale, why.is_some()), obstacle) {
        (Some(status), _) => Some(Status { why: status.why.or(why), ..status }),
        (None, _) if overwritten.is_some() && last_change(run) > Time::ZERO => overwritten,
        (None, Some((_, Some(_)))) => Some(Status::new(Tone::Plain, texts::FAULT_IS_OVER).about(why)),
        (None, Some((request, None))) => {
            Some(Status::new(Tone::Failed, texts::was_unserved(run.names.client(request.client))).about(why))
        }
        (None, None) => None,
    }
}

/// A violation of a property that only this kind of protocol has, if it happened since the last change.
fn own_violation(run: &mut Run) -> Option<Status> {
    run.session.purpose().properties().iter().find_map(|property| {
        let (changed, name) = (last_change(run), property.checker());
        let (_, result) = run.session.check_results().iter().find(|(checker, _)| *checker == name)?;
        let text = match property {
            Promise::Agreement => texts::TWO_VALUES,
            Promise::Fencing => texts::UNFENCED,
            Promise::MutualExclusion => texts::TWO_HOLDERS,
            Promise::DeliveryOrder => texts::OUT_OF_ORDER,
            Promise::ConsistentSnapshot => texts::INCONSISTENT_SNAPSHOT,
            Promise::NoRetraction => texts::RETRACTED,
            _ => texts::WRONG_TIMESTAMP,
        };
        matches!(result, Verdict::Broken(witness) if witness.at >= Some(changed))
            .then(|| Status::new(Tone::Failed, text).about(Some(Subject::Violation(name))))
    })
}

/// When the script last did something other than send a request.
fn last_change(run: &Run) -> Time {
    let steps = run.session.scenario().script.iter();
    let mut past = steps.filter(|step| {
        step.at <= run.session.now()
            && !matches!(step.action, StepAction::Do(Action::Operate(..) | Action::Ask(..)))
    });
    past.next_back().map_or(Time::ZERO, |step| step.at)
}

/// The start of the period that reflects the current state.
fn since(run: &Run, longest: Span) -> Time {
    last_change(run).max(Time(run.session.now().0.saturating_sub(longest.0)))
}

pub(super) fn latest_stale_read(run: &mut Run) -> Option<Subject> {
    let requests = run.session.requests(Window { from: since(run, RECENT), to: run.session.now() });
    requests.iter().rfind(|read| read.versions_behind > Some(0)).map(|read| Subject::StaleRead(read.op))
}

/// Prefers a client that gets no request through, then a write, then the first client. That order keeps the sentence from
/// alternating between clients.
fn latest_unserved(run: &Run) -> Option<&Operation> {
    let (now, since, served) = (run.session.now(), since(run, JUST_NOW), served_clients(run));
    let requests = run.session.cluster().history().operations.iter().rev();
    let recent = requests.filter(|request| request.returned.is_none_or(|ended| ended >= since));
    let rank = |one: &&Operation| (served[one.client.index()], one.call.kind() == CallKind::Read, one.client);
    let request = recent.filter(|request| is_unserved(request, now)).min_by_key(rank)?;
    // Waiting for the very first election isn't worth reporting.
    let is_start = last_change(run) == Time::ZERO && run.is_before_first_leader(request.invoked);
    (!is_start || run.leader().is_none()).then_some(request)
}

/// By client: whether a request that it sent just now has succeeded.
fn served_clients(run: &Run) -> Vec<bool> {
    let (mut served, since) = (vec![false; run.names.clients.len()], since(run, JUST_NOW));
    let requests = run.session.cluster().history().operations.iter().rev();
    for request in requests.take_while(|request| request.invoked > since) {
        served[request.client.index()] |= is_served(request.outcome);
    }
    served
}

/// Writes that will be lost, or that were lost since the last change.
fn losses(run: &mut Run) -> Option<Status> {
    let lost = run.session.lost_writes().discarded.clone();
    let name = |node: NodeId| run.place_name(node.into());
    let role = run.leader_word().unwrap_or(texts::PRIMARY);
    if let Some((leader, writes)) = run.writes_to_discard() {
        let text = texts::will_be_lost(counted(writes.len()), run.will_or_may(), role, name(leader));
        return Some(Status::new(Tone::Lost, text).about(writes.last().map(|op| Subject::LostWrite(*op))));
    }
    let latest = lost.last().filter(|latest| latest.certain >= last_change(run))?;
    let takeovers = run.takeovers();
    let failover = |lost: &_, op: OpId| run.failover(run.operation(op)?, Some(lost), &takeovers);
    let (mut lagged, mut afterwards) = (0, 0);
    for one in lost.iter().filter_map(|one| failover(one, one.op)) {
        *(if one.accepted_afterwards { &mut afterwards } else { &mut lagged }) += 1;
    }
    let cause = match failover(latest, latest.op) {
        None => run.loss_reason(latest),
        Some(_) if lagged > 0 && afterwards > 0 => texts::both_causes(lagged, afterwards, role),
        Some(one) if one.accepted_afterwards => texts::kept_accepting(name(one.old), name(one.new), role),
        Some(one) => texts::lagged(name(one.new), role),
    };
    let are = if lost.len() == 1 { texts::IS } else { texts::ARE };
    let text = texts::are_lost(counted(lost.len()), are, cause);
    Some(Status::new(Tone::Lost, text).about(Some(Subject::LostWrite(latest.op))))
}

/// Writes that were overwritten since the last change, if the first of them is recent.
pub(super) fn overwritten(run: &mut Run) -> Option<Status> {
    let all = run.session.lost_writes().overwritten.clone();
    let changed = last_change(run);
    let mut since_change = all.iter().filter(|one| run.time_of(one.event) >= changed);
    let first = since_change.next().filter(|first| run.time_of(first.event) >= since(run, RECENT))?;
    let count = 1 + since_change.count();
    let text =
        if count == 1 { texts::was_overwritten(counted(1)) } else { texts::were_overwritten(counted(count)) };
    Some(Status::new(Tone::Lost, text).about(Some(Subject::OverwrittenWrite(first.op))))
}

fn without_leader(run: &Run, why: Leaderless, faults: &Faults<'_>) -> String {
    let (name, role) =
        (|node: NodeId| run.place_name(node.into()), run.leader_word().unwrap_or(texts::PRIMARY));
    match why {
        Leaderless::Waits { leader, needed, .. } => {
            let missing = run.place_names(&run.out_of_reach(leader, faults).0);
            let is_all = needed as usize + 1 == run.frame.nodes.len();
            let backups = if is_all {
                texts::EVERY_BACKUP.to_owned()
            } else {
                units::count(needed.into(), texts::BACKUP)
            };
            texts::no_write_commits(backups, missing)
        }
        Leaderless::NoMajority { needed, members, .. } => texts::no_majority(role, needed, members),
        Leaderless::OldLog { node, newer } => texts::old_log(name(node), name(newer)),
        Leaderless::Held(leader) => texts::holds_on(name(leader)),
        Leaderless::CutOff { leader, .. } => texts::leader_is_cut_off(name(leader)),
        Leaderless::Split(one, other) => texts::split_vote(name(one), name(other)),
        Leaderless::Election => texts::ELECTION.to_owned(),
        Leaderless::Next(node) => texts::taking_over(name(node)),
        Leaderless::Yields(node, to) => texts::yields(name(node), name(to)),
        Leaderless::ByHand => texts::PROMOTE_A_BACKUP.to_owned(),
        Leaderless::InDoubt { node, other, coordinator } => {
            let nodes: Vec<NodeId> = [Some(node), other].into_iter().flatten().collect();
            texts::in_doubt(run.place_names(&nodes), name(coordinator))
        }
    }
}

fn two_leaders(run: &Run) -> Option<Status> {
    let (new, role) = (run.leader()?, run.leader_word()?);
    let mut nodes = run.frame.nodes.iter();
    let old = nodes.find(|node| node.replica.leads && node.status == NodeStatus::Up && node.id != new)?;
    let [old, new] = [old.id, new].map(|node| run.place_name(node.into()));
    Some(if role == texts::PRIMARY {
        Status::new(Tone::Plain, texts::two_primaries(old, new))
    } else {
        Status::new(Tone::Failed, texts::replaced_leader(new, old))
    })
}

/// The status while a fault is active but writes can commit. `None` if there is no fault.
fn under_fault(run: &Run, faults: &Faults<'_>, stale: Option<Subject>, has_unserved: bool) -> Option<Status> {
    let link = run.cut_links().next().and_then(|link| faults.between(link.a, link.b));
    let fault = link.or_else(|| faults.latest())?;
    let leader = run.leader().zip(run.leader_word());
    let missing = leader.map(|(leader, _)| run.out_of_reach(leader, faults).0).unwrap_or_default();
    let is_partitioned = run.sides.of_node(NodeId(0)).is_some();
    let is_up = |node: &NodeId| run.frame.nodes[node.index()].status == NodeStatus::Up;
    let (tone, text) = match (leader, stale) {
        (_, Some(_)) if is_partitioned && has_unserved => (Tone::Stale, texts::STALE_IN_PARTITION.to_owned()),
        (_, Some(_)) if is_partitioned => (Tone::Stale, texts::STALE_BUT_AVAILABLE.to_owned()),
        (Some((_, role)), Some(_)) if missing.iter().any(is_up) => {
            (Tone::Stale, texts::stale_without_leader(run.place_names(&missing), role))
        }
        (_, Some(_)) => (Tone::Stale, texts::fault_and_stale(&fault.text)),
        (Some((leader, role)), None) if !missing.is_empty() && is_up(&leader) => {
            (Tone::Failed, texts::leader_commits_without(role, run.place_names(&missing)))
        }
        (Some((_, role)), None)
            if missing.is_empty()
                && run.cut_links().all(|link| link.b.node().is_some())
                && fault.is_cut() =>
        {
            (Tone::Plain, texts::link_is_unused(&fault.text, role))
        }
        _ if has_unserved => (Tone::Failed, texts::fault_and_unserved(&fault.text)),
        _ if is_partitioned => (Tone::Plain, texts::PARTITIONED.to_owned()),
        _ => (Tone::Plain, texts::fault_without_harm(&fault.text)),
    };
    Some(Status::new(tone, text).about(stale))
}

/// Such as `12 acknowledged writes`. A phone leaves out the adjective.
fn counted(writes: usize) -> String {
    units::count(writes as u64, texts::ACKNOWLEDGED_WRITE)
}
