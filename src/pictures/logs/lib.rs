//! The logs of all replicas side by side: where they diverge, and whose entries will be overwritten. The lab draws
//! their [`Table`] as HTML, and the space-time diagram draws it as SVG.

mod table;

use netsplit_scenario::PlayedRun;
use netsplit_sim::frame::{EntryView, LogView, NodeFrame, Status};
use netsplit_sim::ids::{NodeId, Version};

pub use table::{Entry, Row, Slot, Table};

/// How an entry compares with those of the other logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    /// No other log disagrees.
    Agrees,
    /// Another log disagrees, and it is undecided which entry will survive.
    Conflicts,
    /// It will be overwritten by the current leader's log.
    Doomed,
}

/// An entry and how it compares; `None` where the log has none.
pub type Cell<'a> = Option<(&'a EntryView, State)>;

/// A log, its first index in conflict, and its first doomed index.
type Known = (NodeId, LogView, u64, u64);

#[derive(Clone, Debug, Default)]
pub struct Logs {
    logs: Vec<Known>,
}

impl Logs {
    /// Empty if the protocol keeps no logs, or each shard has its own.
    pub fn of(run: &PlayedRun, nodes: &[&NodeFrame]) -> Self {
        Self::from_views(nodes, nodes.iter().map(|node| run.inspect(node.id).log).collect())
    }

    /// Like [`Self::of`], for nodes that have been inspected already.
    pub fn from_views(nodes: &[&NodeFrame], logs: Vec<Option<LogView>>) -> Self {
        if nodes.iter().any(|node| node.replica.sharding.is_some()) || logs.iter().all(Option::is_none) {
            return Self::default();
        }
        let ids = nodes.iter().map(|node| node.id);
        Self::new(ids.zip(logs.into_iter().map(Option::unwrap_or_default)).collect(), leader(nodes))
    }

    pub fn new(logs: Vec<(NodeId, LogView)>, leader: Option<NodeId>) -> Self {
        let leading = logs.iter().find(|(node, _)| Some(*node) == leader).map(|(_, log)| log);
        let doomed = |log| leading.and_then(|leading| first_overwritten(leading, log)).unwrap_or(u64::MAX);
        let doomed: Vec<u64> = logs.iter().map(|(_, log)| doomed(log)).collect();
        let mut conflicts = vec![u64::MAX; logs.len()];
        for (a, (_, one)) in logs.iter().enumerate() {
            for (b, (_, other)) in logs.iter().enumerate().take(a) {
                // Doomed entries conflict with nothing.
                if let Some(index) =
                    first_difference(one, other).filter(|index| *index < doomed[a].min(doomed[b]))
                {
                    conflicts[a] = conflicts[a].min(index);
                    conflicts[b] = conflicts[b].min(index);
                }
            }
        }
        let known = logs.into_iter().zip(conflicts.into_iter().zip(doomed));
        Self {
            logs: known.map(|((node, log), (conflicts, doomed))| (node, log, conflicts, doomed)).collect(),
        }
    }

    pub fn is_empty(&self) -> bool {
        self.logs.is_empty()
    }

    pub fn each(&self) -> impl Iterator<Item = &LogView> {
        self.logs.iter().map(|(_, log, ..)| log)
    }

    /// The first index at which two of them diverge.
    pub fn part(&self) -> Option<u64> {
        let parts = self.logs.iter().map(|(.., conflicts, doomed)| *conflicts.min(doomed));
        parts.min().filter(|index| *index != u64::MAX)
    }

    pub fn disputed(&self) -> (usize, usize) {
        let all = self.logs.iter().flat_map(|log| log.1.entries.iter().map(|entry| state(log, entry.index)));
        let count = |wanted| all.clone().filter(|state| *state == wanted).count();
        (count(State::Conflicts), count(State::Doomed))
    }

    /// Whether this node will lose a value of this version. The lower half of a version is the index of the entry that
    /// wrote it.
    pub fn is_doomed(&self, node: NodeId, version: Version) -> bool {
        self.logs.iter().any(|(of, _, _, doomed)| *of == node && u64::from(version.counter as u32) >= *doomed)
    }

    /// The last index of the longest log.
    pub fn end(&self) -> u64 {
        self.each().map(end).max().unwrap_or(0)
    }

    /// Each log's entry at an index.
    pub fn row(&self, index: u64) -> impl Iterator<Item = Cell<'_>> {
        (0..self.logs.len()).map(move |log| self.cell(log, index))
    }

    /// An entry of the log at this position in the list.
    fn cell(&self, log: usize, index: u64) -> Cell<'_> {
        let log = &self.logs[log];
        Some((at(&log.1, index)?, state(log, index)))
    }
}

fn end(log: &LogView) -> u64 {
    log.entries.last().map_or(log.compacted, |entry| entry.index)
}

fn state((_, _, conflicts, doomed): &Known, index: u64) -> State {
    match index {
        index if index >= *doomed => State::Doomed,
        index if index >= *conflicts => State::Conflicts,
        _ => State::Agrees,
    }
}

/// The leader of the newest known term, whose log the others will follow.
fn leader(nodes: &[&NodeFrame]) -> Option<NodeId> {
    let newest = nodes.iter().filter_map(|node| node.replica.term).max()?;
    let leads = |node: &&&NodeFrame| {
        node.replica.leads && node.replica.term == Some(newest) && node.status != Status::Down
    };
    nodes.iter().find(leads).map(|node| node.id)
}

fn at(log: &LogView, index: u64) -> Option<&EntryView> {
    let first = log.entries.first()?.index;
    log.entries.get(usize::try_from(index.checked_sub(first)?).ok()?)
}

fn first_difference(one: &LogView, other: &LogView) -> Option<u64> {
    let from = one.entries.first()?.index.max(other.entries.first()?.index);
    let tail = |log: &LogView| log.entries.partition_point(|entry| entry.index < from);
    let both = one.entries[tail(one)..].iter().zip(&other.entries[tail(other)..]);
    let mut differ = both.filter(|(a, b)| (a.term, a.op) != (b.term, b.op) || a.text != b.text);
    differ.next().map(|(entry, _)| entry.index)
}

/// The first index that the leader will overwrite. Snapshots may hide part of either log. In that case the evidence is an entry
/// of the leader with a newer term, or a log that is longer than the leader's.
fn first_overwritten(leading: &LogView, log: &LogView) -> Option<u64> {
    let (last, end) = (log.entries.last()?, leading.entries.last()?.index);
    let newer = |entry: &&EntryView| entry.term > last.term && entry.index <= last.index;
    let newer = leading.entries.iter().find(newer).map(|entry| entry.index);
    let beyond = (last.index > end).then_some(end + 1);
    [first_difference(leading, log), newer, beyond].into_iter().flatten().min()
}

#[cfg(test)]
mod tests {
    use netsplit_sim::ids::OpId;

    use super::*;

    fn log(first: u64, terms: &[u64]) -> LogView {
        let entries = (first..).zip(terms).map(|(index, term)| EntryView {
            index,
            term: Some(*term),
            op: Some(OpId((index * 10 + term) as u32)),
            text: format!("entry {index} of {term}"),
        });
        LogView { entries: entries.collect(), compacted: first - 1, ..LogView::default() }
    }

    fn logs(all: &[LogView], leader: Option<u16>) -> Logs {
        Logs::new((0..).map(NodeId).zip(all.iter().cloned()).collect(), leader.map(NodeId))
    }

    fn states(logs: &Logs) -> Vec<Vec<Option<State>>> {
        (1..=logs.end()).map(|index| logs.row(index).map(|cell| Some(cell?.1)).collect()).collect()
    }

    #[test]
    fn entries_that_the_leader_lacks_are_doomed_and_without_a_leader_they_conflict() {
        let all = [log(1, &[1, 2, 3]), log(1, &[1, 1, 1]), log(1, &[1, 2])];
        let (agrees, conflicts, doomed) = (Some(State::Agrees), Some(State::Conflicts), Some(State::Doomed));
        let led = logs(&all, Some(2));
        assert_eq!(states(&led), [[agrees; 3], [agrees, doomed, agrees], [doomed, doomed, None]]);
        assert_eq!((led.part(), led.disputed()), (Some(2), (0, 3)));
        let version = |counter| Version { counter, node: NodeId(0) };
        assert!(led.is_doomed(NodeId(1), version(2)) && !led.is_doomed(NodeId(0), version(2)));
        let unled = logs(&all, None);
        assert_eq!(states(&unled), [[agrees; 3], [conflicts; 3], [conflicts, conflicts, None]]);
        assert_eq!(unled.disputed(), (5, 0));
    }

    #[test]
    fn a_snapshot_does_not_hide_that_a_log_is_overruled() {
        let leading = log(1, &[1, 1, 2, 2]);
        let from = |log| logs(&[leading.clone(), log], Some(0)).part();
        assert_eq!(
            [from(log(4, &[1])), from(log(9, &[1; 3])), from(log(1, &[1, 1]))],
            [Some(3), Some(3), None]
        );
        assert_eq!(from(log(5, &[2])), Some(5), "the leader has not got it");
    }

    #[test]
    fn logs_that_start_at_different_indexes_are_compared_where_they_overlap() {
        let (long, mut other) = (log(1, &[1; 400]), log(41, &[1; 300]));
        assert_eq!(logs(&[long.clone(), other.clone()], Some(0)).part(), None);
        other.entries[159].term = Some(2);
        assert_eq!(logs(&[long, other], Some(0)).part(), Some(200));
    }
}
