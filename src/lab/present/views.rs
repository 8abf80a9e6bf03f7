//! Large views for a projector: the logs of all nodes, their election timers and votes, and which keys have moved.

use std::f64::consts::TAU;

use netsplit_sim::frame::NodeFrame;
use netsplit_sim::ids::NodeId;

use super::{Present, texts};
use crate::geometry::Point;
use crate::run::Run;
use crate::run::selection::Pointed;
use crate::run::side::Side;
use crate::sharding::Shards;
use crate::sharding::space::{points, turn};
use crate::views::node_state::Overview;
use crate::views::replicas::log::Logs;
use crate::workspace::Workspace;
use crate::workspace::runs::Runs;

/// As many logs and entries as can be read from the back of a room.
const LOGS: usize = 7;
const ENTRIES: u64 = 10;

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

    /// The logs, if the protocol has any. The first index is fixed, so that viewers can watch entries change.
    pub fn logs(&self, runs: &Runs, side: Side) -> Overview {
        let (run, nodes) = (&runs[side], listed(&runs[side]));
        let first = self.showing.committed[side as usize].saturating_sub(2) + 1;
        let mut overview = Overview::of(run, &nodes);
        overview.add_logs(
            &Logs::of(run, &nodes),
            first..first + ENTRIES / runs.sides().len() as u64,
            !self.hides(),
        );
        overview
    }

    /// `None` if the data isn't sharded.
    pub fn keys(&self, runs: &Runs, side: Side) -> Option<Keys> {
        let map = Shards::of(&runs[side].frame, Pointed::default())?.map;
        let (now, before) = (owners(&runs[side]), &self.showing.owners[side as usize]);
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
