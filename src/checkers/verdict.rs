//! The result of a check: the guarantee holds, is violated, or can't be decided.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use crate::history::observation::{Observation, Observations};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    Holds,
    Broken(Witness),
    Unknown(Unknown),
}

/// Evidence of a violation: the operations involved, and a sentence that explains it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The operations involved, in call order.
    pub operations: Vec<OpId>,
    /// The nodes involved, if the guarantee is about the replicas.
    pub nodes: Vec<NodeId>,
    /// The event at which the violation became certain, usually the return of the last operation. It is
    /// `None` if the guarantee is about the replicas' state.
    pub event: Option<u64>,
    /// The instant of that event, if the history has a clock.
    pub at: Option<Time>,
    pub sentence: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unknown {
    pub spent: u64,
    pub doubt: Doubt,
    /// A sentence that tells the user why the checker couldn't decide.
    pub reason: String,
}

/// The kind of reason for an unknown result, which tells a caller what could settle it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doubt {
    /// The search has used up its budget of steps.
    OutOfSteps,
    /// The history doesn't say when its operations started and ended.
    NoTimes,
    /// The result depends on the order of operations that have the same time.
    Ties,
    /// The input lacks something else that the check needs, or can be read in several ways.
    Input,
}

/// A [`Verdict`] without its evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum VerdictKind {
    Holds,
    Broken,
    Unknown,
}

impl VerdictKind {
    /// The name in files, on the command line and in the page's attributes.
    pub fn name(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Broken => "broken",
            Self::Unknown => "unknown",
        }
    }
}

impl Verdict {
    pub fn kind(&self) -> VerdictKind {
        match self {
            Self::Holds => VerdictKind::Holds,
            Self::Broken(_) => VerdictKind::Broken,
            Self::Unknown(_) => VerdictKind::Unknown,
        }
    }

    pub fn name(&self) -> &'static str {
        self.kind().name()
    }

    /// The witness's sentence, or the reason why the result is unknown. It is empty if the guarantee holds.
    pub fn sentence(&self) -> &str {
        match self {
            Self::Holds => "",
            Self::Broken(witness) => &witness.sentence,
            Self::Unknown(unknown) => &unknown.reason,
        }
    }

    /// An unknown result that took no steps, because the check doesn't apply to this input.
    pub fn unknown(reason: impl Into<String>) -> Self {
        Self::in_doubt(Doubt::Input, reason)
    }

    pub(crate) fn in_doubt(doubt: Doubt, reason: impl Into<String>) -> Self {
        Self::Unknown(Unknown { spent: 0, doubt, reason: reason.into() })
    }

    pub(crate) fn out_of_steps(spent: u64, reason: String) -> Self {
        Self::Unknown(Unknown { spent, doubt: Doubt::OutOfSteps, reason })
    }
}

impl Witness {
    /// A witness for a violation that became certain when `last` returned.
    pub(crate) fn new(
        observations: &Observations,
        last: Option<&Observation>,
        mut operations: Vec<OpId>,
        sentence: String,
    ) -> Self {
        operations.put_in_order();
        operations.dedup();
        let at = last.filter(|_| observations.clock).map(|last| last.returned_at);
        Self { operations, nodes: Vec::new(), event: last.and_then(|last| last.returned), at, sentence }
    }
}
