//! The deliberate flaws of the lock protocol.

crate::flaws! {
    IgnoresTokens, "ignores-tokens", Swarm, "storage ignores fencing tokens",
        "Storage accepts every write, so a worker whose lease has expired can overwrite the next holder’s write.";
    ReusesTokens, "reuses-tokens", Swarm, "reuses tokens after a restart",
        "The lock service keeps its last token only in memory. After a restart it grants old tokens again, so storage can’t tell two holders apart.";
    ReusesGrants, "reuses-grants", Swarm, "uses a grant twice",
        "A worker takes a late duplicate of a grant that it has already released for a new one. It then holds the lock together with the next worker.";
    FencesOnlyWrites, "fences-only-writes", Swarm, "storage ignores the tokens of reads",
        "A worker’s read doesn’t raise storage’s highest token. An earlier holder’s write can then arrive between that read and the worker’s write, which overwrites it, so an addition is lost.";
}
