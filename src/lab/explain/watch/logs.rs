//! The watched key's entries in each node's log.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::observe::stamp::Stamp;
use netsplit_sim::time::Time;

use crate::state::run::Run;
use crate::state::run::values::Values;
use crate::state::run::values::copies::KeyCopy;
use crate::state::run::values::history::Write;

/// The number of recent writes that are looked for.
const RECENT: usize = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Entry {
    pub(super) op: OpId,
    /// `None` once the entry is in a snapshot.
    pub(super) term: Option<u64>,
    /// As far as this node knows.
    pub(super) is_committed: bool,
}

struct Log {
    node: NodeId,
    entries: Vec<Entry>,
    stamp: Stamp,
    /// When the key last changed, and which of its recent writes the node had.
    inputs: (Time, Vec<bool>),
}

#[derive(Default)]
pub(super) struct Logs(Vec<Log>);

impl Logs {
    pub(super) fn of(&self, node: NodeId) -> &[Entry] {
        self.0.iter().find(|log| log.node == node).map_or(&[], |log| &log.entries)
    }

    /// Reading a log is slow, so that happens only if the key's part of it may have changed.
    pub(super) fn follow(&mut self, run: &Run, values: &Values) {
        let recent = &values.history.writes[values.history.writes.len().saturating_sub(RECENT)..];
        for copy in &values.copies {
            let (node, stamp) = (copy.node, run.frame.nodes[copy.node.index()].stamp);
            let inputs = (
                values.history.changed,
                recent.iter().map(|write| run.session.cluster().has_logged(node, write.op)).collect(),
            );
            let is_settled = |log: &Log| !run.is_exact && log.entries.iter().all(|entry| entry.is_committed);
            self.0.retain(|log| {
                log.node != node || log.inputs == inputs && (log.stamp.is(stamp) || is_settled(log))
            });
            if self.0.iter().all(|log| log.node != node) {
                self.0.push(Log { node, entries: read(run, copy, recent), stamp, inputs });
            }
        }
    }
}

fn read(run: &Run, copy: &KeyCopy, recent: &[Write]) -> Vec<Entry> {
    let Some(log) = run.session.inspect(copy.node).log else { return Vec::new() };
    let mut logged: Vec<Entry> = Vec::new();
    for entry in &log.entries {
        // A retried write can be in the log twice.
        let is_new = |op: &OpId| {
            recent.iter().any(|write| write.op == *op) && logged.iter().all(|known| known.op != *op)
        };
        logged.extend(entry.op.filter(is_new).map(|op| Entry {
            op,
            term: entry.term,
            is_committed: entry.index <= log.committed,
        }));
    }
    let is_down = run.frame.nodes[copy.node.index()].status == Status::Down;
    let is_in_snapshot = |op: &OpId| {
        logged.iter().all(|entry| entry.op != *op)
            && if is_down { copy.op == Some(*op) } else { run.session.cluster().has_logged(copy.node, *op) }
    };
    let compacted = recent.iter().map(|write| write.op).filter(is_in_snapshot);
    compacted.map(|op| Entry { op, term: None, is_committed: true }).chain(logged.iter().copied()).collect()
}
