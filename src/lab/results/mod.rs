//! The results of a run: the meters, the checks and the headline.

pub mod checks;
pub mod meters;
pub mod models;
pub mod replay;
pub mod reset;
pub mod status;
pub(crate) mod texts;

#[cfg(test)]
mod tests;

use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::panels::Panel;
use crate::state::workspace::{Event, Workspace};
use checks::Checks;
use meters::Meters;
use models::Models;
use replay::Replay;

#[derive(Default)]
pub struct Results {
    pub meters: Meters,
    pub checks: Checks,
    pub models: Models,
    pub replay: Replay,
}

impl Results {
    pub(crate) fn drop_stale(&mut self, workspace: &Workspace, event: &Event) {
        if let Some(side) = event.replaced() {
            self.meters.reset(side);
        }
        if let Some(side) = event.rewritten(&workspace.runs) {
            self.meters.invalidate(side);
        }
        match event {
            Event::Replaced => (self.checks, self.replay) = Default::default(),
            Event::KeptB => self.meters.keep_b(),
            _ => {}
        }
    }

    /// The consistency models are checked only while their panel is open.
    pub(crate) fn check_models(&mut self, workspace: &mut Workspace) {
        let Workspace { runs, clock, page, out, .. } = workspace;
        if page.is_open(Panel::MODELS) && page.has_map() && !clock.rebuilding {
            let task = self.models.next_task(&runs[runs.shown_side()].session);
            out.extend(task.map(|task| Effect::Work(JobQueue::Models, task)));
        }
    }
}
