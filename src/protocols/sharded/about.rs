//! The messages, timers and notes of the sharding layer.

use std::rc::Rc;

use netsplit_sim::protocol::{About, Protocol};

use crate::describe::kinds;

/// Indices into [`About::notes`].
pub mod note {
    pub const MAP: u8 = 0;
    pub const REFUSED: u8 = 1;
    pub const SEALED: u8 = 2;
    pub const INSTALLED: u8 = 3;
    pub const TOOK_OVER: u8 = 4;
    pub const STALE: u8 = 5;
    pub const HELD: u8 = 6;
    pub const PARTIAL: u8 = 7;
    pub const SPLIT: u8 = 8;
    pub const MERGED: u8 = 9;
    pub const REPLACED: u8 = 10;
    pub const RESUMED: u8 = 11;
    pub const ELECTED: u8 = 12;
    pub const MEMBERS_CHANGED: u8 = 13;
    pub const ABORTED: u8 = 14;
    pub const UNSEALED: u8 = 15;
    pub const PROMOTED: u8 = 16;
    pub const DROPPED: u8 = 17;
    pub const ADDED: u8 = 18;
}

const NOTES: &[(&str, &str)] = &[
    ("map changed", "There is a new version of the shard map."),
    ("refused a change", "The requested change to the shards isn’t possible."),
    ("sealed", "This replica stops serving requests, because its shard is being replaced."),
    ("installed", "This replica has received its shard’s initial data."),
    ("took over", "The new shard now serves its keys."),
    ("stale map", "A request used an old version of the shard map."),
    ("waits for its shard", "A request waits until its shard is ready on this node."),
    ("partial answer", "Some shards were too slow, so the query returned without their data."),
    ("split a range", "A range of keys had too much data or traffic."),
    ("joined ranges", "Two small adjacent ranges were merged."),
    ("took a node out", "A node was unresponsive for too long, so other nodes take over its shards."),
    ("resumed a transfer", "After a crash, a transfer resumes where it stopped."),
    ("leads the controller", "The controller’s members have elected this node."),
    ("controller changed", "A node has joined or left the controller."),
    (
        "aborted a handover",
        "The handover can’t finish as planned, so the old shards serve again until it is retried.",
    ),
    ("unsealed", "This replica serves requests again, because its handover was aborted."),
    ("promoted a replica", "The controller has chosen a new primary, or a new head of the chain."),
    (
        "dropped a replica",
        "The controller has taken a replica out of its group, so writes no longer wait for it.",
    ),
    ("added a replica", "The controller has put a replica back into its group."),
];

const TIMERS: &[(&str, &str)] = &[
    ("Report", "Report to the controller."),
    ("Step", "Start the next step of a shard move."),
    ("Retry", "Resend the messages that got no response."),
    ("Linger", "Send the current batch of messages."),
    ("Deadline", "Respond to a query with the results so far."),
    ("Controller", "A timer of the controller’s Raft group expires."),
    ("Controller heartbeat", "Send the controller a heartbeat."),
];

const MESSAGES: &[(&str, &str)] = &[
    ("Forward", "A node forwards a request to a node that holds its key."),
    ("Bounce", "A node returns a request that used an old shard map, along with the newer map."),
    ("Query part", "A node asks a shard for its part of a query."),
    ("Part done", "A shard returns its part of a query."),
    ("Map", "The shard map says which nodes hold which keys."),
    ("Want map", "A node requests a newer shard map."),
    ("Report", "A node reports its health and load to the controller."),
    ("Alive", "The controller lists the nodes that seem to be up."),
    ("Pull", "A new member of a shard asks an old one for the next keys."),
    ("Parcels", "An old member of a shard sends keys to a new one."),
    ("Seal", "An old member of a shard is asked to stop serving it."),
    ("Sealed", "An old member has stopped serving, and says what it holds."),
    ("Fetch", "A node requests the keys that changed during the transfer."),
    ("Fetched", "A node sends the keys that changed during the transfer."),
    ("Settled", "The sender specifies the exact data that a new shard starts with."),
    ("Installed", "Each member of a new shard has all the data that the shard starts with."),
    ("Finished", "A new shard is ready to take over."),
    ("Batch", "Several messages sent as one."),
    // From here on, in the order of `Control`.
    ("Controller", "The controller’s members elect a leader, or replicate its decisions."),
    ("Controller leader", "The controller’s leader tells a node where to send its reports."),
    ("Ping", "A node checks whether a replica is responding."),
    ("Pong", "A node responds to a ping, or announces that it was promoted by force."),
    ("Want data", "A member that missed its shard’s handover asks the others for the initial data."),
    (
        "Controller heartbeat",
        "A node tells the controller that it is alive, and which change of members it proposes.",
    ),
];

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
        let kind = match label {
            0 => Self::Forward,
            1 => Self::Bounce,
            2 => Self::QueryPart,
            3 => Self::PartDone,
            17 => Self::Batch,
            _ => return None,
        };
        has_layer(about).then_some(kind)
    }

    /// `None` for any other timer, and without sharding.
    pub fn of_timer(label: u8, about: &About) -> Option<Self> {
        let kind = match label {
            3 => Self::Linger,
            4 => Self::Deadline,
            _ => return None,
        };
        has_layer(about).then_some(kind)
    }
}

fn has_layer(about: &About) -> bool {
    about.messages.get(2).is_some_and(|kind| kind.name == MESSAGES[2].0)
}

/// The label of the first kind of [`super::message::Control`].
pub(super) const FIRST_CONTROL: u8 = 18;

/// By label: whether a kind of message belongs to the controller or to failure detection.
pub(super) fn control_kinds() -> Rc<[bool]> {
    let manages = |name| ["Map", "Want map", "Report", "Alive", "Finished"].contains(name);
    (0..).zip(MESSAGES).map(|(label, (name, _))| label >= FIRST_CONTROL || manages(name)).collect()
}

// The kinds of the shards' own protocol come after these.
pub(super) const OWN_MESSAGES: u8 = MESSAGES.len() as u8;
pub(super) const OWN_TIMERS: u8 = TIMERS.len() as u8;
pub(super) const OWN_NOTES: u8 = NOTES.len() as u8;

/// The description of a sharded cluster that runs this protocol.
pub fn about<P: Protocol>() -> About {
    with_layer(P::about())
}

/// A protocol's description, with the sharding layer's kinds before its own.
pub fn with_layer(mut about: About) -> About {
    about.messages.splice(..0, kinds(MESSAGES));
    about.timers.splice(..0, kinds(TIMERS));
    about.notes.splice(..0, kinds(NOTES));
    about
}
