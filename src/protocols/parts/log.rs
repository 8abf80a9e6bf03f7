//! A log on a simulated disk, with indices from 1. A prefix can be dropped once a snapshot covers it, and a
//! suffix can be replaced. The log records how to undo each change, so that a crash can discard the changes
//! since the last sync.

use netsplit_watch_macro::watched;
use std::collections::VecDeque;

use netsplit_sim::durable::Durable;

#[derive(Clone, Debug)]
pub struct Log<E> {
    /// The index of the last dropped entry, or 0 if none was dropped.
    start: u64,
    entries: VecDeque<E>,
    /// The changes since the last sync. A crash undoes them in reverse order.
    unsynced: Vec<Undo<E>>,
}

#[derive(Clone, Debug)]
enum Undo<E> {
    Pushed,
    /// The entries that were truncated from the end.
    Truncated(Vec<E>),
    /// Entries dropped from the front.
    Dropped(Vec<E>),
    /// The previous start index and all previous entries.
    Reset(u64, VecDeque<E>),
}

#[watched]
impl<E: Clone> Log<E> {
    /// The index of the last dropped entry, or 0 if none was dropped.
    pub fn start(&self) -> u64 {
        self.start
    }

    /// The index of the last entry, or [`Self::start`] if the log is empty.
    pub fn end(&self) -> u64 {
        self.start + self.entries.len() as u64
    }

    /// The index up to which the entries are on disk, if the log has only grown since the last flush.
    pub fn synced_end(&self) -> u64 {
        let pushed = self.unsynced.iter().filter(|undo| matches!(undo, Undo::Pushed)).count();
        self.end().saturating_sub(pushed as u64)
    }

    /// The entry at this index, or `None` if it was dropped or doesn't exist yet.
    pub fn get(&self, index: u64) -> Option<&E> {
        self.entries.get(usize::try_from(index.checked_sub(self.start + 1)?).ok()?)
    }

    pub fn from(&self, first: u64) -> impl DoubleEndedIterator<Item = (u64, &E)> {
        let skip = first.saturating_sub(self.start + 1).min(self.entries.len() as u64);
        let at = self.start + 1 + skip;
        (self.entries.range(skip as usize..).enumerate()).map(move |(i, entry)| (at + i as u64, entry))
    }

    /// Returns the new entry's index.
    pub fn push(&mut self, entry: E) -> u64 {
        self.entries.push_back(entry);
        self.unsynced.push(Undo::Pushed);
        self.end()
    }

    pub fn truncate(&mut self, last: u64) {
        if last < self.end() {
            let keep = last.saturating_sub(self.start) as usize;
            let cut: Vec<E> = self.entries.drain(keep..).collect();
            self.unsynced.push(Undo::Truncated(cut));
        }
    }

    /// Drops entries from the front, up to and including this index.
    pub fn drop_up_to(&mut self, index: u64) {
        let count = index.min(self.end()).saturating_sub(self.start);
        if count > 0 {
            let dropped: Vec<E> = self.entries.drain(..count as usize).collect();
            self.start += count;
            self.unsynced.push(Undo::Dropped(dropped));
        }
    }

    /// Drops everything. The next entry follows `start`.
    pub fn reset(&mut self, start: u64) {
        let entries = std::mem::take(&mut self.entries);
        self.unsynced.push(Undo::Reset(self.start, entries));
        self.start = start;
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }
}

impl<E> Default for Log<E> {
    fn default() -> Self {
        Self { start: 0, entries: VecDeque::new(), unsynced: Vec::new() }
    }
}

impl<E: Clone + 'static> Durable for Log<E> {
    fn synced(&mut self) {
        self.unsynced.clear();
    }

    fn lose_unsynced(&mut self) {
        while let Some(undo) = self.unsynced.pop() {
            match undo {
                Undo::Pushed => {
                    self.entries.pop_back();
                }
                Undo::Truncated(cut) => self.entries.extend(cut),
                Undo::Dropped(dropped) => {
                    self.start -= dropped.len() as u64;
                    for entry in dropped.into_iter().rev() {
                        self.entries.push_front(entry);
                    }
                }
                Undo::Reset(start, entries) => {
                    self.start = start;
                    self.entries = entries;
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(log: &Log<char>) -> (u64, String) {
        (log.start(), log.from(0).map(|(_, entry)| entry).collect())
    }

    #[test]
    fn indices_count_from_one_and_survive_dropping() {
        let mut log = Log::default();
        for entry in ['a', 'b', 'c', 'd'] {
            log.push(entry);
        }
        assert_eq!((log.get(0), log.get(1), log.get(4), log.get(5)), (None, Some(&'a'), Some(&'d'), None));
        log.drop_up_to(2);
        assert_eq!((log.get(2), log.get(3), log.start(), log.end()), (None, Some(&'c'), 2, 4));
        assert_eq!(log.from(4).collect::<Vec<_>>(), [(4, &'d')]);
        assert_eq!(log.from(1).count(), 2);
        assert_eq!(log.from(9).count(), 0);
        log.truncate(3);
        assert_eq!(log.end(), 3);
        assert_eq!(log.push('e'), 4);
    }

    #[test]
    fn every_unsynced_change_is_undone() {
        let mut log = Log::default();
        "abcd".chars().for_each(|entry| _ = log.push(entry));
        log.synced();
        log.push('e');
        log.truncate(2);
        log.push('x');
        log.drop_up_to(1);
        log.reset(9);
        log.push('y');
        assert_eq!(shown(&log), (9, "y".to_owned()));
        log.lose_unsynced();
        assert_eq!(shown(&log), (0, "abcd".to_owned()));
    }
}
