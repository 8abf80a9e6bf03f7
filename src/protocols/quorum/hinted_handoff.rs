//! Hinted handoff: a fallback node or the coordinator stores writes for an unresponsive replica, the hint's owner,
//! and delivers them when the owner is back.

use netsplit_sim::time::Time;

use super::content::Content;
use super::{Flaw, Message, Note, Quorum, Timer};
use crate::prelude::*;

/// How long a node first waits before it sends hints to their owner. The delay doubles after each
/// attempt, and is reset by an acknowledgement.
const MIN_RETRY_DELAY: Span = Span::from_ms(100);
const MAX_RETRY_DELAY: Span = Span::from_ms(1_600);
/// The most hints that are sent in one attempt.
const BATCH: usize = 64;

#[derive(Clone, Debug, Hash)]
pub(super) struct Hint {
    pub(super) content: Content,
    /// When the hint's first write arrived, by this node's clock.
    pub(super) since: Time,
}

#[watched]
impl Quorum {
    /// Stores a write as a hint for `owner`, separately from this node's own copies.
    pub(super) fn keep_hint(
        &mut self,
        owner: NodeId,
        key: Key,
        content: &Content,
        context: &mut Context<'_, Self>,
    ) {
        let held = self.disk.hints.get(&(owner, key));
        let since = held.map_or(context.clock(), |hint| hint.since);
        let content = self.merge(held.map(|hint| &hint.content), content);
        self.disk.hints.insert((owner, key), Hint { content, since });
        self.sync(context);
        context.note(Note::HintStored);
        self.schedule_handoff(owner, context);
    }

    pub(super) fn schedule_handoffs(&mut self, context: &mut Context<'_, Self>) {
        let mut owners: Vec<NodeId> = self.disk.hints.as_map().keys().map(|&(owner, _)| owner).collect();
        owners.dedup();
        for owner in owners {
            self.schedule_handoff(owner, context);
        }
    }

    fn schedule_handoff(&mut self, owner: NodeId, context: &mut Context<'_, Self>) {
        if !self.handoffs.contains_key(&owner) {
            self.handoffs.insert(owner, MIN_RETRY_DELAY);
            context.set_timer(MIN_RETRY_DELAY, Timer::Handoff(owner));
        }
    }

    /// Sends the owner a batch of its hints. Each hint is kept until the owner acknowledges it.
    pub(super) fn hand_over(&mut self, owner: NodeId, context: &mut Context<'_, Self>) {
        let of_owner = self.disk.hints.as_map().range((owner, Key(0))..=(owner, Key(u32::MAX)));
        let batch: Vec<(Key, Content)> =
            of_owner.take(BATCH).map(|(&(_, key), hint)| (key, hint.content.clone())).collect();
        if batch.is_empty() {
            self.handoffs.remove(&owner);
            return;
        }
        for (key, content) in batch {
            context.send(owner, Message::Handoff(key, content));
            if self.rules.flaw == Flaw::ForgetsHintsEarly {
                self.forget_hint(owner, key, context);
            }
        }
        let wait = self.handoffs.or_insert_with(owner, || MIN_RETRY_DELAY);
        *wait = (*wait * 2).min(MAX_RETRY_DELAY);
        context.set_timer(*wait, Timer::Handoff(owner));
    }

    /// Deletes a hint that its owner has acknowledged, unless another write has changed the hint since it was
    /// sent.
    pub(super) fn taken(&mut self, owner: NodeId, key: Key, digest: u64, context: &mut Context<'_, Self>) {
        if let Some(wait) = self.handoffs.get_mut(&owner) {
            *wait = MIN_RETRY_DELAY;
        }
        if self.disk.hints.get(&(owner, key)).is_some_and(|hint| hint.content.digest(key) == digest) {
            // No sync is needed, because a hint that reappears after a crash is simply delivered again.
            self.forget_hint(owner, key, context);
            context.note(Note::HintDelivered);
        }
    }

    fn forget_hint(&mut self, owner: NodeId, key: Key, context: &mut Context<'_, Self>) {
        if let Some(hint) = self.disk.hints.remove(&(owner, key)) {
            hint.content.cells().for_each(|cell| context.gives_up(cell.op));
        }
    }
}
