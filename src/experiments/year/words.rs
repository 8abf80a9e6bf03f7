//! Puts a year into words, for the lab and the command line.

use std::fmt;

use netsplit_scenario::describe::units;
use netsplit_sim::collections::sorting::InOrder;

use super::{
    DAYS, Forecast, Group, MOST_NODES, Need, Problem, Reason, Requests, SECONDS_PER_DAY, Year, texts,
};
use crate::trial::Failure;
use crate::trial::crashes::Hindrance;

pub const LEFT_OUT: &str = texts::LEFT_OUT;
pub const FAILED_SITE: &str = texts::FAILED_SITE;
const NUMBERS: [&str; 8] = ["two", "three", "four", "five", "six", "seven", "eight", "nine"];
/// The pauses are mentioned from this part of the downtime on.
const NOTABLE_PAUSES: f64 = 0.05;

/// The headline mentions them from this part on.
const MAJOR_PAUSES: f64 = 0.2;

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
pub fn lead(forecast: &Forecast<'_>, is_complete: bool) -> String {
    let duration = duration(forecast.downtime(Requests::Writes));
    texts::writes_are_down(match is_complete {
        _ if forecast.year.is_bound => texts::at_most(duration),
        true => duration,
        false => texts::about(duration),
    })
}

/// A clause that begins with “because”, if the runs show a simple reason for the downtime of writes.
pub fn reason(forecast: &Forecast<'_>) -> Option<String> {
    let has_pauses = forecast.pauses(Requests::Writes) > MAJOR_PAUSES * forecast.downtime(Requests::Writes);
    Some(match forecast.reason()? {
        Reason::Hindrance(Hindrance::Overload, true) => texts::ALWAYS_OVERLOADED.to_owned(),
        Reason::Hindrance(Hindrance::Overload, false) => texts::OVERLOADED_AFTER_CRASH.to_owned(),
        Reason::Hindrance(Hindrance::Latency, true) => texts::ALWAYS_SLOW.to_owned(),
        Reason::Hindrance(Hindrance::Latency, false) => texts::SLOW_AFTER_CRASH.to_owned(),
        Reason::Hindrance(Hindrance::NoPromotion, _) => texts::NO_PROMOTION.to_owned(),
        Reason::Hindrance(Hindrance::NoRecovery, _) => return None,
        Reason::Pauses(pause) => texts::because_of_pauses(units::span(pause)),
        Reason::Site { name, nodes, of } if nodes == of => texts::because_of_only_site(name),
        Reason::Site { name, nodes, of } => texts::because_of_site(nodes, of, name),
        Reason::Sites(Some(need)) => texts::because_of_sites_and(need),
        Reason::Sites(None) => texts::BECAUSE_OF_SITES.to_owned(),
        Reason::Need(need) if has_pauses => texts::because_of_pauses_and(need),
        Reason::Need(need) => texts::because_a_write(need),
    })
}

/// The reason why reads are down for another time than writes.
pub fn about_reads(year: &Year) -> Option<String> {
    match year.need(Requests::Reads).filter(|need| Some(need) != year.need(Requests::Writes).as_ref())? {
        Need::Nodes(names) if names.len() == 1 => Some(texts::only_serves_reads(&names[0])),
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

/// Rounds some terms so that they add up to their rounded sum. Those that lose most by rounding down are rounded up.
fn round_together(terms: &[f64]) -> Vec<u64> {
    let mut rounded: Vec<u64> = terms.iter().map(|term| *term as u64).collect();
    let mut by_remainder: Vec<usize> = (0..terms.len()).collect();
    by_remainder.put_in_order_by_key(|index| ((1.0 - terms[*index].fract()) * 1e9) as u64);
    let missing = round(terms.iter().sum()).saturating_sub(rounded.iter().sum());
    by_remainder.into_iter().take(missing as usize).for_each(|index| rounded[index] += 1);
    rounded
}

/// The sentences that account for the downtime of writes. There are none if one group explains it all.
pub fn sum(forecast: &Forecast<'_>) -> Vec<String> {
    let (total, pauses) = (forecast.downtime(Requests::Writes), forecast.pauses(Requests::Writes));
    let (year, per_year) = (forecast.year, unit(total).1);
    let lost = |group: Group| group.time * group.failed[Requests::Writes as usize];
    let times = forecast.groups().into_iter().map(lost).chain([pauses]);
    let mut terms = round_together(&times.map(|time| time * per_year).collect::<Vec<_>>());
    terms.retain(|term| *term > 0);
    let adds_up = terms.len() > 1 && terms.iter().sum::<u64>() == round(total * per_year);
    let added = terms.iter().map(u64::to_string).collect::<Vec<_>>().join(" + ");
    let has_no_rule = year.need(Requests::Writes).is_none() && forecast.reason().is_none();
    let sentences = [
        adds_up.then(|| texts::sum(added, duration(total))),
        (pauses > NOTABLE_PAUSES * total).then(|| texts::pauses(duration(pauses))),
        (year.has_fixed_clients && has_no_rule).then(|| texts::FIXED_CLIENTS.to_owned()),
        year.is_bound.then(|| texts::BOUND.to_owned()),
    ];
    sentences.into_iter().flatten().collect()
}

/// A number of events in a year, such as `110` or `0.4`.
pub fn times(count: f64) -> String {
    match count {
        0.0 => "0".to_owned(),
        ..0.05 => texts::UNDER_A_TENTH.to_owned(),
        ..9.95 => format!("{count:.1}"),
        _ => units::grouped(libm::round(count)),
    }
}

/// Such as `81 end an outage`.
pub fn urgent(forecast: &Forecast<'_>) -> String {
    texts::urgent(times(forecast.urgent_repairs()))
}

impl fmt::Display for Need {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&match self {
            Self::AtLeast(1, 1) => texts::NEEDS_ITS_NODE.to_owned(),
            Self::AtLeast(1, _) => texts::NEEDS_ANY.to_owned(),
            Self::AtLeast(2, 2) => texts::NEEDS_BOTH.to_owned(),
            Self::AtLeast(count, nodes) if count == nodes => texts::needs_all(nodes),
            Self::AtLeast(count, nodes) => texts::needs_some(count, nodes),
            Self::Nodes(names) => texts::needs_node(netsplit_texts::listed(names, "and")),
        })
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&match self {
            Self::TooManyNodes(nodes) => texts::too_many_nodes(MOST_NODES, nodes),
            Self::Trial(Failure::TooManyEvents) => texts::TOO_MANY_EVENTS.to_owned(),
            Self::NoRecovery => texts::NO_RECOVERY.to_owned(),
            Self::Trial(Failure::Invalid(problem)) => texts::invalid(problem),
        })
    }
}
