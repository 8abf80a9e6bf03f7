//! A lock with leases and fencing tokens (Burrows, *The Chubby Lock Service for Loosely-Coupled Distributed Systems*,
//! OSDI 2006, section 2.4, where a token is called a sequencer).
//!
//! The whole algorithm is in this file, and its messages are in `message.rs`.
//!
//! n1 is the **storage** node, and n2 is the **lock service**. A node that gets a client's write acts as a **worker**: it
//! acquires the lock, checks its **lease**, prepares the write, sends it to storage and releases the lock. The service grants
//! the lock to one worker after another, and takes it back when the lease expires.
//!
//! A worker can be delayed for any time after it has checked its lease. So each grant has a higher **fencing token** than the
//! last, and storage rejects a write whose token is lower than the highest that it has seen.
//!
//! An addition is a **read-modify-write**, as in Kleppmann's *How to do distributed locking* (2016): the worker reads the number
//! from storage, adds to it and writes the sum. Kleppmann puts the token only on the write. Here the read carries it too, as
//! Chubby's sequencers allow, and raises storage's highest token. Otherwise an earlier holder's write could arrive between the read
//! and the write, be accepted, and then be overwritten: a **lost update**.
//!
//! Deviations from the paper:
//!
//! - The lock service is one node, not a replicated cell. One exclusive lock covers all keys, and a client's
//!   reads don't take it.
//! - Storage serves a worker's read even if its token is too old, because it will reject the write that follows.
//! - A lease belongs to one grant instead of a session (section 2.8), and isn't renewed.
//! - There is no lock-delay, the paper's fallback for servers that don't check tokens.

mod about;
mod captions;
mod contract;
mod disk;
mod flaws;
mod message;
pub(crate) mod profile;
mod settings;
mod view;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::observe::milestone::Milestone;
use netsplit_sim::time::Time;

use crate::prelude::*;

pub use about::{Note, Refusal, Timer};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::Message;
pub use settings::Settings;

const STORAGE: NodeId = NodeId(0);

#[derive(Clone)]
pub struct Lock {
    me: NodeId,
    service: NodeId,
    settings: Settings,
    disk: Disk,

    /// On the lock service, this is the timer of the current lease.
    lease: Option<TimerId>,
    /// On the lock service, these are the waiting workers. Each has the time of its request by its own clock,
    /// and the time of the request's arrival by the service's clock.
    queue: Vec<(NodeId, Time, Time)>,

    phase: Phase,
    /// The timer that ends the worker's current phase.
    timer: Option<TimerId>,
    /// The writes and additions that wait for a grant.
    waiting: Vec<Request>,
    /// The writes under the current grant that storage hasn't responded to. An addition becomes a write of the sum once the
    /// worker has read the number.
    batch: Vec<Request>,
}

/// A worker's progress. The number is its token.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Idle,
    Acquiring,
    Reading(u64),
    Preparing(u64),
    Writing(u64),
}

#[watched]
impl Lock {
    /// A message to one of this node's own roles doesn't use the network.
    fn send(&mut self, to: NodeId, message: Message, context: &mut Context<'_, Self>) {
        if to == self.me {
            self.on_message(to, message, context);
        } else {
            context.send(to, message);
        }
    }

    // The lock service.

    fn on_acquire(&mut self, worker: NodeId, asked: Time, context: &mut Context<'_, Self>) {
        if self.queue.iter().all(|(waiting, ..)| *waiting != worker) {
            self.queue.push((worker, asked, context.monotonic_clock()));
        }
        if self.lease.is_none() {
            self.grant_next(context);
        }
    }

    /// Ends the current lease, and grants the lock to the worker that has waited longest.
    fn grant_next(&mut self, context: &mut Context<'_, Self>) {
        if let Some(lease) = self.lease.take() {
            context.cancel_timer(lease);
        }
        if self.queue.is_empty() {
            return;
        }
        let (worker, asked, arrived) = self.queue.remove(0);
        let token = self.disk.granted.get().map_or(0, |(last, _)| last + 1).max(self.settings.first_token);
        self.disk.granted.set(Some((token, worker)));
        context.sync();
        context.milestone(Milestone::Granted { token });
        self.lease = Some(context.set_timer(self.settings.lease, Timer::Lease));
        // This leaves out the request's time in flight, so the lease ends for the worker before it ends here.
        let until = asked + context.monotonic_clock().since(arrived) + self.settings.lease;
        self.send(worker, Message::Grant { token, until }, context);
    }

    // Storage.

    /// Serves a worker's read, and from then on rejects the writes of all earlier holders.
    fn read(&mut self, token: u64, key: Key, context: &mut Context<'_, Self>) -> Option<Value> {
        if self.settings.flaw != Flaw::FencesOnlyWrites {
            self.disk.highest.set(self.disk.highest.get().max(token));
            context.sync();
        }
        self.disk.machine.get(key).and_then(|cell| cell.value.live())
    }

    fn store(
        &mut self,
        worker: NodeId,
        token: u64,
        request: Request,
        context: &mut Context<'_, Self>,
    ) -> Answer {
        let Request { op, call, .. } = request;
        if let Some(answer) = self.disk.machine.answer(op).or_else(|| self.disk.rejected.of(op)) {
            return answer;
        }
        context.sync();
        let highest = self.disk.highest.get();
        if token < highest && self.settings.flaw != Flaw::IgnoresTokens {
            context.note(Note::RejectedToken);
            self.disk.rejected.remember(op, Answer::Refused(Refusal::OldToken.reason()));
            return Answer::Refused(Refusal::OldToken.reason());
        }
        let counter = self.disk.writes.get() + 1;
        self.disk.writes.set(counter);
        self.disk.highest.set(highest.max(token));
        context.milestone(Milestone::Stored { token, worker, op });
        context.visible(call.key(), op);
        self.disk.machine.apply(op, call, Version { counter, node: STORAGE }).0
    }

    // A worker.

    fn enter(&mut self, phase: Phase, context: &mut Context<'_, Self>) {
        if let Some(timer) = self.timer {
            context.cancel_timer(timer);
        }
        self.phase = phase;
        self.timer = match phase {
            Phase::Idle => None,
            Phase::Preparing(_) => Some(context.set_timer(self.settings.work, Timer::Work)),
            Phase::Acquiring | Phase::Reading(_) | Phase::Writing(_) => {
                Some(context.set_timer(self.settings.lease, Timer::Retry))
            }
        };
    }

    fn enqueue(&mut self, request: Request, context: &mut Context<'_, Self>) {
        self.waiting.push(request);
        if self.phase == Phase::Idle {
            self.start_over(None, context);
        }
    }

    /// Releases the lock if it has a token, and asks for the lock if writes are waiting.
    fn start_over(&mut self, token: Option<u64>, context: &mut Context<'_, Self>) {
        self.enter(if self.waiting.is_empty() { Phase::Idle } else { Phase::Acquiring }, context);
        if let Some(token) = token {
            self.release(token, context);
        }
        if self.phase == Phase::Acquiring {
            self.send(self.service, Message::Acquire(context.monotonic_clock()), context);
        }
    }

    fn release(&mut self, token: u64, context: &mut Context<'_, Self>) {
        context.milestone(Milestone::Released { token });
        self.send(self.service, Message::Release(token), context);
    }

    /// Records a grant, and returns whether it is newer than all earlier ones. The worker may have released any other
    /// grant already, so that the lock now belongs to the next worker.
    fn is_new_grant(&mut self, token: u64, context: &mut Context<'_, Self>) -> bool {
        if self.settings.flaw == Flaw::ReusesGrants {
            return true;
        }
        let is_new = token > self.disk.received.get();
        if is_new {
            self.disk.received.set(token);
            context.sync();
        }
        is_new
    }

    fn on_grant(&mut self, token: u64, until: Time, context: &mut Context<'_, Self>) {
        let is_new = self.is_new_grant(token, context);
        match self.phase {
            // The lease check. Nothing keeps the lease from expiring between here and the write's arrival.
            Phase::Acquiring if is_new && context.monotonic_clock() < until => {
                let remaining = until.since(context.monotonic_clock());
                context.milestone(Milestone::Acquired { token, remaining });
                self.begin_batch(token, context);
            }
            Phase::Reading(held) | Phase::Preparing(held) | Phase::Writing(held) if held == token => {}
            _ => self.release(token, context),
        }
    }

    /// Takes the next waiting requests. An addition gets a grant to itself, because a token can't fence off a write that has
    /// the same token.
    fn begin_batch(&mut self, token: u64, context: &mut Context<'_, Self>) {
        let addition = self.waiting.iter().position(|request| matches!(request.call, Call::Add { .. }));
        if addition == Some(0) {
            let request = self.waiting.remove(0);
            self.batch = vec![request];
            self.enter(Phase::Reading(token), context);
            self.send(STORAGE, Message::Read { token, request }, context);
        } else {
            self.batch = self.waiting.drain(..addition.unwrap_or(self.waiting.len())).collect();
            self.enter(Phase::Preparing(token), context);
        }
    }

    fn on_value(&mut self, token: u64, value: Option<Value>, context: &mut Context<'_, Self>) {
        if self.phase == Phase::Reading(token)
            && let [request] = &mut self.batch[..]
            && let Call::Add { key, amount } = request.call
        {
            let sum = value.map_or(0, |value| value.0).wrapping_add_signed(amount);
            request.call = Call::Write { key, value: Value(sum) };
            self.enter(Phase::Preparing(token), context);
        }
    }

    fn on_outcome(&mut self, request: Request, answer: Answer, context: &mut Context<'_, Self>) {
        context.reply(request, answer);
        if let Phase::Writing(token) = self.phase {
            self.batch.retain(|other| other.op != request.op);
            if self.batch.is_empty() {
                self.start_over(Some(token), context);
            }
        }
    }
}

#[watched]
impl Protocol for Lock {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Never;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const DRAWING: Drawing<Self> = Drawing { inspect: Self::inspect, lane: Self::lane, ..Drawing::NONE };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, mut disk: Disk) -> Self {
        if settings.flaw == Flaw::ReusesTokens {
            disk.granted = Kept::default();
        }
        Self {
            me,
            service: NodeId(u16::from(nodes > 1)),
            settings: *settings,
            disk,
            lease: None,
            queue: Vec::new(),
            phase: Phase::Idle,
            timer: None,
            waiting: Vec::new(),
            batch: Vec::new(),
        }
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        // The last lease from before a crash may still be running.
        self.lease = self.disk.granted.get().map(|_| context.set_timer(self.settings.lease, Timer::Lease));
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match request.call {
            Call::Read { key } if self.me == STORAGE => context.reply(request, self.disk.machine.read(key)),
            Call::Read { .. } => context.send(STORAGE, Message::Forward(request)),
            Call::Write { .. } | Call::Add { .. } => self.enqueue(request, context),
            _ => context.reply(request, Answer::Refused(Refusal::NotUnderLock.reason())),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Acquire(asked) => self.on_acquire(from, asked, context),
            Message::Grant { token, until } => self.on_grant(token, until, context),
            Message::Release(token) if self.disk.granted.get() == Some((token, from)) => {
                self.grant_next(context);
            }
            Message::Release(_) => {}
            Message::Write { token, request } => {
                let answer = self.store(from, token, request, context);
                let highest = self.disk.highest.get();
                self.send(from, Message::Outcome { request, answer, highest }, context);
            }
            Message::Outcome { request, answer, .. } => self.on_outcome(request, answer, context),
            Message::Forward(request) => self.on_request(request, context),
            Message::Read { token, request } => {
                let value = self.read(token, request.call.key(), context);
                self.send(from, Message::Value { token, op: request.op, value }, context);
            }
            Message::Value { token, value, .. } => self.on_value(token, value, context),
        }
    }

    fn on_timer(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        match (timer, self.phase) {
            (Timer::Lease, _) => {
                context.note(Note::LeaseExpired);
                context.milestone(Milestone::LeaseExpired);
                self.grant_next(context);
            }
            (Timer::Work, Phase::Preparing(token)) => {
                self.enter(Phase::Writing(token), context);
                for request in self.batch.clone() {
                    self.send(STORAGE, Message::Write { token, request }, context);
                }
            }
            // It asks for the lock again. Writes that got no response are left to their clients' timeouts.
            _ => self.start_over(None, context),
        }
    }

    fn on_order(&mut self, order: Order<'_, Self>, _context: &mut Context<'_, Self>) {
        if let Order::Configure(settings) = order {
            self.settings = *settings;
        }
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        if check.is_read() {
            return if self.me == STORAGE { Readiness::Serves } else { Readiness::Forwards(STORAGE) };
        }
        // A worker needs the storage node and the lock service, which are the first two nodes.
        let needed = Nodes::first(2);
        Readiness::with_quorum(needed.iter().all(|node| check.reached.contains(node)), needed)
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps_key(&self, _key: Key) -> bool {
        self.me == STORAGE
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        place == Place::Disk && self.disk.machine.past().contains(written.op)
    }

    fn footprint(&self) -> usize {
        let entries = self.waiting.len() + self.batch.len() + self.queue.len() + self.disk.rejected.len();
        size_of::<Self>() + self.disk.machine.footprint() + entries * 64
    }
}
