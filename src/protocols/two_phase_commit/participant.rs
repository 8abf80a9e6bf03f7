//! The participant: it votes, keeps its keys locked, and applies the decision.

use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::history::QueryId;
use netsplit_sim::protocol::Ask;

use super::disk::Prepared;
use super::message::Message;
use super::{Asked, Flaw, Note, Outcome, Refusal, Timer, TwoPhaseCommit};
use crate::parts::flow::Backoff;
use crate::parts::request_memory::Remembered;
use crate::prelude::*;

#[watched]
impl TwoPhaseCommit {
    pub(super) fn on_prepare(&mut self, coordinator: NodeId, ask: Ask, context: &mut Context<'_, Self>) {
        let transaction = ask.query;
        // A duplicate `Prepare` for a prepared transaction gets the same vote again.
        let promised = self.disk.prepared.get(&transaction).map(Prepared::answers);
        let vote = match (promised, self.reason_to_vote_no(&ask)) {
            (Some(answers), _) => Ok(answers),
            (None, Some(why)) => Err(why),
            (None, None) => Ok(self.prepare(coordinator, ask, context)),
        };
        self.send(coordinator, Message::Vote { transaction, vote }, context);
    }

    /// Logs this node's operations, which locks their keys. Returns the result that each will have if the
    /// transaction commits.
    fn prepare(
        &mut self,
        coordinator: NodeId,
        ask: Ask,
        context: &mut Context<'_, Self>,
    ) -> Vec<(OpId, Answer)> {
        let transaction = ask.query;
        let own = self.local_parts(&ask).into_iter();
        let answer = |part: Request| match part.call {
            Call::Read { key } => (part, self.disk.machine.read(key)),
            _ => (part, Answer::Written(self.next_version())),
        };
        let parts = own.map(answer).collect();
        let prepared = Prepared { ask, coordinator, parts, since: context.clock() };
        let answers = prepared.answers();
        self.disk.prepared.insert(transaction, prepared);
        if self.settings.flaw != Flaw::VotesBeforeSync {
            context.sync();
        }
        context.set_timer(self.settings.again, Timer::Verdict(transaction, Backoff::default()));
        answers
    }

    /// The reason why this node must vote no, if there is one.
    fn reason_to_vote_no(&self, ask: &Ask) -> Option<Reason> {
        let own = self.local_parts(ask);
        if own.iter().any(|part| self.lock_holder(part.call).is_some()) {
            return Some(Refusal::KeyIsLocked.reason());
        }
        let is_finished = |part: &Request| {
            matches!(self.disk.begun.of(part.op), Remembered::Refused | Remembered::Forgotten)
                || self.disk.machine.answer(part.op).is_some()
        };
        own.first().is_some_and(is_finished).then_some(Refusal::AlreadyAborted.reason())
    }

    /// The prepared transaction whose lock conflicts with a call. Two reads of the same key don't conflict.
    pub(super) fn lock_holder(&self, call: Call) -> Option<QueryId> {
        let reads = |call| matches!(call, Call::Read { .. });
        let conflicts = |part: Call| part.key() == call.key() && !(reads(part) && reads(call));
        let mut prepared = self.disk.prepared.as_map().iter();
        prepared
            .find(|(_, prepared)| prepared.parts.iter().any(|(part, _)| conflicts(part.call)))
            .map(|(&id, _)| id)
    }

    /// Commits or aborts a prepared transaction, releases its locks, and executes the requests that waited
    /// for them.
    pub(super) fn on_decision(
        &mut self,
        from: NodeId,
        transaction: QueryId,
        commits: bool,
        context: &mut Context<'_, Self>,
    ) {
        let mut coordinator = from;
        if let Some(prepared) = self.disk.prepared.remove(&transaction) {
            coordinator = prepared.coordinator;
            self.last_outcome = Some(if coordinator == self.me {
                Outcome::Decided { commits }
            } else {
                Outcome::Ended { commits }
            });
            for (part, answer) in prepared.parts {
                match answer {
                    Answer::Written(version) if commits => {
                        self.disk.machine.carry_out(part.op, part.call, version);
                        context.visible(part.call.key(), part.op);
                    }
                    Answer::Written(_) => context.gives_up(part.op),
                    _ => {}
                }
            }
            // An abort needs no sync. If a crash undoes it, the participant asks for the decision again.
            if commits {
                context.sync();
            }
            for (since, request) in std::mem::take(&mut self.waiting) {
                if self.lock_holder(request.call).is_some() {
                    self.waiting.push((since, request));
                } else {
                    self.execute(request, context);
                }
            }
        }
        if commits {
            self.send(coordinator, Message::Acknowledge(transaction), context);
        }
    }

    /// The nodes to ask for the decision. If this node is the coordinator, it asks only itself.
    pub(super) fn nodes_to_ask(&self, prepared: &Prepared) -> OrderedSet<NodeId> {
        let all = self.settings.asked == Asked::Everyone && prepared.coordinator != self.me;
        let mut asked = if all { self.participants(&prepared.ask) } else { OrderedSet::new() };
        asked.remove(&self.me);
        asked.insert(prepared.coordinator);
        asked
    }

    /// Asks for a decision that is overdue, and sets a timer to ask again.
    pub(super) fn inquire(
        &mut self,
        transaction: QueryId,
        mut backoff: Backoff,
        context: &mut Context<'_, Self>,
    ) {
        let Some(prepared) = self.disk.prepared.get(&transaction).cloned() else { return };
        let coordinator = prepared.coordinator;
        if self.settings.flaw == Flaw::DecidesAlone {
            return self.on_decision(coordinator, transaction, false, context);
        }
        if coordinator != self.me {
            context.note(Note::InDoubt);
        }
        context.set_timer(backoff.next_wait(self.settings.again), Timer::Verdict(transaction, backoff));
        for node in self.nodes_to_ask(&prepared) {
            if !self.is_queued(node, transaction, context) {
                self.send(node, Message::Inquire { ask: prepared.ask.clone(), coordinator }, context);
            }
        }
    }

    /// Responds to a participant that is in doubt, if this node knows the decision or can force an abort.
    pub(super) fn on_inquire(
        &mut self,
        from: NodeId,
        ask: &Ask,
        coordinator: NodeId,
        context: &mut Context<'_, Self>,
    ) {
        let transaction = ask.query;
        if self.voting.contains_key(&transaction) {
            // This node is the coordinator, and hasn't decided yet.
            return;
        }
        if self.me == coordinator {
            // After a crash, a coordinator without a record of the transaction presumes an abort.
            let commits = self.disk.decided.get(&transaction).is_some();
            self.last_outcome.get_or_insert(Outcome::Decided { commits });
            return self.send(from, self.decision(transaction), context);
        }
        let Some(commits) = self.known_outcome(ask) else { return };
        if !commits
            && self.settings.flaw != Flaw::SwearsNothing
            && let Some(part) = self.local_parts(ask).first()
        {
            self.last_outcome = Some(Outcome::Ended { commits });
            self.disk.begun.refuse(part.op);
            context.sync();
        }
        context.note(Note::SharedDecision);
        context.send(from, Message::Verdict { transaction, commits });
    }

    /// Whether the transaction committed, as far as this participant can tell another that is in doubt.
    /// `None` means that it doesn't know. If it is neither prepared nor has applied its part, it can report
    /// an abort, but must then never vote yes.
    pub(super) fn known_outcome(&self, ask: &Ask) -> Option<bool> {
        let part = self.local_parts(ask).first().copied()?;
        match self.disk.machine.answer(part.op) {
            _ if self.disk.prepared.get(&ask.query).is_some() => None,
            None => Some(false),
            Some(Answer::Written(_)) => Some(true),
            // The operation is too old for the state machine to remember.
            Some(_) => None,
        }
    }
}
