//! What a protocol guarantees, which depends only on its settings and the size of its group.

use netsplit_sim::history::CallKind;
use netsplit_sim::protocol::{Contract, Level, Promise, Settings};

/// A protocol's settings implement it, in its `contract.rs`.
pub trait Guarantees: Settings {
    /// `None` if the protocol has no consistency levels. Then a client may only use [`Level::Default`].
    const AT_LEVELS: Option<AtLevels<Self>> = None;

    /// It ignores the flaw, so that the checkers still look for violations of the usual guarantees.
    fn contract(&self, nodes: u16) -> Contract;

    /// The operations that the protocol supports. It refuses all others.
    fn calls(&self) -> Vec<CallKind>;

    /// Why the contract lacks a guarantee, as a sentence. It is shown when the guarantee is violated, and is only called for one
    /// that the contract lacks. `None` gives a generic sentence.
    fn why_not_guaranteed(&self, _nodes: u16, _promise: Promise) -> Option<&'static str> {
        None
    }

    /// Whether a write replaces the key's value. If it has another effect, such as keeping the maximum, the checks for
    /// registers don't apply.
    fn has_registers(&self) -> bool {
        true
    }
}

/// Takes the settings, the number of nodes, a read level and a write level. It changes the settings to those with which
/// every request behaves as at these levels, or returns a sentence that says why the protocol can't honour one of them.
/// [`Level::Default`] changes nothing. A run has the weakest contract of all pairs of levels that its clients use.
pub type AtLevels<S> = fn(&mut S, u16, Level, Level) -> Result<(), &'static str>;
