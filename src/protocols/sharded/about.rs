//! The timers, notes and refusals of the sharding layer, and the description of a cluster that has this layer.

use netsplit_sim::history::QueryId;
use netsplit_sim::protocol::{About, Described, Kind};
use netsplit_sim::sharding::ShardId;

use super::message::MessageKind;
use crate::prelude::*;
use crate::raft;

/// Users never see it, because a cluster has the name of its shards' protocol.
pub(super) const NAME: Name = Name { id: "sharded", title: "", summary: "", paper: "" };

#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// A timer of a shard's own protocol.
    Member {
        shard: ShardId,
        id: TimerId,
        label: u8,
    },
    /// Report to the controller. On its leader: check which nodes are silent.
    Report,
    Step,
    Retry,
    Linger,
    Deadline(QueryId),
    /// A timer of the controller's Raft group.
    Controller(raft::Timer),
    /// Send the controller a heartbeat. On its leader: review the memberships.
    Heartbeat,
}

kinds! {
    #[derive(Clone, Copy)]
    enum TimerKind {
        /// Report to the controller.
        Report,
        /// Start the next step of a shard move.
        Step,
        /// Resend the messages that got no response.
        Retry,
        /// Send the current batch of messages.
        Linger,
        /// Respond to a query with the results so far.
        Deadline,
        /// A timer of the controller’s Raft group expires.
        Controller,
        /// Send the controller a heartbeat.
        ControllerHeartbeat = "Controller heartbeat",
    }
}

impl Described for Timer {
    const KINDS: &'static [Kind] = TimerKind::KINDS;

    fn kind(&self) -> u8 {
        let kind = match self {
            Self::Member { label, .. } => return *label,
            Self::Report => TimerKind::Report,
            Self::Step => TimerKind::Step,
            Self::Retry => TimerKind::Retry,
            Self::Linger => TimerKind::Linger,
            Self::Deadline(_) => TimerKind::Deadline,
            Self::Controller(_) => TimerKind::Controller,
            Self::Heartbeat => TimerKind::ControllerHeartbeat,
        };
        kind.kind()
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// There is a new version of the shard map.
        MapChanged = "map changed" | "shard map changed",
        /// The requested change to the shards isn’t possible.
        Refused = "refused a change",
        /// This replica stops serving requests, because its shard is being replaced.
        Sealed = "sealed" | "sealed its shard",
        /// This replica has received its shard’s initial data.
        Installed = "installed" | "installed a shard",
        /// The new shard now serves its keys.
        TookOver = "took over" | "took over a shard",
        /// A request used an old version of the shard map.
        StaleMap = "stale map" | "stale shard map",
        /// A request waits until its shard is ready on this node.
        Held = "waits for its shard",
        /// Some shards were too slow, so the query returned without their data.
        PartialAnswer = "partial answer" | "returned a partial result",
        /// A range of keys had too much data or traffic.
        Split = "split a range",
        /// Two small adjacent ranges were merged.
        Merged = "joined ranges" | "merged ranges",
        /// A node was unresponsive for too long, so other nodes take over its shards.
        RemovedNode = "took a node out" | "removed a node",
        /// After a crash, a transfer resumes where it stopped.
        Resumed = "resumed a transfer",
        /// The controller’s members have elected this node.
        Elected = "leads the controller",
        /// A node has joined or left the controller.
        MembersChanged = "controller changed",
        /// The handover can’t finish as planned, so the old shards serve again until it is retried.
        Aborted = "aborted a handover",
        /// This replica serves requests again, because its handover was aborted.
        Unsealed = "unsealed",
        /// The controller has chosen a new primary, or a new head of the chain.
        Promoted = "promoted a replica",
        /// The controller has taken a replica out of its group, so writes no longer wait for it.
        Dropped = "dropped a replica",
        /// The controller has put a replica back into its group.
        Added = "added a replica",
    }
}

refusals! {
    pub enum Refusal {
        NoSuchKey = "the key doesn’t exist",
        ShardReplaced = "the shard moved while the write was in progress",
    }
}

/// The layer's messages and timers that a client's request can pass through.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Routing {
    Forward,
    Bounce,
    QueryPart,
    PartDone,
    Batch,
    Linger,
    Deadline,
}

impl Routing {
    /// `None` for any other message, and without sharding.
    pub fn of_message(label: u8, about: &About) -> Option<Self> {
        let routing = [
            (MessageKind::Forward, Self::Forward),
            (MessageKind::Bounce, Self::Bounce),
            (MessageKind::QueryPart, Self::QueryPart),
            (MessageKind::PartDone, Self::PartDone),
            (MessageKind::Batch, Self::Batch),
        ];
        let (_, found) = routing.into_iter().find(|(kind, _)| kind.kind() == label)?;
        has_layer(about).then_some(found)
    }

    /// `None` for any other timer, and without sharding.
    pub fn of_timer(label: u8, about: &About) -> Option<Self> {
        let routing = [(TimerKind::Linger, Self::Linger), (TimerKind::Deadline, Self::Deadline)];
        let (_, found) = routing.into_iter().find(|(kind, _)| kind.kind() == label)?;
        has_layer(about).then_some(found)
    }
}

fn has_layer(about: &About) -> bool {
    let kind = about.messages.get(MessageKind::QueryPart as usize);
    kind.is_some_and(|kind| kind.name == const { MessageKind::QueryPart.name() })
}

// The kinds of the shards' own protocol come after these.
pub(super) const OWN_MESSAGES: u8 = MessageKind::KINDS.len() as u8;
pub(super) const OWN_TIMERS: u8 = Timer::KINDS.len() as u8;
pub(super) const OWN_NOTES: u8 = Note::KINDS.len() as u8;

/// A protocol's description, with the sharding layer's kinds before its own.
pub fn with_layer(mut about: About) -> About {
    about.messages.splice(..0, MessageKind::KINDS.iter().copied());
    about.timers.splice(..0, Timer::KINDS.iter().copied());
    about.notes.splice(..0, Note::KINDS.iter().copied());
    about
}
