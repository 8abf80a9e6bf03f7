//! Write-all replication with a fixed primary. n1 orders every operation, and acknowledges a write once all backups have
//! stored it. There is no failover.

mod about;
mod contract;
mod flaws;
pub(crate) mod profile;

use netsplit_protocols::parts::state_machine::StateMachine;
use netsplit_sim::durable::Kept;
use netsplit_sim::durable_parts;
use netsplit_sim::frame::{Inspection, ReplicaView};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{NodeId, OpId, Value, Version};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{About, Answer, Context, Label, Protocol, Request};
use netsplit_sim::time::Span;
use netsplit_watch_macro::watched;

pub(crate) use contract::{calls, contract};
use flaws::Flaw;

const PRIMARY: NodeId = NodeId(0);
const UNSUPPORTED: &str = "this store supports only reads, writes and deletes";

#[derive(Clone)]
pub(crate) struct WriteAll {
    me: NodeId,
    nodes: u16,
    resend_after: Span,
    flaw: Flaw,
    disk: Disk,
    /// On the primary: the writes that are not yet acknowledged. A crash loses this list, and their clients time out.
    pending: Vec<Pending>,
}

/// The state that survives a crash.
#[derive(Clone, Default)]
pub(crate) struct Disk {
    data: StateMachine,
    /// On the primary: the counter of the newest version.
    counter: Kept<u64>,
}

durable_parts!(Disk: data, counter);

#[derive(Clone)]
struct Pending {
    request: Request,
    version: Version,
    /// The backups that have not confirmed the write.
    waiting_for: Vec<NodeId>,
}

#[derive(Clone, Hash)]
pub(crate) enum Message {
    Store(Request, Version),
    Stored(OpId),
}

#[watched]
impl WriteAll {
    fn write(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let counter = self.disk.counter.get() + 1;
        self.disk.counter.set(counter);
        // For a retry, `apply` returns the original answer and doesn't write again.
        let (answer, changed) =
            self.disk.data.apply(request.op, request.call, Version { counter, node: PRIMARY });
        if self.flaw != Flaw::AcksBeforeSync {
            context.sync();
        }
        if changed {
            context.visible(request.call.key(), request.op);
        }
        match answer {
            Answer::Written(version) if self.nodes > 1 => {
                self.pending.push(Pending {
                    request,
                    version,
                    waiting_for: (1..self.nodes).map(NodeId).collect(),
                });
                self.replicate(request.op, context);
            }
            other => context.reply(request, other),
        }
    }

    /// Sends a pending write to the backups that haven't confirmed it, and sets a timer to send it again.
    fn replicate(&self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(pending) = self.pending.iter().find(|pending| pending.request.op == op) else { return };
        for &backup in &pending.waiting_for {
            context.send(backup, Message::Store(pending.request, pending.version));
        }
        context.set_timer(self.resend_after, op);
    }

    fn store(&mut self, request: Request, version: Version, context: &mut Context<'_, Self>) {
        // Messages can arrive late or twice, so a backup ignores a version that isn't newer than its own.
        let key = request.call.key();
        if self.disk.data.get(key).is_none_or(|cell| cell.version < version) {
            self.disk.data.carry_out(request.op, request.call, version);
            context.visible(key, request.op);
        }
        context.sync();
        context.send(PRIMARY, Message::Stored(request.op));
    }

    fn confirm(&mut self, op: OpId, backup: NodeId, context: &mut Context<'_, Self>) {
        for pending in self.pending.iter_mut().filter(|pending| pending.request.op == op) {
            pending.waiting_for.retain(|other| *other != backup);
            if pending.waiting_for.is_empty() {
                context.reply(pending.request, Answer::Written(pending.version));
            }
        }
        self.pending.retain(|pending| !pending.waiting_for.is_empty());
    }
}

#[watched]
impl Protocol for WriteAll {
    type Message = Message;
    /// The write to send again.
    type Timer = OpId;
    type Stable = Disk;

    fn about() -> About {
        about::about()
    }

    fn boot(me: NodeId, nodes: u16, parameters: &[u64], disk: Disk) -> Self {
        let (resend_after, flaw) = (Span(parameters[0]), Flaw::at(parameters, 1));
        Self { me, nodes, resend_after, flaw, disk, pending: Vec::new() }
    }

    fn stable(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match request.call {
            _ if self.me != PRIMARY => context.reply(request, Answer::Redirect(PRIMARY)),
            Call::Read { key } => context.reply(request, self.disk.data.read(key)),
            Call::Write { .. } => self.write(request, context),
            _ => context.reply(request, Answer::Refused(UNSUPPORTED)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Store(request, version) => self.store(request, version, context),
            Message::Stored(op) => self.confirm(op, from, context),
        }
    }

    fn on_timer(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        self.replicate(op, context);
    }

    fn on_configure(&mut self, parameters: &[u64], _context: &mut Context<'_, Self>) {
        self.resend_after = Span(parameters[0]);
        self.flaw = Flaw::at(parameters, 1);
    }

    fn forge(message: &mut Message, value: Value) {
        if let Message::Store(request, _) = message {
            request.call.forge(value);
        }
    }

    fn label(message: &Message) -> Label {
        match *message {
            Message::Store(request, version) => Label {
                kind: 0,
                bytes: 64,
                op: Some(request.op),
                version: Some((request.call.key(), version)),
            },
            Message::Stored(op) => Label { kind: 1, bytes: 16, op: Some(op), version: None },
        }
    }

    fn timer_label(_timer: OpId) -> u8 {
        0
    }

    fn view(&self, view: &mut ReplicaView) {
        view.leads = self.me == PRIMARY;
        view.role = if view.leads { "primary" } else { "backup" };
        self.disk.data.view(view);
    }

    fn inspect(&self, inspection: &mut Inspection) {
        inspection.fields.push(("pending writes", self.pending.len().to_string()));
    }

    fn keeps(&self, written: &Written) -> bool {
        self.disk.data.get(written.key).is_some_and(|cell| cell.version >= written.version)
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.data.footprint() + self.pending.len() * size_of::<Pending>()
    }
}
