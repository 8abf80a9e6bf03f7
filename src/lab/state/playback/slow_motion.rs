//! The one slow motion. An election, a repair and a watched request each ask for a speed, and Skip ends them all.

use super::{Limits, texts};
use crate::state::workspace::clock::Clock;
use crate::units::{self, SPEEDS};

#[derive(Clone, Copy)]
pub(crate) struct SlowMotion {
    ms_per_second: f64,
}

impl SlowMotion {
    /// The first request wins. It never plays faster than the speed that the user chose.
    pub(crate) fn of(clock: &Clock, requests: [Option<f64>; 2]) -> Option<Self> {
        let speed = requests.into_iter().flatten().next()?;
        Some(Self { ms_per_second: speed.min(SPEEDS[clock.speed].as_ms()) })
    }

    pub(crate) fn limit(self, limits: &mut Limits) {
        limits.most_speed = self.ms_per_second * 1e6;
    }

    /// Such as `20× slower`.
    pub(crate) fn label(self) -> Option<String> {
        (self.ms_per_second < 1_000.0).then(|| texts::slower(units::grouped(1_000.0 / self.ms_per_second)))
    }
}
