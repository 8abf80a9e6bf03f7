//! The clients of a running cluster: when they start operations, which node they contact, and how they handle
//! responses and timeouts.

use std::hash::Hash;
use std::rc::Rc;

use super::Cluster;
use super::messages::{CLIENT_MESSAGE_BYTES, FURTHER_REQUEST_BYTES, Payload};
use crate::client::Client;
use crate::client::{Kept, Start};
use crate::collections::sorting::InOrder;
use crate::history::{Call, History, Many, Operation, Outcome, Query, QueryId, ValuesId};
use crate::ids::{ClientId, Endpoint, EventId, NodeId, OpId, Value, Version};
use crate::observe::activity::SentBatch;
use crate::protocol::{Answer, Ask, Ballot, Label, Request, Token, Told, Weighed};
use crate::queue::Due;
use crate::reasons::Reason;
use crate::setup::Pace;
use crate::time::Span;
use crate::trace::{EventKind, REQUEST};

impl Cluster {
    pub(super) fn schedule_first_tick(&mut self, id: ClientId) {
        let client = &mut self.state.clients[id.index()];
        client.new_round();
        // A closed-loop client starts immediately. An open-loop client first waits for one random interval.
        let gap = match client.pace {
            Pace::Absent | Pace::Silent => None,
            Pace::Open { .. } => client.gap(),
            Pace::Closed { .. } | Pace::Job { .. } => Some(Span::ZERO),
        };
        if let Some(gap) = gap {
            let at = client.setup.starts.max(self.state.now) + gap;
            let generation = client.generation;
            self.state.queue.push(at, Due::Tick { client: id, generation });
        }
    }

    pub(super) fn schedule_tick(&mut self, id: ClientId) {
        let client = &mut self.state.clients[id.index()];
        if let Some(gap) = client.gap() {
            let due = Due::Tick { client: id, generation: client.generation };
            self.state.queue.push(self.state.now + gap, due);
        }
    }

    pub(super) fn tick(&mut self, id: ClientId, generation: u32) {
        let client = &mut self.state.clients[id.index()];
        if client.generation != generation || !client.may_start() {
            return;
        }
        let closed = client.pace.waits();
        let waits =
            client.waiting.iter().any(|waiting| waiting.own) || client.asking.iter().any(|&(_, own)| own);
        if closed && waits {
            return;
        }
        match client.next_start(fresh_value(&self.history), self.state.now) {
            Start::One(call) => self.invoke(EventId::NONE, id, call, true),
            Start::Several(many) => self.ask(EventId::NONE, id, many, true),
        }
        if !closed {
            self.schedule_tick(id);
        }
    }

    pub(super) fn invoke(&mut self, cause: EventId, id: ClientId, call: Call, own: bool) {
        let op = OpId(self.history.operations.len() as u32);
        let node = self.first_node(id, Some(call));
        let client = &mut self.state.clients[id.index()];
        let kept = client.recall(call, self.state.now);
        let is_sent = kept.is_none() && client.restraint.admits(&client.setup, self.state.now);
        client.begin(op, call, node, own, self.state.now);
        let invoked_event = self.record(cause, EventKind::Invoked { op });
        self.history.operations.push(Operation {
            id: op,
            client: id,
            call,
            query: None,
            node: is_sent.then_some(node),
            invoked: self.state.now,
            invoked_event,
            returned: None,
            returned_event: EventId::NONE,
            outcome: Outcome::Pending,
            version: None,
        });
        if let Some(Kept { outcome, version, event, .. }) = kept {
            return self.returned(event, id, op, outcome, version);
        }
        if !is_sent {
            return self.returned(invoked_event, id, op, Outcome::Refused(Reason::BreakerOpen), None);
        }
        self.record_switch(invoked_event, id, call, node);
        self.recheck_nodes(invoked_event, id, Some(call));
        let client = &mut self.state.clients[id.index()];
        client.advance_turn(&self.state.network);
        // Only reads are hedged, because a write that is sent twice may be applied twice.
        if client.setup.hedge > Span::ZERO
            && matches!(call, Call::Read { .. })
            && self.state.network.next_listed(node) != node
            && !self.state.replicas.asks_all()
        {
            self.state.queue.push(self.state.now + client.setup.hedge, Due::Hedge { op });
        }
        if own && client.setup.batch > 1 && client.pace.rate().is_some() {
            for node in self.recipients(node) {
                self.add_to_batch(invoked_event, id, op, node);
            }
        } else {
            self.request(invoked_event, id, op, node);
        }
        self.start_timeout(id, op, 0);
    }

    fn start_timeout(&mut self, id: ClientId, op: OpId, attempt: u8) {
        let (client, now) = (&self.state.clients[id.index()], self.state.now);
        self.state.queue.push(now + client.setup.timeout, Due::Timeout { op, attempt });
        if client.routing.checks_health() {
            self.state.queue.push(now + Span(client.setup.timeout.0 / 2), Due::Overdue { op });
        }
    }

    /// Adds an operation to the client's batch for a node, and sends the batch if it is full.
    fn add_to_batch(&mut self, cause: EventId, id: ClientId, op: OpId, node: NodeId) {
        let client = &mut self.state.clients[id.index()];
        let linger = client.setup.linger;
        let (enough, begins) = client.gather(op, node);
        if enough {
            self.send_batch(cause, id, node);
        } else if let Some(gathering) = begins {
            self.state.queue.push(self.state.now + linger, Due::Gathered { client: id, node, gathering });
        }
    }

    /// Sends a batch whose first operation has waited for the linger time.
    pub(super) fn linger_expired(&mut self, id: ClientId, node: NodeId, gathering: u32) {
        let client = &self.state.clients[id.index()];
        let Some(waiting) = client.gathering.get(&node).filter(|known| known.number == gathering) else {
            return;
        };
        let first = waiting.operations.first().map(|op| self.history.operations[op.index()].invoked_event);
        self.send_batch(first.unwrap_or(EventId::NONE), id, node);
    }

    /// Sends a batch of operations as one message.
    fn send_batch(&mut self, cause: EventId, id: ClientId, node: NodeId) {
        let client = &mut self.state.clients[id.index()];
        let Some(gathering) = client.gathering.remove(&node) else { return };
        // Leave out the operations that have timed out in the meantime.
        let waits = |op: &OpId| client.waiting.iter().find(|waiting| waiting.op == *op);
        let requests: Vec<(Request, Option<Token>)> = (gathering.operations.iter())
            .filter_map(|op| {
                let call = self.history.operations[op.index()].call;
                Some((client.setup.request(*op, id, call), waits(op)?.token.clone()))
            })
            .collect();
        let Some(further) = requests.len().checked_sub(1) else { return };
        let waited = |(request, _): &(Request, Option<Token>)| {
            self.state.now.since(self.history.operations[request.op.index()].invoked).0
        };
        self.activity.sent.push(SentBatch {
            at: self.state.now,
            client: id,
            operations: requests.len() as u16,
            waited: Span(requests.iter().map(waited).fold(0, u64::saturating_add)),
        });
        let bytes = CLIENT_MESSAGE_BYTES + FURTHER_REQUEST_BYTES * further as u32;
        let op = requests.first().map(|(request, _)| request.op).filter(|_| further == 0);
        let label = Label { op, ..Label::plain(REQUEST, bytes) };
        self.send(cause, id.into(), node.into(), label, Payload::Batch(requests));
    }

    pub(super) fn request(&mut self, cause: EventId, client: ClientId, op: OpId, node: NodeId) {
        let call = self.history.operations[op.index()].call;
        let label = Label::plain(REQUEST, CLIENT_MESSAGE_BYTES).of(op);
        let request = self.state.clients[client.index()].setup.request(op, client, call);
        // A new request is the last, and an overloaded client has thousands before it.
        let waiting = self.state.clients[client.index()].waiting.iter().rfind(|waiting| waiting.op == op);
        let token = waiting.and_then(|waiting| waiting.token.clone());
        for node in self.recipients(node) {
            self.send(cause, client.into(), node.into(), label, Payload::Request(request, token.clone()));
        }
    }

    /// The nodes that get a client's request: `first`, followed by all others if the protocol's clients
    /// contact every node.
    fn recipients(&self, first: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        let nodes = self.state.nodes.len() as u16;
        let asked = if self.state.replicas.asks_all() { nodes } else { 1 };
        (0..asked).map(move |more| NodeId((first.0 + more) % nodes))
    }

    /// Adds a response to those that a client has collected from all nodes. Returns the combined result, or
    /// `None` if the client has to keep waiting or send the request again.
    fn weigh(
        &mut self,
        cause: EventId,
        from: NodeId,
        id: ClientId,
        op: OpId,
        answer: Answer,
        token: Option<Token>,
    ) -> Option<Answer> {
        let client = &mut self.state.clients[id.index()];
        let waiting = client.waiting.iter_mut().find(|waiting| waiting.op == op)?;
        if token != waiting.token || waiting.answers.iter().any(|(node, _)| *node == from) {
            return None;
        }
        waiting.answers.push((from, answer));
        let first = waiting.node;
        let ballot = Ballot {
            request: client.setup.request(op, id, self.history.operations[op.index()].call),
            token: waiting.token.as_deref(),
            answers: &waiting.answers,
            nodes: self.state.nodes.len() as u16,
        };
        match self.state.replicas.weigh(first, &ballot)? {
            Weighed::Answer(answer) => Some(answer),
            Weighed::AskAgain(token) => {
                waiting.token = Some(token);
                waiting.answers.clear();
                self.request(cause, id, op, first);
                None
            }
        }
    }

    pub(super) fn timeout(&mut self, op: OpId, attempt: u8) {
        let Operation { client: id, call, .. } = self.history.operations[op.index()];
        let client = &mut self.state.clients[id.index()];
        let unanswered = client.waiting.iter().position(|one| one.op == op && one.attempt == attempt);
        let Some(unanswered) = unanswered else { return };
        client.doubt_leader(call);
        let tried = client.waiting[unanswered].node;
        client.routes.remove(&Client::route_of(call));
        let better = self.fail_over(op);
        let client = &mut self.state.clients[id.index()];
        let waiting = &mut client.waiting[unanswered];
        client.restraint.timed_out(&client.setup, self.state.now);
        if attempt < client.setup.retries && client.restraint.try_spend_retry(&client.setup) {
            waiting.attempt += 1;
            // If failover finds no better node, a retry still moves on, as it does without failover.
            waiting.node = better.unwrap_or(self.state.network.next_listed(tried));
            match client.restraint.backoff(&client.setup, attempt) {
                Span::ZERO => self.retry(op),
                wait => self.state.queue.push(self.state.now + wait, Due::Retry { op }),
            }
        } else {
            let invoked = self.history.operations[op.index()].invoked_event;
            self.returned(invoked, id, op, Outcome::Unknown(Reason::ClientTimeout), None);
        }
    }

    pub(super) fn retry(&mut self, op: OpId) {
        let id = self.history.operations[op.index()].client;
        let client = &mut self.state.clients[id.index()];
        // A late response may have arrived during the backoff.
        let Some(waiting) = client.waiting.iter_mut().find(|waiting| waiting.op == op) else { return };
        let (node, attempt) = (waiting.node, waiting.attempt);
        waiting.chosen = node;
        waiting.sent = self.state.now;
        let is_read = matches!(self.history.operations[op.index()].call, Call::Read { .. });
        self.state.retried_writes += u32::from(!is_read);
        self.ask_again(op, node);
        self.start_timeout(id, op, attempt);
    }

    /// Sends a hedged request to the next node. The first response wins (Dean and Barroso, The Tail at Scale,
    /// 2013).
    pub(super) fn hedge(&mut self, op: OpId) {
        let client = &mut self.state.clients[self.history.operations[op.index()].client.index()];
        let Some(waiting) = client.waiting.iter().find(|waiting| waiting.op == op && waiting.attempt == 0)
        else {
            return;
        };
        let next = self.state.network.next_listed(waiting.node);
        if client.restraint.try_spend_retry(&client.setup) {
            self.ask_again(op, next);
        }
    }

    fn ask_again(&mut self, op: OpId, node: NodeId) {
        let Operation { client, invoked_event, .. } = self.history.operations[op.index()];
        let cause = self.record(invoked_event, EventKind::Retried { op, node });
        self.request(cause, client, op, node);
    }

    pub(super) fn answered(
        &mut self,
        cause: EventId,
        from: Endpoint,
        client: ClientId,
        op: OpId,
        mut answer: Answer,
        mut token: Option<Token>,
    ) {
        if let Some(from) = from.node().filter(|_| self.state.replicas.asks_all()) {
            let Some(weighed) = self.weigh(cause, from, client, op, answer, token.take()) else { return };
            answer = weighed;
        }
        let call = self.history.operations[op.index()].call;
        let version = answer.version();
        let mut waiting = self.state.clients[client.index()].waiting.iter();
        let waiting = waiting.find(|waiting| waiting.op == op);
        let answer = self.of_all_copies(op, answer, waiting.is_some_and(|waiting| waiting.attempt > 0));
        let asked = waiting.map(|waiting| waiting.node);
        let waits = asked.is_some();
        // A late or duplicate response must not add anything to the history.
        if matches!(answer, Answer::Values(_)) && !waits {
            return;
        }
        if let Answer::Redirect(to) | Answer::Moved(to) = answer {
            let this_key = matches!(answer, Answer::Moved(_));
            if self.state.clients[client.index()].redirect(op, call, to, this_key) {
                let cause = self.record(cause, EventKind::Retried { op, node: to });
                self.request(cause, client, op, to);
            }
            return;
        }
        let Some(outcome) = self.outcome(answer) else { return };
        if let Some(node) = asked {
            self.learn_from_response(cause, op, node, outcome);
        }
        if waits && outcome.is_success() {
            self.state.clients[client.index()].restraint.succeeded();
        }
        if let Some(token) = token {
            self.state.clients[client.index()].keep_token(call.key(), token);
        }
        self.returned(cause, client, op, outcome, version);
    }

    pub(super) fn returned(
        &mut self,
        cause: EventId,
        id: ClientId,
        op: OpId,
        outcome: Outcome,
        version: Option<Version>,
    ) {
        // Ignore a duplicate response, or a late response to an operation that has timed out.
        let Some(waiting) = self.state.clients[id.index()].finish(op) else { return };
        let returned_event = self.record(cause, EventKind::Returned { op });
        outcome.hash(&mut self.state.digest);
        let operation = &mut self.history.operations[op.index()];
        operation.returned = Some(self.state.now);
        operation.returned_event = returned_event;
        operation.outcome = outcome;
        operation.version = version;
        self.check_acknowledged_write(op, cause);
        self.update_client_state(op);
        if waiting.own && self.state.clients[id.index()].pace.waits() {
            self.schedule_tick(id);
        }
    }

    pub(super) fn ask(&mut self, cause: EventId, id: ClientId, many: Many, own: bool) {
        let query = QueryId(self.history.queries.len() as u32);
        let first = OpId(self.history.operations.len() as u32);
        let node = self.first_node(id, None);
        let client = &mut self.state.clients[id.index()];
        client.advance_turn(&self.state.network);
        client.asking.push((query, own));
        let timeout = client.setup.timeout;
        let invoked_event = self.record(cause, EventKind::Asked { query });
        self.recheck_nodes(invoked_event, id, None);
        let invoked = self.state.now;
        let mut parts = Vec::new();
        for key in many.keys(self.state.keys) {
            let op = OpId(self.history.operations.len() as u32);
            let call = match many {
                Many::Scan { .. } | Many::All => Call::Read { key },
                Many::Pair { .. } => Call::Write { key, value: fresh_value(&self.history) },
            };
            parts.push(self.state.clients[id.index()].setup.request(op, id, call));
            self.history.operations.push(Operation {
                id: op,
                client: id,
                call,
                query: Some(query),
                node: Some(node),
                invoked,
                invoked_event,
                returned: None,
                returned_event: EventId::NONE,
                outcome: Outcome::Pending,
                version: None,
            });
        }
        self.history.queries.push(Query {
            id: query,
            client: id,
            many,
            node,
            first,
            parts: parts.len() as u32,
            invoked,
            invoked_event,
            returned: None,
            returned_event: EventId::NONE,
            done: 0,
            shards: 0,
        });
        let label = Label::plain(REQUEST, CLIENT_MESSAGE_BYTES);
        let ask = Ask { query, client: id, many, parts: Rc::from(parts) };
        let session = self.state.clients[id.index()].session.clone();
        self.send(invoked_event, id.into(), node.into(), label, Payload::Ask(ask, session));
        self.state.queue.push(self.state.now + timeout, Due::Deadline { query });
    }

    pub(super) fn query_timed_out(&mut self, query: QueryId) {
        let Query { client, invoked_event, .. } = self.history.queries[query.0 as usize];
        self.finish_query(
            invoked_event,
            client,
            query,
            Vec::new(),
            0,
            Outcome::Unknown(Reason::ClientTimeout),
        );
    }

    pub(super) fn told(&mut self, cause: EventId, told: Told) {
        let Told { query, client, answers, shards } = told;
        self.finish_query(cause, client, query, answers, shards, Outcome::Unknown(Reason::ShardTimeout));
    }

    /// Completes a multi-key query. The parts without a response get the outcome `rest`.
    fn finish_query(
        &mut self,
        cause: EventId,
        id: ClientId,
        query: QueryId,
        answers: Vec<(OpId, Answer)>,
        shards: u32,
        rest: Outcome,
    ) {
        // Ignore a late or duplicate response.
        let asking = &mut self.state.clients[id.index()].asking;
        let Some(place) = asking.iter().position(|&(asked, _)| asked == query) else { return };
        let (_, own) = asking.remove(place);
        let returned_event = self.record(cause, EventKind::Told { query });
        let now = self.state.now;
        let Query { first, parts, .. } = self.history.queries[query.0 as usize];
        let (mut answers, mut done) = (answers.into_iter().peekable(), 0);
        for op in first.0..first.0 + parts {
            let answer = answers.next_if(|(answered, _)| answered.0 == op).map(|(_, answer)| answer);
            let answer = answer.map(|answer| self.of_all_copies(OpId(op), answer, false));
            let version = answer.as_ref().and_then(Answer::version);
            let outcome = answer.and_then(|answer| self.outcome(answer)).unwrap_or(rest);
            outcome.hash(&mut self.state.digest);
            done += u32::from(outcome.is_success());
            let operation = &mut self.history.operations[op as usize];
            operation.returned = Some(now);
            operation.returned_event = returned_event;
            operation.outcome = outcome;
            operation.version = version;
            self.check_acknowledged_write(OpId(op), cause);
            self.update_client_state(OpId(op));
        }
        let ended = &mut self.history.queries[query.0 as usize];
        ended.returned = Some(now);
        ended.returned_event = returned_event;
        (ended.done, ended.shards) = (done, shards);
        self.learn_from_query(returned_event, query);
        if own && self.state.clients[id.index()].pace.waits() {
            self.schedule_tick(id);
        }
    }

    /// A node refuses only the copy of a request that it got. If there may be another copy, that one can still take effect.
    fn of_all_copies(&self, op: OpId, answer: Answer, is_retried: bool) -> Answer {
        let may_be_duplicated =
            || self.state.duplicated_at >= Some(self.history.operations[op.index()].invoked);
        match answer {
            Answer::RefusedAttempt(why) if is_retried || may_be_duplicated() => Answer::Unknown(why),
            answer => answer,
        }
    }

    /// The outcome of a response, or `None` if it is a redirect.
    fn outcome(&mut self, answer: Answer) -> Option<Outcome> {
        Some(match answer {
            Answer::Read(found) => Outcome::Read(found.and_then(|f| f.0.live())),
            Answer::Values(found) if !found.is_empty() && found.iter().all(|f| f.0 == Value::TOMBSTONE) => {
                Outcome::Read(None)
            }
            Answer::Values(found) => {
                let mut values: Vec<Value> = found.into_iter().map(|f| f.0).collect();
                values.put_in_order();
                values.hash(&mut self.state.digest);
                self.history.several.push(values);
                Outcome::Values(ValuesId((self.history.several.len() - 1) as u32))
            }
            Answer::Written(_) => Outcome::Written,
            Answer::Swapped(_) => Outcome::Swapped,
            Answer::NotSwapped => Outcome::NotSwapped,
            Answer::Refused(why) | Answer::RefusedAttempt(why) => Outcome::Refused(why),
            Answer::Unknown(why) => Outcome::Unknown(why),
            Answer::Redirect(_) | Answer::Moved(_) => return None,
        })
    }

    /// Updates the client's cache and its last seen value after an operation has returned.
    fn update_client_state(&mut self, op: OpId) {
        let operation = &self.history.operations[op.index()];
        let Operation { call, outcome, .. } = *operation;
        let client = &mut self.state.clients[operation.client.index()];
        client.keep(operation, &self.history, self.state.now);
        match (outcome, call) {
            (Outcome::Read(value), _) => client.saw(call.key(), value),
            (Outcome::Values(id), _) => client.saw(call.key(), self.history.values(id).last().copied()),
            (Outcome::Written, Call::Remove { key, value }) => client.saw_removed(key, value),
            (Outcome::Written | Outcome::Swapped, _) if call.writes().is_some() => {
                client.saw(call.key(), call.writes());
            }
            _ => {}
        }
    }
}

/// A value that no operation of this run wrote before: one more than the number of earlier operations.
pub(super) fn fresh_value(history: &History) -> Value {
    Value(history.operations.len() as u64 + 1)
}
