//! Single-decree Paxos (Lamport, *Paxos Made Simple*, 2001, sections 2.2 to 2.4), with a separate instance for each key.
//!
//! The algorithm is in `proposer.rs` and `acceptor.rs`, with its durable state in `disk.rs`. This file dispatches requests and
//! messages to them.
//!
//! A **proposer** picks a new proposal number, and sends it to the **acceptors** in a `Prepare`. An acceptor promises to
//! reject all lower numbers, and reports the last proposal that it accepted. With promises from a majority, the proposer sends
//! an `Accept` with the highest-numbered value that they reported, or with its own value if they reported none. A value is
//! **chosen** once a majority has accepted it under one number. The proposer is also the learner (section 2.3).
//!
//! Promises, accepted proposals and a proposer's last number are on disk before any message reveals them (section 2.5).
//!
//! For clients, each key is a register that can be written once. A write is acknowledged if its own value is chosen, and
//! refused if another is. A read first sends a `Query`, which asks for no promise, so that reads can't starve writes. The key
//! is empty if a majority has accepted nothing. Otherwise the read runs the two phases without a value of its own, and so
//! completes the proposal that it finds (section 2.3). A node that has learned the value responds immediately.
//!
//! Deviations from the paper:
//!
//! - There is no distinguished proposer (section 2.4). Competing proposers retry after a random delay, and give up after
//!   [`ATTEMPTS`] attempts.
//! - An acceptor responds to a number that is too low with `Reject`, so that the proposer's next number is high enough.

mod about;
mod acceptor;
mod captions;
mod contract;
mod disk;
mod flaws;
mod message;
pub(crate) mod profile;
mod proposer;
mod redirect;
mod settings;
mod view;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable::Durable;

use crate::parts::durable_map::DurableMap;
use crate::parts::flow::Replies;
use crate::parts::store::Cell;
use crate::prelude::*;

pub use about::{Note, Refusal, Timer};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::{Body, Message};
pub use settings::{Asked, Settings};

use disk::Instance;
use proposer::Attempt;
use redirect::Route;

/// How many attempts a proposer makes before it gives up on its requests.
pub const ATTEMPTS: u8 = 10;

#[derive(Clone)]
pub struct Paxos {
    me: NodeId,
    nodes: u16,
    settings: Settings,
    disk: Disk,
    /// The proposals of this node that are in progress. A crash loses them.
    attempts: OrderedMap<Key, Attempt>,
    replies: Replies,
    route: Route,
}

#[watched]
impl Paxos {
    fn instance(&self, key: Key) -> Instance {
        self.disk.instances.get(&key).copied().unwrap_or_default()
    }

    fn save(&mut self, key: Key, instance: Instance, context: &mut Context<'_, Self>) {
        self.disk.instances.insert(key, instance);
        context.sync();
    }

    /// The number of acceptors. They are the lowest-numbered nodes.
    fn acceptors(&self) -> u16 {
        self.nodes - self.disk.proposers.get().unwrap_or_else(|| self.settings.separate_proposers(self.nodes))
    }

    fn majority(&self) -> u16 {
        self.acceptors() / 2 + 1
    }

    /// The id of the first proposer. All later nodes are proposers too. If every node is an acceptor, this is
    /// 0.
    fn first_proposer(&self) -> u16 {
        self.acceptors() % self.nodes
    }

    /// A message to one of this node's own roles doesn't use the network.
    fn send(&mut self, to: NodeId, message: Message, context: &mut Context<'_, Self>) {
        if to == self.me {
            self.on_message(to, message, context);
        } else {
            context.send(to, message);
        }
    }
}

/// The response to a request for a key whose value is chosen.
fn outcome(request: Request, chosen: Cell) -> Answer {
    match (request.call, chosen.op == request.op) {
        (Call::Read { .. }, _) => Answer::Read(Some((chosen.value, chosen.version))),
        (Call::Cas { .. }, true) => Answer::Swapped(chosen.version),
        (Call::Cas { .. }, false) => Answer::NotSwapped,
        (_, true) => Answer::Written(chosen.version),
        (_, false) => Answer::Refused(Reason::AlreadyChosen),
    }
}

#[watched]
impl Protocol for Paxos {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Never;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const DRAWING: Drawing<Self> = Drawing { inspect: Self::inspect, lane: Self::lane, ..Drawing::NONE };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, mut disk: Disk) -> Self {
        if settings.flaw == Flaw::ForgetsOnRestart {
            disk.instances = DurableMap::default();
        }
        if disk.proposers.get().is_none() {
            disk.proposers.set(Some(settings.separate_proposers(nodes)));
            disk.proposers.synced();
        }
        Self {
            me,
            nodes,
            settings: *settings,
            disk,
            attempts: OrderedMap::new(),
            replies: Replies::default(),
            route: Route::default(),
        }
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if !matches!(request.call, Call::Read { .. } | Call::Write { .. } | Call::Cas { from: None, .. })
            || request.call.writes() == Some(Value::TOMBSTONE)
        {
            context.reply(request, Answer::Refused(Refusal::WriteOnce.reason()));
        } else if let Some(chosen) = self.disk.learned.get(request.call.key()) {
            context.reply(request, outcome(request, chosen));
        } else if self.me.0 < self.first_proposer() {
            self.redirect(request, context);
        } else {
            self.enqueue(request, context);
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        let response = match message.body {
            Body::Prepare => self.on_prepare(message, context),
            Body::Accept(cell) => self.on_accept(message, cell, context),
            Body::Chosen(cell) => return self.learn(message.key, cell, context),
            Body::Query => Body::Report(self.instance(message.key).accepted.is_some()),
            Body::Report(_) if message.number == redirect::PROBE => return self.on_probe_response(from),
            Body::Promise(_) | Body::Accepted(_) | Body::Reject(_) | Body::Report(_) => {
                return self.on_response(from, message, context);
            }
        };
        self.send(from, Message { body: response, ..message }, context);
    }

    fn on_timer(&mut self, Timer::Retry(key): Timer, context: &mut Context<'_, Self>) {
        self.retry(key, context);
    }

    fn on_order(&mut self, order: Order<'_, Self>, _context: &mut Context<'_, Self>) {
        if let Order::Configure(settings) = order {
            self.settings = *settings;
        }
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        if self.me.0 < self.first_proposer() {
            return Readiness::Redirects(self.known_proposer());
        }
        let acceptors = Nodes::first(self.acceptors().into());
        Readiness::with_quorum(acceptors.majority_in(check.reached), acceptors)
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    /// A node that is only an acceptor stores no chosen values, unless proposers announce them or a client has asked it.
    fn keeps_key(&self, _key: Key) -> bool {
        let is_proposer = self.me.0 >= self.first_proposer();
        is_proposer || self.settings.announce || self.disk.learned.iter().next().is_some()
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        let accepted = self.instance(written.key).accepted.map(|(_, cell)| cell);
        let cells = [accepted, self.disk.learned.get(written.key)];
        place == Place::Disk && cells.iter().flatten().any(|cell| cell.op == written.op)
    }

    fn footprint(&self) -> usize {
        let instances = self.disk.instances.as_map().len() * size_of::<(Key, Instance)>();
        size_of::<Self>() + instances + self.disk.learned.footprint() + self.attempts.len() * 256
    }
}
