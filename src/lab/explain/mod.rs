//! Why it happened. The watched key, the steps and the followed request are views, and [`work`] has the trait of all views.

pub mod finding;
pub mod follow;
pub mod following;
pub mod stepper;
pub mod story;
pub mod watch;
pub mod why;
pub mod work;

use netsplit_sim::time::Time;

use crate::map::MapState;
use crate::results::status::{self, Status};
use crate::state::page::effect::Effect;
use crate::state::playback::Limits;
use crate::state::playback::slow_motion::SlowMotion;
use crate::state::run::side::Side;
use crate::state::workspace::{Event, Workspace};
use story::Story;
use why::Why;
use work::Works;

#[derive(Default)]
pub struct Explain {
    pub why: Why,
    pub story: Story,
}

impl Explain {
    pub(crate) fn drop_stale(&mut self, workspace: &Workspace, event: &Event) {
        match event {
            _ if event.changes_subject() => self.story = Story::default(),
            Event::KeptB => self.story.invalidate(),
            Event::Acted(_) => self.story.on_gesture(),
            _ => {}
        }
        if let Some(side) = event.rewritten(&workspace.runs) {
            self.why.invalidate(side);
            self.story.invalidate();
        }
    }

    pub(crate) fn update_story(&mut self, workspace: &Workspace, works: &Works) {
        let top = works.of(workspace.top());
        let repair = top.and_then(|work| work.next_repair(&workspace.runs[Side::A]));
        self.story.update(
            workspace,
            &|run| top.map_or_else(Vec::new, |work| work.story_steps(run, Time::MAX)),
            repair,
        );
    }

    /// How far and how fast the run may play.
    pub(crate) fn limits(&self, workspace: &Workspace, works: &Works, usual: Limits) -> Limits {
        let mut limits = works.shown(workspace).fold(usual, |limits, work| work.limits(workspace, limits));
        limits.until = limits.until.min(self.story.next_stop(&workspace.runs[Side::A]));
        self.slow_motion(workspace, works).inspect(|slow| slow.limit(&mut limits));
        limits
    }

    /// An election keeps its pace while the user sends a request. Steps have a pace of their own.
    fn slow_motion(&self, workspace: &Workspace, works: &Works) -> Option<SlowMotion> {
        let of_view = works.of(workspace.top()).and_then(|work| work.slow_motion(workspace));
        SlowMotion::of(&workspace.clock, [self.story.slow_request(workspace), of_view])
            .filter(|_| !workspace.front().traits().has_steps)
    }

    /// Such as `20× slower`, while slow motion plays.
    pub(crate) fn slowdown(&self, workspace: &Workspace, works: &Works) -> Option<String> {
        self.slow_motion(workspace, works).filter(|_| workspace.clock.playing)?.label()
    }

    /// Ends the slow motion. Elections and repairs then play at full speed for the rest of the run.
    pub fn skip(&mut self, workspace: &mut Workspace) {
        if self.story.slow_request(workspace).is_some() {
            self.story.skip();
        }
        workspace.report(Event::Skipped);
        workspace.out.push(Effect::Show("status"));
    }

    /// The run's own status, which may be about the election that the story follows.
    pub(crate) fn status(&self, workspace: &mut Workspace, side: Side, map: &MapState) -> Option<Status> {
        let election =
            self.story.election_caption(&workspace.runs[side]).filter(|_| !workspace.runs.is_comparing());
        status::status(workspace, side, map, election)
    }
}
