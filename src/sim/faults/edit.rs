//! Edits of a run: changes to messages and timers that may not exist yet.
//!
//! A message's number shifts after any earlier change, so an edit names its target by sender, receiver, kind and ordinal.
//! Each edit counts its own matches, from the instant of its action on, so a run without edits keeps no counters.

use crate::ids::{Endpoint, NodeId};
use crate::protocol::Kind;
use crate::time::Span;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageEdit {
    /// This is added to the link's random delay. Later messages may overtake the delayed one.
    Delay(Span),
    Drop,
    /// The copy arrives a quarter of the flight time after the original.
    Duplicate,
}

/// The messages of one kind from one endpoint to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Messages {
    pub from: Endpoint,
    pub to: Endpoint,
    /// The kind of message, as in [`crate::trace::EventKind::Sent`].
    pub label: u8,
}

/// The timers of one kind that a node sets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Timers {
    pub node: NodeId,
    /// An index into [`crate::protocol::About::timers`].
    pub label: u8,
}

/// The labels of the kinds that have the same name as this one. The sharding layer and the protocol inside it may both
/// have a `Forward`, and a script can't tell them apart.
pub(crate) fn labels_with_same_name(kinds: &[Kind], label: u8) -> Vec<u8> {
    let Some(kind) = kinds.get(usize::from(label)) else { return vec![label] };
    (0..=u8::MAX).zip(kinds).filter(|(_, other)| other.name == kind.name).map(|(label, _)| label).collect()
}

/// An edit that waits for its targets.
#[derive(Clone)]
pub(crate) struct ArmedEdit<Address, Edit> {
    /// The addresses that it matches: one for each of the [`labels_with_same_name`].
    pub(crate) addresses: Vec<Address>,
    /// The target is the nth match from now on, counted from 1. With `None`, every match is a target.
    pub(crate) nth: Option<u32>,
    pub(crate) edit: Edit,
}

impl<Address: PartialEq, Edit> ArmedEdit<Address, Edit> {
    /// Counts a message or timer, and returns whether it is a target.
    pub(crate) fn hits(&mut self, address: &Address) -> bool {
        if !self.addresses.contains(address) || self.is_spent() {
            return false;
        }
        self.nth = self.nth.map(|nth| nth - 1);
        matches!(self.nth, None | Some(0))
    }

    pub(crate) fn is_spent(&self) -> bool {
        self.nth == Some(0)
    }

    /// Whether both apply to every match of the same address. The later one then replaces the earlier one.
    pub(crate) fn replaces(&self, earlier: &Self) -> bool {
        self.nth.is_none() && earlier.nth.is_none() && self.addresses == earlier.addresses
    }
}

/// The combined effect of all edits that hit one message.
#[derive(Clone, Copy, Default)]
pub(crate) struct CombinedEdit {
    pub(crate) delay: Span,
    pub(crate) is_dropped: bool,
    pub(crate) copies: u32,
}

/// The armed edits, in the order of their actions.
#[derive(Clone, Default)]
pub(crate) struct Edits {
    pub(crate) messages: Vec<ArmedEdit<Messages, MessageEdit>>,
    pub(crate) timers: Vec<ArmedEdit<Timers, Span>>,
}

impl Edits {
    /// Counts a message that is being sent, and returns the edits that apply to it.
    pub(crate) fn for_message(&mut self, address: Messages) -> CombinedEdit {
        let mut combined = CombinedEdit::default();
        self.messages.retain_mut(|armed| {
            if armed.hits(&address) {
                match armed.edit {
                    MessageEdit::Delay(delay) => combined.delay = combined.delay + delay,
                    MessageEdit::Drop => combined.is_dropped = true,
                    MessageEdit::Duplicate => combined.copies += 1,
                }
            }
            !armed.is_spent()
        });
        combined
    }

    /// Counts a timer that is being set, and returns its duration. Of several edits, the last one wins.
    pub(crate) fn timeout(&mut self, address: Timers, drawn: Span) -> Span {
        let mut after = drawn;
        self.timers.retain_mut(|armed| {
            if armed.hits(&address) {
                after = armed.edit;
            }
            !armed.is_spent()
        });
        after
    }
}
