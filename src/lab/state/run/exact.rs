//! Makes a paused run look the same however its playhead got there.
//!
//! While a run plays, some of its derived data is kept for several frames, because computing it in each would be too slow.
//! That data depends on where the frames fell, so it is computed again when the playhead comes to rest.

use netsplit_scenario::metrics::lost_writes::LostWrites;
use netsplit_sim::time::Time;

use super::Run;

/// How much an update may keep from earlier frames.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Accuracy {
    /// Nothing, which is too slow for a run that is playing.
    Exact,
    /// The slow measurements.
    Fast,
    /// The account's snapshot too.
    BetweenSnapshots,
}

impl Run {
    /// Whether the session has moved since the last update.
    pub(crate) fn is_outdated(&self) -> bool {
        self.updated != Some(self.playhead())
    }

    /// The time and the number of events so far. Several events can share a time.
    pub(crate) fn playhead(&self) -> (Time, usize) {
        (self.session.now(), self.session.cluster().trace().len())
    }

    /// The lost and overwritten writes. The order of the session's own list depends on where the frames fell, so a paused run
    /// counts them again.
    pub(crate) fn lost_writes(&mut self) -> &LostWrites {
        if !self.is_exact {
            return self.session.lost_writes();
        }
        let losses = self.recounted_losses.get_or_insert_default();
        losses.update(self.session.cluster());
        losses
    }
}
