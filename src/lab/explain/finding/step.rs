//! A step is one event of the trace, and the fact that it shows. [`lines`](super::lines) and [`reasons`](super::reasons) word it.

use std::rc::Rc;

use netsplit_protocols::profile::recovery::{Mechanism, NoteRole};
use netsplit_scenario::metrics::lost_writes::LostWrite;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{ClientId, Endpoint, EventId, Key, NodeId, OpId};
use netsplit_sim::observe::basis::Silence;
use netsplit_sim::observe::lost_writes::Overwrite;
use netsplit_sim::time::Time;

use super::focus::Focus;
use super::reasons::Reason;
use crate::explain::finding::campaigns::Round;
use crate::state::run::Run;
use crate::state::run::account::clients::Trouble;
use crate::state::run::account::pauses::Scope;
use crate::state::run::changes::Change;

/// A fact about a node is about [`Step::node`].
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Fact {
    Change(Change),
    /// The node gave up on its leader, or on waiting for one. A candidate that tries again hasn't timed out.
    TimedOut {
        /// `None` if it knew no leader.
        silence: Option<Silence>,
        /// Whether no other node's election timer has run out since the last takeover.
        is_first: bool,
    },
    /// With its round, if it was elected.
    TookOver(Option<Rc<Round>>),
    /// The node took over because of this action of the script, which has no step of its own.
    Promoted(EventId),
    /// These nodes took over the shards with these first keys.
    TookOverShards(Vec<NodeId>, Vec<Key>),
    FailedRound(Rc<Round>),
    Noted(NoteRole, Vec<NodeId>),
    CaughtUp(Arrival),
    /// This write ended these pauses.
    Resumed(OpId, Vec<Scope>),
    /// This request was the first of these clients' to succeed elsewhere. They all left the same node.
    Switched(OpId, Vec<Switch>),
    /// A request has ended, or is still waiting. Equal requests of one client in a row are one step.
    Request {
        op: OpId,
        times: usize,
        is_stale: bool,
    },
    /// The node acknowledged this write while a fault separated it from its successor as primary.
    AcknowledgedAlone(OpId, NodeId),
    /// Only these nodes, which are a minority, logged this write.
    ReachedOnly(OpId, Vec<NodeId>),
    /// This write was still on its way to the node when another request began.
    Lag(OpId),
    /// They have the same reason.
    Lost(Vec<LostWrite>),
    Overwritten(Overwrite),
    /// The node removed this uncommitted write from its log.
    Replaced(OpId),
    /// The node stored a write for this replica.
    Hint(NodeId),
    /// Something that only has words, such as a state or a setting.
    Told(String),
    /// The last line, which says why the cluster hasn't recovered by the playhead.
    Present(String, Option<Rc<Round>>),
}

/// A write that a node had missed has arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Arrival {
    pub(crate) mechanism: Mechanism,
    /// The sender, which is the node itself if it has repaired its own replica.
    pub(crate) from: NodeId,
    /// That write, if it is of the watched key.
    pub(crate) write: Option<OpId>,
    /// Otherwise, the event at which a fault last dropped a message to the node.
    pub(crate) dropped: Option<EventId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Switch {
    pub(crate) client: ClientId,
    pub(crate) old: NodeId,
    pub(crate) new: NodeId,
    /// See [`Basis::LeftNode`](netsplit_sim::observe::basis::Basis::LeftNode).
    pub(crate) failed: Option<OpId>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Step {
    /// From 1.
    pub number: usize,
    pub at: Time,
    /// `None` for a state.
    pub event: Option<EventId>,
    pub(crate) fact: Fact,
    pub is_fault: bool,
    /// Where its number appears on the map: between two endpoints, or at one that is named twice.
    pub(crate) place: Option<[Endpoint; 2]>,
    /// Its line in the list and in the chart, with the markup of [`crate::state::page::emphasis`].
    pub text: String,
    /// The value of `data-flag`, for a change or a takeover.
    pub flag: Option<String>,
    /// Empty unless the step is a finding's.
    pub detail: Detail,
}

/// The parts of a step that only the open stepper shows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Detail {
    /// Such as `+0.5 s`.
    pub time: String,
    /// The large words of the headline, and the rest of it.
    pub lead: String,
    pub reason: String,
    /// The value that `reason` words. `None` if the step has no reason, or shows the finding's or the headline's instead.
    pub(crate) why: Option<Reason>,
    /// Whether it is in the middle of a long list, which hides it until the stepper gets there.
    pub is_folded: bool,
    /// The problem of the step's request. Its client's card would otherwise describe the worst recent one.
    pub(crate) trouble: Option<Trouble>,
    pub(crate) focus: Option<Focus>,
}

impl Step {
    pub(crate) fn state(at: Time, fact: Fact) -> Self {
        let (text, detail) = Default::default();
        Self { number: 0, at, event: None, fact, is_fault: false, place: None, text, flag: None, detail }
    }

    pub(crate) fn new(run: &Run, event: EventId, fact: Fact) -> Self {
        Self { event: Some(event), ..Self::state(run.time_of(event), fact) }
    }

    pub(crate) fn of_change(run: &Run, change: Change, is_fault: bool) -> Option<Self> {
        Some(Self { is_fault, ..Self::new(run, run.event_of(change)?, Fact::Change(change)) })
    }

    /// It is at the response, or else at the playhead.
    pub(crate) fn of_request(run: &Run, request: &Operation, fact: Fact) -> Self {
        let event = request.returned.map(|_| request.returned_event);
        Self { event, ..Self::state(request.returned.unwrap_or(run.session.now()), fact) }.on(request.client)
    }

    /// It is at the moment when the first of them became known.
    pub(crate) fn of_losses(run: &Run, all: Vec<LostWrite>) -> Self {
        let first = all[0];
        let at = first.known_at(run.session.cluster());
        Self { event: Some(first.event), ..Self::state(at, Fact::Lost(all)) }.on(first.node)
    }

    pub(crate) fn on(self, place: impl Into<Endpoint>) -> Self {
        Self { place: Some([place.into(); 2]), ..self }
    }

    pub(crate) fn node(&self) -> Option<NodeId> {
        self.place?[1].node()
    }

    /// The request that ended at this step.
    pub(crate) fn request(&self) -> Option<OpId> {
        match self.fact {
            Fact::Request { op, .. }
            | Fact::Resumed(op, _)
            | Fact::Switched(op, _)
            | Fact::AcknowledgedAlone(op, _)
            | Fact::ReachedOnly(op, _) => Some(op),
            _ => None,
        }
    }

    pub(crate) fn round(&self) -> Option<&Round> {
        match &self.fact {
            Fact::TookOver(round) | Fact::Present(_, round) => round.as_deref(),
            Fact::FailedRound(round) => Some(round),
            _ => None,
        }
    }

    pub(crate) fn is_takeover(&self) -> bool {
        matches!(self.fact, Fact::TookOver(_) | Fact::Promoted(_) | Fact::TookOverShards(..))
    }

    /// Whether this step already tells the other one. A loss is the consequence of its event, so it is told separately.
    pub(crate) fn covers(&self, other: &Self) -> bool {
        match (&self.fact, &other.fact) {
            (Fact::Lost(all), Fact::Lost(some)) => some.iter().all(|one| all.contains(one)),
            (Fact::Lost(_), _) | (_, Fact::Lost(_)) => false,
            (Fact::Promoted(command), Fact::Change(_)) => Some(*command) == other.event,
            // The parts of a query end in one event.
            (Fact::Request { op, .. }, Fact::Request { op: other, .. }) => op == other,
            // Two runs side by side have events with the same numbers.
            (Fact::Told(own), Fact::Told(theirs)) => (own, self.at) == (theirs, other.at),
            (own, theirs) => self.event == other.event && (self.event.is_some() || own == theirs),
        }
    }
}

/// Sorts and numbers the steps. Of two steps about one event, it keeps the one that came first in the list.
pub(crate) fn in_order(mut steps: Vec<Step>) -> Vec<Step> {
    steps.put_in_order_by_key(|step| {
        (step.at, step.event.is_none(), step.event, matches!(step.fact, Fact::Lost(_) | Fact::Present(..)))
    });
    steps.dedup_by(|later, earlier| earlier.covers(later));
    (1..).zip(&mut steps).for_each(|(number, step)| step.number = number);
    steps
}
