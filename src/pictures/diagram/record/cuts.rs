//! Finds the time spans in which links were cut.

use netsplit_scenario::Scenario;
use netsplit_scenario::describe::fault_spans::{CutTracker, Cuts};
use netsplit_sim::ids::Endpoint;
use netsplit_sim::time::Time;

/// A time span in which the same links were cut.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Partition {
    pub from: Time,
    /// [`Time::MAX`] if it never ends.
    pub to: Time,
    pub cuts: Cuts,
}

impl Partition {
    pub fn separates(&self, a: Endpoint, b: Endpoint) -> bool {
        self.cuts.contains(&(a.min(b), a.max(b)))
    }
}

/// The spans that end after `from`.
pub(super) fn partitions(scenario: &Scenario, endpoints: &[Endpoint], from: Time) -> Vec<Partition> {
    let (mut spans, mut tracker) = (Vec::<Partition>::new(), CutTracker::new(scenario, endpoints));
    for step in &scenario.script {
        tracker.apply(&step.action);
        let cuts = &tracker.cuts;
        match spans.last_mut().filter(|span| span.to == Time::MAX) {
            Some(open) if open.cuts == *cuts => continue,
            Some(open) => open.to = step.at,
            None => {}
        }
        if !cuts.is_empty() {
            spans.push(Partition { from: step.at, to: Time::MAX, cuts: cuts.clone() });
        }
    }
    spans.retain(|span| span.to > span.from.max(from));
    spans
}
