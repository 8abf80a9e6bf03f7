//! Two-phase commit: each node keeps a part of the keys, and what a client writes to several of them is written to all
//! or to none (Gray, *Notes on Data Base Operating Systems*, 1978, section 5.8).
//!
//! The node that a client asks is the *coordinator*. It asks the *participants*, the nodes that have the keys, whether
//! they can (`coordinating`). One that says yes has the writes on its disk and has given its word: it can neither
//! write them nor forget them before it hears the *verdict* (`participating`). Once all have said yes, the coordinator
//! puts the verdict on its own disk; that is the moment at which all is written. If one says no, or none comes in time,
//! nothing is.
//!
//! **Where it blocks.** A participant that said yes and does not hear the verdict is *in doubt*. Whatever it did alone
//! could be wrong, so it holds the keys, and everybody who wants them waits. It asks the coordinator again and again,
//! and by default the other participants too: one that knows the verdict tells it, and one that has not said yes
//! promises never to, which settles it (the cooperative termination protocol: Bernstein, Hadzilacos and Goodman,
//! *Concurrency Control and Recovery in Database Systems*, 1987, section 7.4). If all of them are in doubt, only the
//! coordinator's disk can tell.
//!
//! **Forgetting.** What is not in the coordinator's log was aborted (presumed abort: Mohan, Lindsay and Obermarck,
//! *Transaction Management in the R\* Distributed Database Management System*, 1986, section 3). So an abort is neither
//! logged nor acknowledged, and a commit is forgotten once every participant has acknowledged it. Here the coordinator
//! also notes what it has begun: a question that the network doubles must not begin a transaction again that was
//! already presumed aborted.
//!
//! **Reads of several keys** are transactions too, so nobody sees half of one. R* lets a participant that only read go
//! as soon as it has voted, because its locks are all taken by then; here they are taken by the first phase, and so
//! last until the second. A participant never waits for a key that another transaction holds, but says no: that way no
//! two wait for each other.
//!
//! Operations on one key need no transaction: the node that has the key carries them out, as a single copy would.

mod about;
mod captions;
mod contract;
mod coordinating;
mod disk;
mod flaws;
mod message;
mod participating;
pub(crate) mod profile;
mod view;

use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};
use netsplit_sim::frame::{Inspection, Leaderless, ReplicaView};
use netsplit_sim::history::{Call, QueryId};
use netsplit_sim::ids::{Key, NodeId, Value, Version};
use netsplit_sim::observe::caption::{Caption, Lane};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{About, Answer, Ask, Context, Label, Protocol, Request};
use netsplit_sim::time::Time;
use netsplit_watch_macro::watched;

use crate::texts;
use about::{Settings, note};
use captions::Outcome;
use coordinating::Voting;

pub use contract::{calls, contract};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::Message;

/// The most requests that wait for a key.
const WAITING: usize = 4_096;

#[derive(Clone)]
pub struct TwoPhaseCommit {
    me: NodeId,
    nodes: u16,
    settings: Settings,
    disk: Disk,
    /// Transactions that it coordinates and has not decided.
    voting: OrderedMap<QueryId, Voting>,
    /// Requests for keys that a transaction holds, and since when they wait.
    waiting: Vec<(Time, Request)>,
    /// Only for display. A crash loses it.
    last_outcome: Option<Outcome>,
}

#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// The votes took too long.
    Votes(QueryId),
    /// The verdict took too long.
    Verdict(QueryId),
    /// Not every participant has acknowledged the verdict.
    Acknowledgements(QueryId),
}

#[watched]
impl TwoPhaseCommit {
    /// The node that has a key.
    fn owner(&self, key: Key) -> NodeId {
        NodeId((key.0 % u32::from(self.nodes)) as u16)
    }

    fn participants(&self, ask: &Ask) -> OrderedSet<NodeId> {
        ask.parts.iter().map(|part| self.owner(part.call.key())).collect()
    }

    /// This node's parts of a transaction.
    fn own(&self, ask: &Ask) -> Vec<Request> {
        ask.parts.iter().filter(|part| self.owner(part.call.key()) == self.me).copied().collect()
    }

    /// Sends a message. One to itself takes no time.
    fn tell(&mut self, to: NodeId, message: Message, context: &mut Context<'_, Self>) {
        if to == self.me { self.handle(to, message, context) } else { context.send(to, message) }
    }

    fn handle(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Forward(request) => self.carry_out(request, context),
            Message::Prepare(ask) => self.prepare(from, ask, context),
            Message::Vote { transaction, vote } => self.take_vote(from, transaction, vote, context),
            Message::Verdict { transaction, commits } => self.end(from, transaction, commits, context),
            Message::Acknowledge(transaction) => self.acknowledged(from, transaction),
            Message::Inquire { ask, coordinator } => self.inquired(from, &ask, coordinator, context),
        }
    }

    /// Carries out an operation on one key, or lets it wait for the key.
    fn carry_out(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if self.settings.flaw != Flaw::IgnoresHeldKeys && self.holder(request.call).is_some() {
            if self.waiting.len() < WAITING {
                context.note(note::WAITS);
                self.waiting.push((context.clock(), request));
            } else {
                context.reply(request, Answer::Refused(texts::TOO_MANY_WAIT));
            }
            return;
        }
        let answer = match request.call {
            Call::Read { key } => self.disk.machine.read(key),
            call => {
                let version = self.next_version();
                let (answer, changed) = self.disk.machine.apply(request.op, call, version);
                context.sync();
                if changed {
                    context.visible(call.key(), request.op);
                }
                answer
            }
        };
        context.reply(request, answer);
    }

    fn next_version(&mut self) -> Version {
        let counter = self.disk.versions.get() + 1;
        self.disk.versions.set(counter);
        Version { counter, node: self.me }
    }
}

#[watched]
impl Protocol for TwoPhaseCommit {
    type Message = Message;
    type Timer = Timer;
    type Stable = Disk;

    fn about() -> About {
        about::about()
    }

    fn boot(me: NodeId, nodes: u16, parameters: &[u64], disk: Disk) -> Self {
        Self {
            me,
            nodes,
            settings: Settings::new(parameters),
            disk,
            voting: OrderedMap::new(),
            waiting: Vec::new(),
            last_outcome: None,
        }
    }

    fn stable(&mut self) -> &mut Disk {
        &mut self.disk
    }

    /// After a crash it goes on with what its log says is open.
    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        let decided: Vec<QueryId> = self.disk.decided.as_map().keys().copied().collect();
        let prepared: Vec<QueryId> = self.disk.prepared.as_map().keys().copied().collect();
        if decided.len() + prepared.len() > 0 {
            context.note(note::RECOVERED);
        }
        decided.into_iter().for_each(|transaction| self.remind(transaction, context));
        prepared.into_iter().for_each(|transaction| self.inquire(transaction, context));
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        self.tell(self.owner(request.call.key()), Message::Forward(request), context);
    }

    fn on_ask(&mut self, ask: Ask, context: &mut Context<'_, Self>) {
        self.begin(ask, context);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        self.handle(from, message, context);
    }

    fn on_timer(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        match timer {
            Timer::Votes(transaction) => self.abort(transaction, texts::VOTES_MISSING, context),
            Timer::Verdict(transaction) => self.inquire(transaction, context),
            Timer::Acknowledgements(transaction) => self.remind(transaction, context),
        }
    }

    fn on_configure(&mut self, parameters: &[u64], _context: &mut Context<'_, Self>) {
        self.settings = Settings::new(parameters);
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

    fn lane(&self, _key: Key) -> Lane {
        Lane { caption: captions::lane(self), ..Lane::default() }
    }

    fn timer_label(timer: Timer) -> u8 {
        match timer {
            Timer::Votes(_) => 0,
            Timer::Verdict(_) => 1,
            Timer::Acknowledgements(_) => 2,
        }
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn inspect(&self, inspection: &mut Inspection) {
        self.fill_inspection(inspection);
    }

    fn keeps_key(&self, key: Key) -> bool {
        self.owner(key) == self.me
    }

    /// A write that it promised counts as kept: only a verdict can take it away.
    fn keeps(&self, written: &Written) -> bool {
        let promised = || self.disk.prepared.as_map().values().flat_map(|prepared| &prepared.parts);
        self.disk.machine.past().contains(written.op) || promised().any(|(part, _)| part.op == written.op)
    }

    fn footprint(&self) -> usize {
        let transactions = self.voting.len() + self.disk.prepared.as_map().len();
        size_of::<Self>() + self.disk.machine.footprint() + self.disk.begun.footprint() + transactions * 200
    }

    fn leaderless(nodes: &[Option<&Self>], carries: &dyn Fn(NodeId, NodeId) -> bool) -> Option<Leaderless> {
        view::in_doubt(nodes, carries)
    }
}
