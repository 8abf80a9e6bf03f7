//! Theoretical predictions for some of a scenario's metrics.
//!
//! There is a prediction only if the scenario meets the formula's assumptions. Otherwise the chart shows just
//! the measurement.
//!
//! - **Speed of light**: no response arrives sooner than a round trip of light through fibre (200 km per ms),
//!   plus the base delay of both messages. This is a lower bound, not an expected value.
//! - **One queue**: a single node with Poisson arrivals and a mean service time `s`. With exponential service
//!   times, the mean response time is `s / (1 - load)` (M/M/1). With constant ones, it is
//!   `s (1 + load / (2 (1 - load)))` (M/D/1, Pollaczek and Khinchine). With c workers and exponential service
//!   times, it is `s (1 + C / (c (1 - load)))` (M/M/c), where C is the probability that an arrival has to
//!   wait (Erlang's C formula). The network's round trip is added in each case. The node's utilisation equals
//!   the load.
//! - **Loss**: with one replica and no retries, both the request and the response must arrive, so the
//!   availability is `(1 - loss)²`.
//! - **Tail at scale**: if each of `n` nodes is slow with probability `p`, a query to all of them hits a slow
//!   node with probability `1 - (1 - p)ⁿ` (Dean and Barroso 2013).

use netsplit_protocols::profile::Coordinator;
use netsplit_scenario::model::{Home, Scenario};
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::random::Jitter;
use netsplit_sim::setup::{FIBRE_KM_PER_MS, Pace};
use netsplit_sim::time::Span;

use crate::texts;

#[derive(Clone, Debug, PartialEq)]
pub struct Prediction {
    pub value: f64,
    /// Whether the value is a lower bound. Otherwise it is an expected value.
    pub is_floor: bool,
    pub formula: &'static str,
}

fn expected(value: f64, formula: &'static str) -> Option<Prediction> {
    Some(Prediction { value, is_floor: false, formula })
}

/// Predicts a metric for this scenario, if a formula applies.
pub fn predict(scenario: &Scenario, measure: &str) -> Option<Prediction> {
    match measure {
        "read.p50_ms" | "write.p50_ms" => {
            let floor = floor_ms(scenario)?;
            Some(Prediction { value: floor, is_floor: true, formula: texts::LIGHT_FLOOR })
        }
        "read.mean_ms" => response_ms(scenario),
        "utilisation.n1" => expected(load(scenario)?, texts::UTILISATION),
        "availability" => {
            let once = scenario.clients.iter().all(|client| client.retries == 0);
            let quiet =
                scenario.script.is_empty() && scenario.links.is_empty() && scenario.network.duplicate == 0.0;
            let way = 1.0 - scenario.network.loss;
            (has_one_server(scenario) && once && quiet).then(|| expected(way * way, texts::LOSS)).flatten()
        }
        "slow.share" => {
            let share = scenario.nodes.first()?.hiccup_share;
            let alike = scenario.nodes.iter().all(|node| node.hiccup_share == share && !node.spare);
            let only_all = scenario.clients.iter().all(|client| {
                let mix = client.mix;
                mix.scan == 0 && mix.pair == 0 && mix.query_all > 0
            });
            let split = scenario.partitioning.is_some() && scenario.script.is_empty();
            let n = scenario.nodes.len() as f64;
            (alike && only_all && split)
                .then(|| expected(1.0 - libm::pow(1.0 - share, n), texts::SLOW_SHARE))
                .flatten()
        }
        _ => None,
    }
}

/// Whether one node holds all data, and serves every request without asking another.
fn has_one_server(scenario: &Scenario) -> bool {
    let entry = netsplit_protocols::find(&scenario.protocol.name);
    entry.is_some_and(|entry| entry.profile().coordinator == Coordinator::OnlyReplica)
        && scenario.partitioning.is_none()
}

/// The one-way delay between two endpoints, without jitter.
fn one_way_ms(scenario: &Scenario, from: Endpoint, to: Endpoint) -> f64 {
    let network = &scenario.network;
    scenario.distance_km(from, to) * network.stretch / FIBRE_KM_PER_MS + network.base.as_ms()
}

/// The shortest round trip between any client and a node that it may contact. Returns `None` if the scenario
/// has a script or individual link settings.
fn floor_ms(scenario: &Scenario) -> Option<f64> {
    if !scenario.links.is_empty() || !scenario.script.is_empty() {
        return None;
    }
    let nodes = || (0..scenario.nodes.len() as u16).map(NodeId);
    let trips = (0..).map(ClientId).zip(&scenario.clients).flat_map(|(id, client)| {
        let nodes = nodes().filter(move |node| match client.home {
            Home::Node(home) => home == *node,
            Home::Nearest | Home::RoundRobin => true,
        });
        nodes.map(move |node| 2.0 * one_way_ms(scenario, id.into(), node.into()))
    });
    trips.min_by(f64::total_cmp)
}

/// The probability that an arrival has to wait for one of `workers` servers with utilisation `load`. This is
/// Erlang's C formula, computed from the recurrence for his B formula, which needs no factorials.
pub fn chance_to_wait(workers: u16, load: f64) -> f64 {
    let offered = f64::from(workers) * load;
    let lost = (1..=workers).fold(1.0, |lost, worker| offered * lost / (f64::from(worker) + offered * lost));
    lost / (1.0 - load * (1.0 - lost))
}

/// The utilisation of a single node that serves all clients. Returns `None` unless the scenario is a stable
/// queue with Poisson arrivals.
fn load(scenario: &Scenario) -> Option<f64> {
    let [node] = scenario.nodes.as_slice() else { return None };
    if !has_one_server(scenario) || !scenario.script.is_empty() {
        return None;
    }
    let plain = scenario.network.loss == 0.0
        && scenario.network.duplicate == 0.0
        && node.hiccup_share == 0.0
        && node.service_per_operation == Span::ZERO;
    let rates: Option<Vec<f64>> = scenario
        .clients
        .iter()
        .map(|client| match client.pace {
            Pace::Absent => Some(0.0),
            Pace::Open { per_second } if client.batch == 1 && client.operations.is_none() => Some(per_second),
            _ => None,
        })
        .collect();
    let load = rates?.iter().sum::<f64>() * node.service.as_ms() / 1_000.0 / f64::from(node.workers);
    (plain && load < 1.0 && load > 0.0).then_some(load)
}

/// The mean response time of a single queue, including the network's round trip.
fn response_ms(scenario: &Scenario) -> Option<Prediction> {
    let load = load(scenario)?;
    let node = scenario.nodes.first()?;
    let service = node.service.as_ms();
    // The formulas don't cover the time that the node spends flushing writes to disk.
    if scenario.clients.iter().any(|client| client.mix.write > 0) && node.fsync.as_ms() > 0.0 {
        return None;
    }
    let jitter = mean_ms(scenario.network.jitter)?;
    let rates: Vec<f64> = scenario.clients.iter().map(|client| client.pace.rate().unwrap_or(0.0)).collect();
    let all: f64 = rates.iter().sum();
    let trips = (0..).map(ClientId).zip(&rates).map(|(client, rate)| {
        rate / all * 2.0 * (one_way_ms(scenario, client.into(), NodeId(0).into()) + jitter)
    });
    let trip: f64 = trips.sum();
    let wait = service / (f64::from(node.workers) * (1.0 - load));
    match (node.workers, node.service_varies) {
        (1, true) => expected(trip + service + load * wait, texts::RANDOM_WORK),
        (workers, true) => {
            expected(trip + service + chance_to_wait(workers, load) * wait, texts::SEVERAL_WORKERS)
        }
        (1, false) => expected(trip + service + load / 2.0 * wait, texts::CONSTANT_WORK),
        // There is no simple formula.
        (_, false) => None,
    }
}

fn mean_ms(jitter: Jitter) -> Option<f64> {
    let pareto = |least: f64, shape: f64| (shape > 1.0).then(|| least * shape / (shape - 1.0));
    match jitter {
        Jitter::Constant { ms } => Some(ms),
        Jitter::Uniform { low_ms, high_ms } => Some((low_ms + high_ms) / 2.0),
        Jitter::Exponential { mean_ms } => Some(mean_ms),
        Jitter::Pareto { minimum_ms, shape } => pareto(minimum_ms, shape),
        Jitter::LogNormal { median_ms, sigma } => Some(median_ms * libm::exp(sigma * sigma / 2.0)),
        Jitter::ParetoExponential { share, minimum_ms, shape, mean_ms } => {
            Some(share * pareto(minimum_ms, shape)? + (1.0 - share) * mean_ms)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn erlang_c_matches_its_closed_form() {
        // C = a^c / c! / (1 - load) over itself plus the sum of a^k / k! for k < c, with a = c load.
        let by_the_sum = |workers: u16, load: f64| {
            let offered = f64::from(workers) * load;
            let term = |k: u16| (1..=k).fold(1.0, |term, i| term * offered / f64::from(i));
            let all_busy = term(workers) / (1.0 - load);
            all_busy / (all_busy + (0..workers).map(term).sum::<f64>())
        };
        for (workers, load) in [(1, 0.3), (2, 0.5), (3, 2.0 / 3.0), (10, 0.9), (60, 0.95)] {
            let (got, sum) = (chance_to_wait(workers, load), by_the_sum(workers, load));
            assert!((got - sum).abs() < 1e-12, "{workers} at {load}: {got} and {sum}");
        }
        // Two cases with simple exact values.
        assert!((chance_to_wait(2, 0.5) - 1.0 / 3.0).abs() < 1e-12);
        assert!((chance_to_wait(3, 2.0 / 3.0) - 4.0 / 9.0).abs() < 1e-12);
    }
}
