//! A history in, a verdict out.
//!
//! Every checker judges by what the clients saw ([`Observations`]) and, where it is about the copies themselves,
//! by what the replicas hold ([`Replicas`]). None of them knows a protocol, a network or a page. A verdict is never a
//! guess: it holds, or it is broken and a [`verdict::Witness`] says by which operations, or the checker says plainly that it
//! does not know and how much work it spent.
//!
//! | module | content |
//! |---|---|
//! | [`history`] | the input: what the clients saw, and what the replicas hold |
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

pub use history::observation::Observations;
pub use history::replicas::Replicas;
pub use live::Live;
pub use models::bounded_staleness::Bounds;
use models::{by_clock, causal, pram, read_atomic, session_guarantees};
pub use verdict::{Unknown, Verdict, VerdictKind, Witness};
// Earlier paths, for programs outside this repository.
#[doc(hidden)]
pub use {
    formats::jsonl,
    history::{observation, replicas},
    linearizability as linearizable,
    models::{bounded_staleness, converges, no_lost_writes, sequential},
};

#[derive(Clone, Copy, Debug)]
pub struct Input<'a> {
    pub observations: &'a Observations,
    /// What the replicas hold at the end of it, if that is known.
    pub replicas: Option<&'a Replicas>,
    /// How stale a read may be, for the checker that is about that.
    pub bounds: Bounds,
}

impl<'a> Input<'a> {
    /// What the clients saw, with nothing known of the replicas and the usual bounds.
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
    /// Judges a whole history within a budget of steps; a step is a fraction of a microsecond.
    pub check: fn(&Input<'_>, u64) -> Verdict,
}

/// The checkers that [`Live`] follows while a run grows; [`Live::verdicts`] answers in the same order, and about the last one
/// only once something was written together. The page knows only these: the others judge a whole history, and their code
/// comes with [`ALL`].
pub static LIVE: &[Checker] = &[
    linearizability::CHECKER,
    by_clock::READ_YOUR_WRITES,
    by_clock::MONOTONIC_READS,
    no_lost_writes::CHECKER,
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

/// A budget that decides every history of an ordinary run, and takes a few seconds at the most.
pub const DEFAULT_BUDGET: u64 = 10_000_000;

/// Every checker that can have a result in a run: [`LIVE`], and those that apply only to some protocols.
pub fn of_runs() -> impl Iterator<Item = &'static Checker> + Clone {
    LIVE.iter().chain(milestones::CHECKERS)
}

/// Looks among [`of_runs`], so it doesn't link the other checkers.
pub fn find_live(name: &str) -> Option<&'static Checker> {
    of_runs().find(|checker| checker.name == name)
}

/// The page's name of one of [`of_runs`].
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
