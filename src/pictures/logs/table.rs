//! The logs in an [`Overview`]: the same few indexes of every node's log, so that entries that should be equal line up.

use std::ops::Range;

use super::Overview;
use crate::inspect::views::replicas::log::{Logs, State, end};

/// How many common entries are shown before the first that differs.
const BEFORE: u64 = 2;

pub struct LogWindow {
    pub indexes: Range<u64>,
    /// See [`netsplit_sim::frame::LogView::commit_rule`].
    pub commit_rule: &'static str,
    /// Whether the protocol reports which entries the backups have acknowledged.
    pub has_acknowledgements: bool,
}

pub struct LogRow {
    /// One for each index of the window.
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
    pub text: String,
    /// As far as this node knows.
    pub is_committed: bool,
    /// The primary has this node's acknowledgement of it.
    pub is_acknowledged: bool,
    /// The current leader's log will overwrite it.
    pub is_doomed: bool,
}

/// The indexes after `from`. By default, the newest, or those where the logs diverge if that is earlier.
pub(super) fn window(logs: &Logs, entries: usize, from: Option<usize>) -> Range<u64> {
    let entries = entries.max(1) as u64;
    let newest = (logs.end() + 1).saturating_sub(entries);
    let diverging = logs.part().map(|index| index.saturating_sub(BEFORE.min(entries - 1)));
    let chosen = from.map(|from| (from as u64).saturating_add(1));
    let first = chosen.or(diverging).map_or(newest, |index| index.min(newest)).max(1);
    first..first + entries
}

impl Overview {
    /// `logs` are those of the rows, in the same order.
    pub(crate) fn add_logs(&mut self, logs: &Logs, indexes: Range<u64>, marks_doomed: bool) {
        // With two primaries, only the newer one's knowledge counts.
        let primaries = self.rows.iter().zip(logs.each()).filter(|(row, _)| row.leads);
        let primary = primaries.max_by_key(|(row, _)| row.term).map(|(_, log)| log);
        let acknowledged = primary.map_or(&[][..], |log| &log.acknowledged);
        for (place, (row, log)) in self.rows.iter_mut().zip(logs.each()).enumerate() {
            let acknowledged = acknowledged.iter().find(|(node, _)| *node == row.id).map_or(0, |(_, to)| *to);
            let slot = |index| match logs.cell(place, index) {
                Some((entry, state)) => Slot::Entry(Entry {
                    term: entry.term,
                    text: entry.text.clone(),
                    is_committed: index <= log.committed,
                    is_acknowledged: index <= acknowledged,
                    is_doomed: marks_doomed && state == State::Doomed,
                }),
                None if index <= end(log) => Slot::InSnapshot,
                None => Slot::Empty,
            };
            row.log = Some(LogRow {
                slots: indexes.clone().map(slot).collect(),
                committed: log.committed,
                end: end(log),
            });
        }
        self.log = primary.or(logs.each().next()).map(|log| LogWindow {
            indexes,
            commit_rule: log.commit_rule,
            has_acknowledgements: !acknowledged.is_empty(),
        });
    }

    /// Whether any slot that is shown passes a test. The legend explains only the symbols that appear.
    pub fn has_slot(&self, test: impl Fn(&Slot) -> bool) -> bool {
        self.rows.iter().flat_map(|row| &row.log).flat_map(|log| &log.slots).any(test)
    }
}
