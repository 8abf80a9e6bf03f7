//! The coordinator's side of an operation: the query phase, and then the propagation phase.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::time::Time;

use super::{AtomicRegister, Flaw, Message, Note, Timer, WriteBack};
use crate::parts::Refusal;
use crate::parts::request_memory::Remembered;
use crate::parts::store::Cell;
use crate::prelude::*;

#[derive(Clone, Copy)]
pub(super) struct Operation {
    pub(super) request: Request,
    pub(super) key: Key,
    pub(super) phase: Phase,
    pub(super) answered: Nodes,
    /// The number of replies, including duplicates. Only a deliberate flaw uses it.
    answers: u32,
    deadline: TimerId,
    retransmit_timer: TimerId,
    /// When the current phase began, by the monotonic clock.
    asked: Time,
}

#[derive(Clone, Copy)]
pub(super) enum Phase {
    /// Collects the values of a majority. `best` has the highest tag so far, and `same` is whether all
    /// replies agree.
    Query { best: Option<Cell>, same: bool },
    /// Stores this value on a majority.
    Propagate(Cell),
}

#[watched]
impl AtomicRegister {
    /// Starts an operation in the given phase. This node counts towards the majority.
    fn begin(&mut self, request: Request, phase: Phase, context: &mut Context<'_, Self>) {
        let (op, key) = (request.op, request.call.key());
        let mut answered = Nodes::default();
        answered.insert(self.me);
        let deadline = context.set_timer(self.settings.timeout, Timer::Deadline(op));
        let retransmit_timer = context.set_timer(self.settings.retransmit, Timer::Again(op));
        let asked = context.monotonic_clock();
        let operation =
            Operation { request, key, phase, answered, answers: 1, deadline, retransmit_timer, asked };
        self.operations.insert(op, operation);
        self.ask(op, Nodes::default(), context);
        self.advance(op, context);
    }

    /// Sends the current phase's message to every node that hasn't replied to it, and isn't `busy`.
    fn ask(&self, op: OpId, busy: Nodes, context: &mut Context<'_, Self>) {
        let Some(operation) = self.operations.get(&op) else { return };
        for node in (0..self.nodes)
            .map(NodeId)
            .filter(|&node| !operation.answered.contains(node) && !busy.contains(node))
        {
            let message = match operation.phase {
                Phase::Query { .. } => Message::Query(op, operation.key),
                Phase::Propagate(cell) => Message::Store(op, operation.key, cell),
            };
            context.send(node, message);
        }
    }

    /// Asks again, except where the first request is probably still queued.
    pub(super) fn retransmit(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let (interval, Some(operation)) = (self.settings.retransmit, self.operations.get_mut(&op)) else {
            return;
        };
        operation.retransmit_timer = context.set_timer(interval, Timer::Again(op));
        let is_busy = |node: &NodeId| self.replies.is_queued(*node, operation.asked.0, interval, context);
        let busy = (0..self.nodes).map(NodeId).filter(is_busy).collect();
        context.note(Note::SentAgain);
        self.ask(op, busy, context);
    }

    /// A reply to an operation that has ended counts as a reply to the earliest request.
    pub(super) fn record_reply(&mut self, from: NodeId, op: OpId, context: &Context<'_, Self>) {
        let asked = self.operations.get(&op).map_or(Time::ZERO, |operation| operation.asked);
        self.replies.record(from, asked.0, context);
    }

    /// Once a majority has replied, starts the next phase or responds to the client.
    fn advance(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(operation) = self.operations.get(&op).copied() else { return };
        let answers = if self.settings.flaw == Flaw::CountsAnswers {
            operation.answers
        } else {
            operation.answered.count()
        };
        if answers < self.majority() {
            return;
        }
        let writes_back = self.settings.write_back == WriteBack::On;
        match (operation.phase, operation.request.call) {
            (Phase::Query { best, .. }, Call::Write { value, .. }) => {
                let greatest = best.map_or(0, |cell| cell.version.counter);
                let counter = greatest + u64::from(self.settings.flaw != Flaw::TagsStandStill);
                let version = Version { counter, node: self.me };
                self.disk.memory.begin(op, version);
                self.sync(context);
                self.propagate(op, Cell { value, version, op }, context);
            }
            (Phase::Query { best: Some(best), same: false }, _)
                if writes_back && self.settings.flaw != Flaw::NeverWritesBack =>
            {
                context.note(Note::WroteBack);
                self.propagate(op, best, context);
            }
            (Phase::Query { best, same }, _) => {
                if same && writes_back && self.nodes > 1 {
                    context.note(Note::FastRead);
                }
                let found = best.map(|cell| (cell.value, cell.version));
                self.finish(op, Answer::Read(found), context);
            }
            (Phase::Propagate(cell), Call::Write { .. }) => {
                self.finish(op, Answer::Written(cell.version), context);
            }
            (Phase::Propagate(cell), _) => {
                self.finish(op, Answer::Read(Some((cell.value, cell.version))), context);
            }
        }
    }

    /// Starts the second phase, which stores a value on this node and then on a majority.
    fn propagate(&mut self, op: OpId, cell: Cell, context: &mut Context<'_, Self>) {
        let Some(operation) = self.operations.get_mut(&op) else { return };
        operation.phase = Phase::Propagate(cell);
        operation.answered = Nodes::default();
        operation.answered.insert(self.me);
        (operation.answers, operation.asked) = (1, context.monotonic_clock());
        context.cancel_timer(operation.retransmit_timer);
        operation.retransmit_timer = context.set_timer(self.settings.retransmit, Timer::Again(op));
        let key = operation.key;
        self.keep(key, cell, context);
        self.ask(op, Nodes::default(), context);
        self.advance(op, context);
    }

    fn finish(&mut self, op: OpId, answer: Answer, context: &mut Context<'_, Self>) {
        let Some(operation) = self.operations.remove(&op) else { return };
        context.cancel_timer(operation.deadline);
        context.cancel_timer(operation.retransmit_timer);
        context.reply(operation.request, answer);
    }

    pub(super) fn answered(&mut self, op: OpId, from: NodeId, context: &mut Context<'_, Self>) {
        if let Some(operation) = self.operations.get_mut(&op) {
            operation.answered.insert(from);
            operation.answers += 1;
            self.advance(op, context);
        }
    }

    pub(super) fn deadline(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(operation) = self.operations.get(&op) else { return };
        context.note(Note::GaveUp);
        let answer = match (operation.phase, operation.request.call) {
            (Phase::Query { .. }, Call::Write { .. }) => {
                Answer::RefusedAttempt(Reason::NoMajorityAndNothingSent)
            }
            (_, Call::Write { .. }) => Answer::Unknown(Reason::NotConfirmed),
            _ => Answer::Refused(Reason::NoMajority),
        };
        self.finish(op, answer, context);
    }

    pub(super) fn write(&mut self, request: Request, value: Value, context: &mut Context<'_, Self>) {
        match self.disk.memory.of(request.op) {
            Remembered::New => self.query(request, context),
            Remembered::Begun(version) => {
                self.resume_write(request, Cell { value, version, op: request.op }, context);
            }
            Remembered::Refused | Remembered::Forgotten => {
                context.reply(request, Answer::Unknown(Refusal::TooOld.reason()));
            }
        }
    }

    pub(super) fn query(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let best = self.disk.store.get(request.call.key());
        self.begin(request, Phase::Query { best, same: true }, context);
    }

    /// Repeats the second phase for a retried write, with the tag that it already has.
    fn resume_write(&mut self, request: Request, cell: Cell, context: &mut Context<'_, Self>) {
        self.keep(request.call.key(), cell, context);
        self.begin(request, Phase::Propagate(cell), context);
    }
}
