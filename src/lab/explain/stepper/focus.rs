//! Finds the steps that are about a stale, lost or overwritten value, with the key and the requests of each.

use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{Key, OpId};

use super::answer::{Answer, operation};
use super::sequence::Stop;
use crate::explain::story::step::Kind;
use crate::explain::why::bars::Look;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::values::Loss;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Focus {
    pub(super) key: Key,
    /// All requests of the explanation. A client shows its own once it has sent it.
    pub(super) requests: Vec<OpId>,
    /// Those whose messages are drawn.
    pub(super) drawn: Vec<OpId>,
    /// The write that a read misses, or that is lost or overwritten, at this step or later.
    pub(super) write: Option<OpId>,
    /// `None` unless that write has disappeared by the last step.
    pub(super) loss: Option<Loss>,
}

/// The playhead has to be at the end of the steps.
pub(super) fn add(run: &mut Run, answer: Option<&Answer>, stops: &mut [Stop]) {
    // Only a register's value can be old, and only a script knows where it keeps its values.
    if !run.can_be_watched() || !run.session.has_registers() {
        return;
    }
    for stop in stops.iter_mut() {
        if let Kind::Lost(op, _) = stop.step.kind {
            let (requests, drawn) = (vec![op], vec![op]);
            let key = run.operation(op).map(|write| write.call.key());
            stop.focus = key.map(|key| Focus { key, requests, drawn, write: Some(op), loss: None });
        }
    }
    answer.and_then(|answer| add_answer(run, answer, stops));
    for focus in stops.iter_mut().flat_map(|stop| &mut stop.focus) {
        let (lost, write) = (run.lost_writes(), focus.write);
        let discarded = lost.discarded.iter().copied().map(Loss::Discarded);
        let mut all = discarded.chain(lost.overwritten.iter().copied().map(Loss::Overwritten));
        focus.loss = all.find(|loss| Some(loss.op()) == write);
    }
}

fn add_answer(run: &Run, answer: &Answer, stops: &mut [Stop]) -> Option<()> {
    let bars = &answer.explanation.bars;
    bars.iter().find(|bar| matches!(bar.look, Look::Stale | Look::Lost))?;
    let requests: Vec<&Operation> = bars.iter().filter_map(|bar| operation(run, bar)).collect();
    let key = requests.first()?.call.key();
    // The map has room for one key.
    if requests.iter().any(|one| one.call.key() != key || one.query.is_some()) {
        return None;
    }
    let is_write = |one: &&&Operation| one.call.kind() != CallKind::Read;
    let writes: Vec<OpId> = requests.iter().filter(is_write).map(|one| one.id).collect();
    let write = match answer.subject {
        Subject::LostWrite(op) | Subject::OverwrittenWrite(op) => Some(op),
        _ => writes.last().copied(),
    };
    let requests: Vec<OpId> = requests.iter().map(|one| one.id).collect();
    let focus = |drawn| Focus { key, requests: requests.clone(), drawn, write, loss: None };
    let own = &mut stops[answer.stop];
    if answer.is_headline || own.focus.is_some() {
        own.focus = Some(focus(writes));
    }
    for (bar, number) in bars.iter().zip(&answer.numbers) {
        let op = if bar.look == Look::Lag { write } else { operation(run, bar).map(|one| one.id) };
        if let Some((stop, op)) = number.and_then(|number| stops.get_mut(number - 1)).zip(op) {
            stop.focus = Some(focus(vec![op]));
        }
    }
    Some(())
}
