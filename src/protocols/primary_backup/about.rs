//! Primary/backup replication in words, and its settings.

use netsplit_sim::protocol::{About, Command, Parameter};
use netsplit_sim::time::Span;

use crate::describe::{choice, count, kinds, replicas, time};
use crate::parts::detector::Rule;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReadAt {
    Primary,
    Any,
    Unconfirmed,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Settings {
    pub(super) acks: usize,
    pub(super) reads: ReadAt,
    pub(super) resend: Span,
    pub(super) redirects: bool,
    pub(super) automatic: bool,
    pub(super) epochs: bool,
    pub(super) rule: Rule,
    pub(super) heartbeat: Span,
}

impl Settings {
    pub(super) fn new(parameters: &[u64]) -> Self {
        let value = |index: usize| parameters.get(index).copied().unwrap_or(0);
        Self {
            acks: value(0) as usize,
            reads: [ReadAt::Primary, ReadAt::Any, ReadAt::Unconfirmed][value(1).min(2) as usize],
            resend: Span(value(2)),
            redirects: value(3) == 1,
            automatic: value(4) == 1,
            epochs: value(5) == 0,
            rule: if value(6) == 0 { Rule::Timeout(Span(value(7))) } else { Rule::Phi(value(8) as f64) },
            heartbeat: Span(value(9)),
        }
    }

    /// Whether a primary asks a majority before it answers reads. With manual failover it trusts the person.
    pub(super) fn confirms_reads(&self) -> bool {
        self.automatic && self.epochs && self.reads == ReadAt::Primary
    }
}

fn parameters() -> Vec<Parameter> {
    let ms = Span::from_ms;
    vec![
        replicas(
            "acks",
            "Backups that must acknowledge",
            "With 0, replication is asynchronous: writes are fast, but reads at a backup may be stale. With all backups, it is synchronous: each write waits for the farthest one.",
            [0, 1, 1],
        ),
        choice(
            "reads",
            "Reads are answered by",
            "The primary has the latest value. With automatic failover it first asks a majority whether it is still the \
             primary. Any other node may be nearer, but stale.",
            0,
            &[
                ("primary", "the primary"),
                ("any", "the node asked"),
                ("unconfirmed", "the primary, without asking the others"),
            ],
        ),
        time(
            "resend",
            "Send again after",
            "How long the primary waits for an acknowledgement before it sends the entries again.",
            [ms(1), Span::from_s(10), ms(200)],
        ),
        choice(
            "routing",
            "When a backup is asked",
            "A backup forwards the request to the primary, or tells the client which node to ask.",
            0,
            &[("forward", "forward the request"), ("redirect", "redirect the client")],
        ),
        choice(
            "failover",
            "Failover",
            "When the primary fails, you promote a backup, or the backups notice and replace it themselves.",
            0,
            &[("manual", "manual"), ("automatic", "automatic")],
        ),
        choice(
            "epochs",
            "Epochs",
            "With epochs a new primary needs the votes of a majority, and the old one is refused. Without them there may \
             be two primaries at once (split brain).",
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
            "Suspect when late by",
            "How late a heartbeat may be before the fixed timeout trips.",
            [ms(5), Span::from_s(60), ms(200)],
        ),
        count(
            "phi",
            "Suspect at phi",
            "How late a heartbeat must be to raise suspicion. 1 gives about one false alarm in 10 heartbeats, and 2 gives one in 100.",
            [1, 16, 8],
        ),
        time(
            "heartbeat",
            "Heartbeat every",
            "How often nodes tell each other that they are alive, with automatic failover.",
            [ms(1), Span::from_s(10), ms(50)],
        ),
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
}

/// Indices into [`About::commands`].
pub mod command {
    pub const PROMOTE: u8 = 0;
    pub const DEMOTE: u8 = 1;
    pub const FORCE: u8 = 2;
}

fn commands() -> Vec<Command> {
    let command = |id, title, summary, done| Command { id, title, summary, done, target: false };
    vec![
        command(
            "promote",
            "Promote",
            "With epochs, this node becomes primary once a majority votes for it. Without epochs, it becomes primary right away.",
            "told {node} to take over as primary",
        ),
        command(
            "demote",
            "Demote",
            "If this node is the primary, it stops taking writes, so that another node can take over.",
            "told {node} to step down",
        ),
        command(
            "force",
            "Promote by force",
            "This node becomes primary at once, without asking anyone. Any write it lacks is lost, even an acknowledged one.",
            "made {node} primary by force",
        ),
    ]
}

pub(super) fn about() -> About {
    About {
        id: "primary-backup",
        title: "Primary / backup",
        summary: "One node, the primary, takes every write and sends its log to the backups. You choose how many backups \
                  must acknowledge a write before the client gets its answer, and what happens when the primary fails.",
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
                "The primary sends its whole state, because the backup needs entries that are no longer kept.",
            ),
            ("Heartbeat", "The sender is alive."),
            ("Prepare", "A node wants to take over, and asks for votes."),
            (
                "Promise",
                "The sender gives its vote, and says where its log ends. From now on it refuses older epochs.",
            ),
            ("Fetch", "A node that is taking over asks for a more complete log."),
            ("Stale", "The sender refuses a message, because there is a newer epoch."),
            ("Confirm", "Before it answers reads, the primary asks whether it is still the primary."),
            ("Confirmed", "The sender knows of no newer primary."),
            ("Hello", "A backup with an empty disk asks for the log."),
            ("StandDown", "Somebody made the sender primary by hand, so the receiver steps down."),
            (
                "NoPrimary",
                "A heartbeat from a backup that has lost its primary. An election starts once a majority says so.",
            ),
        ]),
        timers: kinds(&[
            ("Resend", "Send entries again to backups that lag behind."),
            ("Acknowledge", "Tell the primary how much of the log has arrived."),
            ("Heartbeat", "Send a heartbeat, and check which nodes have fallen silent."),
            ("Ask", "Ask again for votes, for a log, or for the primary."),
        ]),
        notes: kinds(&[
            ("suspects a node", "A heartbeat is late, so the detector suspects that its sender has failed."),
            (
                "trusts it again",
                "A suspected node was heard from again: it was slow or cut off, or has restarted.",
            ),
            ("wants to take over", "It asks the others to vote for it in the next epoch."),
            ("became primary", "From now on it takes the writes."),
            ("stepped down", "It heard of another primary, or was told to step down."),
            ("refused an old epoch", "A message came from a primary that has been replaced."),
            (
                "discarded entries",
                "Its log had entries that the primary doesn’t have. An acknowledged write is lost if no other node has it.",
            ),
            ("caught up", "It had fallen behind or was down, and now has the whole log again."),
            ("took a snapshot", "The entries that it lacked are gone, so it was sent the whole state."),
        ]),
        commands: commands(),
        transactions: false,
    }
}
