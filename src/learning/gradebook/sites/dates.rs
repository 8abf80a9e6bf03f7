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

/// From the year down to the second. `None` for a time that doesn't exist, and for a date such as 01/02/2026, which
/// could be in January or in February.
pub(super) fn sortable(time: &str) -> Option<[u32; 6]> {
    let time = time.to_lowercase().replace(". m.", "m");
    let words = || time.split(|c: char| !c.is_alphabetic());
    let numbers: Vec<u32> =
        time.split(|c: char| !c.is_ascii_digit()).filter_map(|n| n.parse().ok()).collect();
    let month_of =
        |word: &str| MONTHS.iter().position(|names| names.split(' ').any(|name| name.starts_with(word)));
    // From the end, because “mar.” before the day is a French or Spanish Tuesday.
    let month = words().rev().filter(|word| word.len() > 2).find_map(month_of);
    // Countries that write a date with dots put the day first.
    let has_dots = time.trim_start_matches(|c: char| c.is_ascii_digit()).starts_with('.');
    let (year, month, day, clock) = match (&numbers[..], month) {
        ([day, year @ 1000..=9999, clock @ ..], Some(month)) => (*year, month as u32 + 1, *day, clock),
        ([year @ 1000..=9999, month, day, clock @ ..], None) => (*year, *month, *day, clock),
        ([day, month, year @ 1000..=9999, clock @ ..], None) if has_dots => (*year, *month, *day, clock),
        _ => return None,
    };
    let [hour, minute, second] = [0, 1, 2].map(|place| clock.get(place).copied().unwrap_or(0));
    let hour = match words().find(|word| matches!(*word, "am" | "pm")) {
        Some(half) => hour % 12 + if half == "pm" { 12 } else { 0 },
        None => hour,
    };
    let small = |number: u32| u8::try_from(number).ok();
    Date::from_calendar_date(year as i32, Month::try_from(small(month)?).ok()?, small(day)?).ok()?;
    Time::from_hms(small(hour)?, small(minute)?, small(second)?).ok()?;
    Some([year, month, day, hour, minute, second])
}
