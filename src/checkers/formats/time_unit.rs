//! The unit of a file's times, if the file doesn't give it. Jepsen's times are nanoseconds, but other harnesses
//! write its format with their own clocks. The unit matters only for bounded staleness and in sentences.

use std::ops::Range;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::time::Time;

use crate::history::observation::Observations;
use crate::texts::files as texts;

/// The seconds from 1970 to the years 2015 and 2040.
pub(super) const RECENT: Range<u128> = 1_420_070_400..2_208_988_800;
/// The nanoseconds that a typical request over a network may take.
const REQUEST: Range<u128> = 100_000..10_000_000_001;
const SAMPLE_OPERATIONS: usize = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeUnit {
    Nanoseconds,
    Microseconds,
    Milliseconds,
    Seconds,
}

impl TimeUnit {
    /// From the shortest to the longest.
    pub const ALL: &[Self] = &[Self::Nanoseconds, Self::Microseconds, Self::Milliseconds, Self::Seconds];

    /// The name on the command line.
    pub fn name(self) -> &'static str {
        ["ns", "us", "ms", "s"][self as usize]
    }

    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|unit| unit.name().eq_ignore_ascii_case(name))
    }

    fn nanoseconds(self) -> u128 {
        1_000_u128.pow(self as u32)
    }
}

/// What is known about the times of a file that doesn't give their unit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct BareTimes {
    /// The history's times are the file's, multiplied by this.
    factor: u128,
    /// The longest unit that the times may be in, if that is open. It makes reads the stalest.
    pub(crate) longest: Option<TimeUnit>,
    /// The unit that the times show, if the history still has them as in the file, so that sentences can quote them.
    pub(crate) shown: Option<TimeUnit>,
    /// Says which unit was inferred, if any.
    pub(crate) note: Option<String>,
}

impl BareTimes {
    /// `are_jepsens` says that a clock's unit is only a convention. Such a clock is corrected if its times show
    /// another unit.
    pub(super) fn infer(seen: &mut Observations, are_jepsens: bool) -> Option<Self> {
        let factor = match seen.clock {
            true => are_jepsens.then_some(1)?,
            false => 10_u128.pow(seen.time_decimals?),
        };
        let typical = typical_duration(seen);
        let duration = |unit: TimeUnit| typical * unit.nanoseconds() / factor;
        let [first, last] = [seen.operations.first()?, seen.operations.last()?];
        let is_recent = |unit: TimeUnit, time: Time| {
            RECENT.contains(&(u128::from(time.0) * unit.nanoseconds() / factor / 1_000_000_000))
        };
        let mut possible = TimeUnit::ALL.iter().copied().filter(|&unit| duration(unit) < REQUEST.end);
        let since_1970 = possible
            .clone()
            .find(|&unit| is_recent(unit, first.invoked_at) && is_recent(unit, last.invoked_at));
        let may_be_nanoseconds = duration(TimeUnit::Nanoseconds) >= REQUEST.start;
        let mut times = Self { factor, longest: None, shown: None, note: None };
        match since_1970 {
            Some(TimeUnit::Nanoseconds) if seen.clock => {}
            Some(unit) if unit == TimeUnit::Nanoseconds || !may_be_nanoseconds => {
                let note = texts::since_1970(unit.name());
                if seen.clock {
                    times.set(seen, unit);
                    seen.notes.push(note.clone());
                } else {
                    times.shown = Some(unit);
                }
                times.note = Some(note);
            }
            None if seen.clock && may_be_nanoseconds => {}
            None if !seen.clock && counts_events(seen, factor) => {}
            _ => times.longest = since_1970.or(possible.next_back()).or(Some(TimeUnit::Nanoseconds)),
        }
        Some(times)
    }

    /// Converts the history's times to nanoseconds since its first call.
    pub(crate) fn set(&mut self, seen: &mut Observations, unit: TimeUnit) {
        let origin = seen.operations.iter().map(|operation| operation.invoked_at).min().unwrap_or_default();
        let convert = |time: Time| {
            let nanoseconds = u128::from(time.0.saturating_sub(origin.0)) * unit.nanoseconds() / self.factor;
            Time(u64::try_from(nanoseconds).unwrap_or(u64::MAX))
        };
        for operation in &mut seen.operations {
            (operation.invoked_at, operation.returned_at) =
                (convert(operation.invoked_at), convert(operation.returned_at));
        }
        (seen.clock, seen.time_decimals) = (true, None);
        seen.notes.retain(|note| Some(note) != self.note.as_ref());
        *self = Self { factor: unit.nanoseconds(), longest: None, shown: None, note: None };
    }
}

/// Whether the times only number the calls and returns, as in a history that was exported without a clock.
fn counts_events(seen: &Observations, factor: u128) -> bool {
    let times = || {
        seen.operations
            .iter()
            .flat_map(|one| [Some(one.invoked_at), one.returned.map(|_| one.returned_at)])
            .flatten()
    };
    let span = times().max().zip(times().min()).map_or(0, |(last, first)| last.0 - first.0);
    u128::from(span) + factor == times().count() as u128 * factor
}

/// The median duration of the first operations, without those that were too short for the clock.
fn typical_duration(seen: &Observations) -> u128 {
    let sample = seen.operations.iter().take(SAMPLE_OPERATIONS);
    let durations = sample.map(|operation| operation.returned_at.0.saturating_sub(operation.invoked_at.0));
    let mut durations: Vec<u64> = durations.filter(|&duration| duration > 0).collect();
    durations.put_in_order();
    durations.get(durations.len().saturating_sub(1) / 2).map_or(0, |&duration| duration.into())
}
