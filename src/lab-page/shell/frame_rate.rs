//! How often the page is drawn: at every frame what moves, a few times a second the panels, and nothing while nothing changes.

/// While the run plays, in milliseconds.
const PANELS_EVERY_MS: f64 = 200.0;
/// The panels rest this many times as long as they took.
const PANELS_REST: f64 = 12.0;
/// Frames go on for a moment after the last change, so that the crosses of lost messages are seen.
const SETTLE_FRAMES: u32 = 3;
/// How long a hand has to rest before the figures of a long run are summed up again.
const HAND_RESTS_MS: f64 = 250.0;

pub(crate) struct FrameRate {
    pub(crate) dirty: bool,
    settle: u32,
    frame_ms: f64,
    panels_ms: f64,
    panels_every_ms: f64,
    beaten_ms: Option<f64>,
    held_until_ms: Option<f64>,
}

impl FrameRate {
    pub(crate) fn new(now_ms: f64) -> Self {
        let (settle, panels_every_ms) = (SETTLE_FRAMES, PANELS_EVERY_MS);
        Self {
            dirty: true,
            settle,
            frame_ms: now_ms,
            panels_ms: 0.0,
            panels_every_ms,
            beaten_ms: None,
            held_until_ms: None,
        }
    }

    /// A few frames follow. `rested`: no frame was due, so no time has passed since.
    pub(crate) fn wake(&mut self, rested: Option<f64>) {
        self.settle = SETTLE_FRAMES;
        self.frame_ms = rested.unwrap_or(self.frame_ms);
    }

    /// Returns how long the last frame lasted, in milliseconds.
    pub(crate) fn frame(&mut self, at_ms: f64) -> f64 {
        self.settle = self.settle.saturating_sub(1);
        (at_ms - std::mem::replace(&mut self.frame_ms, at_ms)).max(0.0)
    }

    pub(crate) fn settles(&self) -> bool {
        self.settle > 0 || self.held_until_ms.is_some()
    }

    /// Lets the panels wait, so that the stage can follow the slider.
    pub(crate) fn hold(&mut self, now_ms: f64) {
        self.held_until_ms = Some(now_ms + HAND_RESTS_MS);
    }

    /// Whether the panels are due.
    pub(crate) fn beats(&mut self, moves: bool, at_ms: f64, now_ms: f64) -> bool {
        self.held_until_ms.take_if(|until| *until <= now_ms);
        let is_due = self.dirty || (moves && at_ms - self.panels_ms > self.panels_every_ms);
        let beats = is_due && self.held_until_ms.is_none();
        if beats {
            (self.panels_ms, self.beaten_ms, self.dirty) = (at_ms, Some(now_ms), false);
        }
        beats
    }

    /// Summing up a long run takes time, so its panels are drawn less often.
    pub(crate) fn drawn(&mut self, now_ms: f64) {
        if let Some(began) = self.beaten_ms.take() {
            self.panels_every_ms = ((now_ms - began) * PANELS_REST).clamp(PANELS_EVERY_MS, 1_500.0);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn panels_that_were_held_back_are_drawn_without_another_press() {
        let mut pace = FrameRate::new(0.0);
        pace.hold(0.0);
        let mut frames = (0..).map(|frame| f64::from(frame) * 10.0);
        let drawn = frames.find(|at| {
            assert!(pace.settles(), "no frame would follow");
            pace.frame(*at);
            pace.beats(false, *at, *at)
        });
        assert_eq!((drawn, pace.settles()), (Some(HAND_RESTS_MS), false));
    }
}
