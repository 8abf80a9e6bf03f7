//! The coordinator: it collects votes, decides, and resends a commit until every participant has acknowledged
//! it.

use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};
use netsplit_sim::history::QueryId;
use netsplit_sim::protocol::Ask;
use netsplit_sim::time::Time;

use super::disk::Decided;
use super::message::{Message, Vote};
use super::{Flaw, Note, Outcome, Timer, TwoPhaseCommit};
use crate::parts::flow::Backoff;
use crate::parts::request_memory::Remembered;
use crate::prelude::*;

/// A transaction whose votes are being collected. A crash forgets it, which aborts it.
#[derive(Clone, Debug)]
pub(super) struct Voting {
    pub(super) ask: Ask,
    /// The participants that have voted yes.
    pub(super) yes: OrderedSet<NodeId>,
    answers: OrderedMap<OpId, Answer>,
    pub(super) since: Time,
}

#[watched]
impl TwoPhaseCommit {
    pub(super) fn begin(&mut self, ask: Ask, context: &mut Context<'_, Self>) {
        let (transaction, Some(first)) = (ask.query, ask.parts.first()) else { return };
        if self.settings.flaw != Flaw::BeginsAgain && self.disk.begun.of(first.op) != Remembered::New {
            return;
        }
        self.disk.begun.begin(first.op, Version { counter: 0, node: self.me });
        context.sync();
        context.set_timer(self.settings.patience, Timer::Votes(transaction));
        let (mut participants, since) = (self.participants(&ask), context.clock());
        let (yes, answers) = (OrderedSet::new(), OrderedMap::new());
        self.voting.insert(transaction, Voting { ask: ask.clone(), yes, answers, since });
        // The coordinator prepares its own part first. If it votes no, it doesn't need to ask the others.
        if participants.remove(&self.me) {
            self.on_prepare(self.me, ask.clone(), context);
        }
        for &participant in participants.iter().filter(|_| self.voting.contains_key(&transaction)) {
            context.send(participant, Message::Prepare(ask.clone()));
        }
    }

    pub(super) fn on_vote(
        &mut self,
        from: NodeId,
        transaction: QueryId,
        vote: Vote,
        context: &mut Context<'_, Self>,
    ) {
        let Some(voting) = self.voting.get_mut(&transaction) else {
            // The vote or its `Prepare` was delayed. A participant that voted yes is now in doubt, so it
            // needs the decision.
            if vote.is_ok() {
                self.send(from, self.decision(transaction), context);
            }
            return;
        };
        match vote {
            Err(why) => self.abort(transaction, why, context),
            Ok(answers) => {
                voting.yes.insert(from);
                voting.answers.extend(answers);
                if voting.answers.len() == voting.ask.parts.len() {
                    self.commit(transaction, context);
                }
            }
        }
    }

    fn commit(&mut self, transaction: QueryId, context: &mut Context<'_, Self>) {
        let Some(Voting { ask, yes, answers, .. }) = self.voting.remove(&transaction) else { return };
        self.last_outcome = Some(Outcome::Decided { commits: true });
        context.tell(ask.told(answers.into_iter().collect(), yes.len() as u32));
        let decided = Decided { many: ask.many, unacknowledged: yes, since: context.clock() };
        self.disk.decided.insert(transaction, decided);
        if self.settings.flaw != Flaw::DecidesBeforeSync {
            context.sync();
        }
        self.send_commit(transaction, None, context);
    }

    pub(super) fn abort(&mut self, transaction: QueryId, why: Reason, context: &mut Context<'_, Self>) {
        let Some(Voting { ask, .. }) = self.voting.remove(&transaction) else { return };
        self.last_outcome = Some(Outcome::Decided { commits: false });
        context.note(Note::Aborted);
        context.explain(why.text());
        let participants = self.participants(&ask);
        let refused = ask.parts.iter().map(|part| (part.op, Answer::Refused(why))).collect();
        context.tell(ask.told(refused, participants.len() as u32));
        for &participant in participants.iter() {
            self.send(participant, Message::Verdict { transaction, commits: false }, context);
        }
    }

    /// Sends the commit to every participant that hasn't acknowledged it, and sets a timer to repeat that. `backoff` is `None` the
    /// first time.
    pub(super) fn send_commit(
        &mut self,
        transaction: QueryId,
        backoff: Option<Backoff>,
        context: &mut Context<'_, Self>,
    ) {
        let Some(decided) = self.disk.decided.get(&transaction) else { return };
        let mut next = backoff.unwrap_or_default();
        context.set_timer(next.next_wait(self.settings.again), Timer::Acknowledgement(transaction, next));
        for &participant in decided.unacknowledged.clone().iter() {
            if backoff.is_none() || !self.is_queued(participant, transaction, context) {
                self.send(participant, Message::Verdict { transaction, commits: true }, context);
            }
        }
    }

    pub(super) fn on_acknowledge(&mut self, from: NodeId, transaction: QueryId) {
        let Some(mut decided) = self.disk.decided.get(&transaction).cloned() else { return };
        decided.unacknowledged.remove(&from);
        // This needs no sync. If a crash undoes it, the coordinator resends the commit and gets another
        // acknowledgement.
        if decided.unacknowledged.is_empty() || self.settings.flaw == Flaw::ForgetsEarly {
            self.disk.decided.remove(&transaction);
        } else {
            self.disk.decided.insert(transaction, decided);
        }
    }

    /// The decision for a transaction that is no longer collecting votes. Without a record, it is presumed
    /// aborted.
    pub(super) fn decision(&self, transaction: QueryId) -> Message {
        let commits = self.disk.decided.get(&transaction).is_some();
        Message::Verdict { transaction, commits }
    }
}
