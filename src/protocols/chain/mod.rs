//! Chain replication (van Renesse and Schneider, *Chain Replication for Supporting High Throughput and Availability*,
//! OSDI 2004, section 3).
//!
//! The algorithm for a fixed chain is in this file, and `chain/repair.rs` adds the changes of its members. The other files in
//! `chain/` hold its settings, guarantees and descriptions.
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
//! - The paper assumes reliable FIFO links. Here a node resends unacknowledged writes, and holds back those that arrive early.
//! - A client may ask any node, which forwards the request to the head or the tail.
//! - Every node executes the operation, instead of receiving its result from the head. Operations are deterministic.

mod about;
mod contract;
mod flaws;
mod portable;
pub(crate) mod profile;
mod repair;
mod view;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable::Kept;
use netsplit_sim::durable_parts;
use netsplit_sim::frame::{Inspection, Leaderless, ReplicaView};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{NodeId, OpId, Value, Version};
use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{About, Context, HealthCheck, Label, Level, Protocol, Readiness, Request};
use netsplit_sim::sharding::Membership;
use netsplit_watch_macro::watched;

use crate::describe::replicated;
use crate::parts::log::Log;
use crate::parts::state_machine::{NO_SETS, StateMachine};

use about::{NOTE_RESENT, ReadAt, Settings};
pub use contract::{calls, contract};
pub use flaws::Flaw;
use repair::State;

/// The node in every version. Sequence numbers alone order the writes, whichever node is the head.
const AUTHOR: NodeId = NodeId(0);
/// The most writes that are resent in one message.
const BATCH: usize = 512;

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
    has_timer: bool,
}

/// The state that survives a crash.
#[derive(Clone, Default)]
pub struct Disk {
    machine: StateMachine,
    /// The applied writes that the tail hasn't acknowledged, by sequence number.
    sent: Log<Request>,
    /// The last epoch in which this node copied its predecessor's data.
    copied_in: Kept<u64>,
}

durable_parts!(Disk: machine, sent, copied_in);

#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// Consecutive writes, and the sequence number of the first.
    Update(u64, Vec<Request>),
    /// The tail has all writes up to this sequence number.
    Ack(u64),
    Forward(Request),
    /// With repair, every message is wrapped in the sender's epoch.
    InEpoch(u64, Box<Self>),
    /// A read that is passed from the head to the tail. Every node before the receiver was still in this epoch.
    Read(Request),
    /// The receiver's successor has begun this epoch.
    Resume,
    State(Box<State>),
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

    /// Sends the successor a batch of writes that starts at this sequence number. The tail acknowledges them
    /// instead.
    fn pass_on(&mut self, first: u64, context: &mut Context<'_, Self>) {
        let Some(successor) = self.successor() else {
            return self.acknowledge(self.disk.sent.end(), context);
        };
        let writes = self.disk.sent.from(first).take(BATCH).map(|(_, request)| *request).collect();
        self.send(successor, Message::Update(first, writes), context);
        self.await_acknowledgement(context);
    }

    fn acknowledge(&mut self, last: u64, context: &mut Context<'_, Self>) {
        self.disk.sent.drop_up_to(last);
        if let Some(predecessor) = self.predecessor() {
            self.send(predecessor, Message::Ack(self.disk.sent.start()), context);
        }
    }

    fn await_acknowledgement(&mut self, context: &mut Context<'_, Self>) {
        if !self.has_timer && (self.is_copying() || self.has_data() && !self.disk.sent.is_empty()) {
            self.has_timer = true;
            context.set_timer(self.settings.resend, self.disk.sent.end());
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
    type Message = Message;
    /// The sequence number that should have been acknowledged by now.
    type Timer = u64;
    type Stable = Disk;

    fn about() -> About {
        about::about()
    }

    fn boot(me: NodeId, nodes: u16, parameters: &[u64], disk: Disk) -> Self {
        let (membership, settings) = (Membership::first(nodes), Settings::of(parameters));
        Self {
            me,
            nodes,
            membership,
            settings,
            disk,
            early: OrderedMap::new(),
            held: Vec::new(),
            has_timer: false,
        }
    }

    fn stable(&mut self) -> &mut Disk {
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
            Message::Update(first, writes) => self.on_update(first, writes, context),
            Message::Ack(last) if last > self.disk.sent.start() => self.acknowledge(last, context),
            Message::Ack(_) => {}
            Message::Forward(request) => self.on_request(request, context),
            Message::InEpoch(epoch, message) => self.on_message_in(epoch, from, *message, context),
            Message::Read(request) => self.read(request, context),
            Message::Resume => self.on_resume(from, context),
            Message::State(state) => self.on_state(*state, context),
        }
    }

    fn on_timer(&mut self, due: u64, context: &mut Context<'_, Self>) {
        self.has_timer = false;
        if self.is_copying() {
            self.greet_predecessor(context);
        } else if self.has_data() && self.disk.sent.start() < due.min(self.disk.sent.end()) {
            context.note(NOTE_RESENT);
            self.pass_on(self.disk.sent.start() + 1, context);
        }
        self.await_acknowledgement(context);
    }

    fn on_configure(&mut self, parameters: &[u64], _context: &mut Context<'_, Self>) {
        self.settings = Settings::of(parameters);
    }

    fn forwards(&self, call: Call, _level: Level) -> bool {
        self.first_for(call) != self.me
    }

    fn is_forwarded_request(message: &Message) -> bool {
        match message {
            Message::InEpoch(_, message) => Self::is_forwarded_request(message),
            _ => matches!(message, Message::Forward(..)),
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
        self.successor().filter(|_| passes_every_node).map_or(Readiness::Serves, Readiness::Forwards)
    }

    fn forge(message: &mut Message, value: Value) {
        match message {
            Message::Update(_, writes) => writes.iter_mut().for_each(|request| request.call.forge(value)),
            Message::Forward(request) => request.call.forge(value),
            Message::InEpoch(_, message) => Self::forge(message, value),
            Message::State(state) => state.machine.forge(value),
            Message::Ack(_) | Message::Read(_) | Message::Resume => {}
        }
    }

    fn carries(message: &Message, each: &mut dyn FnMut(OpId)) {
        match message {
            Message::Update(_, writes) => writes.iter().for_each(|request| each(request.op)),
            Message::State(state) => state.unanswered.iter().for_each(|request| each(request.op)),
            Message::InEpoch(_, message) => Self::carries(message, each),
            _ => {}
        }
    }

    fn label(message: &Message) -> Label {
        match message {
            Message::Update(first, writes) => Label {
                kind: 0,
                bytes: 16 + 48 * writes.len() as u32,
                op: writes.first().map(|request| request.op),
                version: writes
                    .first()
                    .map(|one| (one.call.key(), Version { counter: *first, node: AUTHOR })),
            },
            Message::Ack(_) => Label { kind: 1, bytes: 16, op: None, version: None },
            Message::Forward(request) => Label { kind: 2, bytes: 64, op: Some(request.op), version: None },
            Message::InEpoch(_, message) => Self::label(message),
            Message::Read(request) => Label { kind: 3, bytes: 64, op: Some(request.op), version: None },
            Message::Resume => Label { kind: 4, bytes: 16, op: None, version: None },
            Message::State(state) => {
                let bytes = 16 + state.machine.wire_bytes() + 48 * state.unanswered.len() as u32;
                Label { kind: 5, bytes, op: None, version: None }
            }
        }
    }

    fn caption(message: &Message) -> Option<Caption> {
        Some(match message {
            Message::Update(_, writes) => replicated("store", writes.iter().map(|request| request.call)),
            Message::Ack(_) => Caption::word(Topic::Acknowledgement, "ack"),
            Message::Forward(request) | Message::Read(request) => Caption::request(request.call),
            Message::InEpoch(_, message) => return Self::caption(message),
            Message::Resume | Message::State(_) => return None,
        })
    }

    fn timer_label(_due: u64) -> u8 {
        0
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show_role(view);
        self.disk.machine.view(view);
    }

    fn inspect(&self, inspection: &mut Inspection) {
        inspection.fields.push(("writes applied", self.disk.sent.end().to_string()));
        inspection.fields.push(("not acknowledged by the tail", self.disk.sent.len().to_string()));
    }

    fn leaderless(nodes: &[Option<&Self>], carries: &dyn Fn(NodeId, NodeId) -> bool) -> Option<Leaderless> {
        view::awaits_repair(nodes, carries).then_some(Leaderless::Reconfiguring)
    }

    fn keeps(&self, written: &Written) -> bool {
        self.disk.machine.past().contains(written.op)
    }

    fn footprint(&self) -> usize {
        let writes = self.disk.sent.len() + self.early.len() + self.held.len();
        size_of::<Self>() + self.disk.machine.footprint() + writes * size_of::<Request>()
    }
}
