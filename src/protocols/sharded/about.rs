//! A cluster with shards in words.

use netsplit_sim::protocol::{About, Kind, Protocol};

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
];

const TIMERS: &[(&str, &str)] = &[
    ("Report", "Report to the node that manages the shard map."),
    ("Step", "Start the next step of a shard move."),
    ("Retry", "Resend the messages that got no response."),
    ("Linger", "Send the current batch of messages."),
    ("Deadline", "Respond to a query with the results so far."),
];

const MESSAGES: &[(&str, &str)] = &[
    ("Forward", "A node forwards a request to a node that holds its key."),
    ("Bounce", "A node returns a request that used an old shard map, along with the newer map."),
    ("Query part", "A node asks a shard for its part of a query."),
    ("Part done", "A shard returns its part of a query."),
    ("Map", "The shard map says which nodes hold which keys."),
    ("Want map", "A node requests a newer shard map."),
    ("Report", "A node reports its health and load to the node that manages the shard map."),
    ("Alive", "The node that manages the shard map lists the nodes that seem to be up."),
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
];

// The kinds of the shards' own protocol come behind these.
pub(super) const OWN_MESSAGES: u8 = MESSAGES.len() as u8;
pub(super) const OWN_TIMERS: u8 = TIMERS.len() as u8;
pub(super) const OWN_NOTES: u8 = NOTES.len() as u8;

/// What a cluster that runs a protocol in shards says of itself.
pub fn about<P: Protocol>() -> About {
    with_layer(P::about())
}

/// A protocol's description, with the sharding layer's kinds before its own.
pub fn with_layer(mut about: About) -> About {
    let before = |own, kinds_of: &mut Vec<Kind>| _ = kinds_of.splice(0..0, kinds(own));
    before(MESSAGES, &mut about.messages);
    before(TIMERS, &mut about.timers);
    before(NOTES, &mut about.notes);
    about
}
