//! The same few indexes of every node's log, so that entries that should be equal line up.

use std::ops::Range;

use netsplit_sim::frame::LogView;
use netsplit_sim::ids::{NodeId, OpId};

use crate::{Known, Logs, State, end};

/// How many common entries are shown before the first that differs.
const BEFORE: u64 = 2;

pub struct Table {
    pub indexes: Range<u64>,
    /// In the order of the logs.
    pub rows: Vec<Row>,
    /// See [`LogView::commit_rule`].
    pub commit_rule: &'static str,
    /// Whether the protocol reports which entries the backups have acknowledged.
    pub has_acknowledgements: bool,
}

pub struct Row {
    /// One for each index of the table.
    pub slots: Vec<Slot>,
    pub committed: u64,
    /// The index of its last entry.
    pub end: u64,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slot {
    Empty,
    InSnapshot,
    Entry(Entry),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    pub term: Option<u64>,
    pub op: Option<OpId>,
    pub text: String,
    /// As far as this node knows.
    pub is_committed: bool,
    /// The primary has this node's acknowledgement of it.
    pub is_acknowledged: bool,
    /// The current leader's log will overwrite it.
    pub is_doomed: bool,
}

impl Logs {
    /// The indexes after `from`. By default, the newest, or those where the logs diverge if that is earlier.
    pub fn window(&self, entries: usize, from: Option<usize>) -> Range<u64> {
        let entries = entries.max(1) as u64;
        let diverging = self.part().map(|index| index.saturating_sub(BEFORE.min(entries - 1)));
        let chosen = from.map(|from| (from as u64).saturating_add(1));
        let newest = self.newest(entries).start;
        let first = chosen.or(diverging).map_or(newest, |index| index.min(newest)).max(1);
        first..first + entries
    }

    /// The last indexes of the longest log.
    pub fn newest(&self, entries: u64) -> Range<u64> {
        let last = self.end().max(entries);
        last + 1 - entries..last + 1
    }

    /// `primary` is the node whose record of acknowledgements counts.
    pub fn table(&self, indexes: Range<u64>, primary: Option<NodeId>) -> Table {
        let primary: Option<&LogView> = self.logs.iter().find(|log| Some(log.0) == primary).map(|log| &log.1);
        let acknowledged = primary.map_or(&[][..], |log| &log.acknowledged);
        let row = |(place, (node, log, ..)): (usize, &Known)| {
            let acknowledged =
                acknowledged.iter().find(|(backup, _)| backup == node).map_or(0, |(_, to)| *to);
            let slot = |index| match self.cell(place, index) {
                Some((entry, state)) => Slot::Entry(Entry {
                    term: entry.term,
                    op: entry.op,
                    text: entry.text.clone(),
                    is_committed: index <= log.committed,
                    is_acknowledged: index <= acknowledged,
                    is_doomed: state == State::Doomed,
                }),
                None if index <= end(log) => Slot::InSnapshot,
                None => Slot::Empty,
            };
            Row { slots: indexes.clone().map(slot).collect(), committed: log.committed, end: end(log) }
        };
        Table {
            rows: self.logs.iter().enumerate().map(row).collect(),
            commit_rule: primary.or(self.each().next()).map_or("", |log| log.commit_rule),
            has_acknowledgements: !acknowledged.is_empty(),
            indexes,
        }
    }
}

impl Table {
    pub fn entries_mut(&mut self) -> impl Iterator<Item = &mut Entry> {
        let slots = self.rows.iter_mut().flat_map(|row| &mut row.slots);
        slots.filter_map(|slot| if let Slot::Entry(entry) = slot { Some(entry) } else { None })
    }
}
