//! Adapts the clients' updates to another data type, because refused updates would look like an outage.

use std::mem::take;

use netsplit_scenario::Scenario;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::{Call, CallKind};
use netsplit_sim::ids::Value;
use netsplit_sim::setup::Mix;

/// The basic update of a register, a counter or a set.
pub(super) fn update_of(supported: &[CallKind]) -> Option<CallKind> {
    [CallKind::Write, CallKind::Add, CallKind::Insert].into_iter().find(|kind| supported.contains(kind))
}

fn weights(mix: &mut Mix) -> [(CallKind, &mut u16); 6] {
    [
        (CallKind::Write, &mut mix.write),
        (CallKind::Cas, &mut mix.cas),
        (CallKind::Add, &mut mix.add),
        (CallKind::Insert, &mut mix.insert),
        (CallKind::Remove, &mut mix.remove),
        (CallKind::Delete, &mut mix.delete),
    ]
}

/// Replaces the unsupported updates, in the load and in the script, with the data type's basic one.
pub(super) fn fit_updates(scenario: &mut Scenario, supported: &[CallKind]) {
    let Some(update) = update_of(supported) else { return };
    for client in &mut scenario.clients {
        let refused = weights(&mut client.mix).into_iter().filter(|(kind, _)| !supported.contains(kind));
        let moved = refused.map(|(_, weight)| take(weight)).max().unwrap_or(0);
        for (_, weight) in weights(&mut client.mix).into_iter().filter(|(kind, _)| *kind == update) {
            *weight = moved.max(*weight);
        }
    }
    for step in &mut scenario.script {
        if let StepAction::Do(Action::Operate(_, call)) = &mut step.action
            && !supported.contains(&call.kind())
        {
            let (key, value) = (call.key(), Value::FRESH);
            *call = match update {
                CallKind::Add => Call::Add { key, amount: 1 },
                CallKind::Insert => Call::Insert { key, value },
                _ => Call::Write { key, value },
            };
        }
    }
}
