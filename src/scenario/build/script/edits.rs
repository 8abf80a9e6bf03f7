//! Converts the steps that edit a message or a timer. They name its kind, and the simulator needs the kind's number.

use netsplit_sim::action::Action;
use netsplit_sim::faults::edit::{MessageEdit, Messages, Timers};
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::protocol::{About, Kind};
use netsplit_sim::time::Span;
use netsplit_sim::trace::{REQUEST, RESPONSE};

use crate::build::validate::Validator;
use crate::model::limits;
use crate::problem::{one_of, texts};

/// The kinds of message that can go from one endpoint to another, each with its label.
fn message_kinds(about: &About, from: Endpoint, to: Endpoint) -> Vec<(u8, &'static str)> {
    match (from.node(), to.node()) {
        (Some(_), Some(_)) => numbered(&about.messages),
        (None, Some(_)) => vec![(REQUEST, "request")],
        (Some(_), None) => vec![(RESPONSE, "response")],
        (None, None) => Vec::new(),
    }
}

fn numbered(kinds: &[Kind]) -> Vec<(u8, &'static str)> {
    (0..=u8::MAX).zip(kinds.iter().map(|kind| kind.name)).collect()
}

fn find(kinds: &[(u8, &str)], name: &str) -> Option<u8> {
    kinds.iter().find(|(_, known)| known.eq_ignore_ascii_case(name)).map(|(label, _)| *label)
}

/// The label of the kind of message that a step names.
pub(crate) fn message_label(about: &About, from: Endpoint, to: Endpoint, kind: &str) -> Option<u8> {
    find(&message_kinds(about, from, to), kind)
}

/// The label of the kind of timer that a step names.
pub(crate) fn timer_label(about: &About, timer: &str) -> Option<u8> {
    find(&numbered(&about.timers), timer)
}

/// Validates the fields of one step.
pub(super) struct EditCheck<'a> {
    pub(super) check: &'a mut Validator,
    pub(super) field: &'a str,
    /// With the sharding layer's messages and timers, if there is one.
    pub(super) about: &'a About,
    pub(super) nth: Option<u32>,
}

impl EditCheck<'_> {
    pub(super) fn message(
        mut self,
        [from, to]: [Endpoint; 2],
        kind: &str,
        edit: MessageEdit,
    ) -> Option<Action> {
        self.ordinal();
        if let MessageEdit::Delay(delay) = edit {
            self.span("delay_ms", delay, Span::ZERO);
        }
        if from.node().is_none() && to.node().is_none() {
            self.add("to", texts::BETWEEN_CLIENTS.to_owned());
            return None;
        }
        let route = texts::a_message_kind(self.check.names.endpoint(from), self.check.names.endpoint(to));
        let label = self.label("kind", &message_kinds(self.about, from, to), kind, &route)?;
        Some(Action::EditMessage(Messages { from, to, label }, self.nth, edit))
    }

    pub(super) fn timeout(mut self, node: NodeId, timer: &str, after: Span) -> Option<Action> {
        self.ordinal();
        // A periodic timer that always fires immediately would keep time from passing.
        self.span("after_ms", after, if self.nth.is_some() { Span::ZERO } else { limits::TIMEOUT_LEAST });
        let label = self.label("timer", &numbered(&self.about.timers), timer, texts::A_TIMER)?;
        Some(Action::SetTimeout(Timers { node, label }, self.nth, after))
    }

    fn label(&mut self, field: &str, kinds: &[(u8, &str)], name: &str, what: &str) -> Option<u8> {
        let label = find(kinds, name);
        if label.is_none() {
            let known = match kinds {
                [] => texts::has_none(self.about.id),
                _ => one_of(kinds.iter().map(|(_, name)| *name)),
            };
            self.add(field, texts::expected(format_args!("{what} ({known})"), format_args!("{name:?}")));
        }
        label
    }

    fn ordinal(&mut self) {
        if self.nth == Some(0) {
            self.add("nth", texts::expected(texts::ORDINAL, 0));
        }
    }

    fn span(&mut self, field: &str, span: Span, least: Span) {
        if !(least..=limits::DELAY).contains(&span) {
            let expected = texts::ms_between(least.as_ms(), limits::DELAY.as_ms());
            self.add(field, texts::expected(expected, span.as_ms()));
        }
    }

    fn add(&mut self, field: &str, message: String) {
        self.check.add(format!("{}.{field}", self.field), message);
    }
}
