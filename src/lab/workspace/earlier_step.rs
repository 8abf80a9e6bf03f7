//! A step of a guided scene that the user can go back to.

use netsplit_scenario::Scenario;
use netsplit_scenes::cluster::Guide;
use netsplit_sim::time::Time;

use super::Workspace;
use crate::run::side::Side;

/// The state of a scene just before the user moved on.
pub(crate) struct EarlierStep {
    pub(crate) guide: Guide,
    pub(crate) runs: Vec<Scenario>,
    pub(crate) now: Time,
}

impl EarlierStep {
    pub(crate) fn of(workspace: &Workspace) -> Self {
        let scenario = |side: &Side| workspace.runs[*side].session.scenario().clone();
        Self {
            guide: workspace.scene.guide.clone(),
            runs: workspace.runs.sides().iter().map(scenario).collect(),
            now: workspace.runs[Side::A].session.seek_target(),
        }
    }
}
