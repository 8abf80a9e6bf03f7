//! Gossip with replicated data types that need no coordination: Demers, Greene, Hauser, Irish, Larson, Shenker,
//! Sturgis, Swinehart and Terry, *Epidemic Algorithms for Replicated Database Maintenance*, PODC 1987; and Shapiro,
//! Preguiça, Baquero and Zawirski, *Conflict-free Replicated Data Types*, SSS 2011 (with their study INRIA RR-7506).
//!
//! Every node stores every key and accepts any request. It updates its own copy, flushes it to disk and
//! **responds immediately**, without contacting another node. Updates spread by gossip: once per `interval`,
//! each node contacts `fan_out` random peers.
//!
//! Replicas that were updated independently must agree once they have received the same updates. The CRDTs in
//! [`crate::parts::crdt`] guarantee that: a last-writer-wins register, a multi-value register that keeps
//! concurrent values as siblings, a PN-counter and an observed-remove set. Their states can be merged in any
//! order, and any number of times.
//!
//! **Anti-entropy** (Demers, section 1.3): pairs of nodes regularly compare all their data. A *push* sends
//! the updates that the peer lacks, a *pull* fetches those that this node lacks, and *push-pull* does both.
//! Each update has a dot, which is its node and a sequence number, so a version vector summarises the updates
//! that a node has. The nodes first exchange vectors, and then send only the keys with updates that the
//! other's vector doesn't cover. The receiver can then merge the sender's vector into its own, but only if it
//! still has everything in the vector that it sent, which the reply repeats (the causal delta-merging
//! condition of Almeida, Shoker and Baquero, *Delta State Replicated Data Types*, JPDC 2018, section 5).
//! Eventually every node has every update.
//!
//! **Rumour mongering** (section 1.4): a node spreads only the updates that are new to it, and stops once its
//! peers seem to have them. That is much cheaper, but a rumour can die out before it reaches every node, so
//! convergence isn't guaranteed. The nodes that miss it are the **residue**. Rumours are kept only in memory,
//! so a node stops spreading them when it crashes.
//!
//! A request that reaches the same node twice is executed once. A retry at another node is a second update,
//! because that node can't recognise it, so a counter counts it twice. A multi-value register gets two
//! entries for the operation, but clients see them as one sibling.
//!
//! With the multi-value register, each response carries a causal context, which the client sends back with
//! its next write (Dynamo, SOSP 2007, section 4.4). The write replaces the values that the client has seen,
//! and becomes a sibling of the others.
//!
//! The algorithm is in this file, which handles requests and messages, and in `exchange.rs`, which runs the
//! gossip rounds. [`rumor`] decides when a node stops spreading a rumour, and [`disk`] tracks the updates
//! that it has seen.
//!
//! Deviations from the papers:
//!
//! - Version vectors replace Demers' checksums and lists of recent updates, as in Petersen, Spreitzer, Terry,
//!   Theimer and Demers, *Flexible Update Propagation for Weakly Consistent Replication*, SOSP 1997.
//! - There is no direct mail, which first sends an update to every node (section 1.2).
//! - Peers are chosen uniformly at random, not by distance (section 3).
//! - A set needs no death certificates (section 2), because its causal context records removals. As a removal
//!   leaves no entry, it isn't marked as visible on the nodes that it spreads to.
//! - A node that lost its disk returns as a new actor, so that it never reuses a dot.

use netsplit_sim::action::Reshape;
use netsplit_sim::protocol::Joining;

use crate::parts::crdt::context::Context as Seen;
use crate::prelude::*;

mod about;
mod captions;
mod contract;
pub mod data;
pub mod disk;
mod exchange;
mod flaws;
mod membership;
pub mod message;
mod portable;
pub(crate) mod profile;
pub mod rumor;
mod settings;
mod view;

pub use about::{Note, Refusal, Timer};
pub use data::Data;
use data::{Object, Slot};
use disk::Disk;
pub use flaws::Flaw;
use membership::Stage;
pub use message::Message;
pub use portable::Parcel;
use rumor::Rumors;
pub use settings::{Direction, Mode, Settings, Stop};

#[derive(Clone)]
pub struct Gossip {
    me: NodeId,
    nodes: u16,
    settings: Settings,
    disk: Disk,
    /// The hot rumours, which this node is still spreading. They are lost in a crash.
    hot: Rumors,
    round: Option<TimerId>,
    stage: Stage,
}

#[watched]
impl Gossip {
    fn sync(&self, context: &mut Context<'_, Self>) {
        if self.settings.flaw != Flaw::AnswersBeforeSync {
            context.sync();
        }
    }

    fn read(&self, request: Request, context: &mut Context<'_, Self>) {
        let data = self.settings.data;
        match self.disk.get(Slot { data, key: request.call.key() }) {
            Some(object @ Object::Mv(register)) => {
                let token = register.context().to_words().into();
                context.reply_with(request, object.read(), token);
            }
            Some(object) => context.reply(request, object.read()),
            None => context.reply(request, data.empty().read()),
        }
    }

    fn change(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if let Some(answer) = self.disk.answer(request.op) {
            context.reply(request, answer);
            return;
        }
        let Request { op, call, .. } = request;
        let slot = Slot { data: self.settings.data, key: call.key() };
        let held = self.disk.get(slot).cloned();
        let mut object = held.unwrap_or_else(|| slot.data.empty());
        let before = object.siblings();
        if matches!((&object, call), (Object::Set(set), Call::Remove { value, .. }) if !set.contains(value)) {
            context.reply(request, Answer::RefusedAttempt(Refusal::NoSuchElement.reason()));
            return;
        }
        let newest = object.cells().last().map(|cell| cell.version);
        let dot = self.disk.next_dot(self.me);
        context.names(op, dot.into());
        if let Object::Lww(register) = &object
            && let Some((_, cell)) = register.get()
        {
            context.overwrites(cell.op, op, false);
        }
        let version = self.disk.next_version(self.me, context.clock().0, newest);
        let mut seen = context.token().map(|words| Seen::from_words(&words)).unwrap_or_default();
        object.change(call, dot, version, op, &seen);
        note_siblings(before, &object, context);
        self.disk.put(slot, object);
        let answer = Answer::Written(version);
        self.disk.remember(op, answer.clone());
        if self.settings.spreads_rumors() && self.nodes > 1 {
            self.hot.heat(dot, slot);
        }
        self.sync(context);
        context.visible(slot.key, op);
        if slot.data == Data::Mv {
            // The client's new context is its old one plus its own write. It must not cover siblings that the
            // client hasn't read.
            seen.add_alone(dot);
            context.reply_with(request, answer, seen.to_words().into());
        } else {
            context.reply(request, answer);
        }
    }

    fn configure(&mut self, settings: &Settings, context: &mut Context<'_, Self>) {
        let before = std::mem::replace(&mut self.settings, *settings);
        if !self.settings.spreads_rumors() {
            self.hot.clear();
        }
        if before.interval != self.settings.interval
            && let Some(round) = self.round.take()
        {
            context.cancel_timer(round);
            let first = context.random().span_between(Span(1), self.settings.interval);
            self.schedule_round(first, context);
        }
    }
}

/// Notes when concurrent values become siblings, and when one value replaces them.
fn note_siblings(before: usize, object: &Object, context: &mut Context<'_, Gossip>) {
    match (before > 1, object.siblings() > 1) {
        (false, true) => context.note(Note::SiblingsCreated),
        (true, false) => context.note(Note::SiblingsResolved),
        _ => {}
    }
}

#[watched]
impl Protocol for Gossip {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Never;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const ABILITIES: Abilities<Self> =
        Abilities { joining: Joining::Members, next_step: membership::next_step, ..Abilities::NONE };
    const DRAWING: Drawing<Self> = Drawing { inspect: Self::inspect, lane: Self::lane, ..Drawing::NONE };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, disk: Disk) -> Self {
        Self {
            me,
            nodes,
            settings: *settings,
            disk,
            hot: Rumors::default(),
            round: None,
            stage: Stage::Member,
        }
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        if self.disk.is_new() {
            let mut incarnation = context.random().bits() as u32;
            // A new replica group inherits the dots of the old one, so it must not reuse their actors.
            while self.disk.knows_name(self.me, incarnation) {
                incarnation = incarnation.wrapping_add(1);
            }
            self.disk.begin(incarnation);
            self.sync(context);
        }
        // A random first delay staggers the rounds of nodes that start together.
        let first = context.random().span_between(Span(1), self.settings.interval);
        self.schedule_round(first, context);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match (self.settings.data, request.call) {
            (_, Call::Read { .. }) => self.read(request, context),
            (Data::Lww | Data::Mv, Call::Write { .. })
            | (Data::Counter, Call::Add { .. })
            | (Data::Set, Call::Insert { .. } | Call::Remove { .. }) => self.change(request, context),
            (data, call) => context.reply(request, data.refusal(call)),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            // A leaving node accepts no more updates, or it would never finish handing them over.
            Message::News(_) | Message::Rumors { .. } if self.stage == Stage::Leaving => {}
            Message::Offer(known) => {
                if self.disk.covers(&known) {
                    context.note(Note::NothingNew);
                } else {
                    context.send(from, Message::Ask(self.disk.known()));
                }
            }
            Message::Ask(known) => {
                if known.includes(&self.disk.known()) {
                    context.note(Note::NothingNew);
                } else {
                    self.send_news(from, known, context);
                }
            }
            Message::Compare(known) => {
                if self.disk.knows_just(&known) {
                    context.note(Note::NothingNew);
                } else {
                    self.send_news(from, known, context);
                }
            }
            Message::News(news) => self.receive_news(from, news, context),
            Message::Rumors { rumors, objects, ask } => {
                // Collect this node's rumours first, so that it doesn't echo those that it is about to
                // receive.
                let mine = (ask && self.has_rumors_for(from, context)).then(|| self.rumors(false));
                self.receive_rumors(from, &rumors, &objects, context);
                if let Some(mine) = mine {
                    context.send(from, mine);
                }
            }
            Message::AskRumors => {
                if self.has_rumors_for(from, context) {
                    let rumors = self.rumors(false);
                    context.send(from, rumors);
                }
            }
            Message::Heard(knew) => {
                for (dot, knew) in knew {
                    self.hot.heard_back(dot, knew);
                }
            }
        }
    }

    fn on_timer(&mut self, Timer::Round: Timer, context: &mut Context<'_, Self>) {
        for _ in 0..self.hot.end_cycle(self.settings.stop_rules(), context.random()) {
            context.note(Note::LostInterest);
        }
        self.gossip(context);
        self.schedule_round(self.settings.interval, context);
    }

    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>) {
        match order {
            Order::Configure(settings) => self.configure(settings, context),
            Order::Reshape(_, Reshape::Join(_)) => self.stage = Stage::Joining,
            Order::Reshape(..) => self.stage = Stage::Leaving,
        }
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        place == Place::Disk && written.names.iter().any(|name| self.disk.knows((*name).into()))
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.footprint() + self.hot.iter().count() * 64
    }
}
