//! Measures queueing and batching, with open-loop clients and a node that processes one message at a time.

use netsplit_sim::setup::{ClientSetup, LinkQuality, Mix, NodeSetup, Pace, Setup};
use netsplit_sim::time::{Span, Time};

use super::driver::{Driver, latency, setup};
use super::{Effort, Figure};
use crate::texts;

/// Measures an M/M/1 queue, which has Poisson arrivals and exponential service times.
pub(super) fn one_queue(effort: Effort) -> Vec<Figure> {
    let (clusters, most) = effort.choose((1, 3), (20, 4));
    let loads = [0.5, 0.8, 0.9, 0.95];
    let figure = |&load: &f64| {
        let response: Vec<f64> =
            (0..clusters).flat_map(|seed| responses((load * 100.0) as u64 * 1_000 + seed, load)).collect();
        // The variance of the sample mean, given that consecutive response times are correlated (Whitt,
        // Planning Queueing Simulations, 1989).
        let polynomial = load * (2.0 + load * (5.0 - load * (4.0 - load)));
        let idle = 1.0 - load;
        let variance = polynomial / (idle * idle * idle * idle) / response.len() as f64;
        Figure::new(
            texts::response_time(load * 100.0),
            response.iter().sum::<f64>() / response.len() as f64,
            1.0 / idle,
            3.0 * libm::sqrt(variance),
        )
        .with_note(if load >= 0.9 { texts::LONG_MEMORY } else { "" })
    };
    loads.iter().take(most).map(figure).collect()
}

/// The number of operations in one run. The first [`WARM_UP`] are ignored, because the queue starts out
/// empty.
const OPERATIONS: u32 = 100_000;
const WARM_UP: usize = 5_000;

/// The response times of one run, as multiples of the mean service time of 1 ms.
fn responses(seed: u64, load: f64) -> Vec<f64> {
    let client = ClientSetup {
        pace: Pace::Open { per_second: load * 1_000.0 },
        mix: Mix { read: 1, ..Mix::default() },
        timeout: Span::from_s(3),
        operations: Some(OPERATIONS),
        ..ClientSetup::default()
    };
    let mut setup = setup(seed, 1, &[0], &client);
    setup.nodes[0] = NodeSetup { service: Span::from_ms(1), service_varies: true, ..NodeSetup::default() };
    let mut driver = Driver::new("single", &setup, &[]);
    driver.run_until_idle();
    let operations = &driver.cluster().history().operations;
    operations.iter().skip(WARM_UP).filter_map(|operation| Some(latency(operation)?.as_ms())).collect()
}

/// Each row has a batch size, the maximum throughput per millisecond, an operation's mean wait for its batch
/// in milliseconds, and a rounding error.
const BATCHES: &[(u16, f64, f64, f64)] = &[
    (1, 0.98, 0.0, 0.005),
    (10, 8.33, 0.23, 0.005),
    (25, 16.7, 0.6, 0.05),
    (50, 25.0, 1.2, 0.05),
    (100, 33.3, 2.5, 0.05),
    (500, 45.5, 12.5, 0.05),
];

const ARRIVALS: f64 = 20.0;

/// Measures batching at a node that takes 1 ms for a batch, plus 0.02 ms for each operation in it.
pub(super) fn batching(effort: Effort) -> Vec<Figure> {
    let operations = effort.choose(20_000, 200_000);
    let mut figures = Vec::new();
    for &(batch, capacity, wait, rounding) in BATCHES {
        let b = f64::from(batch);
        let exact = b / (1.0 + 0.02 * b);
        figures.push(Figure::new(
            texts::batch_throughput(batch),
            throughput(batch, 1.2 * exact),
            capacity,
            rounding + 0.002 * capacity,
        ));
        let exact = (b - 1.0) / 2.0 / ARRIVALS;
        // The tolerance is the table's rounding error plus three standard errors.
        let within =
            (exact - wait).abs() + 3.0 * deviation_of_wait(b) / libm::sqrt(f64::from(operations) / b);
        figures.push(Figure::new(texts::batch_wait(batch), added_wait(batch, operations), wait, within));
    }
    figures
}

/// The standard deviation of the mean wait in one batch. The first k operations all wait through the k-th
/// interval between arrivals.
fn deviation_of_wait(b: f64) -> f64 {
    libm::sqrt((b - 1.0) * b * (2.0 * b - 1.0) / 6.0) / b / ARRIVALS
}

fn open(seed: u64, batch: u16, per_ms: f64, operations: u32) -> Setup {
    let client = ClientSetup {
        pace: Pace::Open { per_second: per_ms * 1_000.0 },
        mix: Mix { read: 1, ..Mix::default() },
        batch,
        linger: Span::from_s(50),
        timeout: Span::from_s(100),
        operations: Some(operations),
        ..ClientSetup::default()
    };
    let mut setup = setup(seed, 1, &[0], &client);
    setup.network = LinkQuality { base: Span::ZERO, ..setup.network };
    setup
}

/// The throughput of an overloaded node, in operations per millisecond.
fn throughput(batch: u16, arrivals_per_ms: f64) -> f64 {
    let mut setup = open(1, batch, arrivals_per_ms, 24_000);
    setup.nodes[0] = NodeSetup {
        service: Span::from_ms(1),
        service_per_operation: Span::from_us(20),
        ..NodeSetup::default()
    };
    let mut driver = Driver::new("single", &setup, &[]);
    driver.run_until_idle();
    // Measure from the end of one batch to the end of another, in the middle of the run, where the queue is
    // never empty.
    let mut ends: Vec<Time> =
        driver.cluster().history().operations.iter().filter_map(|operation| operation.returned).collect();
    ends.sort_unstable();
    let (from, to) = (ends.len() / 4, ends.len() * 3 / 4);
    let first = ends.partition_point(|end| *end <= ends[from]);
    let last = ends.partition_point(|end| *end <= ends[to]);
    (last - first) as f64 / ends[last - 1].since(ends[first - 1]).as_ms()
}

/// The mean time that an operation waits for its batch to fill, at a node that takes no processing time.
fn added_wait(batch: u16, operations: u32) -> f64 {
    let mut driver = Driver::new("single", &open(2, batch, ARRIVALS, operations), &[]);
    driver.run_until_idle();
    let whole = operations - operations % u32::from(batch);
    let waits: Vec<f64> = (driver.cluster().history().operations.iter())
        .take(whole as usize)
        .filter_map(|operation| Some(latency(operation)?.as_ms()))
        .collect();
    waits.iter().sum::<f64>() / waits.len() as f64
}
