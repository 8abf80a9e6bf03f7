//! Primary/backup replication by log shipping (Alsberg and Day, *A Principle for Resilient Sharing of Distributed
//! Resources*, ICSE 1976; Budhiraja, Marzullo, Schneider and Toueg, *The Primary-Backup Approach*, in Mullender's
//! *Distributed Systems*, 1993, section 8.2), with the epochs of Viewstamped Replication (Oki and Liskov, PODC 1988;
//! Liskov and Cowling, *Viewstamped Replication Revisited*, 2012), there called views.
//!
//! The algorithm is in this file and in `primary.rs`, `backup.rs`, `log_shipping.rs`, `failover.rs`, `demotion.rs`,
//! `key_locks.rs`, `session.rs` and `levels.rs`. Its messages are in `message.rs`, and its durable state is in `disk.rs`.
//!
//! One node, at first n1, is the **primary**. It alone accepts writes, gives each the next index of its **log**,
//! makes it durable, and sends it to the **backups**. When `acks` of them have acknowledged an entry, and every entry
//! before it, the entry is **committed**: the primary applies it to its own copy and answers the client. With `acks =
//! 0` that is at once (asynchronous replication); with all backups it is synchronous replication. In between, MySQL
//! calls it semisynchronous, and PostgreSQL a quorum commit.
//!
//! **Shipping.** A backup takes entries in the order of the log, applies them as it gets them, and acknowledges up to
//! where its log is the primary's. Each entry has a digest of all before it (its *chain*), so two nodes know at one
//! glance whether their logs are the same up to an index. Entries that come early wait. When a backup makes no
//! progress for a while, the primary goes back to what it last acknowledged and sends from there, batch by batch
//! (`parts::flow`). A backup whose log is another one throws away what follows their last common entry: so an old primary comes back,
//! and the entries that it never shipped are gone. A backup that needs entries that are no longer kept gets the whole
//! state.
//!
//! **Failover.** A person promotes a backup (`failover = manual`), or every node watches the others' heartbeats
//! (`parts::detector`), and the lowest-numbered node that a node does not suspect is the one that it takes for fit to
//! lead. A node that finds itself fit while the primary is suspected takes over.
//!
//! *Without epochs* that is all, and it is not safe: when a link is cut, each side has a primary, and both tell
//! clients that their writes are safe. Once they hear of each other the lower-numbered one stays, and its log
//! replaces the other's. (Without epochs and with manual failover a backup follows any node that sends it entries.)
//!
//! *With epochs* one node's suspicion is not enough. A backup that has lost its primary says so in place of its
//! heartbeat (`NoPrimary`), and the node that is fit to lead waits until a majority says so. This is the rule of Raft's
//! pre-vote (Ongaro, *Consensus: Bridging Theory and Practice*, 2014, section 9.6): a node that was cut off, or that
//! can't reach a primary which the others still hear, never deposes it.
//!
//! The node then takes a number above all that it has heard of and asks for votes
//! (`Prepare`, VR's start-view-change). A node that votes promises, on its disk, to take nothing of an older epoch
//! any more, and tells how its log ends (`Promise`, do-view-change). With a majority of votes the new primary takes
//! the best log among them, which is the one whose last entry is of the newest epoch, and the longest of those; it
//! fetches it if it is not its own, begins its epoch with an entry of its own (the newview record of 1988), and
//! ships. It counts acknowledgements only of entries of its own epoch, and what comes before them is committed with
//! them. A message of an older epoch is refused, and the refused primary steps down. If `acks` is at least the number
//! of nodes that a majority leaves out, every majority has met every acknowledged write, and none is lost. With
//! fewer, the next primary may never have heard of it.
//!
//! **Reads** go to the primary, or to any node's own copy. The second is quicker for a client near a backup, and may
//! be stale; the copy may also show an entry that is not committed and will be taken back. A primary may have been
//! replaced without knowing it. So with automatic failover it first asks a majority whether they are still in its
//! epoch; one round serves all reads that wait. A new primary answers no read before everything that it found in its
//! log is committed. With a session token, a node serves a read only if it has everything that the client has seen (`session.rs`).
//! An uncommitted read sees the primary's whole log (`uncommitted.rs`).
//!
//! **With a controller** (`failover = controller`, or an in-sync set) there are no votes: the controller chooses each epoch's
//! primary (`membership.rs`), and keeps the set of backups that a write waits for (`in_sync.rs`).
//!
//! **Details of real systems** are settings that are off by default: a primary that is demoted early or late, key locks, a
//! backup that applies an entry some time after it has flushed it, and a read and write level for each client.
//!
//! **Messages.** A write is brought to each of n nodes by one message: the client's request to the primary and an
//! entry to each backup. That makes n for asynchronous replication. For synchronous replication word goes back along
//! each of these ways before the client is told, which makes 2n. Asynchronous replication also sends the client its
//! answer, and a backup one acknowledgement for all entries within half of `resend`; neither is counted in the
//! literature. Between the nodes alone it is n - 1 and 2(n - 1).
//!
//! An entry carries the client's operation, and every node decides it alike when it applies it
//! (`parts::state_machine`). The answers are part of the state, so a new primary knows them too, and a request that a
//! client repeats is answered, not applied again.
//!
//! Where this deviates: there are no witnesses, and only read replicas join (`read_replicas.rs`); a backup applies entries before they are
//! committed, and takes them back if they are replaced, as an asynchronous standby would have to; and there is no
//! recovery protocol for a node that lost its disk (VR Revisited, section 4.3), so such a node may vote although it
//! forgot what it had acknowledged. A node trusts the primary again only when it hears a heartbeat, while in VR
//! (section 4.2) everything that the primary sends shows that it is alive.

mod about;
mod backup;
mod captions;
mod contract;
mod demotion;
mod diagnosis;
mod disk;
mod failover;
mod flaws;
mod in_sync;
mod key_locks;
mod levels;
mod log_shipping;
mod membership;
mod message;
mod portable;
mod primary;
pub(crate) mod profile;
mod read_replicas;
mod readiness;
mod retries;
mod session;
mod settings;
mod succession;
mod uncommitted;
mod view;

use netsplit_sim::layout::Routing;
use netsplit_sim::protocol::Joining;
use netsplit_sim::sharding::Membership;
use netsplit_sim::time::Time;

use crate::parts::detector::Detector;
use crate::parts::flow::is_congested;
use crate::parts::state_machine::{NO_SETS, StateMachine};
use crate::prelude::*;
use crate::supervision::Proposal;

use backup::Following;
use disk::Epoch;
use failover::Takeover;
use primary::Leading;
use session::SessionRead;

pub use about::{Command, Note, Refusal, Timer};
pub use disk::Disk;
pub use flaws::Flaw;
pub use message::{Kind, Message};
pub use settings::{
    AckAfter, Demotion, DetectorKind, Epochs, FailoverMode, ReadAt, Settings, WithoutMajority,
};

#[derive(Clone)]
pub struct PrimaryBackup {
    me: NodeId,
    nodes: u16,
    settings: Settings,
    disk: Disk,

    // Everything from here on is lost in a crash.
    /// Reflects the entries up to `applied`.
    machine: StateMachine,
    applied: u64,
    role: Role,
    leading: Leading,
    following: Following,
    takeover: Takeover,
    /// The reads that wait until this primary or candidate reaches their clients' positions.
    session_reads: Vec<SessionRead>,
    detector: Detector,
    /// By node: whether its last heartbeat said that it would lead.
    stands: Vec<bool>,
    /// By node: the epoch whose primary it has lost, if its last heartbeat said so.
    lost_primary: Vec<Option<Epoch>>,
    /// By node. They are only for reporting.
    last_heartbeats: Vec<Option<Contact>>,
    heartbeat_timer: Option<TimerId>,
    /// The controller's last decision, if there is a controller.
    membership: Membership,
    /// The change that this node is asking the controller for.
    proposal: Option<Proposal>,
    /// Whether it was promoted by force, and the controller hasn't adopted its epoch yet.
    is_forced: bool,
    /// Whether the controller has been silent for the failure timeout.
    is_isolated: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Role {
    Backup,
    /// It wants to take over, and is collecting votes or the log.
    Candidate,
    Primary,
}

#[watched]
impl PrimaryBackup {
    fn others(&self) -> impl Iterator<Item = NodeId> + use<> {
        let me = self.me;
        (0..self.nodes).map(NodeId).filter(move |&node| node != me)
    }

    /// The primary, as far as it knows.
    fn leader(&self) -> NodeId {
        self.disk.epoch.get().node
    }

    fn majority(&self) -> u32 {
        u32::from(self.nodes) / 2 + 1
    }

    fn has_wall_clock_timers(&self) -> bool {
        self.settings.flaw == Flaw::WallClockTimers
    }

    /// The clock that the failure detector uses.
    fn now(&self, context: &Context<'_, Self>) -> Time {
        if self.has_wall_clock_timers() { context.clock() } else { context.monotonic_clock() }
    }

    fn to_all(&self, message: &Message, context: &mut Context<'_, Self>) {
        for node in self.others() {
            context.send(node, message.clone());
        }
    }

    /// For a message that the resend timer repeats.
    fn send_unless_congested(
        &self,
        nodes: impl Iterator<Item = NodeId>,
        message: &Message,
        context: &mut Context<'_, Self>,
    ) {
        for node in nodes {
            if !is_congested(node, self.settings.resend, context) {
                context.send(node, message.clone());
            }
        }
    }

    /// Carries out a request, or sends it where that is possible.
    fn route(&mut self, request: Request, hops: u16, context: &mut Context<'_, Self>) {
        match self.role {
            Role::Primary => self.accept(request, context),
            Role::Candidate => self.takeover.hold(request),
            // No primary is known, so the client has to ask again later.
            Role::Backup if self.leader() == self.me || hops > self.nodes => {}
            Role::Backup if self.settings.routing == Routing::Redirect => {
                context.reply(request, Answer::Redirect(self.leader()));
            }
            Role::Backup => {
                context.send(self.leader(), Message::Forward { request, hops: hops + 1 });
            }
        }
    }

    fn configure(&mut self, settings: &Settings, context: &mut Context<'_, Self>) {
        let (before, was_automatic, now) = (self.settings, self.is_automatic(), self.now(context));
        self.settings = *settings;
        if (before.reads == ReadAt::Session) != (self.settings.reads == ReadAt::Session) {
            self.disk.has_switched_sessions.set(true);
        }
        let same_detector = (before.detector_rule(), before.heartbeat, was_automatic)
            == (self.settings.detector_rule(), self.settings.heartbeat, self.is_automatic());
        // Switching the flaw `wall-clock-timers` can give the detector a clock with a different reading.
        let starts_heartbeats = self.is_watched_reader() && self.heartbeat_timer.is_none();
        if !same_detector || starts_heartbeats || now != self.now(context) {
            self.begin_heartbeats(context);
        }
        if before.demotion_delay() != self.settings.demotion_delay() {
            self.schedule_demotion(context);
        }
        if self.role == Role::Primary {
            self.commit(context);
            self.reread(context);
            self.arm_resend_timer(context);
        }
    }

    fn obey_operator(&mut self, command: Command, context: &mut Context<'_, Self>) {
        match command {
            _ if self.is_read_replica() => self.command_read_replica(command, context),
            Command::Promote | Command::Force if self.settings.is_supervised() => {
                self.ask_to_lead(command == Command::Force, context);
            }
            Command::Promote => self.promote(context),
            Command::Demote => self.demote(context),
            Command::Force => self.force(context),
        }
    }
}

#[watched]
impl Protocol for PrimaryBackup {
    type Settings = Settings;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type Command = Command;
    type Disk = Disk;

    const NAME: Name = about::NAME;
    const ABILITIES: Abilities<Self> =
        Abilities { joining: Joining::ReadReplicas, next_step: read_replicas::next_step, ..Abilities::NONE };
    const DRAWING: Drawing<Self> =
        Drawing { inspect: Self::inspect, lane: captions::lane, leaderless: diagnosis::why, ..Drawing::NONE };

    fn boot(me: NodeId, nodes: u16, settings: &Settings, mut disk: Disk) -> Self {
        if settings.flaw == Flaw::ForgetsItsEpoch {
            disk.epoch.set(Epoch::default());
        }
        let mut replica = Self {
            me,
            nodes,
            machine: StateMachine::default(),
            applied: 0,
            role: Role::Backup,
            leading: Leading::default(),
            following: Following::default(),
            takeover: Takeover::default(),
            session_reads: Vec::new(),
            detector: Detector::new(nodes, settings.detector_rule(), settings.heartbeat, Time::ZERO),
            stands: vec![true; usize::from(nodes)],
            last_heartbeats: vec![None; usize::from(nodes)],
            lost_primary: vec![None; usize::from(nodes)],
            heartbeat_timer: None,
            membership: Membership::first(nodes),
            proposal: None,
            is_forced: false,
            is_isolated: false,
            settings: *settings,
            disk,
        };
        replica.watch(replica.leader(), Time::ZERO);
        replica.rebuild(replica.disk.end());
        if replica.was_primary() {
            replica.role = Role::Primary;
        }
        replica
    }

    fn disk(&mut self) -> &mut Disk {
        &mut self.disk
    }

    fn on_start(&mut self, context: &mut Context<'_, Self>) {
        self.begin_heartbeats(context);
        if self.role == Role::Primary {
            self.resume_leading(context);
        } else if self.settings.has_epochs()
            && !self.settings.is_supervised()
            && !self.is_read_replica()
            && self.leader() == self.me
            && !self.disk.resigned.get()
        {
            // It crashed while taking over, and its vote for itself still counts.
            self.ask_for_votes(context);
        } else {
            self.look_for_primary(context);
        }
        if self.settings.is_supervised() {
            self.obey_controller(context);
        }
    }

    fn on_request(&mut self, request: Request, context: &mut Context<'_, Self>) {
        match request.call {
            Call::Read { key } if self.read_mode(request.level) == ReadAt::Any => {
                context.reply(request, self.machine.read(key));
            }
            Call::Read { .. } if self.read_mode(request.level) == ReadAt::Session => {
                self.on_session_read(request, context);
            }
            Call::Insert { .. } | Call::Remove { .. } => context.reply(request, NO_SETS),
            _ => self.route(request, 0, context),
        }
    }

    fn on_message(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        match message {
            Message::Append(append) => self.on_append(from, append, context),
            Message::Ack { epoch, have, next, unapplied } => {
                self.on_ack(from, epoch, (have, unapplied), next, context);
            }
            Message::Forward { request, hops } => self.route(request, hops, context),
            Message::ForwardRead { read, hops } => self.serve_or_forward(read, hops, context),
            Message::Snapshot { epoch, at, snapshot, replaces } => {
                self.on_snapshot(from, epoch, (at, snapshot, replaces), context);
            }
            Message::Heartbeat { epoch, leads, stands, end, chain, committed } => {
                self.on_heartbeat(from, stands, context);
                self.on_position(from, epoch, leads, (end, chain, committed), context);
            }
            Message::NoPrimary { epoch, stands } => self.on_no_primary(from, epoch, stands, context),
            Message::Prepare { epoch } => self.on_prepare(from, epoch, context),
            Message::Promise { epoch, last, end } => self.on_promise(from, epoch, (last, end), context),
            Message::Fetch { epoch, next } => self.on_fetch(from, epoch, next, context),
            Message::Stale { epoch } => self.on_newer(epoch, context),
            Message::Confirm { epoch, round } => self.on_confirm(from, epoch, round, context),
            Message::Confirmed { epoch, round } => self.on_confirmed(from, epoch, round, context),
            Message::Hello => self.on_hello(from, context),
            Message::StandDown => self.on_stand_down(from, context),
        }
    }

    fn on_timer(&mut self, timer: Timer, context: &mut Context<'_, Self>) {
        match timer {
            Timer::Resend => self.resend(context),
            Timer::Acknowledge => self.acknowledge(context),
            Timer::Heartbeat if self.settings.in_sync => self.check_lag(context),
            Timer::Heartbeat => self.on_heartbeat_timer(context),
            Timer::Ask => self.ask_again(context),
            Timer::Demote => self.finish_demotion(context),
            Timer::Apply(index) => self.apply_delayed(index, context),
        }
    }

    fn on_order(&mut self, order: Order<'_, Self>, context: &mut Context<'_, Self>) {
        match order {
            Order::Configure(settings) => self.configure(settings, context),
            Order::Command(command, _) => self.obey_operator(command, context),
            Order::Reshape(..) => {}
        }
    }

    fn readiness(&self, check: &HealthCheck) -> Readiness {
        self.readiness_in_role(check)
    }

    fn view(&self, view: &mut ReplicaView) {
        self.show(view);
    }

    fn keeps(&self, written: &Written, place: Place) -> bool {
        if place == Place::Memory {
            // A repeated request that is waiting may still be carried out.
            return self.takeover.holds(written.op)
                || self.leading.is_locked_out(written.op)
                || self.following.has_early(written.op);
        }
        // A compare-and-set can fail at first, and succeed when the flaw `applies-retries` executes it again.
        let ids = retries::ids(written.op);
        let is_it = |(_, entry): (u64, &disk::Entry)| entry.command.is_some_and(|(op, _)| ids.contains(&op));
        ids.iter().any(|op| self.machine.past().contains(*op))
            || self.disk.log().from(self.applied + 1).any(is_it)
    }

    fn footprint(&self) -> usize {
        size_of::<Self>()
            + self.disk.footprint()
            + self.machine.footprint()
            + self.detector.footprint()
            + self.leading.footprint()
            + self.following.footprint()
            + self.session_reads.len() * size_of::<SessionRead>()
    }
}
