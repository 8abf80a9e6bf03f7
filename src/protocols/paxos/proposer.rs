//! The proposer (section 2.2, phases 1a and 2a), which also learns the chosen value (section 2.3).

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::observe::milestone::Milestone;
use netsplit_sim::time::Time;

use super::{ATTEMPTS, Asked, Body, Flaw, Instance, Message, Note, Paxos, Timer, outcome};
use crate::parts::store::Cell;
use crate::prelude::*;

/// One run through the two phases, under one proposal number.
#[derive(Clone)]
pub(super) struct Attempt {
    pub(super) number: u64,
    pub(super) phase: Phase,
    /// The acceptors that have agreed in this phase.
    pub(super) agreed: Nodes,
    /// The requests that wait for the result. There is at least one.
    requests: Vec<Request>,
    /// How many of them arrived before the attempt began.
    early_requests: usize,
    /// The highest number that a rejection has named.
    rejected_for: u64,
    /// How many attempts have failed before this one.
    failures: u8,
    timer: TimerId,
    /// When it last asked the acceptors, by the monotonic clock.
    asked: Time,
}

#[derive(Clone, Copy)]
pub(super) enum Phase {
    /// Only reads are waiting, and no acceptor has reported a value so far.
    Querying,
    /// Phase 1, with the highest-numbered proposal that the promises have reported so far.
    Preparing(Option<(u64, Cell)>),
    /// Phase 2, with the proposed value.
    Proposing(Cell),
}

#[watched]
impl Paxos {
    /// Adds a request to the attempt for its key, or starts one.
    pub(super) fn enqueue(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match self.attempts.get_mut(&request.call.key()) {
            Some(attempt) if attempt.requests.contains(&request) => {}
            Some(attempt) => attempt.requests.push(request),
            None => self.start(vec![request], 0, 0, context),
        }
    }

    /// Starts an attempt with a number that is higher than `above`, and than any that this node has used or promised.
    fn start(&mut self, requests: Vec<Request>, above: u64, failures: u8, context: &mut Context<'_, Self>) {
        let has_write = requests.iter().any(|request| request.call.writes().is_some());
        let (phase, body) =
            if has_write { (Phase::Preparing(None), Body::Prepare) } else { (Phase::Querying, Body::Query) };
        let Some(&Request { op, call, .. }) = requests.first() else { return };
        let (key, first) = (call.key(), self.first_proposer());
        let instance = self.instance(key);
        // Of p proposers, the k-th uses the numbers k, k + p, k + 2p and so on.
        let (lowest, step) = (u64::from(self.me.0 - first) + 1, u64::from(self.nodes - first));
        let above = above.max(instance.proposed).max(instance.promised);
        let number = lowest + (above + 1).saturating_sub(lowest).div_ceil(step) * step;
        self.save(key, Instance { proposed: number, ..instance }, context);
        let timeout = context.random().span_between(self.settings.retry, self.settings.retry * 2);
        let attempt = Attempt {
            number,
            phase,
            agreed: Nodes::default(),
            early_requests: requests.len(),
            requests,
            rejected_for: 0,
            failures,
            timer: context.set_timer(timeout, Timer::Retry(key)),
            asked: Time::ZERO,
        };
        self.attempts.insert(key, attempt);
        self.ask_acceptors(Message { key, number, op, body }, failures, context);
    }

    fn ask_acceptors(&mut self, message: Message, failures: u8, context: &mut Context<'_, Self>) {
        if let Some(attempt) = self.attempts.get_mut(&message.key) {
            attempt.asked = context.monotonic_clock();
        }
        let acceptors = self.acceptors();
        let (start, count) = if self.settings.ask == Asked::Majority && failures == 0 {
            (self.me.0 - self.first_proposer(), self.majority())
        } else {
            (0, acceptors)
        };
        for index in start..start + count {
            self.send(NodeId(index % acceptors), message, context);
        }
    }

    pub(super) fn on_response(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        let (key, majority) = (message.key, u32::from(self.majority()));
        let attempt = self.attempts.get_mut(&key).filter(|attempt| attempt.number == message.number);
        // A response to an attempt that has ended counts as a response to the earliest request.
        self.replies.record(from, attempt.as_ref().map_or(0, |attempt| attempt.asked.0), context);
        let Some(attempt) = attempt else { return };
        match (message.body, &mut attempt.phase) {
            (Body::Promise(reported), Phase::Preparing(highest)) => {
                if reported.map(|(number, _)| number) > highest.map(|(number, _)| number) {
                    *highest = reported;
                }
            }
            (Body::Accepted(_), Phase::Proposing(_)) | (Body::Report(false), Phase::Querying) => {}
            (Body::Report(true), Phase::Querying) => {
                (attempt.phase, attempt.agreed) = (Phase::Preparing(None), Nodes::default());
                let failures = attempt.failures;
                return self.ask_acceptors(Message { body: Body::Prepare, ..message }, failures, context);
            }
            (Body::Reject(promised), _) => {
                attempt.rejected_for = attempt.rejected_for.max(promised);
                return;
            }
            _ => return,
        }
        attempt.agreed.insert(from);
        if attempt.agreed.count() < majority {
            return;
        }
        match attempt.phase {
            Phase::Querying => self.report_empty(key, context),
            Phase::Preparing(highest) => self.propose(message, highest.map(|(_, cell)| cell), context),
            Phase::Proposing(cell) => {
                self.learn(key, cell, context);
                self.announce(Message { body: Body::Chosen(cell), ..message }, context);
            }
        }
    }

    /// Starts the second phase, after the promise that completes a majority.
    fn propose(&mut self, promise: Message, reported: Option<Cell>, context: &mut Context<'_, Self>) {
        let Some(attempt) = self.attempts.get_mut(&promise.key) else { return };
        let version = Version { counter: attempt.number, node: self.me };
        let mut requests = attempt.requests.iter();
        let own = requests
            .find_map(|request| Some(Cell { value: request.call.writes()?, version, op: request.op }));
        let cell =
            if self.settings.flaw == Flaw::IgnoresAccepted { own.or(reported) } else { reported.or(own) };
        let Some(cell) = cell else { return self.report_empty(promise.key, context) };
        if own.is_some_and(|own| own.op != cell.op) {
            context.note(Note::Adopted);
        }
        (attempt.phase, attempt.agreed) = (Phase::Proposing(cell), Nodes::default());
        let failures = attempt.failures;
        self.ask_acceptors(Message { body: Body::Accept(cell), ..promise }, failures, context);
    }

    /// Tells the waiting reads that no value is chosen. The responses may be older than a request that arrived during
    /// the attempt, so such a request needs a new attempt.
    fn report_empty(&mut self, key: Key, context: &mut Context<'_, Self>) {
        let Some(Attempt { mut requests, early_requests, rejected_for, timer, .. }) =
            self.attempts.remove(&key)
        else {
            return;
        };
        context.cancel_timer(timer);
        for request in requests.drain(..early_requests) {
            context.reply(request, Answer::Read(None));
        }
        self.start(requests, rejected_for, 0, context);
    }

    pub(super) fn learn(&mut self, key: Key, cell: Cell, context: &mut Context<'_, Self>) {
        if self.disk.learned.get(key).is_some() {
            return;
        }
        self.disk.learned.put(key, cell);
        context.sync();
        context.note(Note::Learned);
        context.visible(key, cell.op);
        context.milestone(Milestone::Learned { key, value: cell.value, op: cell.op });
        if let Some(attempt) = self.attempts.remove(&key) {
            context.cancel_timer(attempt.timer);
            for request in attempt.requests {
                context.reply(request, outcome(request, cell));
            }
        }
    }

    fn announce(&self, chosen: Message, context: &mut Context<'_, Self>) {
        if self.settings.announce {
            for to in (0..self.nodes).map(NodeId).filter(|to| *to != self.me) {
                context.send(to, chosen);
            }
        }
    }

    /// Whether too many acceptors have a backlog for a new attempt to finish sooner.
    fn waits_for_queues(&self, attempt: &Attempt, context: &Context<'_, Self>) -> bool {
        let is_queued = |node: &NodeId| {
            !attempt.agreed.contains(*node)
                && self.replies.is_queued(*node, attempt.asked.0, self.settings.retry, context)
        };
        (0..self.acceptors()).map(NodeId).filter(is_queued).count()
            > usize::from(self.acceptors() - self.majority())
    }

    /// Replaces an attempt that has timed out, or gives up.
    pub(super) fn retry(&mut self, key: Key, context: &mut Context<'_, Self>) {
        if self.attempts.get(&key).is_some_and(|attempt| self.waits_for_queues(attempt, context))
            && let Some(attempt) = self.attempts.get_mut(&key)
        {
            attempt.timer = context.set_timer(self.settings.retry, Timer::Retry(key));
            return;
        }
        let Some(Attempt { requests, rejected_for, failures, .. }) = self.attempts.remove(&key) else {
            return;
        };
        if failures + 1 < ATTEMPTS {
            context.note(Note::Retried);
            return self.start(requests, rejected_for, failures + 1, context);
        }
        for request in requests {
            // An acceptor may have accepted a write's value, so another proposer can still get it chosen.
            let answer = if request.call.writes().is_some() { Answer::Unknown } else { Answer::Refused };
            context.reply(request, answer(Reason::NoMajority));
        }
    }
}
