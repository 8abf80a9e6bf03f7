//! The formulas that apply to a chart of this run. The rules are those of [`netsplit_experiments::theory`]; where they
//! do not apply, there is no formula.

use netsplit_experiments::theory::{Prediction, chance_to_wait, predict};
use netsplit_scenario::Scenario;
use netsplit_scenario::model::Client;
use netsplit_sim::setup::Pace;

use super::choice::{ChartKind, Kinds};
use super::texts;
use crate::units;

/// A formula with its value in the chart's unit, its name in the legend, and a text with its inputs.
pub(super) struct Formula {
    pub(super) value: f64,
    pub(super) name: &'static str,
    pub(super) text: String,
}

pub(super) fn formulas(scenario: &Scenario, chart: ChartKind, kinds: Kinds) -> Vec<Formula> {
    let formula =
        |name, found: Option<(f64, String)>| found.map(|(value, text)| Formula { value, name, text });
    let [first, second] = match chart {
        ChartKind::Latency if kinds != Kinds::Other => {
            [formula(texts::FLOOR, floor(scenario)), formula(texts::EXPECTED_MEAN, response(scenario))]
        }
        ChartKind::Latency | ChartKind::Distribution => [formula(texts::FLOOR, floor(scenario)), None],
        ChartKind::Throughput if kinds == Kinds::All => [formula(texts::OFFERED, offered(scenario)), None],
        ChartKind::Availability => [formula(texts::EXPECTED, delivered(scenario)), None],
        ChartKind::Utilisation => {
            let load =
                load(scenario).map(|(load, from)| (load * 100.0, texts::load(units::percent(load), &from)));
            [formula(texts::LOAD, load), None]
        }
        ChartKind::Queue => [formula(texts::EXPECTED_MEAN, queue_length(scenario)), None],
        ChartKind::Throughput | ChartKind::Staleness | ChartKind::Visible | ChartKind::Traffic => {
            [None, None]
        }
    };
    first.into_iter().chain(second).collect()
}

fn floor(scenario: &Scenario) -> Option<(f64, String)> {
    // A client at the same place as its node has no distance to cover.
    let Prediction { value, formula, .. } =
        predict(scenario, "read.p50_ms").filter(|floor| floor.value > 0.0)?;
    let (stretch, base) = (units::three_digits(scenario.network.stretch), units::span(scenario.network.base));
    let text = texts::floor(units::ms(value), formula, &stretch, &base);
    Some((value, text))
}

/// The load of the only node, and the rate and the work that it comes from.
fn load(scenario: &Scenario) -> Option<(f64, String)> {
    let load = predict(scenario, "utilisation.n1")?.value;
    let node = scenario.nodes.first()?;
    let (work, rate) = (units::span(node.service), units::three_digits(rates(scenario)?));
    let from = texts::load_from(&rate, &work);
    Some((load, if node.workers > 1 { texts::load_shared(&from, node.workers) } else { from }))
}

/// Describes a queueing formula, with the model's name and the load.
fn queue(scenario: &Scenario, formula: &str) -> Option<String> {
    let node = scenario.nodes.first()?;
    let name = format!("M/{}/{}", if node.service_varies { "M" } else { "D" }, node.workers);
    let (load, from) = load(scenario)?;
    Some(texts::queue(formula, name, units::percent(load), &from))
}

fn response(scenario: &Scenario) -> Option<(f64, String)> {
    let Prediction { value, formula, .. } = predict(scenario, "read.mean_ms")?;
    Some((value, texts::expected_mean(units::ms(value), queue(scenario, formula)?)))
}

/// The mean length of the queue: by Little's law the rate times the mean wait.
fn queue_length(scenario: &Scenario) -> Option<(f64, String)> {
    // Where there is no formula for the response time, there is none for the queue.
    predict(scenario, "read.mean_ms")?;
    let load = load(scenario)?.0;
    let node = scenario.nodes.first()?;
    let (value, formula) = match (node.service_varies, node.workers) {
        (true, 1) => (load * load / (1.0 - load), texts::QUEUE_RANDOM_SERVICE),
        (true, workers) => {
            (chance_to_wait(workers, load) * load / (1.0 - load), texts::QUEUE_SEVERAL_WORKERS)
        }
        (false, _) => (load * load / (2.0 * (1.0 - load)), texts::QUEUE_CONSTANT_SERVICE),
    };
    Some((value, texts::expected_queue(units::three_digits(value), queue(scenario, formula)?)))
}

fn delivered(scenario: &Scenario) -> Option<(f64, String)> {
    let Prediction { value, formula, .. } = predict(scenario, "availability")?;
    let (share, loss) = (units::percent(value), units::percent(scenario.network.loss));
    Some((value * 100.0, texts::expected_success(&share, formula, &loss)))
}

/// The total request rate per second, if every client sends at a fixed rate.
fn rates(scenario: &Scenario) -> Option<f64> {
    let rate = |client: &Client| match client.pace {
        Pace::Absent => Some(0.0),
        Pace::Open { per_second } if client.operations.is_none() => Some(per_second),
        _ => None,
    };
    let rates: Option<Vec<f64>> = scenario.clients.iter().map(rate).collect();
    rates.map(|rates| rates.iter().sum()).filter(|sum| *sum > 0.0)
}

fn offered(scenario: &Scenario) -> Option<(f64, String)> {
    // A query is several operations.
    let has_queries = scenario.clients.iter().any(|client| client.mix.has_queries());
    let is_steady = scenario.script.is_empty() && !has_queries && scenario.partitioning.is_none();
    let rate = rates(scenario).filter(|_| is_steady)?;
    let text = texts::offered(units::three_digits(rate));
    Some((rate, text))
}
