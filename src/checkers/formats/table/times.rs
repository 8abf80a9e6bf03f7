//! The times of a table: dates such as `2026-12-14T09:30:00.100Z`, or numbers of any unit.

use crate::texts::files as texts;

/// Times are fixed-point numbers, with this many parts per nanosecond or per unknown unit.
pub(super) const PARTS: i128 = 1_000_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Clock {
    Dates,
    /// Numbers, with the length of their unit in nanoseconds where it is given.
    Numbers(Option<i128>),
}

impl Clock {
    /// The clock of a table whose first time is this one.
    pub(super) fn of(first: &str, unit: Option<i128>) -> Self {
        if date(first).is_some() { Self::Dates } else { Self::Numbers(unit) }
    }

    /// Whether the times give durations as well as an order.
    pub(super) fn has_unit(self) -> bool {
        self != Self::Numbers(None)
    }

    pub(super) fn instant(self, text: &str) -> Option<i128> {
        match self {
            Self::Dates => date(text),
            Self::Numbers(unit) => number(text)?.checked_mul(unit.unwrap_or(1)),
        }
    }

    pub(super) fn expected(self) -> &'static str {
        match self {
            Self::Dates => texts::DATE,
            Self::Numbers(_) => texts::NUMBER_OR_DATE,
        }
    }
}

/// Parses a number with a decimal point or comma, in units of 1 / [`PARTS`].
fn number(text: &str) -> Option<i128> {
    if let Some((digits, power)) = text.split_once(['e', 'E']) {
        let (digits, power): (_, i32) = (number(digits)?, power.parse().ok()?);
        // Programs write `5e-05` with all its digits. Spreadsheets write `1.73E+12` and keep as few as three.
        if text.contains('E') && power > 2 {
            return None;
        }
        let factor = 10_i128.checked_pow(power.unsigned_abs())?;
        let number = if power < 0 { digits / factor } else { digits.checked_mul(factor)? };
        return (number.abs() < 10_i128.pow(19) * PARTS).then_some(number);
    }
    let (whole, fraction) = text.split_once(['.', ',']).unwrap_or((text, ""));
    let is_negative = whole.starts_with('-');
    let parts = digits(whole.trim_start_matches('-'))?.checked_mul(PARTS)? + parts(fraction)?;
    Some(if is_negative { -parts } else { parts })
}

fn digits(text: &str) -> Option<i128> {
    // A longer number isn't a time, and would overflow when scaled.
    let is_number = text.len() < 20 && text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|_| is_number)
}

/// Parses the digits after the decimal point. Digits beyond the ninth are dropped.
fn parts(fraction: &str) -> Option<i128> {
    if fraction.is_empty() {
        return Some(0);
    }
    digits(fraction)?;
    digits(&format!("{fraction:0<9}")[..9])
}

/// Parses a date and time, as nanoseconds since 1970 multiplied by [`PARTS`].
fn date(text: &str) -> Option<i128> {
    let (date, time) = text.split_once(['T', 't', ' '])?;
    let date: Vec<i128> = date.split(['-', '/']).map(digits).collect::<Option<_>>()?;
    let &[year @ 1000..=9999, month @ 1..=12, day @ 1..=31] = &date[..] else { return None };
    let (time, ahead) = match time.find(['+', '-', 'Z', 'z']) {
        None => (time, 0),
        Some(zone) => (time[..zone].trim_end(), minutes_ahead(&time[zone..])?),
    };
    let mut time = time.splitn(3, ':');
    let (hour, minute) = (digits(time.next()?)?, digits(time.next()?)?);
    let seconds = time.next().map_or(Some(0), number)?;
    if hour > 24 || minute > 59 || !(0..=60 * PARTS + PARTS).contains(&seconds) {
        return None;
    }
    // Count years from March, so that the leap day is the last day of the year.
    let (year, month) = if month > 2 { (year, month - 3) } else { (year - 1, month + 9) };
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (month * 153 + 2) / 5 + day - 719_469;
    let minutes = (days * 24 + hour) * 60 + minute - ahead;
    Some((minutes * 60 * PARTS + seconds) * 1_000_000_000)
}

/// The offset of a time zone such as `+01:00` from UTC.
fn minutes_ahead(zone: &str) -> Option<i128> {
    let hours: String = zone.chars().skip(1).filter(|c| *c != ':').collect();
    let minutes = match hours.len() {
        0 if zone.eq_ignore_ascii_case("z") => 0,
        2 => digits(&hours)? * 60,
        4 => digits(&hours)? / 100 * 60 + digits(&hours)? % 100,
        _ => return None,
    };
    Some(if zone.starts_with('-') { -minutes } else { minutes })
}
