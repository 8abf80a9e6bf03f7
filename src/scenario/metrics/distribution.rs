//! The distribution of measured times, as a high dynamic range histogram (Gil Tene's HdrHistogram) with three significant
//! digits.
//!
//! Its quantiles are within 0.1 % of the exact ones. Only charts use it; the named metrics stay exact
//! ([`crate::metrics`]).

use hdrhistogram::Histogram;
use netsplit_sim::time::Span;

const DIGITS: u8 = 3;
/// Longer times are recorded as this one: two days.
const MOST: u64 = 2 * 24 * 3_600 * 1_000_000_000;

/// The quantiles that are marked, with their names.
pub const QUANTILES: [(f64, &str); 5] =
    [(0.5, "p50"), (0.9, "p90"), (0.99, "p99"), (0.999, "p99.9"), (0.9999, "p99.99")];

#[derive(Clone, Debug)]
pub struct Distribution {
    histogram: Histogram<u64>,
    least: Option<Span>,
    most: Option<Span>,
}

impl Default for Distribution {
    fn default() -> Self {
        // The bounds are constants, and the histogram takes them: its own rules ask for 1 to 5 digits and a range of
        // at least two.
        let mut histogram =
            Histogram::new_with_bounds(1, 4, DIGITS).expect("bounds that a histogram can have");
        histogram.auto(true);
        Self { histogram, least: None, most: None }
    }
}

impl Distribution {
    pub fn add(&mut self, time: Span) {
        // It grows by itself up to a range that every machine has room for.
        if self.histogram.record(time.0.min(MOST)).is_err() {
            return;
        }
        self.least = Some(self.least.map_or(time, |least| least.min(time)));
        self.most = Some(self.most.map_or(time, |most| most.max(time)));
    }

    pub fn count(&self) -> u64 {
        self.histogram.len()
    }

    /// Exact.
    pub fn max_ms(&self) -> Option<f64> {
        self.most.map(Span::as_ms)
    }

    /// By nearest rank, within 0.1 %.
    pub fn quantile_ms(&self, share: f64) -> Option<f64> {
        let (least, most) = (self.least?, self.most?);
        // The rank is computed here, so that no rounding can move it by one.
        let count = self.count() as f64;
        let rank = libm::ceil(share * count - 1e-6).clamp(1.0, count);
        let value = Span(self.histogram.value_at_quantile((rank - 0.5) / count));
        // A bucket's value may lie beyond the ends.
        Some(value.max(least).min(most).as_ms())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::metrics::samples::Samples;
    use netsplit_sim::random::{Purpose, stream};

    fn drawn(seed: u64, count: usize) -> Vec<Span> {
        let mut random = stream(seed, Purpose::Workload, 0, 0);
        // From microseconds to minutes.
        (0..count).map(|_| Span::from_ms_f64(libm::exp(random.unit() * 18.0 - 6.0))).collect()
    }

    #[test]
    fn quantiles_are_within_a_thousandth_of_the_exact_ones() {
        for count in [1, 2, 10, 999, 20_000] {
            let (mut exact, mut spread) = (Samples::default(), Distribution::default());
            for time in drawn(count as u64, count) {
                exact.add(time);
                spread.add(time);
            }
            assert_eq!(spread.count(), count as u64);
            assert_eq!(spread.max_ms(), exact.max_ms());
            for (share, name) in QUANTILES {
                let exact = exact.quantile_ms(libm::round(share * 10_000.0) as usize).expect("not empty");
                let got = spread.quantile_ms(share).expect("not empty");
                assert!((got - exact).abs() <= exact * 0.001, "{name} of {count}: {got} for {exact}");
            }
        }
    }

    #[test]
    fn the_longest_times_do_not_break_it() {
        let mut spread = Distribution::default();
        assert_eq!(spread.quantile_ms(0.5), None);
        for ns in [0, 1, 2, u64::MAX, MOST] {
            spread.add(Span(ns));
        }
        assert_eq!(spread.count(), 5);
        assert_eq!(spread.max_ms(), Some(Span(u64::MAX).as_ms()));
        assert_eq!(spread.quantile_ms(0.2), Some(0.0));
    }
}
