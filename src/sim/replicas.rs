//! A type-erased interface to a cluster's replicas. This is the only part of the kernel that is compiled once
//! for each protocol, so it is kept small.
//!
//! It stores everything whose type depends on the protocol: the replicas, their disks, and the content of
//! messages and timers. The rest of the kernel refers to a message by its [`MessageSlot`], and to a timer by
//! its slot.

use std::any::Any;
use std::hash::{Hash, Hasher};

use std::rc::Rc;

use crate::action::Reshape;
use crate::collections::node_set::Nodes;
use crate::digest::Digest;
use crate::durable::Durable;
use crate::frame::{Inspection, Leaderless, ReplicaView};
use crate::history::Call;
use crate::ids::{Key, NodeId, OpId, Value};
use crate::observe::caption::{Caption, Lane};
use crate::observe::lost_writes::Written;
use crate::observe::service::{RecordedSurvey, Surroundings};
use crate::protocol::{
    Ask, Ballot, Carries, Commands, Configuration, Context, Described, Environment, HealthCheck, Label, Load,
    MemberChange, Message, NextStep, Order, Outbox, Place, Protocol, Readiness, Request, Settings, Token,
    Weighed,
};
use crate::sharding::{ControllerStatus, ShardMap};

/// A handle to the content of a message between replicas. It is valid until the message is handled or
/// discarded.
#[derive(Clone, Copy)]
pub(crate) struct MessageSlot(u32);

impl Hash for MessageSlot {
    /// The slot isn't part of the run hash. [`Replicas::digest`] adds the message's content instead.
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

pub(crate) enum Task<'a> {
    Start,
    Request(Request),
    Ask(Ask),
    Message(NodeId, MessageSlot),
    Timer(u32),
    Configure,
    Command(u8, Option<NodeId>),
    Reshape(u32, &'a Reshape),
}

pub(crate) trait Replicas: Any {
    fn boxed_clone(&self) -> Box<dyn Replicas>;
    /// The node gets these settings when it boots, or with [`Task::Configure`].
    fn configure(&mut self, node: NodeId, configuration: &Configuration);
    /// Restarts a node from its disk.
    fn boot(&mut self, node: NodeId);
    /// Whether clients send each request to every node. If so, [`Self::weigh`] combines the responses.
    fn asks_all(&self) -> bool;
    /// The client uses the settings of the node that it asked first.
    fn weigh(&self, first: NodeId, ballot: &Ballot<'_>) -> Option<Weighed>;
    /// Runs a handler of a running replica, and adds its effects to the environment.
    fn handle(&mut self, node: NodeId, task: Task<'_>, environment: Environment<'_>);
    /// Tells a running node's stable state that its sync has completed.
    fn synced(&mut self, node: NodeId);
    /// Discards all of a running node's state except for its disk.
    fn crash(&mut self, node: NodeId, loses_unsynced: bool);
    fn wipe(&mut self, node: NodeId);
    /// Saves a replica's state.
    fn save_state(&mut self, node: NodeId);
    /// Restores the saved state.
    fn restore_state(&mut self, node: NodeId);
    /// Adds a message's content to the run hash.
    fn digest(&self, slot: MessageSlot, digest: &mut Digest);
    /// See [`Message::carries`].
    fn carries(&self, slot: MessageSlot, each: &mut dyn FnMut(OpId));
    /// Replaces every value in a message, and returns the new label.
    fn forge(&mut self, slot: MessageSlot, value: Value) -> Label;
    fn caption(&self, slot: MessageSlot) -> Option<Caption>;
    fn request_caption(&self, call: Call, token: &Token) -> Option<Caption>;

    /// `None` unless the node is a running member of a sharded cluster's controller.
    fn controller(&self, node: NodeId) -> Option<ControllerStatus>;
    /// `None` unless the node is running in a sharded cluster.
    fn shard_map(&self, node: NodeId) -> Option<&Rc<ShardMap>>;
    /// See [`crate::protocol::Host`]. The node must be running.
    fn forwards(&self, node: NodeId, request: &Request) -> bool;
    /// See [`Protocol::readiness`]. The node must be running.
    fn readiness(&self, node: NodeId, check: &HealthCheck) -> Readiness;
    fn is_forwarded_request(&self, slot: MessageSlot) -> bool;
    /// See [`crate::protocol::Host`]. The node must be running.
    fn load(&self, node: NodeId, slot: MessageSlot) -> Load;

    /// Copies a message.
    fn duplicate(&mut self, slot: MessageSlot) -> MessageSlot;
    /// Drops a message that will not be handled.
    fn discard(&mut self, slot: MessageSlot);
    /// Describes a node's replica. For a crashed node, it describes the replica that would boot from its
    /// disk. Only the first `keys` keys and the quiet one are considered for [`ReplicaView::foreign_keys`].
    fn view(&self, node: NodeId, keys: u32, view: &mut ReplicaView);
    fn inspect(&self, node: NodeId, inspection: &mut Inspection);
    fn lane(&self, node: NodeId, key: Key) -> Lane;
    /// The reason why no replica leads a majority. `works` says whether a node is up, and `carries` says
    /// whether messages get from one node to another.
    fn leaderless(&self, works: &dyn Fn(NodeId) -> bool, carries: Carries<'_>) -> Option<Leaderless>;
    /// See [`crate::protocol::Abilities::next_step`].
    fn next_step(&self, works: &dyn Fn(NodeId) -> bool, change: MemberChange, settled: Nodes) -> NextStep;
    /// See [`crate::protocol::Host::survey`].
    fn survey(&self, surroundings: &Surroundings<'_>) -> Option<RecordedSurvey>;
    /// Whether a node is running and is responsible for storing a key.
    fn keeps_key(&self, node: NodeId, key: Key) -> bool;
    /// Removes the writes that a node's disk stores from the list.
    fn remove_stored(&self, node: NodeId, writes: &mut Vec<Written>);
    /// Whether a node is running and its disk stores a write.
    fn keeps(&self, node: NodeId, written: &Written) -> bool;
    /// The same, but a node that is down is judged by its disk.
    fn keeps_on_disk(&self, node: NodeId, written: &Written) -> bool;
    /// Whether any running node could restore a write from its memory.
    fn has_in_memory(&self, written: &Written) -> bool;
    /// See [`crate::protocol::Drawing::unfinished`].
    fn unfinished(&self, node: NodeId) -> Option<&'static str>;
    fn footprint(&self) -> usize;
}

impl Clone for Box<dyn Replicas> {
    fn clone(&self) -> Self {
        self.boxed_clone()
    }
}

/// The replicas of a cluster that runs `P`.
#[derive(Clone)]
pub(crate) struct ReplicasOf<P: Protocol> {
    /// The replicas, indexed by node. A crashed node has `None`.
    running: Vec<Option<P>>,
    disks: Vec<P::Disk>,
    settings: Vec<Rc<P::Settings>>,
    /// The number of nodes that [`Protocol::boot`] gets.
    group_size: u16,
    before: Option<P>,
    messages: MessageStore<P::Message>,
    timers: Vec<Option<P::Timer>>,
    /// A buffer for a handler's effects. It is empty between handlers.
    outbox: Outbox<P::Message, P::Timer>,
}

/// The content of the messages in flight. A slot is reused once its message has been removed.
#[derive(Clone)]
struct MessageStore<M> {
    kept: Vec<Option<M>>,
    free: Vec<u32>,
}

const KEPT: &str = "a message is kept until it is taken out";
const RUNS: &str = "only a running replica handles anything";

impl<M> MessageStore<M> {
    fn put(&mut self, message: M) -> MessageSlot {
        let Some(place) = self.free.pop() else {
            self.kept.push(Some(message));
            return MessageSlot((self.kept.len() - 1) as u32);
        };
        self.kept[place as usize] = Some(message);
        MessageSlot(place)
    }

    fn get(&self, slot: MessageSlot) -> &M {
        self.kept[slot.0 as usize].as_ref().expect(KEPT)
    }

    fn take(&mut self, slot: MessageSlot) -> M {
        self.free.push(slot.0);
        self.kept[slot.0 as usize].take().expect(KEPT)
    }
}

impl<P: Protocol> ReplicasOf<P> {
    /// Creates a cluster's replicas with these disks. All nodes start out down.
    pub(crate) fn new(disks: Vec<P::Disk>, group_size: u16, configuration: &Configuration) -> Self {
        let settings = Rc::new(P::Settings::read(configuration));
        Self {
            running: vec![None; disks.len()],
            settings: vec![settings; disks.len()],
            disks,
            group_size,
            before: None,
            messages: MessageStore { kept: Vec::new(), free: Vec::new() },
            timers: Vec::new(),
            outbox: Outbox::default(),
        }
    }

    pub(crate) fn replica(&self, node: NodeId) -> Option<&P> {
        self.running[node.index()].as_ref()
    }

    fn working(&self, works: &dyn Fn(NodeId) -> bool) -> Vec<Option<&P>> {
        let all = (0..).map(NodeId).zip(&self.running);
        all.map(|(node, replica)| replica.as_ref().filter(|_| works(node))).collect()
    }

    fn with_replica(&self, node: NodeId, look: impl FnOnce(&P)) {
        match self.replica(node) {
            Some(running) => look(running),
            None => {
                let disk = self.disks[node.index()].clone();
                look(&P::boot(node, self.group_size, &self.settings[node.index()], disk));
            }
        }
    }
}

impl<P: Protocol> Replicas for ReplicasOf<P> {
    fn boxed_clone(&self) -> Box<dyn Replicas> {
        Box::new(self.clone())
    }

    fn configure(&mut self, node: NodeId, configuration: &Configuration) {
        self.settings[node.index()] = Rc::new(P::Settings::read(configuration));
    }

    fn boot(&mut self, node: NodeId) {
        let disk = std::mem::take(&mut self.disks[node.index()]);
        self.running[node.index()] = Some(P::boot(node, self.group_size, &self.settings[node.index()], disk));
    }

    fn asks_all(&self) -> bool {
        const { P::ABILITIES.weigh.is_some() }
    }

    fn weigh(&self, first: NodeId, ballot: &Ballot<'_>) -> Option<Weighed> {
        P::ABILITIES.weigh?(&self.settings[first.index()], ballot)
    }

    fn handle(&mut self, node: NodeId, task: Task<'_>, environment: Environment<'_>) {
        let replica = self.running[node.index()].as_mut().expect(RUNS);
        let mut context = Context { environment, outbox: &mut self.outbox };
        match task {
            Task::Start => replica.on_start(&mut context),
            Task::Request(request) => replica.on_request(request, &mut context),
            Task::Ask(ask) => replica.on_ask(ask, &mut context),
            Task::Message(from, slot) => {
                replica.on_message(from, self.messages.take(slot), &mut context);
            }
            Task::Timer(slot) => {
                let timer = self.timers[slot as usize].expect("a timer that was set says something");
                replica.on_timer(timer, &mut context);
            }
            Task::Configure => {
                replica.on_order(Order::Configure(&*self.settings[node.index()]), &mut context);
            }
            Task::Command(index, target) => {
                if let Some(command) = P::Command::at(index) {
                    replica.on_order(Order::Command(command, target), &mut context);
                }
            }
            Task::Reshape(number, change) => replica.on_order(Order::Reshape(number, change), &mut context),
        }
        let Context { environment: Environment { effects, .. }, outbox } = context;
        for (to, message) in outbox.sends.drain(..) {
            let label = message.label();
            effects.sends.push((to, self.messages.put(message), label));
        }
        for (after, timer, id) in outbox.timers.drain(..) {
            let slot = id.slot as usize;
            if self.timers.len() <= slot {
                self.timers.resize(slot + 1, None);
            }
            self.timers[slot] = Some(timer);
            effects.timers.push((after, id, timer.kind()));
        }
    }

    fn synced(&mut self, node: NodeId) {
        self.running[node.index()].as_mut().expect(RUNS).disk().synced();
    }

    fn crash(&mut self, node: NodeId, loses_unsynced: bool) {
        let disk = &mut self.disks[node.index()];
        *disk = std::mem::take(self.running[node.index()].take().expect(RUNS).disk());
        if loses_unsynced {
            disk.lose_unsynced();
        } else {
            // A flush in progress may have reached the disk, so it counts as written. The handler's messages
            // are never sent.
            disk.synced();
        }
    }

    fn wipe(&mut self, node: NodeId) {
        self.disks[node.index()] = self.disks[node.index()].wiped();
    }

    fn save_state(&mut self, node: NodeId) {
        self.before.clone_from(&self.running[node.index()]);
    }

    fn restore_state(&mut self, node: NodeId) {
        self.running[node.index()] = self.before.take();
    }

    fn digest(&self, slot: MessageSlot, digest: &mut Digest) {
        self.messages.get(slot).hash(digest);
    }

    fn carries(&self, slot: MessageSlot, each: &mut dyn FnMut(OpId)) {
        self.messages.get(slot).carries(each);
    }

    fn forge(&mut self, slot: MessageSlot, value: Value) -> Label {
        let message = self.messages.kept[slot.0 as usize].as_mut().expect(KEPT);
        message.forge(value);
        message.label()
    }

    fn request_caption(&self, call: Call, token: &Token) -> Option<Caption> {
        (P::DRAWING.request_caption)(call, token)
    }

    fn caption(&self, slot: MessageSlot) -> Option<Caption> {
        self.messages.get(slot).caption()
    }

    fn controller(&self, node: NodeId) -> Option<ControllerStatus> {
        (P::ABILITIES.host?.controller)(self.replica(node)?)
    }

    fn shard_map(&self, node: NodeId) -> Option<&Rc<ShardMap>> {
        (P::ABILITIES.host?.shard_map)(self.replica(node)?)
    }

    fn forwards(&self, node: NodeId, request: &Request) -> bool {
        P::ABILITIES.host.is_some_and(|host| (host.forwards)(self.replica(node).expect(RUNS), request))
    }

    fn readiness(&self, node: NodeId, check: &HealthCheck) -> Readiness {
        self.replica(node).expect(RUNS).readiness(check)
    }

    fn is_forwarded_request(&self, slot: MessageSlot) -> bool {
        self.messages.get(slot).is_forwarded_request()
    }

    fn load(&self, node: NodeId, slot: MessageSlot) -> Load {
        let Some(host) = P::ABILITIES.host else { return Load::Operations(0) };
        (host.load)(self.replica(node).expect(RUNS), self.messages.get(slot))
    }

    fn duplicate(&mut self, slot: MessageSlot) -> MessageSlot {
        let message = self.messages.get(slot).clone();
        self.messages.put(message)
    }

    fn discard(&mut self, slot: MessageSlot) {
        self.messages.take(slot);
    }

    fn view(&self, node: NodeId, keys: u32, view: &mut ReplicaView) {
        self.with_replica(node, |replica| {
            replica.view(view);
            if view.sharding.is_none() {
                let quiet = (1..=Key::QUIET.0).contains(&keys).then_some(Key::QUIET);
                view.foreign_keys
                    .extend((0..keys).map(Key).chain(quiet).filter(|&key| !replica.keeps_key(key)));
            }
        });
    }

    fn inspect(&self, node: NodeId, inspection: &mut Inspection) {
        self.with_replica(node, |replica| (P::DRAWING.inspect)(replica, inspection));
    }

    fn lane(&self, node: NodeId, key: Key) -> Lane {
        let mut lane = Lane::default();
        self.with_replica(node, |replica| lane = (P::DRAWING.lane)(replica, key));
        lane
    }

    fn leaderless(&self, works: &dyn Fn(NodeId) -> bool, carries: Carries<'_>) -> Option<Leaderless> {
        (P::DRAWING.leaderless)(&self.working(works), carries)
    }

    fn next_step(&self, works: &dyn Fn(NodeId) -> bool, change: MemberChange, settled: Nodes) -> NextStep {
        (P::ABILITIES.next_step)(&self.working(works), change, settled)
    }

    fn survey(&self, surroundings: &Surroundings<'_>) -> Option<RecordedSurvey> {
        (P::ABILITIES.host?.survey)(&self.running, surroundings)
    }

    fn keeps_key(&self, node: NodeId, key: Key) -> bool {
        self.replica(node).is_some_and(|replica| replica.keeps_key(key))
    }

    fn remove_stored(&self, node: NodeId, writes: &mut Vec<Written>) {
        self.with_replica(node, |replica| writes.retain(|written| !replica.keeps(written, Place::Disk)));
    }

    fn keeps(&self, node: NodeId, written: &Written) -> bool {
        self.replica(node).is_some_and(|replica| replica.keeps(written, Place::Disk))
    }

    fn keeps_on_disk(&self, node: NodeId, written: &Written) -> bool {
        let mut keeps = false;
        self.with_replica(node, |replica| keeps = replica.keeps(written, Place::Disk));
        keeps
    }

    fn has_in_memory(&self, written: &Written) -> bool {
        self.running.iter().flatten().any(|replica| replica.keeps(written, Place::Memory))
    }

    fn unfinished(&self, node: NodeId) -> Option<&'static str> {
        self.replica(node).and_then(P::DRAWING.unfinished)
    }

    fn footprint(&self) -> usize {
        self.running.iter().flatten().map(P::footprint).sum()
    }
}
