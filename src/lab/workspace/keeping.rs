//! How a comparison is saved with its run, and restored.

use netsplit_scenario::Session;

use crate::compare::Side;
use crate::shell::Lab;
use crate::workspace::saved_runs::SavedPair;

impl Lab {
    pub(crate) fn keep_other(&mut self) -> Option<SavedPair> {
        let kept = self.run.both()?[1].session.save();
        Some(SavedPair { kept, done: self.compare.done.clone(), undone: self.compare.undone.clone() })
    }

    pub(crate) fn take_up_other(&mut self, compared: &SavedPair) {
        let Ok(session) = Session::restore(&compared.kept) else { return };
        self.put_beside(self.run.take_up(session));
        (self.compare.done, self.compare.undone) = (compared.done.clone(), compared.undone.clone());
        self.on_side(Side::B, |lab| {
            lab.rewritten();
            lab.fit();
        });
    }
}
