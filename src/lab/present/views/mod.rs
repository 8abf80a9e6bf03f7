//! Large views for a projector: the logs of all nodes, their election timers and votes, and which keys have moved. Each can
//! also be drawn for the moment of the question, so that a reveal shows before and after.

pub mod diagram;
#[cfg(test)]
pub(super) mod tests;

use std::f64::consts::TAU;

use netsplit_scenario::model::Bookmark;
use netsplit_sim::frame::NodeFrame;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::time::Time;

use super::list::Hidden;
use super::{Present, texts};
use crate::describe;
use crate::geometry::Point;
use crate::run::Run;
use crate::run::selection::Pointed;
use crate::run::side::Side;
use crate::setup::headline;
use crate::views::node_state::Overview;
use crate::views::node_state::log::Slot;
use crate::views::replicas::log::Logs;
use crate::workspace::Workspace;
use netsplit_shards::Shards;
use netsplit_shards::space::{points, turn};

/// As many logs and entries as can be read from the back of a room.
const LOGS: usize = 7;
const ENTRIES: u64 = 8;

/// Coordinates are between -1 and 1.
pub struct Keys {
    pub says: String,
    /// Each key's position, its owner, and whether the owner has changed since the start.
    pub keys: Vec<(Point, NodeId, bool)>,
    /// The positions of the nodes on a ring. Empty for other schemes, whose keys are drawn in rows.
    pub points: Vec<(Point, NodeId)>,
}

fn owners(run: &Run) -> Vec<NodeId> {
    let Some(Shards { map, .. }) = Shards::of(&run.frame, Pointed::default()) else { return Vec::new() };
    let owner = |shard: &u16| map.shards.get(usize::from(*shard))?.members.first().copied();
    map.owners.iter().map(|shard| owner(shard).unwrap_or(NodeId(0))).collect()
}

fn listed(run: &Run) -> Vec<&NodeFrame> {
    run.frame.nodes.iter().take(LOGS).collect()
}

impl Present {
    /// Remembers each run's commit index and key owners at the start of an entry, to show what changes.
    pub(super) fn record_start(&mut self, workspace: &mut Workspace) {
        for &side in workspace.runs.sides() {
            workspace.runs[side].session.resume(u64::MAX);
            workspace.refresh(side);
            let run = &workspace.runs[side];
            let logs = Logs::of(run, &listed(run));
            self.showing.committed[side as usize] = logs.each().map(|log| log.committed).min().unwrap_or(0);
            self.showing.owners[side as usize] = owners(run);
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
        let mut copy = Run::new(run.session.scenario().clone()).ok()?;
        copy.session.seek(self.showing.begins, u64::MAX);
        copy.update(Key(0));
        Some(copy)
    }

    /// The logs, if the protocol has any. The first index is fixed, so that viewers can watch entries change. `runs` is how
    /// many runs share the screen.
    pub fn logs(&self, run: &Run, side: Side, runs: usize) -> Overview {
        let nodes = listed(run);
        let first = self.showing.committed[side as usize].saturating_sub(2) + 1;
        let mut overview = Overview::of(run, &nodes);
        overview.add_logs(&Logs::of(run, &nodes), first..first + ENTRIES / runs as u64, !self.hides());
        // With a single key, its name would only crowd the entries.
        if run.session.scenario().keys == 1 {
            let prefix = format!("{} = ", describe::key(Key(0)));
            for slot in overview.rows.iter_mut().flat_map(|row| &mut row.log).flat_map(|log| &mut log.slots) {
                if let Slot::Entry(entry) = slot {
                    entry.text = entry.text.trim_start_matches(&prefix).to_owned();
                }
            }
        }
        overview
    }

    /// `None` if the data isn't sharded.
    pub fn keys(&self, run: &Run, side: Side) -> Option<Keys> {
        let map = Shards::of(&run.frame, Pointed::default())?.map;
        let (now, before) = (owners(run), &self.showing.owners[side as usize]);
        let on_ring = |share: f64| Point::new(libm::sin(TAU * share), -libm::cos(TAU * share));
        let columns = (libm::ceil(libm::sqrt(now.len() as f64)) as usize).max(2);
        let in_row = |place: usize| 2.0 * place as f64 / (columns - 1) as f64 - 1.0;
        let key = |(key, owner): (usize, &NodeId)| {
            let at = match map.picture.places.get(key).filter(|_| !map.picture.points.is_empty()) {
                // Keys are spread over three lanes, because hash values cluster.
                Some(place) => {
                    Point::default().towards(on_ring(turn(*place)), 0.86 - 0.14 * (key % 3) as f64)
                }
                None => Point::new(in_row(key % columns), in_row(key / columns)),
            };
            (at, *owner, before.get(key).is_some_and(|before| before != owner))
        };
        let keys: Vec<_> = now.iter().enumerate().map(key).collect();
        Some(Keys {
            says: texts::keys_moved(keys.iter().filter(|(.., has_moved)| *has_moved).count(), keys.len()),
            keys,
            points: points(map).into_iter().map(|(share, node, _)| (on_ring(share), node)).collect(),
        })
    }
}

/// The timers and votes, if the protocol has elections.
pub fn elections(run: &Run) -> Overview {
    Overview::of(run, &listed(run)).with_elections(run)
}
