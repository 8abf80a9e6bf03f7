//! Protocols with planted bugs of the kind that real implementations have. The swarm must catch every one, which shows that
//! it can tell them from the correct protocols.
//!
//! Two flaws wrap any protocol; the others are switched on inside a protocol, one file for each.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::CallKind;
use netsplit_sim::protocol::{Contract, Protocol};

use crate::trials::Subject;

pub mod abd;

mod gossip;

mod masking;

mod primary_backup;

pub mod quorum;

pub mod raft;

mod sharded;

mod single;

mod two_phase_commit;

mod wrapped;

/// A planted bug.
pub struct Bug {
    /// What is wrong, in words.
    pub name: &'static str,
    /// The protocol with it, and the contract that it breaks.
    pub subject: Subject,
}

fn bug<P: Protocol>(
    name: &'static str,
    contract: fn(&[u64], u16) -> Contract,
    calls: fn(&[u64]) -> Vec<CallKind>,
) -> Bug {
    let build = Cluster::new::<P>;
    Bug { name, subject: Subject { about: P::about, build, contract, calls, split: None, by_hand: false } }
}

/// Every planted bug in how shards change hands.
#[must_use]
pub fn of_shards() -> Vec<Bug> {
    sharded::bugs()
}

/// Every planted bug in a replication protocol.
#[must_use]
pub fn all() -> Vec<Bug> {
    let of_each = [
        wrapped::bugs(),
        single::bugs(),
        primary_backup::bugs(),
        quorum::bugs(),
        abd::bugs(),
        gossip::bugs(),
        raft::bugs(),
        masking::bugs(),
        two_phase_commit::bugs(),
    ];
    of_each.into_iter().flatten().collect()
}
