//! Measures a chart's values for each time window of the run. A finished window is measured once and cached, so that even with
//! a hundred thousand operations only the last window costs anything.

use std::collections::BTreeMap;

use netsplit_scenario::Metrics;
use netsplit_scenario::metrics::availability::Outages;
use netsplit_scenario::metrics::{Point, PointOutcome};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::time::{Span, Time};

use super::choice::{ChartKind, Kinds};

const DOTS: usize = 24;

#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Measured {
    /// By column; `None` where nothing was measured.
    pub(crate) values: Vec<Option<f64>>,
    /// How many operations, reads, writes or messages the chart counted.
    pub(crate) count: u64,
    /// Whether its messages have been dropped from the trace, and so could not be counted.
    pub(crate) is_cleared: bool,
    pub(crate) slowest: Option<OpId>,
    pub(crate) dots: Vec<Point>,
    settled: bool,
}

/// The cache of finished windows for the current chart and run.
#[derive(Clone, Debug, Default)]
pub(crate) struct Windows {
    of: Option<(ChartKind, Kinds, Span, Vec<NodeId>)>,
    windows: BTreeMap<u64, Measured>,
    now: Time,
    /// The number of finished operations, and the last of them. A mismatch means that the run's past has changed.
    last: Option<(usize, OpId)>,
    /// Counts the windows that were measured, so that tests can check the cache.
    pub(crate) measured: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct Query<'a> {
    pub(crate) chart: ChartKind,
    pub(crate) kinds: Kinds,
    pub(crate) step: Span,
    pub(crate) nodes: Vec<NodeId>,
    /// With sharding, no write is ever on all nodes.
    pub(crate) is_sharded: bool,
    pub(crate) metrics: &'a Metrics,
    pub(crate) outages: Outages,
    pub(crate) now: Time,
}

impl Windows {
    pub(crate) fn invalidate(&mut self) {
        *self = Self { measured: self.measured, ..Self::default() };
    }

    pub(crate) fn between(&mut self, query: &Query<'_>, from: u64, to: u64) -> Vec<(u64, Measured)> {
        let points = query.metrics.points();
        let same_past = self.last.is_none_or(|(count, op)| {
            count.checked_sub(1).and_then(|last| points.get(last)).is_some_and(|point| point.op == op)
        });
        let of = Some((query.chart, query.kinds, query.step, query.nodes.clone()));
        if self.of != of || query.now < self.now || !same_past {
            self.invalidate();
            self.of = of;
        }
        self.now = query.now;
        self.last = points.last().map(|point| (points.len(), point.op));
        self.windows = self.windows.split_off(&from);
        let mut all = Vec::new();
        for number in from..to {
            let start = Time(number.saturating_mul(query.step.0));
            let end = start + query.step;
            if let Some(kept) = self.windows.get(&number) {
                all.push((number, kept.clone()));
                continue;
            }
            self.measured += 1;
            let measured = measure(query, start, end);
            // More may still happen at this very instant.
            if end <= query.now && measured.settled {
                self.windows.insert(number, measured.clone());
            }
            all.push((number, measured));
        }
        all
    }
}

fn quantile(sorted: &[u64], percentile: usize) -> Option<f64> {
    let rank = (sorted.len() * percentile).div_ceil(100).max(1);
    sorted.get(rank - 1).map(|ns| *ns as f64 / 1e6)
}

fn measure(query: &Query<'_>, from: Time, to: Time) -> Measured {
    let is_over = to <= query.now;
    let mut measured = Measured { settled: true, ..Measured::default() };
    let seconds = query.step.0 as f64 / 1e9;
    let points = query.metrics.points_between(from, to).iter().filter(|point| query.kinds.has(point.kind));
    let points: Vec<&Point> = points.collect();
    let ended = points.len() as f64;
    let succeeded = points.iter().filter(|point| point.outcome == PointOutcome::Success).count() as f64;
    measured.count = points.len() as u64;
    let rate = |amount: f64| is_over.then_some(amount / seconds);
    match query.chart {
        ChartKind::Latency => latencies(&points, &mut measured),
        ChartKind::Distribution => {}
        ChartKind::Throughput => measured.values = vec![rate(succeeded), rate(ended - succeeded)],
        ChartKind::Availability => {
            // An operation's outcome affects the availability of every window since its call.
            measured.settled = false;
            let time = query.outages.between(from, to).availability();
            measured.values =
                vec![time.map(|share| share * 100.0), (ended > 0.0).then_some(succeeded / ended * 100.0)];
        }
        ChartKind::Staleness => staleness(query, from, to, &mut measured),
        ChartKind::Visible => visible(query, from, to, &mut measured),
        ChartKind::Queue | ChartKind::Utilisation => {
            for node in query.nodes.iter().copied() {
                let work = query.metrics.node_work(node, from, to).filter(|_| is_over);
                if query.chart == ChartKind::Queue {
                    measured.values.push(work.and_then(|work| work.queue_mean));
                    measured.values.push(work.map(|work| f64::from(work.queue_max)));
                } else {
                    measured.values.push(work.and_then(|work| work.utilisation).map(|share| share * 100.0));
                }
            }
        }
        ChartKind::Traffic => {
            let sent = query.metrics.traffic(from, to);
            (measured.count, measured.is_cleared) = (sent.map_or(0, |sent| sent.messages), sent.is_none());
            let rates = sent.map(|sent| [rate(sent.messages as f64), rate(sent.bytes as f64 / 1_000.0)]);
            measured.values = rates.unwrap_or_default().into();
        }
    }
    measured
}

fn latencies(points: &[&Point], measured: &mut Measured) {
    let succeeded = points.iter().filter(|point| point.outcome == PointOutcome::Success);
    let slowest = succeeded.clone().max_by(|a, b| a.latency_ms.total_cmp(&b.latency_ms));
    measured.slowest = slowest.map(|point| point.op);
    let mut took: Vec<u64> = succeeded.map(|point| Span::from_ms_f64(point.latency_ms).0).collect();
    took.put_in_order();
    measured.values = vec![quantile(&took, 50), quantile(&took, 99)];
    // With many operations, only an evenly spaced sample gets dots. The slowest always gets one.
    let every = points.len().div_ceil(DOTS).max(1);
    let sample = points.iter().enumerate();
    let sample = sample.filter(|(place, point)| place % every == 0 || Some(point.op) == measured.slowest);
    measured.dots = sample.map(|(_, point)| **point).collect();
}

fn staleness(query: &Query<'_>, from: Time, to: Time, measured: &mut Measured) {
    measured.count = 0;
    let (mut versions, mut most) = (0u64, 0u32);
    let mut ages = Vec::new();
    for (behind, age) in query.metrics.staleness_between(from, to) {
        measured.count += 1;
        versions += u64::from(behind);
        most = most.max(behind);
        if behind > 0 {
            ages.push(age.0);
        }
    }
    ages.put_in_order();
    let read = |value: f64| (measured.count > 0).then_some(value);
    measured.values = vec![
        read(versions as f64 / measured.count.max(1) as f64),
        read(f64::from(most)),
        quantile(&ages, 50),
        quantile(&ages, 99),
    ];
}

/// How long writes called in this window took to become visible, over all replicas. That is known only later.
fn visible(query: &Query<'_>, from: Time, to: Time, measured: &mut Measured) {
    let writes = query.metrics.writes();
    let start = writes.partition_point(|write| write.invoked < from);
    let end = writes.partition_point(|write| write.invoked < to).max(start);
    let (mut took, mut missing) = (Vec::new(), 0u64);
    for write in &writes[start..end] {
        for (_, at) in query.metrics.visible_at(write) {
            match at {
                Some(at) => took.push(at.since(write.invoked).0),
                None => missing += 1,
            }
        }
    }
    took.put_in_order();
    measured.count = (end - start) as u64;
    measured.settled = missing == 0;
    measured.values = vec![quantile(&took, 50), quantile(&took, 99)];
    if !query.is_sharded {
        measured.values.push((measured.count > 0).then_some(missing as f64));
    }
}
