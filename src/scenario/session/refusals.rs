//! The changes to the cluster's nodes or shards that were refused.

use netsplit_protocols::sharded;
use netsplit_sim::action::Action;
use netsplit_sim::ids::EventId;
use netsplit_sim::trace::EventKind;

use super::PlayedRun;
use crate::model::StepAction;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// The index in the scenario's script.
    pub step: usize,
    /// A clause, such as `the node is not in the cluster`.
    pub reason: &'static str,
}

impl PlayedRun {
    /// The refused steps so far, latest first.
    pub fn refusals(&self) -> impl Iterator<Item = Refusal> {
        let (cluster, notes) = (self.cluster(), &self.about().notes);
        let refused = [Some(sharded::Note::Refused.name()), self.runner.built.entry.refusal_note];
        let refusal = move |(id, reason): (EventId, &'static str)| {
            let event = cluster.trace().get(id.index())?;
            let step = match event.kind {
                EventKind::Noted { note, .. }
                    if refused.contains(&Some(notes.get(usize::from(note))?.name)) =>
                {
                    self.step_of_event(event.cause).filter(|_| !cluster.was_offered_again(event.cause, id))?
                }
                // Without a controller, the simulator refuses the change itself.
                EventKind::Acted { index } if cluster.idle().contains(&id) => {
                    self.step_of(index).filter(|step| {
                        matches!(self.scenario().script[*step].action, StepAction::Do(Action::Reshape(_)))
                    })?
                }
                _ => return None,
            };
            Some(Refusal { step, reason })
        };
        cluster.all_reasons().rev().filter_map(refusal)
    }
}
