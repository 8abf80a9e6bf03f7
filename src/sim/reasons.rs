//! Identifiers for why a request is refused or its outcome is unknown: the kernel's own, and those that clients react to.
//!
//! They are part of the run hash, so never change one. Users see other wording, from `netsplit_protocols::wording`.

use crate::history::Outcome;

pub const BREAKER_OPEN: &str = "its circuit breaker is open";
pub const CLIENT_TIMEOUT: &str = "no answer within the timeout";
pub const SHARD_TIMEOUT: &str = "its shard did not answer in time";
pub const NODE_FULL: &str = "full: a node that would have to keep this key has no room for it";
pub const NO_MULTI_KEY: &str = "this cluster does not answer for several keys at once";

/// The kernel's own reasons.
pub const ALL: [&str; 5] = [BREAKER_OPEN, CLIENT_TIMEOUT, SHARD_TIMEOUT, NODE_FULL, NO_MULTI_KEY];

// With these refusals, a protocol tells a client that another node might serve the request.
pub const NO_LEADER: &str = "no leader is known";
pub const FEWER_THAN_R: &str = "fewer than R replicas answered in time";
pub const NO_MAJORITY: &str = "no majority answered in time";
pub const NO_MAJORITY_AND_NOTHING_SENT: &str = "no majority answered in time, and nothing was sent";
pub const NO_LOCAL_REPLICA: &str = "no replica of this key is at the site of the node that was asked";
pub const TOO_FEW_IN_SYNC: &str = "not enough replicas";
pub const VOTES_MISSING: &str = "not every node voted in time";
pub const TOO_MANY_WAIT: &str = "too many requests wait for this shard";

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
