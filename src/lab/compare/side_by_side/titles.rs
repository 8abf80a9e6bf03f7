//! A short title for each run of a comparison, such as `A: Raft consensus`.

use netsplit_sim::ids::NodeId;

use super::differences::{Difference, differences};
use super::texts;
use crate::design::setup::headline::{replication, sharding};
use crate::state::run::Run;
use crate::state::workspace::Workspace;

/// Cached, because the page asks for them at every frame.
#[derive(Default)]
pub struct Titles {
    titles: [String; 2],
    /// Each run's edit revision and parameters when the titles were made.
    key: Option<[(u64, Vec<u64>); 2]>,
}

impl Titles {
    /// `None` without a comparison.
    pub(crate) fn get(&mut self, workspace: &Workspace) -> Option<[String; 2]> {
        let runs = workspace.runs.both()?;
        let mut titles = self.without_flaws(workspace, runs);
        for (title, run) in titles.iter_mut().zip(runs) {
            if let Some(flaw) = run.session.flaw() {
                *title = texts::with_flaw(&*title, flaw);
            }
        }
        Some(titles)
    }

    fn without_flaws(&mut self, workspace: &Workspace, runs: [&Run; 2]) -> [String; 2] {
        // In a presentation, runs that have their own titles use those.
        let [a, b] = runs.map(|run| &run.session.scenario().title);
        if workspace.page.hosting.slide.is_some() && a != b && !a.is_empty() && !b.is_empty() {
            return [format!("A: {a}"), format!("B: {b}")];
        }
        let key = Some(runs.map(|run| (run.session.changes().revision(), run.session.parameters(NodeId(0)))));
        if self.key != key {
            (self.titles, self.key) = (titles(runs), key);
        }
        self.titles.clone()
    }
}

/// The mode or the sharding scheme, in the words of the sentence. If the runs share both, it is the first setting that differs.
fn titles(runs: [&Run; 2]) -> [String; 2] {
    let (modes, schemes) = (runs.map(|run| replication::current(run).says), runs.map(sharding::scheme_name));
    // The caller adds the flaw.
    let has_same_flaw = runs[0].session.flaw() == runs[1].session.flaw();
    let [a, b] = match (modes[0] == modes[1], schemes[0] == schemes[1], differences(runs).first()) {
        (false, false, _) => [0, 1].map(|side| format!("{}, {}", modes[side], schemes[side])),
        (true, false, _) => schemes,
        (true, true, Some(Difference { what, a, b })) if has_same_flaw => {
            [a, b].map(|value| format!("{what} = {value}"))
        }
        _ => modes,
    };
    [format!("A: {a}"), format!("B: {b}")]
}
