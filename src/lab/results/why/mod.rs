//! Explains a stale read, a lost write, a failed request or a violated guarantee.
//!
//! This file opens and closes the panel. [`explanation`] fills it, from the traces of requests, which the status line
//! uses too. Only the panel replays the run, to find the faults to blame.

pub(crate) mod badges;
pub mod bars;
mod blame;
pub mod explanation;
pub mod log_divergence;
pub mod lost_writes;
pub(crate) mod necessity;
mod shard;
mod symptom;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod texts;
mod timestamps;
mod unserved;
mod violation;

use netsplit_checkers::{Verdict, Witness};
use netsplit_scenario::model::Lock;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use crate::page::effect::Effect;
use crate::page::outbox::Tone;
use crate::run::Run;
use crate::run::causes::Subject;
use crate::run::side::{PerSide, Side};
use crate::workspace::Workspace;
use necessity::Necessity;

#[derive(Default)]
pub struct Why {
    open: Option<Inquiry>,
    /// When a node's log was seen to diverge from the leader's, and at which entry.
    divergence: PerSide<Option<(Time, NodeId, u64)>>,
    /// The faults that the last subject depends on. Finding them takes several replays, so they are kept.
    necessity: PerSide<Option<(Question, Necessity)>>,
}

/// A subject, the moment when it became known, and the edit revision of the run.
type Question = (Subject, Time, u64);

fn question(run: &mut Run, subject: Subject) -> Question {
    let known = match subject {
        Subject::Violation(checker) => witness(run, checker).and_then(|witness| witness.at),
        _ => moment_of(run, subject),
    };
    (subject, known.unwrap_or(run.session.now()), run.session.edit_revision())
}

/// Explains a badge in one sentence.
fn meaning(subject: Subject) -> &'static str {
    match subject {
        Subject::StaleRead(_) => texts::STALE_MEANS,
        Subject::LostWrite(_) => texts::LOST_MEANS,
        Subject::OverwrittenWrite(_) => texts::OVERWRITTEN_MEANS,
        Subject::Unserved(_) => texts::UNSERVED_MEANS,
        Subject::Violation(_) | Subject::Shard(_) => texts::ASK_IN_THE_LAB,
    }
}

/// The run is paused while the panel is open. Closing the panel returns to where the run was.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Inquiry {
    subject: Subject,
    side: Side,
    /// The position of the playhead during the explanation.
    moment: Time,
    revision: u64,
    pub(crate) came_from: Time,
    pub(crate) was_playing: bool,
}

impl Why {
    /// The subject of the open panel.
    pub fn subject(&self) -> Option<Subject> {
        self.open.map(|open| open.subject)
    }

    /// The run that the open panel is about.
    pub fn side(&self) -> Option<Side> {
        self.open.map(|open| open.side)
    }

    /// Opens the panel, and goes back to the moment when the subject became known.
    pub fn open(&mut self, workspace: &mut Workspace, side: Side, subject: Subject) {
        // A guided scene has no room for the panel, and its playhead must stay in the current step.
        if workspace.runs[side].is_guided {
            return workspace.out.notify(Tone::Plain, meaning(subject));
        }
        let run = &mut workspace.runs[side];
        let moment = moment_of(run, subject).filter(|_| !run.is_locked(Lock::Time));
        self.open_at(workspace, side, subject, moment);
    }

    /// Opens the panel, and leaves the playhead where it is.
    pub fn open_here(&mut self, workspace: &mut Workspace, side: Side, subject: Subject) {
        self.open_at(workspace, side, subject, None);
    }

    fn open_at(&mut self, workspace: &mut Workspace, side: Side, subject: Subject, moment: Option<Time>) {
        if !workspace.shows_results(side) {
            return;
        }
        let now = workspace.runs[side].session.seek_target();
        let (came_from, was_playing) =
            self.open.map_or((now, workspace.clock.playing), |open| (open.came_from, open.was_playing));
        workspace.clock.pause();
        if let Some(moment) = moment.filter(|moment| *moment < now) {
            workspace.seek(side, moment);
        }
        let (moment, revision) = (workspace.runs[side].session.seek_target(), workspace.runs.edit_revision());
        self.open = Some(Inquiry { subject, side, moment, revision, came_from, was_playing });
        workspace.out.push(Effect::Show("why"));
    }

    pub fn close(&mut self, workspace: &mut Workspace, side: Side) {
        let Some(open) = self.dismiss() else { return };
        if open.came_from != workspace.runs[side].session.seek_target() {
            workspace.seek(side, open.came_from);
        }
        workspace.clock.playing = open.was_playing;
        workspace.out.push(Effect::Show("status"));
    }

    /// Closes the panel, and leaves the playhead where it is.
    pub(crate) fn dismiss(&mut self) -> Option<Inquiry> {
        self.open.take()
    }

    pub(crate) fn invalidate(&mut self, side: Side) {
        (self.divergence[side], self.necessity[side]) = (None, None);
    }

    /// The panel explains one moment of one run, so it closes when the user plays, scrubs or changes anything.
    pub(crate) fn tick(&mut self, workspace: &Workspace) {
        let runs = &workspace.runs;
        self.open.take_if(|open| {
            let has_moved = workspace.clock.playing || runs[Side::A].session.seek_target() != open.moment;
            let is_gone = !runs.sides().contains(&open.side);
            has_moved || is_gone || runs.edit_revision() != open.revision || !workspace.shows_results(Side::A)
        });
    }
}

/// `None` while a request is still waiting, or while a write is only at risk.
fn moment_of(run: &mut Run, subject: Subject) -> Option<Time> {
    let returned = |run: &Run, op: OpId| run.operation(op).and_then(|one| one.returned);
    match subject {
        Subject::StaleRead(op) | Subject::Unserved(op) => returned(run, op),
        Subject::LostWrite(op) => {
            run.session.lost_writes().discarded.iter().find(|lost| lost.op == op).map(|lost| lost.certain)
        }
        Subject::OverwrittenWrite(op) => {
            let overwrite = *run.session.lost_writes().overwritten.iter().find(|one| one.op == op)?;
            let acknowledged = returned(run, op).max(returned(run, overwrite.by));
            acknowledged.max(Some(run.time_of(overwrite.event)))
        }
        Subject::Shard(_) => None,
        // Its witness is the first loss, but the panel lists all of them.
        Subject::Violation(name) if name == Promise::NoLostWrites.checker() => None,
        Subject::Violation(name) => witness(run, name)?.at,
    }
}

fn witness<'a>(run: &'a mut Run, checker: &str) -> Option<&'a Witness> {
    run.session.check_results().iter().find_map(|(name, verdict)| match verdict {
        Verdict::Broken(witness) if *name == checker => Some(witness),
        _ => None,
    })
}
