//! Explains a stale read, a lost write, a failed request or a violated guarantee.
//!
//! This file opens and closes the panel. [`explanation`] fills it, from the causes that `faults`, `losses` and `unserved`
//! find in the run. The status line uses the same causes.

mod badges;
pub mod bars;
pub mod explanation;
pub mod log_divergence;
pub mod lost_writes;
pub mod offer;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod texts;

use netsplit_checkers::{Verdict, Witness};
use netsplit_scenario::model::Lock;
use netsplit_sim::ids::OpId;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use crate::compare::Side;
use crate::page::effect::Effect;
use crate::shell::Lab;

/// The thing that the user asked about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    StaleRead(OpId),
    /// Acknowledged, and later discarded.
    LostWrite(OpId),
    /// Acknowledged, and replaced by a concurrent write.
    OverwrittenWrite(OpId),
    /// Refused, timed out or still waiting.
    Unserved(OpId),
    /// The name of the checker.
    Violation(&'static str),
}

/// The run stands still while the panel is open. Closing the panel returns to where the run was.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Visit {
    side: Side,
    /// The position of the playhead during the explanation.
    moment: Time,
    changes: u64,
    pub(crate) came_from: Time,
    pub(crate) was_playing: bool,
}

impl Lab {
    /// Opens the panel, and goes back to the moment when the subject became known.
    pub fn open_why(&mut self, subject: Subject) {
        let moment = self.moment_of(subject).filter(|_| !self.is_locked(Lock::Time));
        self.open_why_at(subject, moment);
    }

    /// Opens the panel, and leaves the playhead where it is.
    pub fn open_why_here(&mut self, subject: Subject) {
        self.open_why_at(subject, None);
    }

    fn open_why_at(&mut self, subject: Subject, moment: Option<Time>) {
        if !self.tells_aftermath() {
            return;
        }
        let now = self.run.session.seek_target();
        let (came_from, was_playing) =
            self.why_visit.map_or((now, self.clock.playing), |visit| (visit.came_from, visit.was_playing));
        self.pause();
        if let Some(moment) = moment.filter(|moment| *moment < now) {
            self.stand_at(moment);
        }
        let (side, moment, changes) = (self.run.meant, self.run.session.seek_target(), self.touched());
        self.why_visit = Some(Visit { side, moment, changes, came_from, was_playing });
        self.shown.why = Some(subject);
        self.effects.push(Effect::Show("why"));
    }

    pub fn close_why(&mut self) {
        let Some(visit) = self.drop_why() else { return };
        if visit.came_from != self.run.session.seek_target() {
            self.stand_at(visit.came_from);
        }
        self.clock.playing = visit.was_playing;
        self.effects.push(Effect::Show("status"));
    }

    pub(crate) fn drop_why(&mut self) -> Option<Visit> {
        self.shown.why = None;
        self.why_visit.take()
    }

    /// The run that the open panel is about.
    pub fn why_side(&self) -> Option<Side> {
        self.why_visit.map(|visit| visit.side)
    }

    /// The panel explains one moment of one run, so it closes when the user plays, scrubs or changes anything.
    pub(crate) fn follow_why(&mut self) {
        let Some(visit) = self.why_visit else { return };
        let has_moved = self.clock.playing || self.run.session.seek_target() != visit.moment;
        let is_gone = visit.side == Side::B && !self.is_comparing();
        if has_moved || is_gone || self.touched() != visit.changes || !self.tells_aftermath() {
            self.drop_why();
        }
    }

    /// `None` while a request is still waiting, or while a write is only at risk.
    fn moment_of(&mut self, subject: Subject) -> Option<Time> {
        let returned = |lab: &Self, op: OpId| {
            lab.run.session.cluster().history().operations.get(op.index()).and_then(|one| one.returned)
        };
        match subject {
            Subject::StaleRead(op) | Subject::Unserved(op) => returned(self, op),
            Subject::LostWrite(op) => self
                .run
                .session
                .lost_writes()
                .discarded
                .iter()
                .find(|lost| lost.op == op)
                .map(|lost| lost.certain),
            Subject::OverwrittenWrite(op) => {
                let overwrite =
                    *self.run.session.lost_writes().overwritten.iter().find(|one| one.op == op)?;
                let acknowledged = returned(self, op).max(returned(self, overwrite.by));
                acknowledged.max(Some(self.run.time_of(overwrite.event)))
            }
            // Its witness is the first loss, but the panel lists all of them.
            Subject::Violation(name) if name == Promise::NoLostWrites.checker() => None,
            Subject::Violation(name) => self.witness(name)?.at,
        }
    }

    fn witness(&mut self, checker: &str) -> Option<&Witness> {
        self.run.session.check_results().iter().find_map(|(name, verdict)| match verdict {
            Verdict::Broken(witness) if *name == checker => Some(witness),
            _ => None,
        })
    }
}
