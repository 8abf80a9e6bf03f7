//! Reads a time just far enough to put a student's attempts in order.

use time::{Date, Month, Time};

/// In English, German, French and Spanish.
const MONTHS: [&str; 12] = [
    "january januar janvier enero",
    "february februar février febrero",
    "march märz mars marzo",
    "april avril abril",
    "may mai mayo",
    "june juni juin junio",
    "july juli juillet julio",
    "august août agosto",
    "september septembre septiembre",
    "october oktober octobre octubre",
    "november novembre noviembre",
    "december dezember décembre diciembre",
];

/// From the year down to the second.
pub(crate) type Moment = [u32; 6];

/// A time if its month comes first, and if its day comes first. They differ only for a date such as 01/02/2026.
pub(crate) type Readings = [Moment; 2];

/// Reads the times of a table's rows. A row's time is the first of its cells that has one.
///
/// A table writes all its dates in one way, so a single 3/25/2026 shows that the month comes first in all of them.
pub(super) fn column<'c>(rows: impl Iterator<Item = impl Iterator<Item = &'c str>>) -> Vec<Option<Readings>> {
    let both = |time| [false, true].map(|is_day_first| sortable(time, is_day_first));
    let times: Vec<[Option<Moment>; 2]> =
        rows.map(|cells| cells.map(both).find(|time| *time != [None; 2]).unwrap_or_default()).collect();
    let has_month_first = times.iter().any(|time| matches!(time, [Some(_), None]));
    let has_day_first = times.iter().any(|time| matches!(time, [None, Some(_)]));
    let decide = |time: &[Option<Moment>; 2]| match *time {
        [Some(month_first), Some(day_first)] => match (has_month_first, has_day_first) {
            (false, false) => Some([month_first, day_first]),
            (true, false) => Some([month_first; 2]),
            (false, true) => Some([day_first; 2]),
            // The table mixes both ways, so its other dates say nothing about this one.
            (true, true) => (month_first == day_first).then_some([day_first; 2]),
        },
        [month_first, day_first] => month_first.or(day_first).map(|only| [only; 2]),
    };
    times.iter().map(decide).collect()
}

/// `None` for a time that doesn't exist. `is_day_first` applies only to a date that doesn't show its own order.
fn sortable(time: &str, is_day_first: bool) -> Option<Moment> {
    let time = time.to_lowercase();
    let words: Vec<&str> = time.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty()).collect();
    let numbers: Vec<u32> =
        time.split(|c: char| !c.is_ascii_digit()).filter_map(|n| n.parse().ok()).collect();
    let month_of =
        |word: &str| MONTHS.iter().position(|names| names.split(' ').any(|name| name.starts_with(word)));
    // From the end, because “mar.” before the day is a French or Spanish Tuesday.
    let month = words.iter().copied().rev().filter(|word| word.len() > 2).find_map(month_of);
    let (year, month, day, clock) = match (&numbers[..], month) {
        ([day, year @ 1000..=9999, clock @ ..], Some(month)) => (*year, month as u32 + 1, *day, clock),
        ([year @ 1000..=9999, month, day, clock @ ..], None) => (*year, *month, *day, clock),
        ([first, second, year, clock @ ..], None) => {
            let separator = separator(&time)?;
            let year = match (*year, separator) {
                (1000..=9999, _) => *year,
                // With hyphens, as in 26-03-25, a short year may well come first.
                (0..=99, "/" | ".") => 2000 + year,
                _ => return None,
            };
            // Countries that write a date with dots put the day first.
            let [month, day] =
                if is_day_first || separator == "." { [second, first] } else { [first, second] };
            (year, *month, *day, clock)
        }
        _ => return None,
    };
    let [hour, minute, second] = [0, 1, 2].map(|place| clock.get(place).copied().unwrap_or(0));
    // Such as “PM”, “p.m.” or “p. m.”.
    let is_half =
        |joined, apart: [&str; 2]| words.contains(&joined) || words.windows(2).any(|pair| pair == apart);
    let hour = match (is_half("am", ["a", "m"]), is_half("pm", ["p", "m"])) {
        (_, true) => hour % 12 + 12,
        (true, false) => hour % 12,
        (false, false) => hour,
    };
    let small = |number: u32| u8::try_from(number).ok();
    Date::from_calendar_date(year as i32, Month::try_from(small(month)?).ok()?, small(day)?).ok()?;
    Time::from_hms(small(hour)?, small(minute)?, small(second)?).ok()?;
    Some([year, month, day, hour, minute, second])
}

/// The sign between the first three numbers. `None` unless they are a date, unlike those of 9:30:00 or 3/25 9:30.
fn separator(time: &str) -> Option<&str> {
    let mut signs =
        time.split(|c: char| c.is_ascii_digit()).skip(1).filter(|sign| !sign.is_empty()).map(str::trim);
    signs.next().filter(|sign| matches!(*sign, "/" | "-" | ".") && signs.next() == Some(*sign))
}
