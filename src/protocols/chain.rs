//! Chain replication (van Renesse and Schneider, *Chain Replication for Supporting High Throughput and Availability*,
//! OSDI 2004, section 3).
//!
//! The whole algorithm is in this file. The files in `chain/` hold its settings, guarantees and descriptions.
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
//! - There is no master that removes a failed node from the chain, so writes wait until that node is back.
//! - The paper assumes reliable FIFO links. Here a node resends unacknowledged writes, and holds back those that arrive early.
//! - A client may ask any node, which forwards the request to the head or the tail.
//! - Every node executes the operation, instead of receiving its result from the head. Operations are deterministic.

mod about;
mod contract;
mod flaws;
pub(crate) mod profile;
mod view;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable_parts;
use netsplit_sim::frame::{Inspection, ReplicaView};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{NodeId, OpId, Value, Version};
use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{About, Context, Label, Protocol, Request};
use netsplit_watch_macro::watched;

use crate::describe::replicated;
use crate::parts::log::Log;
use crate::parts::state_machine::{NO_SETS, StateMachine};

use about::{NOTE_RESENT, Settings};
pub use contract::{calls, contract};
pub use flaws::Flaw;

const HEAD: NodeId = NodeId(0);
/// The most writes that are resent in one message.
const BATCH: usize = 512;

#[derive(Clone)]
pub struct Chain {
    me: NodeId,
    tail: NodeId,
    settings: Settings,
    disk: Disk,
    /// The writes that overtook an earlier one, by sequence number.
    early: OrderedMap<u64, Request>,
    has_timer: bool,
}

/// The state that survives a crash.
#[derive(Clone, Default)]
pub struct Disk {
    machine: StateMachine,
    /// The applied writes that the tail hasn't acknowledged, by sequence number.
    sent: Log<Request>,
}

durable_parts!(Disk: machine, sent);

#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// Consecutive writes, and the sequence number of the first.
    Update(u64, Vec<Request>),
    /// The tail has all writes up to this sequence number.
    Ack(u64),
    Forward(Request),
}

#[watched]
impl Chain {
    fn apply(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let version = Version { counter: self.disk.sent.push(request), node: HEAD };
        let (answer, changed) = self.disk.machine.apply(request.op, request.call, version);
        if changed {
            context.visible(request.call.key(), request.op);
        }
        if self.settings.flaw != Flaw::AcknowledgesBeforeSync {
            context.sync();
        }
        if self.me == if self.settings.flaw == Flaw::HeadAcknowledges { HEAD } else { self.tail } {
            context.reply(request, answer);
        }
    }

    /// Sends the successor a batch of writes that starts at this sequence number. The tail acknowledges them
    /// instead.
    fn pass_on(&mut self, first: u64, context: &mut Context<'_, Self>) {
        if self.me == self.tail {
            return self.acknowledge(self.disk.sent.end(), context);
        }
        let writes = self.disk.sent.from(first).take(BATCH).map(|(_, request)| *request).collect();
        context.send(NodeId(self.me.0 + 1), Message::Update(first, writes));
        self.await_acknowledgement(context);
    }

    fn acknowledge(&mut self, last: u64, context: &mut Context<'_, Self>) {
        self.disk.sent.drop_up_to(last);
        if self.me != HEAD {
            context.send(NodeId(self.me.0 - 1), Message::Ack(self.disk.sent.start()));
        }
    }

    fn await_acknowledgement(&mut self, context: &mut Context<'_, Self>) {
        if !self.has_timer && !self.disk.sent.is_empty() {
            self.has_timer = true;
            context.set_timer(self.settings.resend, self.disk.sent.end());
        }
    }

    fn on_update(&mut self, first: u64, writes: Vec<Request>, context: &mut Context<'_, Self>) {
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
        let (tail, settings) = (NodeId(nodes - 1), Settings::of(parameters));
        Self { me, tail, settings, disk, early: OrderedMap::new(), has_timer: false }
    }

    fn stable(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        self.await_acknowledgement(context);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match request.call {
            Call::Read { key } if self.me == self.tail || self.settings.reads_anywhere => {
                context.reply(request, self.disk.machine.read(key));
            }
            Call::Read { .. } => context.send(self.tail, Message::Forward(request)),
            Call::Insert { .. } | Call::Remove { .. } => context.reply(request, NO_SETS),
            _ if self.me != HEAD => context.send(HEAD, Message::Forward(request)),
            // A retry travels down the chain too, and each state machine recognises it.
            _ => {
                self.apply(request, context);
                self.pass_on(self.disk.sent.end(), context);
            }
        }
    }

    fn on_message(&mut self, _from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Update(first, writes) => self.on_update(first, writes, context),
            Message::Ack(last) if last > self.disk.sent.start() => self.acknowledge(last, context),
            Message::Ack(_) => {}
            Message::Forward(request) => self.on_request(request, context),
        }
    }

    fn on_timer(&mut self, due: u64, context: &mut Context<'_, Self>) {
        self.has_timer = false;
        if self.disk.sent.start() < due {
            context.note(NOTE_RESENT);
            self.pass_on(self.disk.sent.start() + 1, context);
        }
        self.await_acknowledgement(context);
    }

    fn on_configure(&mut self, parameters: &[u64], _context: &mut Context<'_, Self>) {
        self.settings = Settings::of(parameters);
    }

    fn is_forwarded_request(message: &Message) -> bool {
        matches!(message, Message::Forward(..))
    }

    fn forge(message: &mut Message, value: Value) {
        match message {
            Message::Update(_, writes) => writes.iter_mut().for_each(|request| request.call.forge(value)),
            Message::Forward(request) => request.call.forge(value),
            Message::Ack(_) => {}
        }
    }

    fn carries(message: &Message, each: &mut dyn FnMut(OpId)) {
        if let Message::Update(_, writes) = message {
            writes.iter().for_each(|request| each(request.op));
        }
    }

    fn label(message: &Message) -> Label {
        match message {
            Message::Update(first, writes) => Label {
                kind: 0,
                bytes: 16 + 48 * writes.len() as u32,
                op: writes.first().map(|request| request.op),
                version: writes.first().map(|one| (one.call.key(), Version { counter: *first, node: HEAD })),
            },
            Message::Ack(_) => Label { kind: 1, bytes: 16, op: None, version: None },
            Message::Forward(request) => Label { kind: 2, bytes: 64, op: Some(request.op), version: None },
        }
    }

    fn caption(message: &Message) -> Option<Caption> {
        Some(match message {
            Message::Update(_, writes) => replicated("store", writes.iter().map(|request| request.call)),
            Message::Ack(_) => Caption::word(Topic::Acknowledgement, "ack"),
            Message::Forward(request) => Caption::request(request.call),
        })
    }

    fn timer_label(_due: u64) -> u8 {
        0
    }

    fn view(&self, view: &mut ReplicaView) {
        view.leads = self.me == HEAD;
        view.role = match self.me {
            HEAD => "head",
            me if me == self.tail => "tail",
            _ => "middle",
        };
        view.summary = self.summary();
        self.disk.machine.view(view);
    }

    fn inspect(&self, inspection: &mut Inspection) {
        inspection.fields.push(("writes applied", self.disk.sent.end().to_string()));
        inspection.fields.push(("not acknowledged by the tail", self.disk.sent.len().to_string()));
    }

    fn keeps(&self, written: &Written) -> bool {
        self.disk.machine.past().contains(written.op)
    }

    fn footprint(&self) -> usize {
        let writes = self.disk.sent.len() + self.early.len();
        size_of::<Self>() + self.disk.machine.footprint() + writes * size_of::<Request>()
    }
}
