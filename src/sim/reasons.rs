//! Why a request is refused or its outcome is unknown: the kernel's own reasons, and those that clients react to.

use crate::history::Outcome;

pub const BREAKER_OPEN: &str = "the client’s circuit breaker is open";
pub const CLIENT_TIMEOUT: &str = "no response within the timeout";
pub const SHARD_TIMEOUT: &str = "the key’s shard didn’t respond in time";
pub const NODE_FULL: &str = "a node that must store this key is full";
pub const NO_MULTI_KEY: &str = "this cluster doesn’t support multi-key requests";

// With these refusals, a protocol tells a client that another node might serve the request.
pub const NO_LEADER: &str = "the node doesn’t know of a leader";
pub const FEWER_THAN_R: &str = "too few replicas responded in time for a read quorum";
pub const NO_MAJORITY: &str = "a majority didn’t respond in time";
pub const NO_MAJORITY_AND_NOTHING_SENT: &str =
    "a majority didn’t respond in time, so the write was never sent";
pub const NO_LOCAL_REPLICA: &str = "the key has no replica at the coordinator’s site";
pub const TOO_FEW_IN_SYNC: &str = "too few replicas are in sync";
pub const VOTES_MISSING: &str = "not every participant voted in time";
pub const TOO_MANY_WAIT: &str = "too many requests are queued for this shard";

/// Whether a request failed because of its node's situation, rather than because of what it asked for.
pub fn is_unavailable(outcome: Outcome) -> bool {
    matches!(
        outcome,
        Outcome::Unknown(_)
            | Outcome::Refused(
                NO_LEADER
                    | FEWER_THAN_R
                    | NO_MAJORITY
                    | NO_MAJORITY_AND_NOTHING_SENT
                    | NO_LOCAL_REPLICA
                    | TOO_FEW_IN_SYNC
                    | VOTES_MISSING
                    | TOO_MANY_WAIT
            )
    )
}
