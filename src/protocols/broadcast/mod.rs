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
//! The parameter `apply` selects the effect of a write (`effects.rs`). With `set`, a node can answer a
//! standing query (`queries.rs`). With `transfer`, a write isn't broadcast, but moves tickets to one other
//! node (`snapshots.rs`).
//!
//! Deviations from the papers:
//!
//! - They assume reliable channels. Here the parameter `retransmit` provides them (`retransmission.rs`). Without it, a lost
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
mod shop;
mod snapshots;
mod view;

use std::rc::Rc;

use netsplit_sim::frame::{Inspection, ReplicaView};
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, NodeId, Value};
use netsplit_sim::observe::caption::{Caption, Lane, LogicalTime};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::observe::milestone::{Milestone, Order};
use netsplit_sim::protocol::{About, Answer, Context, Label, Protocol, Request};
use netsplit_watch_macro::watched;

use crate::texts;
use effects::Apply;
use queries::Query;
use retransmission::Retransmission;
use shop::Shop;

pub use contract::{calls, contract};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::{Body, Item, Message, Update};

/// The node that numbers the messages under total order.
const SEQUENCER: NodeId = NodeId(0);

#[derive(Clone)]
pub struct Broadcast {
    me: NodeId,
    nodes: u16,
    order: Order,
    apply: Apply,
    query: Query,
    flaw: Flaw,
    retransmission: Retransmission,
    disk: Disk,
    /// The shop's initial state, which is used until the first change puts a shop on the disk.
    initial_shop: Rc<Shop>,
}

fn order(parameters: &[u64]) -> Order {
    Order::ALL[parameters[0] as usize]
}

fn apply(parameters: &[u64]) -> Apply {
    Apply::ALL[parameters[1] as usize]
}

fn query(parameters: &[u64]) -> Query {
    Query::ALL[parameters[2] as usize]
}

#[watched]
impl Broadcast {
    /// Advances both clocks for an event, and returns its timestamps. A receipt first catches up with the message.
    fn tick(&mut self, received: Option<&LogicalTime>, context: &mut Context<'_, Self>) -> Rc<LogicalTime> {
        let mut time = self.time();
        if let Some(received) = received.filter(|_| self.flaw != Flaw::SkipsMaximum) {
            time.lamport = time.lamport.max(received.lamport);
            for (own, other) in time.vector.iter_mut().zip(&received.vector) {
                *own = (*own).max(*other);
            }
        }
        if received.is_none() || self.flaw != Flaw::SkipsIncrement {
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
        context.reply(request, self.disk.data.answer(request.op).unwrap_or(Answer::Unknown(texts::TOO_OLD)));
    }
}

#[watched]
impl Protocol for Broadcast {
    type Message = Message;
    type Timer = ();
    type Stable = Disk;

    fn about() -> About {
        about::about()
    }

    fn boot(me: NodeId, nodes: u16, parameters: &[u64], disk: Disk) -> Self {
        Self {
            me,
            nodes,
            order: order(parameters),
            apply: apply(parameters),
            query: query(parameters),
            flaw: Flaw::at(parameters, about::FLAW),
            retransmission: Retransmission::new(parameters),
            disk,
            initial_shop: Rc::new(Shop::new(me.0 == 0, nodes)),
        }
    }

    fn stable(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        self.schedule_retransmission(context);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match request.call {
            Call::Read { key } => context.reply(request, self.read(key)),
            Call::Write { value: Value::TOMBSTONE, .. } if self.apply != Apply::Overwrite => {
                context.reply(request, Answer::Refused(texts::NO_DELETES));
            }
            Call::Write { .. } if self.disk.data.past().contains(request.op) => {
                self.acknowledge(request, context);
            }
            Call::Write { .. } if self.apply == Apply::Transfer => self.transfer(request, context),
            Call::Write { .. } if self.is_closed() && !self.is_submitted(request) => {
                context.reply(request, Answer::Refused(texts::SHOP_CLOSED));
            }
            Call::Write { .. } => self.broadcast(request, context),
            _ => context.reply(request, Answer::Refused(texts::ONLY_BROADCASTS)),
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

    fn on_timer(&mut self, (): (), context: &mut Context<'_, Self>) {
        self.retransmit(context);
    }

    fn on_configure(&mut self, parameters: &[u64], context: &mut Context<'_, Self>) {
        (self.order, self.apply, self.query) = (order(parameters), apply(parameters), query(parameters));
        self.flaw = Flaw::at(parameters, about::FLAW);
        self.retransmission.configure(parameters);
        self.schedule_retransmission(context);
        self.update_answer(context);
    }

    fn on_command(&mut self, command: u8, target: Option<NodeId>, context: &mut Context<'_, Self>) {
        match command {
            about::SNAPSHOT if self.apply != Apply::Transfer => context.explain(texts::NEEDS_TRANSFERS),
            about::SNAPSHOT => self.record(context),
            about::ASK | about::CLOSE if self.apply != Apply::Set => context.explain(texts::NEEDS_A_SET),
            about::ASK => {
                self.shop_mut().is_asked = true;
                self.tick(None, context);
            }
            about::CLOSE => self.close(context),
            _ if target == Some(self.me) => context.explain(texts::SENDS_TO_ITSELF),
            // `send` has a target, and `event` has none.
            _ => {
                let time = self.tick(None, context);
                if let Some(target) = target {
                    self.send(target, &time, Body::Note, context);
                }
            }
        }
        self.update_answer(context);
    }

    fn forge(message: &mut Message, value: Value) {
        if let Body::Broadcast(update) | Body::Submit(update) = &mut message.body {
            update.request.call.forge(value);
        }
    }

    fn label(message: &Message) -> Label {
        message.label()
    }

    fn caption(message: &Message) -> Option<Caption> {
        Some(message.caption())
    }

    fn lane(&self, _key: Key) -> Lane {
        Lane {
            caption: self.lane_caption(),
            logical_time: Some(self.time()),
            snapshots: self.snapshot_labels(),
            ..Lane::default()
        }
    }

    fn timer_label((): ()) -> u8 {
        0
    }

    fn view(&self, view: &mut ReplicaView) {
        view.leads = self.order == Order::Total && self.me == SEQUENCER;
        view.role = if view.leads { "sequencer" } else { "replica" };
        view.summary = self.summary();
        view.has_own_values = self.apply == Apply::Transfer;
        self.view_keys(view);
    }

    fn inspect(&self, inspection: &mut Inspection) {
        self.fill_inspection(inspection);
    }

    fn keeps(&self, written: &Written) -> bool {
        self.disk.data.past().contains(written.op)
            || self.disk.held().any(|held| held.request.op == written.op)
            || self.will_resend(written.op)
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.footprint()
    }
}
