//! Finds the message that brings a write to each replica. That can be long after the write's response, so this reads only
//! the new events in each frame.

use netsplit_sim::history::Operation;
use netsplit_sim::ids::{Endpoint, EventId, MessageId, OpId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind};

use super::route::is_replication;
use crate::state::run::Run;
use crate::state::run::values::Values;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    InFlight,
    Arrived,
    Lost,
}

#[derive(Clone, Copy)]
pub(super) struct Transfer {
    pub(super) message: MessageId,
    pub(super) from: Endpoint,
    pub(super) to: Endpoint,
    pub(super) stage: Stage,
    /// When it was sent, or when it arrived.
    pub(super) at: Time,
}

#[derive(Default)]
pub(crate) struct Spread {
    pub(super) write: Option<OpId>,
    /// The length of the trace that has been read.
    seen: usize,
    pub(super) transfers: Vec<Transfer>,
}

impl Spread {
    pub(crate) fn follow(&mut self, run: &Run, values: &Values, write: Option<&Operation>) {
        let cluster = run.session.cluster();
        let Some(write) = write else { return *self = Self::default() };
        if self.write != Some(write.id) || self.seen > cluster.trace().len() {
            *self = Self { write: Some(write.id), seen: write.invoked_event.index(), transfers: Vec::new() };
        }
        let applied_at = |end: Endpoint| values.history.write(write.id)?.applied_at(end.node()?);
        for (id, event) in cluster.trace().numbered(self.seen) {
            match event.kind {
                EventKind::Sent { message, from, to, label }
                    if cluster.activity().carried_by(message).any(|op| op == write.id)
                        && is_replication(run, label)
                        && !self.has_reached(to)
                        && applied_at(to).is_none_or(|applied| applied > id) =>
                {
                    self.transfers.retain(|one| (one.from, one.to, one.stage) != (from, to, Stage::Lost));
                    self.transfers.push(Transfer { message, from, to, stage: Stage::InFlight, at: event.at });
                }
                EventKind::Delivered { message, from, to, .. }
                    if self.transfers.iter().any(|one| one.message == message) =>
                {
                    self.arrive(message, from, to, event.at);
                }
                EventKind::Dropped { message, .. } => {
                    let lost = self
                        .transfers
                        .iter_mut()
                        .filter(|one| (one.message, one.stage) == (message, Stage::InFlight));
                    lost.for_each(|one| one.stage = Stage::Lost);
                }
                // A snapshot or a read repair doesn't name the writes in it.
                EventKind::Visible { node, op, .. } if op == write.id && !self.has_reached(node.into()) => {
                    if let Some(EventKind::Delivered { message, from, to, .. }) =
                        cluster.trace().get(event.cause.index()).map(|cause| cause.kind)
                        && applied_at(from).is_some_and(|applied| applied < id)
                    {
                        self.arrive(message, from, to, event.at);
                    }
                }
                _ => {}
            }
        }
        self.seen = cluster.trace().len();
    }

    /// Forgets the messages that have arrived.
    pub(crate) fn keep_missing(&mut self) {
        self.transfers.retain(|one| one.stage != Stage::Arrived);
    }

    /// The message that gave a node its value of a write, if the node handled one at this event.
    pub(crate) fn of_delivery(run: &Run, write: Option<OpId>, handled: EventId) -> Self {
        let mut spread = Self { write, ..Self::default() };
        if let Some(&Event { at, kind: EventKind::Delivered { message, from, to, .. }, .. }) =
            run.session.cluster().trace().get(handled.index())
        {
            spread.arrive(message, from, to, at);
        }
        spread
    }

    fn has_reached(&self, node: Endpoint) -> bool {
        self.transfers.iter().any(|one| one.from == node || (one.to, one.stage) == (node, Stage::Arrived))
    }

    fn arrive(&mut self, message: MessageId, from: Endpoint, to: Endpoint, at: Time) {
        self.transfers.retain(|one| one.to != to);
        self.transfers.push(Transfer { message, from, to, stage: Stage::Arrived, at });
    }
}
