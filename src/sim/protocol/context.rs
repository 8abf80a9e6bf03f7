//! The context in which a handler runs, and the effects that it collects.

use std::rc::Rc;

use super::{Answer, Described, HandlerError, Label, Protocol, Request, Roster, SessionToken, Token, Told};
use crate::history::History;
use crate::ids::{EventId, Key, NodeId, OpId};
use crate::network::Network;
use crate::observe::basis::{Basis, Contact};
use crate::observe::lost_writes::Name;
use crate::observe::milestone::Milestone;
use crate::random::Random;
use crate::replicas::MessageSlot;
use crate::time::{Span, Time};

/// For cancelling a timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimerId {
    pub(crate) slot: u32,
    pub(crate) generation: u32,
}

/// A handler's access to its clock, timers, messages and replies.
pub struct Context<'a, P: Protocol> {
    pub(crate) environment: Environment<'a>,
    pub(crate) outbox: &'a mut Outbox<P::Message, P::Timer>,
}

/// The part of a [`Context`] that is the same for all protocols.
pub struct Environment<'a> {
    pub(crate) clock: Time,
    pub(crate) monotonic_clock: Time,
    pub(crate) token: Option<Token>,
    pub(crate) client_caches_map: bool,
    pub(crate) has_service_time: bool,
    pub(crate) event: EventId,
    pub(crate) history: &'a History,
    pub(crate) roster: &'a Roster,
    pub(crate) links: Links<'a>,
    pub(crate) random: &'a mut Random,
    pub(crate) effects: &'a mut Effects,
    pub(crate) timer_slots: &'a mut TimerSlots,
}

/// A node's outgoing links.
#[derive(Clone, Copy)]
pub(crate) struct Links<'a> {
    pub(crate) network: &'a Network,
    pub(crate) now: Time,
    pub(crate) from: NodeId,
    /// For an inner replica: the node of each member of its group.
    pub(crate) members: Option<&'a [NodeId]>,
}

/// The effects of a replica inside another protocol.
pub struct InnerEffects<Q: Protocol> {
    pub sends: Vec<(NodeId, Q::Message)>,
    pub replies: Vec<(Request, Answer, Option<Token>)>,
    pub visible: Vec<(Key, OpId)>,
    pub notes: Vec<u8>,
    /// With the number of notes made before each.
    pub reasons: Vec<(usize, &'static str)>,
    pub bases: Vec<(usize, Basis)>,
    /// With their handles.
    pub timers: Vec<(Span, Q::Timer, TimerId)>,
    pub cancelled: Vec<TimerId>,
    /// Whether its stable state has to be durable before anything of this leaves the node.
    pub synced: bool,
    /// The outcomes of earlier writes.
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
    pub(crate) bases: Vec<(usize, Basis)>,
    /// With the kind of each.
    pub(crate) timers: Vec<(Span, TimerId, u8)>,
    pub(crate) cancelled: Vec<TimerId>,
    pub(crate) synced: bool,
    pub(crate) needs_survey: bool,
    pub(crate) aborted_slow_join: bool,
    pub(crate) error: Option<Rc<HandlerError>>,
    pub(crate) fates: Fates,
    /// Each with the number of messages that were sent before it.
    pub(crate) milestones: Vec<(usize, Milestone)>,
}

/// The outcomes of earlier writes that may have been acknowledged. Not part of the run hash.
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
    /// Passes on a note of an inner replica, by its position in the cluster's [`super::About::notes`].
    pub fn note(&mut self, note: u8) {
        self.effects.notes.push(note);
    }

    /// Lends this environment to a replica whose node numbers are positions in `members`, or else the cluster's own.
    pub fn among<'b>(&'b mut self, members: Option<&'b [NodeId]>) -> Environment<'b> {
        Environment {
            token: self.token.clone(),
            links: Links { members, ..self.links },
            random: self.random,
            effects: self.effects,
            timer_slots: self.timer_slots,
            ..*self
        }
    }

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
            token,
            client_caches_map: self.client_caches_map,
            has_service_time: self.has_service_time,
            event: self.event,
            history: self.history,
            // An inner replica has its own node numbers, and the outer protocol manages its group.
            roster: &Roster::default(),
            links: self.links,
            random: self.random,
            effects: &mut effects,
            timer_slots: self.timer_slots,
        };
        handler(&mut Context { environment, outbox: &mut outbox });
        let Outbox { sends, timers } = outbox;
        let Effects { replies, visible, notes, reasons, bases, cancelled, synced, fates, .. } = effects;
        InnerEffects { sends, replies, visible, notes, reasons, bases, timers, cancelled, synced, fates }
    }
}

impl<'a, P: Protocol> Context<'a, P> {
    /// Lends this context to a wrapped protocol.
    pub fn as_inner<Q, R>(&mut self, handler: impl FnOnce(&mut Context<'_, Q>) -> R) -> R
    where
        Q: Protocol<Message = P::Message, Timer = P::Timer>,
    {
        let members = self.environment.links.members;
        let environment = self.environment.among(members);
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

    /// How long the link to a node still needs for the messages that have left this one, as a socket's send buffer shows. It is
    /// zero unless the link's bandwidth is limited.
    pub fn send_queue(&self, to: NodeId) -> Span {
        let Links { network, now, from, members } = self.environment.links;
        let to = members.map_or(to, |members| members[to.index()]);
        network.send_queue(from.into(), to.into(), now)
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

    /// Marks this moment in the trace.
    pub fn note(&mut self, note: P::Note) {
        self.environment.effects.notes.push(note.kind());
    }

    /// Give a reason for the last note of this handler, or else for its event. Not part of the run hash.
    pub fn explain(&mut self, reason: &'static str) {
        let Effects { notes, reasons, .. } = &mut self.environment.effects;
        reasons.push((notes.len(), reason));
    }

    /// Records the fact behind the last note of this handler, or else behind its event.
    pub fn base_on(&mut self, basis: Basis) {
        let Effects { notes, bases, .. } = &mut self.environment.effects;
        bases.push((notes.len(), basis));
    }

    /// The message that this handler runs for, to be named in a later [`Basis`].
    pub fn contact(&self) -> Contact {
        Contact { event: self.environment.event, at: self.environment.links.now }
    }

    /// Like [`Self::explain`], for a leader that aborts a join because the newcomer responds but doesn't catch up. Not available
    /// inside a shard.
    pub fn explain_slow_join(&mut self, reason: &'static str) {
        self.explain(reason);
        self.environment.effects.aborted_slow_join = true;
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

    /// Records the replicas' own name for a write, so that [`Protocol::keeps`] can be asked about it.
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
