//! Executes the effects that a handler requested. Most handlers request only one or two, so empty lists are
//! skipped early.

use std::mem::take;

use super::messages::{CLIENT_MESSAGE_BYTES, Payload};
use super::{Cluster, Observed, Timer};
use crate::action::Lie;
use crate::faults::edit::Timers;
use crate::frame::ReplicaView;
use crate::ids::{EventId, Key, MessageId, NodeId, OpId, Value, Version};
use crate::observe::activity::ActivityKind;
use crate::observe::milestone::{Milestone, Reached};
use crate::protocol::{Answer, Label, TimerId};
use crate::queue::Due;
use crate::time::Span;
use crate::trace::{EventKind, RESPONSE};

impl Cluster {
    /// Sets the handler's timers and records its notes immediately. The other effects wait for the disk if it
    /// requested a sync, or may have seen what an earlier handler hasn't flushed yet.
    pub(super) fn drain(&mut self, id: NodeId, cause: EventId) {
        self.set_timers(id, cause);
        if !self.effects.fates.names.is_empty() {
            self.ledger.names.extend(self.effects.fates.names.drain(..).map(|name| (name, ())));
        }
        if !(self.effects.notes.is_empty()
            && self.effects.reasons.is_empty()
            && self.effects.bases.is_empty())
        {
            self.take_notes(id, cause);
        }
        let (is_synced, node) = (take(&mut self.effects.synced), &mut self.state.nodes[id.index()]);
        if is_synced && node.fsync() > Span::ZERO || self.is_grouping && !node.held.is_empty() {
            node.held.push((cause, take(&mut self.effects)));
            if !self.is_grouping {
                self.flush(id);
            }
            return;
        }
        if is_synced {
            self.state.replicas.synced(id);
        }
        self.emit(id, cause);
    }

    fn set_timers(&mut self, id: NodeId, cause: EventId) {
        for &(mut after, TimerId { slot, generation }, label) in &self.effects.timers {
            if self.state.timers.len() <= slot as usize {
                self.state.timers.resize(slot as usize + 1, None);
            }
            // A timer that its own handler cancels never runs, so an edit doesn't count it.
            if !self.state.edits.timers.is_empty()
                && !self.effects.cancelled.contains(&TimerId { slot, generation })
            {
                after = self.state.edits.timeout(Timers { node: id, label }, after);
            }
            let (set_at, number) = (self.state.now, self.state.timers_set);
            self.state.timers_set = number.wrapping_add(1);
            let due = set_at + self.state.nodes[id.index()].clock.really(after);
            self.state.timers[slot as usize] =
                Some(Timer { node: id, label, generation, number, set_by: cause, set_at, due });
            self.state.queue.push(due, Due::Timer { slot, generation });
            if let Some(observed) = &mut self.observed {
                observed.push(Observed::Timer { node: id, id: TimerId { slot, generation }, label, due });
            }
        }
        for &timer in &self.effects.cancelled {
            if self.state.timer_slots.release(timer) {
                self.state.timers[timer.slot as usize] = None;
            }
        }
        self.effects.timers.clear();
        self.effects.cancelled.clear();
    }

    fn take_notes(&mut self, id: NodeId, cause: EventId) {
        // The notes get consecutive event ids, so a reason finds its note by the number of notes that
        // preceded it.
        let before = self.trace.len() as u32;
        for note in take(&mut self.effects.notes) {
            self.record(cause, EventKind::Noted { node: id, note });
        }
        let event = |notes: usize| if notes == 0 { cause } else { EventId(before + notes as u32 - 1) };
        self.reasons.extend(self.effects.reasons.drain(..).map(|(notes, reason)| (event(notes), reason)));
        self.bases.extend(self.effects.bases.drain(..).map(|(notes, basis)| (event(notes), basis)));
        if take(&mut self.effects.aborted_slow_join) {
            self.state.membership.last_slow_join = Some(EventId(before));
        }
    }

    pub(super) fn flush(&mut self, id: NodeId) {
        let now = self.state.now;
        let node = &mut self.state.nodes[id.index()];
        let takes = node.fsync();
        node.is_flushing = true;
        let occupies_worker = node.waits_for_disk();
        if occupies_worker {
            node.works(takes);
        }
        let due = Due::Flushed { node: id, incarnation: node.incarnation };
        self.state.queue.push(now + takes, due);
        self.note(id, ActivityKind::Flushing { occupies_worker });
    }

    pub(super) fn flushed(&mut self, id: NodeId, incarnation: u32) {
        let node = &mut self.state.nodes[id.index()];
        if node.incarnation != incarnation {
            return;
        }
        node.is_flushing = false;
        let held = take(&mut node.held);
        self.state.replicas.synced(id);
        self.touch(id);
        self.note(id, ActivityKind::Flushed);
        for (cause, effects) in held {
            self.effects = effects;
            self.emit(id, cause);
        }
        self.commit_group(id);
        self.finish(id);
        self.serve(id);
    }

    /// Handles the work that became ready during a flush, and starts one flush for all of it.
    fn commit_group(&mut self, id: NodeId) {
        self.is_grouping = true;
        while let Some(work) = self.state.nodes[id.index()].ready.pop_front() {
            self.handle(id, work);
        }
        self.is_grouping = false;
        if !self.state.nodes[id.index()].held.is_empty() {
            self.flush(id);
        }
    }

    /// Sends out the effects of a handler.
    fn emit(&mut self, id: NodeId, cause: EventId) {
        self.record_discarded_writes(id, cause);
        let lie = self.state.nodes[id.index()].lie;
        // A Byzantine node that immediately forgets its writes never makes them visible.
        if lie != Some(Lie::EmptyPromises) {
            for place in 0..self.effects.visible.len() {
                let (key, op) = self.effects.visible[place];
                self.record(cause, EventKind::Visible { node: id, op, key });
            }
        }
        self.effects.visible.clear();
        if !self.effects.replies.is_empty() {
            self.reply(id, cause, lie);
        }
        if !self.effects.milestones.is_empty() {
            let milestones = take(&mut self.effects.milestones);
            self.record_milestones(id, cause, milestones, self.effects.sends.len());
        }
        for place in 0..self.effects.sends.len() {
            let (to, content, mut label) = self.effects.sends[place];
            if self.state.is_absent(to) {
                self.state.replicas.discard(content);
                continue;
            }
            if let Some(value) = forged_value(lie, id, to.0) {
                label = self.state.replicas.forge(content, value);
            }
            self.send(cause, id.into(), to.into(), label, Payload::Peer(content));
        }
        self.effects.sends.clear();
        if !self.effects.tells.is_empty() {
            self.tell(id, cause, lie);
        }
    }

    /// Records the milestones of a handler, just before `sends` of its messages leave the node.
    pub(super) fn record_milestones(
        &mut self,
        node: NodeId,
        event: EventId,
        milestones: Vec<(usize, Milestone)>,
        sends: usize,
    ) {
        let received = match self.trace.get(event.index()).map(|event| event.kind) {
            Some(EventKind::Delivered { message, from, .. }) => from.node().map(|from| (from, message)),
            _ => None,
        };
        for (sent_before, milestone) in milestones {
            let next_message = MessageId(self.state.messages + sent_before.min(sends) as u32);
            self.milestones.push(Reached {
                milestone,
                node,
                at: self.state.now,
                event,
                received,
                next_message,
            });
        }
    }

    fn reply(&mut self, id: NodeId, cause: EventId, lie: Option<Lie>) {
        let mut replies = take(&mut self.effects.replies);
        for (request, mut answer, token) in replies.drain(..) {
            if let Some(value) = forged_value(lie, id, request.client.0) {
                self.forge(&mut answer, request.op, value);
            }
            if matches!(answer, Answer::Written(_) | Answer::Swapped(_)) {
                self.ledger.confirm(request.op, cause);
            }
            let version = answer.version().map(|version| (request.call.key(), version));
            let mut label = Label { version, ..Label::plain(RESPONSE, CLIENT_MESSAGE_BYTES).of(request.op) };
            let payload = if let Answer::Moved(to) = answer
                && self.state.clients[request.client.index()].setup.caches_map
                && let Some(map) = self.state.replicas.shard_map(id)
            {
                label.bytes += map.bytes();
                Payload::Moved(request.op, to, std::rc::Rc::clone(map))
            } else {
                Payload::Answer(request.op, answer, token)
            };
            self.send(cause, id.into(), request.client.into(), label, payload);
        }
        self.effects.replies = replies;
    }

    fn tell(&mut self, id: NodeId, cause: EventId, lie: Option<Lie>) {
        for (mut told, session) in take(&mut self.effects.tells) {
            if let Some(value) = forged_value(lie, id, told.client.0) {
                told.answers.iter_mut().for_each(|(op, answer)| self.forge(answer, *op, value));
            }
            let bytes = CLIENT_MESSAGE_BYTES + 24 * told.answers.len() as u32;
            let label = Label::plain(RESPONSE, bytes);
            self.send(cause, id.into(), told.client.into(), label, Payload::Told(told, session));
        }
    }

    /// Replaces every value in a Byzantine node's response.
    fn forge(&self, answer: &mut Answer, op: OpId, forged: Value) {
        match answer {
            Answer::Read(found) if forged == Value::FORGED_TOGETHER => {
                *found = Some((forged, self.forged_version(self.history.operations[op.index()].call.key())));
            }
            Answer::Read(Some((value, _))) => *value = forged,
            Answer::Values(several) => several.iter_mut().for_each(|(value, _)| *value = forged),
            _ => {}
        }
    }

    /// The version on which colluding nodes agree. An adversary is assumed to know every node's state, so this is the key's
    /// newest version anywhere, with the last node as its writer to win the tie.
    fn forged_version(&self, key: Key) -> Version {
        let (mut view, mut counter) = (ReplicaView::default(), 0);
        for id in (0..self.state.nodes.len() as u16).map(NodeId) {
            view.keys.clear();
            self.state.replicas.view(id, 0, &mut view);
            counter = view
                .keys
                .iter()
                .filter(|held| held.key == key)
                .fold(counter, |most, held| most.max(held.version.counter));
        }
        let last = (0..self.state.nodes.len() as u16).map(NodeId).rfind(|node| !self.state.is_absent(*node));
        Version { counter, node: last.unwrap_or(NodeId(0)) }
    }
}

/// The value that a Byzantine node sends to the node or client with this number, or `None` if it sends the true one.
fn forged_value(lie: Option<Lie>, liar: NodeId, receiver: u16) -> Option<Value> {
    match lie? {
        Lie::WrongValues => Some(Value::forged(liar)),
        Lie::TwoFaced => receiver.is_multiple_of(2).then(|| Value::forged(liar)),
        Lie::Colluding => Some(Value::FORGED_TOGETHER),
        Lie::EmptyPromises => None,
    }
}
