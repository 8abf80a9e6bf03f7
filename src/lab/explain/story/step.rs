//! One line of “What happened”.

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_sim::ids::{Endpoint, EventId, NodeId, OpId};
use netsplit_sim::time::{Span, Time};

use crate::state::run::Run;

/// What the stepper needs to give a step's reason.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Kind {
    #[default]
    Other,
    /// With the index of its step in the script.
    Change(usize),
    /// With the latest leader, and how long the node hasn't heard from it, if that is known.
    TimedOut(NodeId, Option<Span>),
    /// With the index for [`Story::round`](super::Story::round), if the node was elected.
    TookOver(Option<usize>),
    FailedRound(usize),
    Noted(NoteRole),
    CaughtUp,
    Resumed,
    /// With the node that the clients have left, if it is the same for all.
    Switched(Option<NodeId>),
    /// With the first of the writes, and how many its node has lost.
    Lost(OpId, usize),
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// From 1. Steps are only appended, so it never changes.
    pub number: usize,
    pub at: Time,
    /// `None` for the last line, if that describes the state at the playhead.
    pub event: Option<EventId>,
    /// With the markup of [`crate::state::page::emphasis`].
    pub text: String,
    /// The value of `data-flag`, for a change or a takeover.
    pub flag: Option<String>,
    pub is_fault: bool,
    /// The map puts the step's number here.
    pub(crate) place: Option<Endpoint>,
    pub(crate) kind: Kind,
}

impl Step {
    pub(crate) fn new(run: &Run, event: EventId, text: String) -> Self {
        Self { at: run.time_of(event), event: Some(event), text, ..Self::default() }
    }

    pub(crate) fn now(run: &Run, text: String) -> Self {
        Self { at: run.session.now(), text, ..Self::default() }
    }

    pub(super) fn of(self, kind: Kind) -> Self {
        Self { kind, ..self }
    }

    pub(super) fn on(self, place: impl Into<Endpoint>) -> Self {
        Self { place: Some(place.into()), ..self }
    }
}
