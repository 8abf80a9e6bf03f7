//! Raft (Ongaro and Ousterhout, *In Search of an Understandable Consensus Algorithm*, USENIX ATC 2014, its extended
//! version, and Ongaro's thesis, *Consensus: Bridging Theory and Practice*, 2014).
//!
//! The algorithm is in this file, `election.rs` and `replication.rs`, with its messages in
//! `message.rs` and its durable state in `disk.rs`. `clients.rs`, `reads.rs` and `membership.rs` add request
//! routing, reads that bypass the log, and membership changes. `decisions.rs` lets another service embed a group.
//!
//! The cluster keeps one replicated **log**, and every node applies its entries in order to its own state
//! machine. Time is divided into **terms**, each with at most one **leader**. Only the leader accepts
//! requests. It appends them to its log and replicates them to the **followers** (section 5.3). An entry from
//! the leader's own term is **committed** once a majority has it on disk, and so is every entry before it.
//! The leader then applies the entry and responds to the client.
//!
//! **Election** (5.2). A follower that hears from no leader for the election timeout waits for a random extra
//! time (up to `spread`), and then requests votes. A node votes once per term, and only for a candidate whose
//! log is at least as up to date as its own (5.4.1), so the winner has every committed entry. The term and
//! the vote are on disk before any message reveals them. Candidates that start at the same time can split
//! the votes so that none gets a majority. After such a **split vote**, they try again.
//!
//! Three extensions are settings. With **pre-vote** (thesis, 9.6), a node first asks whether it could win,
//! and starts a new term only if it could. With **leader stickiness** (section 6; thesis, 4.2.3), a node that
//! has heard from a leader within the election timeout grants no votes. With **check quorum** (thesis, 6.2),
//! a leader steps down if no majority has responded for that long. Turn all three off to get the algorithm of
//! figure 2, and to see the outages that it allows.
//!
//! **Replication** (5.3). Each `Append` names the entry just before the entries that it carries. A follower
//! that lacks that entry rejects the message. It reports its own term at that index and where that term
//! begins, so that the leader can go back a whole term at a time. A follower deletes entries that conflict
//! with the leader's. A leader counts replicas only for entries of its own term, and commits earlier entries
//! along with them (5.4.2, figure 8). It begins its term with a no-op entry, so that this happens soon.
//!
//! **Compaction** (7). After a set number of entries, a node saves its state machine as a **snapshot** and
//! discards the log up to there. A follower that needs discarded entries gets the snapshot instead.
//!
//! **Membership** (thesis, 4) changes by one node at a time, so that every old majority overlaps every new
//! one. A node uses a configuration as soon as it is in its log, committed or not. A new node first catches
//! up, in rounds. A leader that removes itself stays leader until the removal is committed, without counting
//! itself in majorities, and then steps down. A leader makes no change until it has committed an entry of its
//! own term (a correction to the thesis, from 2015).
//!
//! **Leadership transfer** (thesis, 3.10). The leader stops accepting requests, brings the target up to date,
//! and tells it to start an election immediately.
//!
//! **Reads** (thesis, 6.4) have four modes:
//!
//! - *Through the log*: a read is handled like a write.
//! - *ReadIndex*: after the read arrives, the leader confirms with a majority that it is still the leader.
//! - *Lease*: once a majority has responded to a heartbeat, no other leader can be elected within an election
//!   timeout of when it was sent. This needs no extra messages, but all clocks must run at the same speed,
//!   and all nodes must have the same timeout.
//! - *Any replica*: a node responds from its own state, which may be stale.
//!
//! A client's read level overrides the mode: `one` reads from any replica, and `majority` uses `ReadIndex`.
//!
//! A retried request is applied only once ([`crate::parts::state_machine`]). A node that knows of no leader
//! holds a request for a while, and then gives up. A deposed leader holds its waiting requests in the same
//! way, and routes them to the new leader. If one was applied in the meantime, its client gets the original
//! response.
//!
//! Deviations from the paper:
//!
//! - A snapshot is sent in one message, not in chunks.
//! - The leader writes entries to disk before it sends them. The thesis (10.2.1) does both in parallel.
//! - The election timeout runs as two timers, first the fixed part and then the random part. The total is the
//!   same.
//! - The heartbeat interval is capped at half the election timeout.
//! - At most 256 nodes can be members.

mod about;
mod captions;
mod clients;
mod contract;
mod decisions;
mod diagnosis;
mod disk;
mod election;
mod flaws;
mod membership;
mod message;
mod portable;
pub(crate) mod profile;
mod reads;
mod replication;
mod settings;
mod view;

use std::collections::VecDeque;
use std::rc::Rc;

use netsplit_sim::action::Reshape;

use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

pub use about::{Command, Note, Timer};
pub use decisions::Decision;
pub use disk::{Disk, Entry, Members, Snapshot, What};
pub use flaws::Flaw;
pub use message::{Campaign, Kind, Message, Outcome, version};
pub use settings::{Announcement, ReadBatches, ReadMode, Routing, Settings};

use clients::Waiting;
use membership::{Joining, Leaving, Transfer};
use reads::Reads;
use replication::{Peer, Shortfall};

#[derive(Clone)]
pub struct Raft {
    me: NodeId,
    nodes: u16,
    settings: Settings,
    disk: Disk,

    role: Role,
    /// The leader of this term, if known.
    leader: Option<NodeId>,
    /// The commit index. Every entry up to it has also been applied.
    committed: u64,
    machine: StateMachine,
    /// The last committed configuration and all later ones, with their log indices. The last one is in
    /// effect.
    configurations: Vec<(u64, Members)>,
    /// Whether it has heard from a leader within the election timeout.
    hears_leader: bool,
    /// The latest message of this term's leader. It is only for reporting.
    last_heard: Option<(NodeId, Contact)>,
    /// Only followers and candidates have this timer.
    election_timer: Option<RunningTimer>,
    /// The number of the last [`RunningTimer`] that was set.
    last_timer_number: u32,

    // A candidate's state.
    votes: Members,
    kind: Campaign,
    /// The voters that have responded, whether or not they granted their vote.
    answered: Members,
    ask_timer: Option<RunningTimer>,

    // A leader's state.
    /// Each follower's progress, indexed by node id. It is empty until this node first becomes leader.
    peers: Vec<Peer>,
    /// How many more acknowledgements are needed before the commit index can advance.
    commit_shortfall: Shortfall,
    /// The first index of the leader's term.
    term_start: u64,
    /// Whether the last quorum check failed.
    lacks_quorum: bool,
    heartbeat_timer: Option<RunningTimer>,
    quorum_timer: Option<RunningTimer>,
    reads: Reads,
    joining: Option<Joining>,
    leaving: Option<Leaving>,
    transfer: Option<Transfer>,
    abandon_timer: Option<RunningTimer>,
    /// A removal that waits until the configuration may change.
    pending_removal: Option<NodeId>,
    /// The requests that are in the log and wait to be committed.
    waiting: VecDeque<Waiting>,

    /// The requests that wait until a leader is known, each with how many times it has been forwarded.
    held: Vec<(Request, u8)>,
    /// A reusable buffer for [`Self::majority_value`].
    scratch: Vec<u64>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Follows a leader, or waits for one.
    Follower,
    /// Asks whether it could win an election.
    PreCandidate,
    /// Asks for votes.
    Candidate,
    Leader,
}

/// A timer with a sequence number, so that outdated timers can be ignored. A Byzantine node that forgets its
/// own actions would otherwise set more and more timers.
#[derive(Clone, Copy, Debug)]
struct RunningTimer {
    id: TimerId,
    number: u32,
}

impl RunningTimer {
    /// Clears `timer` if it has this number, and returns whether it did.
    fn take_if_current(timer: &mut Option<Self>, number: u32) -> bool {
        timer.take_if(|running| running.number == number).is_some()
    }
}

type Ctx<'a, 'b> = &'a mut Context<'b, Raft>;

#[watched]
impl Raft {
    /// Sets a numbered timer.
    fn start_timer(
        &mut self,
        after: Span,
        timer: fn(u32) -> Timer,
        context: Ctx<'_, '_>,
    ) -> Option<RunningTimer> {
        self.last_timer_number = self.last_timer_number.wrapping_add(1);
        let number = self.last_timer_number;
        Some(RunningTimer { id: context.set_timer(after, timer(number)), number })
    }

    pub fn role(&self) -> Role {
        self.role
    }

    pub fn term(&self) -> u64 {
        self.disk.term.get()
    }

    /// The commit index. Every entry up to it has also been applied.
    pub fn committed(&self) -> u64 {
        self.committed
    }

    pub fn disk(&self) -> &Disk {
        &self.disk
    }

    pub fn machine(&self) -> &StateMachine {
        &self.machine
    }

    /// The current members: the last configuration in the log.
    pub fn members(&self) -> Members {
        self.configurations.last().map_or(self.disk.snapshot.members, |(_, members)| *members)
    }

    /// Whether it is one of the current members.
    fn is_member(&self) -> bool {
        self.members().contains(self.me)
    }

    /// Whether the latest configuration is committed.
    fn is_config_committed(&self) -> bool {
        self.configurations.last().is_none_or(|(index, _)| *index <= self.committed)
    }

    fn load_configurations(&mut self) {
        let snapshot = &self.disk.snapshot;
        self.configurations.clear();
        self.configurations.push((snapshot.index, snapshot.members));
        for (index, entry) in self.disk.log.from(0) {
            if let What::Members(members) = entry.what {
                self.configurations.push((index, members));
            }
        }
    }

    /// Becomes a follower, and adopts `term` if it is higher than the current one.
    fn become_follower(&mut self, term: u64, context: Ctx<'_, '_>) {
        if term > self.term() {
            self.disk.term.set(term);
            self.disk.voted_for.set(None);
            (self.leader, self.last_heard) = (None, None);
            context.sync();
        }
        if self.role == Role::Leader {
            self.step_down(context);
        }
        if self.role != Role::Follower {
            self.stop_requesting_votes(context);
            self.role = Role::Follower;
            self.leader = None;
            self.schedule_election(self.settings.timeout, context);
        }
    }

    /// Clears the leader's state. The requests that were waiting are held until another leader is known.
    fn step_down(&mut self, context: Ctx<'_, '_>) {
        context.note(Note::SteppedDown);
        if let Some(change) = self.unfinished_change() {
            context.explain(change);
        }
        let timers = [self.heartbeat_timer.take(), self.quorum_timer.take(), self.abandon_timer.take()];
        for timer in timers.into_iter().flatten() {
            context.cancel_timer(timer.id);
        }
        self.transfer = None;
        self.joining = None;
        self.leaving = None;
        self.pending_removal = None;
        let reads = self.reads.waiting.drain(..).map(|read| read.request);
        let requests: Vec<Request> =
            self.waiting.drain(..).map(|waiting| waiting.request).chain(reads).collect();
        for request in requests {
            self.hold(request, 0, context);
        }
    }
}

#[watched]
impl Protocol for Raft {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Command;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const ABILITIES: Abilities<Self> = Abilities {
        joining: protocol::Joining::Members,
        next_step: membership::next_step,
        ..Abilities::NONE
    };
    const DRAWING: Drawing<Self> = Drawing {
        inspect: Self::inspect,
        leaderless: diagnosis::why,
        unfinished: Self::unfinished_change,
        ..Drawing::NONE
    };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, mut disk: Disk) -> Self {
        if disk.snapshot.members.count() == 0 {
            // This is the first start, so the disk is empty and gets the initial configuration.
            let members = Members::first(settings.first_members(nodes).into());
            Rc::make_mut(&mut disk.snapshot).members = members;
        }
        if settings.flaw == Flaw::ForgetsVote {
            disk.voted_for.set(None);
        }
        let mut replica = Self {
            me,
            nodes,
            settings: *settings,
            role: Role::Follower,
            leader: None,
            committed: disk.snapshot.index,
            machine: disk.snapshot.machine.clone(),
            configurations: Vec::new(),
            hears_leader: false,
            last_heard: None,
            election_timer: None,
            last_timer_number: 0,
            votes: Members::default(),
            kind: Campaign::Real,
            answered: Members::default(),
            ask_timer: None,
            peers: Vec::new(),
            commit_shortfall: Shortfall::default(),
            term_start: 0,
            lacks_quorum: false,
            heartbeat_timer: None,
            quorum_timer: None,
            reads: Reads::default(),
            joining: None,
            leaving: None,
            transfer: None,
            abandon_timer: None,
            pending_removal: None,
            waiting: VecDeque::new(),
            held: Vec::new(),
            scratch: Vec::new(),
            disk,
        };
        replica.load_configurations();
        replica
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        if self.term() == 0 {
            // The first configuration must survive a restart.
            context.sync();
        }
        self.reset_election_timer(context);
        // The node may have responded to a heartbeat just before it crashed. The leader's lease relies on
        // that response, so with leases the node grants no votes until the election timeout has passed.
        self.hears_leader = self.settings.reads == ReadMode::Lease;
        if self.term() == 0 && self.settings.first_leader == self.me.0 + 1 && self.is_member() {
            // Voters answer this kind immediately. No lease is at risk: once any leader has been elected, a majority
            // can no longer vote in term 1.
            self.campaign(Campaign::Transfer, context);
        }
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        self.request(request, 0, context);
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::RequestVote { term, last_index, last_term, kind } => {
                self.on_request_vote(from, term, (last_term, last_index), kind, context);
            }
            Message::Vote { term, granted, pre } => self.on_vote(from, term, granted, pre, context),
            Message::Append { term, prev_index, prev_term, commit, round, entries } => {
                if self.accept_leader(from, term, round, context) {
                    let outcome = self.append_entries(prev_index, prev_term, &entries, context);
                    if let Outcome::Matched(index) = outcome {
                        self.commit_up_to(commit.min(index), context);
                    }
                    let term = self.term();
                    context.send(from, Message::Appended { term, round, outcome });
                }
            }
            Message::InstallSnapshot { term, round, snapshot } => {
                if self.accept_leader(from, term, round, context) {
                    let index = snapshot.index;
                    self.install_snapshot(snapshot, context);
                    let (term, outcome) = (self.term(), Outcome::Matched(index));
                    context.send(from, Message::Appended { term, round, outcome });
                }
            }
            Message::Appended { term, round, outcome } => {
                self.on_appended(from, term, round, outcome, context);
            }
            Message::TimeoutNow { term } => self.on_timeout_now(from, term, context),
            Message::Forward { request, hops } => self.request(request, hops, context),
            Message::Command { command, target } => self.command(command, target, true, context),
        }
    }

    fn on_timer(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        match timer {
            Timer::Silence(number) if RunningTimer::take_if_current(&mut self.election_timer, number) => {
                self.on_leader_timeout(context);
            }
            Timer::Election(number) if RunningTimer::take_if_current(&mut self.election_timer, number) => {
                self.on_election_timeout(context);
            }
            Timer::Ask(number) if RunningTimer::take_if_current(&mut self.ask_timer, number) => {
                self.request_votes(context);
            }
            Timer::Heartbeat(number) if RunningTimer::take_if_current(&mut self.heartbeat_timer, number) => {
                self.heartbeat(context);
            }
            Timer::Quorum(number) if RunningTimer::take_if_current(&mut self.quorum_timer, number) => {
                self.check_quorum(context);
            }
            Timer::Abandon(number) if RunningTimer::take_if_current(&mut self.abandon_timer, number) => {
                self.abandon_transfer(context);
            }
            Timer::Lease(round) => self.on_lease_timeout(round, context),
            Timer::GiveUp(op) => self.give_up(op, context),
            Timer::Written => self.on_disk_written(context),
            // The timer is outdated.
            _ => {}
        }
    }

    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>) {
        match order {
            Order::Configure(settings) => {
                self.settings = *settings;
                // The current lease may have been measured with a different timeout, so it is no longer valid.
                self.reads.expired = self.reads.round;
            }
            Order::Command(command, Some(target)) => self.command(command, target, false, context),
            Order::Command(_, None) => context.note(Note::Refused),
            // A deposed leader doesn't forward the change, because it could arrive after the operator has withdrawn it.
            Order::Reshape(_, Reshape::Join(node)) => self.command(Command::Add, *node, true, context),
            Order::Reshape(_, Reshape::Leave(node)) => self.command(Command::Remove, *node, true, context),
            Order::Reshape(..) => {}
        }
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        self.readiness_in_role(check)
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps_key(&self, _key: Key) -> bool {
        self.is_member()
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        let is_it = |entry: &Entry| matches!(entry.what, What::Operation { op, .. } if op == written.op);
        match place {
            // A write's version is its log index, but a retried write may be in the log twice.
            Place::Disk => {
                self.disk.log.get(written.version.counter).is_some_and(is_it)
                    || self.disk.snapshot.machine.past().contains(written.op)
                    || self.disk.log.from(0).any(|(_, entry)| is_it(entry))
            }
            // A held request may still be executed. The state machine doesn't count: after a wipe, a leader may overwrite
            // entries that this node has applied, and no other node gets them from there.
            Place::Memory => self.held.iter().any(|(request, _)| request.op == written.op),
        }
    }

    fn footprint(&self) -> usize {
        let snapshot = &self.disk.snapshot;
        size_of::<Self>()
            + (self.disk.log.len()) * size_of::<Entry>()
            + self.machine.footprint()
            + snapshot.machine.footprint()
            + self.peers.len() * size_of::<Peer>()
            + self.waiting.len() * size_of::<Waiting>()
            + self.held.len() * size_of::<Request>()
    }
}
