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
//! write, or one that may have reached a second coordinator, has an unknown outcome.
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
mod settings;
mod view;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedMap;

use crate::parts::Refusal;
use crate::parts::flow::Replies;
use crate::parts::store::Cell;
use crate::prelude::*;

pub use about::{Note, Timer};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::Message;
pub use portable::Parcel;
pub use settings::{Settings, WriteBack};

use phases::{Operation, Phase};

#[derive(Clone)]
pub struct AtomicRegister {
    me: NodeId,
    nodes: u16,
    settings: Settings,
    disk: Disk,

    /// The operations that this node coordinates. They are lost in a crash.
    operations: OrderedMap<OpId, Operation>,
    replies: Replies,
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

    fn sync(&self, context: &mut Context<'_, Self>) {
        if self.settings.flaw != Flaw::ConfirmsBeforeSync {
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
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Never;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const DRAWING: Drawing<Self> = Drawing { inspect: Self::inspect, ..Drawing::NONE };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, disk: Disk) -> Self {
        Self {
            me,
            nodes,
            settings: *settings,
            disk,
            operations: OrderedMap::new(),
            replies: Replies::default(),
        }
    }

    fn disk(&mut self) -> &mut Disk {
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
                context.reply(request, Answer::Refused(Refusal::OnlyRegisters.reason()));
            }
            Call::Insert { .. } | Call::Remove { .. } => {
                context.reply(request, crate::parts::state_machine::NO_SETS);
            }
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        if let Message::Holds(op, _) | Message::Stored(op, _) = message {
            self.record_reply(from, op, context);
        }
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
            Timer::Again(op) => self.retransmit(op, context),
        }
    }

    fn on_order(&mut self, order: Order<'_, Self>, _context: &mut Context<'_, Self>) {
        if let Order::Configure(settings) = order {
            self.settings = *settings;
        }
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        Readiness::with_quorum(check.reached.count() >= self.majority(), Nodes::first(self.nodes.into()))
    }

    fn view(&self, view: &mut ReplicaView) {
        view.role = "replica";
        self.disk.store.view(view);
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        let carries_write = |operation: &Operation| match operation.phase {
            Phase::Query { best: Some(cell), .. } | Phase::Propagate(cell) => cell.op == written.op,
            Phase::Query { best: None, .. } => false,
        };
        match place {
            Place::Disk => {
                let held = self.disk.store.get(written.key);
                held.is_some_and(|cell| cell.op == written.op || cell.version >= written.version)
            }
            // A value that this node has read or is writing may still reach other nodes.
            Place::Memory => {
                self.operations.contains_key(&written.op) || self.operations.values().any(carries_write)
            }
        }
    }

    fn footprint(&self) -> usize {
        let disk = self.disk.store.footprint() + self.disk.memory.footprint();
        size_of::<Self>() + disk + self.operations.len() * 200
    }
}
