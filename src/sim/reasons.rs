//! Why a request is refused, or why its outcome is unknown.

use std::fmt;

/// The variants are the reasons that clients, checkers or meters react to. A protocol declares its other reasons with
/// [`refusals!`](crate::refusals!).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    BreakerOpen,
    ClientTimeout,
    ShardTimeout,
    ShardQueueFull,
    NodeFull,
    NoMultiKey,
    NoLeader,
    NoReadQuorum,
    NoWriteQuorum,
    NoReplicaResponded,
    NoMajority,
    NoMajorityAndNothingSent,
    NotConfirmed,
    NoLocalReplica,
    TooFewInSync,
    VotesMissing,
    /// Consensus chose another value. The request was served, even though it had no effect.
    AlreadyChosen,
    /// The second reference keeps an operation's record small.
    Own(&'static &'static str),
}

impl Reason {
    /// A clause that can follow “because”.
    pub fn text(self) -> &'static str {
        match self {
            Self::BreakerOpen => "the client’s circuit breaker is open",
            Self::ClientTimeout => "no response within the timeout",
            Self::ShardTimeout => "the key’s shard didn’t respond in time",
            Self::ShardQueueFull => "too many requests are queued for this shard",
            Self::NodeFull => "a node that must store this key is full",
            Self::NoMultiKey => "this cluster doesn’t support multi-key requests",
            Self::NoLeader => "the node doesn’t know of a leader",
            Self::NoReadQuorum => "too few replicas responded in time for a read quorum",
            Self::NoWriteQuorum => "too few replicas responded in time for a write quorum",
            Self::NoReplicaResponded => "none of the key’s replicas responded in time",
            Self::NoMajority => "a majority didn’t respond in time",
            Self::NoMajorityAndNothingSent => {
                "a majority didn’t respond in time, so the write was never sent"
            }
            Self::NotConfirmed => "a majority didn’t acknowledge the write in time",
            Self::NoLocalReplica => "the key has no replica at the coordinator’s site",
            Self::TooFewInSync => "too few replicas are in sync",
            Self::VotesMissing => "not every participant voted in time",
            Self::AlreadyChosen => "another value has already been chosen for this key",
            Self::Own(text) => text,
        }
    }

    /// Whether the client or the coordinator stopped waiting.
    pub fn is_timeout(self) -> bool {
        matches!(
            self,
            Self::ClientTimeout
                | Self::ShardTimeout
                | Self::NoReadQuorum
                | Self::NoWriteQuorum
                | Self::NoReplicaResponded
                | Self::NoMajority
                | Self::NoMajorityAndNothingSent
                | Self::NotConfirmed
                | Self::VotesMissing
        )
    }

    /// Whether a refusal tells the client that another node might serve the request.
    pub fn suggests_another_node(self) -> bool {
        matches!(
            self,
            Self::NoLeader
                | Self::NoReadQuorum
                | Self::NoMajority
                | Self::NoMajorityAndNothingSent
                | Self::NoLocalReplica
                | Self::TooFewInSync
                | Self::VotesMissing
                | Self::ShardQueueFull
        )
    }
}

impl fmt::Display for Reason {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(self.text())
    }
}

/// Declares an enum of a protocol's own reasons, each with its text.
///
/// ```
/// netsplit_sim::refusals! {
///     enum Refusal {
///         NoSets = "this store doesn’t support sets",
///     }
/// }
/// assert_eq!(Refusal::NoSets.reason().to_string(), "this store doesn’t support sets");
/// ```
#[macro_export]
macro_rules! refusals {
    ($(#[$meta:meta])* $visibility:vis enum $type:ident { $($variant:ident = $text:literal),+ $(,)? }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $visibility enum $type {
            $($variant),+
        }

        impl $type {
            $visibility const fn reason(self) -> $crate::reasons::Reason {
                $crate::reasons::Reason::Own(match self { $(Self::$variant => &$text),+ })
            }
        }
    };
}
