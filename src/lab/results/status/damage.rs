//! Finds the claims about the account's damage: a violation, a forged value, and lost or overwritten writes.

use netsplit_scenario::metrics::lost_writes::LostWrite;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::Status;
use super::claim::Claim;
use crate::state::run::Run;
use crate::state::run::account::Consequence;
use crate::state::run::account::damage::Damage;
use crate::state::run::causes::Subject;
use crate::state::run::causes::cause::Cause;

/// `None` unless the damage is the worst consequence.
pub(super) fn status(run: &Run) -> Option<Status> {
    let damage = &run.account.damage;
    match run.account.worst() {
        Consequence::Violation => violation(run, damage).or_else(|| forged_read(run, damage.forged?)),
        Consequence::Loss => losses(run, damage),
        Consequence::Overwrite => overwritten(run, &damage.overwritten, true),
        _ => None,
    }
}

/// A second line with the losses that [`status`] doesn't report.
pub(crate) fn other_losses(run: &Run) -> Status {
    let damage = &run.account.damage;
    let hidden = (run.account.worst() == Consequence::Violation).then(|| losses(run, damage)).flatten();
    let Status { text, claim, .. } = hidden.unwrap_or_default();
    let earlier = Some(damage.lost_earlier.len()).filter(|count| *count > 0).map(Claim::LostEarlier);
    Status { detail: text, asides: claim.into_iter().collect(), ..Status::default() }.and_claim(run, earlier)
}

fn forged_read(run: &Run, op: OpId) -> Option<Status> {
    Some(Claim::Forged(run.operation(op)?.client).status(run, Vec::new()).about(Some(Subject::StaleRead(op))))
}

fn violation(run: &Run, damage: &Damage) -> Option<Status> {
    let guarantee = damage.violation?;
    Some(
        Claim::Violated(guarantee)
            .status(run, Vec::new())
            .about(Some(Subject::Violation(guarantee.checker()))),
    )
}

fn losses(run: &Run, Damage { lost, doomed, .. }: &Damage) -> Option<Status> {
    let Some((_, latest)) = lost.last() else {
        let (leader, writes) = doomed.as_ref()?;
        let status =
            Claim::WillBeLost(writes.len(), *leader).status(run, vec![Cause::Lacks(*leader, writes.clone())]);
        return Some(status.about(writes.last().map(|op| Subject::LostWrite(*op))));
    };
    let (takeovers, mut known) = (run.takeovers(), None);
    let cause_of = |(_, one): &(Time, LostWrite)| {
        let write = run.operation(one.op);
        let failover = write.and_then(|write| run.next_failover(write, Some(one), &takeovers, &mut known));
        failover.map_or_else(
            || Cause::Destroyed(one.op, run.loss_reason(one)),
            |failover| Cause::Failover(one.op, failover),
        )
    };
    let causes: Vec<Cause> = lost.iter().map(cause_of).collect();
    // The first write after the takeover shows best how two primaries came about.
    let are_failovers = causes.iter().all(|cause| matches!(cause, Cause::Failover(..)));
    let example = causes.iter().find_map(|cause| match cause {
        Cause::Failover(op, one) if one.accepted_afterwards && are_failovers => Some(*op),
        _ => None,
    });
    let claim =
        Claim::Lost { count: lost.len(), more: doomed.as_ref().map_or(0, |(_, writes)| writes.len()) };
    Some(claim.status(run, causes).about(Some(Subject::LostWrite(example.unwrap_or(latest.op)))))
}

/// See [`Claim::Overwritten`].
pub(super) fn overwritten(run: &Run, writes: &[OpId], were_apart: bool) -> Option<Status> {
    let (why, cause) = (
        Subject::OverwrittenWrite(*writes.first()?),
        Cause::Concurrent { writes: writes.to_vec(), were_apart },
    );
    Some(Claim::Overwritten { count: writes.len(), were_apart }.status(run, vec![cause]).about(Some(why)))
}
