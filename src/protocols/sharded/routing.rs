//! Routes each request to a replica of its shard, using this node's copy of the shard map, which may be stale.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::layout::Routing;
use netsplit_sim::protocol::{Load, SessionToken, Token};
use netsplit_sim::sharding::{Shard, ShardId};
use netsplit_sim::time::Time;

use super::message::{Job, Message, asking_node};
use super::{Flaw, HELD, Note, RUNNING, Refusal, Sharded, sessions};
use crate::prelude::*;

/// A node keeps an unfinished write for this long after its first run. Later its client has probably moved on, so the write
/// would only overwrite newer values.
const RERUN_WITHIN: Span = Span::from_s(1);

/// A request that this node's replica got, and hasn't responded to.
#[derive(Clone)]
pub(super) struct Running {
    shard: ShardId,
    job: Job,
    started: Time,
    /// The leader responds to a forwarded request directly, so this node wouldn't know that it was refused.
    may_be_refused: bool,
}

#[watched]
impl Sharded {
    /// Executes a job here if this node holds its key, and otherwise routes it to a node that does.
    pub(super) fn dispatch(&mut self, job: Job, from_client: bool, context: &mut Context<'_, Self>) {
        for job in self.by_shard(job) {
            self.dispatch_one(job, from_client, context);
        }
    }

    /// Splits a job whose keys are in several shards.
    pub(super) fn by_shard(&self, job: Job) -> Vec<Job> {
        let Job::Parts(parts, session) = job else { return vec![job] };
        let mut shards: OrderedMap<Option<ShardId>, Vec<Request>> = OrderedMap::new();
        for part in parts {
            let shard = self.disk.records.map.owner(part.call.key()).map(|shard| shard.id);
            shards.or_default(shard).push(part);
        }
        shards.into_iter().map(|(_, parts)| Job::Parts(parts, session.clone())).collect()
    }

    fn dispatch_one(&mut self, job: Job, from_client: bool, context: &mut Context<'_, Self>) {
        let map = Rc::clone(&self.disk.records.map);
        let Some(shard) = job.key().and_then(|key| map.owner(key)) else {
            self.give_up(job, &Answer::Refused(Refusal::NoSuchKey.reason()), context);
            return;
        };
        if shard.members.contains(&self.me) {
            if self.serves(shard.id) {
                self.run_or_forward(self.me, shard.id, job, context);
            } else {
                self.hold(job, from_client, context);
            }
            return;
        }
        job.requests().iter().for_each(|request| _ = self.taken_back.remove(&request.op));
        let to = self.target(shard);
        self.traffic.passed_on += 1;
        match job {
            Job::One { request, .. } if from_client && (self.redirects() || context.client_caches_map()) => {
                context.reply(request, Answer::Moved(to));
            }
            job => self.send(to, Message::Forward { job, version: map.version }, context),
        }
    }

    /// Whether a node without the key redirects the client, rather than forwarding the request.
    pub(super) fn redirects(&self) -> bool {
        self.layout.settings.routing == Routing::Redirect
    }

    /// The first replica that responds, preferably at this node's site.
    pub(super) fn preferred_replica(&self, shard: &Shard) -> NodeId {
        let drawbacks = |node: &NodeId| {
            (self.health.is_unresponsive(*node), self.layout.region(*node) != self.layout.region(self.me))
        };
        shard.members.iter().copied().min_by_key(drawbacks).unwrap_or(self.me)
    }

    /// Chooses the replica for a request, and expects a response from it.
    pub(super) fn target(&mut self, shard: &Shard) -> NodeId {
        let to = self.preferred_replica(shard);
        self.health.expect(to);
        to
    }

    /// Whether this node would forward a request, either to the key's shard or within it.
    pub(super) fn passes_on(&self, call: Call, level: Level) -> bool {
        let shard = self.disk.records.map.owner(call.key());
        shard
            .and_then(|shard| self.disk.members.get(&shard.id))
            .is_none_or(|member| member.forwards(call, level))
    }

    pub(super) fn load_of(&self, message: &Message) -> Load {
        match message {
            Message::Forward { job, .. } => {
                match job
                    .requests()
                    .iter()
                    .filter(|request| !self.passes_on(request.call, request.level))
                    .count()
                {
                    0 => Load::Light,
                    count => Load::Operations(count as u16),
                }
            }
            Message::Member { wire, .. } => Load::Operations(wire.is_forwarded_request.into()),
            Message::Pull { .. }
            | Message::Parcels { .. }
            | Message::Fetch { .. }
            | Message::Fetched { .. } => Load::Operations(0),
            Message::Batch(messages) => {
                messages.iter().fold(Load::Light, |sum, message| match (sum, self.load_of(message)) {
                    (Load::Operations(sum), Load::Operations(count)) => {
                        Load::Operations(sum.saturating_add(count))
                    }
                    (Load::Light, load) | (load, Load::Light) => load,
                })
            }
            _ => Load::Light,
        }
    }

    /// Handles work from another node.
    pub(super) fn forwarded(
        &mut self,
        from: NodeId,
        job: Job,
        version: u64,
        context: &mut Context<'_, Self>,
    ) {
        for job in self.by_shard(job) {
            self.forwarded_one(from, job, version, context);
        }
    }

    fn forwarded_one(&mut self, from: NodeId, job: Job, version: u64, context: &mut Context<'_, Self>) {
        let map = Rc::clone(&self.disk.records.map);
        let here = job
            .key()
            .and_then(|key| map.owner(key))
            .map(|shard| (shard.id, shard.members.contains(&self.me)));
        match here {
            Some((shard, true)) if self.serves(shard) => self.run_or_forward(from, shard, job, context),
            _ if version > map.version => {
                self.send(from, Message::WantMap, context);
                self.hold(job, false, context);
            }
            // With this planted bug, an old replica ignores its seal and executes the job.
            _ if self.has(Flaw::ServesWhenSealed) && self.old_copy(&job).is_some() => {
                let shard = self.old_copy(&job).expect("it was there just now");
                self.run(shard, job, context);
            }
            Some((_, true)) => self.hold(job, false, context),
            _ => {
                self.traffic.stale += 1;
                context.note(Note::StaleMap);
                self.send(from, Message::Bounce { job, map }, context);
            }
        }
    }

    fn old_copy(&self, job: &Job) -> Option<ShardId> {
        let key = job.key()?;
        let mut copies = self.disk.records.copies.values();
        let copy = copies.find(|copy| {
            self.disk.records.map.is_stored_in(key, &copy.shard) && self.serves(copy.shard.id)
        })?;
        Some(copy.shard.id)
    }

    /// The leader that this replica would forward every part of a query to. Parts that didn't come straight from the query's
    /// coordinator stay here, because two replicas may each believe that the other one leads.
    fn leader_for_query(&self, from: NodeId, job: &Job) -> Option<NodeId> {
        let Job::Parts(parts, _) = job else { return None };
        let [first, _, ..] = parts[..] else { return None };
        if asking_node(first.client) != Some(from) || !self.passes_on(first.call, first.level) {
            return None;
        }
        match self.shard_readiness(&HealthCheck::new(self.me, first.call, first.level)) {
            Readiness::Forwards(leader) | Readiness::Redirects(leader) => Some(leader),
            _ => None,
        }
    }

    fn run_or_forward(&mut self, from: NodeId, shard: ShardId, job: Job, context: &mut Context<'_, Self>) {
        if let Some(leader) = self.leader_for_query(from, &job) {
            let version = self.disk.records.map.version;
            return self.send(leader, Message::Forward { job, version }, context);
        }
        self.run(shard, job, context);
    }

    fn run(&mut self, shard: ShardId, job: Job, context: &mut Context<'_, Self>) {
        if sessions::needs_newer_map(&job, shard, &self.disk.records.map) {
            return self.hold(job, false, context);
        }
        let (requests, token) = match job {
            Job::One { request, token } => (vec![request], token),
            Job::Parts(parts, session) => (parts, session.into_token()),
        };
        for request in requests {
            *self.served.or_default(request.call.key()) += 1;
            *self.served_in_all.or_default(shard) += 1;
            let job = match asking_node(request.client) {
                Some(_) => Job::Parts(vec![request], SessionToken::from_token(token.as_ref())),
                None => Job::One { request, token: token.clone() },
            };
            let may_be_refused = self.supervision().is_some_and(|supervision| supervision.may_refuse)
                && self.passes_on(request.call, request.level);
            let started = self.taken_back.remove(&request.op).unwrap_or_else(|| context.monotonic_clock());
            self.running.insert(request.op, Running { shard, job, started, may_be_refused });
            if self.running.len() > RUNNING {
                self.running.pop_first();
            }
            let token = sessions::for_replica(token.clone(), shard);
            self.with_member(shard, context, |member, around| member.request(request, token, around));
        }
    }

    fn hold(&mut self, job: Job, from_client: bool, context: &mut Context<'_, Self>) {
        if self.held.len() >= HELD {
            // A job from elsewhere may already have run in a shard that was sealed since.
            let answer = if from_client { Answer::RefusedAttempt } else { Answer::Unknown };
            self.give_up(job, &answer(Reason::ShardQueueFull), context);
            return;
        }
        context.note(Note::Held);
        self.held.push((job, from_client));
    }

    /// Retries waiting jobs.
    pub(super) fn try_held(&mut self, context: &mut Context<'_, Self>) {
        for (job, from_client) in std::mem::take(&mut self.held) {
            // It gets no response, which would also end a retry that the client has sent since.
            if from_client || !self.expires(&job, context.monotonic_clock()) {
                self.dispatch(job, from_client, context);
            }
        }
    }

    /// Forgets a write that was taken back, if it is too old to run again. Returns whether it was.
    fn expires(&mut self, job: &Job, now: Time) -> bool {
        let Some(&Request { op, .. }) = job.requests().first() else { return false };
        let is_old = self.taken_back.get(&op).is_some_and(|started| now.since(*started) > RERUN_WITHIN);
        is_old && self.taken_back.remove(&op).is_some()
    }

    /// Holds a sealed replica's unfinished requests for the shard that serves their keys next. A write may already have been
    /// applied, so its outcome is unknown instead, unless the protocol deduplicates retries.
    pub(super) fn take_back(&mut self, shard: ShardId, context: &mut Context<'_, Self>) {
        let at_work: Vec<OpId> =
            self.running.iter().filter(|(_, running)| running.shard == shard).map(|(&op, _)| op).collect();
        for op in at_work {
            let Some(Running { job, started, may_be_refused, .. }) = self.running.remove(&op) else {
                continue;
            };
            let read = |request: &Request| matches!(request.call, Call::Read { .. });
            let harmless = match &job {
                Job::One { request, .. } => read(request),
                Job::Parts(parts, _) => parts.iter().all(read),
            };
            if harmless {
                self.hold(job, false, context);
            } else if self.remembers && !may_be_refused {
                self.taken_back.insert(op, started);
                if self.taken_back.len() > RUNNING {
                    self.taken_back.pop_first();
                }
                self.hold(job, false, context);
            } else {
                self.give_up(job, &Answer::Unknown(Refusal::ShardReplaced.reason()), context);
            }
        }
    }

    fn give_up(&mut self, job: Job, answer: &Answer, context: &mut Context<'_, Self>) {
        let requests = match job {
            Job::One { request, .. } => vec![request],
            Job::Parts(parts, _) => parts,
        };
        for request in requests {
            self.answer(request, answer.clone(), None, &[], context);
        }
    }

    /// Sends a replica's response to the client, or to the node that coordinates the query.
    pub(super) fn answer(
        &mut self,
        request: Request,
        answer: Answer,
        token: Option<Token>,
        members: &[NodeId],
        context: &mut Context<'_, Self>,
    ) {
        let elsewhere = match &answer {
            Answer::Redirect(member) if !self.is_single_group() => members.get(member.index()).copied(),
            _ => None,
        };
        match (asking_node(request.client), elsewhere) {
            (Some(_), Some(node)) if node != self.me => {
                let version = self.disk.records.map.version;
                // A read that depends on its session token is never redirected.
                let job = Job::Parts(vec![request], SessionToken::default());
                self.send(node, Message::Forward { job, version }, context);
            }
            (Some(node), _) => {
                let (answers, session) = self.parts_done.or_default(node);
                answers.push((request.op, answer));
                session.merge(&SessionToken::from_token(token.as_ref()));
            }
            (None, Some(node)) => context.reply(request, Answer::Moved(node)),
            (None, None) => match token {
                Some(token) => context.reply_with(request, answer, token),
                None => context.reply(request, answer),
            },
        }
    }

    /// Sends the responses gathered in this handler.
    pub(super) fn finish_handler(&mut self, context: &mut Context<'_, Self>) {
        while let Some((node, (answers, session))) = self.parts_done.pop_first() {
            if node == self.me {
                self.take_parts(answers, &session, context);
            } else {
                self.send(node, Message::PartsDone(answers, session), context);
            }
        }
    }
}
