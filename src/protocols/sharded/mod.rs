//! Partition *and* replicate: a cluster whose keys are split into shards, each of which is a group of replicas that
//! runs any registered replication protocol. A node holds replicas of several shards.
//!
//! **The shard map** says which nodes hold which keys. A **controller** decides its versions (`controller`), and keeps its
//! decisions in a small Raft group (`controller_group`). Every node routes by its own copy of the map, and by its own record
//! of which nodes respond (`routing`, `health`), so requests don't depend on the controller. A node that gets a request by a
//! stale map responds with the newer one.
//!
//! **A handover** replaces a shard, because a shard's keys and members never change. The new members copy the keys while the old
//! shard serves (`receiving`). Then the old shard is *sealed*: its members stop and report what they hold. One new member, the
//! collector, fetches the changes and fixes the new shard's initial data (`handover`). Once a majority has that data, the new shard
//! takes over in the next version of the map. Live migration of virtual machines hides its cost in the same way (Clark and others,
//! NSDI 2005, section 3; for databases: Das, Nishimura, Agrawal and El Abbadi, *Albatross*, VLDB 2011), and sealing is the stop of
//! *Reconfiguring a State Machine* (Lamport, Malkhi and Zhou 2010). Every step is on disk before it is announced, and every message
//! is resent until it gets a response. If a node that the handover needs fails, the controller aborts it, and the old shard serves again.
//!
//! **Epochs.** A protocol can also ask the controller to decide which of a shard's replicas count, and which of them leads
//! (`membership`, `next_membership`). That needs no handover. Such a protocol runs in this layer even without sharding (`single_group`).
//!
//! **Guarantees.** Each key is in one shard at a time, so it has the guarantees of that shard's protocol. A query over several keys
//! asks every shard that has some of them, and gives up on the slow ones at a deadline (`scatter_gather`). It isn't atomic: for that
//! there is [`crate::two_phase_commit`].

mod about;
mod commands;
mod contract;
mod controller;
mod controller_group;
mod disk;
mod flaws;
mod handover;
mod health;
mod labels;
mod member;
mod membership;
mod message;
mod next_membership;
mod readiness;
mod receiving;
mod replicas;
mod routing;
mod scatter_gather;
mod sessions;
mod settings;
mod shard_map;
mod single_group;
mod survey;
mod view;

use std::rc::Rc;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};
use netsplit_sim::history::QueryId;
use netsplit_sim::protocol::{Ask, Configuration, Environment, Host, Joining, Listed, SessionToken};
use netsplit_sim::setup::Setup;
use netsplit_sim::sharding::{ShardId, Traffic};
use netsplit_sim::time::Time;

use crate::partitioning::Layout;
use crate::parts::flow::{Backoff, is_congested};
use crate::portable::Portable;
use crate::prelude::*;
pub use about::{Note, Refusal, Routing, Timer, with_layer};
pub use contract::contract;
pub use flaws::Flaw;
pub(crate) use member::Family;

use controller::Observations;
use disk::{Disk, State};
use handover::{Collecting, Sealing};
use health::Health;
use member::{Member, MemberEffects};
use message::{Control, Job, Message};
use scatter_gather::Query;
use settings::Settings;

/// How often nodes report to the controller.
const REPORT: Span = Span::from_ms(250);
/// A node is considered down after it has missed this many reports in a row.
const SILENT: u32 = 4;
/// How long a step of a move waits for a response before it is resent.
const RETRY: Span = Span::from_ms(300);
/// The most requests that wait for a shard on one node.
const HELD: usize = 4_096;
/// The most running requests that a node remembers.
const RUNNING: usize = 1_024;

#[derive(Clone)]
pub struct Sharded {
    me: NodeId,
    /// This node's settings. The controller decides where the shards go.
    layout: Layout,
    /// The settings of the shards' protocol.
    inner: Configuration,
    family: &'static Family,
    /// Whether the shards' protocol deduplicates retries, so that a repeated request isn't executed twice.
    remembers: bool,
    disk: Disk,
    /// Whether this node has restarted from its disk, in which case it resumes its transfers.
    resumed: bool,
    /// Work that waits for its shard to be ready here, and whether it comes from a client directly.
    held: Vec<(Job, bool)>,
    /// The requests that this node's replicas are executing.
    running: OrderedMap<OpId, routing::Running>,
    /// The writes that a sealed replica hadn't finished, with the time at which each first ran here.
    taken_back: OrderedMap<OpId, Time>,
    /// Queries that this node has to answer.
    queries: OrderedMap<QueryId, Query>,
    /// Responses to parts of queries, sent at the end of the handler.
    parts_done: OrderedMap<NodeId, (Vec<(OpId, Answer)>, SessionToken)>,
    /// The shards that this node assembles.
    collecting: OrderedMap<ShardId, Collecting>,
    step: Option<TimerId>,
    /// Whether the retry timer is set.
    retries: bool,
    backoff: Backoff,
    /// Messages sent for the moves since the last retry, so that none is sent twice.
    sent: OrderedSet<Sent>,
    /// Whether the requested keys have arrived.
    came: bool,
    /// Nodes believed to be running.
    up: Rc<[NodeId]>,
    /// By node, the report intervals without a report from it. Every node except the controller's leader uses only the
    /// leader's entry, which counts its own reports that got no response.
    silent: Vec<u32>,
    /// The highest known term of the controller, and its leader.
    leader: (u64, NodeId),
    observed: Observations,
    health: Health,
    /// Operations served since the last report.
    served: OrderedMap<Key, u32>,
    /// Operations served since the start, by shard.
    served_in_all: OrderedMap<ShardId, u64>,
    traffic: Traffic,
    outbox: OrderedMap<NodeId, Vec<Message>>,
}

/// A message of a move that must not be repeated yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Sent {
    /// The new and the old shard.
    Pull(ShardId, ShardId),
    /// The new and the old shard, and the receiver.
    Seal(ShardId, ShardId, NodeId),
    /// The new and the old shard, and the receiver.
    Fetch(ShardId, ShardId, NodeId),
    /// The new shard, and the receiver.
    Settled(ShardId, NodeId),
    Finished(ShardId),
}

/// A cluster that runs a protocol in shards, or as a single group if the configuration has no layout.
pub fn build<P: Portable>(setup: &Setup, configuration: &Configuration) -> Cluster {
    build_with::<P>(None, setup, configuration)
}

/// Like [`build`], optionally with a planted bug.
pub fn build_with<P: Portable>(flaw: Option<Flaw>, setup: &Setup, configuration: &Configuration) -> Cluster {
    cluster(const { &Family::of::<P>() }, flaw, setup, configuration)
}

/// Not generic, so that the layer is compiled once, and can be downloaded without any protocol.
pub(crate) fn cluster(
    family: &'static Family,
    flaw: Option<Flaw>,
    setup: &Setup,
    configuration: &Configuration,
) -> Cluster {
    let single_group = configuration.layout.is_none().then(|| Rc::new(single_group::layout(setup)));
    let mut disk = Disk::new(family, flaw, single_group);
    disk.first = configuration.layout.as_deref().map(shard_map::First::of);
    disk.seals_all =
        setup.clients.iter().any(|client| [client.read_level, client.write_level].contains(&Level::One));
    let disks = vec![disk; setup.nodes.len()];
    Cluster::with_disks::<Sharded>(setup, configuration, disks)
        .described(|| with_layer((family.about)()))
        .with_control_kinds(message::control_kinds())
}

fn layout(settings: &Settings, disk: &Disk) -> Layout {
    let layout = disk.single_group.as_deref().or(settings.layout.as_deref());
    layout.expect("the settings of a cluster with shards have a layout").clone()
}

#[watched]
impl Sharded {
    fn has(&self, flaw: Flaw) -> bool {
        self.disk.flaw == Some(flaw)
    }

    /// Sends a message now, or adds it to a batch.
    fn send(&mut self, to: NodeId, message: Message, context: &mut Context<'_, Self>) {
        let linger = self.layout.settings.linger;
        if linger == Span::ZERO {
            context.send(to, self.marked(message));
            return;
        }
        if self.outbox.is_empty() {
            context.set_timer(linger, Timer::Linger);
        }
        self.outbox.or_default(to).push(message);
    }

    /// Sends a large message of a move, or a map, unless its link is congested. The message will be requested or sent again.
    fn send_if_clear(&mut self, to: NodeId, message: Message, context: &mut Context<'_, Self>) {
        if !is_congested(to, RETRY, context) {
            if let Message::Parcels { parcels, .. } | Message::Fetched { parcels, .. } = &message {
                self.sent(parcels);
            }
            self.send(to, message, context);
        }
    }

    /// Sends a message that is never batched.
    fn send_control(&self, to: NodeId, control: Control, context: &mut Context<'_, Self>) {
        context.send(to, self.marked(Message::Control(control)));
    }

    fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        let me = self.me;
        (0..self.silent.len() as u16).map(NodeId).filter(move |node| *node != me)
    }

    /// Syncs the changed records to disk before any of this handler's messages leave the node.
    fn save(&mut self, context: &mut Context<'_, Self>) {
        context.sync();
        context.request_survey();
    }

    /// This node's index among the shard's members.
    fn place(&self, id: ShardId) -> Option<NodeId> {
        let copy = self.disk.records.copies.get(&id)?;
        let place = copy.shard.members.iter().position(|&node| node == self.me)?;
        Some(NodeId(place as u16))
    }

    fn serves(&self, id: ShardId) -> bool {
        let state = self.disk.records.copies.get(&id).map(|copy| &copy.state);
        match state {
            Some(State::Serving) => true,
            Some(State::Sealed) => self.has(Flaw::ServesWhenSealed) && self.disk.members.contains_key(&id),
            Some(State::Arriving(_)) | None => false,
        }
    }

    /// Runs a handler of a shard's replica, and applies its effects.
    fn with_member(
        &mut self,
        id: ShardId,
        context: &mut Context<'_, Self>,
        handler: impl FnOnce(&mut dyn Member, &mut Environment<'_>) -> MemberEffects,
    ) {
        let Some(member) = self.disk.members.get_mut(&id) else { return };
        let asked = handler(&mut **member, &mut context.environment().among(self.disk.records.members(id)));
        self.carry_out(id, asked, context);
    }

    fn carry_out(&mut self, id: ShardId, asked: MemberEffects, context: &mut Context<'_, Self>) {
        let Some(copy) = self.disk.records.copies.get(&id) else { return };
        let (members, shard) = (copy.shard.members.clone(), Basis::Shard(copy.shard.keys[0]));
        for (after, timer, label) in asked.timers {
            context.set_timer_as(timer, after, Timer::Member { shard: id, id: timer, label });
        }
        asked.cancelled.into_iter().for_each(|timer| context.cancel_timer(timer));
        for made in 0..=asked.notes.len() {
            let reasons = asked.reasons.iter().filter(|(after, _)| *after == made && self.is_single_group());
            reasons.for_each(|(_, reason)| context.explain(reason));
            let bases = asked.bases.iter().filter(|(after, _)| *after == made);
            bases.filter_map(|(_, basis)| basis.among(&members)).for_each(|basis| context.base_on(basis));
            if let Some(note) = asked.notes.get(made) {
                context.environment().note(*note);
                context.base_on(shard);
            }
        }
        asked.visible.into_iter().for_each(|(key, op)| context.visible(key, op));
        context.hand_on(asked.fates);
        if asked.synced {
            context.sync();
        }
        if asked.changed_role {
            context.request_survey();
        }
        for (to, wire) in asked.sends {
            self.send(members[to.index()], Message::Member { shard: id, wire }, context);
        }
        for (request, answer, token) in asked.replies {
            self.running.remove(&request.op);
            let token = if self.is_single_group() { token } else { sessions::for_client(token, id) };
            self.answer(request, answer, token, &members, context);
        }
    }

    fn start_members(&mut self, context: &mut Context<'_, Self>) {
        let serving: Vec<ShardId> = self.disk.members.keys().copied().filter(|&id| self.serves(id)).collect();
        for id in serving {
            self.with_member(id, context, |member, around| member.start(around));
        }
    }

    fn configure(&mut self, settings: &Settings, context: &mut Context<'_, Self>) {
        self.inner = settings.inner.clone();
        self.use_parameters();
        self.save(context);
        let serving: Vec<ShardId> = self.disk.members.keys().copied().filter(|&id| self.serves(id)).collect();
        for id in serving {
            let Some(copy) = self.disk.records.copies.get(&id) else { continue };
            let fitted = self.fitted(&copy.shard.members);
            self.with_member(id, context, |member, around| member.configure(&fitted, around));
        }
        self.layout = layout(settings, &self.disk);
        if !self.is_single_group() {
            self.apply_parameters(context);
        }
    }

    fn handle(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Member { shard, wire } => {
                let members = self.disk.records.copies.get(&shard).map(|copy| &copy.shard.members);
                let place = members.and_then(|members| members.iter().position(|&node| node == from));
                if let Some(place) = place.filter(|_| self.serves(shard)) {
                    let from = NodeId(place as u16);
                    self.with_member(shard, context, |member, around| member.message(from, &wire, around));
                }
            }
            Message::Own(wire) => {
                self.with_member(single_group::SHARD, context, |member, around| {
                    member.message(from, &wire, around)
                });
            }
            Message::Routine(message) => self.handle(from, *message, context),
            Message::Forward { job, version } => self.forwarded(from, job, version, context),
            Message::Bounce { job, map } => {
                self.adopt(map, context);
                self.dispatch(job, false, context);
            }
            Message::PartsDone(answers, session) => self.take_parts(answers, &session, context),
            Message::Map(map) => self.adopt(map, context),
            Message::WantMap => {
                let map = Rc::clone(&self.disk.records.map);
                self.send_if_clear(from, Message::Map(map), context);
            }
            Message::Report(report) => self.on_report(from, &report, context),
            Message::Alive { version, up } => self.on_alive(from, version, up, context),
            Message::Pull { to, from: old, after } => self.pulled(from, to, old, after, context),
            Message::Parcels { to, from: old, after, parcels, last } => {
                self.parcels(to, old, after, parcels, last, context);
            }
            Message::Seal { to, from: old } => {
                if !self.may_seal_for(to) {
                    self.send(from, Message::WantMap, context);
                    return;
                }
                let holds = self.seal(old, to, context);
                let needed = self.needed(old);
                self.send_if_clear(from, Message::Sealed { to, from: old, needed, holds }, context);
            }
            Message::Sealed { to, from: old, needed, holds } => {
                self.sealed(from, to, old, Sealing { needed, holds }, context);
            }
            Message::Fetch { to, from: old, parts } => self.fetch(from, to, old, &parts, context),
            Message::Fetched { to, from: old, parcels } => self.fetched(from, to, old, parcels, context),
            Message::Settled { shard, parts } => self.settled(from, shard, &parts, context),
            Message::Installed { shard } => self.installed(from, shard, context),
            Message::Finished { shard } => self.on_finished(shard, context),
            Message::Control(control) => match control {
                Control::Raft(message) => {
                    self.with_group(context, &|raft, inner| raft.on_message(from, message.clone(), inner));
                }
                Control::Leader(term) => self.on_leader(from, term, context),
                Control::Ping => self.send_control(from, Control::Pong, context),
                Control::Forced(shard) => self.on_forced(from, shard, context),
                Control::Pong => {}
                Control::Heartbeat(standings) => self.on_heartbeat(from, standings, context),
                Control::WantData(shard) => self.on_want_data(from, shard, context),
            },
            Message::Batch(messages) => {
                for message in messages {
                    self.handle(from, message, context);
                }
            }
        }
    }
}

#[watched]
impl Protocol for Sharded {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Listed;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const ABILITIES: Abilities<Self> = Abilities {
        joining: Joining::Controller,
        host: Some(Host {
            controller: Self::controller_status,
            shard_map: |node| (!node.is_single_group()).then_some(&node.disk.records.map),
            forwards: |node, request| node.passes_on(request.call, request.level),
            load: Self::load_of,
            survey: survey::survey,
        }),
        ..Abilities::NONE
    };
    const DRAWING: Drawing<Self> = Drawing {
        inspect: Self::inspect,
        lane: Self::lane,
        leaderless: single_group::leaderless,
        ..Drawing::NONE
    };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, disk: Disk) -> Self {
        let (layout, family) = (layout(settings, &disk), disk.family.expect("`cluster` has made the disk"));
        let contract = (family.contract)(&settings.inner, layout.copies() as u16);
        let retries =
            |tolerance: &Tolerance| tolerance.fault == Fault::Retry && tolerance.survives == Survives::Any;
        let mut node = Self {
            me,
            layout,
            inner: settings.inner.clone(),
            family,
            remembers: contract.tolerances.iter().any(retries),
            resumed: disk.records.map.version > 0,
            disk,
            held: Vec::new(),
            running: OrderedMap::new(),
            taken_back: OrderedMap::new(),
            queries: OrderedMap::new(),
            parts_done: OrderedMap::new(),
            collecting: OrderedMap::new(),
            step: None,
            retries: false,
            backoff: Backoff::default(),
            sent: OrderedSet::new(),
            came: false,
            up: (0..nodes).map(NodeId).collect(),
            silent: vec![0; usize::from(nodes)],
            // The first node usually wins the first election. Any other leader notices the missing reports, and announces itself.
            leader: (0, NodeId(0)),
            observed: Observations::default(),
            health: Health::default(),
            served: OrderedMap::new(),
            served_in_all: OrderedMap::new(),
            traffic: Traffic::default(),
            outbox: OrderedMap::new(),
        };
        node.use_parameters();
        if node.resumed {
            node.disk
                .members
                .keys()
                .copied()
                .collect::<Vec<_>>()
                .into_iter()
                .for_each(|id| node.reboot_member(id));
            if let Some(mut raft) = node.disk.raft.take() {
                node.boot_group(std::mem::take(Protocol::disk(&mut *raft)));
            }
        } else {
            node.create_records();
        }
        node
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        if !self.resumed {
            // A node's initial state must survive even an immediate crash.
            self.save(context);
        } else if self.disk.arriving().next().is_some() {
            context.note(Note::Resumed);
        }
        self.start_members(context);
        self.start_group(context);
        context.set_timer(REPORT, Timer::Report);
        self.schedule_heartbeat(context);
        self.step_after(Span(1), context);
        self.finish_handler(context);
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let token = context.token();
        if self.is_single_group() {
            let shard = single_group::SHARD;
            return self.with_member(shard, context, |member, around| member.request(request, token, around));
        }
        self.dispatch(Job::One { request, token }, true, context);
        self.finish_handler(context);
    }

    fn on_ask(&mut self, ask: Ask, context: &mut Context<'_, Self>) {
        self.ask(ask, context);
        self.finish_handler(context);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        self.health.heard(from);
        self.handle(from, message, context);
        self.finish_handler(context);
    }

    fn on_timer(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        match timer {
            Timer::Member { shard, id, .. } => {
                if self.serves(shard)
                    && let Some(member) = self.disk.members.get_mut(&shard)
                    && let Some(asked) =
                        member.timer(id, &mut context.environment().among(self.disk.records.members(shard)))
                {
                    self.carry_out(shard, asked, context);
                }
            }
            Timer::Report => {
                self.on_report_timer(context);
                context.set_timer(REPORT, Timer::Report);
            }
            Timer::Step => {
                self.step = None;
                if std::mem::take(&mut self.came) {
                    self.sent.retain(|sent| !matches!(sent, Sent::Pull(..)));
                }
                self.take_step(context);
            }
            Timer::Retry => {
                self.retries = false;
                if self.backoff.is_due() {
                    self.sent.clear();
                }
                self.continue_moves(context);
            }
            Timer::Linger => {
                for (to, mut messages) in std::mem::take(&mut self.outbox) {
                    let message =
                        if messages.len() == 1 { messages.pop() } else { Some(Message::Batch(messages)) };
                    if let Some(message) = message {
                        context.send(to, message);
                    }
                }
            }
            Timer::Heartbeat => self.on_heartbeat_timer(context),
            Timer::Deadline(query) => self.deadline(query, context),
            Timer::Controller(timer) => {
                self.with_group(context, &|raft, inner| raft.on_timer(timer, inner));
            }
        }
        self.finish_handler(context);
    }

    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>) {
        match order {
            Order::Configure(settings) => self.configure(settings, context),
            Order::Command(Listed(command), target) => self.pass_on_command(command, target, context),
            Order::Reshape(number, change) => self.reshape(number, change, context),
        }
        self.finish_handler(context);
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        self.shard_readiness(check)
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps_key(&self, key: Key) -> bool {
        self.disk.records.map.owner(key).is_some_and(|shard| shard.members.contains(&self.me))
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        let holds = |id: &ShardId| {
            let copy = self.disk.records.copies.get(id);
            copy.is_some_and(|copy| self.disk.records.map.is_stored_in(written.key, &copy.shard))
        };
        match place {
            Place::Disk => {
                self.disk.members.iter().any(|(id, member)| holds(id) && member.keeps(written, place))
            }
            Place::Memory => {
                // `running` doesn't count, because a request that a replica has forwarded stays there for good.
                self.held.iter().flat_map(|(job, _)| job.requests()).any(|request| request.op == written.op)
                    || self.disk.members.values().any(|member| member.keeps(written, place))
            }
        }
    }

    fn footprint(&self) -> usize {
        let members: usize = self.disk.members.values().map(|member| member.footprint()).sum();
        let controller = self.disk.raft.as_ref().map_or(0, |raft| raft.footprint());
        members
            + controller
            + self.observed.load.len() * 8
            + self.disk.records.copies.len() * 400
            + size_of::<Self>()
    }
}
