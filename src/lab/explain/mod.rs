//! Why it happened.

pub mod finding;
pub mod follow;
pub(crate) mod following;
pub mod stepper;
mod stepping;
pub mod story;
pub mod watch;
pub mod why;

use netsplit_sim::time::Time;

use crate::map::Map;
use crate::map::MapState;
use crate::map::picture::MapPicture;
use crate::results::status::{self, Status};
use crate::state::page::effect::Effect;
use crate::state::playback::Limits;
use crate::state::playback::slow_motion::SlowMotion;
use crate::state::run::side::Side;
use crate::state::workspace::{Event, Workspace};
use follow::Follow;
use stepper::Stepper;
pub(crate) use stepping::subject_of;
use story::Story;
use watch::Watch;
use why::Why;

#[derive(Default)]
pub struct Explain {
    pub why: Why,
    pub follow: Follow,
    pub watch: Watch,
    pub story: Story,
    pub stepper: Stepper,
}

impl Explain {
    pub(crate) fn drop_stale(&mut self, workspace: &Workspace, event: &Event) {
        let run = &workspace.runs[Side::A];
        if event.changes_subject() {
            self.story = Story::default();
            self.stepper.dismiss();
        }
        match event {
            Event::Replaced => {
                self.follow.dismiss();
                self.watch = Watch::default();
            }
            Event::KeptB => {
                self.story.invalidate();
                self.watch.invalidate(Side::A, run);
            }
            Event::Rewritten(_) => _ = self.stepper.dismiss(),
            Event::Navigated => self.follow.dismiss(),
            Event::Acted(_) => {
                self.watch.forget_future(run);
                self.story.on_gesture();
            }
            _ => {}
        }
        if let Some(side) = event.rewritten(&workspace.runs) {
            self.why.invalidate(side);
            self.story.invalidate();
            self.watch.invalidate(side, &workspace.runs[side]);
            self.follow.invalidate(run);
        }
    }

    pub(crate) fn update_story(&mut self, workspace: &Workspace) {
        let repair = self.watch.next_repair(&workspace.runs[Side::A]);
        self.story.update(workspace, &|run| self.watch.steps(run, Time::MAX), repair);
    }

    /// How far and how fast the run may play. The stepper's limits take the place of `usual`.
    pub(crate) fn limits(&self, workspace: &Workspace, usual: Limits) -> Limits {
        let mut limits = self.stepper.limits().unwrap_or(usual);
        limits.until = limits.until.min(self.story.next_stop(&workspace.runs[Side::A]));
        self.slow_motion(workspace).inspect(|slow| slow.limit(&mut limits));
        limits
    }

    /// An election keeps its pace while the user sends a request.
    fn slow_motion(&self, workspace: &Workspace) -> Option<SlowMotion> {
        let requests = [self.story.slow_request(workspace), self.watch.slow_request(workspace)];
        SlowMotion::of(&workspace.clock, requests).filter(|_| !self.stepper.is_open())
    }

    /// Such as `20× slower`, while slow motion plays.
    pub fn slowdown(&self, workspace: &Workspace) -> Option<String> {
        self.slow_motion(workspace).filter(|_| workspace.clock.playing)?.label()
    }

    /// Ends the slow motion. Elections and repairs then play at full speed for the rest of the run.
    pub fn skip(&mut self, workspace: &mut Workspace) {
        if self.story.slow_request(workspace).is_some() {
            self.story.skip();
        }
        self.watch.skip();
        workspace.out.push(Effect::Show("status"));
    }

    /// Draws the watched key and the story. A followed request takes their place.
    pub(crate) fn draw(&self, side: Side, map: Map<'_>, picture: &mut MapPicture) {
        if self.follow.is_open() {
            picture.dimmed = self.follow.bystanders().to_vec();
        } else {
            self.watch.draw(side, map, !map.workspace.page.reduced_motion, picture);
            self.story.draw(map, self.stepper.is_open(), picture);
        }
    }

    /// The watched key's caption, or else the run's own status.
    pub(crate) fn status(
        &self,
        workspace: &mut Workspace,
        side: Side,
        map: &MapState,
        has_table: bool,
    ) -> Option<Status> {
        let run = &workspace.runs[side];
        match self.watch.recovery_caption(side, run).or_else(|| watch::caption(run)) {
            Some(caption) if workspace.shows_results(side) => Some(status::after_losses(run, caption)),
            Some(caption) => Some(caption),
            None => {
                let election = self
                    .story
                    .election_caption(run)
                    .filter(|_| !workspace.runs.is_comparing() && !run.is_guided);
                status::status(workspace, side, map, has_table, election)
            }
        }
    }
}
