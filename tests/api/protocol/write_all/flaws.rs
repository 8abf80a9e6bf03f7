//! The deliberate flaws of write-all replication.

netsplit_protocols::flaws! {
    AcksBeforeSync, "acks-before-sync", Swarm, "acknowledges before flushing to disk",
        "The primary acknowledges a write before it is on its own disk, so reads miss the write after a crash.";
}
