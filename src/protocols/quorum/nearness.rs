//! Finds the nearest replicas, for a coordinator that asks only R or W of them. Like Cassandra's snitches (*Snitch*, in its
//! documentation), it starts with its own site, and then goes by the response times that it measures.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::time::Time;

use super::levels::Level;
use super::{Message, Quorum};
use crate::prelude::*;

/// Replicas that differ by less count as equally near, so that the ring still spreads the load within a site.
const RESOLUTION: Span = Span::from_ms(1);
/// A replica that this many requests have passed over is measured again, in case it has become faster.
const PASSES: u32 = 50;

/// The times are from the monotonic clock.
#[derive(Clone, Copy, Default)]
pub(super) struct Distance {
    round_trip: Option<Span>,
    /// The one request that is being timed.
    timed: Option<OpId>,
    timed_at: Time,
    passes: u32,
}

#[watched]
impl Quorum {
    /// A replica that hasn't been measured comes as early as its site allows, so that each one is tried.
    pub(super) fn sort_nearest_first(&self, replicas: &mut [NodeId]) {
        if !self.rules.reads_minimum() {
            return;
        }
        let is_remote = |node: NodeId| self.regions.of(node) != self.regions.of(self.me);
        let measured = |node: NodeId| self.distances.get(&node).and_then(|distance| distance.round_trip);
        let local = replicas.iter().filter(|node| !is_remote(**node)).filter_map(|node| measured(*node));
        let other_site = local.max().unwrap_or_default().min(self.rules.silence);
        replicas.put_in_order_by_key(|&node| {
            let round_trip = measured(node).unwrap_or(if is_remote(node) { other_site } else { Span::ZERO });
            (round_trip.0 / RESOLUTION.0, is_remote(node))
        });
    }

    /// Counts a pass for each replica that could have served but wasn't `chosen`, and returns those to measure again.
    pub(super) fn pass_over(
        &mut self,
        replicas: &[NodeId],
        chosen: Nodes,
        (level, key, asked): (Level, Key, Nodes),
        context: &Context<'_, Self>,
    ) -> Nodes {
        let mut due = Nodes::default();
        for &node in replicas.iter().filter(|node| !chosen.contains(**node)) {
            let Some(mut distance) = self.distances.get(&node).copied() else { continue };
            if self.rules.reads_minimum() && self.need(level, key, asked).takes(node) {
                distance.passes = distance.passes.saturating_add(1);
                self.distances.insert(node, distance);
                if distance.passes >= PASSES && self.is_timing_over(distance, context) {
                    due.insert(node);
                }
            }
        }
        due
    }

    fn is_timing_over(&self, distance: Distance, context: &Context<'_, Self>) -> bool {
        context.monotonic_clock().since(distance.timed_at) >= self.rules.timeout
    }

    pub(super) fn start_measuring(&mut self, node: NodeId, op: OpId, context: &Context<'_, Self>) {
        if !self.rules.reads_minimum() {
            return;
        }
        let mut distance = self.distances.get(&node).copied().unwrap_or_default();
        if distance.timed.is_some() && self.is_timing_over(distance, context) {
            // Otherwise a replica that always needs longer than the timeout would never get a measurement.
            distance.add(self.rules.timeout);
        }
        if distance.timed.is_none() {
            (distance.timed, distance.timed_at) = (Some(op), context.monotonic_clock());
        }
        self.distances.insert(node, Distance { passes: 0, ..distance });
    }

    pub(super) fn measure(&mut self, from: NodeId, message: &Message, context: &Context<'_, Self>) {
        if let Message::Stored(op, _) | Message::Fetched(op, _) | Message::Forwarded(op, ..) = message
            && let Some(distance) = self.distances.get_mut(&from).filter(|one| one.timed == Some(*op))
        {
            distance.add(context.monotonic_clock().since(distance.timed_at));
        }
    }
}

#[watched]
impl Distance {
    /// A fast response proves that the replica is near, but one slow response may be chance.
    fn add(&mut self, sample: Span) {
        let smoothed = self.round_trip.map_or(sample, |before| Span((3 * before.0 + sample.0) / 4));
        (self.round_trip, self.timed) = (Some(smoothed.min(sample)), None);
    }
}
