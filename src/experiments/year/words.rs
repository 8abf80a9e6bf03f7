//! Puts a year into words, for the lab and the command line.

use std::fmt;

use netsplit_scenario::describe::units;
use netsplit_sim::time::Span;

use super::{DAYS, Group, MOST_NODES, Need, Problem, Requests, SECONDS_PER_DAY, Year, texts};
use crate::trial::Failure;

pub const ASSUMPTIONS: &str = texts::ASSUMPTIONS;
const NUMBERS: [&str; 8] = ["two", "three", "four", "five", "six", "seven", "eight", "nine"];
/// The pauses are mentioned from this part of the downtime on.
const NOTABLE_PAUSES: f64 = 0.05;

/// The largest unit of which a fraction of the year has about two, and the number of those units in a year.
fn unit(fraction: f64) -> (&'static str, f64) {
    let units = [(texts::DAY, DAYS), (texts::HOUR, DAYS * 24.0), (texts::MINUTE, DAYS * 24.0 * 60.0)];
    let fitting = units.into_iter().find(|(_, per_year)| fraction * per_year >= 2.0);
    fitting.unwrap_or((texts::SECOND, DAYS * SECONDS_PER_DAY))
}

/// A tenth of a year is 36.5 days, but floating point may make it a little less.
fn round(value: f64) -> u64 {
    libm::round(value + 1e-9) as u64
}

/// A fraction of the year, such as `99 days`.
pub fn duration(fraction: f64) -> String {
    let (name, per_year) = unit(fraction);
    match round(fraction * per_year) {
        0 => texts::UNDER_A_SECOND.to_owned(),
        count => units::count(count, name),
    }
}

/// Such as `99.9% up: three nines`. The percentage shows two digits of the downtime, and the nines are counted in it.
pub fn nines(downtime: f64) -> String {
    if downtime < 1e-9 {
        return texts::ALWAYS_UP.to_owned();
    }
    let decimals = (libm::ceil(-libm::log10(100.0 * downtime)) + 1.0).max(1.0) as usize;
    let percent = format!("{:.decimals$}", 100.0 * (1.0 - downtime));
    let percent = percent.trim_end_matches('0').trim_end_matches('.');
    let count = percent.chars().filter(|sign| *sign != '.').take_while(|digit| *digit == '9').count();
    match count {
        _ if count == 0 || downtime > 0.5 => texts::up(percent),
        1 => texts::up_with_nines(percent, texts::ONE_NINE),
        _ => texts::up_with_nines(percent, texts::nines(NUMBERS[(count - 2).min(NUMBERS.len() - 1)])),
    }
}

/// Such as `Writes are down 99 days a year`.
pub fn lead(requests: Requests, downtime: f64, is_complete: bool) -> String {
    let name = if requests == Requests::Writes { texts::WRITES } else { texts::READS };
    let duration = duration(downtime);
    texts::are_down(name, if is_complete { duration } else { texts::about(duration) })
}

/// A clause that begins with “because”, if the runs show a simple reason for the downtime of writes.
pub fn reason(year: &Year, uptime: f64) -> Option<String> {
    let pauses = year.pauses(Requests::Writes, uptime);
    if pauses > year.downtime(Requests::Writes, uptime) / 2.0 {
        let seconds = pauses * DAYS * SECONDS_PER_DAY / year.crashes(uptime);
        return Some(texts::because_of_pauses(units::span(Span::from_ms(
            10 * round(seconds * 100.0).max(1),
        ))));
    }
    year.need(Requests::Writes).map(texts::because_a_write)
}

/// The reason why reads are down for another time than writes.
pub fn about_reads(year: &Year) -> Option<String> {
    match year.need(Requests::Reads).filter(|need| Some(need) != year.need(Requests::Writes).as_ref())? {
        Need::Node(name) => Some(texts::only_serves_reads(name)),
        need => Some(texts::a_read(need)),
    }
}

pub fn heading(down: usize) -> String {
    if down == 0 { texts::ALL_UP.to_owned() } else { texts::down(down) }
}

/// `work`, `fail` or a part, such as `33% fail`.
pub fn result(failed: f64) -> String {
    match round(100.0 * failed) {
        _ if failed == 0.0 => texts::WORK.to_owned(),
        _ if failed == 1.0 => texts::FAIL.to_owned(),
        0 => texts::FEW_FAIL.to_owned(),
        100 => texts::MOST_FAIL.to_owned(),
        percent => texts::some_fail(percent),
    }
}

/// Such as `writes work`. A part has no room for the noun.
pub fn result_of_writes(failed: f64) -> String {
    if failed == 0.0 || failed == 1.0 { texts::of_writes(result(failed)) } else { result(failed) }
}

/// The sentences that account for the downtime of writes. There are none if one group explains it all.
pub fn sum(year: &Year, uptime: f64) -> Vec<String> {
    let (total, pauses) = (year.downtime(Requests::Writes, uptime), year.pauses(Requests::Writes, uptime));
    let per_year = unit(total).1;
    let lost = |group: &Group| group.time * group.failed[Requests::Writes as usize];
    let groups = year.groups(uptime);
    let terms: Vec<u64> = groups
        .iter()
        .map(lost)
        .chain([pauses])
        .map(|time| round(time * per_year))
        .filter(|term| *term > 0)
        .collect();
    let sign = if terms.iter().sum::<u64>() == round(total * per_year) { "=" } else { "≈" };
    let added = terms.iter().map(u64::to_string).collect::<Vec<_>>().join(" + ");
    let sentences = [
        (terms.len() > 1).then(|| texts::sum(added, sign, duration(total))),
        (pauses > NOTABLE_PAUSES * total).then(|| texts::pauses(duration(pauses))),
        (year.has_fixed_clients && year.need(Requests::Writes).is_none())
            .then(|| texts::FIXED_CLIENTS.to_owned()),
    ];
    sentences.into_iter().flatten().collect()
}

impl fmt::Display for Need {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&match self {
            Self::AtLeast(1, 1) => texts::NEEDS_ITS_NODE.to_owned(),
            Self::AtLeast(1, _) => texts::NEEDS_ANY.to_owned(),
            Self::AtLeast(2, 2) => texts::NEEDS_BOTH.to_owned(),
            Self::AtLeast(count, nodes) if count == nodes => texts::needs_all(nodes),
            Self::AtLeast(count, nodes) => texts::needs_some(count, nodes),
            Self::Node(name) => texts::needs_node(name),
        })
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&match self {
            Self::TooManyNodes(nodes) => texts::too_many_nodes(MOST_NODES, nodes),
            Self::Trial(Failure::TooManyEvents) => texts::TOO_MANY_EVENTS.to_owned(),
            Self::Trial(Failure::Invalid(problem)) => texts::invalid(problem),
        })
    }
}
