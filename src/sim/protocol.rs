//! What a replication protocol is to the kernel: a state machine that is handed requests, messages and
//! timers, and answers with effects. It never asks for the time, randomness or the network; it is
//! handed them through [`Context`].

mod about;
mod joining;
mod session_token;

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use crate::action::Reshape;
use crate::collections::node_set::Nodes;
use crate::durable::Durable;
use crate::frame::{Inspection, Leaderless, ReplicaView};
use crate::history::{Call, History, Many, QueryId};
use crate::ids::{ClientId, EventId, Key, NodeId, OpId, Value, Version};
use crate::observe::caption::{Caption, Lane};
use crate::observe::lost_writes::{Name, Written};
use crate::observe::milestone::Milestone;
use crate::observe::service::{RecordedSurvey, Surroundings};
use crate::random::Random;
use crate::reasons;
use crate::replicas::MessageSlot;
use crate::revision::Revision;
use crate::sharding::{ControllerStatus, ShardMap};
use crate::time::{Span, Time};

pub use crate::contract::{ByHand, Consistency, Contract, Fault, Needs, Promise, Survives, Tolerance};
pub use crate::level::Level;
pub use about::{About, Choice, Command, Kind, Parameter, Promotion, Range};
pub use joining::{Joining, MemberChange, NextStep, Roster};
pub use session_token::{LogPosition, SessionToken};

/// A replica of a protocol. The kernel makes one for each node and clones it for checkpoints.
pub trait Protocol: Clone + Sized + 'static {
    /// Its content is part of the run hash.
    type Message: Clone + Hash + 'static;
    /// The content of a timer.
    type Timer: Copy + 'static;
    /// What survives a crash. Everything else is lost: the type system sees to it.
    type Stable: Durable;

    /// Whether clients send a request to every node, and go by what several of them say: see [`Self::weigh`]. Otherwise
    /// they ask one node, and believe it.
    const ASKS_ALL: bool = false;

    const JOINING: Joining = Joining::Never;

    /// Must not change during a run.
    fn about() -> About;

    /// A replica that starts, for the first time or after a crash, with what its disk holds.
    fn boot(me: NodeId, nodes: u16, parameters: &[u64], stable: Self::Stable) -> Self;

    /// What this replica has on its disk or is writing to it. The kernel takes it at a crash.
    fn stable(&mut self) -> &mut Self::Stable;

    /// The node is running, and may send messages and set timers.
    fn on_start(&mut self, _context: &mut Context<'_, Self>) {}

    /// A client asks for an operation. Exactly one reply is expected, now or later.
    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>);

    /// What a client that asks all nodes makes of their answers so far; `None` if it has to wait for more.
    fn weigh(_ballot: &Ballot<'_>) -> Option<Weighed> {
        None
    }

    fn on_message(&mut self, from: NodeId, message: Self::Message, context: &mut Context<'_, Self>);

    fn on_timer(&mut self, timer: Self::Timer, context: &mut Context<'_, Self>);

    fn on_configure(&mut self, parameters: &[u64], context: &mut Context<'_, Self>);

    /// A person gives this node a command: an index into [`About::commands`], and maybe another node.
    fn on_command(&mut self, _command: u8, _target: Option<NodeId>, _context: &mut Context<'_, Self>) {}

    /// A client asks about several keys. Exactly one [`Context::tell`] is expected. Without shards it is refused.
    fn on_ask(&mut self, ask: Ask, context: &mut Context<'_, Self>) {
        let refused = Answer::Refused(reasons::NO_MULTI_KEY);
        let answers = ask.parts.iter().map(|part| (part.op, refused.clone())).collect();
        context.tell(ask.told(answers, 0));
    }

    /// An operator changes the cluster's nodes or the sharding. Only the controller's leader is told. Changes are numbered
    /// from 1, and one is repeated until a [`ControllerStatus`] reports it as decided. Without a controller,
    /// [`Self::next_step`] says which node is told.
    fn on_reshape(&mut self, _number: u32, _change: &Reshape, _context: &mut Context<'_, Self>) {}

    /// How far a membership change has got, as an operator would find out by asking the nodes. Replicas are indexed by node,
    /// and `None` unless they are up. `settled` has the members that are staying, and whose state is all on disk.
    fn next_step(_replicas: &[Option<&Self>], _change: MemberChange, _settled: Nodes) -> NextStep {
        NextStep::Finish
    }

    /// This node's part in the controller of a sharded cluster.
    fn controller(&self) -> Option<ControllerStatus> {
        None
    }

    /// The shard map that this node routes by.
    fn shard_map(&self) -> Option<&Rc<ShardMap>> {
        None
    }

    /// Whether this node would pass a request on to another node, or redirect its client, instead of executing it.
    fn forwards(&self, _call: Call, _level: Level) -> bool {
        false
    }

    /// Whether a message hands clients' requests to its receiver. An overloaded node sheds such a message like a request.
    fn is_forwarded_request(_message: &Self::Message) -> bool {
        false
    }

    /// The work that a message causes on this node. Only a sharded cluster is asked.
    fn load(&self, _message: &Self::Message) -> Load {
        Load::Operations(0)
    }

    /// Replaces every value in a message, for a node that lies.
    fn forge(message: &mut Self::Message, value: Value);

    /// Its kind and what it carries, for display.
    fn label(message: &Self::Message) -> Label;

    /// Lists the operations in a message that carries several, so that each of them can be traced. [`Label::op`] counts without
    /// this. A message that names no operation, such as an acknowledgement, belongs to the message that caused it.
    fn carries(_message: &Self::Message, _each: &mut dyn FnMut(OpId)) {}

    /// The words on its arrow in a space-time diagram. With `None`, the arrow shows the name of its kind.
    fn caption(_message: &Self::Message) -> Option<Caption> {
        None
    }

    /// The words on this node's lane in a space-time diagram, if they say more than its role or its value of `key`.
    fn lane(&self, _key: Key) -> Lane {
        Lane::default()
    }

    /// An index into [`About::timers`].
    fn timer_label(timer: Self::Timer) -> u8;

    /// What the stage and the convergence checker see. Called for every frame, so it has to be cheap.
    fn view(&self, view: &mut ReplicaView);

    /// What the inspector shows: fields, log and tables.
    fn inspect(&self, inspection: &mut Inspection);

    /// Whether this replica is one of those that keep a key, once it is written. The convergence checker compares
    /// only those.
    fn keeps_key(&self, _key: Key) -> bool {
        true
    }

    /// Whether this replica's disk has an acknowledged write, or something that came after it. Asked whenever a copy
    /// is lost.
    fn keeps(&self, written: &Written) -> bool;

    /// Whether such a write may yet come back from this replica's memory, though no disk keeps it.
    fn remembers(&self, _written: &Written) -> bool {
        false
    }

    /// About how many bytes a clone of this replica takes; bounds the memory of checkpoints.
    fn footprint(&self) -> usize;

    /// Why nobody leads. Replicas are by node, `None` while down or paused; `carries` tells whether messages get
    /// through.
    fn leaderless(
        _replicas: &[Option<&Self>],
        _carries: &dyn Fn(NodeId, NodeId) -> bool,
    ) -> Option<Leaderless> {
        None
    }

    /// Returns what each shard can serve, or `None` if that hasn't changed. Replicas are indexed by node, and `None` while
    /// down. It is called after every action, and after a handler that has called [`Context::request_survey`].
    fn survey(_replicas: &[Option<Self>], _surroundings: &Surroundings<'_>) -> Option<RecordedSurvey> {
        None
    }

    /// Whether a step of the node's clock moves this replica's timers. Correct protocols use a monotonic clock, so only a
    /// deliberate flaw returns `true`.
    fn has_wall_clock_timers(&self) -> bool {
        false
    }

    /// What becomes of something that a person asked of this node if it crashes now, in words.
    fn unfinished(&self) -> Option<&'static str> {
        None
    }
}

/// The work that a message causes, which determines its service time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Load {
    /// The node only passes requests on, or keeps track of the cluster. That takes a tenth of its service time.
    Light,
    /// The node needs its service time, plus the time for executing this many operations.
    Operations(u16),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Request {
    /// A retry has the same number.
    pub op: OpId,
    /// The client that gets the answer.
    pub client: ClientId,
    pub call: Call,
    /// The client's read level if this is a read, and otherwise its write level.
    pub level: Level,
}

impl Hash for Request {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.op.hash(state);
        self.client.hash(state);
        self.call.hash(state);
        // Stored run hashes don't include the default level.
        if self.level != Level::Default {
            state.write_u8(self.level as u8);
        }
    }
}

/// What a client that asked all nodes has before it.
pub struct Ballot<'a> {
    pub request: Request,
    /// What it sent with this question; `None` with the first.
    pub token: Option<&'a [u64]>,
    /// The first answer of each node to this question. A node says which question it answers by sending the token back.
    pub answers: &'a [(NodeId, Answer)],
    pub nodes: u16,
    pub parameters: &'a [u64],
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Weighed {
    /// The client takes this for the answer.
    Answer(Answer),
    /// It sends the request to all nodes again, with this token.
    AskAgain(Token),
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ask {
    pub query: QueryId,
    /// The client that gets the answer.
    pub client: ClientId,
    pub many: Many,
    /// One request for each key.
    pub parts: Rc<[Request]>,
}

impl Ask {
    /// The answer to it: what the parts that were answered in time came to, and how many shards were asked.
    pub fn told(&self, answers: Vec<(OpId, Answer)>, shards: u32) -> Told {
        Told { query: self.query, client: self.client, answers, shards }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Told {
    pub query: QueryId,
    pub client: ClientId,
    /// The answers that arrived in time.
    pub answers: Vec<(OpId, Answer)>,
    pub shards: u32,
}

/// The causal context of Dynamo (section 4.4): clients get it with an answer, and send it back with the next request
/// for the key.
pub type Token = Rc<[u64]>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// `None` if the key was never written.
    Read(Option<(Value, Version)>),
    /// Several values: siblings, or the elements of a set. Registers with at most one value use [`Answer::Read`].
    Values(Vec<(Value, Version)>),
    /// A write, addition, insertion or removal took effect at this version.
    Written(Version),
    /// The compare-and-set wrote at this version.
    Swapped(Version),
    /// The compare-and-set found another value and wrote nothing.
    NotSwapped,
    /// Refused, certainly without effect. The reason is part of the run hash.
    Refused(&'static str),
    /// It may or may not take effect. The reason is part of the run hash.
    Unknown(&'static str),
    /// Nothing was done here; this node may do it. The client asks there, and begins there the next time.
    Redirect(NodeId),
    /// This key is kept elsewhere: the client asks there, and begins there the next time it is about this key.
    Moved(NodeId),
    /// Refused, but the node won't remember that. If the client has sent the request before, that attempt may still take
    /// effect, so the outcome is unknown.
    RefusedAttempt(&'static str),
}

impl Answer {
    /// The newest version in it.
    pub fn version(&self) -> Option<Version> {
        match self {
            Self::Read(found) => found.map(|(_, version)| version),
            Self::Values(several) => several.iter().map(|(_, version)| *version).max(),
            Self::Written(version) | Self::Swapped(version) => Some(*version),
            _ => None,
        }
    }
}

/// A message's kind and what it carries, for display.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Label {
    pub kind: u8,
    pub bytes: u32,
    /// The operation that it belongs to.
    pub op: Option<OpId>,
    /// The newest version that it carries: its colour on the stage.
    pub version: Option<(Key, Version)>,
}

/// An error in a user's protocol, such as an uncaught exception. It ends the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandlerError {
    pub node: NodeId,
    /// The event that the node was handling.
    pub event: EventId,
    pub message: String,
    /// The line of the user's source, counted from 1.
    pub line: Option<u32>,
}

/// For cancelling a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerId {
    pub(crate) slot: u32,
    pub(crate) generation: u32,
}

/// What a replica may see and do in a handler.
pub struct Context<'a, P: Protocol> {
    pub(crate) environment: Environment<'a>,
    pub(crate) outbox: &'a mut Outbox<P::Message, P::Timer>,
}

/// The part of a [`Context`] that is the same for all protocols.
pub struct Environment<'a> {
    pub(crate) clock: Time,
    pub(crate) monotonic_clock: Time,
    pub(crate) revision: Revision,
    pub(crate) token: Option<Token>,
    pub(crate) client_caches_map: bool,
    pub(crate) has_service_time: bool,
    pub(crate) event: EventId,
    pub(crate) history: &'a History,
    pub(crate) roster: &'a Roster,
    pub(crate) random: &'a mut Random,
    pub(crate) effects: &'a mut Effects,
    pub(crate) timer_slots: &'a mut TimerSlots,
}

/// The effects of a replica inside another protocol.
pub struct InnerEffects<Q: Protocol> {
    pub sends: Vec<(NodeId, Q::Message)>,
    pub replies: Vec<(Request, Answer, Option<Token>)>,
    pub visible: Vec<(Key, OpId)>,
    pub notes: Vec<u8>,
    /// With the number of notes made before each.
    pub reasons: Vec<(usize, &'static str)>,
    /// With their handles.
    pub timers: Vec<(Span, Q::Timer, TimerId)>,
    pub cancelled: Vec<TimerId>,
    /// Whether its stable state has to be durable before anything of this leaves the node.
    pub synced: bool,
    /// What happened to earlier writes.
    pub fates: Fates,
}

/// Effects in the types of the protocol.
#[derive(Clone)]
pub(crate) struct Outbox<M, T> {
    pub(crate) sends: Vec<(NodeId, M)>,
    pub(crate) timers: Vec<(Span, T, TimerId)>,
}

/// Effects of a handler. The buffers are reused.
#[derive(Clone, Default)]
pub(crate) struct Effects {
    pub(crate) sends: Vec<(NodeId, MessageSlot, Label)>,
    pub(crate) replies: Vec<(Request, Answer, Option<Token>)>,
    pub(crate) tells: Vec<(Told, SessionToken)>,
    pub(crate) visible: Vec<(Key, OpId)>,
    pub(crate) notes: Vec<u8>,
    /// With the number of notes made before each.
    pub(crate) reasons: Vec<(usize, &'static str)>,
    /// With the kind of each.
    pub(crate) timers: Vec<(Span, TimerId, u8)>,
    pub(crate) cancelled: Vec<TimerId>,
    pub(crate) synced: bool,
    pub(crate) needs_survey: bool,
    pub(crate) error: Option<Rc<HandlerError>>,
    pub(crate) fates: Fates,
    /// Each with the number of messages that were sent before it.
    pub(crate) milestones: Vec<(usize, Milestone)>,
}

/// What happened to earlier writes that may have been acknowledged. Not part of the run hash.
#[derive(Clone, Debug, Default)]
pub struct Fates {
    pub(crate) given_up: Vec<OpId>,
    pub(crate) undeleted: Vec<OpId>,
    pub(crate) gave_up_a_copy: bool,
    pub(crate) overwrites: Vec<(OpId, OpId, bool)>,
    pub(crate) names: Vec<(OpId, Name)>,
}

/// Hands out timer slots, so that a timer has its handle at once.
#[derive(Clone, Default)]
pub(crate) struct TimerSlots {
    pub(crate) generations: Vec<u32>,
    pub(crate) free: Vec<u32>,
}

impl TimerSlots {
    pub(crate) fn take(&mut self) -> TimerId {
        let slot = self.free.pop().unwrap_or_else(|| {
            self.generations.push(0);
            (self.generations.len() - 1) as u32
        });
        TimerId { slot, generation: self.generations[slot as usize] }
    }

    /// Whether the handle still belongs to its slot's timer.
    pub(crate) fn is_current(&self, id: TimerId) -> bool {
        self.generations[id.slot as usize] == id.generation
    }

    /// Frees a slot; `false` if the handle is old.
    pub(crate) fn release(&mut self, id: TimerId) -> bool {
        let generation = &mut self.generations[id.slot as usize];
        if *generation != id.generation {
            return false;
        }
        self.free(id.slot);
        true
    }

    /// Frees a slot, whatever its timer.
    pub(crate) fn free(&mut self, slot: u32) {
        let generation = &mut self.generations[slot as usize];
        *generation = generation.wrapping_add(1);
        self.free.push(slot);
    }
}

impl Environment<'_> {
    /// Runs a handler of an inner replica, and returns its effects without carrying them out.
    pub fn within<Q: Protocol>(
        &mut self,
        token: Option<Token>,
        handler: impl FnOnce(&mut Context<'_, Q>),
    ) -> InnerEffects<Q> {
        let (mut effects, mut outbox) = (Effects::default(), Outbox::default());
        let environment = Environment {
            clock: self.clock,
            monotonic_clock: self.monotonic_clock,
            revision: self.revision,
            token,
            client_caches_map: self.client_caches_map,
            has_service_time: self.has_service_time,
            event: self.event,
            history: self.history,
            // An inner replica has its own node numbers, and the outer protocol manages its group.
            roster: &Roster::default(),
            random: self.random,
            effects: &mut effects,
            timer_slots: self.timer_slots,
        };
        handler(&mut Context { environment, outbox: &mut outbox });
        let Outbox { sends, timers } = outbox;
        let Effects { replies, visible, notes, reasons, cancelled, synced, fates, .. } = effects;
        InnerEffects { sends, replies, visible, notes, reasons, timers, cancelled, synced, fates }
    }
}

impl<'a, P: Protocol> Context<'a, P> {
    /// Lends this context to a wrapped protocol.
    pub fn as_inner<Q, R>(&mut self, handler: impl FnOnce(&mut Context<'_, Q>) -> R) -> R
    where
        Q: Protocol<Message = P::Message, Timer = P::Timer>,
    {
        let Environment {
            clock,
            monotonic_clock,
            revision,
            token,
            client_caches_map,
            has_service_time,
            event,
            history,
            roster,
            random,
            effects,
            timer_slots,
        } = &mut self.environment;
        let environment = Environment {
            clock: *clock,
            monotonic_clock: *monotonic_clock,
            revision: *revision,
            token: token.clone(),
            client_caches_map: *client_caches_map,
            has_service_time: *has_service_time,
            event: *event,
            history,
            roster,
            random,
            effects,
            timer_slots,
        };
        handler(&mut Context { environment, outbox: self.outbox })
    }

    /// For a protocol that holds replicas of another one.
    pub fn environment(&mut self) -> &mut Environment<'a> {
        &mut self.environment
    }

    /// Sets a timer under a handle that an inner replica was given.
    pub fn set_timer_as(&mut self, id: TimerId, after: Span, timer: P::Timer) {
        self.outbox.timers.push((after, timer, id));
    }

    /// The time of day on this node. It can jump, so use [`Self::monotonic_clock`] to measure durations.
    pub fn clock(&self) -> Time {
        self.environment.clock
    }

    /// A clock that drifts like [`Self::clock`], but never jumps. Timers follow this one.
    pub fn monotonic_clock(&self) -> Time {
        self.environment.monotonic_clock
    }

    /// Which bug fixes apply to this run.
    pub fn revision(&self) -> Revision {
        self.environment.revision
    }

    pub fn roster(&self) -> &'a Roster {
        self.environment.roster
    }

    /// This node's own random stream.
    pub fn random(&mut self) -> &mut Random {
        self.environment.random
    }

    /// The event that this handler runs for.
    pub fn event(&self) -> EventId {
        self.environment.event
    }

    /// Every client's operations so far. A real node couldn't know them, so use them only for reporting, never for decisions.
    pub fn history(&self) -> &'a History {
        self.environment.history
    }

    /// Ends the run after this handler. Not available inside a shard.
    pub fn fail(&mut self, error: HandlerError) {
        self.environment.effects.error = Some(Rc::new(error));
    }

    /// The network may lose it.
    pub fn send(&mut self, to: NodeId, message: P::Message) {
        self.outbox.sends.push((to, message));
    }

    pub fn reply(&mut self, request: Request, answer: Answer) {
        self.environment.effects.replies.push((request, answer, None));
    }

    /// Answer a client, and hand it a token to hand back with its next request for this key.
    pub fn reply_with(&mut self, request: Request, answer: Answer, token: Token) {
        self.environment.effects.replies.push((request, answer, Some(token)));
    }

    /// Responds to a client, which merges these positions into its session token.
    pub fn reply_in_session(&mut self, request: Request, answer: Answer, session: SessionToken) {
        self.environment.effects.replies.push((request, answer, session.into_token()));
    }

    pub fn tell(&mut self, told: Told) {
        self.tell_in_session(told, SessionToken::default());
    }

    /// Like [`Self::reply_in_session`], for a query.
    pub fn tell_in_session(&mut self, told: Told, session: SessionToken) {
        self.environment.effects.tells.push((told, session));
    }

    /// The token that the client sent back with this request. Only in `on_request` and `on_ask`.
    pub fn token(&self) -> Option<Token> {
        self.environment.token.clone()
    }

    /// Whether the client of this request routes by its own copy of the shard map, and so expects a redirect if that copy
    /// is wrong. Only in `on_request`.
    pub fn client_caches_map(&self) -> bool {
        self.environment.client_caches_map
    }

    /// Whether handling a message takes time on this node.
    pub fn has_service_time(&self) -> bool {
        self.environment.has_service_time
    }

    /// Mark this moment in the trace: an index into [`About::notes`].
    pub fn note(&mut self, note: u8) {
        self.environment.effects.notes.push(note);
    }

    /// Give a reason for the last note of this handler, or else for its event. Not part of the run hash.
    pub fn explain(&mut self, reason: &'static str) {
        let Effects { notes, reasons, .. } = &mut self.environment.effects;
        reasons.push((notes.len(), reason));
    }

    /// Go off after a span of time by this node's own clock, unless cancelled or crashed before.
    pub fn set_timer(&mut self, after: Span, timer: P::Timer) -> TimerId {
        let id = self.environment.timer_slots.take();
        self.outbox.timers.push((after, timer, id));
        id
    }

    /// Does nothing if the timer has already fired.
    pub fn cancel_timer(&mut self, id: TimerId) {
        self.environment.effects.cancelled.push(id);
    }

    /// Put the stable state on disk before anything of this handler leaves the node. Takes the node's fsync time.
    pub fn sync(&mut self) {
        self.environment.effects.synced = true;
    }

    /// Reports that this handler may have changed what a shard can serve. Not part of the run hash.
    pub fn request_survey(&mut self) {
        self.environment.effects.needs_survey = true;
    }

    /// This replica's copy of `key` now shows what `op` wrote.
    pub fn visible(&mut self, key: Key, op: OpId) {
        self.environment.effects.visible.push((key, op));
    }

    /// Reports a step for the checkers: see [`crate::observe::milestone`]. Not available inside a shard.
    pub fn milestone(&mut self, milestone: Milestone) {
        let Environment { effects, .. } = &mut self.environment;
        effects.milestones.push((effects.sends.len() + self.outbox.sends.len(), milestone));
    }

    /// This replica throws away what an operation wrote, and does not know whether anybody else has it.
    pub fn gives_up(&mut self, op: OpId) {
        self.environment.effects.fates.given_up.push(op);
    }

    /// The tombstone of this delete has expired, and this replica now holds an older value again.
    pub fn undeletes(&mut self, op: OpId) {
        self.environment.effects.fates.undeleted.push(op);
    }

    /// This replica throws away a whole copy.
    pub fn gives_up_a_copy(&mut self) {
        self.environment.effects.fates.gave_up_a_copy = true;
    }

    /// Of two writes that may not know of each other, this replica keeps `by` and drops `op`. `stood`: `by` was here
    /// first.
    pub fn overwrites(&mut self, op: OpId, by: OpId, stood: bool) {
        self.environment.effects.fates.overwrites.push((op, by, stood));
    }

    /// What replicas call a write among themselves, so that [`Protocol::keeps`] can be asked about it.
    pub fn names(&mut self, op: OpId, name: Name) {
        self.environment.effects.fates.names.push((op, name));
    }

    /// Passes on what an inner replica did to earlier writes.
    pub fn hand_on(&mut self, fates: Fates) {
        let mine = &mut self.environment.effects.fates;
        mine.given_up.extend(fates.given_up);
        mine.undeleted.extend(fates.undeleted);
        mine.gave_up_a_copy |= fates.gave_up_a_copy;
        mine.overwrites.extend(fates.overwrites);
        mine.names.extend(fates.names);
    }
}

impl<M, T> Default for Outbox<M, T> {
    fn default() -> Self {
        Self { sends: Vec::new(), timers: Vec::new() }
    }
}
