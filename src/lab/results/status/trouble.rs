//! Picks the most serious current problem of the cluster.

use netsplit_checkers::Verdict;
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::metrics::meters::is_forged;
use netsplit_sim::frame::{Leaderless, Status as NodeStatus};
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::{Span, Time};

use super::faults::{took_over, under_fault, unreachable_from};
use super::service::{Extent, Service};
use super::sharding_code::SHARDING;
use super::{Status, Tone, texts};
use crate::run::Run;
use crate::run::causes::Subject;
use crate::run::causes::faults::Faults;
use crate::units;

/// How long a stale read or an overwritten write counts as the current state.
const RECENT: Span = Span::from_s(8);

/// `None` while there is no fault and every request is served.
pub(super) fn trouble(run: &mut Run) -> Option<Status> {
    if let Some(status) = own_violation(run)
        .or_else(|| losses(run))
        .or_else(|| forged_read(run))
        .or_else(|| (SHARDING.get()?.outage)(run))
    {
        return Some(status);
    }
    let (stale, overwritten, now) = (stale_reads(run), overwritten(run), run.session.now());
    let (faults, service) = (Faults::during(run, now, now), Service::of(run));
    let (example, unserved) = (service.example(), service.status());
    let why = example.map(|request| Subject::Unserved(request.id));
    let why_or_stale = why.or(stale.last().copied().map(Subject::StaleRead));
    if let Some(leaderless) = run.frame.leaderless {
        // Every Raft cluster starts with an election.
        let tone = if run.last_change() == Time::ZERO && why.is_none() { Tone::Plain } else { Tone::Failed };
        return Some(Status {
            is_leaderless: true,
            ..Status::new(tone, without_leader(run, leaderless)).about(why_or_stale)
        });
    }
    if let Some(status) =
        SHARDING.get().filter(|_| stale.is_empty()).and_then(|code| (code.at_risk)(run, example.is_some()))
    {
        return Some(status);
    }
    let extent = unserved.as_ref().map(|(extent, _)| *extent);
    if let Some(status) = two_leaders(run).filter(|_| extent != Some(Extent::AllWrites)) {
        return Some(status.about(why_or_stale));
    }
    let unserved = unserved.map(|(_, mut status)| {
        if let Some((leader, role)) = took_over(run, &faults) {
            status.text += &texts::has_taken_over(run.place_name(leader.into()), role);
        }
        status
    });
    // Stale responses matter more than a few requests that get none.
    let is_minor = extent.is_none_or(|extent| extent == Extent::SomeRequests && !stale.is_empty());
    if let Some(status) = is_minor.then(|| under_fault(run, &faults, &service, &stale)).flatten().or(unserved)
    {
        return Some(status);
    }
    if overwritten.is_some() && run.last_change() > Time::ZERO {
        return overwritten;
    }
    let request = example?;
    let status = Status::new(Tone::Failed, texts::was_unserved(run.names.client(request.client))).about(why);
    Some(Status { is_calm: Faults::during(run, request.invoked, now).start().is_some(), ..status })
}

fn forged_read(run: &Run) -> Option<Status> {
    let (since, requests) = (since(run), run.session.cluster().history().operations.iter().rev());
    let read = requests
        .take_while(|request| request.invoked >= since)
        .find(|read| is_forged(run.session.cluster().history(), read))?;
    let text = texts::read_forged(run.names.client(read.client));
    Some(Status::new(Tone::Stale, text).about(Some(Subject::StaleRead(read.id))))
}

/// A violation of a property that only this kind of protocol has, if it happened since the last change.
fn own_violation(run: &mut Run) -> Option<Status> {
    run.session.purpose().properties().iter().find_map(|property| {
        let (changed, name) = (run.last_change(), property.checker());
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

/// The start of the period that reflects the current state.
fn since(run: &Run) -> Time {
    run.last_change().max(Time(run.session.now().0.saturating_sub(RECENT.0)))
}

/// The recent stale reads, in order.
pub(super) fn stale_reads(run: &mut Run) -> Vec<OpId> {
    let requests = run.session.requests(Window { from: since(run), to: run.session.now() });
    requests.iter().filter(|read| read.versions_behind > Some(0)).map(|read| read.op).collect()
}

/// Writes that will be lost, or that were lost since the last change.
fn losses(run: &mut Run) -> Option<Status> {
    let lost = run.lost_writes().discarded.clone();
    let name = |node: NodeId| run.place_name(node.into());
    let role = run.leader_word().unwrap_or(texts::PRIMARY);
    if let Some((leader, writes)) = run.writes_to_discard() {
        let text = texts::will_be_lost(counted(writes.len()), run.will_or_may(), role, name(leader));
        return Some(Status::new(Tone::Lost, text).about(writes.last().map(|op| Subject::LostWrite(*op))));
    }
    let latest = lost.last().filter(|latest| latest.certain >= run.last_change())?;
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
    let all = run.lost_writes().overwritten.clone();
    let changed = run.last_change();
    let mut since_change = all.iter().filter(|one| run.time_of(one.event) >= changed);
    let first = since_change.next().filter(|first| run.time_of(first.event) >= since(run))?;
    let count = 1 + since_change.count();
    let text =
        if count == 1 { texts::was_overwritten(counted(1)) } else { texts::were_overwritten(counted(count)) };
    Some(Status::new(Tone::Lost, text).about(Some(Subject::OverwrittenWrite(first.op))))
}

fn without_leader(run: &Run, why: Leaderless) -> String {
    let (name, role) =
        (|node: NodeId| run.place_name(node.into()), run.leader_word().unwrap_or(texts::PRIMARY));
    let verb = |leader| run.lost_contact(&[leader], &unreachable_from(run, leader));
    match why {
        Leaderless::Waits { leader, needed, .. } => {
            let missing = run.place_names(&unreachable_from(run, leader));
            let is_all = needed as usize + 1 == run.voters().len();
            let backups = if is_all {
                texts::EVERY_BACKUP.to_owned()
            } else {
                units::count(needed.into(), texts::BACKUP)
            };
            texts::no_write_commits(backups, verb(leader), missing)
        }
        Leaderless::NoMajority { needed, members, .. } => texts::no_majority(role, needed, members),
        Leaderless::OldLog { node, newer } => texts::old_log(name(node), name(newer)),
        Leaderless::Held(leader) => texts::holds_on(name(leader)),
        Leaderless::CutOff { leader, .. } => texts::leader_is_cut_off(name(leader), verb(leader)),
        Leaderless::Split(one, other) => texts::split_vote(name(one), name(other)),
        Leaderless::Election => texts::WAITS_FOR_TIMEOUT.to_owned(),
        Leaderless::Next(node) => texts::taking_over(name(node)),
        Leaderless::Yields(node, to) => texts::yields(name(node), name(to)),
        Leaderless::ByHand => texts::PROMOTE_A_BACKUP.to_owned(),
        Leaderless::NoController => texts::NO_CONTROLLER.to_owned(),
        Leaderless::Reconfiguring => texts::RECONFIGURING.to_owned(),
        Leaderless::NoneInSync => texts::NONE_IN_SYNC.to_owned(),
        Leaderless::TooFewInSync { in_sync, needed } => texts::too_few_in_sync(in_sync, needed),
        Leaderless::InDoubt { node, other, coordinator } => {
            let nodes: Vec<NodeId> = [Some(node), other].into_iter().flatten().collect();
            texts::in_doubt(
                run.place_names(&nodes),
                run.lost_contact(&nodes, &[coordinator]),
                name(coordinator),
            )
        }
    }
}

fn two_leaders(run: &Run) -> Option<Status> {
    let new = run.leader().filter(|_| run.leader_word().is_some())?;
    let mut nodes = run.frame.nodes.iter();
    let old = nodes.find(|node| node.replica.leads && node.status == NodeStatus::Up && node.id != new)?;
    let [old, new] = [old.id, new].map(|node| run.place_name(node.into()));
    Some(if run.has_primary() {
        Status::new(Tone::Plain, texts::two_primaries(old, new))
    } else {
        Status::new(Tone::Failed, texts::replaced_leader(new, old))
    })
}

/// Such as `12 acknowledged writes`. A phone leaves out the adjective.
fn counted(writes: usize) -> String {
    units::count(writes as u64, texts::ACKNOWLEDGED_WRITE)
}
