//! Broadcast with logical clocks and four delivery orders.
//!
//! A client's write is **broadcast** by the node that it asks. A node first *receives* a message, and *delivers* it once the
//! order allows that. Until then, the message waits in the node's hold-back queue.
//!
//! | order | a message is delivered after | source |
//! |---|---|---|
//! | immediate | nothing | |
//! | FIFO | its sender's earlier broadcasts | |
//! | causal | those, and all that its sender had delivered | Birman, Schiper and Stephenson, *Lightweight Causal and Atomic Group Multicast*, TOCS 1991, section 5.1 |
//! | total | all messages to which the sequencer, n1, gave a lower number | Défago, Schiper and Urbán, *Total Order Broadcast and Multicast Algorithms*, ACM Computing Surveys 2004, section 4.1 |
//!
//! Every local event, send and receipt advances the node's Lamport clock (Lamport, *Time, Clocks, and the Ordering of Events
//! in a Distributed System*, CACM 1978, "Logical Clocks") and its vector clock (Mattern, *Virtual Time and Global States of
//! Distributed Systems*, 1989, "Vector Time"). A broadcast is one event. Causal delivery doesn't use these clocks: its own
//! vector counts only broadcasts, so a point-to-point message creates no dependency.
//!
//! The algorithm is in this file, which has the logical clocks, and in `delivery.rs`, which has the delivery
//! orders.
//!
//! The setting `apply` selects the effect of a write (`effects.rs`). With `set`, a node can answer a
//! standing query (`queries.rs`). With `transfer`, a write isn't broadcast, but moves tickets to one other
//! node (`snapshots.rs`).
//!
//! Deviations from the papers:
//!
//! - They assume reliable channels. Here the setting `retransmit` provides them (`retransmission.rs`). Without it, a lost
//!   message stalls ordered delivery forever.
//! - Only its sender retransmits a message, so a node that missed one stays behind while that sender is unreachable.
//! - Each order numbers its messages separately, and a message keeps the order with which it was sent. So the setting can
//!   change during a run, but messages that were sent with different settings aren't ordered.

mod about;
mod contract;
mod delivery;
mod disk;
mod effects;
mod flaws;
mod message;
pub(crate) mod profile;
mod queries;
mod retransmission;
mod settings;
mod shop;
mod snapshots;
mod view;

use std::rc::Rc;

use netsplit_sim::observe::caption::LogicalTime;
use netsplit_sim::observe::milestone::Milestone;

use crate::prelude::*;
use crate::{parts, texts};
use retransmission::Retransmission;
use shop::Shop;

pub use about::{Command, Note, Refusal, Timer};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::{Body, Item, Kind, Message, Update};
pub use settings::{Apply, Query, Settings};

/// The node that numbers the messages under total order.
const SEQUENCER: NodeId = NodeId(0);

#[derive(Clone)]
pub struct Broadcast {
    me: NodeId,
    nodes: u16,
    settings: Settings,
    retransmission: Retransmission,
    disk: Disk,
    /// The shop's initial state, which is used until the first change puts a shop on the disk.
    initial_shop: Rc<Shop>,
}

#[watched]
impl Broadcast {
    /// Advances both clocks for an event, and returns its timestamps. A receipt first catches up with the message.
    fn tick(&mut self, received: Option<&LogicalTime>, context: &mut Context<'_, Self>) -> Rc<LogicalTime> {
        let mut time = self.time();
        if let Some(received) = received.filter(|_| self.settings.flaw != Flaw::SkipsMaximum) {
            time.lamport = time.lamport.max(received.lamport);
            for (own, other) in time.vector.iter_mut().zip(&received.vector) {
                *own = (*own).max(*other);
            }
        }
        if received.is_none() || self.settings.flaw != Flaw::SkipsIncrement {
            time.lamport += 1;
            time.vector[self.me.index()] += 1;
        }
        let time = Rc::new(time);
        self.disk.journal.time = Rc::clone(&time);
        context.sync();
        let milestone = if received.is_some() { Milestone::StampedReceipt } else { Milestone::Stamped };
        context.milestone(milestone(Rc::clone(&time)));
        time
    }

    /// The timestamps of the latest event.
    fn time(&self) -> LogicalTime {
        let mut time = LogicalTime::clone(&self.disk.journal.time);
        time.vector.resize(self.nodes.into(), 0);
        time
    }

    fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        let me = self.me;
        (0..self.nodes).map(NodeId).filter(move |node| *node != me)
    }

    fn acknowledge(&self, request: Request, context: &mut Context<'_, Self>) {
        let too_old = Answer::Unknown(parts::Refusal::TooOld.reason());
        context.reply(request, self.disk.data.answer(request.op).unwrap_or(too_old));
    }

    fn on_command(&mut self, command: Command, target: Option<NodeId>, context: &mut Context<'_, Self>) {
        match command {
            Command::Snapshot if self.settings.apply != Apply::Transfer => {
                context.explain(texts::NEEDS_TRANSFERS);
            }
            Command::Snapshot => self.record(context),
            Command::Ask | Command::Close if self.settings.apply != Apply::Set => {
                context.explain(texts::NEEDS_A_SET);
            }
            Command::Ask => {
                self.shop_mut().is_asked = true;
                self.tick(None, context);
            }
            Command::Close => self.close(context),
            Command::Event | Command::Send if target == Some(self.me) => {
                context.explain(texts::SENDS_TO_ITSELF);
            }
            // `send` has a target, and `event` has none.
            Command::Event | Command::Send => {
                let time = self.tick(None, context);
                if let Some(target) = target {
                    self.send(target, &time, Body::Note, context);
                }
            }
        }
    }
}

#[watched]
impl Protocol for Broadcast {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Command;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const DRAWING: Drawing<Self> = Drawing { inspect: Self::inspect, lane: Self::lane, ..Drawing::NONE };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, disk: Disk) -> Self {
        Self {
            me,
            nodes,
            settings: *settings,
            retransmission: Retransmission::default(),
            disk,
            initial_shop: Rc::new(Shop::new(me.0 == 0, nodes)),
        }
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        self.schedule_retransmission(context);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match request.call {
            Call::Read { key } => context.reply(request, self.read(key)),
            Call::Write { value: Value::TOMBSTONE, .. } if self.settings.apply != Apply::Overwrite => {
                context.reply(request, Answer::Refused(Refusal::NoDeletes.reason()));
            }
            Call::Write { .. } if self.disk.data.past().contains(request.op) => {
                self.acknowledge(request, context);
            }
            Call::Write { .. } if self.settings.apply == Apply::Transfer => self.transfer(request, context),
            Call::Write { .. } if self.is_closed() && !self.is_submitted(request) => {
                context.reply(request, Answer::RefusedAttempt(Refusal::ShopClosed.reason()));
            }
            Call::Write { .. } => self.broadcast(request, context),
            _ => context.reply(request, Answer::Refused(Refusal::OnlyReadsAndWrites.reason())),
        }
        self.update_answer(context);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        let time = self.tick(Some(&message.time), context);
        if let Some(id) = message.id {
            context.send(from, Message { time, body: Body::Ack(id), id: None });
        }
        match message.body {
            Body::Broadcast(update) => self.receive(update, context),
            Body::Submit(update) if !self.disk.has_received(&update) => self.publish(update, context),
            Body::Channel(number, item) => self.receive_on_channel(from, number, item, context),
            Body::Closed(sales) => self.shop_mut().peers[from.index()].closed = Some(sales),
            Body::Ack(id) => self.on_ack(from, id),
            Body::Submit(_) | Body::Note => {}
        }
        self.update_answer(context);
    }

    fn on_timer(&mut self, Timer::Resend: Timer, context: &mut Context<'_, Self>) {
        self.retransmit(context);
    }

    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>) {
        match order {
            Order::Configure(settings) => {
                self.settings = *settings;
                self.schedule_retransmission(context);
            }
            Order::Command(command, target) => self.on_command(command, target, context),
            Order::Reshape(..) => return,
        }
        self.update_answer(context);
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        place == Place::Disk
            && (self.disk.data.past().contains(written.op)
                || self.disk.held().any(|held| held.request.op == written.op)
                || self.will_resend(written.op))
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.footprint()
    }
}
