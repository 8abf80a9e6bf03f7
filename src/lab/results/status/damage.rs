//! Describes the account's damage: a violation, a forged value, and lost or overwritten writes.

use netsplit_scenario::metrics::lost_writes::LostWrite;
use netsplit_sim::ids::OpId;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::{Status, Tone, texts};
use crate::state::run::Run;
use crate::state::run::account::Consequence;
use crate::state::run::account::damage::Damage;
use crate::state::run::causes::Subject;
use crate::state::run::causes::cause::Cause;
use crate::units;

/// `None` unless the damage is the worst consequence.
pub(super) fn status(run: &Run) -> Option<Status> {
    let damage = &run.account.damage;
    match run.account.worst() {
        Consequence::Violation => violation(damage).or_else(|| forged_read(run, damage.forged?)),
        Consequence::Loss => losses(run, damage),
        Consequence::Overwrite => overwritten(&damage.overwritten, true),
        _ => None,
    }
}

/// Sentences for the losses that [`status`] doesn't report. Empty if there are none.
pub(crate) fn other_losses(run: &Run) -> String {
    let damage = &run.account.damage;
    let hidden = losses(run, damage).filter(|_| run.account.worst() == Consequence::Violation);
    let earlier =
        (!damage.lost_earlier.is_empty()).then(|| texts::lost_earlier(were(damage.lost_earlier.len())));
    hidden.map(|status| status.text).into_iter().chain(earlier).collect::<Vec<_>>().join(" ")
}

fn forged_read(run: &Run, op: OpId) -> Option<Status> {
    let text = texts::read_forged(run.names.client(run.operation(op)?.client));
    Some(Status::new(Tone::Stale, text).about(Some(Subject::StaleRead(op))))
}

fn violation(damage: &Damage) -> Option<Status> {
    let property = damage.violation?;
    let text = match property {
        Promise::Agreement => texts::TWO_VALUES,
        Promise::Fencing => texts::UNFENCED,
        Promise::MutualExclusion => texts::TWO_HOLDERS,
        Promise::DeliveryOrder => texts::OUT_OF_ORDER,
        Promise::ConsistentSnapshot => texts::INCONSISTENT_SNAPSHOT,
        Promise::NoRetraction => texts::RETRACTED,
        _ => texts::WRONG_TIMESTAMP,
    };
    Some(Status::new(Tone::Failed, text).about(Some(Subject::Violation(property.checker()))))
}

fn losses(run: &Run, Damage { lost, doomed, .. }: &Damage) -> Option<Status> {
    let role = run.leader_word().unwrap_or(texts::PRIMARY);
    let Some((_, latest)) = lost.last() else {
        let (leader, writes) = doomed.as_ref()?;
        let text =
            texts::will_be_lost(counted(writes.len()), run.will_or_may(), role, run.node_name(*leader));
        let why = writes.last().map(|op| Subject::LostWrite(*op));
        return Some(
            Status::new(Tone::Lost, text).about(why).because([Cause::Lacks(*leader, writes.clone())]),
        );
    };
    let (takeovers, mut known) = (run.takeovers(), None);
    let cause_of = |(_, one): &(Time, LostWrite)| {
        let write = run.operation(one.op);
        let failover = write.and_then(|write| run.next_failover(write, Some(one), &takeovers, &mut known));
        failover.map_or(Cause::Destroyed(*one), |failover| Cause::Failover(one.op, failover))
    };
    let causes: Vec<Cause> = lost.iter().map(cause_of).collect();
    let (reason, writes) = (run.clause(causes.last()?), counted(lost.len()));
    let text = if let Some(counts) = counts_by_cause(&causes, role) {
        texts::are_lost(writes, texts::ARE, counts)
    } else if causes.iter().all(|cause| run.clause(cause) == reason) {
        texts::are_lost(writes, if lost.len() == 1 { texts::IS } else { texts::ARE }, reason)
    } else {
        texts::latest_is_lost(writes, reason)
    };
    let more = doomed.as_ref().map(|(_, writes)| texts::more_will_be_lost(writes.len(), run.will_or_may()));
    let status = Status::new(Tone::Lost, text + &more.unwrap_or_default());
    // The first write after the takeover shows best how two primaries came about.
    let are_failovers = causes.iter().all(|cause| matches!(cause, Cause::Failover(..)));
    let example = causes.iter().find_map(|cause| match cause {
        Cause::Failover(op, one) if one.accepted_afterwards && are_failovers => Some(*op),
        _ => None,
    });
    Some(status.about(Some(Subject::LostWrite(example.unwrap_or(latest.op)))).because(causes))
}

/// Such as `1 to replication lag, 3 to a cut`. `None` unless failovers lost all the writes, in several ways and with at most one fault.
fn counts_by_cause(causes: &[Cause], role: &str) -> Option<String> {
    let (mut lagged, mut blocked, mut afterwards, mut fault) = (0, 0, 0, None);
    for cause in causes {
        let Cause::Failover(_, one) = cause else { return None };
        match &one.fault {
            Some(own) if fault.get_or_insert(own).text != own.text => return None,
            Some(_) => blocked += 1,
            None if one.accepted_afterwards => afterwards += 1,
            None => lagged += 1,
        }
    }
    let mut counts = Vec::new();
    counts.extend((lagged > 0).then(|| texts::to_lag(lagged)));
    counts.extend(fault.map(|fault| {
        let (is_cut, fault) = (fault.is_cut(), fault.in_the_past());
        if is_cut { texts::to_cut(blocked, fault) } else { texts::to_downtime(blocked, fault) }
    }));
    counts.extend((afterwards > 0).then(|| texts::to_old_leader(afterwards, role)));
    (counts.len() > 1).then(|| counts.join(", "))
}

/// `were_apart` says that a fault separated their nodes from those of the concurrent writes.
pub(super) fn overwritten(writes: &[OpId], were_apart: bool) -> Option<Status> {
    let why = Subject::OverwrittenWrite(*writes.first()?);
    let text = texts::overwritten(
        were(writes.len()),
        if were_apart { texts::BY_THE_FAULT } else { texts::JUST_NOW },
    );
    Some(
        Status::new(Tone::Lost, text)
            .about(Some(why))
            .because([Cause::Concurrent { writes: writes.to_vec(), were_apart }]),
    )
}

/// Such as `12 acknowledged writes`. A phone leaves out the adjective.
fn counted(writes: usize) -> String {
    units::count(writes as u64, texts::ACKNOWLEDGED_WRITE)
}

fn were(writes: usize) -> String {
    format!("{} {}", counted(writes), if writes == 1 { texts::WAS } else { texts::WERE })
}
