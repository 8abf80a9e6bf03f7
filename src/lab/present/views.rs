//! Large views for a projector: the logs of all nodes, their election timers and votes, and which keys have moved.

use std::f64::consts::TAU;

use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Span;

use super::{Present, texts};
use crate::geometry::Point;
use crate::run::Run;
use crate::run::selection::Pointed;
use crate::run::side::Side;
use crate::sharding::Shards;
use crate::sharding::space::{points, turn};
use crate::views::replicas::log::{Logs, Page, State};
use crate::workspace::Workspace;
use crate::workspace::runs::Runs;

/// As many logs and entries as can be read from the back of a room.
const LOGS: usize = 7;
const ENTRIES: usize = 10;

/// The heading of a node's row.
pub struct Head {
    pub node: String,
    /// Empty without sites.
    pub site: String,
    pub role: &'static str,
    /// Such as `term 2`.
    pub term: Option<String>,
    pub side: Option<u8>,
}

pub struct Voter {
    pub head: Head,
    pub is_down: bool,
    pub leads: bool,
    /// The time left on its election timer, the same as a fraction of the longest timeout, and whether it still hears from the
    /// leader.
    pub timer: Option<(Span, f64, bool)>,
    pub voted_for: Option<(NodeId, String)>,
    /// The votes that it has received, and the number needed to win.
    pub votes: Option<(u32, u32)>,
}

pub struct Log {
    pub head: Head,
    /// `None` where it has no entry.
    pub cells: Vec<Option<Cell>>,
}

pub struct Cell {
    pub term: Option<u64>,
    /// As far as this node knows.
    pub is_committed: bool,
    pub is_doomed: bool,
}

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

fn head(run: &Run, node: &NodeFrame) -> Head {
    Head {
        node: run.names.node(node.id).to_owned(),
        site: run.site_of(node.id.into()).map_or("", |site| run.names.site(site)).to_owned(),
        role: if node.status == Status::Down { texts::CRASHED } else { node.replica.role },
        term: node.replica.term.map(|term| run.describe_term(term)),
        side: run.side_of(node.id.into()),
    }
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

    /// The index of the first entry that is shown, and the logs from there. The index is fixed, so that viewers can watch
    /// entries change.
    pub fn logs(&self, runs: &Runs, side: Side) -> (usize, Vec<Log>) {
        let (run, nodes) = (&runs[side], listed(&runs[side]));
        let logs = Logs::of(run, &nodes);
        let from = self.showing.committed[side as usize].saturating_sub(2) as usize;
        let listed = from + ENTRIES / runs.sides().len();
        let rows: Vec<_> = logs.rows(Page { from, listed, follows: false }).collect();
        let all = nodes.iter().zip(logs.each()).enumerate().map(|(place, (node, log))| {
            let cells = rows.iter().map(|(index, cells)| {
                cells[place].map(|(entry, state)| Cell {
                    term: entry.term,
                    is_committed: *index <= log.committed,
                    is_doomed: state == State::Doomed && !self.hides(),
                })
            });
            Log { head: head(run, node), cells: cells.collect() }
        });
        (from + 1, all.collect())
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

/// Empty if the protocol has no elections.
pub fn voters(run: &Run) -> Vec<Voter> {
    let voter = |node: &NodeFrame| {
        let (ballot, is_down) = (node.replica.ballot?, node.status == Status::Down);
        let timer = ballot.timer.filter(|_| !is_down).and_then(|(timer, longest)| {
            let due = run.session.cluster().timer_due_at(timer)?;
            // The timer of a paused node is overdue.
            let left = due.since(run.session.now().min(due));
            Some((left, (left.as_ms() / longest.as_ms()).min(1.0), ballot.hears_leader))
        });
        Some(Voter {
            head: head(run, node),
            is_down,
            leads: node.replica.leads && !is_down,
            timer,
            voted_for: ballot.voted_for.map(|node| (node, run.names.node(node).to_owned())),
            votes: ballot.votes,
        })
    };
    listed(run).into_iter().filter_map(voter).collect()
}
