//! Puts each student's attempts in order, also if their dates can be read in two ways.

use netsplit_sim::collections::sorting::InOrder;

use super::{Entry, Student};
use crate::sites::dates::Moment;

/// The indices of [`Readings`](crate::sites::dates::Readings).
const READINGS: [usize; 2] = [0, 1];

/// Forms list their responses from the oldest on, so an ambiguous date is read in the way that fits the rows better.
pub(super) fn put_in_order(students: &mut [Student]) {
    for student in &mut *students {
        student.entries.put_in_order_by_key(|entry| entry.source.1);
    }
    let misfits = |reading: &usize| {
        let pairs = students.iter().flat_map(|student| student.entries.windows(2));
        pairs.filter(|pair| pair[0].moment(*reading) > pair[1].moment(*reading)).count()
    };
    let reading = READINGS.into_iter().min_by_key(misfits).unwrap_or_default();
    for student in students.iter_mut().filter(|student| student.has_ordered_attempts()) {
        student.entries.put_in_order_by_key(|entry| entry.moment(reading));
    }
}

impl Student {
    /// Whether each attempt has a number or a time. Otherwise the attempts are in the order of the files and their rows.
    pub(crate) fn has_ordered_attempts(&self) -> bool {
        self.entries.iter().all(|entry| entry.order.is_some() || entry.tokens.is_empty())
    }

    /// The student's tokens, the oldest first.
    pub(crate) fn attempts(&self) -> Vec<usize> {
        attempts(&self.entries)
    }

    /// [`Self::attempts`] under each reading of their dates.
    pub(crate) fn possible_attempts(&self) -> [Vec<usize>; 2] {
        READINGS.map(|reading| {
            let mut entries = self.entries.clone();
            if self.has_ordered_attempts() {
                entries.put_in_order_by_key(|entry| entry.moment(reading));
            }
            attempts(&entries)
        })
    }
}

impl Entry {
    fn moment(&self, reading: usize) -> Option<Moment> {
        self.order.map(|readings| readings[reading])
    }

    /// Whether both have the same number or time. One reading is enough, because a longer export may rule out the other.
    pub(super) fn has_order_of(&self, other: &Self) -> bool {
        self.order.is_some()
            && READINGS.into_iter().any(|reading| self.moment(reading) == other.moment(reading))
    }
}

/// A token that is in two files, such as Moodle's worksheet and its zip, is one attempt.
fn attempts(entries: &[Entry]) -> Vec<usize> {
    let mut all: Vec<(usize, usize)> = Vec::new();
    for entry in entries {
        all.retain(|(document, token)| *document == entry.source.1 || !entry.tokens.contains(token));
        all.extend(entry.tokens.iter().map(|token| (entry.source.1, *token)));
    }
    all.into_iter().map(|(_, token)| token).collect()
}
