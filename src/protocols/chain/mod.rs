//! Chain replication (van Renesse and Schneider, *Chain Replication for Supporting High Throughput and Availability*,
//! OSDI 2004, section 3).
//!
//! The algorithm for a fixed chain is in this file, and `repair.rs` adds the changes of its members.
//!
//! The nodes form a chain. The first, the **head**, puts all writes in order. Each node applies a write, flushes it to disk
//! and passes it to its successor. The last node, the **tail**, responds to the client. The tail also serves all reads, so
//! clients see only writes that every node has.
//!
//! A node keeps the writes that it has passed on (the paper's *Sent* list, section 3.1) until the tail's acknowledgement has
//! travelled back along the chain.
//!
//! Deviations from the paper:
//!
//! - Unless `repair` is on, there is no master that removes a failed node from the chain, so writes wait until that node is back.
//! - The paper assumes reliable FIFO links. Here a node resends unacknowledged writes (`parts::flow`), and holds back those that arrive early.
//! - A client may ask any node, which forwards the request to the head or the tail.
//! - Every node executes the operation, instead of receiving its result from the head. Operations are deterministic.

mod about;
mod captions;
mod contract;
mod disk;
mod flaws;
mod message;
mod portable;
pub(crate) mod profile;
mod repair;
mod settings;
mod view;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::sharding::Membership;

use crate::parts::flow::{BATCH, BATCHES_PER_ACK, PROBE, Window};
use crate::parts::state_machine::NO_SETS;
use crate::prelude::*;

pub use about::{Note, Timer};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::{Kind, Message};
pub use settings::{ReadAt, Repair, Settings};

/// The node in every version. Sequence numbers alone order the writes, whichever node is the head.
const AUTHOR: NodeId = NodeId(0);

#[derive(Clone)]
pub struct Chain {
    me: NodeId,
    nodes: u16,
    /// The chain, from its head to its tail.
    membership: Membership,
    settings: Settings,
    disk: Disk,
    /// The writes that overtook an earlier one, by sequence number.
    early: OrderedMap<u64, Request>,
    /// The requests that wait for a new epoch, or for this node's copy of the data.
    held: Vec<Request>,
    /// The last write that was sent to the successor.
    passed_on: u64,
    window: Window,
    has_timer: bool,
}

#[watched]
impl Chain {
    fn head(&self) -> NodeId {
        self.membership.leader()
    }

    fn tail(&self) -> NodeId {
        self.membership.members[self.membership.members.len() - 1]
    }

    /// This node's index in the chain, unless it has been taken out.
    fn position(&self) -> Option<usize> {
        self.membership.members.iter().position(|node| *node == self.me)
    }

    fn predecessor(&self) -> Option<NodeId> {
        Some(self.membership.members[self.position()?.checked_sub(1)?])
    }

    fn successor(&self) -> Option<NodeId> {
        self.membership.members.get(self.position()? + 1).copied()
    }

    /// The node at which an operation starts.
    fn first_for(&self, call: Call) -> NodeId {
        match (call, self.settings.reads) {
            (Call::Read { .. }, ReadAt::Any) if self.has_data() => self.me,
            (Call::Read { .. }, _) if !self.settings.confirms_reads() => self.tail(),
            _ => self.head(),
        }
    }

    fn apply(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let version = Version { counter: self.disk.sent.push(request), node: AUTHOR };
        let (answer, changed) = self.disk.machine.apply(request.op, request.call, version);
        if changed {
            context.visible(request.call.key(), request.op);
        }
        if self.settings.flaw != Flaw::AcknowledgesBeforeSync {
            context.sync();
        }
        if self.me == if self.settings.flaw == Flaw::HeadAcknowledges { self.head() } else { self.tail() } {
            context.reply(request, answer);
        }
    }

    /// Passes on the new writes from this sequence number, unless they have to wait behind earlier ones.
    fn pass_on(&mut self, first: u64, context: &mut Context<'_, Self>) {
        if self.successor().is_none() || first == self.passed_on + 1 && self.window.has_room() {
            self.send_batch(first, context);
        }
        self.await_acknowledgement(context);
    }

    /// Sends the successor a batch of writes that starts at this sequence number. The tail acknowledges them
    /// instead.
    fn send_batch(&mut self, first: u64, context: &mut Context<'_, Self>) {
        let Some(successor) = self.successor() else {
            return self.acknowledge(self.disk.sent.end(), context);
        };
        // Each node has to receive a whole batch before it can pass it on, so one large batch would hold up the chain.
        let most = ((self.disk.sent.end() + 1 - first) as usize / 4).clamp(PROBE, BATCH);
        let writes: Vec<Request> =
            self.disk.sent.from(first).take(most).map(|(_, request)| *request).collect();
        self.passed_on = first + writes.len() as u64 - 1;
        self.window.record(self.passed_on, context.monotonic_clock());
        self.send(successor, Message::Update(first, writes), context);
        self.await_acknowledgement(context);
    }

    fn on_ack(&mut self, successor: NodeId, last: u64, context: &mut Context<'_, Self>) {
        self.window.acknowledge(last, Span::ZERO, context.monotonic_clock());
        self.acknowledge(last, context);
        (0..BATCHES_PER_ACK).for_each(|_| self.send_backlog(successor, context));
    }

    /// Sends a batch of the writes that have waited for room.
    fn send_backlog(&mut self, successor: NodeId, context: &mut Context<'_, Self>) {
        if self.passed_on < self.disk.sent.end()
            && self.window.takes_batch(successor, self.settings.resend, context)
        {
            self.send_batch(self.passed_on + 1, context);
        }
    }

    /// The delay may be further down the chain. So unless only a few writes are in flight, this first asks whether they arrived.
    fn resend(&mut self, successor: NodeId, context: &mut Context<'_, Self>) {
        if self.disk.sent.len() > PROBE {
            return self.send(successor, Message::Update(self.passed_on + 1, Vec::new()), context);
        }
        context.note(Note::Resent);
        self.send_batch(self.disk.sent.start() + 1, context);
    }

    fn on_probe(&mut self, next: u64, context: &mut Context<'_, Self>) {
        if self.disk.sent.end() + 1 < next {
            self.greet_predecessor(context);
        } else if self.disk.sent.is_empty() {
            self.acknowledge(self.disk.sent.start(), context);
        }
    }

    fn acknowledge(&mut self, last: u64, context: &mut Context<'_, Self>) {
        self.disk.sent.drop_up_to(last);
        self.passed_on = self.passed_on.max(self.disk.sent.start());
        if let Some(predecessor) = self.predecessor() {
            self.send(predecessor, Message::Ack(self.disk.sent.start()), context);
        }
    }

    fn await_acknowledgement(&mut self, context: &mut Context<'_, Self>) {
        if !self.has_timer && (self.is_copying() || self.has_data() && !self.disk.sent.is_empty()) {
            self.has_timer = true;
            context.set_timer(self.settings.resend, Timer::Resend(self.disk.sent.start()));
        }
    }

    fn read(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match self.successor().filter(|_| self.settings.confirms_reads()) {
            Some(successor) => self.send(successor, Message::Read(request), context),
            None if self.is_copying() && self.settings.flaw != Flaw::ReadsBeforeCopying => self.hold(request),
            None => context.reply(request, self.disk.machine.read(request.call.key())),
        }
    }

    fn on_update(&mut self, first: u64, writes: Vec<Request>, context: &mut Context<'_, Self>) {
        if self.is_copying() {
            return self.early.extend((first..).zip(writes));
        }
        let end = self.disk.sent.end();
        for (number, request) in (first..).zip(writes).filter(|(number, _)| *number > end) {
            self.early.insert(number, request);
        }
        while let Some(request) = self.early.remove(&(self.disk.sent.end() + 1)) {
            self.apply(request, context);
        }
        if self.disk.sent.end() > end {
            self.pass_on(end + 1, context);
        } else if first <= self.disk.sent.start() {
            // The predecessor has missed an acknowledgement.
            self.acknowledge(first, context);
        }
    }
}

#[watched]
impl Protocol for Chain {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Never;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const DRAWING: Drawing<Self> =
        Drawing { inspect: Self::inspect, leaderless: view::awaits_repair, ..Drawing::NONE };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, disk: Disk) -> Self {
        Self {
            me,
            nodes,
            membership: Membership::first(nodes),
            settings: *settings,
            passed_on: disk.sent.end(),
            window: Window::default(),
            disk,
            early: OrderedMap::new(),
            held: Vec::new(),
            has_timer: false,
        }
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        if self.membership.epoch > 0 {
            self.begin_epoch(context);
        }
        self.await_acknowledgement(context);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let first = self.first_for(request.call);
        match request.call {
            Call::Insert { .. } | Call::Remove { .. } => context.reply(request, NO_SETS),
            _ if self.me != first => self.send(first, Message::Forward(request), context),
            Call::Read { .. } => self.read(request, context),
            // A retry travels down the chain too, and each state machine recognises it.
            _ => {
                self.apply(request, context);
                self.pass_on(self.disk.sent.end(), context);
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Update(next, writes) if writes.is_empty() && self.has_data() => {
                self.on_probe(next, context);
            }
            Message::Update(first, writes) => self.on_update(first, writes, context),
            Message::Ack(last) if last > self.disk.sent.start() => self.on_ack(from, last, context),
            Message::Ack(_) => {}
            Message::Forward(request) => self.on_request(request, context),
            Message::InEpoch(epoch, message) => self.on_message_in(epoch, from, *message, context),
            Message::Read(request) => self.read(request, context),
            Message::Resume => self.on_resume(from, context),
            Message::State(state) => self.on_state(*state, context),
        }
    }

    fn on_timer(&mut self, Timer::Resend(acknowledged): Timer, context: &mut Context<'_, Self>) {
        self.has_timer = false;
        if self.is_copying() {
            self.greet_predecessor(context);
        } else if let Some(successor) = self.successor().filter(|_| !self.disk.sent.is_empty()) {
            if self.disk.sent.start() == acknowledged
                && self.window.is_resend_due(successor, self.settings.resend, context)
            {
                self.resend(successor, context);
            }
            // Acknowledgements take the whole length of the chain, which is too slow a pace for a backlog.
            self.send_backlog(successor, context);
        }
        self.await_acknowledgement(context);
    }

    fn on_order(&mut self, order: Order<'_, Self>, _context: &mut Context<'_, Self>) {
        if let Order::Configure(settings) = order {
            self.settings = *settings;
        }
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        let first = self.first_for(check.call);
        let passes_every_node = !check.is_read() || self.settings.confirms_reads();
        let is_on_its_way =
            passes_every_node && check.forwarded_by.is_some() && check.forwarded_by == self.predecessor();
        if self.me != first && !is_on_its_way {
            return Readiness::Forwards(first);
        }
        match self.successor().filter(|_| passes_every_node) {
            None => Readiness::Serves,
            // A write would wait for the next resend, even if the link has just healed.
            Some(_) if !check.is_read() && !self.window.is_responsive() => Readiness::Unavailable,
            Some(successor) => Readiness::Forwards(successor),
        }
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        place == Place::Disk && self.disk.machine.past().contains(written.op)
    }

    fn footprint(&self) -> usize {
        let writes = self.disk.sent.len() + self.early.len() + self.held.len();
        size_of::<Self>() + self.disk.machine.footprint() + writes * size_of::<Request>()
    }
}
