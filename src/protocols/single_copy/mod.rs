//! No replication: one node, n1, stores all the data. This is the baseline that the other protocols are
//! compared with.
//!
//! The whole algorithm is in this file, and its durable state is in `single_copy/disk.rs`.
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
mod portable;
pub(crate) mod profile;

use netsplit_sim::frame::{Inspection, ReplicaView, Stores};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Endpoint, Key, NodeId, Value, Version};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{
    About, Answer, Context, HealthCheck, Label, Level, Protocol, Readiness, Request,
};
use netsplit_watch_macro::watched;

use crate::parts::state_machine::NO_SETS;

pub(crate) use contract::tolerance;
pub use contract::{calls, contract};
pub use disk::Disk;
pub use flaws::Flaw;

const SERVER: NodeId = NodeId(0);
/// The index of the parameter `flaw`.
const FLAW: usize = 1;

#[derive(Clone)]
pub struct SingleCopy {
    me: NodeId,
    redirects: bool,
    flaw: Flaw,
    disk: Disk,
}

/// The only message between nodes: a client's request, forwarded to the node that stores the data.
#[derive(Clone, Debug, Hash)]
pub struct Forward(Request);

#[derive(Clone, Copy, Debug)]
pub enum NoTimer {}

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
        if self.flaw != Flaw::AppliesRetries
            && let Some(answer) = self.disk.machine.answer(request.op)
        {
            return answer;
        }
        let counter = self.disk.applied.get() + 1;
        let version = Version { counter, node: SERVER };
        let (answer, changed) = self.disk.machine.carry_out(request.op, request.call, version);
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
        if self.me == SERVER {
            self.execute(request, context);
        } else if self.redirects {
            context.reply(request, Answer::Redirect(SERVER));
        } else {
            context.send(SERVER, Forward(request));
        }
    }

    fn on_message(&mut self, _from: NodeId, Forward(request): Forward, context: &mut Context<'_, Self>) {
        self.execute(request, context);
    }

    fn on_timer(&mut self, timer: NoTimer, _context: &mut Context<'_, Self>) {
        match timer {}
    }

    fn on_configure(&mut self, parameters: &[u64], _context: &mut Context<'_, Self>) {
        self.redirects = redirects(parameters);
        self.flaw = Flaw::at(parameters, FLAW);
    }

    fn forwards(&self, _call: netsplit_sim::history::Call, _level: Level) -> bool {
        self.me != SERVER
    }

    fn is_forwarded_request(_message: &Forward) -> bool {
        true
    }

    fn readiness(&self, _check: &HealthCheck) -> Readiness {
        if self.me == SERVER {
            Readiness::Serves
        } else if self.redirects {
            Readiness::Redirects(SERVER)
        } else {
            Readiness::Forwards(SERVER)
        }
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
        view.leads = self.me == SERVER;
        view.role = if view.leads { "server" } else { "proxy" };
        view.stores = if view.leads { Stores::Data } else { Stores::Nothing };
        // A proxy may have the data that its shard started with, but it never serves that data.
        if view.leads {
            self.disk.machine.view(view);
        }
    }

    fn inspect(&self, inspection: &mut Inspection) {
        if self.me == SERVER {
            inspection.fields.push(("operations applied", self.disk.applied.get().to_string()));
        } else {
            inspection.fields.push(("server", Endpoint::from(SERVER).to_string()));
        }
    }

    fn keeps_key(&self, _key: Key) -> bool {
        self.me == SERVER
    }

    fn keeps(&self, written: &Written) -> bool {
        self.me == SERVER && self.disk.machine.past().contains(written.op)
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.machine.footprint()
    }
}

fn redirects(parameters: &[u64]) -> bool {
    parameters.first() == Some(&1)
}
