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
    ("refused a change", "The data can't be sharded like that."),
    ("sealed", "This copy stops serving, because its shard is being replaced."),
    ("installed", "This copy has received its shard’s initial data."),
    ("took over", "The new shard now serves its keys."),
    ("stale map", "A request used an old version of the shard map."),
    ("waits for its shard", "A request waits until its shard is ready here."),
    ("partial answer", "Some shards were too slow, so the query was answered without them."),
    ("split a range", "A range of keys had too much data or traffic."),
    ("joined ranges", "Two small neighbouring ranges became one."),
    ("took a node out", "A node was silent for too long, so others take over its shards."),
    ("resumed a transfer", "After a crash, a transfer carries on from where it stopped."),
];

const TIMERS: &[(&str, &str)] = &[
    ("Report", "Report to the map keeper."),
    ("Step", "Take the next step of a move."),
    ("Retry", "Send again whatever got no answer."),
    ("Linger", "Send the messages gathered so far."),
    ("Deadline", "Answer a query from the replies so far."),
];

const MESSAGES: &[(&str, &str)] = &[
    ("Forward", "Passes a request on to a node that holds its key."),
    ("Bounce", "A request used an old shard map, so it comes back with a newer one."),
    ("Query part", "Asks a shard for its part of a query."),
    ("Part done", "A shard answers its part of a query."),
    ("Map", "The shard map says which nodes hold which keys."),
    ("Want map", "Asks for a newer shard map."),
    ("Report", "Tells the map keeper that a node is running, and what it has served."),
    ("Alive", "The node that keeps the shard map lists the nodes that seem to be up."),
    ("Pull", "A new member of a shard asks an old one for the next keys."),
    ("Parcels", "An old member of a shard sends keys to a new one."),
    ("Seal", "Tells an old member to stop serving a shard."),
    ("Sealed", "An old member has stopped serving, and says what it holds."),
    ("Fetch", "Asks for keys that changed while they were copied."),
    ("Fetched", "Keys that changed while they were copied."),
    ("Settled", "Says exactly what a new shard starts with."),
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
    let mut about = P::about();
    let before = |own, kinds_of: &mut Vec<Kind>| _ = kinds_of.splice(0..0, kinds(own));
    before(MESSAGES, &mut about.messages);
    before(TIMERS, &mut about.timers);
    before(NOTES, &mut about.notes);
    about
}
