//! No replication: one node, n1, stores all the data. This is the baseline that the other protocols are
//! compared with.
//!
//! The whole algorithm is in this file, and its durable state is in `disk.rs`.
//!
//! The node executes one operation at a time, flushes each write to disk, and responds. So operations have a
//! single order, and every guarantee of a register holds without any coordination. This is the "single copy"
//! that a *linearizable* system imitates (Herlihy and Wing, *Linearizability: A Correctness Condition for
//! Concurrent Objects*, 1990), and the "one-copy" of one-copy serializability. Its weaknesses are why the
//! other protocols exist: the data is unavailable while the node is down, distant clients have high latency,
//! and losing one disk loses everything.
//!
//! Any other node either forwards a request to n1, which responds directly to the client, or redirects the
//! client to n1 (the parameter `routing`). A retry gets the original response, and isn't executed again.

mod about;
mod contract;
mod disk;
mod flaws;
mod message;
mod portable;
pub(crate) mod profile;
mod settings;
mod view;

use netsplit_sim::layout::Routing;

use crate::parts::state_machine::NO_SETS;
use crate::prelude::*;

pub(crate) use contract::tolerance;
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::Message;
pub use settings::Settings;

const SERVER: NodeId = NodeId(0);

#[derive(Clone)]
pub struct SingleCopy {
    me: NodeId,
    settings: Settings,
    disk: Disk,
}

#[watched]
impl SingleCopy {
    fn execute(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let answer = match request.call {
            Call::Read { key } => self.disk.machine.read(key),
            Call::Insert { .. } | Call::Remove { .. } => NO_SETS,
            Call::Write { .. } | Call::Cas { .. } | Call::Add { .. } => self.apply(request, context),
        };
        context.reply(request, answer);
    }

    fn apply(&mut self, request: Request, context: &mut Context<'_, Self>) -> Answer {
        if self.settings.flaw != Flaw::AppliesRetries
            && let Some(answer) = self.disk.machine.answer(request.op)
        {
            return answer;
        }
        let counter = self.disk.applied.get() + 1;
        let version = Version { counter, node: SERVER };
        let (answer, changed) = self.disk.machine.carry_out(request.op, request.call, version);
        self.disk.applied.set(counter);
        if self.settings.flaw != Flaw::AnswersBeforeSync {
            context.sync();
        }
        if changed {
            context.visible(request.call.key(), request.op);
        }
        answer
    }
}

#[watched]
impl Protocol for SingleCopy {
    type Settings = Settings;
    type Message = Message;
    type Timer = Never;
    type Note = Never;
    type Command = Never;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const DRAWING: Drawing<Self> = Drawing { inspect: Self::inspect, ..Drawing::NONE };

    fn boot(me: NodeId, _nodes: u16, settings: &Settings, disk: Disk) -> Self {
        Self { me, settings: *settings, disk }
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if self.me == SERVER {
            self.execute(request, context);
        } else if self.settings.routing == Routing::Redirect {
            context.reply(request, Answer::Redirect(SERVER));
        } else {
            context.send(SERVER, Message::Forward(request));
        }
    }

    fn on_message(
        &mut self,
        _from: NodeId,
        Message::Forward(request): Message,
        context: &mut Context<'_, Self>,
    ) {
        self.execute(request, context);
    }

    fn on_timer(&mut self, _timer: Never, _context: &mut Context<'_, Self>) {}

    fn on_order(&mut self, order: Order<'_, Self>, _context: &mut Context<'_, Self>) {
        if let Order::Configure(settings) = order {
            self.settings = *settings;
        }
    }

    fn readiness(&self, _check: &HealthCheck) -> Readiness {
        match self.settings.routing {
            _ if self.me == SERVER => Readiness::Serves,
            Routing::Redirect => Readiness::Redirects(SERVER),
            Routing::Forward => Readiness::Forwards(SERVER),
        }
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps_key(&self, _key: Key) -> bool {
        self.me == SERVER
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        place == Place::Disk && self.me == SERVER && self.disk.machine.past().contains(written.op)
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.machine.footprint()
    }
}
