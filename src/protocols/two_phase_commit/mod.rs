//! Two-phase commit (Gray, *Notes on Data Base Operating Systems*, 1978, section 5.8). Each node stores
//! different keys, and a transaction that writes to several nodes commits on all of them or on none.
//!
//! The algorithm is in `coordinator.rs` and `participant.rs`, with its log in `disk.rs`.
//! This file dispatches messages to the two roles, and executes single-key operations.
//!
//! The node that gets the client's request is the **coordinator**. It sends `Prepare` to the
//! **participants**, which are the nodes that own the keys. A participant that votes yes has its writes on
//! disk, and can neither apply nor discard them until it learns the **decision** (the message `Verdict`).
//! Once all have voted yes, the coordinator writes the decision to its own disk, which is the commit point.
//! If a participant votes no, or doesn't vote in time, the transaction aborts.
//!
//! **Blocking.** A participant that voted yes and hasn't learned the decision is **in doubt**. Either choice
//! could be wrong if it decided alone, so it keeps its keys locked, and requests for them wait. It asks the
//! coordinator repeatedly, and by default the other participants too. A participant that knows the decision
//! reports it. One that hasn't voted yes promises that it never will, so the transaction can abort. This is
//! the cooperative termination protocol (Bernstein, Hadzilacos and Goodman, *Concurrency Control and Recovery
//! in Database Systems*, 1987, section 7.4). If every participant is in doubt, they all have to wait for the
//! coordinator.
//!
//! **Presumed abort** (Mohan, Lindsay and Obermarck, *Transaction Management in the R\* Distributed Database
//! Management System*, 1986, section 3). A transaction with no decision in the coordinator's log counts as
//! aborted. So an abort is neither logged nor acknowledged, and a commit is forgotten once every participant
//! has acknowledged it. Here the coordinator also records which transactions it has begun, so that a
//! duplicated request can't restart one that was presumed aborted.
//!
//! **Reads of several keys** are transactions too, so no client sees half of a transaction. R\* releases a
//! read-only participant as soon as it has voted, because all locks have been acquired by then. Here locks
//! are acquired in the first phase, so they have to be held until the second. A participant votes no instead
//! of waiting for a locked key, which prevents deadlocks.
//!
//! An operation on one key needs no transaction. The key's owner executes it, as a single node would.

mod about;
mod captions;
mod contract;
mod coordinator;
mod disk;
mod flaws;
mod message;
mod participant;
pub(crate) mod profile;
mod settings;
mod view;

use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};
use netsplit_sim::history::QueryId;
use netsplit_sim::protocol::Ask;
use netsplit_sim::time::Time;

use crate::parts::flow::{Backoff, Replies};
use crate::prelude::*;
use captions::Outcome;
use coordinator::Voting;

pub use about::{Note, Refusal, Timer};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::{Kind, Message};
pub use settings::{Asked, Settings};

/// The most requests that can wait for locked keys on one node.
const MAX_WAITING: usize = 4_096;

#[derive(Clone)]
pub struct TwoPhaseCommit {
    me: NodeId,
    nodes: u16,
    settings: Settings,
    disk: Disk,
    /// The transactions that this node coordinates and hasn't decided yet.
    voting: OrderedMap<QueryId, Voting>,
    /// The requests that wait for a locked key, each with its arrival time.
    waiting: Vec<(Time, Request)>,
    replies: Replies,
    /// This is only for display. A crash loses it.
    last_outcome: Option<Outcome>,
}

#[watched]
impl TwoPhaseCommit {
    /// The node that stores a key.
    fn owner(&self, key: Key) -> NodeId {
        NodeId((key.0 % u32::from(self.nodes)) as u16)
    }

    fn participants(&self, ask: &Ask) -> OrderedSet<NodeId> {
        ask.parts.iter().map(|part| self.owner(part.call.key())).collect()
    }

    /// The operations of a transaction whose keys this node stores.
    fn local_parts(&self, ask: &Ask) -> Vec<Request> {
        ask.parts.iter().filter(|part| self.owner(part.call.key()) == self.me).copied().collect()
    }

    /// A message to one of this node's own roles doesn't use the network.
    fn send(&mut self, to: NodeId, message: Message, context: &mut Context<'_, Self>) {
        if to == self.me { self.handle(to, message, context) } else { context.send(to, message) }
    }

    /// Whether the last message about a transaction is probably still queued, so that repeating it would only add to the queue.
    fn is_queued(&self, to: NodeId, transaction: QueryId, context: &Context<'_, Self>) -> bool {
        self.replies.is_queued(to, transaction.0.into(), self.settings.again, context)
    }

    fn handle(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Forward(request) => self.execute(request, context),
            Message::Prepare(ask) => self.on_prepare(from, ask, context),
            Message::Vote { transaction, vote } => self.on_vote(from, transaction, vote, context),
            Message::Verdict { transaction, commits } => {
                self.on_decision(from, transaction, commits, context);
            }
            Message::Acknowledge(transaction) => self.on_acknowledge(from, transaction),
            Message::Inquire { ask, coordinator } => self.on_inquire(from, &ask, coordinator, context),
        }
    }

    /// Executes a single-key operation, or queues it if a transaction has locked the key.
    fn execute(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if self.settings.flaw != Flaw::IgnoresHeldKeys && self.lock_holder(request.call).is_some() {
            if self.waiting.len() < MAX_WAITING {
                context.note(Note::WaitsForLock);
                self.waiting.push((context.clock(), request));
            } else {
                context.reply(request, Answer::RefusedAttempt(Reason::ShardQueueFull));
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
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Never;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const ABILITIES: Abilities<Self> = Abilities { transactions: true, ..Abilities::NONE };
    const DRAWING: Drawing<Self> =
        Drawing { inspect: Self::inspect, lane: captions::lane, leaderless: view::in_doubt, ..Drawing::NONE };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, disk: Disk) -> Self {
        Self {
            me,
            nodes,
            settings: *settings,
            disk,
            voting: OrderedMap::new(),
            waiting: Vec::new(),
            replies: Replies::default(),
            last_outcome: None,
        }
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    /// After a crash, the node resumes the open transactions in its log.
    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        let decided: Vec<QueryId> = self.disk.decided.as_map().keys().copied().collect();
        let prepared: Vec<QueryId> = self.disk.prepared.as_map().keys().copied().collect();
        if decided.len() + prepared.len() > 0 {
            context.note(Note::Recovered);
        }
        decided.into_iter().for_each(|transaction| self.send_commit(transaction, None, context));
        prepared.into_iter().for_each(|transaction| self.inquire(transaction, Backoff::default(), context));
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        self.send(self.owner(request.call.key()), Message::Forward(request), context);
    }

    fn on_ask(&mut self, ask: Ask, context: &mut Context<'_, Self>) {
        self.begin(ask, context);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        if let Message::Vote { transaction, .. }
        | Message::Verdict { transaction, .. }
        | Message::Acknowledge(transaction) = message
        {
            self.replies.record(from, transaction.0.into(), context);
        }
        self.handle(from, message, context);
    }

    fn on_timer(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        match timer {
            Timer::Votes(transaction) => self.abort(transaction, Reason::VotesMissing, context),
            Timer::Verdict(transaction, backoff) => self.inquire(transaction, backoff, context),
            Timer::Acknowledgement(transaction, backoff) => {
                self.send_commit(transaction, Some(backoff), context);
            }
        }
    }

    fn on_order(&mut self, order: Order<'_, Self>, _context: &mut Context<'_, Self>) {
        if let Order::Configure(settings) = order {
            self.settings = *settings;
        }
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        let owner = self.owner(check.call.key());
        if owner == self.me { Readiness::Serves } else { Readiness::Forwards(owner) }
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps_key(&self, key: Key) -> bool {
        self.owner(key) == self.me
    }

    /// A prepared write counts as kept, because only a decision to abort can discard it.
    fn keeps(&self, written: &Written, place: Place) -> bool {
        let promised = || self.disk.prepared.as_map().values().flat_map(|prepared| &prepared.parts);
        place == Place::Disk
            && (self.disk.machine.past().contains(written.op)
                || promised().any(|(part, _)| part.op == written.op))
    }

    fn footprint(&self) -> usize {
        let transactions = self.voting.len() + self.disk.prepared.as_map().len();
        size_of::<Self>() + self.disk.machine.footprint() + self.disk.begun.footprint() + transactions * 200
    }
}
