//! Distributions by percentile, drawn in the style of HdrHistogram, and availability in nines.

use netsplit_chart::{Axis, Cell, Chart, Form, Place, Plot, Row, Series, Table};
use netsplit_scenario::metrics::distribution::{Distribution, QUANTILES};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::time::Time;

use super::texts;
use crate::inspect::charts::choice::{QUANTITIES, quantity};
use crate::state::run::Run;
use crate::units;

/// The percentiles go up to this many nines.
const NINES: f64 = 4.0;
const SEGMENTS: u32 = 80;
/// Percentiles besides those that every chart shows.
const EXTRA_PERCENTILES: [(f64, &str); 6] =
    [(0.1, "p10"), (0.25, "p25"), (0.75, "p75"), (0.95, "p95"), (0.995, "p99.5"), (0.9995, "p99.95")];

/// The distribution of a quantity up to now. The names are empty for a single run.
pub fn of_runs(runs: &[(&str, &Run)], id: &str) -> Chart {
    let measured = |(name, run): &(_, &Run)| {
        let end = Time(run.session.now().0.saturating_add(1));
        (*name, run.session.cached_metrics().distribution(quantity(id), Time::ZERO, end))
    };
    spread(&runs.iter().map(measured).collect::<Vec<_>>(), id)
}

fn nines(share: f64) -> f64 {
    (-libm::log10(1.0 - share)).min(NINES)
}

/// Percentiles by their number of nines, so that the tail has room.
fn percentile_axis() -> Axis {
    let ticks = [(0.0, "0"), (1.0, "90"), (2.0, "99"), (3.0, "99.9"), (4.0, "99.99")];
    Axis {
        title: texts::PERCENTILE.to_owned(),
        to: NINES,
        ticks: ticks.map(|(nines, text)| (nines, text.to_owned())).to_vec(),
        ..Axis::default()
    }
}

pub fn spread(runs: &[(&str, Distribution)], id: &str) -> Chart {
    let most = runs.iter().filter_map(|(_, measured)| measured.max_ms()).fold(0.0, f64::max);
    let across = percentile_axis();
    let mut series = Vec::new();
    for (place, (name, measured)) in runs.iter().enumerate() {
        // Beyond 1 − 1/n, every percentile would be the longest sample.
        let last = libm::log10(measured.count().max(1) as f64).min(NINES);
        let point = |step: u32| {
            let nines = last * f64::from(step) / f64::from(SEGMENTS);
            (nines, measured.quantile_ms(1.0 - libm::pow(10.0, -nines)))
        };
        let ink = if name.is_empty() { "first" } else { ["other-0", "other-1"][place.min(1)] };
        series.push(Series::new(name, Form::Line, ink, (0..=SEGMENTS).map(point).collect()));
    }
    let mut shares: Vec<(f64, &str)> = EXTRA_PERCENTILES.into_iter().chain(QUANTILES).collect();
    shares.put_in_order_by(|a, b| a.0.total_cmp(&b.0));
    let count = runs.iter().map(|(_, measured)| measured.count()).max().unwrap_or(1);
    let (mut at, mut rows) = (Vec::new(), Vec::new());
    for (share, percentile) in shares.into_iter().chain([(1.0, texts::LONGEST)]) {
        let value = |(_, measured): &(&str, Distribution)| {
            let enough = share <= 0.5 || (1.0 - share) * measured.count() as f64 >= 1.0 - 1e-9;
            if share < 1.0 { measured.quantile_ms(share).filter(|_| enough) } else { measured.max_ms() }
        };
        let values: Vec<Option<f64>> = runs.iter().map(value).collect();
        if values.iter().any(Option::is_some) {
            at.push(if share < 1.0 { nines(share) } else { libm::log10(count as f64).min(NINES) });
            rows.push(Row::new(Cell::Text(percentile.to_owned()), values));
        }
    }
    // The usual percentiles are also listed as text.
    let marks = rows.iter().map(|row: &Row| (row.cells[0].text(""), row));
    let marks = marks.filter(|(name, _)| EXTRA_PERCENTILES.iter().all(|(_, other)| name != other));
    let note = |(place, (name, _)): (usize, &(&str, Distribution))| {
        let marks = marks.clone().map(|(name, row)| format!("{name} {}", row.cells[place + 1].text("ms")));
        format!("{name} {}", marks.collect::<Vec<_>>().join(" · ")).trim().to_owned()
    };
    let notes: Vec<String> = runs.iter().enumerate().map(note).collect();
    let counts: Vec<String> =
        runs.iter().map(|(_, measured)| units::grouped(measured.count() as f64)).collect();
    let title = QUANTITIES.iter().find(|(known, _)| *known == id).map_or("", |(_, title)| title);
    let about = texts::samples(counts.join(texts::AND));
    let mut table = Table::new(about.clone(), &[(texts::PERCENTILE, "")], rows);
    table.columns.extend(
        runs.iter().map(|(name, _)| (if name.is_empty() { texts::AT_MOST } else { *name }.to_owned(), "ms")),
    );
    let place = |(row, x): (usize, f64)| Place::column(row as u64, x, table.words(row));
    Chart {
        name: if runs.len() > 1 { "compare-spread" } else { "spread" }.to_owned(),
        title: title.to_owned(),
        spoken: texts::spoken_percentiles(title, notes.join("; ")),
        plots: vec![Plot { across, up: Axis::from_zero(most), series, ..Plot::default() }],
        height: 138.0,
        places: at.into_iter().enumerate().map(place).collect(),
        table,
        about,
        notes,
        ..Chart::default()
    }
}

/// Describes availability in nines, as downtime per year, and as a fraction of operations.
pub(crate) fn availability(run: &Run) -> String {
    let metrics = run.session.cached_metrics();
    let [time, nines, lost, operations] =
        ["availability_by_time", "nines", "downtime_per_year_s", "availability"]
            .map(|name| metrics.value(name));
    let (Some(time), Some(lost)) = (time, lost) else { return texts::NO_RESPONSES_YET.to_owned() };
    let Some(nines) = nines else {
        return texts::NO_DOWNTIME.to_owned();
    };
    let operations =
        operations.map_or_else(String::new, |share| texts::and_operations(units::percent(share)));
    texts::served(units::percent(time), libm::floor(nines * 10.0) / 10.0, duration(lost), &operations)
}

fn duration(seconds: f64) -> String {
    let of = |number: f64, unit: &str| format!("{} {unit}", units::three_digits(number));
    match seconds {
        s if s >= 2.0 * 86_400.0 => of(s / 86_400.0, "days"),
        s if s >= 2.0 * 3_600.0 => of(s / 3_600.0, "hours"),
        s if s >= 120.0 => of(s / 60.0, "minutes"),
        s => of(s, "s"),
    }
}

/// The quantity that percentile charts show, in the chart panel and in comparisons.
pub struct Percentiles {
    quantity: &'static str,
}

impl Default for Percentiles {
    fn default() -> Self {
        Self { quantity: QUANTITIES[1].0 }
    }
}

impl Percentiles {
    /// Its name in [`QUANTITIES`].
    pub fn quantity(&self) -> &'static str {
        self.quantity
    }

    pub fn choose(&mut self, quantity: &'static str) {
        self.quantity = quantity;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn downtime_per_year_matches_the_published_table_of_nines() {
        let year =
            |share: f64| duration(netsplit_scenario::metrics::availability::downtime_per_year_s(share));
        let published = ["36.5 days", "3.65 days", "8.77 hours", "52.6 minutes", "5.26 minutes", "31.6 s"];
        let shares = [0.9, 0.99, 0.999, 0.9999, 0.99999, 0.999999];
        assert_eq!(shares.map(year), published);
    }

    #[test]
    fn a_curve_ends_where_the_samples_end() {
        let mut measured = Distribution::default();
        for ms in 1..=100 {
            measured.add(netsplit_sim::time::Span::from_ms(ms));
        }
        let chart = spread(&[("", measured)], "read");
        let points = &chart.plots[0].series[0].points;
        let (first, last) = (points[0], points[points.len() - 1]);
        assert!(first.0 == 0.0 && (last.0 - 2.0).abs() < 1e-9, "{last:?}");
        assert!(
            last.1.is_some_and(|ms| ms > 98.0) && first.1.is_some_and(|ms| ms < 3.0),
            "{first:?} {last:?}"
        );
        assert!(points.windows(2).all(|pair| pair[1].1 >= pair[0].1));
        assert_eq!(chart.places.len(), 8, "up to p99 and the longest");
        assert!(chart.places[4].words.starts_with("percentile p90 · at most 90"), "{:?}", chart.places[4]);
    }
}
