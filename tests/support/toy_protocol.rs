//! A tiny protocol for testing the kernel: it counts, and stores half of its counts on disk.

use std::rc::Rc;

use netsplit_protocols::prelude::*;
use netsplit_sim::protocol::Listed;

settings! {
    pub struct Settings {
        /// Whether a node flushes its disk before it acknowledges a write.
        syncs: bool = switch("Flush", false),
    }
}

kinds! {
    #[derive(Clone, Copy)]
    pub enum Timer {
        /// Fires every 100 ms.
        Tick,
    }
}

kinds! {
    #[derive(Clone, Copy)]
    pub enum Note {
        /// The node counted a write.
        Counted,
    }
}

/// Counts writes: in memory, and on its disk. Answers reads with both counts, as value and version.
/// Additions are done at the first node only, an insertion is answered with several values, and a removal
/// with a token that counts removals.
#[derive(Clone)]
pub struct Counter {
    me: NodeId,
    memory: u64,
    disk: Kept<u64>,
    syncs: bool,
}

impl Counter {
    fn inspect(&self, inspection: &mut Inspection) {
        inspection.fields.push(("memory", self.memory.to_string()));
        inspection.fields.push(("disk", self.disk.get().to_string()));
    }
}

impl Protocol for Counter {
    type Settings = Settings;
    type Message = Never;
    type Timer = Timer;
    type Note = Note;
    type Command = Listed;
    type Disk = Kept<u64>;

    const NAME: Name = Name { id: "counter", title: "", summary: "", paper: "" };
    const DRAWING: Drawing<Self> = Drawing { inspect: Self::inspect, ..Drawing::NONE };

    fn boot(me: NodeId, _nodes: u16, settings: &Settings, disk: Kept<u64>) -> Self {
        Self { me, memory: 0, disk, syncs: settings.syncs }
    }

    fn disk(&mut self) -> &mut Kept<u64> {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        context.set_timer(Span::from_ms(100), Timer::Tick);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let version = Version { counter: self.disk.get(), node: NodeId(0) };
        match request.call {
            Call::Read { .. } => {
                context.reply(request, Answer::Read(Some((Value(self.memory), version))));
            }
            Call::Add { .. } if self.me != NodeId(0) => context.reply(request, Answer::Redirect(NodeId(0))),
            Call::Insert { .. } => {
                let several = [9, 3, 5].map(|value| (Value(value), version));
                context.reply(request, Answer::Values(several.to_vec()));
            }
            Call::Remove { .. } => {
                let handed_back = context.token().map_or(0, |token| token[0]);
                let version = Version { counter: handed_back, ..version };
                context.reply_with(request, Answer::Written(version), Rc::from([handed_back + 1]));
            }
            Call::Write { .. } | Call::Cas { .. } | Call::Add { .. } => {
                context.note(Note::Counted);
                self.memory += 1;
                self.disk.set(self.disk.get() + 1);
                if self.syncs {
                    context.sync();
                }
                context.reply(request, Answer::Written(version));
            }
        }
    }

    fn on_message(&mut self, _from: NodeId, _message: Never, _context: &mut Context<'_, Self>) {}

    fn on_timer(&mut self, _timer: Timer, context: &mut Context<'_, Self>) {
        context.set_timer(Span::from_ms(100), Timer::Tick);
    }

    fn on_order(&mut self, order: Order<'_, Self>, _context: &mut Context<'_, Self>) {
        match order {
            Order::Configure(settings) => self.syncs = settings.syncs,
            Order::Command(Listed(command), _) => self.memory += 100 + u64::from(command),
            Order::Reshape(..) => {}
        }
    }

    fn view(&self, _view: &mut ReplicaView) {}

    fn keeps(&self, written: &Written, place: Place) -> bool {
        place == Place::Disk && self.disk.get() > written.version.counter
    }
}
