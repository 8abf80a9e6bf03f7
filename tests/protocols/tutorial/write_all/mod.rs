//! Write-all replication. A fixed primary, n1, acknowledges a write once every backup has stored it.

mod about;
mod contract;
mod flaws;
mod message;
pub(crate) mod profile;
mod settings;

use self::{about::Timer, flaws::Flaw, message::Message, settings::Settings};
use netsplit_protocols::{parts::Refusal, parts::state_machine::StateMachine, prelude::*};
use netsplit_sim::collections::ordered::OrderedMap;

const PRIMARY: NodeId = NodeId(0);

#[derive(Clone)]
pub(crate) struct WriteAll {
    me: NodeId,
    nodes: u16,
    settings: Settings,
    disk: StateMachine,
    /// The nodes that each write still waits for. A crash loses this, and the clients time out.
    waiting: OrderedMap<OpId, Vec<NodeId>>,
}

#[watched]
impl Protocol for WriteAll {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Never;
    type Command = Never;
    type Disk = StateMachine;

    const NAME: Name = about::NAME;
    const DRAWING: Drawing<Self> = Drawing {
        inspect: |node, state| state.fields.push(("pending writes", node.waiting.len().to_string())),
        ..Drawing::NONE
    };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, disk: StateMachine) -> Self {
        Self { me, nodes, settings: *settings, disk, waiting: OrderedMap::new() }
    }

    fn disk(&mut self) -> &mut StateMachine {
        &mut self.disk
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let counter = self.disk.get(request.call.key()).map_or(0, |cell| cell.version.counter) + 1;
        let next = Version { counter, node: PRIMARY };
        let answer = match request.call {
            _ if self.me != PRIMARY => Answer::Redirect(PRIMARY),
            Call::Read { key } => self.disk.read(key),
            // A retry keeps its original version, so no node stores it twice.
            Call::Write { .. } => self.disk.answer(request.op).unwrap_or(Answer::Written(next)),
            _ => Answer::Refused(Refusal::OnlyRegisters.reason()),
        };
        let Answer::Written(version) = answer else { return context.reply(request, answer) };
        self.store(request, version, context);
        self.waiting.insert(request.op, (0..self.nodes).map(NodeId).collect());
        self.confirm(PRIMARY, request, version, context);
        self.on_timer(Timer::Send(request, version), context);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Store(request, version) => {
                self.store(request, version, context);
                context.send(PRIMARY, Message::Stored(request, version));
            }
            Message::Stored(request, version) => self.confirm(from, request, version, context),
        }
    }

    fn on_timer(&mut self, Timer::Send(request, version): Timer, context: &mut Context<'_, Self>) {
        let Some(backups) = self.waiting.get(&request.op) else { return };
        backups.iter().for_each(|&backup| context.send(backup, Message::Store(request, version)));
        context.set_timer(self.settings.resend, Timer::Send(request, version));
    }

    fn on_order(&mut self, order: Order<'_, Self>, _context: &mut Context<'_, Self>) {
        let Order::Configure(settings) = order else { return };
        self.settings = *settings;
    }

    fn view(&self, view: &mut ReplicaView) {
        (view.leads, view.role) = if self.me == PRIMARY { (true, "primary") } else { (false, "backup") };
        self.disk.view(view);
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        place == Place::Disk && self.disk.get(written.key).is_some_and(|cell| cell.version >= written.version)
    }
}

#[watched]
impl WriteAll {
    /// Messages can arrive late or twice, so a node ignores a version that isn't newer than its own.
    fn store(&mut self, request: Request, version: Version, context: &mut Context<'_, Self>) {
        if self.disk.get(request.call.key()).is_none_or(|cell| cell.version < version) {
            self.disk.carry_out(request.op, request.call, version);
            context.visible(request.call.key(), request.op);
        }
        if self.settings.flaw != Flaw::AcksBeforeSync {
            context.sync();
        }
    }

    fn confirm(&mut self, node: NodeId, request: Request, version: Version, context: &mut Context<'_, Self>) {
        let Some(nodes) = self.waiting.get_mut(&request.op) else { return };
        nodes.retain(|other| *other != node);
        if nodes.is_empty() {
            self.waiting.remove(&request.op);
            context.reply(request, Answer::Written(version));
        }
    }
}
