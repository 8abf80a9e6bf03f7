//! Limits a replay on the page, which doesn't respond meanwhile. This affects only the picture, and never a test's result.

use netsplit_scenario::Session;
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::Time;

/// Real time in milliseconds, from any origin.
pub type Clock = fn() -> f64;

/// An ordinary run takes a tenth of this.
const MAX_MS: f64 = 500.0;
/// The clock is read after this many events.
pub(super) const SLICE: u64 = 10;

pub(super) struct Budget {
    clock: Clock,
    events_left: u64,
    /// It is set after the first slice, which also pays for starting the engine.
    deadline_ms: Option<f64>,
    pub(super) is_spent: bool,
}

impl Budget {
    pub(super) fn new(clock: Clock, events: u64) -> Self {
        Self { clock, events_left: events, deadline_ms: None, is_spent: false }
    }

    /// Charges a slice, and returns whether another may follow.
    pub(super) fn charge(&mut self) -> bool {
        let now_ms = (self.clock)();
        self.events_left = self.events_left.saturating_sub(SLICE);
        self.is_spent |= self.events_left == 0 || now_ms > *self.deadline_ms.get_or_insert(now_ms + MAX_MS);
        !self.is_spent
    }

    pub(super) fn advance(&mut self, session: &mut Session, until: Time) {
        while !self.is_spent && session.advance(until, SLICE) == Progress::OutOfBudget {
            self.charge();
        }
    }
}
