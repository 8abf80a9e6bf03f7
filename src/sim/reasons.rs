//! Identifiers for why the kernel itself refuses a request or leaves its outcome unknown.
//!
//! They are part of the run hash, so never change one. Users see other wording, from `netsplit_protocols::wording`.

pub const BREAKER_OPEN: &str = "its circuit breaker is open";
pub const CLIENT_TIMEOUT: &str = "no answer within the timeout";
pub const SHARD_TIMEOUT: &str = "its shard did not answer in time";
pub const NODE_FULL: &str = "full: a node that would have to keep this key has no room for it";
pub const NO_MULTI_KEY: &str = "this cluster does not answer for several keys at once";

pub const ALL: [&str; 5] = [BREAKER_OPEN, CLIENT_TIMEOUT, SHARD_TIMEOUT, NODE_FULL, NO_MULTI_KEY];
