//! A finding's evidence besides its steps: the faults that it needs, the lost writes, and two logs that diverge.

/// Steps are indices into the script.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) enum Necessity {
    /// The script has no fault before the anomaly.
    NoFault,
    /// The anomaly also happens in a replay without any faults.
    Anyway,
    /// These steps cause it without the other faults, and none of them can be left out.
    Each(Vec<usize>),
    /// These steps cause it without the other faults, and it still happens if any single fault is left out.
    Together(Vec<usize>),
    /// The run is too long to replay several times.
    #[default]
    Unknown,
}

impl Necessity {
    pub(crate) fn blamed(&self) -> &[usize] {
        match self {
            Self::Each(steps) | Self::Together(steps) => steps,
            Self::NoFault | Self::Anyway | Self::Unknown => &[],
        }
    }

    pub(crate) fn is_faultless(&self) -> bool {
        matches!(self, Self::NoFault | Self::Anyway)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LostWrites {
    /// Such as `18 writes will be lost`.
    pub title: String,
    pub count: usize,
    /// Each reason, latest first, with the writes that each client lost to it.
    pub list: Vec<(String, Vec<(String, String)>)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogDivergence {
    pub says: String,
    /// The log that will be overwritten, then the leader's, each with the name of its node.
    pub logs: [(String, Vec<Entry>); 2],
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub term: Option<u64>,
    /// A dash if it holds no value.
    pub value: String,
    pub is_doomed: bool,
}
