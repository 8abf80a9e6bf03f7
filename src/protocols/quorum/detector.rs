//! The coordinator's failure detector. Like Dynamo's (section 4.8.3), it is local: a replica counts as down if it hasn't
//! responded for a whole timeout since it was asked, and as up again with its next response.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::time::Time;

use super::levels::Level;
use super::{Message, Quorum};
use crate::prelude::*;

/// After this many timeouts without asking a suspect, the coordinator no longer relies on its being down.
const MEMORY: u64 = 10;

/// A node that owes a response. The times are from the monotonic clock.
#[derive(Clone, Copy)]
pub(super) struct Silent {
    first_asked: Time,
    last_asked: Time,
}

#[watched]
impl Quorum {
    fn is_recent(&self, silent: Silent, now: Time) -> bool {
        now.since(silent.last_asked) < self.rules.timeout * MEMORY
    }

    pub(super) fn expect_response(&mut self, node: NodeId, context: &Context<'_, Self>) {
        if node != self.me {
            let now = context.monotonic_clock();
            let first_asked = self.silent.get(&node).map_or(now, |one| one.first_asked);
            self.silent.insert(node, Silent { first_asked, last_asked: now });
        }
    }

    /// A node's own request proves nothing, because it may be able to send but not to receive.
    pub(super) fn end_suspicion(&mut self, from: NodeId, message: &Message) {
        let is_response = matches!(
            message,
            Message::Stored(..) | Message::Fetched(..) | Message::Forwarded(..) | Message::Taken(..)
        );
        if is_response {
            self.silent.remove(&from);
        }
    }

    fn suspects(&self, context: &Context<'_, Self>) -> Nodes {
        let is_overdue = |one: Silent| context.monotonic_clock().since(one.first_asked) >= self.rules.timeout;
        self.silent.keys().copied().filter(|node| is_overdue(self.silent[node])).collect()
    }

    /// The same nodes, with the suspects last.
    pub(super) fn trusted_first(
        &self,
        nodes: impl Iterator<Item = NodeId>,
        context: &Context<'_, Self>,
    ) -> Vec<NodeId> {
        let suspects = self.suspects(context);
        let (doubtful, trusted): (Vec<NodeId>, Vec<NodeId>) =
            nodes.partition(|node| suspects.contains(*node));
        [trusted, doubtful].concat()
    }

    /// The replicas to ask for `level` in addition to `asked`. Suspects count only if there are too few others. But a suspect is
    /// also asked once per timeout, so that its recovery is noticed, and whenever its turn `needs_hint`.
    pub(super) fn next_replicas(
        &mut self,
        op: OpId,
        level: Level,
        key: Key,
        asked: Nodes,
        needs_hint: bool,
        context: &Context<'_, Self>,
    ) -> Vec<NodeId> {
        let now = context.monotonic_clock();
        let mut rest: Vec<NodeId> = self.list(key).filter(|node| !asked.contains(*node)).collect();
        self.sort_nearest_first(&mut rest);
        let (mut need, mut in_turn) = (self.need(level, key, asked), self.need(level, key, asked));
        let preferred = self.trusted_first(rest.iter().copied(), context).into_iter();
        let chosen: Nodes = preferred.filter(|node| need.takes(*node)).collect();
        let to_measure = self.pass_over(&rest, chosen, (level, key, asked), context);
        rest.retain(|&node| {
            let is_due =
                self.silent.get(&node).is_some_and(|one| now.since(one.last_asked) >= self.rules.timeout);
            in_turn.takes(node) && needs_hint || chosen.contains(node) || is_due || to_measure.contains(node)
        });
        for &node in &rest {
            self.expect_response(node, context);
            self.start_measuring(node, op, context);
        }
        rest
    }

    /// The fewest suspected replicas that fallback nodes have to stand in for, so that a sloppy quorum is possible. With more, they
    /// could outrun a replica that has the key, and make a read stale needlessly. For that reason, an old suspicion doesn't count either.
    pub(super) fn need_fallbacks(&self, level: Level, key: Key, context: &Context<'_, Self>) -> Nodes {
        let suspects = if self.rules.is_sloppy() { self.suspects(context) } else { Nodes::default() };
        if suspects.is_empty() {
            return suspects;
        }
        let is_recent = |node: &NodeId| self.is_recent(self.silent[node], context.monotonic_clock());
        let suspects: Nodes = suspects.iter().filter(is_recent).collect();
        let mut need =
            self.need(level, key, self.list(key).filter(|node| !suspects.contains(*node)).collect());
        self.list(key).filter(|node| suspects.contains(*node) && need.takes(*node)).collect()
    }
}
