//! The deliberate flaws of write-all replication.

netsplit_protocols::flaws! {
    AcksBeforeSync, "acks-before-sync", Swarm, "acknowledges before flushing to disk",
        "Nodes confirm a write before it is on disk, so reads miss the write after the primary crashes.";
}
