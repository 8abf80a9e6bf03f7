//! What replicas say to each other, and their timers.

use std::rc::Rc;

use netsplit_sim::ids::Value;
use netsplit_sim::protocol::{Label, Request};

use super::disk::{Entry, Epoch, Snapshot};

/// The order of the variants is part of the run hash: new ones go last.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    Append(Append),
    /// Backup to primary: how much of the log it has.
    Ack {
        epoch: Epoch,
        /// It has the primary's log up to here.
        have: u64,
        next: Next,
    },
    /// A client's request that only the primary may carry out.
    Forward {
        request: Request,
        hops: u16,
    },
    /// The state after a prefix of the sender's log, for a node that lacks what the sender has compacted.
    Snapshot {
        epoch: Epoch,
        at: u64,
        snapshot: Rc<Snapshot>,
        /// Whether the receiver's own snapshot is known to belong to another log.
        replaces: bool,
    },
    Heartbeat {
        epoch: Epoch,
        /// Whether it is the primary of that epoch.
        leads: bool,
        /// Whether it would lead if it had to.
        stands: bool,
        end: u64,
        chain: u64,
        /// The last index that it knows to be committed.
        committed: u64,
    },
    /// The sender wants to be primary of this epoch.
    Prepare {
        epoch: Epoch,
    },
    /// The sender will take nothing of an older epoch any more, and its log ends so.
    Promise {
        epoch: Epoch,
        last: Epoch,
        end: u64,
    },
    /// A node that is taking over asks for a more complete log.
    Fetch {
        epoch: Epoch,
        next: Next,
    },
    /// The receiver's epoch is old. This is the newest that the sender knows.
    Stale {
        epoch: Epoch,
    },
    /// Is this still your epoch? If so, I may answer the reads of this round.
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
    /// Without epochs: a person made the sender primary, so the receiver is none.
    StandDown,
    /// The heartbeat of a backup that has lost the primary of this epoch.
    NoPrimary {
        epoch: Epoch,
        /// Whether it would lead if it had to.
        stands: bool,
    },
}

/// Entries of a log.
#[derive(Clone, Debug, Hash)]
pub struct Append {
    pub epoch: Epoch,
    /// The index before the first entry.
    pub prev: u64,
    pub chain: u64,
    pub entries: Vec<Entry>,
    pub end: u64,
    /// The last index that the sender knows to be committed.
    pub committed: u64,
    /// Whether the sender wants an answer at once.
    pub answer: bool,
}

/// What a node needs from another's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Next {
    /// Nothing special: the following entries.
    Nothing,
    /// The entries after this index.
    From(u64),
    /// It can't go back beyond this snapshot, and does not know whether that is from the same log.
    Base {
        /// The index that it reaches.
        start: u64,
        chain: u64,
    },
    /// Nothing, but its own log is longer than the sender's.
    Shorter,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    Resend,
    Acknowledge,
    Heartbeat,
    Ask,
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
        Message::Forward { request, .. } => Label { bytes: 64, op: Some(request.op), ..plain(2) },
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
