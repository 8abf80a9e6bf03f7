//! Collects the details that a space-time diagram needs and the trace leaves out: what messages say, and when timers are
//! set. It is switched on in a copy of a run, so other runs don't pay for it.

use super::Cluster;
use super::messages::{Payload, Stage};
use crate::frame::{ReplicaView, Status};
use crate::ids::{Key, MessageId, NodeId, OpId};
use crate::observe::caption::{Caption, Lane, Topic};
use crate::observe::stamp::Stamp;
use crate::protocol::{Answer, TimerId};
use crate::time::Time;

#[derive(Clone, Debug, PartialEq)]
pub enum Observed {
    Message {
        message: MessageId,
        op: Option<OpId>,
        /// The caption of a message between nodes, or of a request with a token, if the protocol provides one.
        caption: Option<Caption>,
        /// The content of a response to a client.
        answer: Option<Answer>,
    },
    Timer {
        node: NodeId,
        id: TimerId,
        /// An index into [`crate::protocol::About::timers`].
        label: u8,
        due: Time,
    },
}

impl Cluster {
    /// Returns the messages and timers since the last call. The first call starts the observation.
    pub fn take_observed(&mut self) -> Vec<Observed> {
        self.observed.replace(Vec::new()).unwrap_or_default()
    }

    #[cold]
    pub(super) fn observe_message(&mut self, message: MessageId, op: Option<OpId>, payload: &Payload) {
        let (caption, answer) = match payload {
            Payload::Peer(slot) => (self.state.replicas.caption(*slot), None),
            Payload::Request(request, Some(token)) => {
                (self.state.replicas.request_caption(request.call, token), None)
            }
            Payload::Answer(_, answer, _) => (None, Some(answer.clone())),
            Payload::Moved(_, node, _) => (None, Some(Answer::Moved(*node))),
            Payload::Check(_) => (Some(Caption::word(Topic::Routine, "health check")), None),
            _ => (None, None),
        };
        if let Some(observed) = &mut self.observed {
            observed.push(Observed::Message { message, op, caption, answer });
        }
    }

    /// When each copy of a message that is in flight will arrive.
    pub fn arrivals(&self, message: MessageId) -> impl Iterator<Item = Time> {
        let flights = self.state.flights.iter();
        flights
            .filter(move |flight| flight.message == message && flight.stage != Stage::Free)
            .map(|flight| flight.arrives)
    }

    /// A node's status, and a stamp that changes whenever its replica may have changed.
    pub fn status(&self, node: NodeId) -> (Status, Stamp) {
        let node = &self.state.nodes[node.index()];
        (node.status(), node.stamp)
    }

    /// One node's part of a [`crate::frame::Frame`].
    pub fn view(&self, node: NodeId) -> ReplicaView {
        let mut view = ReplicaView::default();
        self.state.replicas.view(node, 0, &mut view);
        self.state.leave_out_absent(node, &mut view);
        view
    }

    pub fn lane(&self, node: NodeId, key: Key) -> Lane {
        self.state.replicas.lane(node, key)
    }
}
