//! Turns a time and a duration into an operation's interval, in tables and in JSON.
//!
//! Harnesses often use one unit for the clock and another for durations. So a duration without a unit is taken to have the
//! clock's, and the usual alternative is checked too. The sum of the two isn't exact, because the clock rounds its time.

use super::columns::{Column, Columns};
use super::times::{Clock, MILLISECOND, SECOND, unit_of};
use crate::formats::Builder;
use crate::formats::decimal::{PARTS, number};
use crate::formats::instants::Interval;
use crate::formats::jsonl::Problem;
use crate::formats::time_unit::RECENT;
use crate::history::observation::Outcome;
use crate::texts::files as texts;

const UNITS: [(i128, &str); 4] = [(1, "ns"), (1_000, "us"), (MILLISECOND, "ms"), (SECOND, "s")];

/// The longest tick of a usual clock, which is that of Windows.
const COARSEST: i128 = 16 * MILLISECOND;

pub(super) struct Durations {
    /// Whether the time is the operation's end.
    is_end: bool,
    names: [String; 2],
    /// The nanoseconds in one unit of the parsed times, which is 1 if the clock has converted them.
    tick: Option<i128>,
    /// The unit in which the file writes its times.
    written: Option<i128>,
    unit: Option<i128>,
    has_unit_of_clock: bool,
    /// Whether the file or the user has given the unit of the durations.
    is_unit_known: bool,
}

impl Durations {
    /// `first` is the first operation's time.
    pub(super) fn new(columns: &Columns, clock: Clock, first: i128) -> Self {
        let time = columns.first_time().unwrap_or(Column::Start);
        let is_recent =
            |unit: &i128| u128::try_from(first / PARTS * unit / SECOND).is_ok_and(|at| RECENT.contains(&at));
        let since_1970 = UNITS.map(|(unit, _)| unit).into_iter().find(is_recent);
        let (tick, written) = match clock {
            Clock::Dates { .. } => (Some(1), Some(MILLISECOND)),
            Clock::Numbers(None) => (since_1970, since_1970),
            Clock::Numbers(unit) => (Some(1), unit),
        };
        let name =
            |column| columns.place(column).map(|place| columns.offered[place].clone()).unwrap_or_default();
        let (names, unit) = ([time, Column::Duration].map(name), columns.unit(Column::Duration));
        Self {
            is_end: time == Column::End,
            names,
            tick,
            written,
            unit,
            has_unit_of_clock: unit.is_none(),
            is_unit_known: unit.is_some(),
        }
    }

    /// Without a duration, an operation that has a start never returned.
    pub(super) fn interval(
        &mut self,
        builder: &mut Builder,
        time: i128,
        cell: &str,
    ) -> Result<Interval, Problem> {
        if cell.is_empty() && !self.is_end {
            return Ok((time, None));
        }
        // Go prints a duration with its unit.
        let digits = cell.trim_end_matches(char::is_alphabetic);
        let own_unit = unit_of(&cell[digits.len()..]);
        self.is_unit_known |= own_unit.is_some();
        let amount =
            number(if own_unit.is_some() { digits.trim_end() } else { cell }).filter(|amount| *amount >= 0);
        let invalid =
            |builder: &Builder| builder.expected("duration", texts::and_found(texts::A_DURATION, cell));
        let Some(amount) = amount else { return invalid(builder) };
        let length = match (own_unit.or_else(|| self.unit(builder, amount)), self.tick) {
            (None, _) => Some(amount),
            (Some(unit), Some(tick)) => amount.checked_mul(unit).map(|nanoseconds| nanoseconds / tick),
            (Some(_), None) => {
                let name = if self.is_end { "end" } else { "start" };
                return builder.expected(name, texts::unit_of_times(name, &self.names[0]));
            }
        };
        let Some(length) = length.filter(|length| *length < PARTS << 64) else { return invalid(builder) };
        Ok(if self.is_end { (time - length, Some(time)) } else { (time, Some(time + length)) })
    }

    /// Allows for the clock's rounding, once the `intervals` of the builder's latest operations are known. A computed time moves
    /// outwards to the clock's next tick, but not past its client's neighbouring operation.
    pub(super) fn fit(&self, builder: &Builder, intervals: &mut [Interval]) -> Result<(), Problem> {
        let step = PARTS * self.written.unwrap_or(1) / self.tick.unwrap_or(1);
        let slack = self.tick.map_or(step, |tick| step.max(PARTS * COARSEST / tick));
        let recorded = |interval: &Interval| interval.1.filter(|_| self.is_end).unwrap_or(interval.0);
        if intervals.iter().all(|interval| recorded(interval) % step == 0) {
            for (start, end) in intervals.iter_mut() {
                *start -= start.rem_euclid(step);
                *end = end.map(|end| end + (-end).rem_euclid(step));
            }
        }
        let all = &builder.observations.operations;
        let operations = &all[all.len() - intervals.len()..];
        let mut latest = vec![None; builder.observations.sessions.len()];
        for (next, operation) in operations.iter().enumerate() {
            let Some(last) = latest[operation.session.0 as usize].replace(next) else { continue };
            let is_over = operations[last].outcome != Outcome::Unknown
                && (operation.query.is_none() || operation.query != operations[last].query)
                && recorded(&intervals[last]) <= recorded(&intervals[next]);
            let start = intervals[next].0;
            let Some(end) = intervals[last].1.filter(|end| is_over && *end > start) else { continue };
            if end - start > slack + step {
                if !self.is_unit_known && !builder.has_second_times() {
                    let client = builder.observations.session_name(operation.session);
                    return builder.expected("duration", texts::unit_of_durations(&self.names[1], client));
                }
            } else if self.is_end {
                intervals[next].0 = end;
            } else {
                intervals[last].1 = Some(start);
            }
        }
        Ok(())
    }

    /// The unit of the durations. If the file doesn't give it, the first duration raises the question.
    fn unit(&mut self, builder: &mut Builder, amount: i128) -> Option<i128> {
        if std::mem::take(&mut self.has_unit_of_clock) {
            let first = self.written?;
            let second = if first == MILLISECOND {
                (amount % PARTS != 0).then_some(SECOND)
            } else {
                Some(MILLISECOND)
            };
            let name = |unit| UNITS.iter().find(|(other, _)| *other == unit).map_or("", |(_, name)| name);
            let asks = |second: &i128| {
                builder.guess_about_times(texts::depends_on_duration(
                    &self.names[1],
                    name(first),
                    name(*second),
                ))
            };
            self.unit = second.filter(asks).or(Some(first));
        }
        self.unit
    }
}
