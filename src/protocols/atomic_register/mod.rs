//! The atomic register: linearizable reads and writes from majorities, with no leader and no clock (Attiya, Bar-Noy
//! and Dolev, *Sharing Memory Robustly in Message-Passing Systems*, JACM 1995; for many writers Lynch and Shvartsman,
//! *Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts*, FTCS 1997).
//!
//! Every node stores every key, with a **tag**: a counter and the node that chose it. Any node can coordinate
//! a request. An operation has two phases, and each phase needs replies from a **majority**.
//!
//! A **write** first asks a majority for their tags, and then sends the value to all nodes with a tag higher
//! than any that it received. Any two majorities overlap, so a write that starts after another has finished
//! gets a higher tag.
//!
//! A **read** asks a majority for their values, and picks the one with the highest tag. Before it responds,
//! it **writes back**: it sends that value to all nodes, and waits until a majority has stored it.
//! [`crate::quorum`] lacks this step, so there one read can return a write that has reached a single replica,
//! and the next read can miss it. Here a value that a read returns is on a majority, so every later read
//! finds it or a newer one. If the whole majority reported the same tag, the value is already on a majority,
//! and the read responds immediately.
//!
//! In both phases, the coordinator retransmits to the nodes that haven't replied, until it has a majority or
//! times out. After a timeout, a read is refused, and so is a write that hasn't sent its value yet. Any other
//! write has an unknown outcome.
//!
//! A node flushes a value to disk before it acknowledges or reports it. A request that reaches the same node
//! twice keeps its tag. A retry at **another** node is a second write of the same value with its own tag, and
//! may overwrite a newer value. Agreeing on one tag for both would need consensus, which registers can't
//! solve (Herlihy, *Wait-Free Synchronization*, TOPLAS 1991; their consensus number is 1). For the same
//! reason, there is no compare-and-set and no increment.
//!
//! The algorithm is in this file, which has the replica's side, and in `phases.rs`, which has the
//! coordinator's.
//!
//! Deviations from the papers:
//!
//! - There the client runs the two phases. Here a node runs them on the client's behalf.
//! - The operation's id breaks ties between equal tags, because a node whose disk was wiped can choose the
//!   same tag for a second value.
//! - Write-back can be turned off, to show why it is needed.

mod about;
mod captions;
mod contract;
mod disk;
mod flaws;
mod message;
mod phases;
mod portable;
pub(crate) mod profile;
mod view;

use netsplit_watch_macro::watched;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::frame::{Inspection, ReplicaView};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, NodeId, OpId, Value};
use netsplit_sim::observe::caption::Caption;
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{About, Answer, Context, HealthCheck, Label, Protocol, Readiness, Request};
use netsplit_sim::time::Span;

use crate::parts::store::Cell;
use crate::texts;

use about::NOTE_SENT_AGAIN;
pub use contract::{calls, contract};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::{Message, Timer};
use phases::{Operation, Phase};
pub use portable::Parcel;

#[derive(Clone)]
pub struct AtomicRegister {
    me: NodeId,
    nodes: u16,
    write_back: bool,
    timeout: Span,
    retransmit: Span,
    flaw: Flaw,

    disk: Disk,

    /// The operations that this node coordinates. They are lost in a crash.
    operations: OrderedMap<OpId, Operation>,
}

/// Whether `a` has a higher tag than `b`. The operation breaks the tie if a wiped node chose a tag twice.
fn newer(a: &Cell, b: &Cell) -> bool {
    (a.version, a.op) > (b.version, b.op)
}

#[watched]
impl AtomicRegister {
    fn majority(&self) -> u32 {
        u32::from(self.nodes) / 2 + 1
    }

    fn configure(&mut self, parameters: &[u64]) {
        self.write_back = parameters[0] == 0;
        self.timeout = Span(parameters[1]);
        self.retransmit = Span(parameters[2]);
        self.flaw = Flaw::at(parameters, 3);
    }

    fn sync(&self, context: &mut Context<'_, Self>) {
        if self.flaw != Flaw::ConfirmsBeforeSync {
            context.sync();
        }
    }

    /// Stores a value if its tag is higher than that of this node's copy.
    fn keep(&mut self, key: Key, cell: Cell, context: &mut Context<'_, Self>) {
        if self.disk.store.get(key).is_none_or(|old| newer(&cell, &old)) {
            self.disk.store.put(key, cell);
            self.sync(context);
            context.visible(key, cell.op);
        }
    }
}

#[watched]
impl Protocol for AtomicRegister {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;

    fn about() -> About {
        about::about()
    }

    fn boot(me: NodeId, nodes: u16, parameters: &[u64], disk: Disk) -> Self {
        let mut replica = Self {
            me,
            nodes,
            write_back: true,
            timeout: Span::ZERO,
            retransmit: Span::ZERO,
            flaw: Flaw::None,
            disk,
            operations: OrderedMap::new(),
        };
        replica.configure(parameters);
        replica
    }

    fn stable(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if self.operations.contains_key(&request.op) {
            // This is a duplicate of a request in progress, which will get the response.
            return;
        }
        match request.call {
            Call::Read { .. } => self.query(request, context),
            Call::Write { value, .. } => self.write(request, value, context),
            Call::Cas { .. } | Call::Add { .. } => {
                context.reply(request, Answer::Refused(texts::ONLY_REGISTERS));
            }
            Call::Insert { .. } | Call::Remove { .. } => {
                context.reply(request, crate::parts::state_machine::NO_SETS);
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Query(op, key) => {
                let cell = self.disk.store.get(key);
                context.send(from, Message::Holds(op, cell));
            }
            Message::Holds(op, cell) => {
                let Some(operation) = self.operations.get_mut(&op) else { return };
                let Phase::Query { best, same } = &mut operation.phase else { return };
                if best.map(|best| (best.version, best.op)) != cell.map(|cell| (cell.version, cell.op)) {
                    *same = false;
                }
                if let Some(cell) = cell
                    && best.is_none_or(|best| newer(&cell, &best))
                {
                    *best = Some(cell);
                }
                self.answered(op, from, context);
            }
            Message::Store(op, key, cell) => {
                self.keep(key, cell, context);
                context.send(from, Message::Stored(op, cell.version));
            }
            Message::Stored(op, version) => {
                let present = self.operations.get(&op).map(|operation| operation.phase);
                if matches!(present, Some(Phase::Propagate(cell)) if cell.version == version) {
                    self.answered(op, from, context);
                }
            }
        }
    }

    fn on_timer(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        match timer {
            Timer::Deadline(op) => self.deadline(op, context),
            Timer::Again(op) => {
                if let Some(operation) = self.operations.get_mut(&op) {
                    operation.retransmit_timer = context.set_timer(self.retransmit, Timer::Again(op));
                    context.note(NOTE_SENT_AGAIN);
                    self.ask(op, context);
                }
            }
        }
    }

    fn on_configure(&mut self, parameters: &[u64], _context: &mut Context<'_, Self>) {
        self.configure(parameters);
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        Readiness::with_quorum(check.reached.count() >= self.majority(), Nodes::first(self.nodes.into()))
    }

    fn forge(message: &mut Message, value: Value) {
        message.forge(value);
    }

    fn label(message: &Message) -> Label {
        message.label()
    }

    fn caption(message: &Message) -> Option<Caption> {
        captions::caption(message)
    }

    fn timer_label(timer: Timer) -> u8 {
        match timer {
            Timer::Deadline(_) => 0,
            Timer::Again(_) => 1,
        }
    }

    fn view(&self, view: &mut ReplicaView) {
        view.role = "replica";
        self.disk.store.view(view);
    }

    fn inspect(&self, inspection: &mut Inspection) {
        self.fill_inspection(inspection);
    }

    fn keeps(&self, written: &Written) -> bool {
        let held = self.disk.store.get(written.key);
        held.is_some_and(|cell| cell.op == written.op || cell.version >= written.version)
    }

    /// A value that this node has read or is writing may still reach other nodes.
    fn remembers(&self, written: &Written) -> bool {
        let carries_write = |operation: &Operation| match operation.phase {
            Phase::Query { best: Some(cell), .. } | Phase::Propagate(cell) => cell.op == written.op,
            Phase::Query { best: None, .. } => false,
        };
        self.operations.contains_key(&written.op) || self.operations.values().any(carries_write)
    }

    fn footprint(&self) -> usize {
        let disk = self.disk.store.footprint() + self.disk.memory.footprint();
        size_of::<Self>() + disk + self.operations.len() * 200
    }
}
