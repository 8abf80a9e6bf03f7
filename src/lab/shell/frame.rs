//! One animation frame: time passes, and every feature that depends on time catches up.

use netsplit_sim::time::Time;

use super::Lab;
use crate::explain::work::Work;
use crate::state::page::effect::Effect;
use crate::state::playback::{self, Limits};
use crate::state::run::Run;
use crate::state::run::side::Side;

/// The most real time that one frame counts for. After the tab was hidden, the run continues instead of jumping ahead.
const LONGEST_FRAME_MS: f64 = 100.0;
/// Frames stop after this many in a row in which nothing happened. Features tick in a fixed order, so work that one leaves
/// for an earlier one shows only in the following frame.
const QUIET_FRAMES: u8 = 3;

/// Records what the latest frames did, so that no feature has to ask for a frame.
#[derive(Default)]
pub(super) struct Activity {
    /// The number of frames since the last action, motion or change.
    quiet_frames: u8,
    has_changed: bool,
}

impl Lab {
    /// `real_ms` have passed since the last frame. `has_time` returns whether this frame may do more work.
    pub fn tick(&mut self, real_ms: f64, has_time: &mut dyn FnMut() -> bool) -> Vec<Effect> {
        let (was_moving, look) = (self.is_moving(), self.look());
        let has_view_changed = self.tick_features(real_ms.clamp(0.0, LONGEST_FRAME_MS), has_time);
        self.workspace.record_undo_step();
        let effects = self.workspace.out.take_effects();
        let has_changed = has_view_changed || !effects.is_empty() || look != self.look();
        let quiet_frames =
            if was_moving || has_changed { 0 } else { self.activity.quiet_frames.saturating_add(1) };
        self.activity = Activity { quiet_frames, has_changed };
        effects
    }

    /// Whether the page has to run another frame, even without any input.
    pub fn needs_frame(&self) -> bool {
        self.is_moving() || self.activity.quiet_frames < QUIET_FRAMES
    }

    /// Whether the last frame changed something that the panels should show immediately.
    pub fn has_changed(&self) -> bool {
        self.activity.has_changed
    }

    /// Returns whether a view has changed.
    pub(super) fn tick_features(&mut self, real_ms: f64, has_time: &mut dyn FnMut() -> bool) -> bool {
        self.workspace.clock.clock_ms += real_ms;
        self.advance_playhead(real_ms, has_time);
        // A dragged node may add no step to the script until it is dropped.
        if self.maps[Side::A].is_dragging() {
            self.workspace.close_views_after_gesture();
        }
        self.deliver_events();
        let mut has_changed =
            self.workspace.views.explanation().is_some_and(|kind| self.tick_work(kind, real_ms, has_time));
        self.deliver_events();

        let workspace = &mut self.workspace;
        self.maps[Side::A].tick(workspace);
        self.results.replay.tick(workspace);
        self.explain.story.tick(workspace, real_ms);
        self.state.tick(workspace);
        if let Some(tools) = self.teaching_tools {
            (tools.tick)(self);
        }
        self.design.tick(&mut self.workspace, Side::A);
        self.deliver_events();
        has_changed |= self.tick_work(self.workspace.top(), real_ms, has_time);
        if let Some(tools) = self.teaching_tools {
            (tools.find_offer)(self);
        }
        self.play_preview(has_changed, real_ms, has_time);
        self.teach.guided.measure(&mut self.workspace);
        self.results.check_models(&mut self.workspace);
        self.inspect.tick(&mut self.workspace, has_time);
        if self.is_comparing() {
            self.maps[Side::B].tick(&mut self.workspace);
            self.design.tick(&mut self.workspace, Side::B);
            let workspace = &mut self.workspace;
            workspace.synchronize(Side::A);
            workspace.verify_pair();
        }
        self.deliver_events();
        has_changed
    }

    fn advance_playhead(&mut self, real_ms: f64, has_time: &mut dyn FnMut() -> bool) {
        if self.workspace.clock.rebuilding {
            playback::rebuild(&mut self.workspace, has_time);
        } else if self.workspace.clock.playing {
            let now = self.run(Side::A).session.now();
            let limits = self.explain.limits(&self.workspace, &self.works, self.results.replay.limits());
            let bookmark = self.teach.present.stop().map_or(Time::MAX, |stop| stop.at.max(now));
            let until = limits.until.min(self.teach.guided.play_limit(&self.workspace)).min(bookmark);

            playback::play(&mut self.workspace, real_ms, &Limits { until, ..limits }, has_time);
        }
    }

    /// Brings the cards and the panels up to the playhead: see [`Clock::paces_snapshots`](crate::state::workspace::clock::Clock::paces_snapshots).
    pub fn take_snapshot(&mut self) {
        if self.clock().playing {
            self.workspace.take_snapshot();
            self.deliver_events();
        }
    }

    /// It changes when the cards or the map show something that the panels don't have yet.
    pub fn news(&self) -> u64 {
        self.workspace.runs.all().map(|run| run.account.news).sum()
    }

    fn look(&self) -> impl PartialEq + use<> {
        let link = self.teach.share.card().map(|card| card.address.clone());
        let views = (
            self.workspace.top(),
            self.workspace.front(),
            self.workspace.shows_slider(),
            self.preview.is_some(),
        );
        (self.clock().playing, self.clock().rebuilding, self.compare.trade.look(), link, views)
    }

    /// Whether the user or the lab is in the middle of something that takes many frames.
    pub fn is_moving(&self) -> bool {
        self.is_animating() || self.is_holding()
    }

    /// Whether the lab is in the middle of something that takes many frames.
    pub(crate) fn is_animating(&self) -> bool {
        self.clock().playing
            || self.clock().rebuilding
            || self.preview.as_ref().is_some_and(|preview| preview.lab.is_animating())
            || self.compare.trade.is_preparing()
            || self.page().shows_all_modes() && self.compare.all_modes.is_preparing()
            || self.works.shown(&self.workspace).any(Work::is_busy)
            || self.inspect.is_catching_up(&self.workspace)
    }

    /// Whether a script is being replayed. That is slow, and there is little to draw until it has finished.
    pub fn is_replaying_script(&self) -> bool {
        self.workspace.clock.rebuilding && self.workspace.runs.all().any(Run::is_scripted)
    }

    /// Whether the user is in the middle of a gesture.
    pub fn is_holding(&self) -> bool {
        let is_held = |side: &Side| self.maps[*side].is_held() || self.design.sharding.drag(*side).is_some();
        self.teach.present.is_guarded() || self.workspace.runs.sides().iter().any(is_held)
    }
}
