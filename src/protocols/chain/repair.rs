//! Repairing the chain (section 3 of the paper). The controller is the paper's master: it decides the chain of each epoch
//! ([`crate::supervision`]).
//!
//! Every node has a prefix of its predecessor's writes, so taking nodes out loses no write that the tail has acknowledged:
//!
//! - **The head fails.** Its successor becomes the head. Writes that only the old head had are dropped, and their clients retry.
//! - **A middle node fails.** Its predecessor sends its unacknowledged writes to its new successor.
//! - **The tail fails.** Its predecessor becomes the tail, and responds to the writes that were waiting for the old one.
//! - **A node returns.** It joins after the tail, and replaces its own data with a copy of the tail's.
//!
//! The paper assumes that a node which the master removes has stopped. Here it may only be cut off, so there are two more rules.
//! A node ignores updates and acknowledgements from other epochs. And a read passes through the whole chain, so that a removed
//! tail can't answer it: a newer chain completes nothing until one of the old members has begun the new epoch.
//!
//! Unlike in the paper, requests wait while a joining node copies the data.

use netsplit_sim::durable::Durable;

use super::message::State;
use super::{Chain, Message, Note, Repair};
use crate::parts::flow::{Window, is_congested};
use crate::prelude::*;

/// The most requests that a node holds. Further ones are dropped, and their clients time out.
const MAX_HELD: usize = 256;

#[watched]
impl Chain {
    pub(super) fn is_joining(&self) -> bool {
        self.membership.is_joining && self.me == self.tail()
    }

    /// A copy from an earlier epoch doesn't count, because this node may have been out of the chain since then.
    pub(super) fn is_copying(&self) -> bool {
        self.is_joining() && self.disk.copied_in.get() != self.membership.epoch
    }

    pub(super) fn has_data(&self) -> bool {
        self.position().is_some() && !self.is_copying()
    }

    pub(super) fn send(&self, to: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match self.settings.repair {
            Repair::Off => context.send(to, message),
            _ => context.send(to, Message::InEpoch(self.membership.epoch, Box::new(message))),
        }
    }

    pub(super) fn on_message_in(
        &mut self,
        epoch: u64,
        from: NodeId,
        message: Message,
        context: &mut Context<'_, Self>,
    ) {
        match message {
            _ if epoch == self.membership.epoch => self.on_message(from, message, context),
            // Routing it by an older chain could send it back to its sender.
            Message::Forward(request) | Message::Read(request) if epoch > self.membership.epoch => {
                self.hold(request);
            }
            Message::Forward(request) | Message::Read(request) => self.on_request(request, context),
            _ => {}
        }
    }

    pub(super) fn hold(&mut self, request: Request) {
        if self.held.len() < MAX_HELD {
            self.held.push(request);
        }
    }

    fn release_held(&mut self, context: &mut Context<'_, Self>) {
        for request in std::mem::take(&mut self.held) {
            self.on_request(request, context);
        }
    }

    /// Connects to this epoch's neighbours. A neighbour that hasn't begun the epoch yet ignores that, and connects when it does.
    pub(super) fn begin_epoch(&mut self, context: &mut Context<'_, Self>) {
        self.early.clear();
        self.window = Window::default();
        if self.membership.leader() == self.me && self.membership.leader_since == self.membership.epoch {
            context.note(Note::BecameHead);
        }
        if self.has_data() && !self.disk.sent.is_empty() {
            if self.me == self.tail() {
                self.respond_to(&self.unacknowledged(), context);
            }
            self.send_batch(self.disk.sent.start() + 1, context);
        }
        self.greet_predecessor(context);
        if let Some(successor) = self.successor() {
            self.offer_state(successor, context);
        }
        self.await_acknowledgement(context);
        self.release_held(context);
    }

    pub(super) fn greet_predecessor(&self, context: &mut Context<'_, Self>) {
        if let Some(predecessor) = self.predecessor() {
            self.send(predecessor, Message::Resume, context);
        }
    }

    pub(super) fn on_resume(&mut self, successor: NodeId, context: &mut Context<'_, Self>) {
        // A node that is copying repeats its request, even while the copy is queued on the link.
        if is_congested(successor, self.settings.resend, context) {
            return;
        }
        self.offer_state(successor, context);
        if !self.disk.sent.is_empty() {
            self.send_batch(self.disk.sent.start() + 1, context);
        }
    }

    /// Sends this node's data to its successor, if that node is joining.
    fn offer_state(&self, successor: NodeId, context: &mut Context<'_, Self>) {
        if self.membership.is_joining && successor == self.tail() {
            let mut machine = self.disk.machine.clone();
            // The copy must not carry this node's record of unsynced changes.
            machine.synced();
            let state = State { machine, end: self.disk.sent.end(), unanswered: self.unacknowledged() };
            self.send(successor, Message::State(Box::new(state)), context);
        }
    }

    pub(super) fn on_state(&mut self, state: State, context: &mut Context<'_, Self>) {
        if !self.is_copying() {
            return;
        }
        let mut view = ReplicaView::default();
        state.machine.view(&mut view);
        for new in
            view.keys.iter().filter(|new| self.disk.machine.get(new.key).is_none_or(|old| old.op != new.op))
        {
            context.visible(new.key, new.op);
        }
        context.gives_up_a_copy();
        self.disk.machine = state.machine;
        self.disk.sent.reset(state.end);
        self.passed_on = state.end;
        self.disk.copied_in.set(self.membership.epoch);
        context.sync();
        context.note(Note::Copied);
        self.respond_to(&state.unanswered, context);
        self.acknowledge(state.end, context);
        self.early.retain(|number, _| *number > state.end);
        self.on_update(state.end + 1, Vec::new(), context);
        self.release_held(context);
    }

    fn unacknowledged(&self) -> Vec<Request> {
        self.disk.sent.from(0).map(|(_, request)| *request).collect()
    }

    /// Responds to writes that this node applied before it became the tail.
    fn respond_to(&self, writes: &[Request], context: &mut Context<'_, Self>) {
        for request in writes {
            if let Some(answer) = self.disk.machine.answer(request.op) {
                context.reply(*request, answer);
            }
        }
    }
}
