//! Measures a solution's latency and messages in a run without faults.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, Key};
use netsplit_sim::time::Span;
use netsplit_sim::trace::EventKind;
use serde::{Deserialize, Serialize};

use crate::{Grader, search};

/// Operations start this far apart, so that every solution has the same time for its background messages.
const INTERVAL: Span = Span::from_ms(200);

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Cost {
    /// The mean latency of a read.
    pub read_ms: f64,
    /// The mean latency of the other operations.
    pub update_ms: f64,
    /// Messages between nodes, including those in the background.
    pub messages_per_operation: f64,
}

impl Grader<'_> {
    /// Each client in turn updates a key and then reads it. `None` if an operation fails.
    pub fn cost(&self) -> Result<Option<Cost>, String> {
        let mut driver = self.driver(1)?;
        let (clients, keys) = (driver.scenario().clients.len() as u16, driver.scenario().keys);
        let updates = self.exercise.search.operations.iter().copied().filter(|kind| *kind != CallKind::Read);
        let kinds: Vec<CallKind> = updates.chain([CallKind::Read]).collect();
        for client in 0..clients {
            for &kind in &kinds {
                let (next, call) =
                    (driver.now() + INTERVAL, search::call(kind, Key(u32::from(client) % keys), 1));
                driver.act(StepAction::Do(Action::Operate(ClientId(client), call)));
                driver.await_operations(|_| true);
                driver.advance(next.max(driver.now()));
            }
        }
        let operations = &driver.cluster().history().operations;
        let mean_ms = |is_read: bool| {
            let chosen = operations.iter().filter(|one| (one.call.kind() == CallKind::Read) == is_read);
            let latencies: Vec<f64> =
                chosen.filter_map(|one| Some(one.returned?.since(one.invoked).as_ms())).collect();
            latencies.iter().sum::<f64>() / latencies.len().max(1) as f64
        };
        let messages = driver.cluster().trace().kept().iter().filter(|event| {
            matches!(event.kind, EventKind::Sent { from, to, .. } if from.node().and(to.node()).is_some())
        });
        let rounded = |number: f64| (number * 10.0).round() / 10.0;
        let cost = Cost {
            read_ms: rounded(mean_ms(true)),
            update_ms: rounded(mean_ms(false)),
            messages_per_operation: rounded(messages.count() as f64 / operations.len().max(1) as f64),
        };
        let is_valid = !driver.has_stopped() && operations.iter().all(|one| one.outcome.is_success());
        netsplit_scripting::take_engine_problem().map_or(Ok(is_valid.then_some(cost)), Err)
    }
}
