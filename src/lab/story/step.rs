//! One line of “What happened”.

use netsplit_sim::ids::{Endpoint, EventId};
use netsplit_sim::time::Time;

use crate::run::Run;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Step {
    /// From 1. Steps are only appended, so it never changes.
    pub number: usize,
    pub at: Time,
    /// `None` for the last line, if that describes the state at the playhead.
    pub event: Option<EventId>,
    /// With the markup of [`crate::page::emphasis`].
    pub text: String,
    /// The value of `data-flag`, for a change or a takeover.
    pub flag: Option<String>,
    pub is_fault: bool,
    /// The map puts the step's number here.
    pub(crate) place: Option<Endpoint>,
}

impl Step {
    pub(crate) fn new(run: &Run, event: EventId, text: String) -> Self {
        Self { at: run.time_of(event), event: Some(event), text, ..Self::default() }
    }

    pub(crate) fn now(run: &Run, text: String) -> Self {
        Self { at: run.session.now(), text, ..Self::default() }
    }

    pub(super) fn on(self, place: impl Into<Endpoint>) -> Self {
        Self { place: Some(place.into()), ..self }
    }
}
