//! Leaderless quorums in words.

use netsplit_sim::protocol::{About, Parameter};
use netsplit_sim::time::Span;

use crate::describe::{choice, kinds, replicas, time};

// Indices into `notes`.
pub(super) const NOTE_REPAIRED: u8 = 0;
pub(super) const NOTE_SLOPPY_WRITE: u8 = 1;
pub(super) const NOTE_HINT_STORED: u8 = 2;
pub(super) const NOTE_HANDED_OVER: u8 = 3;
pub(super) const NOTE_SIBLINGS: u8 = 4;
pub(super) const NOTE_SIBLINGS_RESOLVED: u8 = 5;
pub(super) const NOTE_TREES_DIFFER: u8 = 6;
pub(super) const NOTE_GAVE_UP: u8 = 7;

pub(super) fn about() -> About {
    About {
        id: "quorum",
        title: "Leaderless quorums",
        summary: "There is no leader: any node takes any request, and asks the key’s N replicas. A write waits for W of them, a read for R.",
        paper: "DeCandia et al., Dynamo, SOSP 2007, sections 4.3 to 4.7 and 5; Gifford, Weighted Voting for \
                Replicated Data, SOSP 1979; Preguiça et al., Dotted Version Vectors, PODC 2012",
        parameters: parameters(),
        messages: kinds(&[
            ("Store", "The coordinator asks a replica to keep a version."),
            ("Stored", "The replica has this version, or a newer one, on disk."),
            ("Fetch", "The coordinator asks a replica what it holds."),
            ("Fetched", "The replica says what it holds."),
            ("Repair", "After a read, a stale replica gets the newest version."),
            ("Hint", "The coordinator asks a node to keep a version for another node that isn’t answering."),
            ("Forward", "A node without the key forwards a write to one that has it."),
            ("Forwarded", "The answer to a forwarded write."),
            ("Handoff", "The owner gets what a stand-in kept for it."),
            ("Taken", "The owner has the write, so the stand-in may forget it."),
            ("Trees", "Two nodes compare digests from their Merkle trees, to find what differs."),
            ("Leaves", "The sender lists its keys, with fingerprints, where the trees differ."),
            (
                "Exchange",
                "The sender gives its values for keys that differ, and says which keys it wants in return.",
            ),
        ]),
        timers: kinds(&[
            ("Write deadline", "Stop waiting for W replicas."),
            ("Read deadline", "Stop waiting for R replicas."),
            ("Silence", "Some replicas have not answered for a while."),
            ("Handoff", "Offer hints to their owner."),
            ("Compare", "Compare Merkle trees with another node."),
        ]),
        notes: kinds(&[
            ("read repaired", "A read found stale replicas, and sends them the newest version."),
            ("sloppy write", "Another node stands in for a silent replica."),
            ("hint stored", "The key’s owner isn’t answering, so another node holds the write for it."),
            ("hint handed over", "The owner has the write that was kept for it."),
            ("siblings made", "This copy now holds concurrent values of a key."),
            ("siblings resolved", "This copy holds a single value for the key again."),
            ("trees differ", "Two nodes found keys on which they differ."),
            ("coordinator gave up", "Too few replicas answered in time."),
        ]),
        commands: Vec::new(),
        transactions: false,
    }
}

const LEVELS: &[(&str, &str)] =
    &[("any", "any replicas"), ("local-quorum", "LOCAL_QUORUM"), ("each-quorum", "EACH_QUORUM")];

pub(super) fn parameters() -> Vec<Parameter> {
    let ms = |default| [Span::from_ms(1), Span::from_s(60), Span::from_ms(default)];
    vec![
        replicas(
            "r",
            "R: replicas that a read waits for",
            "A larger R gives fresher answers, but slower ones. It can't exceed N.",
            [1, 0, 2],
        )
        .called("R"),
        replicas(
            "w",
            "W: replicas that a write waits for",
            "If R + W is greater than N, every read meets every acknowledged write.",
            [1, 0, 2],
        )
        .called("W"),
        time("timeout", "Give up after", "How long the coordinator waits for R or W replicas.", ms(500)),
        choice(
            "short",
            "When too few replicas answer",
            "Refusing keeps read and write quorums overlapping, if R + W > N. Accepting keeps the store available.",
            0,
            &[("refuse", "refuse (require a quorum)"), ("accept", "accept (stay available)")],
        ),
        choice(
            "repair",
            "Read repair",
            "After a read, stale replicas get the newest version.",
            0,
            &[("on", "on"), ("off", "off")],
        ),
        replicas(
            "n",
            "N: replicas of each key",
            "The nodes lie on a ring. Each key is on the first N nodes clockwise from the key’s hash.",
            [1, 0, 64],
        )
        .called("N"),
        choice(
            "ask",
            "Replicas asked at first",
            "The minimum is R or W. If some of these replicas stay silent, the coordinator asks the others too.",
            0,
            &[("all", "all N"), ("minimum", "the minimum")],
        ),
        time(
            "silence",
            "Silent after",
            "How long the coordinator waits before it asks other nodes instead.",
            ms(100),
        ),
        choice(
            "sloppy",
            "Sloppy quorum",
            "The next nodes on the ring stand in for silent ones, and hand over the writes later.",
            0,
            &[("off", "off (strict)"), ("on", "on")],
        ),
        choice(
            "anti_entropy",
            "Anti-entropy",
            "Replicas compare Merkle trees in the background, and exchange the keys that differ.",
            0,
            &[("off", "off"), ("on", "on")],
        ),
        time(
            "interval",
            "Compare trees every",
            "How often each node compares its trees with another node.",
            ms(500),
        ),
        choice(
            "versions",
            "Versions",
            "With timestamps the last write wins. With version vectors, concurrent writes are all kept, as siblings.",
            0,
            &[("timestamps", "timestamps"), ("vectors", "version vectors")],
        ),
        choice(
            "reads",
            "Reads wait for",
            "Any R replicas; or a majority at the site of the node that was asked (LOCAL_QUORUM), or at every site (EACH_QUORUM).",
            0,
            LEVELS,
        ),
        choice(
            "writes",
            "Writes wait for",
            "Any W replicas; or a majority at the site of the node that was asked (LOCAL_QUORUM), or at every site (EACH_QUORUM).",
            0,
            LEVELS,
        ),
    ]
}
