//! Finds the messages that explain a failure: the chain behind each read of the witness, and the spread of each write.

use std::collections::BTreeSet;

use netsplit_diagram::Recording;
use netsplit_diagram::record::{Message, Operation};
use netsplit_exercises::{Cause, Finding};
use netsplit_scripting::journal::{self, Journal, Turn};
use netsplit_sim::history::{CallKind, History, Outcome};
use netsplit_sim::ids::{MessageId, OpId};
use netsplit_sim::observe::caption::Topic;
use netsplit_sim::reasons::Reason;

#[derive(Default)]
pub(super) struct Relevance {
    pub(super) messages: BTreeSet<MessageId>,
    /// The replies between nodes that the witness's reads and compare-and-sets used.
    pub(super) used_replies: Vec<MessageId>,
    /// The responses to the witness's operations.
    pub(super) responses: Vec<MessageId>,
    /// The response to the witness's last operation.
    pub(super) blamed: Option<MessageId>,
    /// If that operation timed out instead, its last request that reached a node and got no response in time.
    pub(super) unanswered: Option<MessageId>,
}

impl Relevance {
    pub(super) fn of(
        history: &History,
        recording: &Recording,
        journal: &Journal,
        finding: Option<&Finding>,
    ) -> Self {
        let mut relevance = Self::default();
        let is_witness = |one: &&Operation| {
            finding.is_none_or(|finding| finding.operations.iter().any(|op| one.includes(OpId(*op))))
        };
        let witness: Vec<&Operation> = recording.operations.iter().filter(is_witness).collect();
        let is_unserved =
            finding.is_some_and(|finding| matches!(finding.cause, Cause::Unavailable | Cause::NoRecovery));
        for operation in &witness {
            let own = || {
                recording
                    .messages
                    .iter()
                    .filter(|one| one.operations.contains(&operation.id) && !one.is_repeat)
            };
            let is_with_client = |one: &&Message| one.from.client().or(one.to.client()).is_some();
            relevance.messages.extend(own().filter(is_with_client).map(|one| one.id));
            let responses: Vec<_> = own().filter(|one| one.to.client().is_some()).map(|one| one.id).collect();
            let kind = history.operations[operation.id.index()].call.kind();
            if matches!(kind, CallKind::Read | CallKind::Cas) {
                for sent in responses.iter().filter_map(|id| journal.message(*id)) {
                    relevance.add_causes(journal, sent.turn);
                }
            }
            if is_unserved {
                relevance.messages.extend(own().map(|one| one.id));
            } else if kind != CallKind::Read {
                // The messages of an `add` carry no value that could be recognised.
                let carries_it = |one: &&Message| {
                    one.caption.value.and_then(|value| recording.writer(value)) == Some(operation.client)
                };
                let has_value = own().any(|one| carries_it(&one));
                relevance
                    .messages
                    .extend(own().filter(|one| carries_it(one) || !has_value).map(|one| one.id));
            }
            if finding.is_some() {
                let outcome = history.operations[operation.id.index()].outcome;
                if is_unserved && outcome == Outcome::Unknown(Reason::ClientTimeout) {
                    let is_request = |turn: &&Turn| matches!(turn.cause, journal::Cause::Request { op, .. } if op == operation.id);
                    // A client also times out if the node did respond, for example with a redirect to a node that is down.
                    let is_silent = |turn: &&Turn| {
                        let deadline = history.operations[operation.id.index()].returned;
                        !own().any(|one| {
                            one.to.client().is_some() && one.sent >= turn.at && Some(one.sent) < deadline
                        })
                    };
                    relevance.unanswered = journal
                        .turns
                        .iter()
                        .rfind(is_request)
                        .filter(is_silent)
                        .and_then(|turn| turn.received);
                }
                relevance.blamed = responses.last().copied().filter(|_| relevance.unanswered.is_none());
                relevance.responses.extend(responses);
            }
        }
        let is_error = finding.is_some_and(|finding| finding.cause == Cause::Error);
        if is_error && journal.error.is_some() && !journal.turns.is_empty() {
            relevance.add_causes(journal, journal.turns.len() - 1);
        } else if witness.is_empty() {
            relevance.messages.extend(recording.messages.iter().map(|one| one.id));
        }
        // The lost messages of a broadcast explain why only some nodes got its value.
        for broadcast in recording.messages.chunk_by(is_same_send) {
            if broadcast.iter().any(|one| changes_value(recording, one)) {
                let matters = |one: &&Message| one.lost.is_some() || changes_value(recording, one);
                relevance.messages.extend(broadcast.iter().filter(matters).map(|one| one.id));
            }
        }
        // A move belongs to no operation, but it is the point of the tests that have one.
        let is_move = |turn: usize| matches!(journal.turns[turn].cause, journal::Cause::Move { .. });
        relevance
            .messages
            .extend(journal.messages.iter().filter(|sent| is_move(sent.turn)).map(|sent| sent.id));
        if is_error || finding.is_none() {
            relevance.used_replies.clear();
        }
        relevance
    }

    /// Adds the messages that led to a turn, back to a request or a timer.
    fn add_causes(&mut self, journal: &Journal, turn: usize) {
        let (mut turns, mut seen) = (vec![turn], BTreeSet::new());
        while let Some(turn) = turns.pop() {
            let used = journal.messages.iter().filter(|sent| sent.used_in == Some(turn)).map(|sent| sent.id);
            for id in used.chain(journal.turns[turn].received).filter(|id| seen.insert(*id)) {
                self.messages.insert(id);
                let Some(sent) = journal.message(id) else { continue };
                self.used_replies.extend(sent.used_in.map(|_| id));
                turns.push(sent.turn);
            }
        }
    }
}

pub(super) fn is_same_send(a: &Message, b: &Message) -> bool {
    (a.from, a.sent, &a.caption) == (b.from, b.sent, &b.caption)
}

/// Whether a message from another node changed the value on its receiver's lane.
fn changes_value(recording: &Recording, message: &Message) -> bool {
    let Some(node) = message.from.node().and(message.to.node()) else { return false };
    let changed_at = |at| {
        recording.states[node.index()]
            .windows(2)
            .any(|pair| pair[1].since == at && pair[0].values != pair[1].values)
    };
    // A plain reply may only have let the node continue with its own write.
    let has_data = message.caption.topic != Topic::Acknowledgement || message.caption.value.is_some();
    has_data && message.deliveries.iter().any(|(at, _)| changed_at(*at))
}
