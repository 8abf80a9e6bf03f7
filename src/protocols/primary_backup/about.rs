//! The name, parameters, messages, timers and commands of primary/backup replication.

use netsplit_sim::protocol::{About, Command, Parameter, Promotion};
use netsplit_sim::time::Span;

use super::Flaw;
use crate::describe::{choice, count, kinds, replicas, time};
use crate::parts::detector::Rule;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReadAt {
    Primary,
    Any,
    Unconfirmed,
    Session,
}

impl ReadAt {
    pub(super) fn allows_backups(self) -> bool {
        matches!(self, Self::Any | Self::Session)
    }
}

/// The index of the parameter `failover`, and of its choice `controller`.
pub(super) const FAILOVER: usize = 4;
pub(super) const BY_CONTROLLER: u64 = 2;
/// The index of the parameter `in_sync`.
pub(super) const IN_SYNC: usize = 16;

#[derive(Clone, Copy, Debug)]
pub(super) struct Settings {
    pub(super) acks: usize,
    pub(super) reads: ReadAt,
    pub(super) resend: Span,
    pub(super) redirects: bool,
    /// Whether the replicas themselves replace a failed primary.
    pub(super) automatic: bool,
    /// Whether the controller decides which replica is the primary.
    pub(super) is_supervised: bool,
    /// Whether a failed primary is replaced without an operator, by the replicas or by the controller.
    pub(super) fails_over: bool,
    pub(super) has_in_sync_set: bool,
    pub(super) min_in_sync: usize,
    pub(super) max_lag: Span,
    pub(super) allows_unclean_election: bool,
    pub(super) suspect_after: Span,
    pub(super) epochs: bool,
    pub(super) rule: Rule,
    pub(super) heartbeat: Span,
    /// Whether a primary steps down when it loses contact with a majority.
    pub(super) needs_majority: bool,
    /// How long a primary keeps serving after it learns of a newer epoch. `None` means until an operator demotes it.
    pub(super) demote_after: Option<Span>,
    pub(super) locks_keys: bool,
    pub(super) apply_delay: Span,
    pub(super) acks_when_applied: bool,
    pub(super) flaw: Flaw,
}

impl Settings {
    /// How many backups the primary waits for before it commits.
    pub(super) fn awaited_acks(&self) -> usize {
        self.acks.saturating_sub(usize::from(self.flaw == Flaw::CountsOneAckTooMany))
    }

    pub(super) fn new(parameters: &[u64]) -> Self {
        let value = |index: usize| parameters.get(index).copied().unwrap_or(0);
        let has_in_sync_set = value(IN_SYNC) == 1;
        let is_supervised = has_in_sync_set || value(FAILOVER) == BY_CONTROLLER;
        Self {
            // With an in-sync set, any number above 0 means that a write waits for the whole set.
            acks: if has_in_sync_set { 1 } else { value(0) as usize },
            reads: [ReadAt::Primary, ReadAt::Any, ReadAt::Unconfirmed, ReadAt::Session]
                [value(1).min(3) as usize],
            resend: Span(value(2)),
            redirects: value(3) == 1,
            automatic: value(FAILOVER) == 1 && !is_supervised,
            is_supervised,
            fails_over: value(FAILOVER) != 0,
            has_in_sync_set,
            min_in_sync: value(IN_SYNC + 1) as usize,
            max_lag: Span(value(IN_SYNC + 2)),
            allows_unclean_election: value(IN_SYNC + 3) == 1,
            suspect_after: Span(value(7)),
            epochs: value(5) == 0 || is_supervised,
            rule: if value(6) == 0 { Rule::Timeout(Span(value(7))) } else { Rule::Phi(value(8) as f64) },
            heartbeat: Span(value(9)),
            needs_majority: value(10) == 1,
            demote_after: (value(11) == 0).then_some(Span(value(12))),
            locks_keys: value(13) == 1,
            apply_delay: Span(value(14)),
            acks_when_applied: value(15) == 1,
            flaw: Flaw::at(parameters, 20),
        }
    }

    /// Whether the primary checks with a majority, or with its in-sync set, before it serves reads. With manual failover, it
    /// relies on the operator instead.
    pub(super) fn confirms_reads(&self, mode: ReadAt) -> bool {
        (self.automatic && self.epochs || self.has_in_sync_set) && mode == ReadAt::Primary
    }
}

fn parameters() -> Vec<Parameter> {
    let ms = Span::from_ms;
    vec![
        replicas(
            "acks",
            "Required backup acks",
            "How many backups must acknowledge a write. With 0, replication is asynchronous: writes are fast, but \
             reads at a backup may be stale. With all backups, it is synchronous: each write waits for the slowest \
             one.",
            [0, 1, 1],
        ),
        choice(
            "reads",
            "Read mode",
            "The primary has the latest value. With automatic failover, it first confirms with a majority that it is \
             still the primary. A backup may be closer, but its data can be stale. \
             With a session token, a backup forwards the read if it is missing a write that the client has made or read.",
            0,
            &[
                ("primary", "primary"),
                ("any", "any replica"),
                ("unconfirmed", "primary, unconfirmed"),
                ("session", "any replica, session token"),
            ],
        ),
        time(
            "resend",
            "Retransmit interval",
            "How long the primary waits for an acknowledgement before it sends the entries again.",
            [ms(1), Span::from_s(10), ms(200)],
        ),
        choice(
            "routing",
            "Request routing",
            "A backup either forwards a request to the primary or redirects the client to it.",
            0,
            &[("forward", "forward the request"), ("redirect", "redirect the client")],
        ),
        choice(
            "failover",
            "Failover",
            "When the primary fails, either you promote a backup or the backups detect the failure and replace it automatically. \
             That needs a majority of the replicas. A controller can replace it even if only one backup is left, as long as the controller has a majority.",
            0,
            &[("manual", "manual"), ("automatic", "automatic"), ("controller", "by the controller")],
        ),
        choice(
            "epochs",
            "Epochs",
            "With epochs, a new primary needs votes from a majority, and backups reject the old one. Without epochs, \
             there can be two primaries at the same time (split brain).",
            0,
            &[("on", "on"), ("off", "off")],
        ),
        choice(
            "detector",
            "Failure detector",
            "A fixed timeout suspects a node when its heartbeat is late. Phi accrual learns how late heartbeats usually \
             are, and suspects a node when the delay is unusual.",
            0,
            &[("timeout", "fixed timeout"), ("phi", "phi accrual")],
        ),
        time(
            "suspect_after",
            "Failure timeout",
            "How late a heartbeat can be before the fixed timeout suspects its sender.",
            [ms(5), Span::from_s(60), ms(200)],
        ),
        count(
            "phi",
            "Phi threshold",
            "How late a heartbeat must be to raise suspicion. 1 gives about one false alarm in 10 heartbeats, and 2 gives one in 100.",
            [1, 16, 8],
        ),
        time(
            "heartbeat",
            "Heartbeat interval",
            "How often nodes send each other heartbeats. It applies only with automatic failover or a controller.",
            [ms(1), Span::from_s(10), ms(50)],
        ),
        choice(
            "without_majority",
            "Primary without a majority",
            "A primary that steps down when it loses contact with a majority accepts fewer writes that will be lost. It \
             applies only with automatic failover and epochs.",
            0,
            &[("continues", "keeps serving"), ("steps-down", "steps down")],
        ),
        choice(
            "demotion",
            "Demotion of a replaced primary",
            "With manual demotion, a replaced primary keeps serving its clients until you demote it, or it is asked to vote. It applies only with epochs.",
            0,
            &[("automatic", "automatic"), ("manual", "manual")],
        ),
        time(
            "demote_after",
            "Demotion delay",
            "With automatic demotion, how long a replaced primary keeps serving after it is back in contact.",
            [Span(0), Span::from_s(60), Span(0)],
        ),
        choice(
            "key_locks",
            "Key locks",
            "With locks, a write waits until the previous write to its key is acknowledged, so a hot key takes one write per round trip.",
            0,
            &[("off", "off"), ("on", "on")],
        ),
        time(
            "apply_delay",
            "Apply delay",
            "How long after flushing a write to disk a backup applies it. Reads at the backup miss the write until then.",
            [Span(0), Span::from_s(60), Span(0)],
        ),
        choice(
            "ack_after",
            "Backup acknowledgement",
            "Acknowledging after the flush makes a write durable. Acknowledging after the apply also makes it visible at that backup.",
            0,
            &[("flush", "after the flush"), ("apply", "after the apply")],
        ),
        choice(
            "in_sync",
            "In-sync set",
            "A write waits for every backup that is in sync, instead of a fixed number. A controller takes lagging backups out of \
             the set, and promotes only those in it.",
            0,
            &[("off", "off"), ("on", "on")],
        ),
        replicas(
            "min_in_sync",
            "Minimum in-sync replicas",
            "The primary refuses writes while the in-sync set, including itself, is smaller than this.",
            [1, 0, 1],
        ),
        time(
            "max_lag",
            "Maximum lag",
            "How far a backup can fall behind before the primary has it taken out of the in-sync set.",
            [ms(5), Span::from_s(60), ms(200)],
        ),
        choice(
            "unclean_election",
            "Unclean election",
            "If no in-sync replica is running, the controller promotes another one. That restores service, but can lose acknowledged writes.",
            0,
            &[("off", "off"), ("on", "on")],
        ),
        Flaw::parameter(),
    ]
}

/// Indices into [`About::notes`].
pub mod note {
    pub const SUSPECTS: u8 = 0;
    pub const TRUSTS: u8 = 1;
    pub const STANDS: u8 = 2;
    pub const LEADS: u8 = 3;
    pub const STEPPED_DOWN: u8 = 4;
    pub const REFUSED: u8 = 5;
    pub const THREW_AWAY: u8 = 6;
    pub const CAUGHT_UP: u8 = 7;
    pub const SNAPSHOT: u8 = 8;
    pub const WAS_REPLACED: u8 = 9;
    pub const WAITS_FOR_LOCK: u8 = 10;
}

/// Indices into [`About::commands`].
pub mod command {
    pub const PROMOTE: u8 = 0;
    pub const DEMOTE: u8 = 1;
    pub const FORCE: u8 = 2;
}

fn commands() -> Vec<Command> {
    let command =
        |id, title, summary, done, promotion| Command { id, title, summary, done, target: false, promotion };
    vec![
        command(
            "promote",
            "Promote",
            "With epochs, this node becomes primary once a majority votes for it. Without epochs, it becomes primary immediately.",
            "asked {node} to take over as primary",
            Some(Promotion::Requested),
        ),
        command(
            "demote",
            "Demote",
            "If this node is the primary, it stops accepting writes, so that another node can take over.",
            "asked {node} to step down",
            None,
        ),
        command(
            "force",
            "Promote by force",
            "This node becomes primary immediately, without a vote. Any write that it is missing is lost, even an acknowledged one.",
            "made {node} primary by force",
            Some(Promotion::Forced),
        ),
    ]
}

pub(super) fn about() -> About {
    About {
        id: "primary-backup",
        title: "Primary / backup",
        summary: "One node, the primary, accepts every write and replicates its log to the backups. You choose how many \
            backups must acknowledge a write before the client gets a response, and what happens when the primary \
            fails.",
        paper: "Alsberg and Day, A Principle for Resilient Sharing of Distributed Resources, 1976; \
                Budhiraja et al., The Primary-Backup Approach, 1993, section 8.2; \
                Oki and Liskov, Viewstamped Replication, 1988",
        parameters: parameters(),
        messages: kinds(&[
            ("Append", "The primary sends log entries to a backup."),
            ("Ack", "A backup says how much of the log it has."),
            ("Forward", "A node forwards a client's request to the primary."),
            (
                "Snapshot",
                "The primary sends its whole state, because it has discarded the log entries that the backup needs.",
            ),
            ("Heartbeat", "The sender is alive."),
            ("Prepare", "A node wants to take over, and asks for votes."),
            (
                "Promise",
                "The sender grants its vote and reports where its log ends. From now on it rejects older epochs.",
            ),
            ("Fetch", "A node that is taking over asks for a more complete log."),
            ("Stale", "The sender rejects a message from an old epoch."),
            ("Confirm", "Before it serves reads, the primary checks that it is still the primary."),
            ("Confirmed", "The sender knows of no newer primary."),
            ("Hello", "A backup with an empty disk asks for the log."),
            ("StandDown", "The sender was promoted manually, so the receiver must step down."),
            (
                "NoPrimary",
                "A heartbeat from a backup that has lost contact with its primary. An election starts once a majority has lost contact.",
            ),
        ]),
        timers: kinds(&[
            ("Resend", "Resend entries to backups that are lagging."),
            ("Acknowledge", "Tell the primary how much of the log has arrived."),
            ("Heartbeat", "Send a heartbeat, and check for late heartbeats from other nodes."),
            ("Ask", "Repeat a request for votes, for a log, or for the primary’s identity."),
            ("Demote", "Stop serving as a primary that has been replaced."),
            ("Apply", "Apply the entries that were flushed earlier."),
        ]),
        notes: kinds(&[
            ("suspects a node", "A heartbeat is late, so the detector suspects that its sender has failed."),
            (
                "trusts it again",
                "A suspected node has responded again. It was slow, unreachable or restarting.",
            ),
            ("wants to take over", "The node requests votes to become primary in the next epoch."),
            ("became primary", "The node now accepts writes."),
            (
                "stepped down",
                "The node learnt of another primary, lost contact with a majority, or was demoted.",
            ),
            ("refused an old epoch", "A message came from a primary that has been replaced."),
            (
                "discarded entries",
                "The node’s log had entries that the primary doesn’t have. An acknowledged write is lost if no other node has it.",
            ),
            ("caught up", "The node was lagging or down, and now has the whole log again."),
            (
                "took a snapshot",
                "The primary had discarded the entries that this node was missing, so it sent its whole state.",
            ),
            ("stays primary", "The node has been replaced, but it keeps serving until it is demoted."),
            ("queued a write", "An earlier write holds the key’s lock until it is replicated."),
        ]),
        commands: commands(),
        transactions: false,
    }
}
