//! The deliberate flaws of Paxos.

crate::flaws! {
    IgnoresAccepted, "ignores-accepted", Swarm, "ignores accepted values",
        "A proposer proposes its own value even if a promise reports an accepted one. It can then replace a value that is already chosen.";
    BreaksPromises, "breaks-promises", Swarm, "breaks its promises",
        "An acceptor accepts a proposal even though it has promised a higher number. Two competing proposers can then both get their values chosen.";
    ForgetsOnRestart, "forgets-on-restart", Swarm, "forgets promises on restart",
        "A node keeps its promises, its accepted proposals and its own last proposal number only in memory. After a restart, it can help to choose a second value.";
}
