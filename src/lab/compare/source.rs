//! Tells when the designs that were taken from a run are out of date.

use crate::state::run::Run;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Source {
    pub(super) revision: u64,
    /// The script's steps up to the playhead.
    pub(super) steps: usize,
}

impl Source {
    pub(super) fn of(run: &Run) -> Self {
        let (script, at) = (&run.session.scenario().script, run.session.seek_target());
        Self {
            revision: run.session.changes().revision(),
            steps: script.partition_point(|step| step.at <= at),
        }
    }
}
