//! Goes back in a guided scene, by restoring the runs and the progress from before a step.

use netsplit_scenario::Scenario;
use netsplit_scenes::cluster::Guide;
use netsplit_sim::time::Time;

use super::Guided;
use super::player::start_runs;
use crate::run::side::Side;
use crate::workspace::Workspace;

/// The state of a scene just before the user moved on.
pub(crate) struct EarlierStep {
    pub(super) guide: Guide,
    runs: Vec<Scenario>,
    now: Time,
}

impl EarlierStep {
    pub(super) fn of(workspace: &Workspace) -> Self {
        let scenario = |side: &Side| workspace.runs[*side].session.scenario().clone();
        Self {
            guide: workspace.scene.guide.clone(),
            runs: workspace.runs.sides().iter().map(scenario).collect(),
            now: workspace.runs[Side::A].session.seek_target(),
        }
    }
}

pub fn can_go_back(workspace: &Workspace) -> bool {
    !workspace.earlier_steps.is_empty()
}

impl Guided {
    /// Returns to the end of the previous step, or to the scene's start.
    pub fn previous_step(&self, workspace: &mut Workspace) {
        let Some(EarlierStep { guide, runs, now }) = workspace.earlier_steps.pop() else { return };
        workspace.scene.guide = guide;
        start_runs(workspace, runs);
        for &side in workspace.runs.sides() {
            workspace.seek(side, now);
        }
        self.apply_viewpoint(workspace);
        if let Some((scene, guide)) = self.current(workspace) {
            let sentence = guide.dialogue(scene).sentence();
            workspace.out.announce(sentence);
        }
    }

    pub fn start_over(&self, workspace: &mut Workspace) {
        workspace.earlier_steps.truncate(1);
        self.previous_step(workspace);
    }
}
