//! Hinted handoff: a fallback node or the coordinator stores writes for an unresponsive replica, the hint's owner,
//! and delivers them when the owner is back.

use netsplit_sim::time::Time;

use super::content::Content;
use super::{Flaw, Message, Note, Quorum, Timer};
use crate::parts::flow::{BATCH, Backoff, PROBE, Receipts, Resend, is_congested};
use crate::prelude::*;

/// How long a node first waits before it sends hints to their owner.
const FIRST_WAIT: Span = Span::from_ms(100);
/// The wait after an attempt. It doubles while the owner is silent.
const RETRY: Span = Span::from_ms(200);

/// The delivery of one owner's hints. They are sent in the order of their keys.
#[derive(Clone, Copy, Default)]
pub(super) struct Handoff {
    receipts: Receipts,
    backoff: Backoff<0, 3>,
}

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
            self.handoffs.insert(owner, Handoff::default());
            context.set_timer(FIRST_WAIT, Timer::Handoff(owner));
        }
    }

    /// Sends the owner more of its hints. Each hint is kept until the owner acknowledges it.
    pub(super) fn hand_over(&mut self, owner: NodeId, context: &mut Context<'_, Self>) {
        if self.hints_for(owner).next().is_none() {
            self.handoffs.remove(&owner);
            return;
        }
        let handoff = self.handoffs.or_default(owner);
        let (resend, wait) =
            (handoff.receipts.next_resend(owner, RETRY, context), handoff.backoff.next_wait(RETRY));
        match resend {
            Resend::Nothing => {}
            Resend::Probe => self.send_hints(owner, PROBE, context),
            Resend::Below(_) => self.send_hints(owner, BATCH, context),
        }
        context.set_timer(wait, Timer::Handoff(owner));
    }

    fn hints_for(&self, owner: NodeId) -> impl Iterator<Item = (Key, &Content)> {
        let hints = self.disk.hints.as_map().range((owner, Key(0))..=(owner, Key(u32::MAX)));
        hints.map(|(&(_, key), hint)| (key, &hint.content))
    }

    fn send_hints(&mut self, owner: NodeId, most: usize, context: &mut Context<'_, Self>) {
        let batch: Vec<(Key, Content)> =
            self.hints_for(owner).take(most).map(|(key, content)| (key, content.clone())).collect();
        for (key, content) in batch {
            self.handoffs.or_default(owner).receipts.record(key.0.into(), u64::MAX);
            context.send(owner, Message::Handoff(key, content));
            if self.rules.flaw == Flaw::ForgetsHintsEarly {
                self.forget_hint(owner, key, context);
            }
        }
    }

    /// Deletes a hint that its owner has acknowledged, unless another write has changed the hint since it was
    /// sent. The last acknowledgement of a batch releases the next batch.
    pub(super) fn taken(&mut self, owner: NodeId, key: Key, digest: u64, context: &mut Context<'_, Self>) {
        let Some(handoff) = self.handoffs.get_mut(&owner) else { return };
        handoff.backoff = Backoff::default();
        let ends_batch = handoff.receipts.acknowledge(key.0.into());
        if self.disk.hints.get(&(owner, key)).is_some_and(|hint| hint.content.digest(key) == digest) {
            // No sync is needed, because a hint that reappears after a crash is simply delivered again.
            self.forget_hint(owner, key, context);
            context.note(Note::HintDelivered);
            if ends_batch && !is_congested(owner, RETRY, context) {
                self.send_hints(owner, BATCH, context);
            }
        }
    }

    fn forget_hint(&mut self, owner: NodeId, key: Key, context: &mut Context<'_, Self>) {
        if let Some(hint) = self.disk.hints.remove(&(owner, key)) {
            hint.content.cells().for_each(|cell| context.gives_up(cell.op));
        }
    }
}
