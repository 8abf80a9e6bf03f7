//! Goes back in a guided scene, or returns to it after a reload, by restoring the runs and the progress of a step.

use super::Guided;
use super::player::{play, start_runs};
use crate::state::workspace::Workspace;
use crate::state::workspace::earlier_step::EarlierStep;

pub fn can_go_back(workspace: &Workspace) -> bool {
    !workspace.earlier_steps.is_empty()
}

impl Guided {
    /// Returns to the end of the previous step, or to the scene's start.
    pub fn previous_step(&self, workspace: &mut Workspace) {
        if let Some(step) = workspace.earlier_steps.pop() {
            self.restore(workspace, step);
        }
    }

    pub fn start_over(&self, workspace: &mut Workspace) {
        workspace.earlier_steps.truncate(1);
        self.previous_step(workspace);
    }

    fn restore(&self, workspace: &mut Workspace, EarlierStep { guide, runs, now }: EarlierStep) {
        workspace.scene.guide = guide;
        start_runs(workspace, runs);
        for &side in workspace.runs.sides() {
            workspace.seek(side, now);
        }
        self.apply_viewpoint(workspace);
        if let Some((scene, guide)) = self.current(workspace) {
            let (sentence, speed) = (guide.dialogue(scene).sentence(), guide.speed(scene));
            if guide.runs_until().is_some() {
                play(workspace, speed);
            }
            workspace.out.announce(sentence);
        }
    }

    /// The user's place as one word: the scene's edition, the earlier steps and the current one. Presses wouldn't be enough,
    /// because the user also acts on the map.
    pub fn place(&self, workspace: &Workspace) -> Option<String> {
        let (edition, current) = (self.current(workspace)?.0.edition, EarlierStep::of(workspace));
        let steps = workspace.earlier_steps.iter().chain([&current]).map(EarlierStep::write);
        Some(format!("{edition};{}", steps.collect::<Option<Vec<_>>>()?.join(";")))
    }

    /// It changes whenever the [place](Self::place) is worth storing again. Encoding that is too slow for every frame.
    pub fn place_version(&self, workspace: &Workspace) -> impl PartialEq + use<> {
        let guide = &workspace.scene.guide;
        let state = guide.runs_until().ok_or_else(|| guide.clone());
        (state, workspace.earlier_steps.len(), workspace.runs.edit_revision())
    }

    /// Continues at a stored [place](Self::place), unless that is damaged or from another edition. A finished scene starts again,
    /// except after a reload or the Back button (`is_revisit`).
    pub fn resume(&self, workspace: &mut Workspace, place: &str, is_revisit: bool) {
        let Some((scene, _)) = self.current(workspace) else { return };
        let Some(steps) = place.strip_prefix(&format!("{};", scene.edition)) else { return };
        let fits = |step: &EarlierStep| {
            step.guide.fits(scene) && step.runs.iter().all(|run| run.title == scene.title)
        };
        let steps = steps.split(';').map(|step| EarlierStep::read(step).filter(fits));
        let mut steps = steps.collect::<Option<Vec<_>>>().unwrap_or_default();
        if let Some(step) = steps.pop().filter(|step| is_revisit || !step.guide.dialogue(scene).is_over()) {
            workspace.earlier_steps = steps;
            self.restore(workspace, step);
        }
    }
}
