//! Explains an acknowledged write that is lost, or will be.

use netsplit_scenario::metrics::lost_writes::LostWrite;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::ids::OpId;
use netsplit_sim::protocol::Promise;

use super::timestamps::explain_inversion;
use super::violation::violating;
use super::{texts, violation_of};
use crate::explain::finding::Finding;
use crate::explain::finding::bars::{Bar, Look};
use crate::explain::finding::step::{Fact, Step};
use crate::state::run::Run;
use crate::state::run::causes::faults::Faults;
use crate::state::run::causes::losses::Failover;
use crate::state::run::causes::stale::Miss;
use crate::units;

/// `lost` is `None` while some disk still has the write.
pub(super) fn explain_loss(run: &Run, op: OpId, lost: Option<LostWrite>) -> Option<Finding> {
    let write = run.operation(op)?;
    let client = run.names.client(write.client);
    let title = match lost {
        Some(_) => texts::write_is_lost(client),
        None => {
            run.writes_to_discard().filter(|(_, writes)| writes.contains(&op))?;
            texts::write_will_be_lost(client, run.will_or_may())
        }
    };
    let mut overwrites = run.session.cluster().overwrites().iter();
    let winner = lost.and_then(|lost| overwrites.find(|one| (one.op, one.event) == (op, lost.event)));
    if let Some(inversion) = winner.and_then(|one| explain_inversion(run, run.operation(one.by)?, write)) {
        let finding = Finding { title, guarantee: Some(Promise::NoLostWrites), ..inversion };
        return Some(violating(texts::DURABILITY_TITLE, finding));
    }
    let mut bars = vec![Bar::of_request(run, write, if lost.is_some() { Look::Plain } else { Look::Lost })];
    bars.extend(lost.map(|lost| Bar::new(Step::of_losses(run, vec![lost]), Look::Lost)));
    let says = match run.failover(write, lost.as_ref(), &run.takeovers()) {
        Some(failover @ Failover { old, new, at, .. }) => {
            let (applied, role) = (run.origin(write)?.0, run.role_word());
            let fault = |from, to| Faults::during(run, from, to).between(old.into(), new.into());
            if fault(applied, applied).is_some() {
                bars[0].step = Step::of_request(run, write, Fact::AcknowledgedAlone(op, new)).on(old);
            }
            bars.extend(fault(at.min(write.invoked), at).map(|fault| Bar::of_fault(run, fault)));
            bars.extend(Bar::of_takeover(run, new, at));
            if failover.accepted_afterwards {
                texts::accepted_after_failover(
                    run.node_name(old),
                    units::span(applied.since(at)),
                    run.node_name(new),
                    role,
                )
            } else {
                run.describe_miss(&Miss::Failover(failover))
            }
        }
        None => {
            bars.extend(lost.and_then(|lost| fault_behind(run, &lost)));
            lost.map(|lost| texts::sentence(run.describe_loss(run.loss_reason(&lost)))).unwrap_or_default()
        }
    };
    let finding = Finding { title, bars, says, ..violation_of(Promise::NoLostWrites) };
    Some(if lost.is_some() { violating(texts::DURABILITY_TITLE, finding) } else { finding })
}

/// The crash or the wipe that destroyed a write, or the Byzantine node that never stored it.
fn fault_behind(run: &Run, lost: &LostWrite) -> Option<Bar> {
    let (node, end) =
        (lost.wiped_holder(run.session.cluster()).unwrap_or(lost.node), run.time_of(lost.event));
    let begin = run.operation(lost.op)?.invoked;
    let played = run.session.played_scenario();
    let step = played.script.iter().rposition(|step| match step.action {
        StepAction::Do(Action::Wipe(of) | Action::CrashUnsynced(of)) => {
            of == node && (begin..=end).contains(&step.at)
        }
        StepAction::Do(Action::Crash(of)) => {
            of == node && !run.session.cluster().is_persistent(of) && (begin..=end).contains(&step.at)
        }
        StepAction::Do(Action::Lie(of, _)) => of == node && step.at <= end,
        _ => false,
    })?;
    Bar::of_script(run, step)
}
