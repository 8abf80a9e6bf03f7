//! Changes of a protocol's settings that the lab may offer while a key is watched. It offers one only after a replay has
//! shown the change to have its aim.

use super::PresetValue;

/// The effect that a replay has to show.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aim {
    FreshRead,
    KeptWrite,
    /// This and the next are experiments, for a run in which nothing went wrong.
    StaleRead,
    OverwrittenWrite,
}

#[derive(Debug)]
pub struct Alternative {
    pub aim: Aim,
    /// The text of its button.
    pub label: &'static str,
    /// The start of the sentence that states its price.
    pub phrase: &'static str,
    /// Values by parameter id.
    pub settings: &'static [(&'static str, PresetValue)],
}

pub(crate) const fn offer(
    aim: Aim,
    (label, phrase): (&'static str, &'static str),
    settings: &'static [(&'static str, PresetValue)],
) -> Alternative {
    Alternative { aim, label, phrase, settings }
}

pub(crate) const KEEP_BOTH: (&str, &str) = ("Keep both values", "With siblings");
pub(crate) const KEEP_LAST: (&str, &str) = ("Keep the last write", "With last write wins");
