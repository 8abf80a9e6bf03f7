//! Leaderless stores broken on purpose.

use netsplit_protocols::quorum::{self, Flaws, Leaderless};

use super::{Bug, bug};

/// The planted bugs that the swarm has to catch. [`ForgetsHintsEarly`] is not among them.
pub(super) fn bugs() -> Vec<Bug> {
    fn of<V: Flaws>(name: &'static str) -> Bug {
        bug::<Leaderless<V>>(name, quorum::contract, quorum::calls)
    }
    vec![
        of::<ConfirmsBeforeSync>("a replica confirms before the fsync"),
        of::<CountsItselfTwice>("a coordinator counts its own copy twice"),
        of::<ComparesCountersOnly>("siblings are told apart by the counter alone"),
        of::<CountsReplicasAbroad>("a local quorum counts replicas at other sites"),
    ]
}

/// A crash may take back what a replica has confirmed.
#[derive(Clone)]
pub struct ConfirmsBeforeSync;

impl Flaws for ConfirmsBeforeSync {
    const CONFIRMS_BEFORE_SYNC: bool = true;
}

/// A coordinator counts its own copy twice towards R and W.
#[derive(Clone)]
pub struct CountsItselfTwice;

impl Flaws for CountsItselfTwice {
    const COUNTS_ITSELF_TWICE: bool = true;
}

/// A local quorum takes enough replicas, but they may be anywhere.
#[derive(Clone)]
pub struct CountsReplicasAbroad;

impl Flaws for CountsReplicasAbroad {
    const COUNTS_REPLICAS_ABROAD: bool = true;
}

/// Siblings are dropped when another's counter is higher, whoever counted.
#[derive(Clone)]
pub struct ComparesCountersOnly;

impl Flaws for ComparesCountersOnly {
    const COMPARES_COUNTERS_ONLY: bool = true;
}

/// A stand-in forgets a hint when it has sent it, and not when the owner has it. No checker sees it: with
/// stand-ins nothing is promised that it could hold the store to. `tests/protocols/quorum` looks at the copies.
#[derive(Clone)]
pub struct ForgetsHintsEarly;

impl Flaws for ForgetsHintsEarly {
    const FORGETS_HINTS_EARLY: bool = true;
}
