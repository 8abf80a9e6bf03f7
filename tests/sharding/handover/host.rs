//! A protocol that hosts one group of replicas after another on the same nodes, as the shards of a cluster do, and
//! leaves it to the test when they are sealed and what the next group starts from.
//!
//! Members are numbered anew in each group: member 0 of the second is the second node. Whatever took a member's number
//! for its node across groups shows.

use std::any::Any;
use std::cell::RefCell;
use std::collections::BTreeSet;

use netsplit_protocols::portable::{Parcels, Portable};
use netsplit_sim::durable::Durable;
use netsplit_sim::frame::ReplicaView;
use netsplit_sim::ids::{Key, NodeId, OpId, Value};
use netsplit_sim::observe::lost_writes::Written;
use netsplit_sim::protocol::{
    self, Commands, Context, Described, Drawing, InnerEffects, Kind, Label, Listed, Name, Order, Place,
    Protocol, Request, Token,
};

/// Seals what runs here, for good.
pub(super) const SEAL: u8 = 254;
/// Starts a member of the present group here.
pub(super) const START: u8 = 255;

thread_local! {
    static PRESENT: RefCell<Present> = const { RefCell::new(Present { generation: 0, sealing: true, parcels: None }) };
}

/// The group that is to run now.
struct Present {
    generation: u32,
    /// Whether its members may be sealed. Slow nodes hear of it late, when the next group is there already.
    sealing: bool,
    /// What it starts from.
    parcels: Option<Box<dyn Any>>,
}

/// Begins a run, with the first group.
pub(super) fn begin() {
    PRESENT.set(Present { generation: 0, sealing: true, parcels: None });
}

/// From now on nodes that are told to start do so from these parcels.
pub(super) fn go_on_with<P: Portable>(generation: u32, parcels: Parcels<P>) {
    PRESENT.set(Present { generation, sealing: false, parcels: Some(Box::new(parcels)) });
}

/// From now on nodes that are told to seal do so.
pub(super) fn seal() {
    PRESENT.with_borrow_mut(|present| present.sealing = true);
}

fn generation() -> u32 {
    PRESENT.with_borrow(|present| present.generation)
}

/// A node.
#[derive(Clone)]
pub(super) struct Handover<P: Portable> {
    node: NodeId,
    nodes: u16,
    settings: P::Settings,
    disk: Disk<P>,
}

/// The disk of a node: the replica is on it with all that it has, and starts anew when the node does.
#[derive(Clone)]
pub(super) struct Disk<P: Portable> {
    generation: u32,
    sealed: bool,
    replica: Option<P>,
    /// What was there before what is not written yet.
    before: Option<Box<Self>>,
}

impl<P: Portable> Default for Disk<P> {
    fn default() -> Self {
        Self { generation: 0, sealed: false, replica: None, before: None }
    }
}

impl<P: Portable> Durable for Disk<P> {
    fn synced(&mut self) {
        self.before = None;
        if let Some(replica) = &mut self.replica {
            replica.disk().synced();
        }
    }

    fn lose_unsynced(&mut self) {
        if let Some(before) = self.before.take() {
            *self = *before;
        }
        if let Some(replica) = &mut self.replica {
            replica.disk().lose_unsynced();
        }
    }
}

/// A message of one group.
#[derive(Clone, Hash)]
pub(super) struct OfGroup<M> {
    generation: u32,
    message: M,
}

impl<M: protocol::Message> protocol::Message for OfGroup<M> {
    type Kind = M::Kind;

    fn label(&self) -> Label {
        self.message.label()
    }

    fn forge(&mut self, value: Value) {
        self.message.forge(value);
    }
}

/// A timer of one group.
#[derive(Clone, Copy)]
pub(super) struct TimerOfGroup<T> {
    generation: u32,
    timer: T,
}

impl<T: Described> Described for TimerOfGroup<T> {
    const KINDS: &'static [Kind] = T::KINDS;

    fn kind(&self) -> u8 {
        self.timer.kind()
    }
}

/// The member that runs on a node.
pub(super) fn member(node: NodeId, nodes: u16, generation: u32) -> NodeId {
    NodeId(((u32::from(node.0) + u32::from(nodes) - generation % u32::from(nodes)) % u32::from(nodes)) as u16)
}

/// The node that a member runs on.
fn node_of(member: NodeId, nodes: u16, generation: u32) -> NodeId {
    NodeId(((u32::from(member.0) + generation) % u32::from(nodes)) as u16)
}

impl<P: Portable> Handover<P> {
    /// The replica here, and whether it is of the present group.
    pub(super) fn replica(&self) -> Option<&P> {
        self.disk.replica.as_ref()
    }

    /// Which group this node is in.
    pub(super) fn generation(&self) -> u32 {
        self.disk.generation
    }

    /// Whether it is sealed, and its disk says so.
    pub(super) fn is_sealed(&self) -> bool {
        self.disk.sealed && self.disk.before.is_none()
    }

    fn run(
        &mut self,
        token: Option<Token>,
        context: &mut Context<'_, Self>,
        handler: impl FnOnce(&mut P, &mut Context<'_, P>),
    ) {
        let Some(replica) = self.disk.replica.as_mut().filter(|_| !self.disk.sealed) else { return };
        let generation = self.disk.generation;
        let effects: InnerEffects<P> = context.environment().within(token, |inner| handler(replica, inner));
        for (to, message) in effects.sends {
            context.send(node_of(to, self.nodes, generation), OfGroup { generation, message });
        }
        for (request, answer, token) in effects.replies {
            match token {
                Some(token) => context.reply_with(request, answer, token),
                None => context.reply(request, answer),
            }
        }
        context.hand_on(effects.fates);
        effects.visible.into_iter().for_each(|(key, op)| context.visible(key, op));
        effects.notes.into_iter().for_each(|note| context.environment().note(note));
        for (after, timer, id) in effects.timers {
            context.set_timer_as(id, after, TimerOfGroup { generation, timer });
        }
        effects.cancelled.into_iter().for_each(|id| context.cancel_timer(id));
        if effects.synced {
            context.sync();
        }
    }

    fn shown(&self) -> BTreeSet<(Key, OpId)> {
        let mut view = ReplicaView::default();
        self.view(&mut view);
        view.keys.iter().map(|key| (key.key, key.op)).collect()
    }

    fn change(&mut self, context: &mut Context<'_, Self>, change: impl FnOnce(&mut Disk<P>)) {
        let before = Disk { before: None, ..self.disk.clone() };
        change(&mut self.disk);
        // What was not written before this is still not.
        self.disk.before = Some(self.disk.before.take().unwrap_or(Box::new(before)));
        context.sync();
    }

    fn on_command(&mut self, command: u8, target: Option<NodeId>, context: &mut Context<'_, Self>) {
        match command {
            SEAL if !PRESENT.with_borrow(|present| present.sealing) => {}
            SEAL if self.disk.sealed && self.disk.generation == generation() => {}
            SEAL if self.disk.generation == generation() => self.change(context, |disk| disk.sealed = true),
            // It never started in the group that is sealed: it has nothing, and will not start there any more.
            SEAL => self.change(context, |disk| {
                *disk = Disk {
                    generation: generation(),
                    sealed: true,
                    replica: None,
                    before: disk.before.take(),
                };
            }),
            START if self.disk.generation < generation() => self.start(context),
            START => {}
            command => {
                let Some(command) = P::Command::at(command).filter(|command| P::allows(*command)) else {
                    return;
                };
                let target = target.map(|node| member(node, self.nodes, self.disk.generation));
                self.run(None, context, |replica, inner| {
                    replica.on_order(Order::Command(command, target), inner);
                });
            }
        }
    }

    fn start(&mut self, context: &mut Context<'_, Self>) {
        let (me, nodes) = (member(self.node, self.nodes, generation()), self.nodes);
        let disk = PRESENT.with_borrow(|present| {
            let parcels = present.parcels.as_ref()?.downcast_ref::<Parcels<P>>()?;
            Some(P::unpack(me, nodes, &self.settings, present.generation, parcels))
        });
        let Some(disk) = disk else { return };
        let before = self.shown();
        let replica = P::boot(me, nodes, &self.settings, disk);
        self.change(context, |disk| {
            *disk = Disk {
                generation: generation(),
                sealed: false,
                replica: Some(replica),
                before: disk.before.take(),
            };
        });
        for (key, op) in self.shown().difference(&before) {
            context.visible(*key, *op);
        }
        self.run(None, context, P::on_start);
    }
}

impl<P: Portable> Protocol for Handover<P> {
    type Settings = P::Settings;
    type Message = OfGroup<P::Message>;
    type Timer = TimerOfGroup<P::Timer>;
    type Note = P::Note;
    type Command = Listed;
    type Disk = Disk<P>;

    const NAME: Name = P::NAME;
    const DRAWING: Drawing<Self> = Drawing {
        inspect: |node, inspection| {
            if let Some(replica) = node.replica() {
                (P::DRAWING.inspect)(replica, inspection);
            }
        },
        ..Drawing::NONE
    };

    fn boot(node: NodeId, nodes: u16, settings: &P::Settings, mut disk: Disk<P>) -> Self {
        let me = member(node, nodes, disk.generation);
        let stable = match disk.replica.take() {
            Some(mut replica) => Some(std::mem::take(replica.disk())),
            None if disk.generation == 0 && !disk.sealed => Some(P::Disk::default()),
            None => None,
        };
        disk.replica = stable.map(|stable| P::boot(me, nodes, settings, stable));
        Self { node, nodes, settings: settings.clone(), disk }
    }

    fn disk(&mut self) -> &mut Disk<P> {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        self.run(None, context, P::on_start);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let token = context.token();
        self.run(token, context, |replica, inner| replica.on_request(request, inner));
    }

    fn on_message(&mut self, from: NodeId, message: Self::Message, context: &mut Context<'_, Self>) {
        let OfGroup { generation, message } = message;
        if generation == self.disk.generation {
            let from = member(from, self.nodes, generation);
            self.run(None, context, |replica, inner| replica.on_message(from, message, inner));
        }
    }

    fn on_timer(&mut self, timer: Self::Timer, context: &mut Context<'_, Self>) {
        if timer.generation == self.disk.generation {
            self.run(None, context, |replica, inner| replica.on_timer(timer.timer, inner));
        }
    }

    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>) {
        match order {
            Order::Configure(settings) => {
                self.settings = settings.clone();
                self.run(None, context, |replica, inner| replica.on_order(Order::Configure(settings), inner));
            }
            Order::Command(Listed(command), target) => self.on_command(command, target, context),
            Order::Reshape(..) => {}
        }
    }

    fn view(&self, view: &mut ReplicaView) {
        if let Some(replica) = &self.disk.replica {
            replica.view(view);
            view.non_members
                .iter_mut()
                .for_each(|member| *member = node_of(*member, self.nodes, self.disk.generation));
        }
    }

    /// What is handed on lies with the mover, where the kernel can't see it.
    fn keeps(&self, _written: &Written, place: Place) -> bool {
        place == Place::Disk
    }

    fn footprint(&self) -> usize {
        size_of::<Self>() + self.disk.replica.as_ref().map_or(0, Protocol::footprint)
    }
}
