//! One line of “What happened”, and the choice of the lines that are shown.

use std::cmp::Reverse;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Endpoint, EventId};
use netsplit_sim::time::Time;

use crate::run::Run;

pub(super) const MOST_STEPS: usize = 5;

/// The most important comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rank {
    /// The first fault, and the state at the playhead.
    Frame,
    /// A takeover, a repair or a loss.
    Recovery,
    LaterFault,
    /// The user's own request for the watched key.
    Request,
    Heal,
    Service,
    Detection,
    Client,
    Other,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub at: Time,
    /// `None` for the last step, if that describes the state at the playhead.
    pub event: Option<EventId>,
    /// With the markup of [`crate::page::emphasis`].
    pub text: String,
    /// The value of `data-flag`, for a change or a takeover.
    pub flag: Option<String>,
    pub is_fault: bool,
    /// The map puts the step's number here.
    pub(crate) place: Option<Endpoint>,
    pub(crate) rank: Rank,
}

impl Step {
    pub(crate) fn new(run: &Run, event: EventId, rank: Rank, text: String) -> Self {
        Self {
            at: run.time_of(event),
            event: Some(event),
            text,
            flag: None,
            is_fault: false,
            place: None,
            rank,
        }
    }

    pub(crate) fn now(run: &Run, text: String) -> Self {
        Self {
            at: run.session.now(),
            event: None,
            text,
            flag: None,
            is_fault: false,
            place: None,
            rank: Rank::Frame,
        }
    }

    pub(super) fn on(self, place: impl Into<Endpoint>) -> Self {
        Self { place: Some(place.into()), ..self }
    }
}

/// Keeps the most important steps, in the order of time. Among equals, the later one stays.
pub(super) fn select(mut steps: Vec<Step>) -> Vec<Step> {
    let position = |step: &Step| (step.at, step.event.unwrap_or(EventId(u32::MAX)));
    steps.put_in_order_by_key(|step| (step.rank, Reverse(position(step))));
    steps.truncate(MOST_STEPS);
    steps.put_in_order_by_key(position);
    steps
}
