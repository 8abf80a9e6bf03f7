//! Finds the steps that are about a stale, lost or overwritten value, with the key and the requests of each.

use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{Key, OpId};

use super::Finding;
use super::bars::Look;
use super::step::{Fact, Step};
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::values::Loss;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Focus {
    pub(crate) key: Key,
    /// All requests of the explanation. A client shows its own once it has sent it.
    pub(crate) requests: Vec<OpId>,
    /// Those whose messages are drawn.
    pub(crate) drawn: Vec<OpId>,
    /// The write that a read misses, or that is lost or overwritten, at this step or later.
    pub(crate) write: Option<OpId>,
    /// `None` unless that write has disappeared by the last step.
    pub(crate) loss: Option<Loss>,
}

/// The playhead has to be at the end of the steps.
pub(super) fn add(run: &mut Run, finding: &mut Finding) {
    // Only a register's value can be old, and only a script knows where it keeps its values.
    if !run.can_be_watched() || !run.session.has_registers() {
        return;
    }
    for step in &mut finding.steps {
        if let Fact::Lost(all) = &step.fact {
            let (op, key) = (all[0].op, run.operation(all[0].op).map(|write| write.call.key()));
            step.detail.focus = key.map(|key| Focus {
                key,
                requests: vec![op],
                drawn: vec![op],
                write: Some(op),
                loss: None,
            });
        }
    }
    add_bars(run, finding);
    for focus in finding.steps.iter_mut().flat_map(|step| &mut step.detail.focus) {
        let (lost, write) = (run.lost_writes(), focus.write);
        let discarded = lost.discarded.iter().copied().map(Loss::Discarded);
        let mut all = discarded.chain(lost.overwritten.iter().copied().map(Loss::Overwritten));
        focus.loss = all.find(|loss| Some(loss.op()) == write);
    }
}

fn add_bars(run: &Run, finding: &mut Finding) -> Option<()> {
    finding.bars.iter().find(|bar| matches!(bar.look, Look::Stale | Look::Lost))?;
    let requests: Vec<&Operation> =
        finding.bars.iter().filter_map(|bar| run.operation(bar.step.request()?)).collect();
    let key = requests.first()?.call.key();
    // The map has room for one key.
    if requests.iter().any(|one| one.call.key() != key || one.query.is_some()) {
        return None;
    }
    let writes: Vec<OpId> =
        requests.iter().filter(|one| one.call.kind() != CallKind::Read).map(|one| one.id).collect();
    let write = match finding.subject? {
        Subject::LostWrite(op) | Subject::OverwrittenWrite(op) => Some(op),
        _ => writes.last().copied(),
    };
    let focus = |step: &Step| {
        let drawn = match step.fact {
            Fact::Lag(op) => vec![op],
            Fact::Lost(_) | Fact::Overwritten(_) | Fact::Told(_) if !step.is_fault => writes.clone(),
            _ => vec![step.request()?],
        };
        Some(Focus { key, requests: requests.iter().map(|one| one.id).collect(), drawn, write, loss: None })
    };
    let proofs: Vec<usize> = finding.bars.iter().filter_map(|bar| finding.index_of(&bar.step)).collect();
    for index in proofs.into_iter().chain(finding.answer) {
        finding.steps[index].detail.focus = focus(&finding.steps[index]);
    }
    Some(())
}
