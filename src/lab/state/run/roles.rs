//! Looks up the part that an event plays in a recovery.

use netsplit_protocols::profile::recovery::{Mechanism, MessageRole, NoteRole};
use netsplit_scenario::Session;

/// The protocol's [`Recovery`](netsplit_protocols::profile::recovery::Recovery), by the labels in the trace.
pub(crate) struct Roles {
    messages: Vec<Option<MessageRole>>,
    notes: Vec<Option<NoteRole>>,
    pub(crate) election_timer: Option<usize>,
}

fn find<T: Copy>(table: &[(&str, T)], name: &str) -> Option<T> {
    table.iter().find(|(known, _)| *known == name).map(|(_, role)| *role)
}

impl Roles {
    pub(super) fn of(session: &Session) -> Self {
        let (about, recovery) = (session.about(), &session.profile().recovery);
        Self {
            messages: about.messages.iter().map(|kind| find(recovery.messages, kind.name)).collect(),
            notes: about.notes.iter().map(|kind| find(recovery.notes, kind.name)).collect(),
            election_timer: about.timers.iter().position(|kind| Some(kind.name) == recovery.election_timer),
        }
    }

    pub(crate) fn message(&self, label: u8) -> Option<MessageRole> {
        *self.messages.get(usize::from(label))?
    }

    pub(crate) fn mechanism(&self, label: u8) -> Option<Mechanism> {
        if let MessageRole::Repair(mechanism) = self.message(label)? { Some(mechanism) } else { None }
    }

    pub(crate) fn note(&self, note: u8) -> Option<NoteRole> {
        *self.notes.get(usize::from(note))?
    }

    pub(crate) fn is_takeover(&self, note: u8) -> bool {
        self.note(note) == Some(NoteRole::TookOver)
    }
}
