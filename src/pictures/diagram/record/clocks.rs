//! Finds the settings of each node's clock in a scenario.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::time::Time;

/// A node's clock from an instant on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clock {
    pub since: Time,
    ahead_ns: i64,
    drift_ppm: i32,
}

impl Clock {
    /// The clock's reading at a true time, in nanoseconds.
    pub fn reading(self, at: Time) -> f64 {
        self.since.0 as f64 + self.ahead_ns as f64 + at.since(self.since).0 as f64 * self.rate()
    }

    /// The true time at which the clock shows a reading.
    pub fn time_of(self, reading: f64) -> Time {
        Time((self.since.0 as f64 + (reading - self.reading(self.since)) / self.rate()) as u64)
    }

    fn rate(self) -> f64 {
        1.0 + f64::from(self.drift_ppm) / 1e6
    }
}

pub(super) fn clocks(scenario: &Scenario) -> Vec<Vec<Clock>> {
    let first = |node: &netsplit_scenario::model::Node| {
        vec![Clock { since: Time::ZERO, ahead_ns: node.clock_skew_ns, drift_ppm: node.clock_drift_ppm }]
    };
    let mut clocks: Vec<_> = scenario.nodes.iter().map(first).collect();
    for Step { at, action } in &scenario.script {
        if let StepAction::Do(Action::SetClock(node, ahead_ns, drift_ppm)) = *action
            && let Some(own) = clocks.get_mut(node.index())
        {
            own.push(Clock { since: *at, ahead_ns, drift_ppm });
        }
    }
    clocks
}
