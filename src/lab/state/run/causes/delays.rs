//! Delayed replication: steps that delay every message of a kind that takes writes to another replica.

use netsplit_scenario::model::StepAction;
use netsplit_sim::faults::edit::{MessageEdit, Messages};
use netsplit_sim::time::Span;

use crate::state::run::Run;

impl Run {
    /// The kinds of message that replicate, each with its label.
    pub(crate) fn replication_kinds(&self) -> impl Iterator<Item = (u8, &'static str)> {
        let about = self.session.about();
        self.session.profile().replication_messages.iter().filter_map(move |name| {
            Some((about.messages.iter().position(|kind| kind.name == *name)? as u8, *name))
        })
    }

    /// The replication messages that a step edits from then on, and its edit.
    pub(crate) fn replication_edit(&self, action: &StepAction) -> Option<(Messages, MessageEdit)> {
        let StepAction::EditMessage { from, to, kind, nth: None, edit } = action else { return None };
        let (label, _) = self.replication_kinds().find(|(_, name)| name.eq_ignore_ascii_case(kind))?;
        Some((Messages { from: *from, to: *to, label }, *edit))
    }

    /// The delays that are in effect at the playhead.
    pub(crate) fn replication_delays(&self) -> Vec<(Messages, Span)> {
        let mut delays: Vec<(Messages, Span)> = Vec::new();
        // The map asks at every frame, and the played scenario may be a copy.
        if self.session.scenario().script.iter().all(|step| self.replication_edit(&step.action).is_none()) {
            return delays;
        }
        let played = self.session.played_scenario();
        let past = played.script.iter().take_while(|step| step.at <= self.session.now());
        for step in past.filter(|step| step.action.roles().is_empty()) {
            let Some((messages, edit)) = self.replication_edit(&step.action) else { continue };
            delays.retain(|(earlier, _)| *earlier != messages);
            if let MessageEdit::Delay(delay @ Span(1..)) = edit {
                delays.push((messages, delay));
            }
        }
        delays
    }
}
