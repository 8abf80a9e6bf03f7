//! The times of a table: dates such as `2026-12-14T09:30:00.100Z`, or numbers of any unit.

use time::format_description::BorrowedFormatItem;
use time::macros::format_description;
use time::parsing::Parsed;
use time::{OffsetDateTime, PrimitiveDateTime};

use crate::formats::decimal::{PARTS, number};
use crate::formats::instants::Scale;
use crate::texts::files as texts;

pub(super) const MILLISECOND: i128 = 1_000_000;
pub(super) const SECOND: i128 = 1_000 * MILLISECOND;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::formats) enum Clock {
    /// Dates like the one in this line. Those with a time zone can't be compared with those without.
    Dates { has_zone: bool, line: usize },
    /// Numbers, with the length of their unit in nanoseconds where it is given.
    Numbers(Option<i128>),
}

impl Clock {
    /// The clock of a table whose first time is this one.
    pub(in crate::formats) fn of(first: &str, unit: Option<i128>, line: usize) -> Self {
        date(first).map_or(Self::Numbers(unit), |(_, has_zone)| Self::Dates { has_zone, line })
    }

    /// The clock for a column that may name another unit than the start column does.
    pub(super) fn in_unit(self, unit: Option<i128>) -> Self {
        match self {
            Self::Numbers(Some(of_start)) => Self::Numbers(unit.or(Some(of_start))),
            other => other,
        }
    }

    /// The scale of a file with this clock, or without one.
    pub(super) fn scale(clock: Option<Self>) -> Scale {
        match clock {
            Some(Self::Dates { has_zone: true, .. }) => Scale::Dates,
            Some(Self::Dates { has_zone: false, .. }) => Scale::LocalDates,
            Some(Self::Numbers(Some(_))) => Scale::Nanoseconds,
            Some(Self::Numbers(None)) => Scale::Unitless,
            None => Scale::Untimed,
        }
    }

    /// A time as a fixed-point number of nanoseconds, or of the unknown unit.
    pub(in crate::formats) fn instant(self, text: &str) -> Option<i128> {
        match self {
            Self::Dates { has_zone, .. } => date(text).filter(|date| date.1 == has_zone).map(|date| date.0),
            Self::Numbers(unit) => number(text)?.checked_mul(unit.unwrap_or(1)),
        }
    }

    /// The error message for a text that isn't an [instant](Self::instant).
    pub(in crate::formats) fn expected(self, found: &str) -> String {
        let expected = match self {
            Self::Dates { has_zone: true, line } if is_date(found) => texts::with_zone(line),
            Self::Dates { line, .. } if is_date(found) => texts::without_zone(line),
            Self::Dates { .. } => texts::DATE.to_owned(),
            Self::Numbers(_) => texts::NUMBER_OR_DATE.to_owned(),
        };
        texts::and_found(expected, found)
    }
}

/// The nanoseconds in a unit of time, by its name in lowercase.
pub(in crate::formats) fn unit_of(name: &str) -> Option<i128> {
    match name {
        "ns" | "nanos" | "nanoseconds" => Some(1),
        // The second is the micro sign, and the third is the Greek letter, which its capital becomes.
        "us" | "micros" | "microseconds" | "\u{b5}s" | "\u{3bc}s" => Some(1_000),
        "ms" | "millis" | "milliseconds" => Some(MILLISECOND),
        "s" | "sec" | "secs" | "seconds" => Some(SECOND),
        _ => None,
    }
}

/// ISO 8601, and what spreadsheets and loggers make of it.
const DATE: &[BorrowedFormatItem<'_>] = format_description!(
    version = 2,
    "[year][first [-] [/]][month padding:none][first [-] [/]][day padding:none][first [T] [t] [ ]]\
     [hour padding:none]:[minute padding:none][optional [:[second padding:none][optional [[first [.] [,]][subsecond]]]]]"
);
const OFFSET: &[BorrowedFormatItem<'_>] = format_description!(
    version = 2,
    "[offset_hour sign:mandatory][optional [[optional [:]][offset_minute]]]"
);

pub(in crate::formats) fn is_date(text: &str) -> bool {
    date(text).is_some()
}

/// A date and time, as nanoseconds since 1970 multiplied by [`PARTS`], and whether it has a time zone.
fn date(text: &str) -> Option<(i128, bool)> {
    let mut parsed = Parsed::new();
    let zone = parsed.parse_items(text.as_bytes(), DATE).ok()?.trim_ascii_start();
    let instant = match zone {
        b"" | b"Z" | b"z" => PrimitiveDateTime::try_from(parsed).ok()?.assume_utc(),
        offset if parsed.parse_items(offset, OFFSET).ok()?.is_empty() => {
            OffsetDateTime::try_from(parsed).ok()?
        }
        _ => return None,
    };
    (instant.offset().whole_hours().abs() < 24)
        .then(|| (instant.unix_timestamp_nanos() * PARTS, !zone.is_empty()))
}
