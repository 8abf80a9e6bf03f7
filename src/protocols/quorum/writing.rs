//! The coordinator's side of a write: it assigns a version and sends the write to the replicas, until W of
//! them have stored it. With a sloppy quorum, fallback nodes stand in for replicas that don't respond.

use std::rc::Rc;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::protocol::Token;

use super::commit_wait::Delayed;
use super::content::{Content, MAX_SIBLINGS, Sibling, Siblings};
use super::levels::Level;
use super::{Flaw, Message, Note, Quorum, Refusal, Timer, Versions};
use crate::parts;
use crate::parts::request_memory::Remembered;
use crate::parts::store::Cell;
use crate::parts::version_vector::{Actor, Dot, Seen};
use crate::prelude::*;

const TOO_OLD: Answer = Answer::Unknown(parts::Refusal::TooOld.reason());

/// The recipient of a write's response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Asker {
    Client,
    /// The node that forwarded the write.
    Node(NodeId),
}

#[derive(Clone)]
pub(super) struct Write {
    asker: Asker,
    pub(super) request: Request,
    version: Version,
    content: Content,
    token: Option<Token>,
    /// The nodes of the preference list that were sent the write. This node counts too, if it is a replica.
    asked: Nodes,
    /// The nodes that have the write on disk, including fallback nodes.
    pub(super) confirmed: Nodes,
    /// Each unresponsive replica, with its fallback node.
    fallbacks: Vec<(NodeId, NodeId)>,
    answered: bool,
    deadline: TimerId,
    silence: Option<TimerId>,
}

/// A write that this node forwarded.
#[derive(Clone)]
pub(super) struct Relay {
    request: Request,
    token: Option<Token>,
    /// The nodes of the preference list that have been tried.
    tried: Nodes,
    deadline: TimerId,
    silence: TimerId,
}

#[watched]
impl Quorum {
    /// Handles a write from a client or another node.
    pub(super) fn write(
        &mut self,
        asker: Asker,
        request: Request,
        value: Value,
        token: Option<Token>,
        context: &mut Context<'_, Self>,
    ) {
        let op = request.op;
        if self.writes.contains_key(&op) || self.relays.contains_key(&op) || self.delayed.contains_key(&op) {
            // This is a duplicate of a request in progress, which will get the response.
            return;
        }
        let key = request.call.key();
        // A write that was begun before its shard moved can't be refused any more.
        if !self.can_coordinate(self.rules.level(request), key) && self.disk.memory.of(op) == Remembered::New
        {
            return Self::respond(
                asker,
                request,
                Answer::RefusedAttempt(Reason::NoLocalReplica),
                None,
                context,
            );
        }
        match self.disk.memory.of(op) {
            Remembered::Refused | Remembered::Forgotten => {
                Self::respond(asker, request, TOO_OLD, None, context);
            }
            Remembered::Begun(version) => match self.rules.versions {
                Versions::Timestamps => {
                    let content = Content::Stamped(Cell { value, version, op });
                    self.replicate(asker, request, version, content, token, context);
                }
                // A replica of the key began this write before the shard moved. This node doesn't store the
                // key, so it forwards the retry.
                Versions::Vectors if asker == Asker::Client && !self.holds(self.me, key) => {
                    self.relay(request, token, context);
                }
                Versions::Vectors => match self.disk.copies.get(&key).cloned() {
                    Some(content) => self.replicate(asker, request, version, content, token, context),
                    None => Self::respond(asker, request, TOO_OLD, None, context),
                },
            },
            Remembered::New if self.rules.versions == Versions::Timestamps => {
                let version = self.next_version(context);
                self.disk.memory.begin(op, version);
                let content = Content::Stamped(Cell { value, version, op });
                self.sync(context);
                self.replicate(asker, request, version, content, None, context);
            }
            Remembered::New if self.holds(self.me, key) => {
                self.write_sibling(asker, request, value, token, context);
            }
            Remembered::New if asker == Asker::Client => self.relay(request, token, context),
            Remembered::New => {
                let answer = Answer::Unknown(Refusal::ForwardedToNonReplica.reason());
                Self::respond(asker, request, answer, None, context);
            }
        }
    }

    /// A timestamp from this node's clock plus ε. It is higher than every timestamp that the node issued
    /// before.
    fn next_version(&mut self, context: &mut Context<'_, Self>) -> Version {
        let counter = (context.clock() + self.rules.uncertainty).0.max(self.disk.last_timestamp.get() + 1);
        self.disk.last_timestamp.set(counter);
        Version { counter, node: self.me }
    }

    /// Coordinates a write with version vectors. The write supersedes only the values that its client has
    /// seen.
    fn write_sibling(
        &mut self,
        asker: Asker,
        request: Request,
        value: Value,
        token: Option<Token>,
        context: &mut Context<'_, Self>,
    ) {
        let (op, key) = (request.op, request.call.key());
        let mut seen = token.map_or_else(Seen::default, |token| Seen::from_token(&token));
        let held = match self.disk.copies.get(&key) {
            Some(Content::Siblings(siblings)) => Rc::clone(siblings),
            Some(Content::Stamped(_)) | None => Rc::default(),
        };
        if held.count_unseen(&seen) >= MAX_SIBLINGS {
            let answer = Answer::RefusedAttempt(Refusal::TooManySiblings.reason());
            return Self::respond(asker, request, answer, None, context);
        }
        self.sync(context);
        if self.disk.life.get() == 0 {
            self.disk.life.set(Actor::life(self.disk.generation.get(), context.clock()));
        }
        let version = self.next_version(context);
        self.disk.memory.begin(op, version);
        let actor = Actor::new(self.me, self.disk.life.get());
        // The dot must be new, so it also has to follow any dot of this actor that only the client's token or
        // an expired tombstone still records.
        let expired = self.disk.expired.get(&key).map_or(0, |expired| expired.seen().highest(actor));
        let counter = held.seen.highest(actor).max(seen.highest(actor)).max(expired) + 1;
        let dot = Dot { actor, counter };
        context.names(op, dot.into());
        let content = Siblings::written(&held, Sibling { dot, cell: Cell { value, version, op } }, &seen);
        seen.insert(dot);
        let token = Some(seen.to_token());
        self.replicate(asker, request, version, Content::Siblings(Rc::new(content)), token, context);
    }

    /// Stores a versioned write if this node is a replica, and starts sending it to the key's other replicas.
    fn replicate(
        &mut self,
        asker: Asker,
        request: Request,
        version: Version,
        content: Content,
        token: Option<Token>,
        context: &mut Context<'_, Self>,
    ) {
        let (op, key) = (request.op, request.call.key());
        let mut confirmed = Nodes::default();
        if self.holds(self.me, key) {
            self.keep(key, &content, context);
            confirmed.insert(self.me);
        }
        let may_ask_more = self.rules.writes_minimum() || self.rules.is_sloppy();
        let write = Write {
            asker,
            request,
            version,
            content,
            token,
            asked: confirmed,
            confirmed,
            fallbacks: Vec::new(),
            answered: false,
            deadline: context.set_timer(self.rules.timeout, Timer::WriteDeadline(op)),
            silence: may_ask_more.then(|| context.set_timer(self.rules.silence, Timer::Silence(op))),
        };
        self.writes.insert(op, write);
        let first =
            if self.rules.writes_minimum() { self.rules.level(request) } else { Level::Any(self.rules.n) };
        self.send_stores(op, first, context);
        self.send_to_fallbacks(op, self.need_fallbacks(self.rules.level(request), key, context), context);
        self.finish_write(op, context);
    }

    /// Sends `Store` to more nodes of the preference list, until enough have been asked for `level`. Returns
    /// whether it sent any.
    fn send_stores(&mut self, op: OpId, level: Level, context: &mut Context<'_, Self>) -> bool {
        let Some(write) = self.writes.get(&op) else { return false };
        let (mut asked, before) = (write.asked, write.asked);
        let (key, needs_hint) = (write.key(), self.rules.is_sloppy() || self.rules.hints);
        for node in self.next_replicas(op, level, key, asked, needs_hint, context) {
            asked.insert(node);
            context.send(node, self.writes[&op].store(None));
        }
        if let Some(write) = self.writes.get_mut(&op) {
            write.asked = asked;
        }
        asked != before
    }

    pub(super) fn stored(
        &mut self,
        op: OpId,
        version: Version,
        from: NodeId,
        context: &mut Context<'_, Self>,
    ) {
        if let Some(write) = self.writes.get_mut(&op).filter(|write| write.version == version) {
            write.confirmed.insert(from);
            self.finish_write(op, context);
        }
    }

    /// Acknowledges the write once a write quorum has stored it, and closes it once there is no node left to
    /// wait for.
    pub(super) fn finish_write(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(write) = self.writes.get(&op) else { return };
        let key = write.request.call.key();
        let own = u32::from(self.rules.flaw == Flaw::CountsItselfTwice && write.confirmed.contains(self.me));
        let enough = match self.rules.level(write.request) {
            Level::Any(w) => write.confirmed.count() + own >= u32::from(w),
            level => self.is_enough(level, key, write.confirmed),
        };
        let Some(write) = self.writes.get_mut(&op) else { return };
        if !write.answered && enough {
            write.answered = true;
            let Write { asker, request, version, .. } = *write;
            let token = write.token.clone();
            self.commit_wait(Delayed { asker, request, answer: Answer::Written(version), token }, context);
        }
        let write = &self.writes[&op];
        // With hints of either kind, the write stays open after it is acknowledged, until each replica that was
        // asked has stored it or has a fallback node that has.
        let waits = |node: &NodeId| write.asked.contains(*node) && !write.is_covered(*node);
        let open = (self.rules.is_sloppy() || self.rules.hints) && self.list(key).any(|node| waits(&node));
        if write.answered && !open {
            self.close_write(op, context);
        }
    }

    fn close_write(&mut self, op: OpId, context: &mut Context<'_, Self>) -> Option<Write> {
        let write = self.writes.remove(&op)?;
        context.cancel_timer(write.deadline);
        if let Some(silence) = write.silence {
            context.cancel_timer(silence);
        }
        Some(write)
    }

    /// Runs when replicas are slow to acknowledge. It asks the rest of the preference list if the write still
    /// lacks a quorum. If that adds no node and quorums are sloppy, it turns to fallback nodes.
    pub(super) fn write_silence(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(write) = self.writes.get_mut(&op) else { return };
        write.silence = None;
        let (answered, asked) = (write.answered, write.asked);
        let asked_more = !answered && self.send_stores(op, Level::Any(self.rules.n), context);
        let more = asked_more || (self.rules.is_sloppy() && self.send_to_fallbacks(op, asked, context));
        if let Some(write) = self.writes.get_mut(&op).filter(|_| more) {
            write.silence = Some(context.set_timer(self.rules.silence, Timer::Silence(op)));
        }
        self.finish_write(op, context);
    }

    /// For each of these replicas that was asked and hasn't responded, sends the write as a hint to the next unused
    /// fallback node on the ring. Returns whether it found any.
    fn send_to_fallbacks(&mut self, op: OpId, replicas: Nodes, context: &mut Context<'_, Self>) -> bool {
        let Some(write) = self.writes.get(&op).filter(|_| !replicas.is_empty()) else { return false };
        let key = write.request.call.key();
        let silent: Vec<NodeId> = self
            .list(key)
            .filter(|&node| replicas.contains(node) && write.asked.contains(node) && !write.is_covered(node))
            .collect();
        let free =
            self.fallback_nodes(key).filter(|&node| write.fallbacks.iter().all(|&(_, other)| other != node));
        let pairs: Vec<(NodeId, NodeId)> =
            silent.into_iter().zip(self.trusted_first(free, context)).collect();
        for &(owner, fallback) in &pairs {
            let Some(write) = self.writes.get_mut(&op) else { break };
            write.fallbacks.push((owner, fallback));
            let store = write.store(Some(owner));
            if fallback == self.me {
                write.confirmed.insert(fallback);
                let content = write.content.clone();
                self.keep_hint(owner, key, &content, context);
            } else {
                context.send(fallback, store);
                self.expect_response(fallback, context);
            }
        }
        if !pairs.is_empty() {
            context.note(Note::SloppyWrite);
        }
        !pairs.is_empty()
    }

    pub(super) fn write_deadline(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        if let Some(relay) = self.relays.remove(&op) {
            context.cancel_timer(relay.silence);
            context.note(Note::TimedOut);
            let answer = Answer::Unknown(Reason::NoReplicaResponded);
            context.reply(relay.request, answer);
        }
        let Some(write) = self.close_write(op, context) else { return };
        if self.rules.hints {
            for owner in write.asked.iter().filter(|node| !write.is_covered(*node)) {
                self.keep_hint(owner, write.key(), &write.content, context);
            }
        }
        if write.answered {
            return;
        }
        context.note(Note::TimedOut);
        let answer = if self.rules.accepts() {
            Answer::Written(write.version)
        } else {
            Answer::Unknown(Reason::NoWriteQuorum)
        };
        self.commit_wait(
            Delayed { asker: write.asker, request: write.request, answer, token: write.token },
            context,
        );
    }

    /// Forwards a write to one of the key's replicas. Only a replica can create a dot, because only it knows
    /// which dots it has already used for the key.
    fn relay(&mut self, request: Request, token: Option<Token>, context: &mut Context<'_, Self>) {
        let op = request.op;
        // The replica may need its whole timeout, and other replicas may have been tried before it.
        let deadline = context.set_timer(self.rules.timeout * 2, Timer::WriteDeadline(op));
        let silence = context.set_timer(self.rules.silence, Timer::Silence(op));
        self.relays.insert(op, Relay { request, token, tried: Nodes::default(), deadline, silence });
        self.forward_to_next(op, context);
    }

    fn forward_to_next(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        let Some(relay) = self.relays.get(&op) else { return };
        let (request, token) = (relay.request, relay.token.clone());
        let tried = relay.tried;
        let coordinators = self.coordinators(self.rules.level(request), request.call.key());
        let mut untried: Vec<NodeId> = coordinators.filter(|node| !tried.contains(*node)).collect();
        self.sort_nearest_first(&mut untried);
        let Some(&node) = self.trusted_first(untried.into_iter(), context).first() else { return };
        self.start_measuring(node, op, context);
        context.send(node, Message::Forward(request, token));
        self.expect_response(node, context);
        if let Some(relay) = self.relays.get_mut(&op) {
            relay.tried.insert(node);
        }
    }

    pub(super) fn relay_silence(&mut self, op: OpId, context: &mut Context<'_, Self>) {
        if let Some(relay) = self.relays.get_mut(&op) {
            relay.silence = context.set_timer(self.rules.silence, Timer::Silence(op));
            self.forward_to_next(op, context);
        }
    }

    pub(super) fn forwarded(
        &mut self,
        op: OpId,
        answer: Answer,
        token: Option<Token>,
        context: &mut Context<'_, Self>,
    ) {
        let Some(relay) = self.relays.remove(&op) else { return };
        context.cancel_timer(relay.deadline);
        context.cancel_timer(relay.silence);
        let answer = match answer {
            // Another replica that was tried may still accept the write.
            Answer::RefusedAttempt(why) if relay.tried.count() > 1 => Answer::Unknown(why),
            answer => answer,
        };
        Self::respond(Asker::Client, relay.request, answer, token, context);
    }

    pub(super) fn respond(
        asker: Asker,
        request: Request,
        answer: Answer,
        token: Option<Token>,
        context: &mut Context<'_, Self>,
    ) {
        match (asker, token) {
            (Asker::Node(node), token) => {
                context.send(node, Message::Forwarded(request.op, answer, token));
            }
            (Asker::Client, Some(token)) => context.reply_with(request, answer, token),
            (Asker::Client, None) => context.reply(request, answer),
        }
    }
}

#[watched]
impl Write {
    /// Whether this replica, or its fallback node, has stored the write.
    fn is_covered(&self, node: NodeId) -> bool {
        let has_stored_hint =
            |&(owner, other): &(NodeId, NodeId)| owner == node && self.confirmed.contains(other);
        self.confirmed.contains(node) || self.fallbacks.iter().any(has_stored_hint)
    }

    fn store(&self, owner: Option<NodeId>) -> Message {
        let Self { request, version, .. } = *self;
        let (op, key) = (request.op, request.call.key());
        Message::Store { op, key, version, content: self.content.clone(), owner }
    }

    pub(super) fn key(&self) -> Key {
        self.request.call.key()
    }

    /// The client's call, until the client has its response.
    pub(super) fn pending_call(&self) -> Option<Call> {
        (!self.answered).then_some(self.request.call)
    }
}
