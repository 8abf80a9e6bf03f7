//! Large views for a projector: the logs of all nodes, their election timers and votes, and which keys have moved. The first
//! two can also be drawn for the moment of the question, so that a reveal shows before and after.

pub mod diagram;
#[cfg(test)]
pub(super) mod tests;

use netsplit_logs::Logs;
use netsplit_scenario::model::Bookmark;
use netsplit_sim::frame::NodeFrame;
use netsplit_sim::ids::Key;
use netsplit_sim::time::Time;

use super::Present;
use super::list::Hidden;
use crate::describe;
use crate::design::setup::headline;
use crate::inspect::views::node_state::Overview;
use crate::state::run::Run;
use crate::state::run::selection::Pointed;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use netsplit_shards::Shards;
use netsplit_shards::health::Health;
use netsplit_shards::moves::{self, NodeKeys};
use netsplit_shards::ring::{Focus, Ring, Source, short_name};

/// As many logs and entries as can be read from the back of a room.
const LOGS: usize = 7;
const ENTRIES: u64 = 8;

/// The width and height of the ring, alone and in a comparison. It is scaled up from there, so that the back row can read it.
const RINGS: [(f64, f64); 2] = [(520.0, 345.0), (320.0, 320.0)];

pub struct Keys {
    /// Such as “6 of 24 keys moved to n4”. Empty until something moves.
    pub says: String,
    /// `None` if the scheme has no ring.
    pub ring: Option<Ring>,
    /// The short name and the keys of each node, without those on standby.
    pub nodes: Vec<(String, NodeKeys)>,
}

fn listed(run: &Run) -> Vec<&NodeFrame> {
    run.frame.nodes.iter().take(LOGS).collect()
}

impl Present {
    /// Remembers each run's commit index at the start of an entry, to show what changes.
    pub(super) fn record_start(&mut self, workspace: &mut Workspace) {
        for &side in workspace.runs.sides() {
            workspace.runs[side].resume(u64::MAX);
            workspace.refresh(side);
            let run = &workspace.runs[side];
            let logs = Logs::of(&run.session, &listed(run));
            self.showing.committed[side as usize] = logs.each().map(|log| log.committed).min().unwrap_or(0);
        }
        workspace.verify_link();
    }

    /// The moment of the question.
    pub fn asked_at(&self) -> Time {
        self.showing.begins
    }

    /// The last bookmark up to the question. Its caption sets the scene, and the diagram begins at its time.
    pub fn opening(&self) -> Option<&Bookmark> {
        self.showing.planned.as_ref()?.bookmarks.iter().rfind(|mark| mark.at <= self.showing.begins)
    }

    /// The lab's headline, for a slide without an opening caption: a question often depends on the protocol. `None` in a
    /// comparison, whose runs have their own titles, and if the slide hides its run.
    pub fn headline(&self, workspace: &Workspace) -> Option<String> {
        (self.opening().is_none() && !workspace.runs.is_comparing() && self.hidden() != Hidden::Run)
            .then(|| headline::sentence(&workspace.runs[Side::A], &workspace.page))
    }

    /// A copy of a run at the moment of the question. It replays the run, so keep the result.
    pub fn run_at_question(&self, run: &Run) -> Option<Run> {
        run.copy_at(self.showing.begins)
    }

    /// The logs, if the protocol has any. The first index is fixed, so that viewers can watch entries change. `runs` is how
    /// many runs share the screen.
    pub fn logs(&self, run: &Run, side: Side, runs: usize) -> Overview {
        let nodes = listed(run);
        let first = self.showing.committed[side as usize].saturating_sub(2) + 1;
        let mut overview = Overview::of(run, &nodes);
        overview.add_logs(&Logs::of(&run.session, &nodes), first..first + ENTRIES / runs as u64);
        let prefix = format!("{} = ", describe::key(Key(0)));
        for entry in overview.log.iter_mut().flat_map(|log| log.entries_mut()) {
            entry.is_doomed &= !self.hides();
            // With a single key, its name would only crowd the entries.
            if run.session.scenario().keys == 1 {
                entry.text = entry.text.trim_start_matches(&prefix).to_owned();
            }
        }
        overview
    }

    /// `None` if the data isn't sharded. It shows only a change that follows the question.
    pub fn keys(&self, run: &Run, is_comparing: bool) -> Option<Keys> {
        let shards = Shards::of(&run.frame, Pointed::default())?;
        let began = run.moves.change.as_ref().and_then(|change| change.at);
        let is_hidden = self.hides() || began.is_some_and(|at| at < self.showing.begins);
        let moves = &if is_hidden { run.moves.without_change() } else { run.moves.clone() };
        let health = if self.hides() { &Health::default() } else { &run.shard_health };
        let names = &run.map_names();
        let source = Source { shards: &shards, moves, health, names, focus: Focus::default() };
        let (width, height) = RINGS[usize::from(is_comparing)];
        let node = |node: &NodeFrame| {
            let keys = moves.node(node.id);
            let is_shown = moves.members.contains(&node.id) || keys.has_changed();
            is_shown.then(|| (short_name(names.node(node.id)), keys))
        };
        Some(Keys {
            says: moves::headline(moves, names).unwrap_or_default().title,
            ring: Ring::new(source, width, height),
            nodes: run.frame.nodes.iter().filter_map(node).collect(),
        })
    }
}

/// The timers and votes, if the protocol has elections.
pub fn elections(run: &Run) -> Overview {
    Overview::of(run, &listed(run)).with_elections(run)
}
