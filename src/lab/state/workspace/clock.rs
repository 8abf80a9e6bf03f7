//! The playback clock: whether the run is playing, its speed, and the size of a step.

use netsplit_scenario::session::Stride;

use crate::state::run::side::Side;
use crate::units::SPEEDS;

/// How many events a seek handles at once. The next frames do the rest.
pub(crate) const SEEK: u64 = 20_000;
/// The same for a run that was just opened.
pub(super) const FIRST_SEEK: u64 = 50_000;
/// The speed factor after a notable event.
const EASE: f64 = 0.1;
/// How long the slowdown lasts, in milliseconds of real time.
const EASE_MS: f64 = 1_500.0;
/// How long it then plays at full speed, even if more happens.
const REST_MS: f64 = 2_500.0;

#[derive(Clone, Copy, Debug, Default)]
pub struct Easing {
    pub on: bool,
    slow_until_ms: f64,
    rest_until_ms: f64,
}

impl Easing {
    pub fn toggle(&mut self) {
        *self = Self { on: !self.on, ..Self::default() };
    }

    pub(crate) fn ease(&self, speed: f64, clock_ms: f64) -> f64 {
        if self.on && clock_ms < self.slow_until_ms { speed * EASE } else { speed }
    }

    pub(crate) fn notice(&mut self, clock_ms: f64) {
        if self.on && clock_ms >= self.rest_until_ms {
            self.slow_until_ms = clock_ms + EASE_MS;
            self.rest_until_ms = clock_ms + EASE_MS + REST_MS;
        }
    }
}

#[derive(Clone, Debug)]
pub struct Clock {
    pub playing: bool,
    /// Whether the user wants the run to stay paused, even after a gesture. Pressing Play ends that.
    pub(crate) stays_paused: bool,
    /// An index of [`crate::units::SPEEDS`].
    pub speed: usize,
    /// The fraction of a virtual nanosecond left over from the last frame.
    pub(crate) remainder: f64,
    pub rebuilding: bool,
    /// Whether a playing run keeps its snapshot until [`crate::Lab::take_snapshot`]. Otherwise each frame takes one.
    pub paces_snapshots: bool,
    /// Milliseconds of real time since the page opened, summed over the frames.
    pub clock_ms: f64,
    pub stride: Stride,
    pub easing: Easing,
    /// The map whose message menu has paused the run. Closing that menu resumes it.
    pub(crate) paused_by: Option<Side>,
}

impl Clock {
    pub(crate) fn new(playing: bool) -> Self {
        Self {
            playing,
            stays_paused: !playing,
            speed: 10,
            remainder: 0.0,
            rebuilding: false,
            paces_snapshots: false,
            clock_ms: 0.0,
            stride: Stride::Event,
            easing: Easing::default(),
            paused_by: None,
        }
    }

    /// Whether the playhead stays where it is until the user does something.
    pub(crate) fn is_at_rest(&self) -> bool {
        !self.playing && !self.rebuilding
    }

    pub fn toggle_play(&mut self) {
        (self.playing, self.stays_paused, self.paused_by) = (!self.playing, self.playing, None);
    }

    /// Pauses for a single step. The user is studying this moment, so a gesture doesn't resume the run.
    pub(crate) fn pause_to_step(&mut self) {
        (self.playing, self.stays_paused) = (false, true);
    }

    pub fn pause(&mut self) {
        (self.playing, self.paused_by) = (false, None);
    }

    /// Sets the speed by its index in [`SPEEDS`].
    pub fn choose_speed(&mut self, speed: usize) {
        self.speed = speed.min(SPEEDS.len() - 1);
    }

    /// Sets the speed that is nearest to this one, in virtual seconds per second.
    pub(crate) fn play_at(&mut self, speed: f64) {
        self.speed = nearest_speed(speed);
    }
}

/// The index of the entry of [`SPEEDS`] that is nearest to a speed in virtual seconds per second.
pub(super) fn nearest_speed(speed: f64) -> usize {
    let wanted = speed * 1e9;
    let error = |index: &usize| (libm::log(SPEEDS[*index].0 as f64 / wanted).abs() * 1e6) as u64;
    (0..SPEEDS.len()).min_by_key(error).unwrap_or(0)
}
