//! Maps each run number of the fault search to a kind of run.
//!
//! Assignments depend on these runs. To strengthen the search, add runs after the default ones, and give new
//! assignments a new edition of the tests.

use crate::{Exercise, late_messages};

/// Each kind counts its own runs from 0.
pub(crate) enum RunKind {
    Random(u32),
    LateMessages(u32),
}

impl Exercise {
    /// The first edition of the tests ends after this many runs, before those with late messages.
    pub fn first_edition_runs(&self) -> u32 {
        self.random_runs
    }

    pub(crate) fn late_message_runs(&self) -> u32 {
        if late_messages::applies(&self.search, &self.cluster) { self.random_runs / 2 } else { 0 }
    }

    /// A longer search repeats the default sequence with new runs.
    pub(crate) fn kind_of_run(&self, number: u32) -> RunKind {
        let (random, late) = (self.random_runs.max(1), self.late_message_runs());
        let (round, index) = (number / (random + late), number % (random + late));
        match index.checked_sub(random) {
            None => RunKind::Random(round * random + index),
            Some(index) => RunKind::LateMessages(round * late + index),
        }
    }
}
