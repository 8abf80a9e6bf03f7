//! The messages of primary/backup replication.

use std::rc::Rc;

use netsplit_sim::observe::caption::Caption;

use super::disk::{Entry, Epoch, Snapshot};
use super::session::SessionRead;
use super::{captions, retries};
use crate::prelude::*;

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
        /// Whether the sender is the primary of that epoch, and wants the receiver to compare their logs.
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
    /// Whether it asks if everything up to `prev` has arrived.
    pub is_probe: bool,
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

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Kind {
        /// The primary sends log entries to a backup.
        Append,
        /// A backup says how much of the log it has.
        Ack,
        /// A node forwards a client's request to the primary.
        Forward,
        /// The primary sends its whole state, because it has discarded the log entries that the backup needs.
        Snapshot,
        /// The sender is alive.
        Heartbeat,
        /// A node wants to take over, and asks for votes.
        Prepare,
        /// The sender grants its vote and reports where its log ends. From now on it rejects older epochs.
        Promise,
        /// A node that is taking over asks for a more complete log.
        Fetch,
        /// The sender rejects a message from an old epoch.
        Stale,
        /// Before it serves reads, the primary checks that it is still the primary.
        Confirm,
        /// The sender knows of no newer primary.
        Confirmed,
        /// A backup with an empty disk asks for the log.
        Hello,
        /// The sender was promoted manually, so the receiver must step down.
        StandDown,
        /// A heartbeat from a backup that has lost contact with its primary. An election starts once a majority has lost
        /// contact.
        NoPrimary,
    }
}

impl protocol::Message for Message {
    type Kind = Kind;

    fn label(&self) -> Label {
        let plain = |kind: Kind| Label::new(&kind, 40);
        match self {
            Self::Append(append) => {
                let op = append.entries.iter().find_map(|entry| entry.command).map(|(op, _)| op);
                let last = (append.prev + 1..).zip(&append.entries).filter_map(|(index, entry)| {
                    entry.command.map(|(_, call)| (call.key(), entry.version(index)))
                });
                let bytes = 40 + 24 * append.entries.len() as u32;
                Label { op, version: last.last(), ..Label::new(&Kind::Append, bytes) }
            }
            Self::Ack { .. } => plain(Kind::Ack),
            Self::Forward { request, .. } | Self::ForwardRead { read: SessionRead { request, .. }, .. } => {
                Label::new(&Kind::Forward, 64).of(request.op)
            }
            Self::Snapshot { snapshot, .. } => Label::new(&Kind::Snapshot, 40 + snapshot.state.wire_bytes()),
            Self::Heartbeat { .. } => plain(Kind::Heartbeat).urgent(),
            Self::Prepare { .. } => plain(Kind::Prepare),
            Self::Promise { .. } => plain(Kind::Promise),
            Self::Fetch { .. } => plain(Kind::Fetch),
            Self::Stale { .. } => plain(Kind::Stale),
            Self::Confirm { .. } => plain(Kind::Confirm),
            Self::Confirmed { .. } => plain(Kind::Confirmed),
            Self::Hello => plain(Kind::Hello),
            Self::StandDown => plain(Kind::StandDown),
            Self::NoPrimary { .. } => plain(Kind::NoPrimary).urgent(),
        }
    }

    fn forge(&mut self, forged: Value) {
        match self {
            Self::Append(append) => {
                append
                    .entries
                    .iter_mut()
                    .filter_map(|entry| entry.command.as_mut())
                    .for_each(|(_, call)| call.forge(forged));
            }
            Self::Forward { request, .. } => request.call.forge(forged),
            Self::Snapshot { snapshot, .. } => Rc::make_mut(snapshot).state.forge(forged),
            _ => {}
        }
    }

    fn carries(&self, each: &mut dyn FnMut(OpId)) {
        if let Self::Append(append) = self {
            let commands = append.entries.iter().filter_map(|entry| entry.command);
            commands.for_each(|(op, _)| each(retries::original(op)));
        }
    }

    fn caption(&self) -> Option<Caption> {
        captions::caption(self)
    }

    fn is_forwarded_request(&self) -> bool {
        matches!(self, Self::Forward { .. } | Self::ForwardRead { .. })
    }
}
