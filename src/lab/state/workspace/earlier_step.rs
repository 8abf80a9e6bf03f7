//! A step of a guided scene that the user can go back to.

use netsplit_content::cluster::Guide;
use netsplit_scenario::Scenario;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_sim::time::Time;

use super::Workspace;
use crate::state::run::side::Side;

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

    /// The guide and a link for each run, separated by commas. `None` if a run is too long for a link.
    pub(crate) fn write(&self) -> Option<String> {
        let mut text = self.guide.write();
        for run in &self.runs {
            text.push(',');
            text += &link::encode(&SharedRun { scenario: run.clone(), until: self.now, hash: None }).ok()?;
        }
        Some(text)
    }

    pub(crate) fn read(text: &str) -> Option<Self> {
        let mut words = text.split(',');
        let guide = Guide::read(words.next()?)?;
        let runs: Vec<SharedRun> = words.map(|code| link::decode(code).ok()).collect::<Option<_>>()?;
        Some(Self {
            guide,
            now: runs.first()?.until,
            runs: runs.into_iter().map(|run| run.scenario).collect(),
        })
    }
}
