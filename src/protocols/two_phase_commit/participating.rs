//! A participant: promises, holds the keys, and waits for the verdict.

use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::history::{Call, QueryId};
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::{Answer, Ask, Context, Request};
use netsplit_watch_macro::watched;

use super::disk::Prepared;
use super::message::Message;
use super::{Flaw, Outcome, Timer, TwoPhaseCommit, note};
use crate::parts::request_memory::Remembered;
use crate::texts;

#[watched]
impl TwoPhaseCommit {
    pub(super) fn prepare(&mut self, coordinator: NodeId, ask: Ask, context: &mut Context<'_, Self>) {
        let transaction = ask.query;
        // Asked twice, it says the same twice.
        let promised = self.disk.prepared.get(&transaction).map(Prepared::answers);
        let vote = match (promised, self.objection(&ask)) {
            (Some(answers), _) => Ok(answers),
            (None, Some(why)) => Err(why),
            (None, None) => Ok(self.promise(coordinator, ask, context)),
        };
        self.tell(coordinator, Message::Vote { transaction, vote }, context);
    }

    /// Gives its word for its parts, and says what each comes to if the verdict is to commit.
    fn promise(
        &mut self,
        coordinator: NodeId,
        ask: Ask,
        context: &mut Context<'_, Self>,
    ) -> Vec<(OpId, Answer)> {
        let transaction = ask.query;
        let own = self.own(&ask).into_iter();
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
        context.set_timer(self.settings.again, Timer::Verdict(transaction));
        answers
    }

    /// Why it can't say yes.
    fn objection(&self, ask: &Ask) -> Option<&'static str> {
        let own = self.own(ask);
        if own.iter().any(|part| self.holder(part.call).is_some()) {
            return Some(texts::KEY_IS_LOCKED);
        }
        let has_sworn = |part: &Request| {
            matches!(self.disk.begun.of(part.op), Remembered::Refused | Remembered::Forgotten)
                || self.disk.machine.answer(part.op).is_some()
        };
        own.first().is_some_and(has_sworn).then_some(texts::GIVEN_UP)
    }

    /// The transaction in whose way a call would be. Those that only read are in nobody's way who only reads.
    pub(super) fn holder(&self, call: Call) -> Option<QueryId> {
        let reads = |call| matches!(call, Call::Read { .. });
        let in_the_way = |part: Call| part.key() == call.key() && !(reads(part) && reads(call));
        let mut prepared = self.disk.prepared.as_map().iter();
        prepared
            .find(|(_, prepared)| prepared.parts.iter().any(|(part, _)| in_the_way(part.call)))
            .map(|(&id, _)| id)
    }

    /// Does what the verdict says, and lets go of the keys.
    pub(super) fn end(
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
            // An abort that a crash takes back is asked for again.
            if commits {
                context.sync();
            }
            for (since, request) in std::mem::take(&mut self.waiting) {
                if self.holder(request.call).is_some() {
                    self.waiting.push((since, request));
                } else {
                    self.carry_out(request, context);
                }
            }
        }
        if commits {
            self.tell(coordinator, Message::Acknowledge(transaction), context);
        }
    }

    /// Who may know the verdict. A coordinator knows it itself.
    pub(super) fn asked(&self, prepared: &Prepared) -> OrderedSet<NodeId> {
        let all = self.settings.asks_all && prepared.coordinator != self.me;
        let mut asked = if all { self.participants(&prepared.ask) } else { OrderedSet::new() };
        asked.remove(&self.me);
        asked.insert(prepared.coordinator);
        asked
    }

    /// Asks for a verdict that does not come.
    pub(super) fn inquire(&mut self, transaction: QueryId, context: &mut Context<'_, Self>) {
        let Some(prepared) = self.disk.prepared.get(&transaction).cloned() else { return };
        let coordinator = prepared.coordinator;
        if self.settings.flaw == Flaw::DecidesAlone {
            return self.end(coordinator, transaction, false, context);
        }
        if coordinator != self.me {
            context.note(note::IN_DOUBT);
        }
        context.set_timer(self.settings.again, Timer::Verdict(transaction));
        for node in self.asked(&prepared) {
            self.tell(node, Message::Inquire { ask: prepared.ask.clone(), coordinator }, context);
        }
    }

    /// Somebody is in doubt.
    pub(super) fn inquired(
        &mut self,
        from: NodeId,
        ask: &Ask,
        coordinator: NodeId,
        context: &mut Context<'_, Self>,
    ) {
        let transaction = ask.query;
        if self.voting.contains_key(&transaction) {
            // The verdict is still to come.
            return;
        }
        if self.me == coordinator {
            // After a crash, a coordinator without a record of the transaction presumes an abort.
            let commits = self.disk.decided.get(&transaction).is_some();
            self.last_outcome.get_or_insert(Outcome::Decided { commits });
            return self.tell(from, self.verdict(transaction), context);
        }
        let Some(commits) = self.testimony(ask) else { return };
        if !commits
            && self.settings.flaw != Flaw::SwearsNothing
            && let Some(part) = self.own(ask).first()
        {
            self.last_outcome = Some(Outcome::Ended { commits });
            self.disk.begun.refuse(part.op);
            context.sync();
        }
        context.note(note::HELPED);
        context.send(from, Message::Verdict { transaction, commits });
    }

    /// What it can tell one that is in doubt: whether the transaction was committed. If it has not said yes, it can see to
    /// it that it never will be.
    pub(super) fn testimony(&self, ask: &Ask) -> Option<bool> {
        let part = self.own(ask).first().copied()?;
        match self.disk.machine.answer(part.op) {
            _ if self.disk.prepared.get(&ask.query).is_some() => None,
            None => Some(false),
            Some(Answer::Written(_)) => Some(true),
            // Too long ago to tell.
            Some(_) => None,
        }
    }
}
