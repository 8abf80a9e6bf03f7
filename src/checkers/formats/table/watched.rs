//! Passes the cells of a table's ignored columns, or of JSON's ignored fields, to the
//! [candidates](crate::formats::candidates) for the roles that no recognised column has.

use std::borrow::Cow;

use super::columns::{Column, Columns};
use super::fields::{FIELDS_LIMIT, Field};
use super::names;
use crate::formats::Builder;
use crate::formats::candidates::{Holds, Rows};
use crate::history::observation::{Call, Outcome};

/// A column's position in the file, and its slot among the candidates.
struct Watch {
    place: usize,
    slot: usize,
}

#[derive(Default)]
pub(super) struct Watched {
    keys: Vec<Watch>,
    times: Vec<Watch>,
    outcomes: Vec<Watch>,
    /// The column with the results of reads, in which updates may have their outcome.
    response: Option<Watch>,
}

impl Watched {
    pub(super) fn new(builder: &mut Builder, columns: &Columns) -> Self {
        builder.rows = if columns.extras.phases.is_some() { Rows::Events } else { Rows::Operations };
        let candidates = &mut builder.candidates;
        let lacks_times = columns.lacks(Column::Start) && columns.first_time().is_none();
        let mut watched = Self::default();
        for place in columns.unused().take(FIELDS_LIMIT) {
            let field = Field::new(&columns.offered[place]);
            let is_query = names::QUERY.contains(&&*field.name);
            if is_query || field.is_error() || field.is_argument() || names::has_own_meaning(&field.name) {
                continue;
            }
            let title = columns.title(place);
            let watch = |slot: Option<usize>| slot.map(|slot| Watch { place, slot });
            if columns.lacks(Column::Key) {
                watched.keys.extend(watch(candidates.watch_key(&title)));
            }
            if lacks_times {
                watched.times.extend(watch(candidates.watch_time(&title)));
            }
            if columns.lacks(Column::Result) {
                let holds = if field.may_hold_a_sum() { Holds::Results } else { Holds::Anything };
                watched.outcomes.extend(watch(candidates.watch_outcome(&title, holds)));
            }
        }
        if let Some(place) = columns.place(Column::Found)
            && columns.has_separate_results()
            && !columns.has(Column::Result)
        {
            let slot = candidates.watch_outcome(&columns.title(place), Holds::ReadResults);
            watched.response = slot.map(|slot| Watch { place, slot });
        }
        watched
    }

    /// Each of these takes the cells by their position.
    pub(super) fn add_row<'c>(&self, builder: &mut Builder, cell: impl Fn(usize) -> Cow<'c, str>) {
        for watch in &self.times {
            builder.candidates.add_time(watch.slot, &cell(watch.place));
        }
    }

    pub(super) fn add_call<'c>(&self, builder: &mut Builder, cell: impl Fn(usize) -> Cow<'c, str>) {
        for watch in &self.keys {
            builder.candidates.add_key(watch.slot, &cell(watch.place));
        }
    }

    /// The operation must be the one that is added next.
    pub(super) fn add_response<'c>(
        &self,
        builder: &mut Builder,
        call: Call,
        outcome: Outcome,
        cell: impl Fn(usize) -> Cow<'c, str>,
    ) {
        for watch in self.outcomes.iter().chain(&self.response) {
            builder.add_possible_outcome(watch.slot, &cell(watch.place), call, outcome);
        }
    }

    pub(super) fn has_possible_times(&self) -> bool {
        !self.times.is_empty()
    }

    pub(super) fn has_possible_outcomes(&self) -> bool {
        !self.outcomes.is_empty() || self.response.is_some()
    }
}
