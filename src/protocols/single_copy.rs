//! A single copy: one node, n1, holds the data, and everybody else sends clients there. It is what all
//! replication is compared with.
//!
//! The node carries out one operation after the other, makes it durable, and answers. So there is only
//! one order of operations, and everything that a register can promise holds without any protocol at all:
//! this is the "single copy" that *linearizable* (Herlihy and Wing, *Linearizability: A Correctness
//! Condition for Concurrent Objects*, 1990) means, and the "one-copy" of one-copy serializability. What it
//! does not give is why the other protocols exist: while the node is down nobody is served, a client on
//! the other side of the world waits for light, and if the disk is gone so is everything.
//!
//! A request that reaches another node is forwarded to n1, which answers the client itself, or the client
//! is told to ask there (`routing`). A request that a client repeats is answered, not applied again.

mod about;
mod contract;
mod disk;
mod flaws;
mod portable;
pub(crate) mod profile;

use netsplit_sim::frame::{Inspection, ReplicaView};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Endpoint, Key, NodeId, OpId, Value, Version};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{About, Answer, Context, Label, Protocol, Request};
use netsplit_watch_macro::watched;

use crate::parts::state_machine::NO_SETS;

pub use contract::{calls, contract};
pub use disk::Disk;
pub use flaws::Flaw;

const HOLDER: NodeId = NodeId(0);
/// The index of the parameter `flaw`.
const FLAW: usize = 1;

#[derive(Clone)]
pub struct SingleCopy {
    me: NodeId,
    redirects: bool,
    flaw: Flaw,
    disk: Disk,
}

/// What nodes send to each other: a client's request, on to the node that holds the data.
#[derive(Clone, Debug, Hash)]
pub struct Forward(Request);

#[derive(Clone, Copy, Debug)]
pub enum NoTimer {}

#[watched]
impl SingleCopy {
    fn carry_out(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let answer = match request.call {
            Call::Read { key } => self.disk.machine.read(key),
            Call::Insert { .. } | Call::Remove { .. } => NO_SETS,
            Call::Write { .. } | Call::Cas { .. } | Call::Add { .. } => self.apply(request, context),
        };
        context.reply(request, answer);
    }

    fn apply(&mut self, request: Request, context: &mut Context<'_, Self>) -> Answer {
        if self.flaw != Flaw::AppliesRetries
            && let Some(answer) = self.disk.machine.answer(request.op)
        {
            return answer;
        }
        let counter = self.disk.applied.get() + 1;
        // With the flaw, every request gets a new id, so the state machine can't recognise a retry.
        let op = if self.flaw == Flaw::AppliesRetries { OpId(u32::MAX - counter as u32) } else { request.op };
        let version = Version { counter, node: HOLDER };
        let (answer, changed) = self.disk.machine.apply(op, request.call, version);
        self.disk.applied.set(counter);
        if self.flaw != Flaw::AnswersBeforeSync {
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
    type Message = Forward;
    type Timer = NoTimer;
    type Stable = Disk;

    fn about() -> About {
        about::about()
    }

    fn boot(me: NodeId, _nodes: u16, parameters: &[u64], disk: Disk) -> Self {
        Self { me, redirects: redirects(parameters), flaw: Flaw::at(parameters, FLAW), disk }
    }

    fn stable(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if self.me == HOLDER {
            self.carry_out(request, context);
        } else if self.redirects {
            context.reply(request, Answer::Redirect(HOLDER));
        } else {
            context.send(HOLDER, Forward(request));
        }
    }

    fn on_message(&mut self, _from: NodeId, Forward(request): Forward, context: &mut Context<'_, Self>) {
        self.carry_out(request, context);
    }

    fn on_timer(&mut self, timer: NoTimer, _context: &mut Context<'_, Self>) {
        match timer {}
    }

    fn on_configure(&mut self, parameters: &[u64], _context: &mut Context<'_, Self>) {
        self.redirects = redirects(parameters);
        self.flaw = Flaw::at(parameters, FLAW);
    }

    fn forge(Forward(request): &mut Forward, forged: Value) {
        request.call.forge(forged);
    }

    fn label(Forward(request): &Forward) -> Label {
        Label { kind: 0, bytes: 64, op: Some(request.op), version: None }
    }

    fn timer_label(timer: NoTimer) -> u8 {
        match timer {}
    }

    fn view(&self, view: &mut ReplicaView) {
        view.leads = self.me == HOLDER;
        view.role = if view.leads { "server" } else { "proxy" };
        // A proxy may hold what its group started with, but nobody reads that.
        if view.leads {
            self.disk.machine.view(view);
        }
    }

    fn inspect(&self, inspection: &mut Inspection) {
        if self.me == HOLDER {
            inspection.fields.push(("operations applied", self.disk.applied.get().to_string()));
        } else {
            inspection.fields.push(("server", Endpoint::from(HOLDER).to_string()));
        }
    }

    fn keeps_key(&self, _key: Key) -> bool {
        self.me == HOLDER
    }

    fn keeps(&self, written: &Written) -> bool {
        self.me == HOLDER && self.disk.machine.past().contains(written.op)
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.machine.footprint()
    }
}

fn redirects(parameters: &[u64]) -> bool {
    parameters.first() == Some(&1)
}
