//! The table of a comparison: the settings that differ, and the check results and metrics of both runs.

use netsplit_checkers::VerdictKind::{Broken, Holds};
use netsplit_scenario::metrics::meters::{self, Reading, Window};
use netsplit_scenario::{Metric, Session};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::differences::{Difference, differences};
use super::presets::{Preset, presets};
use super::texts;
use crate::inspect::charts::{latency, percentiles};
use crate::results::checks::{self, CheckResult, MetricRow, Trend};
use crate::results::meters::timeline::first_change;
use crate::state::run::Run;
use crate::state::workspace::runs::Runs;
use crate::units;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct CompareTable {
    pub presets: Vec<Preset>,
    pub differs: Vec<Difference>,
    pub results: Vec<ResultComparison>,
    pub metrics: Vec<MetricComparison>,
    pub charts: [netsplit_chart::Chart; 2],
}

#[derive(Clone, Debug, PartialEq)]
pub struct ResultComparison {
    pub results: [CheckResult; 2],
    pub trend: Trend,
    pub word: &'static str,
}

#[derive(Clone, Debug, PartialEq)]
pub struct MetricComparison {
    /// Name, unit and meaning, from a run that has it.
    pub figure: MetricRow,
    /// For A and B; `None` where nothing was measured.
    pub values: [Option<f64>; 2],
    pub texts: [String; 2],
    pub difference: Option<f64>,
    pub text: String,
    pub trend: Trend,
    pub word: &'static str,
    /// False for a latency whose runs served too different a set of requests.
    pub is_comparable: bool,
    /// Whether it is among the important ones at the top.
    pub first: bool,
}

const AVAILABILITY: &str = "meters.availability";
const FORGED_READS: &str = "meters.forged_reads";

/// The metrics that can summarize a comparison, most important first, each with the smallest relative difference that counts.
const SUMMARY_METRICS: [(&str, f64); 8] = [
    (FORGED_READS, 0.1),
    ("thrown_away_writes", 0.1),
    ("moved.keys", 0.1),
    ("overwritten_writes", 0.1),
    (AVAILABILITY, 0.02),
    ("stale_reads", 0.1),
    ("write.p50_ms", 0.1),
    ("read.p50_ms", 0.1),
];

impl CompareTable {
    /// The most important metric that differs, and its trade-off: the most important one that goes the other way.
    pub fn gist(&self) -> Vec<&MetricComparison> {
        let mut differ = SUMMARY_METRICS.iter().filter_map(|(name, least)| {
            let row = self.metrics.iter().find(|row| row.figure.metric.name == *name && row.is_comparable)?;
            (row.difference?.abs() > least * row.values[0]?.max(row.values[1]?)).then_some(row)
        });
        let Some(first) = differ.next() else { return Vec::new() };
        [first].into_iter().chain(differ.find(|row| row.trend != first.trend)).collect()
    }
}

pub fn is_same_run(runs: &Runs) -> bool {
    runs.both().is_some_and(|[a, b]| a.session.hash() == b.session.hash())
}

/// `quantity` is the one that the percentile chart shows. Without a comparison the table is empty.
pub fn table(runs: &mut Runs, quantity: &'static str) -> CompareTable {
    let Some(mut runs) = runs.both_mut() else { return CompareTable::default() };
    // An election at the start of a run has nothing to do with the faults that are being compared.
    let from = runs.iter().filter_map(|run| first_change(&run.session)).min().unwrap_or(Time::ZERO);
    let [a, b] = runs.each_mut().map(|Run { session, .. }| {
        let window = Window { from, to: session.now().max(from) };
        let reading = Reading::by_load(&session.requests(window), session.scenario(), window);
        let rows = checks::metric_rows(&metrics(session, &reading), &[]);
        (checks::check_results(session, None), rows, reading)
    });
    let mut metrics = metric_rows(&a.1, &b.1);
    withhold_unfair_trends(&mut metrics, [&a.2, &b.2]);
    let runs = runs.map(|run| &*run);
    let mut results = result_rows(&a.0, &b.0);
    withhold_unseen_losses(&mut results, runs);
    CompareTable {
        presets: presets(runs[0]),
        differs: differences(runs),
        results,
        metrics,
        charts: [latency::compared(runs), percentiles::of_runs(&[("A", runs[0]), ("B", runs[1])], quantity)],
    }
}

/// The metrics of the whole run, and two that the meters measure in `reading`.
fn metrics(session: &mut Session, reading: &Reading) -> Vec<Metric> {
    let mut metrics = session.metrics().list().to_vec();
    let of_meters = meters::list(reading, session.scenario());
    let find = |name: &str| of_meters.iter().find(|metric| metric.name == name).cloned();
    metrics.extend(find(FORGED_READS));
    // The two runs share this row, even if only one of them has clients with different loads.
    let availability = find(&reading.metric("availability"));
    metrics.extend(availability.map(|metric| Metric { name: AVAILABILITY.to_owned(), ..metric }));
    for metric in &mut metrics {
        // Next to the meters, the plain word has to mean what it means there.
        metric.title = match (metric.name.as_str(), reading.window.from) {
            ("availability_by_time", _) => texts::AVAILABILITY_BY_TIME.to_owned(),
            (AVAILABILITY, Time::ZERO) => texts::AVAILABILITY.to_owned(),
            (AVAILABILITY, from) => texts::since(texts::AVAILABILITY, units::span(from.since(Time::ZERO))),
            _ => continue,
        };
    }
    metrics
}

/// A latency leaves out the requests that fail. So it is neither better nor worse if the runs serve different clients, or if
/// most requests of one run fail.
fn withhold_unfair_trends(rows: &mut [MetricComparison], readings: [&Reading; 2]) {
    for (prefix, of_writes) in [("write.", true), ("read.", false)] {
        let [a, b] = readings.map(|reading| reading.measured_clients(of_writes));
        let has_same_clients =
            a == b || readings.iter().all(|reading| reading.unserved_clients(of_writes) == 0);
        if has_same_clients && !readings.iter().any(|reading| reading.mostly_fails(of_writes)) {
            continue;
        }
        for row in rows.iter_mut().filter(|row| row.trend != Trend::Same) {
            // The latency of a single client has that client's name as a further part.
            let statistic = row.figure.metric.name.strip_prefix(prefix);
            if statistic.is_some_and(|statistic| statistic.ends_with("_ms") && !statistic.contains('.')) {
                (row.trend, row.word, row.is_comparable) = (Trend::Same, texts::CANT_TELL, false);
            }
        }
    }
}

/// A script's lost write is found only if a client notices it, so finding none doesn't make the script the better protocol.
fn withhold_unseen_losses(rows: &mut [ResultComparison], runs: [&Run; 2]) {
    let Some(scripted) = (0..2).find(|side| runs[*side].is_scripted() && !runs[1 - side].is_scripted())
    else {
        return;
    };
    for row in rows.iter_mut().filter(|row| row.trend != Trend::Same) {
        let own = &row.results[scripted];
        if own.name == Promise::NoLostWrites.checker() && own.kind == Holds {
            (row.trend, row.word) = (Trend::Same, texts::CANT_TELL);
        }
    }
}

fn result_rows(a: &[CheckResult], b: &[CheckResult]) -> Vec<ResultComparison> {
    let row = |a: &CheckResult| {
        let b = b.iter().find(|check| check.name == a.name)?;
        let (trend, word) = match ((a.kind, a.is_qualified), (b.kind, b.is_qualified)) {
            (a, b) if a == b => (Trend::Same, texts::SAME),
            (_, (Broken, _)) | ((Holds, false), (Holds, true)) => (Trend::Worse, texts::WORSE),
            ((Broken | Holds, _), (Holds, false)) => (Trend::Better, texts::BETTER),
            _ => (Trend::Same, texts::CANT_TELL),
        };
        Some(ResultComparison { results: [a.clone(), b.clone()], trend, word })
    };
    a.iter().filter_map(row).collect()
}

/// Metrics that are listed first in a comparison, in addition to those that are listed first for a single run.
const ALSO_FIRST: [&str; 6] = [
    AVAILABILITY,
    "moved.keys",
    "bytes_per_operation",
    "acknowledged_writes",
    "thrown_away_writes",
    "overwritten_writes",
];

/// The metrics of both runs: those of A in their order, and then those that only B has.
fn metric_rows(a: &[MetricRow], b: &[MetricRow]) -> Vec<MetricComparison> {
    let row = |figure: &MetricRow| {
        let name = figure.metric.name.as_str();
        let both = [a, b].map(|all| all.iter().find(|figure| figure.metric.name == name));
        let values = both.map(|figure| figure.and_then(|figure| figure.metric.value));
        let texts = both.map(|figure| figure.map_or(units::NO_SAMPLE, |figure| &figure.texts[1]).to_owned());
        let difference = values[0].zip(values[1]).map(|(a, b)| b - a);
        let (trend, word) = trend_of(name, figure.metric.unit, difference, values);
        MetricComparison {
            text: difference
                .map_or_else(|| units::NO_SAMPLE.to_owned(), |by| signed(by, figure.metric.unit, &texts)),
            difference,
            trend,
            word,
            is_comparable: true,
            first: figure.first || ALSO_FIRST.contains(&name),
            values,
            texts,
            figure: figure.clone(),
        }
    };
    let only_b = b.iter().filter(|figure| a.iter().all(|known| known.metric.name != figure.metric.name));
    // Skips metrics that neither run has measured.
    a.iter().chain(only_b).map(row).filter(|row| row.values != [None, None]).collect()
}

/// Formats a difference with its sign. Fractions differ by percentage points, because a percentage of a percentage is
/// misleading.
fn signed(by: f64, unit: &str, texts: &[String; 2]) -> String {
    let sign = if by > 0.0 { "+" } else { "−" };
    if by == 0.0 {
        "0".to_owned()
    } else if unit == "share" {
        texts::points(sign, units::three_digits(by.abs() * 100.0))
    } else if matches!(unit, "per hour" | "per million") {
        format!("{sign}{}", units::price(by.abs()))
    } else if texts.iter().all(|text| !text.contains('.')) && by == libm::round(by) {
        format!("{sign}{}", units::grouped(by.abs()))
    } else {
        format!("{sign}{}", units::three_digits(by.abs()))
    }
}

/// Whether a higher value of a metric is better for the clients; `None` if that depends.
fn more_is_better(name: &str) -> Option<bool> {
    let better = ["availability", "available", "nines", "throughput_per_s", "acknowledged_writes"];
    let worse = [
        "read.",
        "write.",
        "cas.",
        "add.",
        "insert.",
        "remove.",
        "visible",
        "stale_reads",
        FORGED_READS,
        "unknown_outcomes",
        "unseen_writes",
        "thrown_away_writes",
        "overwritten_writes",
        "refused",
        "diverged_keys",
        "siblings",
        "messages_per_operation",
        "bytes_per_operation",
        "price",
        "downtime",
        "queue",
        "wait",
        "balance",
        "moved.keys",
        "moved.bytes",
    ];
    if name.ends_with(".count") || name.ends_with(".share") {
        return None;
    }
    if name.ends_with(".downtime_per_year_s") || name.ends_with(".failures") || name.ends_with(".mttr_ms") {
        return Some(false);
    }
    if name.ends_with(".availability") || better.iter().any(|prefix| name.starts_with(prefix)) {
        return Some(true);
    }
    worse.iter().any(|prefix| name.starts_with(prefix)).then_some(false)
}

/// Smaller differences, relative to the larger value, count as about the same.
const NEGLIGIBLE: f64 = 0.02;

fn trend_of(
    name: &str,
    unit: &str,
    difference: Option<f64>,
    values: [Option<f64>; 2],
) -> (Trend, &'static str) {
    let most = values.into_iter().flatten().fold(0.0, |most: f64, value| most.max(value.abs()));
    // For availability, even a tenth of a percent may matter.
    let is_negligible = |by: f64| by.abs() <= most * NEGLIGIBLE && unit != "share";
    match (difference, more_is_better(name)) {
        (None, _) => (Trend::Same, ""),
        (Some(0.0), _) => (Trend::Same, texts::SAME),
        (Some(by), Some(_)) if is_negligible(by) => (Trend::Same, texts::ABOUT_THE_SAME),
        (Some(by), None) => (Trend::Same, if by > 0.0 { texts::MORE } else { texts::LESS }),
        (Some(by), Some(better)) if (by > 0.0) == better => (Trend::Better, texts::BETTER),
        _ => (Trend::Worse, texts::WORSE),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_difference_says_which_way_is_better() {
        let label =
            |name: &str, a: f64, b: f64, unit: &str| trend_of(name, unit, Some(b - a), [Some(a), Some(b)]).1;
        let way = |name: &str, by: f64| label(name, 1.0, 1.0 + by, "");
        assert_eq!(way("read.p50_ms", 2.0), "worse");
        assert_eq!(way("read.p50_ms", -2.0), "better");
        assert_eq!(way("availability", -0.1), "worse");
        assert_eq!(way("read.availability", 0.1), "better");
        assert_eq!(way("availability_by_time.mttr_ms", 1.0), "worse");
        assert_eq!(way("read.count", 3.0), "more");
        assert_eq!(way("stale_reads", 0.0), "the same");
        assert_eq!(label("read.p50_ms", 11.4, 11.3, ""), "about the same");
        assert_eq!(label("availability", 0.999, 0.99, "share"), "worse");
        assert_eq!(trend_of("read.p50_ms", "ms", None, [Some(1.0), None]).1, "");
    }

    #[test]
    fn a_share_differs_by_points() {
        let texts = |a: &str, b: &str| [a.to_owned(), b.to_owned()];
        assert_eq!(signed(0.044, "share", &texts("1 %", "5.4 %")), "+4.40 points");
        assert_eq!(signed(-2.5, "", &texts("10", "7.5")), "−2.50");
        assert_eq!(signed(0.0, "", &texts("1", "1")), "0");
        assert_eq!(signed(1_200.0, "count", &texts("51", "1,251")), "+1,200");
    }
}
