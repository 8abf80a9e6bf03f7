//! Chooses the length of the meters' time axis from the clients' pace. The map scales its durations by it too.

use netsplit_scenario::Scenario;
use netsplit_scenario::describe::round::round_up;
use netsplit_scenario::model::{Client, Step, StepAction};
use netsplit_shards::load::capacity;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, NodeId};
use netsplit_sim::setup::{Failover, Pace};
use netsplit_sim::time::Span;

use super::Run;
use crate::units;

/// The axis has room for about this many requests of each client.
pub(crate) const REQUESTS_IN_VIEW: f64 = 60.0;

pub(crate) const SHORTEST_MS: f64 = 100.0;

pub(crate) const LONGEST_MS: f64 = 20_000.0;

/// The length of the axis. It follows the clients' pace and not the playback speed, so that a link always shows the same
/// numbers. `None` if clients send only scripted requests.
pub(crate) fn axis_span(scenario: &Scenario) -> Option<Span> {
    let interval_ms = |(id, client): (ClientId, &Client)| {
        let round_trip = round_trip_ms(scenario, id);
        match client.pace {
            Pace::Open { per_second } => Some(1_000.0 / per_second),
            Pace::Closed { think } => Some(think.as_ms() + round_trip),
            Pace::Job { accesses, compute } => {
                Some(compute.as_ms() / f64::from(accesses.max(1)) + round_trip)
            }
            _ => None,
        }
    };
    let starts_later = |step: &Step| matches!(step.action, StepAction::Do(Action::SetPace(_, pace)) if !pace.sends_nothing());
    let slowest = (0..).map(ClientId).zip(&scenario.clients).filter_map(interval_ms).reduce(f64::max);
    let slowest = slowest.or(scenario.script.iter().any(starts_later).then_some(LONGEST_MS))?;
    // Rates and queues take seconds to settle, however many requests there are. So does routing around a shard's failed replica.
    let fails_over = scenario.partitioning.is_some()
        && scenario.clients.iter().any(|client| client.failover != Failover::Off);
    let shortest_ms =
        if fails_over || capacity::is_bounded(scenario) { USUAL_AXIS.as_ms() } else { SHORTEST_MS };
    Some(Span::from_ms_f64(round_up((slowest * REQUESTS_IN_VIEW).clamp(shortest_ms, LONGEST_MS))))
}

/// From a client to the farthest node and back, at the start of the run.
pub(crate) fn round_trip_ms(scenario: &Scenario, client: ClientId) -> f64 {
    let nodes = (0..).map(NodeId).take(scenario.nodes.len());
    let farthest = nodes.map(|node| scenario.distance_km(client.into(), node.into())).fold(0.0, f64::max);
    2.0 * scenario.network.floor(farthest).as_ms()
}

pub fn milliseconds(value: f64) -> String {
    if value < 9.95 { format!("{value:.1}") } else { units::grouped(value) }
}

/// A fraction in percent, without its sign. It rounds neither up to 100 nor down to 0.
pub(crate) fn whole_percent(fraction: f64) -> String {
    let value = fraction * 100.0;
    format!("{:.0}", if fraction > 0.0 && fraction < 1.0 { value.clamp(1.0, 99.0) } else { value })
}

/// Durations passed to [`Run::scaled`] are for a run whose meters show at least this much time.
const USUAL_AXIS: Span = Span::from_s(10);

impl Run {
    /// Shortens a duration for a run with short distances and busy clients, which is watched in slow motion.
    pub(crate) fn scaled(&self, span: Span) -> Span {
        let axis = self.axis_span.map_or(USUAL_AXIS, |axis| axis.min(USUAL_AXIS));
        Span::from_ms_f64(span.as_ms() * axis.as_ms() / USUAL_AXIS.as_ms())
    }
}
