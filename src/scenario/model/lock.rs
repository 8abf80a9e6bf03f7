//! Locks disable parts of the lab for whoever opens a run, to keep an exercise focused. They are not a security feature,
//! because the link contains the whole run.

use std::collections::BTreeSet;

/// A lock never changes the run. It only limits what the user can do on the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lock {
    /// Nodes and clients stay where they are.
    Move,
    /// The user can't inject faults, such as cuts, crashes or lost messages.
    Faults,
    /// The user can't change the clients' requests.
    Workload,
    /// Protocol, parameters, network and cluster stay as they are.
    Protocol,
    /// The user can't rewind or skip ahead.
    Time,
}

pub type Locks = BTreeSet<Lock>;

impl Lock {
    pub const ALL: [Self; 5] = [Self::Move, Self::Faults, Self::Workload, Self::Protocol, Self::Time];

    /// Its name in a scenario file.
    pub fn id(self) -> &'static str {
        match self {
            Self::Move => "move",
            Self::Faults => "faults",
            Self::Workload => "workload",
            Self::Protocol => "protocol",
            Self::Time => "time",
        }
    }

    pub fn find(id: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|lock| lock.id() == id)
    }
}
