//! Goes back to a step, and plays an incident or a link again.

use netsplit_scenario::model::Lock;
use netsplit_sim::time::Time;

use super::pace::Pace;
use super::telling::{self, Told};
use super::{Story, texts};
use crate::page::effect::Effect;
use crate::playback::Limits;
use crate::run::side::Side;
use crate::workspace::Workspace;

pub(super) struct Replay {
    pace: Pace,
    changes: Vec<Told>,
    /// It pauses here.
    until: Time,
}

pub(super) fn can_go_back(workspace: &Workspace) -> bool {
    !workspace.runs.all().any(|run| run.is_locked(Lock::Time))
}

impl Story {
    /// Keeps the list as it is while the playhead is before its end. Returns that end.
    fn keep_list(&mut self, workspace: &Workspace) -> Time {
        let now = workspace.runs[Side::A].session.now();
        self.kept.get_or_insert_with(|| (now, self.steps.clone())).0
    }

    /// Pauses at the step with this index.
    pub fn go_to(&mut self, workspace: &mut Workspace, index: usize) {
        let Some(step) = self.steps().get(index).cloned().filter(|_| can_go_back(workspace)) else { return };
        let end = self.keep_list(workspace);
        self.replay = None;
        workspace.clock.pause();
        workspace.seek(Side::A, if step.event.is_some() { step.at } else { end });
        workspace.synchronize(Side::A);
        workspace.out.announce(crate::page::emphasis::plain(&step.text));
    }

    /// Plays from just before the incident, or before a link's first change, up to the playhead.
    pub(crate) fn replay(&mut self, workspace: &mut Workspace) {
        let Some(first) = self.steps().first().filter(|_| can_go_back(workspace)) else { return };
        let from = if self.link.is_some() { Time::ZERO } else { first.at };
        let until = self.keep_list(workspace);
        let mut changes = telling::changes(&workspace.runs, until);
        changes.retain(|change| change.from >= from);
        let pace = Pace::new(&workspace.runs[Side::A], &workspace.clock, changes.len());
        workspace.seek(Side::A, pace.start(&changes));
        workspace.synchronize(Side::A);
        workspace.clock.playing = true;
        workspace.out.announce(texts::REPLAYING);
        workspace.out.push(Effect::Show("stage"));
        self.replay = Some(Replay { pace, changes, until });
    }

    /// The slow motion that an election or a repair asks for.
    pub(crate) fn slow_request(&self, workspace: &Workspace) -> Option<f64> {
        let is_on =
            Self::applies(workspace) && !workspace.page.reduced_motion && !workspace.runs.is_comparing();
        is_on.then(|| self.slow_motion.speed(&workspace.runs[Side::A]))?
    }

    pub(crate) fn skip(&mut self, workspace: &mut Workspace) {
        self.slow_motion.skip();
        if let Some(replay) = &self.replay {
            workspace.seek(Side::A, replay.until);
        }
    }

    /// The speed of the next frame, and where it has to stop. `usual` applies outside a replay.
    pub(crate) fn limits(&self, workspace: &Workspace, usual: Limits) -> Limits {
        let run = &workspace.runs[Side::A];
        let of_replay =
            |one: &Replay| one.pace.limits(&one.changes, run.session.now(), one.until, &workspace.clock);
        let limits = self.replay.as_ref().map_or(usual, of_replay);
        Limits { until: limits.until.min(self.slow_motion.next_stop(run)), ..limits }
    }

    /// `real_ms` is the real time since the last call.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace, real_ms: f64) {
        if workspace.clock.rebuilding {
            return;
        }
        self.slow_motion.tick(if workspace.clock.playing { real_ms } else { 0.0 });
        let now = workspace.runs[Side::A].session.now();
        if self.replay.take_if(|replay| now >= replay.until).is_some_and(|replay| now == replay.until) {
            workspace.clock.pause();
            workspace.out.announce(texts::REPLAY_ENDED);
        }
    }
}
