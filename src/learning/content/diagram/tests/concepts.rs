//! Lists every concept of the book's chapters 2 to 5, with the scene that teaches it and an outcome that shows it there.
//! The letters A, T, S and D number the concepts of chapters 2, 3, 4 and 5.

use super::outcomes::{DROP, DUPLICATE, Outcome, TWIST, check, to};
use crate::Press;

#[rustfmt::skip]
const COVERED: &[(&str, Outcome)] = &[
    // A node knows only the messages that have reached it
    ("A2", ("space-time", 3, &[], "holds.Cairo.k1 = 1 and holds.Tokyo.k1 = 0")),
    // The same messages in the same order give the same state
    ("A3", ("total-order", 3, &[], "diverged_keys = 0")),
    // A crash keeps the disk, unless it wipes it
    ("A4", ("partial-failure", 6, &[], "acknowledged.Chie and holds.London.k1 = 0")),
    // Links lose messages
    ("A6", ("partial-failure", 2, &[DROP], "unsure.Chie and holds.London.k1 = 0")),
    // A crash looks like a lost message
    ("A7", ("partial-failure", 5, &[to(1, 30)], "unsure.Chie and holds.London.k1 = 0")),
    // Delays have no bound
    ("A8", ("partial-failure", 4, &[to(1, 280)], "unsure.Chie and holds.London.k1 = 1")),
    // Nodes see events in different orders
    ("A9", ("total-order", 4, &[TWIST], "holds.London.k1 = 12 and holds.Tokyo.k1 = 21")),
    // Consensus
    ("A10", ("consensus", 4, &[], "swapped.Ada + swapped.Chie = 1")),
    // FLP
    ("A11", ("flp", 4, &[], "noted.London.became-leader + noted.Cairo.became-leader + noted.Tokyo.became-leader = 0")),
    // Being safe can mean not finishing
    ("A12", ("consensus", 6, &[], "swapped.Ada + swapped.Chie = 0 and not broken.linearizable")),
    // CAP with a majority
    ("A13", ("cap", 4, &[], "acknowledged.Ada and unsure.Chie")),
    // Needing every replica isn't partition tolerant
    ("A14", ("synchronous-replication", 5, &[], "unsure.Ada")),
    // Strong consistency costs time
    ("A15", ("linearizability", 7, &[TWIST], "client.Chie.max_ms > 96")),
    // Consistency has several meanings
    ("A16", ("linearizability", 5, &[], "broken.linearizable and not broken.sequential")),
    // Linearizable, or only sequential
    ("A17", ("linearizability", 4, &[], "told.Chie = 0 and acknowledged.Ada and not broken.sequential")),
    // Session guarantees
    ("A19", ("monotonic-reads", 4, &[], "told.Bo.1 = 1 and told.Bo.2 = 0")),
    // Eventual consistency only promises convergence
    ("A21", ("monotonic-reads", 4, &[], "diverged_keys = 0 and broken.sequential")),
    // Safety and liveness
    ("A22", ("flp", 6, &[], "noted.London.became-leader + noted.Cairo.became-leader + noted.Tokyo.became-leader = 1")),
    // One sequencer makes one order
    ("T1", ("total-order", 3, &[], "not broken.delivery-order")),
    // Total and partial order
    ("T2", ("happened-before", 4, &[], "before.d.g and not before.b.g and not before.g.b")),
    // Time as a date and as a duration
    ("T3", ("monotonic-clocks", 4, &[], "noted.Cairo.suspects-a-node = 0")),
    // Timestamps order writes only if clocks agree
    ("T4", ("clock-skew", 4, &[], "holds.Cairo.k1 = 1 and acknowledged.Bo")),
    // A clock that knows its error
    ("T5", ("commit-wait", 4, &[], "holds.London.k1 = 2 and write.p50_ms > 300")),
    // A local clock is for waiting
    ("T6", ("monotonic-clocks", 4, &[], "noted.Cairo.suspects-a-node = 0")),
    // Distant events have no order without a message
    ("T7", ("happened-before", 5, &[to(1, 93)], "not before.b.g and not before.g.b")),
    // An answer can overtake its question
    ("T8", ("causal-broadcast", 3, &[TWIST], "holds.Chie.k1 = 1")),
    // Lamport clocks
    ("T9", ("lamport-clocks", 4, &[], "inversions = 0 and lamport.b < lamport.g and not before.b.g")),
    // Vector clocks
    ("T10", ("vector-clocks", 5, &[to(1, 60)], "before.b.g and not broken.clock-condition")),
    // A failure detector guesses from silence
    ("T12", ("failure-detectors", 1, &[], "noted.Cairo.suspects-a-node = 2")),
    // Completeness and accuracy
    ("T13", ("failure-detectors", 4, &[], "showed_ms.Cairo.suspects > 800")),
    // Phi accrual
    ("T14", ("failure-detectors", 5, &[], "800 < showed_ms.Cairo.suspects < 1250")),
    // One order costs a round trip
    ("T15", ("total-order", 3, &[], "client.Chie.max_ms > 95")),
    // Consistent snapshots
    ("T17", ("snapshots", 4, &[to(1, 38)], "snapshot.balances = 15 and snapshot.total = 20")),
    // A clock that jumps spoils durations
    ("T19", ("monotonic-clocks", 4, &[TWIST], "noted.Cairo.suspects-a-node = 1")),
    // Hold-back queues
    ("T20", ("causal-broadcast", 2, &[to(1, 190)], "noted.Chie.held-back and holds.Chie.k1 = 2")),
    // When to reply
    ("S1", ("asynchronous-replication", 2, &[], "client.Ada.max_ms < visible.Cairo.max_ms")),
    // Waiting for all replicas
    ("S2", ("synchronous-replication", 5, &[], "unsure.Ada")),
    // Replying first can lose a write
    ("S3", ("asynchronous-replication", 5, &[], "acknowledged.Ada and told.Bo = 0")),
    // Waiting for one backup
    ("S4", ("synchronous-replication", 5, &[TWIST], "client.Ada.max_ms < 47")),
    // Messages per write
    ("S6", ("message-cost", 5, &[], "chart.1 < chart.2 < chart.4")),
    // Manual failover
    ("S7", ("asynchronous-replication", 2, &[], "leads.Cairo and told.Bo = 1")),
    // Retries and deduplication
    ("S8", ("retries", 4, &[], "client.Ada.max_ms > 150 and holds.Cairo.k1 = 40")),
    // Split brain and epochs
    ("S9", ("split-brain", 4, &[TWIST], "thrown_away_writes = 0")),
    // Two-phase commit
    ("S10", ("two-phase-commit", 2, &[], "showed.Theatre.committed and showed.Railway.committed")),
    // Two-phase commit blocks
    ("S11", ("two-phase-commit", 4, &[to(1, 80)], "locks.Theatre + locks.Railway = 2")),
    // A silent participant doesn't block
    ("S12", ("two-phase-commit", 3, &[], "showed.Theatre.aborted and locks.Theatre = 0")),
    // Majorities
    ("S14", ("raft-log", 7, &[], "acknowledged.Ada")),
    // Two majorities share a node
    ("S15", ("paxos", 3, &[], "noted.Bo.adopted")),
    // At most one leader in a term
    ("S16", ("raft-election", 5, &[to(1, 1303)], "noted.Cairo.became-leader + noted.Tokyo.became-leader = 0")),
    // Two leaders at once
    ("S17", ("raft-terms", 4, &[], "leads.London and leads.Cairo")),
    // Random timeouts against split votes
    ("S18", ("raft-election", 5, &[], "noted.Cairo.became-leader = 1 and noted.Tokyo.became-candidate = 0")),
    // The election restriction
    ("S19", ("raft-election", 9, &[], "noted.Cairo.refused-an-older-log and leads.Cairo")),
    // Paxos adopts the reported value
    ("S20", ("paxos", 3, &[], "noted.Bo.adopted and not broken.agreement")),
    // One proposer overtakes another
    ("S21", ("paxos", 4, &[to(1, 38)], "noted.Ada.learned = 0 and noted.Bo.learned")),
    // A slow follower isn't waited for
    ("S23", ("raft-log", 5, &[], "client.Ada.max_ms < 47")),
    // Leases
    ("S24", ("leases", 3, &[], "broken.linearizable")),
    // Total order broadcast
    ("S26", ("total-order", 3, &[to(1, 170)], "noted.Tokyo.held-back and not broken.delivery-order")),
    // Follower, candidate and leader
    ("S27", ("raft-election", 4, &[], "noted.Cairo.became-candidate and leads.Cairo")),
    // A participant recovers the decision
    ("S28", ("break-commit", 3, &[], "showed.Theatre.committed and showed.Railway.committed")),
    // Consensus trusts the disk
    ("S30", ("break-memory", 2, &[to(2, 135), to(1, 110)], "broken.agreement")),
    // The methods side by side
    ("S31", ("message-cost", 4, &[Press::Other], "chart.1 < chart.2 and chart.2 = chart.3 and chart.3 < chart.4")),
    // Replicas diverge, and converge again
    ("D1", ("crdt-counter", 2, &[], "holds.London.k1 = 9 and diverged_keys = 0")),
    // Some updates depend on their order
    ("D2", ("operation-order", 4, &[], "holds.Cairo.k1 = 946 and holds.Tokyo.k1 = 964")),
    // The ring picks a key's replicas
    ("D3", ("sloppy-quorums", 1, &[], "heard.Cairo.London.count = 0")),
    // R and W
    ("D4", ("partial-quorums", 5, &[], "told.Chie = 0 and acknowledged.Ada")),
    // R = W = 2 of 3
    ("D5", ("partial-quorums", 5, &[TWIST], "told.Chie = 1")),
    // R + W > N isn't linearizable
    ("D6", ("quorum-reads", 5, &[], "told.Bo = 1 and told.Chie = 0")),
    // Sloppy quorums and hinted handoff
    ("D7", ("sloppy-quorums", 3, &[TWIST], "noted.Cairo.hint-stored and acknowledged.Ada and told.Chie = 0")),
    // Timestamps or vectors
    ("D8", ("version-vectors", 4, &[TWIST], "holds.London.k1.count = 1")),
    // Siblings
    ("D9", ("version-vectors", 3, &[], "told.Bo.count = 2")),
    // Read repair
    ("D10", ("read-repair", 3, &[], "holds.Cairo.k1 = 1 and visible.Cairo.max_ms > 500")),
    // Gossip
    ("D11", ("anti-entropy", 6, &[], "diverged_keys = 0")),
    // Merkle trees
    ("D12", ("anti-entropy", 5, &[], "tree.compared = 13")),
    // Probabilistically bounded staleness
    ("D13", ("staleness", 4, &[Press::Other, Press::Other, Press::Other], "chart.x = 10 and 0 < chart.1 < 10")),
    // Adding, instead of writing a total
    ("D14", ("crdt-counter", 2, &[], "holds.Tokyo.k1 = 9")),
    // Merges tolerate duplicates
    ("D15", ("crdt-counter", 4, &[DUPLICATE], "holds.Tokyo.k1 = 9")),
    // A counter needs an entry for each replica
    ("D16", ("crdt-counter", 6, &[], "holds.London.k1 = 5")),
    // Converging isn't being right
    ("D17", ("crdt-counter", 7, &[], "diverged_keys = 0 and holds.London.k1 > 8")),
    // Keeping the last value, or both
    ("D19", ("version-vectors", 4, &[], "holds.London.k1.count = 2")),
    // CALM
    ("D20", ("calm", 3, &[], "showed.London.two and not broken.no-retraction")),
    // An absence is final only after waiting
    ("D21", ("calm", 2, &[to(1, 180)], "broken.no-retraction")),
    // Coordinating once, at the end
    ("D22", ("calm", 4, &[Press::Try(2)], "showed.London.sold and not broken.no-retraction")),
    // One number can't show a conflict
    ("D25", ("version-vectors", 4, &[TWIST], "told.Bo = 2 and holds.London.k1.count = 1")),
    // Strong eventual consistency
    ("D26", ("crdt-counter", 4, &[DUPLICATE], "holds.London.k1 = 9 and holds.Tokyo.k1 = 9")),
];

const WITHOUT_A_SCENE: &[(&str, &str)] = &[
    ("A1", "A model leaves out details until they matter"),
    ("A5", "Byzantine nodes (a lesson plan has them)"),
    ("A18", "Sequential consistency doesn't compose"),
    ("A20", "Causal consistency stays available in a partition"),
    ("A23", "A client that remembers the newest version"),
    ("T11", "Vectors grow with the number of nodes"),
    ("T16", "Total order from Lamport timestamps needs waiting"),
    ("T18", "Clock synchronisation (NTP)"),
    ("T21", "From weak to strong completeness"),
    ("S5", "Replicating results or operations"),
    ("S13", "Three-phase commit"),
    ("S22", "Multi-Paxos"),
    ("S25", "Membership changes"),
    ("S29", "Log compaction"),
    ("D18", "Sets with concurrent adds and removes"),
    ("D23", "Choosing coordination task by task"),
    ("D24", "Asking all replicas, or only R or W"),
    ("D27", "CRDTs for text and graphs"),
    ("D28", "Dataflow languages such as Bloom"),
];

#[test]
fn every_concept_is_listed_once() {
    let mut listed: Vec<_> =
        COVERED.iter().map(|(id, _)| *id).chain(WITHOUT_A_SCENE.iter().map(|(id, _)| *id)).collect();
    let chapters = [('A', 23), ('T', 21), ('S', 31), ('D', 28)];
    let mut all: Vec<_> = chapters
        .iter()
        .flat_map(|(letter, count)| (1..=*count).map(move |number| format!("{letter}{number}")))
        .collect();
    listed.sort_unstable();
    all.sort_unstable();
    assert_eq!(listed, all);
}

#[test]
#[ignore = "slow"]
fn every_covered_concept_has_its_outcome_in_its_scene() {
    check(&COVERED.iter().map(|(_, outcome)| *outcome).collect::<Vec<_>>());
}
