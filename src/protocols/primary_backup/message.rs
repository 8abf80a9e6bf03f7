//! The messages and timers of primary/backup replication.

use std::rc::Rc;

use netsplit_sim::ids::Value;
use netsplit_sim::protocol::{Label, Request};

use super::disk::{Entry, Epoch, Snapshot};
use super::session::SessionRead;

#[derive(Clone, Debug, Hash)]
pub enum Message {
    Append(Append),
    /// A backup tells the primary how much of the log it has.
    Ack {
        epoch: Epoch,
        /// The backup's log matches the primary's up to this index.
        have: u64,
        next: Next,
        /// How many of the last entries are flushed, but don't count towards a commit until the backup has applied them.
        unapplied: u64,
    },
    /// A client's request that only the primary may execute.
    Forward {
        request: Request,
        hops: u16,
    },
    /// The state after a prefix of the sender's log, for a node that needs entries which the sender has
    /// compacted.
    Snapshot {
        epoch: Epoch,
        at: u64,
        snapshot: Rc<Snapshot>,
        /// Whether the receiver's own snapshot is known to come from a different log.
        replaces: bool,
    },
    Heartbeat {
        epoch: Epoch,
        /// Whether the sender is the primary of that epoch.
        leads: bool,
        /// Whether the sender is willing to be primary.
        stands: bool,
        end: u64,
        chain: u64,
        /// The sender's commit index.
        committed: u64,
    },
    /// A candidate asks for votes to become primary of this epoch.
    Prepare {
        epoch: Epoch,
    },
    /// A vote. The sender will reject older epochs from now on. `last` and `end` are the epoch and index of
    /// its last entry.
    Promise {
        epoch: Epoch,
        last: Epoch,
        end: u64,
    },
    /// A candidate asks a voter for its log, which is more up to date than the candidate's.
    Fetch {
        epoch: Epoch,
        next: Next,
    },
    /// The receiver's epoch is out of date. This is the newest epoch that the sender knows.
    Stale {
        epoch: Epoch,
    },
    /// Before it serves a round of reads, the primary asks whether this is still the receiver's epoch.
    Confirm {
        epoch: Epoch,
        round: u64,
    },
    Confirmed {
        epoch: Epoch,
        round: u64,
    },
    /// A backup with an empty disk asks for the log.
    Hello,
    /// With epochs off: an operator promoted the sender, so the receiver must follow it.
    StandDown,
    /// The heartbeat of a backup that has lost the primary of this epoch.
    NoPrimary {
        epoch: Epoch,
        /// Whether the sender is willing to be primary.
        stands: bool,
    },
    /// A read from a client that is ahead of the sender. It is labelled as a `Forward`.
    ForwardRead {
        read: SessionRead,
        hops: u16,
    },
}

/// Consecutive entries of the sender's log.
#[derive(Clone, Debug, Hash)]
pub struct Append {
    pub epoch: Epoch,
    /// The index before the first entry.
    pub prev: u64,
    /// The digest of the sender's log up to `prev`.
    pub chain: u64,
    pub entries: Vec<Entry>,
    /// The last index of the sender's log.
    pub end: u64,
    /// The sender's commit index.
    pub committed: u64,
    /// Whether the sender wants an immediate acknowledgement.
    pub answer: bool,
}

/// The part of another node's log that this node needs next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Next {
    /// No request: the sender can continue as usual.
    Nothing,
    /// It needs the entries after this index.
    From(u64),
    /// It needs the entries after its snapshot, or another snapshot if its own comes from a different log. It
    /// can't compare the logs any further back.
    Base {
        /// The last index that the snapshot covers.
        start: u64,
        chain: u64,
    },
    /// It needs nothing, and the other node's log is shorter than its own.
    Shorter,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    Resend,
    Acknowledge,
    Heartbeat,
    Ask,
    Demote,
    /// Apply the log up to this index.
    Apply(u64),
}

pub(super) fn label(message: &Message) -> Label {
    let plain = |kind| Label { kind, bytes: 40, op: None, version: None };
    match message {
        Message::Append(append) => {
            let op = append.entries.iter().find_map(|entry| entry.command).map(|(op, _)| op);
            let last = (append.prev + 1..).zip(&append.entries).filter_map(|(index, entry)| {
                entry.command.map(|(_, call)| (call.key(), entry.version(index)))
            });
            let bytes = 40 + 24 * append.entries.len() as u32;
            Label { kind: 0, bytes, op, version: last.last() }
        }
        Message::Ack { .. } => plain(1),
        Message::Forward { request, .. } | Message::ForwardRead { read: SessionRead { request, .. }, .. } => {
            Label { bytes: 64, op: Some(request.op), ..plain(2) }
        }
        Message::Snapshot { snapshot, .. } => Label { bytes: 40 + snapshot.state.wire_bytes(), ..plain(3) },
        Message::Heartbeat { .. } => plain(4),
        Message::Prepare { .. } => plain(5),
        Message::Promise { .. } => plain(6),
        Message::Fetch { .. } => plain(7),
        Message::Stale { .. } => plain(8),
        Message::Confirm { .. } => plain(9),
        Message::Confirmed { .. } => plain(10),
        Message::Hello => plain(11),
        Message::StandDown => plain(12),
        Message::NoPrimary { .. } => plain(13),
    }
}

pub(super) fn forge(message: &mut Message, forged: Value) {
    match message {
        Message::Append(append) => {
            append
                .entries
                .iter_mut()
                .filter_map(|entry| entry.command.as_mut())
                .for_each(|(_, call)| call.forge(forged));
        }
        Message::Forward { request, .. } => request.call.forge(forged),
        Message::Snapshot { snapshot, .. } => Rc::make_mut(snapshot).state.forge(forged),
        _ => {}
    }
}
