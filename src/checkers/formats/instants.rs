//! Orders operations by the times of their calls and returns. The lines of a file may be in any order, and
//! two events may have the same time.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::decimal::{DECIMALS, PARTS};
use super::guesses::Guesses;
use crate::history::events;
use crate::history::observation::{Observation, Observations, Outcome, Session};
use crate::history::ties::{Numbering, Ties};
use crate::texts::files as texts;

/// When an operation was called and when it returned, as [fixed-point numbers](super::decimal).
pub(super) type Interval = (i128, Option<i128>);

/// The times of the operations that a file added to a history.
pub(super) struct Timing {
    pub(super) scale: Scale,
    pub(super) intervals: Vec<Interval>,
}

/// The kind of timestamps in a file. Times on different scales can't be compared.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Scale {
    Dates,
    /// Dates without a time zone.
    LocalDates,
    Nanoseconds,
    Unitless,
    Untimed,
}

impl Scale {
    pub(super) fn words(self) -> &'static str {
        match self {
            Self::Dates => texts::DATES,
            Self::LocalDates => texts::LOCAL_DATES,
            Self::Nanoseconds => texts::TIMES_WITH_UNIT,
            Self::Unitless => texts::TIMES_WITHOUT_UNIT,
            Self::Untimed => texts::UNTIMED,
        }
    }
}

/// The unit of the times that [`number_events`] gets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Unit {
    Nanoseconds,
    Unknown,
    /// The operations already have their times from other fields.
    Ignored,
}

/// Numbers the events in time order, and gives the operations their times.
pub(super) fn number_events(observations: &mut Observations, intervals: &[Interval], unit: Unit) {
    let mut all: Vec<i128> =
        intervals.iter().flat_map(|&(called, ended)| [Some(called), ended]).flatten().collect();
    all.put_in_order();
    all.dedup();
    let (Some(&first), Some(&last)) = (all.first(), all.last()) else { return };
    let (mut origin, mut step) = (first, PARTS);
    // A `Time` can't be negative, so sentences about such a file count events instead.
    if unit == Unit::Unknown && first >= 0 {
        let dropped = (0..DECIMALS).find(|&dropped| u64::try_from(last / 10_i128.pow(dropped)).is_ok());
        let dropped = dropped.unwrap_or(DECIMALS);
        (origin, step) = (0, 10_i128.pow(dropped));
        observations.time_decimals = Some(DECIMALS - dropped);
    }
    let number = |instant: i128| all.partition_point(|other| *other < instant) as u64;
    let time = |instant: i128| Time(((instant - origin) / step) as u64);
    for (operation, &(called, ended)) in observations.operations.iter_mut().zip(intervals) {
        (operation.invoked, operation.returned) = (number(called), ended.map(number));
        if unit != Unit::Ignored {
            (operation.invoked_at, operation.returned_at) =
                (time(called), ended.map(time).unwrap_or_default());
        }
    }
}

/// Sorts the operations by call. If two events have the same number, all events are renumbered. Returns the ties if the
/// numbers can't express every client's order, and a caveat if the file doesn't give that order.
pub(super) fn put_in_order(
    observations: &mut Observations,
    guesses: &mut Guesses,
) -> (Option<Ties>, Option<String>) {
    let is_in_sequence = sessions_in_sequence(observations);
    sort(&mut observations.operations, guesses, None);
    let mut events = events::all(observations);
    if events.windows(2).all(|pair| pair[0].number < pair[1].number) {
        return (None, None);
    }
    let caveat = unordered_session(observations, &is_in_sequence);
    let caveat = caveat.map(|session| texts::own_order_unknown(observations.session_name(session)));
    let ties = Ties::of(&observations.operations, &events, &is_in_sequence);
    let mut ties = ties.number(observations, &mut events, Numbering::Lenient(None)).then_some(ties);
    drop(events);
    sort(&mut observations.operations, guesses, ties.as_mut());
    (ties, caveat)
}

fn sort(operations: &mut [Observation], guesses: &mut Guesses, ties: Option<&mut Ties>) {
    if !operations.is_sorted_by_key(|operation| operation.invoked) {
        operations.put_in_order_by_key(|operation| operation.invoked);
        guesses.follow(operations);
        ties.into_iter().for_each(|ties| ties.follow(operations));
    }
    for (index, operation) in operations.iter_mut().enumerate() {
        operation.id = OpId(index as u32);
    }
}

/// For each session, whether the file lists its operations by time, one after another. Only then do the lines order the
/// operations that have the same time.
fn sessions_in_sequence(observations: &Observations) -> Vec<bool> {
    let mut sessions: Vec<(bool, Option<&Observation>)> = vec![(true, None); observations.sessions.len()];
    for next in &observations.operations {
        let (is_in_sequence, last) = &mut sessions[next.session.0 as usize];
        *is_in_sequence &= last.replace(next).is_none_or(|last| {
            let is_over =
                last.outcome != Outcome::Unknown && (last.query.is_none() || last.query != next.query);
            // A sort by start alone may put an operation that lasts before one of the same instant that doesn't.
            let is_over = is_over && (last.invoked, Some(last.invoked)) != (next.invoked, next.returned);
            last.returned.filter(|_| is_over).unwrap_or(last.invoked) <= next.invoked
        });
    }
    sessions.into_iter().map(|(is_in_sequence, _)| is_in_sequence).collect()
}

/// A session with two operations that have the same time and no duration, and whose lines don't order them.
fn unordered_session(observations: &Observations, is_in_sequence: &[bool]) -> Option<Session> {
    let mut latest: Vec<Option<&Observation>> = vec![None; is_in_sequence.len()];
    let mut instantaneous = observations.operations.iter().filter(|one| one.returned == Some(one.invoked));
    let second = instantaneous.find(|one| {
        let session = one.session.0 as usize;
        let is_tied = |last: &Observation| {
            last.invoked == one.invoked && (one.query.is_none() || one.query != last.query)
        };
        !is_in_sequence[session] && latest[session].replace(one).is_some_and(is_tied)
    });
    Some(second?.session)
}
