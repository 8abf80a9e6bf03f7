//! Finds out why a request failed or a write was lost.

pub(crate) mod faults;
pub(crate) mod labels;
pub(crate) mod losses;
pub(crate) mod steps;
pub(crate) mod texts;
pub(crate) mod unserved;

use netsplit_sim::ids::OpId;

/// The thing that the user asked about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    StaleRead(OpId),
    /// Acknowledged, and later discarded.
    LostWrite(OpId),
    /// Acknowledged, and replaced by a concurrent write.
    OverwrittenWrite(OpId),
    /// Refused, timed out or still waiting.
    Unserved(OpId),
    /// The name of the checker.
    Violation(&'static str),
}
