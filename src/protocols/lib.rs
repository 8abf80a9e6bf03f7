//! The replication protocols, one module each. A protocol follows its paper, which its opening comment cites by section. It
//! knows nothing about the page, and describes itself as plain data.
//!
//! Every protocol's folder has the same files, where they apply. Any others have parts of its algorithm.
//!
//! | file | content |
//! |---|---|
//! | `mod` | its state, and its implementation of [`netsplit_sim::protocol::Protocol`] |
//! | `settings` | its settings, each with its name, range, default and help |
//! | `about` | its name, timers, notes, commands and refusals |
//! | `message`, `disk` | its messages, and the state that survives a crash |
//! | `contract` | its [guarantees], the faults that they survive, and why it lacks the other guarantees |
//! | `profile` | its menu entries, glossary and message costs, for the lab and the command line ([`profile`]) |
//! | `view`, `captions` | its state on the map and in the State panel, and its words in a space-time diagram |
//! | `portable` | how its data moves between shards ([`portable`]) |
//! | `flaws` | the rules that the setting `flaw` can remove ([`mod@flaws`]) |
//!
//! To add a protocol, write its module, and add its `mod` line and its line in `register!` below.
//! `docs/develop/extend.md` walks through an example.

pub mod atomic_register;
pub mod broadcast;
pub mod chain;
mod describe;
pub mod flaws;
pub mod gossip;
pub mod guarantees;
pub mod lock;
pub mod masking;
pub mod partitioning;
pub mod parts;
pub mod paxos;
pub mod portable;
pub mod prelude;
pub mod primary_backup;
pub mod profile;
pub mod quorum;
pub mod raft;
mod registry;
pub mod scripted;
pub mod sharded;
pub mod single_copy;
pub mod supervision;
mod texts;
pub mod two_phase_commit;

use netsplit_sim::observe::watch::Source;

pub use registry::{Build, Entry, find, on_demand};

registry::register! {
    SINGLE_COPY = single_copy::SingleCopy, shardable;
    PRIMARY_BACKUP = primary_backup::PrimaryBackup, shardable;
    QUORUM = quorum::Quorum, shardable;
    ATOMIC_REGISTER = atomic_register::AtomicRegister, shardable;
    GOSSIP = gossip::Gossip, shardable;
    RAFT = raft::Raft, shardable;
    // With shards, a client relies on the one node that it asks, and that node could lie.
    MASKING = masking::Masking, unshardable;
    // It divides the keys among the nodes by itself.
    TWO_PHASE_COMMIT = two_phase_commit::TwoPhaseCommit, unshardable;
    BROADCAST = broadcast::Broadcast, unshardable;
    PAXOS = paxos::Paxos, unshardable;
    CHAIN = chain::Chain, shardable;
    LOCK = lock::Lock, unshardable;
}

/// The source files as compiled, to show which lines ran.
pub static SOURCES: &[Source] = netsplit_watch_macro::sources!();
