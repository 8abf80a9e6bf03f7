//! Maps each run number of the fault search to a kind of run.
//!
//! Assignments depend on these runs. To strengthen the search, add runs after the default ones, and give new
//! assignments a new edition of the tests.

use crate::Exercise;
use crate::late_messages::{self, returning_shard};

/// Each kind counts its own runs from 0.
pub(crate) enum RunKind {
    Random(u32),
    LateMessages(u32),
    ReturningShard(u32),
}

impl Exercise {
    /// The first edition of the tests ends after this many runs, before those with late messages.
    pub fn first_edition_runs(&self) -> u32 {
        self.random_runs
    }

    /// The second edition ends after this many runs, before those in which a shard returns and leaves again.
    pub fn second_edition_runs(&self) -> u32 {
        self.random_runs + self.late_message_runs()
    }

    pub(crate) fn returning_shard_runs(&self) -> u32 {
        if returning_shard::applies(&self.search, &self.cluster) { self.random_runs / 4 } else { 0 }
    }

    fn late_message_runs(&self) -> u32 {
        if late_messages::applies(&self.search, &self.cluster) { self.random_runs / 2 } else { 0 }
    }

    /// A longer search repeats the default sequence with new runs.
    pub(crate) fn kind_of_run(&self, number: u32) -> RunKind {
        let (random, late) = (self.random_runs.max(1), self.late_message_runs());
        let returning = self.returning_shard_runs();
        let all = random + late + returning;
        let (round, index) = (number / all, number % all);
        match index.checked_sub(random) {
            None => RunKind::Random(round * random + index),
            Some(index) if index < late => RunKind::LateMessages(round * late + index),
            Some(index) => RunKind::ReturningShard(round * returning + index - late),
        }
    }
}
