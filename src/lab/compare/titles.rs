//! A short title for each run of a comparison, such as `A: Quorum, R = 1`.

use netsplit_experiments::replication_modes;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::About;

use super::differences::{Difference, differences};
use super::presets::{in_words, uses_modes};
use super::texts;
use crate::run::Run;
use crate::run::side::Side;
use crate::workspace::Workspace;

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
        if workspace.page.mode.is_presenting && a != b && !a.is_empty() && !b.is_empty() {
            return [format!("A: {a}"), format!("B: {b}")];
        }
        let key = Some(runs.map(|run| (run.session.edit_revision(), run.session.parameters(NodeId(0)))));
        if self.key != key {
            (self.titles, self.key) = (titles(runs), key);
        }
        self.titles.clone()
    }
}

/// The protocol, and the parameters that differ. If only the sharding or another setting differs, that is the title.
fn titles(runs: [&Run; 2]) -> [String; 2] {
    let differences = differences(runs);
    // The nearest real system of a mode, such as a standalone PostgreSQL server, has no shards.
    let is_sharded = runs.iter().any(|run| run.scheme().is_some());
    let [one, other] = runs.map(|run| {
        let (phrase, system) = replication_modes::words(&run.session);
        if is_sharded { phrase } else { system }
    });
    if uses_modes(runs[0]) && (one != other || differences.is_empty()) {
        return [format!("A: {one}"), format!("B: {other}")];
    }
    let [a, b] = runs.map(|Run { session, .. }| (session.about().clone(), session.parameters(NodeId(0))));
    let schemes = runs.map(|run| run.scheme().map_or(texts::NOT_SHARDED, |about| about.title));
    if (a.0.id, &a.1) == (b.0.id, &b.1) && schemes[0] != schemes[1] {
        return [format!("A: {}", schemes[0]), format!("B: {}", schemes[1])];
    }
    if let Some(Difference { what, a, b }) = differences.first().filter(|_| (a.0.id, &a.1) == (b.0.id, &b.1))
    {
        return [format!("A: {what} = {a}"), format!("B: {what} = {b}")];
    }
    let title = |side: Side, (about, values): &(About, Vec<u64>), others: &[u64]| {
        let mut text = format!("{}: {}", side.letter(), about.title);
        if a.0.id == b.0.id {
            let settings = about.parameters.iter().take_while(|one| !one.is_flaw()).zip(values).zip(others);
            for ((parameter, &value), _) in settings.filter(|((_, here), there)| here != there).take(2) {
                let name = parameter.symbol.unwrap_or(parameter.title);
                text.push_str(&format!(", {name} = {}", in_words(parameter, value)));
            }
        }
        text
    };
    [title(Side::A, &a, &b.1), title(Side::B, &b, &a.1)]
}
