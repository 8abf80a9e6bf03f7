//! The verdict on a prediction that a goal follows. The unedited run would contradict it, so it is given under the solved run,
//! and the reader then gets the unedited run to solve.

use std::rc::Rc;

use super::DiagramPlayer;
use crate::diagram::texts;
use crate::player::playthrough::Performer;
use crate::scene::BET;

impl DiagramPlayer {
    /// Finds the answer that is right once the beat's goal is met. If the reader gave an answer, plays that run.
    pub(super) fn prepare_verdict(&mut self) {
        let mut solved = self.clone();
        for press in &self.setup().solution {
            solved.edit(*press);
        }
        solved.check_goal();
        solved.extend_chart();
        self.right = solved.dialogue().right_index();
        if self.has_proof() {
            self.proof = Some(Rc::new(solved));
            self.shown = self.setup().scope.from;
        }
    }

    /// Whether this beat opens on its solved run.
    fn has_proof(&self) -> bool {
        self.right.and(self.progress.bet()).is_some() && !self.setup().solution.is_empty()
    }

    pub(super) fn caption(&self) -> String {
        let dialogue = self.dialogue();
        if self.proof.is_some() {
            texts::with_proof(dialogue.render(BET))
        } else if dialogue.waits && self.has_proof() {
            dialogue.render(dialogue.text().strip_prefix(BET).unwrap_or(dialogue.text()))
        } else {
            dialogue.sentence()
        }
    }
}
