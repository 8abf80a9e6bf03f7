//! Describes a request's trace in English, for the lab and the command line.

use netsplit_protocols::sharded::Routing;
use netsplit_sim::history::{History, Outcome};
use netsplit_sim::protocol::About;
use netsplit_sim::trace::RESPONSE;

use super::{Fate, Hop, HopRole, Loss, Part, PartKind, RequestTrace, texts};
use crate::describe::{self, Names};

/// The names that the descriptions need.
#[derive(Clone, Copy)]
pub struct Words<'a> {
    pub names: &'a Names,
    pub about: &'a About,
    pub history: &'a History,
}

impl Words<'_> {
    /// A short label, such as `n1 to n2` or `disk at n2`.
    pub fn part(&self, trace: &RequestTrace, part: &Part) -> String {
        let place = self.names.endpoint(part.place);
        match part.kind {
            PartKind::Network(index) => self.hop(&trace.hops[index]),
            PartKind::Queue => texts::queue(place),
            PartKind::Paused => texts::paused(place),
            PartKind::Processing => texts::processing(place),
            PartKind::Disk => texts::disk(place),
            PartKind::Timer { node, label } => match Routing::of_timer(label, self.about) {
                Some(Routing::Linger) => texts::batch(self.names.node(node)),
                Some(Routing::Deadline) => texts::deadline(self.names.node(node)),
                _ => texts::timer(describe::timer_kind(label, self.about), self.names.node(node)),
            },
            PartKind::Behind(op) => self.history.operations.get(op.index()).map_or_else(
                || texts::waiting(place),
                |other| texts::behind(self.names.client(other.client), other.call.kind().name(), place),
            ),
            PartKind::Waiting => texts::waiting(place),
            PartKind::Batch => texts::batch(place),
            PartKind::Retry => texts::retry(place),
            PartKind::NoResponse => texts::NO_RESPONSE.to_owned(),
        }
    }

    pub fn hop(&self, hop: &Hop) -> String {
        texts::hop(self.names.endpoint(hop.from), self.names.endpoint(hop.to))
    }

    /// A message's name. A protocol's messages keep the names from its paper, and those of the routing get plain words.
    pub fn message(&self, trace: &RequestTrace, hop: &Hop) -> &'static str {
        if trace.is_redirect(hop) { texts::REDIRECT } else { self.kind(hop.label) }
    }

    fn kind(&self, label: u8) -> &'static str {
        match Routing::of_message(label, self.about) {
            Some(Routing::Forward) => texts::FORWARDED_REQUEST,
            Some(Routing::Bounce) => texts::RETURNED_REQUEST,
            Some(Routing::QueryPart) => texts::SUBQUERY,
            Some(Routing::PartDone) => texts::SHARDS_RESULT,
            Some(Routing::Batch) => texts::BATCH,
            _ => describe::message_kind(label, self.about),
        }
    }

    /// A sentence that names a lost message, and why it was lost.
    pub fn loss(&self, loss: &Loss) -> String {
        let (from, to) = (self.names.endpoint(loss.from), self.names.endpoint(loss.to));
        texts::lost(self.kind(loss.label), from, to, describe::drop_cause(loss.why))
    }

    /// Sentences that say where an unsuccessful request stopped, and which messages didn't arrive. Empty if it succeeded.
    pub fn stop(&self, trace: &RequestTrace) -> Vec<String> {
        let Some(stop) = &trace.stop else { return Vec::new() };
        let place = self.names.endpoint(stop.place);
        let responses = || trace.hops.iter().filter(|hop| hop.label == RESPONSE && hop.from == stop.place);
        let has_responded =
            responses().any(|hop| !matches!(hop.fate, Fate::Handled { at, .. } if at <= trace.end));
        let is_error = trace.operation.outcome != Outcome::Pending
            && responses().any(|hop| {
                hop.role == HopRole::Critical
                    && matches!(hop.fate, Fate::Handled { at, .. } if at == trace.end)
            });
        let first = match (stop.place.node(), trace.is_pending()) {
            (None, _) if trace.operation.node.is_none() => texts::never_sent(place),
            (None, _) if trace.critical_hops().next().is_some() => texts::too_few_responses(place),
            (None, true) => texts::NO_NODE_YET.to_owned(),
            (None, false) => texts::REACHED_NO_NODE.to_owned(),
            _ if is_error && trace.operation.query.is_some() => texts::incomplete(place),
            _ if is_error => texts::failed_at(place),
            (_, true) if has_responded => texts::responding(place),
            (_, false) if has_responded => texts::responded(place),
            _ if stop.crashed.is_some() => texts::crashed(place),
            (_, true) => texts::waits_at(place),
            (_, false) => texts::stopped(place),
        };
        let mut sentences = vec![first];
        let pause = trace.parts.iter().find(|part| part.kind == PartKind::Paused);
        sentences.extend(pause.map(|part| texts::was_paused(self.names.endpoint(part.place))));
        sentences.extend(stop.lost.iter().map(|loss| self.loss(loss)));
        sentences.extend(trace.hops.iter().find_map(|hop| self.unfinished(trace, hop)));
        if stop.lost.is_empty() {
            sentences.extend(stop.lost_nearby.iter().map(|loss| {
                let (from, to) = (self.names.endpoint(loss.from), self.names.endpoint(loss.to));
                let kind = self.kind(loss.label);
                texts::lost_nearby(kind, from, to, describe::drop_cause(loss.why))
            }));
        }
        sentences
    }

    /// A sentence about a hop that hadn't been handled when its request ended.
    fn unfinished(&self, trace: &RequestTrace, hop: &Hop) -> Option<String> {
        let (from, to) = (self.names.endpoint(hop.from), self.names.endpoint(hop.to));
        let kind = self.kind(hop.label);
        match hop.fate {
            Fate::Handled { at, .. } | Fate::Lost { at, .. } if at <= trace.end => None,
            Fate::Queued { arrived } | Fate::Handled { arrived, .. } if arrived <= trace.end => {
                Some(texts::queued(kind, from, to))
            }
            _ => Some(texts::in_flight(kind, from, to)),
        }
    }
}
