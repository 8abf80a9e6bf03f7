//! The atomic register: linearizable reads and writes from majorities, with no leader and no clock (Attiya, Bar-Noy
//! and Dolev, *Sharing Memory Robustly in Message-Passing Systems*, JACM 1995; for many writers Lynch and Shvartsman,
//! *Robust Emulation of Shared Memory Using Dynamic Quorum-Acknowledged Broadcasts*, FTCS 1997).
//!
//! Every node holds every key, with a **tag**: a counter and the node that chose it. Any node may take a request. It
//! coordinates two phases, and a **majority** has to answer each.
//!
//! A **write** first asks a majority for their tags, then sends the value to all with a tag greater than every one
//! that it heard of. Any two majorities have a node in common, so a write that begins after another ended gets the
//! greater tag.
//!
//! A **read** asks a majority what they hold, and takes the greatest tag. Before it answers it **writes back**: it
//! sends what it found to all, and waits until a majority has it. That is what [`crate::quorum`] lacks. There, a
//! write that has reached one replica may be seen by one read and missed by the next. Here a read that returned a
//! value leaves it at a majority, and so every later read finds it. If all of the majority showed the same tag, the
//! value is at a majority already, and the read answers at once.
//!
//! Both phases send again to those that have not answered, until a majority has or time is up. Then a read, and a
//! write that has sent its value to nobody, is refused; any other write ends as unknown.
//!
//! What a node answers is on its disk first. A request that reaches the same node twice keeps its tag. A client that
//! asks **another** node makes a second write of the same value with a tag of its own, and that may come back over a
//! newer one: to agree on one tag for both would need consensus, and registers can't solve consensus (Herlihy,
//! *Wait-Free Synchronization*, TOPLAS 1991; their consensus number is 1). For the same reason there is no
//! compare-and-set here, and no addition.
//!
//! Where this deviates: the papers have a client run the phases; here a node does it for the client. The operation
//! breaks ties between tags, so that a node whose disk was wiped, and that chooses a tag for the second time, makes
//! no two values of one tag. Writing back can be turned off, to see what it is for.

mod about;
mod captions;
mod contract;
mod coordinating;
mod disk;
mod flaws;
mod message;
mod portable;
pub(crate) mod profile;
mod view;

use netsplit_watch_macro::watched;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::frame::{Inspection, ReplicaView};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, NodeId, OpId, Value};
use netsplit_sim::observe::caption::Caption;
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{About, Answer, Context, Label, Protocol, Request};
use netsplit_sim::time::Span;

use crate::parts::store::Cell;
use crate::texts;

use about::NOTE_SENT_AGAIN;
pub use contract::{calls, contract};
use coordinating::{Coordinated, Phase};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::{Message, Timer};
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

    /// What this node coordinates; lost in a crash.
    operations: OrderedMap<OpId, Coordinated>,
}

/// The order of cells: by tag, and by operation where a wiped node chose a tag twice.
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

    /// Keeps a cell if its tag is greater than this node's own.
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
            // The request came twice; the first will be answered.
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
                    operation.again = context.set_timer(self.retransmit, Timer::Again(op));
                    context.note(NOTE_SENT_AGAIN);
                    self.ask(op, context);
                }
            }
        }
    }

    fn on_configure(&mut self, parameters: &[u64], _context: &mut Context<'_, Self>) {
        self.configure(parameters);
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

    /// A value that it has read or is writing may still reach other nodes.
    fn remembers(&self, written: &Written) -> bool {
        let is_it = |operation: &Coordinated| match operation.phase {
            Phase::Query { best: Some(cell), .. } | Phase::Propagate(cell) => cell.op == written.op,
            Phase::Query { best: None, .. } => false,
        };
        self.operations.contains_key(&written.op) || self.operations.values().any(is_it)
    }

    fn footprint(&self) -> usize {
        let disk = self.disk.store.footprint() + self.disk.memory.footprint();
        size_of::<Self>() + disk + self.operations.len() * 200
    }
}
