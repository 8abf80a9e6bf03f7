//! Changes that are made in both runs, and undone in both.

use netsplit_scenario::{Problem, Session};
use netsplit_sim::action::Action;

use crate::compare::{Compare, Side};
use crate::shell::{Lab, Tone};
use crate::texts;

impl Lab {
    /// Repeats in the other run what was just done here. `None` if there is no other run.
    pub(crate) fn mirror(
        &mut self,
        what: impl FnOnce(&mut Session) -> Result<(), Problem>,
    ) -> Option<Result<(), Problem>> {
        if !self.compare.mirrors {
            return None;
        }
        let other = self.run.meant.other();
        self.run.other()?;
        Some(self.on_side(other, |lab| {
            let result = what(&mut lab.run.session);
            lab.refresh();
            result
        }))
    }

    /// The action as the other run needs it, or why it has none. `None` if it is about a message, because each run has
    /// its own.
    pub(crate) fn in_other_words(&self, action: &Action) -> Option<Result<Action, Problem>> {
        let other = self.run.other().filter(|_| self.compare.mirrors)?;
        match action {
            Action::DropMessage(_)
            | Action::DuplicateMessage(_)
            | Action::HoldMessage(_)
            | Action::ReleaseMessage(_) => None,
            Action::Command(node, number, target) => {
                let known = self.run.session.about().commands.get(usize::from(*number))?;
                let there = other.session.about();
                let same = there
                    .commands
                    .iter()
                    .position(|command| command.id == known.id && command.target == known.target);
                Some(match same {
                    Some(place) => Ok(Action::Command(*node, place as u8, *target)),
                    None => Err(Problem::general(texts::no_such_command(there.title, known.title))),
                })
            }
            action => Some(Ok(action.clone())),
        }
    }

    pub(crate) fn only_on(&mut self, here: bool, why: &str) {
        let did = if here { self.run.meant } else { self.run.meant.other() };
        self.notice(Tone::Plain, texts::only_done_in(did.letter(), did.other().letter(), why));
    }

    /// Counts what each run has changed since the last look, so that one undo takes back both.
    pub(crate) fn note_changes(&mut self) {
        let Some(now) = self.changes_made() else { return };
        let new = [0, 1].map(|side: usize| now[side].saturating_sub(self.compare.made[side]));
        if new != [0, 0] {
            self.compare.done.push(new);
            self.compare.undone.clear();
        }
        self.compare.made = now;
    }

    pub(crate) fn forget_changes(&mut self) {
        self.compare.made = self.changes_made().unwrap_or_default();
        self.compare.done.clear();
        self.compare.undone.clear();
    }

    fn changes_made(&self) -> Option<[u64; 2]> {
        Some(self.run.both()?.map(|run| run.session.change_count()))
    }

    /// Undoes or redoes a change; in a comparison, in both runs. `false` if there is none.
    pub(crate) fn retrace(&mut self, undoes: bool) -> bool {
        let what: fn(&mut Session) -> bool = if undoes { Session::undo } else { Session::redo };
        if !self.is_comparing() {
            let any = what(&mut self.run.session);
            if any {
                self.rewritten();
            }
            return any;
        }
        let Compare { done, undone, .. } = &mut self.compare;
        let (from, to) = if undoes { (done, undone) } else { (undone, done) };
        let Some(counts) = from.pop() else { return false };
        to.push(counts);
        for (side, count) in Side::BOTH.into_iter().zip(counts) {
            self.on_side(side, |lab| {
                if (0..count).filter(|_| what(&mut lab.run.session)).count() > 0 {
                    lab.rewritten();
                }
            });
        }
        self.level();
        true
    }
}
