//! Goes back in a guided scene, by restoring the runs and the progress from before a step.

use super::Guided;
use super::player::start_runs;
use crate::workspace::Workspace;
use crate::workspace::earlier_step::EarlierStep;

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
