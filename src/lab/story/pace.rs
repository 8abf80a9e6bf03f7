//! Decides how fast a replay plays: slowly enough to follow around each change and before the end, and fast in between.

use netsplit_sim::time::Time;

use super::telling::Told;
use crate::playback::Limits;
use crate::run::Run;
use crate::units::SPEEDS;
use crate::workspace::clock::Clock;

// These are in seconds of real time.
/// How long it takes to play the length of the meters' axis. At a lower speed, a change's effects would appear too late.
const AXIS_S: f64 = 10.0;
/// How long the effects of one change are shown, and those of all changes together.
const AFTER_CHANGE_S: f64 = 4.0;
const AFTER_ALL_CHANGES_S: f64 = 24.0;
/// How long it takes to skip a stretch without changes.
const SKIP_S: f64 = 1.0;

pub(super) struct Pace {
    /// In virtual nanoseconds per second.
    speed: f64,
    /// How long the effects of each change are shown, in seconds of real time.
    after_s: f64,
    /// The clock's speed at the start. If the user chooses another speed, it applies around the changes.
    clock_speed: usize,
}

impl Pace {
    pub(super) fn new(run: &Run, clock: &Clock, changes: usize) -> Self {
        let by_axis = run.axis_span.unwrap_or_default().0 as f64 / AXIS_S;
        Self {
            speed: by_axis.max(SPEEDS[clock.speed].0 as f64),
            after_s: AFTER_CHANGE_S.min(AFTER_ALL_CHANGES_S / changes as f64),
            clock_speed: clock.speed,
        }
    }

    fn after_ns(&self) -> u64 {
        (self.after_s * self.speed) as u64
    }

    /// Where playback slows down for something that happens at this time.
    fn before(&self, at: Time) -> Time {
        Time(at.0.saturating_sub(self.after_ns() / 3))
    }

    pub(super) fn start(&self, changes: &[Told]) -> Time {
        changes.first().map_or(Time::ZERO, |first| self.before(first.from))
    }

    pub(super) fn limits(&self, changes: &[Told], now: Time, until: Time, clock: &Clock) -> Limits {
        let (past, coming) = changes.split_at(changes.partition_point(|change| change.from <= now));
        let idle_from =
            past.last().map_or(Time::ZERO, |last| Time(last.to.0.saturating_add(self.after_ns())));
        let idle_to = self.before(coming.first().map_or(until, |next| next.from));
        let speed = if clock.speed == self.clock_speed { self.speed } else { 0.0 };
        if (idle_from..idle_to).contains(&now) {
            let skipping = idle_to.since(idle_from).0 as f64 / SKIP_S;
            Limits { least_speed: speed.max(skipping), most_speed: f64::MAX, until: idle_to }
        } else {
            Limits {
                least_speed: speed,
                most_speed: f64::MAX,
                until: coming.first().map_or(until, |next| next.from),
            }
        }
    }
}
