//! Finds an acknowledged write that outlived its only node because it was already in flight.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{MessageId, NodeId};
use netsplit_sim::trace::EventKind;

use super::route::is_replication;
use crate::state::run::Run;
use crate::state::run::changes::Change;
use crate::state::run::values::Values;

pub(super) struct CloseCall {
    pub(super) node: NodeId,
    pub(super) crash: Change,
    messages: Vec<MessageId>,
}

impl CloseCall {
    pub(super) fn of(run: &Run, values: &Values, write: &Operation) -> Option<Self> {
        let [(node, _), (_, second), ..] = values.history.write(write.id)?.applied[..] else { return None };
        let (script, cluster) = (&run.session.scenario().script, run.session.cluster());
        let is_it = |change: &Change| {
            (write.returned..Some(run.time_of(second))).contains(&Some(change.from))
                && matches!(script[change.step].action, StepAction::Do(Action::Crash(one) | Action::CrashUnsynced(one) | Action::Wipe(one)) if one == node)
        };
        let crash = run.incident().changes.iter().map(|(change, _)| *change).find(is_it)?;
        let (crashed, mut messages, mut has_arrived) = (run.event_of(crash)?, Vec::new(), false);
        for (id, event) in
            cluster.trace().numbered(write.invoked_event.index()).take_while(|(id, _)| *id < second)
        {
            match event.kind {
                EventKind::Sent { message, label, .. } if id < crashed && is_replication(run, label) => {
                    messages.extend(
                        cluster.activity().carried_by(message).any(|op| op == write.id).then_some(message),
                    );
                }
                EventKind::Delivered { message, .. } if messages.contains(&message) && id < crashed => {
                    return None;
                }
                EventKind::Delivered { message, .. } => has_arrived |= messages.contains(&message),
                EventKind::Dropped { message, .. } => messages.retain(|other| *other != message),
                _ => {}
            }
        }
        has_arrived.then_some(Self { node, crash, messages })
    }

    /// The run in which those messages are lost with the crash.
    pub(super) fn without_messages(&self, run: &Run) -> Scenario {
        let mut scenario = run.session.scenario().clone();
        for message in &self.messages {
            let action = StepAction::Do(Action::DropMessage(*message));
            scenario.script.insert(self.crash.step + 1, Step { at: self.crash.from, action });
        }
        scenario
    }
}
