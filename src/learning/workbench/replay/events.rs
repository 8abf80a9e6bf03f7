//! Lists the events that a reader can step through, and describes the selection in a sentence.

use netsplit_diagram::record::Message;
use netsplit_scenario::Session;
use netsplit_scenario::describe::{self, Phrasing, units};
use netsplit_scenario::model::StepAction;
use netsplit_scripting::journal::{Cause, Change, Journal, Turn};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{EventId, MessageId, NodeId};
use netsplit_sim::observe::caption::Topic;
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

use super::state::like_javascript;
use super::{Replay, Selection};
use crate::texts;

/// A longer sentence would be unreadable.
const MAX_EFFECTS: usize = 6;
const MAX_LOGS: usize = 50;

pub(super) struct Event {
    pub(super) id: EventId,
    pub(super) at: Time,
    pub(super) node: Option<NodeId>,
    /// The index of its turn in the journal.
    pub(super) turn: Option<usize>,
    /// The index of its fault or repair in the scenario's script.
    pub(super) step: Option<usize>,
    /// The message that it received or lost.
    pub(super) message: Option<MessageId>,
}

/// The selection in words. The sentence continues the heading.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    pub heading: String,
    pub sentence: String,
    /// The message's body and the turn's logs.
    pub data: Vec<String>,
}

/// The turns in which something happened, the clients' calls and results, the lost messages, and the faults.
pub(super) fn list(session: &Session, journal: &Journal) -> Vec<Event> {
    let trace = session.cluster().trace();
    let event = |id, at| Event { id, at, node: None, turn: None, step: None, message: None };
    let mut events = Vec::new();
    for (index, step) in session.scenario().script.iter().enumerate() {
        let is_listed = !matches!(
            step.action,
            StepAction::Do(Action::Operate(..)) | StepAction::EditMessage { .. } | StepAction::Command { .. }
        );
        let mut from_then = trace.numbered(trace.partition_point(|one| one.at < step.at));
        if let Some((id, _)) =
            from_then.find(|(_, one)| matches!(one.kind, EventKind::Acted { .. })).filter(|_| is_listed)
        {
            events.push(Event { step: Some(index), ..event(id, step.at) });
        }
    }
    for (id, one) in trace.numbered(0) {
        match one.kind {
            EventKind::Invoked { .. } | EventKind::Retried { .. } | EventKind::Returned { .. } => {
                events.push(event(id, one.at));
            }
            EventKind::Dropped { message, .. } => {
                events.push(Event { message: Some(message), ..event(id, one.at) });
            }
            _ => {}
        }
    }
    for (index, turn) in journal.turns.iter().enumerate() {
        let is_timer = matches!(turn.cause, Cause::Timer | Cause::Timeout);
        let is_automatic = is_timer || turn.cause == Cause::Start && turn.at == Time::ZERO;
        let has_effect = turn.changes.iter().any(|(change, _)| !matches!(change, Change::Timer { .. }))
            || journal
                .error
                .as_ref()
                .is_some_and(|error| (error.event, error.node) == (turn.event, turn.node))
            || journal.messages.iter().any(|sent| sent.turn == index);
        if !is_automatic || has_effect {
            events.push(Event {
                node: Some(turn.node),
                turn: Some(index),
                message: turn.received,
                ..event(turn.event, turn.at)
            });
        }
    }
    events.put_in_order_by_key(|event| event.id);
    events
}

impl Replay {
    pub fn account(&self) -> Option<Account> {
        match self.selection? {
            Selection::Message(id) => Some(self.message_account(self.played.message(id)?)),
            Selection::Event(index) => Some(self.event_account(&self.played.events[index])),
            Selection::Line(line) => {
                let count = units::count(self.sent_by_line(line).count() as u64, "message");
                Some(Account {
                    heading: texts::line_heading(line),
                    sentence: texts::line_sent(count),
                    data: Vec::new(),
                })
            }
        }
    }

    pub(super) fn lines_of_event(&self, index: usize) -> Vec<u32> {
        let Some(turn) = self.played.events[index].turn else { return Vec::new() };
        let logs = self.played.journal.turns[turn].changes.iter().map(|(_, line)| *line);
        self.effects(turn).into_iter().map(|(_, line)| line).chain(logs).flatten().collect()
    }

    fn body(&self, id: MessageId) -> Option<String> {
        self.played
            .journal
            .message(id)
            .filter(|sent| !sent.body.is_empty())
            .map(|sent| texts::body(like_javascript(&sent.body)))
    }

    fn message_account(&self, message: &Message) -> Account {
        let (names, sent) = (self.played.session.names(), self.played.journal.message(message.id));
        let to = names.endpoint(message.to);
        let fate = match (message.deliveries.first().map(|(at, _)| self.view.time(*at)), message.lost) {
            (Some(time), _) if sent.is_some_and(|sent| sent.used_in.is_some()) => texts::used(time, to),
            (Some(time), _) if self.is_ignored(message) => texts::unused(time),
            (Some(time), _) => texts::arrived(time),
            (None, Some((_, why))) => texts::lost(describe::drop_cause(why)),
            (None, None) => texts::IN_FLIGHT.to_owned(),
        };
        let handled = self.played.journal.turns.iter().position(|turn| turn.received == Some(message.id));
        let fate = match handled.map(|turn| self.effect_clauses(turn)) {
            Some(effects) if !effects.is_empty() => format!("{fate} {}", texts::then(to, joined(effects))),
            Some(_) if !is_reply(message) => format!("{fate} {}", texts::no_effect(to)),
            _ => fate,
        };
        Account {
            heading: texts::at(names.endpoint(message.from), self.view.time(message.sent)),
            sentence: format!("{}. {fate}", with_line(sending(message, to), self.played.line_of(message.id))),
            data: self.body(message.id).into_iter().collect(),
        }
    }

    /// Whether it is a reply that arrived after `ask` or `gather` had stopped waiting.
    fn is_ignored(&self, message: &Message) -> bool {
        let journal = &self.played.journal;
        // Until a `gather` ends, the replies that it has collected aren't used either, so only a finished one counts.
        let request = |id: MessageId| {
            let asked = journal.turns[journal.message(id)?.turn].received?;
            Some(journal.message(asked)?.turn)
        };
        let mut used = journal.messages.iter().filter(|sent| sent.used_in.is_some());
        is_reply(message)
            && journal.message(message.id).is_some_and(|sent| sent.used_in.is_none())
            && used.any(|sent| request(sent.id) == request(message.id))
    }

    fn event_account(&self, event: &Event) -> Account {
        let (session, time) = (&self.played.session, self.view.time(event.at));
        let names = session.names();
        let Some(index) = event.turn else {
            let lost =
                event.message.and_then(|id| self.played.message(id)).and_then(|one| Some((one, one.lost?)));
            let text = match (event.step, lost) {
                (Some(step), _) => {
                    let action = &session.scenario().script[step].action;
                    texts::the_test(describe::step(names, session.about(), action, Phrasing::Past))
                }
                (None, Some((message, (_, why)))) => {
                    let [from, to] = [message.from, message.to].map(|end| names.endpoint(end));
                    texts::was_lost(message_name(message), from, to, describe::drop_cause(why))
                }
                (None, None) => describe::event(event.id, session.cluster(), session.about(), names),
            };
            let data = event.message.and_then(|id| self.body(id)).into_iter().collect();
            return Account { heading: texts::at_time(time), sentence: text + ".", data };
        };
        let turn = &self.played.journal.turns[index];
        let sentence = joined([vec![self.cause(turn)], self.effect_clauses(index)].concat());
        let logs = turn.changes.iter().filter_map(|(change, _)| {
            if let Change::Log(text) = change { Some(texts::log(text)) } else { None }
        });
        Account {
            heading: texts::at(names.node(turn.node), time),
            sentence: sentence + ".",
            data: turn.received.and_then(|id| self.body(id)).into_iter().chain(logs.take(MAX_LOGS)).collect(),
        }
    }

    fn cause(&self, turn: &Turn) -> String {
        let (session, names) = (&self.played.session, self.played.session.names());
        match turn.cause {
            Cause::Start => texts::STARTED.to_owned(),
            Cause::Timer => texts::TIMER.to_owned(),
            Cause::Timeout => texts::TIMEOUT.to_owned(),
            Cause::Move { shard, to } => texts::asked_to_move(shard, names.node(to)),
            Cause::Request { op, .. } => {
                session.cluster().history().operations.get(op.index()).map_or_else(String::new, |one| {
                    texts::received_request(describe::call(one.call), names.client(one.client))
                })
            }
            Cause::Message => {
                turn.received.and_then(|id| self.played.message(id)).map_or_else(String::new, |message| {
                    let received = texts::received(message_name(message), names.endpoint(message.from));
                    if self.is_ignored(message) { texts::ignored(received) } else { received }
                })
            }
        }
    }

    fn effect_clauses(&self, turn: usize) -> Vec<String> {
        let effects = self.effects(turn);
        let clauses = effects.iter().take(MAX_EFFECTS).map(|(effect, line)| with_line(effect.clone(), *line));
        clauses
            .chain((effects.len() > MAX_EFFECTS).then(|| texts::more(effects.len() - MAX_EFFECTS)))
            .collect()
    }

    /// A turn's effects as clauses, with their lines.
    fn effects(&self, index: usize) -> Vec<(String, Option<u32>)> {
        let (played, turn) = (&self.played, &self.played.journal.turns[index]);
        let change = |(change, line): &(Change, Option<u32>)| {
            let clause = match change {
                Change::Set { key, value: Some(_), .. } => texts::stored(key),
                Change::Set { key, value: None, .. } => texts::deleted(key),
                Change::Sync => texts::SYNCED.to_owned(),
                Change::Timer { .. } => texts::SET_TIMER.to_owned(),
                Change::Label(_) | Change::Log(_) => return None,
            };
            Some((clause, *line))
        };
        let mut effects: Vec<_> = turn.changes.iter().filter_map(change).collect();
        let sent = played.journal.messages.iter().filter(|sent| sent.turn == index);
        let sent: Vec<_> = sent.filter_map(|sent| Some((played.message(sent.id)?, sent.line))).collect();
        for send in sent.chunk_by(|(a, one), (b, other)| (&a.caption, one) == (&b.caption, other)) {
            let receivers: Vec<&str> =
                send.iter().take(MAX_EFFECTS).map(|(one, _)| played.session.name_of(one.to)).collect();
            effects.push((sending(send[0].0, &receivers.join(" and ")), send[0].1));
        }
        let error =
            played.journal.error.iter().filter(|error| (error.event, error.node) == (turn.event, turn.node));
        effects.extend(error.map(|error| (texts::FAILED.to_owned(), error.line)));
        effects
    }
}

fn joined(mut clauses: Vec<String>) -> String {
    let last = clauses.pop().unwrap_or_default();
    if clauses.is_empty() { last } else { texts::and(clauses.join(", "), last) }
}

fn is_reply(message: &Message) -> bool {
    message.caption.topic == Topic::Acknowledgement
}

fn message_name(message: &Message) -> String {
    let kind = message.kind.split(" (").next().unwrap_or_default();
    if is_reply(message) { texts::reply_to(kind) } else { texts::quoted(&message.caption.text) }
}

fn sending(message: &Message, to: &str) -> String {
    match message.to.client() {
        Some(_) => texts::responded(&message.caption.text, to),
        None if is_reply(message) => texts::replied(to),
        None => texts::sent(texts::quoted(&message.caption.text), to),
    }
}

fn with_line(effect: String, line: Option<u32>) -> String {
    line.map_or_else(|| effect.clone(), |line| texts::on_line(&effect, line))
}
