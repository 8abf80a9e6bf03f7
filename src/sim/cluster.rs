//! A cluster that runs a protocol: it takes the next event, lets one replica or client handle it,
//! drains what the handler asked for, and records everything with its cause.
//!
//! It is compiled once for all protocols: what differs between them is behind `Replicas`.
//!
//! The state is separate from the record. A checkpoint is a clone of the state and the lengths of the
//! record; to go back is to put the state back and cut the record to those lengths.

mod actions;
mod capacity;
mod clients;
mod copies;
mod diagram;
mod disturbances;
mod edits;
mod effects;
mod frames;
mod health_checks;
mod inherited_cuts;
mod lifecycle;
mod load;
mod lost_writes;
mod membership;
mod messages;
mod operator;
mod routing;
mod thinning;

use std::any::Any;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use crate::action::Lie;
use crate::client::Client;
use crate::collections::ordered::OrderedMap;
use crate::digest::Digest;
use crate::faults::edit::Edits;
use crate::history::{HISTORY_LIMIT, History, Operation};
use crate::ids::{ClientId, EndpointKind, EventId, NodeId, OpId};
use crate::network::Network;
use crate::node::{Node, Work};
use crate::observe::activity::{Activity, ActivityKind, Lengths, Service, Step};
use crate::observe::basis::Basis;
use crate::observe::lost_writes::{Loss, LossTracker, Missing, Overwrite};
use crate::observe::milestone::{self, Reached};
use crate::observe::service::RecordedSurvey;
use crate::observe::stamp::Stamps;
use crate::observe::watch;
use crate::protocol::{
    About, Configuration, Effects, Environment, HandlerError, Joining, Links, Protocol, TimerId, TimerSlots,
    Token,
};
use crate::queue::{Due, Queue};
use crate::replicas::{Replicas, ReplicasOf, Task};
use crate::setup::Setup;
use crate::time::{Span, Time};
use crate::trace::{Event, EventKind, TRACE_LIMIT, Trace};
use messages::{Flight, Payload};

pub use copies::Cached;
pub use diagram::Observed;
pub(crate) use routing::Routing;
pub use thinning::Extent;

#[derive(Clone)]
pub struct Cluster {
    state: State,
    trace: Trace,
    history: History,
    activity: Activity,
    /// Reasons given for events, in order.
    reasons: Vec<(EventId, &'static str)>,
    /// In the order of their events.
    bases: Vec<(EventId, Basis)>,
    ledger: LossTracker,
    milestones: Vec<Reached>,
    milestone_limit: usize,
    /// Actions that had no effect, by event.
    idle: Vec<EventId>,
    effects: Effects,
    /// Whether the handlers that run now share the next flush.
    is_grouping: bool,
    about: Rc<dyn Fn() -> About>,
    /// Whether some node can't hold everything.
    has_limits: bool,
    /// By label: whether a kind of message only manages a sharded cluster.
    control_kinds: Rc<[bool]>,
    /// `None` unless a diagram is being recorded.
    observed: Option<Vec<Observed>>,
}

/// Everything that the rest of the run depends on.
#[derive(Clone)]
struct State {
    now: Time,
    queue: Queue,
    network: Network,
    replicas: Box<dyn Replicas>,
    nodes: Vec<Node>,
    clients: Vec<Client>,
    flights: Vec<Flight>,
    free_flights: Vec<u32>,
    timers: Vec<Option<Timer>>,
    timer_slots: TimerSlots,
    timers_set: u32,
    edits: Edits,
    messages: u32,
    actions: u32,
    operator: operator::Operator,
    membership: membership::Membership,
    /// Each with the link that it was inherited from.
    inherited_cuts: Vec<(inherited_cuts::Link, inherited_cuts::Link)>,
    /// By flight slot: the progress of each queued message.
    services: Vec<Service>,
    retried_writes: u32,
    /// When the network last duplicated a message.
    duplicated_at: Option<Time>,
    has_failed_over_between_sites: bool,
    health_checks: health_checks::HealthChecks,
    keys: u32,
    /// Writes that met a limit of what nodes hold, and whether there was room for them.
    let_in: OrderedMap<OpId, bool>,
    totals: Totals,
    digest: Digest,
    /// Acknowledged writes that are on no disk.
    missing: Vec<Missing>,
    /// Copies lost between the answer and its arrival.
    gone_early: Vec<Loss>,
    /// How often a node has lost or discarded data.
    discards: u64,
    disturbances: disturbances::Disturbances,
    stamps: Stamps,
    error: Option<Rc<HandlerError>>,
}

#[derive(Clone, Copy)]
struct Timer {
    node: NodeId,
    label: u8,
    /// That of its [`TimerId`].
    generation: u32,
    /// Its place in the order in which timers were set.
    number: u32,
    set_by: EventId,
    set_at: Time,
    due: Time,
}

/// How far a run got.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    Reached,
    /// The budget ran out first.
    OutOfBudget,
    /// The run can't continue: see [`Cluster::is_full`].
    TraceFull,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    /// Events handled so far.
    pub events: u64,
    pub messages: u64,
    pub bytes: u64,
    /// The part of `messages` that [manages the cluster](Cluster::is_control).
    pub control_messages: u64,
    /// The part of `bytes` that those messages have.
    pub control_bytes: u64,
    /// Messages that never arrived, or found their node down.
    pub dropped: u64,
}

/// A state to return to.
pub struct Checkpoint {
    /// The current time.
    pub at: Time,
    pub bytes: usize,
    state: State,
    events: usize,
    operations: usize,
    several: usize,
    queries: usize,
    activity: Lengths,
    reasons: usize,
    bases: usize,
    ledger: [usize; 2],
    milestones: usize,
    idle: usize,
}

impl Cluster {
    /// A cluster that runs `P`, with all nodes started.
    pub fn new<P: Protocol>(setup: &Setup, configuration: &Configuration) -> Self {
        Self::with_disks::<P>(setup, configuration, vec![P::Disk::default(); setup.nodes.len()])
    }

    /// Like [`Self::new`], but the nodes start with these disks, so that a test can begin in a given state.
    pub fn with_disks<P: Protocol>(
        setup: &Setup,
        configuration: &Configuration,
        disks: Vec<P::Disk>,
    ) -> Self {
        assert_eq!(disks.len(), setup.nodes.len(), "one disk for each node");
        let group =
            setup.nodes.iter().filter(|node| !node.spare || P::ABILITIES.joining != Joining::ReadReplicas);
        let replicas = ReplicasOf::<P>::new(disks, group.count() as u16, configuration);
        Self::of(Box::new(replicas), About::of::<P>, P::ABILITIES.joining, setup, configuration)
    }

    fn of(
        replicas: Box<dyn Replicas>,
        about: fn() -> About,
        joining: Joining,
        setup: &Setup,
        configuration: &Configuration,
    ) -> Self {
        let configuration = Rc::new(configuration.clone());
        let nodes =
            (0..setup.nodes.len()).map(|n| Node::new(setup, NodeId(n as u16), &configuration)).collect();
        let clients = (setup.clients.iter().enumerate())
            .map(|(c, client)| {
                let mut new = Client::new(setup.seed, ClientId(c as u16), setup.keys, client.clone());
                new.routing = Routing::new(setup, client, replicas.asks_all());
                new
            })
            .collect();
        let mut cluster = Self {
            state: State {
                now: Time::ZERO,
                queue: Queue::default(),
                network: Network::new(setup),
                replicas,
                nodes,
                clients,
                flights: Vec::new(),
                free_flights: Vec::new(),
                timers: Vec::new(),
                timer_slots: TimerSlots::default(),
                timers_set: 0,
                edits: Edits::default(),
                messages: 0,
                actions: 0,
                operator: operator::Operator::default(),
                membership: membership::Membership::new(setup, joining),
                inherited_cuts: Vec::new(),
                services: Vec::new(),
                retried_writes: 0,
                duplicated_at: None,
                has_failed_over_between_sites: false,
                health_checks: health_checks::HealthChecks::default(),
                keys: setup.keys,
                let_in: OrderedMap::new(),
                totals: Totals::default(),
                digest: Digest::default(),
                missing: Vec::new(),
                gone_early: Vec::new(),
                discards: 0,
                disturbances: disturbances::Disturbances::new(setup),
                stamps: Stamps::default(),
                error: None,
            },
            trace: Trace::default(),
            history: History::default(),
            activity: Activity::default(),
            reasons: Vec::new(),
            bases: Vec::new(),
            ledger: LossTracker::default(),
            milestones: Vec::new(),
            milestone_limit: milestone::limit(setup.nodes.len()),
            idle: Vec::new(),
            effects: Effects::default(),
            is_grouping: false,
            about: Rc::new(about),
            has_limits: setup.nodes.iter().any(|node| node.holds > 0),
            control_kinds: Rc::from([]),
            observed: None,
        };
        cluster.update_listing();
        for n in 0..cluster.state.nodes.len() {
            let node = NodeId(n as u16);
            let cause = if cluster.state.is_absent(node) {
                EventId::NONE
            } else {
                cluster.record(EventId::NONE, EventKind::Started { node })
            };
            cluster.start(node, cause);
        }
        cluster.survey(None);
        for c in 0..cluster.state.clients.len() {
            cluster.schedule_first_tick(ClientId(c as u16));
        }
        cluster
    }

    /// Gives the cluster another description, for protocols whose description depends on how they were built.
    pub fn described(self, about: impl Fn() -> About + 'static) -> Self {
        Self { about: Rc::new(about), ..self }
    }

    /// Says, by label, which kinds of message manage the cluster rather than serve its clients.
    pub fn with_control_kinds(mut self, control_kinds: Rc<[bool]>) -> Self {
        self.control_kinds = control_kinds;
        // The nodes have already started, and may have sent some.
        for event in self.trace.kept() {
            if let EventKind::Sent { message, label, .. } = event.kind
                && self.is_control(label)
            {
                self.state.totals.control_messages += 1;
                self.state.totals.control_bytes +=
                    self.activity.bytes.get(message.0 as usize).map_or(0, |bytes| u64::from(*bytes));
            }
        }
        self
    }

    /// Whether messages with this label manage the cluster, so that they aren't part of an operation's cost.
    pub fn is_control(&self, label: u8) -> bool {
        self.control_kinds.get(usize::from(label)) == Some(&true)
    }

    pub fn about(&self) -> About {
        (self.about)()
    }

    /// The current time. Every earlier event is done.
    pub fn now(&self) -> Time {
        self.state.now
    }

    /// When the next event is due.
    pub fn next_at(&self) -> Option<Time> {
        self.state.queue.next_at()
    }

    /// Handles the next event; `false` if there is none, or the record is full.
    pub fn step(&mut self) -> bool {
        !self.is_full() && self.step_until(Time::MAX)
    }

    fn step_until(&mut self, until: Time) -> bool {
        let Some((at, due)) = self.state.queue.pop(until) else { return false };
        debug_assert!(at >= self.state.now, "time runs forward");
        self.state.now = at;
        self.state.totals.events += 1;
        match due {
            Due::Arrival { slot, generation } => self.arrive(slot, generation),
            Due::Served { node, incarnation, slot } => self.served(node, incarnation, slot),
            Due::Flushed { node, incarnation } => self.flushed(node, incarnation),
            Due::Timer { slot, generation } => self.timer_due(slot, generation),
            Due::Tick { client, generation } => self.tick(client, generation),
            Due::Timeout { op, attempt } => self.timeout(op, attempt),
            Due::Overdue { op } => self.overdue(op),
            Due::Changes => self.repeat_changes(),
            Due::MemberChanges => self.continue_member_changes(),
            Due::Retry { op } => self.retry(op),
            Due::Hedge { op } => self.hedge(op),
            Due::Deadline { query } => self.query_timed_out(query),
            Due::Gathered { client, node, gathering } => self.linger_expired(client, node, gathering),
        }
        if !self.state.missing.is_empty() {
            self.settle_missing();
        }
        true
    }

    /// Handles events up to and including an instant, but no more than `budget` of them.
    pub fn run_until(&mut self, until: Time, budget: u64) -> Progress {
        for _ in 0..budget {
            if self.is_full() && (self.state.error.is_some() || self.next_at().is_some_and(|at| at <= until))
            {
                return Progress::TraceFull;
            }
            if !self.step_until(until) {
                self.state.now = self.state.now.max(until);
                return Progress::Reached;
            }
        }
        Progress::OutOfBudget
    }

    /// Whether the run can't continue, because its record is full or a handler has [failed](Self::error).
    pub fn is_full(&self) -> bool {
        self.trace.kept().len() >= TRACE_LIMIT
            || self.state.error.is_some()
            || self.history.operations.len() >= HISTORY_LIMIT
            || self.milestones.len() >= self.milestone_limit
            || self.activity.surveys.last().is_some_and(RecordedSurvey::fills_record)
    }

    /// The error that ended the run. Only a user's protocol can have one.
    pub fn error(&self) -> Option<&HandlerError> {
        self.state.error.as_deref()
    }

    pub fn trace(&self) -> &Trace {
        &self.trace
    }

    /// Why an event happened, or what holds it up, if a reason was given.
    pub fn reasons(&self, event: EventId) -> impl Iterator<Item = &'static str> {
        self.reasons.iter().filter(move |(of, _)| *of == event).map(|(_, reason)| *reason)
    }

    /// Every reason so far with its event, oldest first.
    pub fn all_reasons(&self) -> impl DoubleEndedIterator<Item = (EventId, &'static str)> {
        self.reasons.iter().copied()
    }

    /// The facts behind an event.
    pub fn bases(&self, event: EventId) -> impl Iterator<Item = Basis> {
        self.bases_from(event).iter().take_while(move |(of, _)| *of == event).map(|(_, basis)| *basis)
    }

    /// The facts behind an event and all later ones, each with its event.
    pub fn bases_from(&self, event: EventId) -> &[(EventId, Basis)] {
        &self.bases[self.bases.partition_point(|(of, _)| *of < event)..]
    }

    /// The client's own earlier request that left a read's value in its cache. `None` unless the cache served the read.
    pub fn cache_source(&self, read: &Operation) -> Option<&Operation> {
        let returned = self.trace.get(read.returned_event.index()).filter(|_| read.is_from_cache())?;
        let EventKind::Returned { op } = self.trace.get(returned.cause.index())?.kind else { return None };
        self.history.operations.get(op.index())
    }

    /// The actions so far that found nothing to do, by their events: the message was not on its way, the node ran already.
    pub fn idle(&self) -> &[EventId] {
        &self.idle
    }

    /// What the clients have seen so far.
    pub fn history(&self) -> &History {
        &self.history
    }

    pub fn activity(&self) -> &Activity {
        &self.activity
    }

    /// The acknowledged writes that are lost so far, in the order in which that became certain.
    pub fn losses(&self) -> &[Loss] {
        &self.ledger.losses
    }

    /// The milestones that the protocol has reported so far, in order.
    pub fn milestones(&self) -> &[Reached] {
        &self.milestones
    }

    /// Whether a node's disk survives a crash.
    pub fn is_persistent(&self, node: NodeId) -> bool {
        self.state.nodes[node.index()].setup.persistent
    }

    /// Which disks were wiped, and by which event. That includes each crash of a node without persistence.
    pub fn wipes(&self) -> &[(NodeId, EventId)] {
        &self.ledger.wipes
    }

    /// Whether the network has duplicated any message.
    pub fn has_duplicated(&self) -> bool {
        self.state.duplicated_at.is_some()
    }

    /// How often a client sent a write again after a timeout.
    pub fn retried_writes(&self) -> u32 {
        self.state.retried_writes
    }

    /// Where one write took the place of another by its timestamp alone, so far.
    pub fn overwrites(&self) -> &[Overwrite] {
        &self.ledger.overwrites
    }

    pub fn totals(&self) -> Totals {
        self.state.totals
    }

    /// Covers the whole trace, with the content of all messages.
    pub fn hash(&self) -> u64 {
        self.state.digest.finish()
    }

    /// The replica on a node, for tests; `None` while the node is down. Panics if the cluster runs another protocol.
    pub fn replica<P: Protocol>(&self, node: NodeId) -> Option<&P> {
        let replicas: &dyn Any = &*self.state.replicas;
        replicas.downcast_ref::<ReplicasOf<P>>().expect("the protocol that the cluster runs").replica(node)
    }

    /// Saves the state.
    pub fn checkpoint(&self) -> Checkpoint {
        Checkpoint {
            at: self.state.now,
            bytes: self.state.footprint(),
            state: self.state.clone(),
            events: self.trace.len(),
            operations: self.history.operations.len(),
            several: self.history.several.len(),
            queries: self.history.queries.len(),
            activity: self.activity.lengths(),
            reasons: self.reasons.len(),
            bases: self.bases.len(),
            ledger: self.ledger.lengths(),
            milestones: self.milestones.len(),
            idle: self.idle.len(),
        }
    }

    /// Returns to an earlier checkpoint of this run, and cuts the record there. Panics if the checkpoint is later.
    pub fn restore(&mut self, checkpoint: &Checkpoint) {
        assert!(checkpoint.events <= self.trace.len(), "a checkpoint of this run, before now");
        self.state = checkpoint.state.clone();
        self.trace.truncate(checkpoint.events);
        let end = EventId(checkpoint.events as u32);
        self.history.truncate(checkpoint.operations, checkpoint.several, checkpoint.queries, end);
        self.activity.truncate(checkpoint.activity);
        self.reasons.truncate(checkpoint.reasons);
        self.bases.truncate(checkpoint.bases);
        self.ledger.truncate(checkpoint.ledger, checkpoint.operations, end);
        self.milestones.truncate(checkpoint.milestones);
        self.idle.truncate(checkpoint.idle);
    }

    fn record(&mut self, cause: EventId, kind: EventKind) -> EventId {
        let event = Event { at: self.state.now, cause, kind };
        event.hash(&mut self.state.digest);
        self.trace.push(event)
    }

    /// Records a node's activity.
    #[inline]
    fn note(&mut self, node: NodeId, what: ActivityKind) {
        if self.state.nodes[node.index()].takes_time() {
            self.activity.nodes.push(Step { at: self.state.now, node, what });
        }
    }

    fn record_status(&mut self, node: NodeId) {
        self.activity.statuses.push((self.state.now, node, self.state.nodes[node.index()].status()));
    }

    /// Something was done with a node's replica, so viewers have to look at it again.
    fn touch(&mut self, node: NodeId) {
        self.state.nodes[node.index()].stamp = self.state.stamps.next();
    }

    /// Gives the next work in the line to the workers that are free.
    fn serve(&mut self, id: NodeId) {
        loop {
            let now = self.state.now;
            let node = &mut self.state.nodes[id.index()];
            if node.is_busy() || node.paused || !node.runs {
                return;
            }
            let Some(&Work::Message { slot }) = node.line.get(node.at_work) else {
                // Anything else takes no time, but it too has to wait for the disk.
                let work = if node.waits_for_disk() { None } else { node.line.remove(node.at_work) };
                let Some(work) = work else { return };
                self.handle_when_flushed(id, work);
                continue;
            };
            let Flight { message, sent_event, .. } = self.state.flights[slot as usize];
            let load = self.load(id, slot);
            let service = &mut self.state.services[slot as usize];
            (service.began, service.finished) = (now, now);
            let node = &mut self.state.nodes[id.index()];
            let (takes, hiccup) = node.service(load);
            node.at_work += 1;
            if takes == Span::ZERO {
                node.finished.push_back(slot);
                self.note(id, ActivityKind::Began);
                self.finish(id);
                continue;
            }
            node.works(takes);
            let incarnation = node.incarnation;
            self.note(id, ActivityKind::Began);
            if hiccup {
                self.record(sent_event, EventKind::Hiccup { node: id, message });
            }
            self.state.queue.push(now + takes, Due::Served { node: id, incarnation, slot });
        }
    }

    fn served(&mut self, id: NodeId, incarnation: u32, slot: u32) {
        let node = &mut self.state.nodes[id.index()];
        if node.incarnation == incarnation {
            node.finished.push_back(slot);
            self.state.services[slot as usize].finished = self.state.now;
            self.finish(id);
            self.serve(id);
        }
    }

    /// Handles the messages that took long enough. While the disk works for one of them the others wait, because a flush
    /// covers only what was written before it began.
    fn finish(&mut self, id: NodeId) {
        loop {
            let node = &mut self.state.nodes[id.index()];
            let slot = if node.waits_for_disk() { None } else { node.finished.pop_front() };
            let Some(done) = slot else { return };
            let is_it = |work: &Work| matches!(work, Work::Message { slot } if *slot == done);
            let place = node.line.iter().position(is_it).expect("what a node works on is in its line");
            node.at_work -= 1;
            let work = node.line.remove(place).expect("there is something at that place");
            let operations =
                self.state.flights[done as usize].payload.as_ref().map_or(0, Payload::operations);
            self.note(id, ActivityKind::Served { place: place as u16, operations });
            self.handle_when_flushed(id, work);
        }
    }

    fn handle_when_flushed(&mut self, id: NodeId, work: Work) {
        let node = &mut self.state.nodes[id.index()];
        if node.is_flushing { node.ready.push_back(work) } else { self.handle(id, work) }
    }

    fn handle(&mut self, id: NodeId, work: Work) {
        match work {
            Work::Configuration { cause } => self.handle_task(id, cause, None, Task::Configure),
            Work::Command { command, target, cause } => {
                self.command(id, command, target, cause);
            }
            Work::Reshape { number, change, cause } => {
                self.handle_task(id, cause, None, Task::Reshape(number, &change));
            }
            Work::Timer { id: TimerId { slot, generation } } => {
                // What the node did since may have cancelled it.
                if !self.state.timer_slots.release(TimerId { slot, generation }) {
                    return;
                }
                let Some(Timer { label, set_by, .. }) = self.state.timers[slot as usize].take() else {
                    return;
                };
                let cause = self.record(set_by, EventKind::TimerFired { node: id, label });
                self.handle_task(id, cause, None, Task::Timer(slot));
            }
            Work::Message { slot } => {
                let event = EventId(self.trace.len() as u32);
                self.activity.services.push(Service { event, ..self.state.services[slot as usize] });
                self.deliver(id, slot);
            }
        }
    }

    fn deliver(&mut self, id: NodeId, slot: u32) {
        let Flight { message, from, to, label, sent_event, .. } = self.state.flights[slot as usize];
        let payload = self.land(slot);
        let delivered = EventKind::Delivered { message, from, to, label: label.kind };
        let cause = self.record(sent_event, delivered);
        // A node that forgets at once handles the message and then is what it was before.
        let forgets = self.state.nodes[id.index()].lie == Some(Lie::EmptyPromises);
        if forgets {
            self.state.replicas.save_state(id);
        }
        match (payload, from.kind()) {
            (Payload::Peer(letter), EndpointKind::Node(from)) => {
                self.handle_task(id, cause, None, Task::Message(from, letter));
            }
            (Payload::Request(request, token), _) => {
                self.take_request(id, cause, request, token);
                self.drain(id, cause);
            }
            (Payload::Batch(requests), _) => {
                for (request, token) in requests {
                    self.take_request(id, cause, request, token);
                }
                // One message: one wait for the disk.
                self.drain(id, cause);
            }
            (Payload::Ask(ask, session), _) => {
                self.take_ask(id, cause, ask, session);
                self.drain(id, cause);
            }
            (Payload::Check(check), _) => self.receive_check(cause, from, to, *check),
            (Payload::Peer(_) | Payload::Answer(..) | Payload::Told(..) | Payload::Moved(..), _) => {
                unreachable!("clients send requests only, and only clients get answers")
            }
        }
        if forgets {
            self.state.replicas.restore_state(id);
        }
    }

    /// Runs a handler, then carries out its effects.
    fn handle_task(&mut self, id: NodeId, cause: EventId, token: Option<Token>, task: Task<'_>) {
        self.run_handler(id, cause, token, task);
        self.drain(id, cause);
    }

    /// Lets a replica handle something; what it asks for is left with the effects.
    fn run_handler(&mut self, id: NodeId, cause: EventId, token: Option<Token>, task: Task<'_>) {
        self.touch(id);
        let client_caches_map = matches!(task, Task::Request(request) if self.state.clients[request.client.index()].setup.caches_map);
        let node = &mut self.state.nodes[id.index()];
        let environment = Environment {
            clock: node.clock.shows(self.state.now),
            monotonic_clock: node.monotonic_clock.shows(self.state.now),
            token,
            client_caches_map,
            has_service_time: node.has_service_time(),
            event: cause,
            history: &self.history,
            roster: &self.state.membership.roster,
            links: Links { network: &self.state.network, now: self.state.now, from: id, members: None },
            random: &mut node.random,
            effects: &mut self.effects,
            timer_slots: &mut self.state.timer_slots,
        };
        watch::begin(cause);
        self.state.replicas.handle(id, task, environment);
        watch::end();
        if let Some(error) = self.effects.error.take() {
            self.state.error.get_or_insert(error);
        }
        if std::mem::take(&mut self.effects.needs_survey) {
            self.survey(Some(id));
        }
    }

    fn timer_due(&mut self, slot: u32, generation: u32) {
        let id = TimerId { slot, generation };
        if !self.state.timer_slots.is_current(id) {
            return;
        }
        // A timer that an edit has moved is still in the queue at its old time too.
        let timer = self.state.timers[slot as usize].filter(|timer| timer.due == self.state.now);
        let Some(Timer { node, .. }) = timer else { return };
        self.state.nodes[node.index()].line.push_back(Work::Timer { id });
        self.serve(node);
    }
}
