//! Consistency checkers: each takes a history and returns a verdict.
//!
//! A checker's input is the operations that the clients observed ([`Observations`]) and, for guarantees about
//! the replicas themselves, the replicas' state ([`Replicas`]). No checker knows about protocols, the network
//! or the UI. A verdict is never a guess. Either the guarantee holds, or it is violated and a
//! [`verdict::Witness`] names the operations involved, or the checker reports that it doesn't know and how
//! much work it spent.
//!
//! | module | content |
//! |---|---|
//! | [`history`] | the input: the clients' operations and the replicas' state |
//! | [`formats`] | reads and writes histories in other tools' formats |
//! | [`verdict`] | the output |
//! | [`linearizability`] | the checker for linearizability, and its search |
//! | [`models`] | the checkers for the weaker models, and which model implies which |
//! | [`milestones`] | the checkers for properties that clients can't see, such as agreement |
//! | `explain` | minimal witnesses and their wording; the sentences are in `texts` |
//! | [`recording`], [`live`] | check a history from a file, or a run while it grows |
//!
//! A new checker is a `const` of type [`Checker`] and a line in [`ALL`].

mod explain;
pub mod formats;
pub mod history;
pub mod linearizability;
pub mod live;
pub mod milestones;
pub mod models;
pub mod recording;
mod texts;
pub mod verdict;

pub use explain::witness_text::interval_text;
pub use history::observation::Observations;
pub use history::replicas::Replicas;
pub use live::Live;
pub use models::bounded_staleness::Bounds;
use models::{
    bounded_staleness, by_clock, causal, converges, no_lost_writes, pram, read_atomic, sequential,
    session_guarantees,
};
pub use verdict::{Doubt, Unknown, Verdict, VerdictKind, Witness};

#[derive(Clone, Copy, Debug)]
pub struct Input<'a> {
    pub observations: &'a Observations,
    /// The replicas' state at the end of the history, if it is known.
    pub replicas: Option<&'a Replicas>,
    /// How stale a read may be. Only the bounded staleness checker uses it.
    pub bounds: Bounds,
}

impl<'a> Input<'a> {
    /// An input with the default bounds and no replica state.
    pub fn of(observations: &'a Observations) -> Self {
        Self { observations, replicas: None, bounds: Bounds::default() }
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Checker {
    /// The name on the command line and in scenes, such as `read-your-writes-by-clock`.
    pub name: &'static str,
    pub title: &'static str,
    pub explanation: &'static str,
    /// Checks a whole history within a budget of steps. A step takes a fraction of a microsecond.
    pub check: fn(&Input<'_>, u64) -> Verdict,
}

/// The checkers that [`Live`] runs incrementally. [`Live::verdicts`] returns results in the same order, and
/// omits the last one until a query has written several keys. The lab links only these. The others need a
/// whole history, and their code is linked only where [`ALL`] is used.
pub static LIVE: &[Checker] = &[
    linearizability::CHECKER,
    by_clock::READ_YOUR_WRITES,
    by_clock::MONOTONIC_READS,
    no_lost_writes::OF_RUNS,
    converges::CHECKER,
    read_atomic::CHECKER,
];

/// Every checker, in the order of display. The first ones are those of [`LIVE`].
pub static ALL: &[Checker] = &[
    linearizability::CHECKER,
    by_clock::READ_YOUR_WRITES,
    by_clock::MONOTONIC_READS,
    no_lost_writes::CHECKER,
    converges::CHECKER,
    read_atomic::CHECKER,
    sequential::CHECKER,
    causal::CAUSAL_MEMORY,
    causal::CAUSAL_CONVERGENCE,
    causal::CAUSAL,
    pram::CHECKER,
    session_guarantees::READ_YOUR_WRITES,
    session_guarantees::MONOTONIC_READS,
    session_guarantees::MONOTONIC_WRITES,
    session_guarantees::WRITES_FOLLOW_READS,
    bounded_staleness::CHECKER,
];

/// A budget that is enough for the history of any ordinary run, and takes a few seconds at most.
pub const DEFAULT_BUDGET: u64 = 10_000_000;

/// Every checker that can have a result in a run: [`LIVE`], and those that apply only to some protocols.
pub fn of_runs() -> impl Iterator<Item = &'static Checker> + Clone {
    LIVE.iter().chain(milestones::CHECKERS)
}

/// Looks among [`of_runs`], so it doesn't link the other checkers.
pub fn find_live(name: &str) -> Option<&'static Checker> {
    of_runs().find(|checker| checker.name == name)
}

/// The display title of one of the checkers in [`of_runs`].
pub fn title(name: &str) -> Option<&'static str> {
    find_live(name).map(|checker| checker.title)
}

pub fn find(name: &str) -> Option<&'static Checker> {
    ALL.iter().find(|checker| checker.name == name)
}

#[cfg(test)]
mod testing;

#[cfg(test)]
mod tests;
