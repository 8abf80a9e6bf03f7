//! Decides how often to render: animations on every frame, panels a few times a second, and nothing while the page is idle.

/// The interval between panel renders while the run plays.
const PANELS_EVERY_MS: f64 = 200.0;
/// The interval between panel renders, as a multiple of the time that the last one took.
const PANELS_BACKOFF: f64 = 12.0;
/// The interval between pictures of a busy map while the run plays. Its messages still move on every frame.
const BUSY_MAPS_EVERY_MS: f64 = 60.0;
/// For this many frames after an action, even a busy map gets a new picture.
const ACTION_FRAMES: u32 = 2;
/// How long a drag has to pause before the metrics of a long run are recomputed.
const DRAG_PAUSE_MS: f64 = 250.0;

pub(crate) struct FrameRate {
    pub(crate) dirty: bool,
    /// Whether the lab needed more frames when the panels were rendered.
    is_provisional: bool,
    frames_since_action: u32,
    frame_ms: f64,
    busy_maps_ms: f64,
    panels_ms: f64,
    panels_every_ms: f64,
    render_began_ms: Option<f64>,
    held_until_ms: Option<f64>,
}

impl FrameRate {
    pub(crate) fn new(now_ms: f64) -> Self {
        Self {
            dirty: true,
            is_provisional: false,
            frames_since_action: 0,
            frame_ms: now_ms,
            busy_maps_ms: 0.0,
            panels_ms: 0.0,
            panels_every_ms: PANELS_EVERY_MS,
            render_began_ms: None,
            held_until_ms: None,
        }
    }

    /// Call it after an action. `idle_until` is the current time if the loop was idle, so that idle time isn't counted.
    pub(crate) fn wake(&mut self, idle_until: Option<f64>) {
        self.frames_since_action = 0;
        self.frame_ms = idle_until.unwrap_or(self.frame_ms);
    }

    /// Returns how long the last frame lasted, in milliseconds.
    pub(crate) fn frame(&mut self, at_ms: f64) -> f64 {
        self.frames_since_action = self.frames_since_action.saturating_add(1);
        (at_ms - std::mem::replace(&mut self.frame_ms, at_ms)).max(0.0)
    }

    pub(crate) fn is_held(&self) -> bool {
        self.held_until_ms.is_some()
    }

    /// Defers rendering the panels, so that the map can keep up with the slider.
    pub(crate) fn hold(&mut self, now_ms: f64) {
        self.held_until_ms = Some(now_ms + DRAG_PAUSE_MS);
    }

    /// Whether to render the panels in this frame. If they were rendered at all, they are rendered again in the lab's last frame,
    /// so the page never rests on an outdated result.
    pub(crate) fn should_render(&mut self, moves: bool, is_last: bool, at_ms: f64, now_ms: f64) -> bool {
        self.held_until_ms.take_if(|until| *until <= now_ms);
        let is_due = self.dirty
            || (is_last && self.is_provisional)
            || (moves && at_ms - self.panels_ms > self.panels_every_ms);
        let should_render = is_due && self.held_until_ms.is_none();
        if should_render {
            (self.panels_ms, self.render_began_ms, self.dirty) = (at_ms, Some(now_ms), false);
            self.is_provisional = !is_last;
        }
        should_render
    }

    /// Whether busy maps get a new picture in this frame. They always do just after an action.
    pub(crate) fn should_renew_busy_maps(&mut self, may_wait: bool, at_ms: f64) -> bool {
        let follows_action = self.frames_since_action <= ACTION_FRAMES || self.is_held();
        let is_due = !may_wait || follows_action || at_ms - self.busy_maps_ms >= BUSY_MAPS_EVERY_MS;
        if is_due {
            self.busy_maps_ms = at_ms;
        }
        is_due
    }

    /// Records that the panels have rendered. A long run's metrics take time to compute, so its panels render less often.
    pub(crate) fn drawn(&mut self, now_ms: f64) {
        if let Some(began) = self.render_began_ms.take() {
            self.panels_every_ms = ((now_ms - began) * PANELS_BACKOFF).clamp(PANELS_EVERY_MS, 1_500.0);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_busy_map_skips_frames_except_after_an_action_or_a_pause() {
        let (mut pace, action_ms, pause_ms) = (FrameRate::new(0.0), 160, 200);
        let renewed = (10..=pause_ms).step_by(10).filter(|at| {
            if *at == action_ms {
                pace.wake(None);
            }
            pace.frame(f64::from(*at));
            pace.should_renew_busy_maps(*at < pause_ms, f64::from(*at))
        });
        assert_eq!(renewed.collect::<Vec<i32>>(), [10, 20, 80, 140, action_ms, 170, pause_ms]);
    }

    #[test]
    fn panels_that_were_held_back_are_drawn_without_another_press() {
        let mut pace = FrameRate::new(0.0);
        pace.hold(0.0);
        let mut frames = (0..).map(|frame| f64::from(frame) * 10.0);
        let drawn = frames.find(|at| {
            assert!(pace.is_held(), "no frame would follow");
            pace.frame(*at);
            pace.should_render(false, true, *at, *at)
        });
        assert_eq!((drawn, pace.is_held()), (Some(DRAG_PAUSE_MS), false));
    }

    #[test]
    fn the_panels_are_rendered_once_more_in_the_last_frame_but_not_after_a_mere_hover() {
        let mut pace = FrameRate::new(0.0);
        let mut frames =
            || [false, false, true, true].map(|is_last| pace.should_render(false, is_last, 0.0, 0.0));
        assert_eq!(frames(), [true, false, true, false]);
        assert_eq!(frames(), [false; 4]);
    }
}
