//! What a checker answers.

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

/// The operations that break a promise, and the sentence that says how.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Witness {
    /// In the order of their calls.
    pub operations: Vec<OpId>,
    /// The nodes involved, where the promise is about the replicas.
    pub nodes: Vec<NodeId>,
    /// The event at which it became certain, usually the return of the last operation; `None` where
    /// the promise is about the replicas.
    pub event: Option<u64>,
    /// The instant of that event, if the history has a clock.
    pub at: Option<Time>,
    pub sentence: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unknown {
    pub spent: u64,
    /// Why it can't be told, for a person.
    pub reason: String,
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

    /// The sentence or the reason; nothing for a promise that holds.
    pub fn sentence(&self) -> &str {
        match self {
            Self::Holds => "",
            Self::Broken(witness) => &witness.sentence,
            Self::Unknown(unknown) => &unknown.reason,
        }
    }

    /// An answer that costs nothing: the question can't be asked of this input.
    pub(crate) fn unknown(reason: impl Into<String>) -> Self {
        Self::Unknown(Unknown { spent: 0, reason: reason.into() })
    }
}

impl Witness {
    /// What became certain when the last of these operations returned.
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
