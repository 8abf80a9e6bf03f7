//! The stepper: it pauses the run, and moves the playhead through the steps of a [finding](crate::explain::finding).
//!
//! Opening it only records what was asked for. The steps are built by code that loads with the tools, once the run is at their end.

pub(crate) mod link;
mod picture;
mod replay;
#[cfg(test)]
pub(crate) mod tests;
mod texts;
mod values;
mod votes;

use netsplit_scenario::model::Lock;
use netsplit_sim::time::Time;

use crate::explain::finding::Finding;
use crate::explain::finding::step::Step;
use crate::explain::why::{meaning, moment_of};
use crate::state::page::effect::Effect;
use crate::state::page::emphasis::plain;
use crate::state::page::outbox::Tone;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use replay::Replay;

/// Where the stepper opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    First,
    /// At the step that answers the question.
    Answer,
    /// The same, but the playhead stays where it is.
    Here,
    /// At the step with this number.
    Step(usize),
    /// At the step that is nearest to this moment, and among those, to this number. The playhead goes to the moment itself.
    Near(Time, usize),
    Last,
    /// It plays every step.
    Replay,
}

#[derive(Default)]
pub struct Stepper {
    open: Option<Open>,
}

struct Open {
    side: Side,
    /// Without one, the steps explain the headline.
    subject: Option<Subject>,
    is_linked: bool,
    start: Start,
    /// The steps are those up to this moment.
    end: Time,
    /// The moment and the number of the step on which a slide ends.
    slide_end: Option<(Time, usize)>,
    /// The index of the last step that Next reaches.
    last: usize,
    /// Where the stepper has put the playhead.
    moment: Time,
    revision: u64,
    came_from: Time,
    was_playing: bool,
    finding: Option<Finding>,
    /// An index into the finding's steps.
    current: usize,
    replay: Option<Replay>,
    values: values::Cache,
}

/// False if a link locks the time.
pub fn can_go_back(workspace: &Workspace) -> bool {
    !workspace.runs.all().any(|run| run.is_locked(Lock::Time))
}

fn seek(workspace: &mut Workspace, to: Time) {
    if to != workspace.runs[Side::A].session.seek_target() && can_go_back(workspace) {
        workspace.seek(Side::A, to);
        workspace.synchronize(Side::A);
    }
}

fn spoken(step: &Step) -> String {
    plain(&format!("{} {}", step.detail.lead, step.detail.reason))
}

impl Stepper {
    pub fn is_open(&self) -> bool {
        self.open.is_some()
    }

    pub fn subject(&self) -> Option<Subject> {
        self.open.as_ref()?.subject
    }

    /// The moment up to which it has steps.
    #[cfg(test)]
    pub(crate) fn end(&self) -> Time {
        self.open.as_ref().map_or(Time::ZERO, |open| open.end)
    }

    /// The run that it is about.
    pub fn side(&self) -> Option<Side> {
        self.open.as_ref().map(|open| open.side)
    }

    /// The steps, and the index of the current one. `None` until they have been built.
    pub fn current(&self) -> Option<(&Finding, usize)> {
        let open = self.open.as_ref()?;
        Some((open.finding.as_ref()?, open.current))
    }

    /// Explains a subject, with the steps up to the moment when it became known.
    pub fn open(&mut self, workspace: &mut Workspace, side: Side, subject: Subject) {
        // A guided scene has no room for the stepper, and its playhead must stay in the current step.
        if workspace.runs[side].is_guided {
            return workspace.out.notify(Tone::Plain, meaning(subject));
        }
        let run = &mut workspace.runs[side];
        let end = moment_of(run, subject).map(|moment| moment.min(run.session.seek_target()));
        let end = end.unwrap_or(run.session.seek_target());
        self.open_until(workspace, side, Some(subject), Start::First, Some(end));
    }

    /// Opens it with the steps up to the playhead.
    pub fn open_at(&mut self, workspace: &mut Workspace, side: Side, subject: Option<Subject>, start: Start) {
        self.open_until(workspace, side, subject, start, None);
    }

    fn open_until(
        &mut self,
        workspace: &mut Workspace,
        side: Side,
        subject: Option<Subject>,
        start: Start,
        end: Option<Time>,
    ) {
        if !workspace.shows_results(side) {
            return;
        }
        let now = workspace.runs[Side::A].session.seek_target();
        let (came_from, was_playing, last_end) = (self.open.as_ref())
            .map_or((now, workspace.clock.playing, now), |open| (open.came_from, open.was_playing, open.end));
        workspace.clock.pause();
        seek(workspace, end.unwrap_or(last_end));
        let (end, revision) = (workspace.runs[Side::A].session.seek_target(), workspace.runs.edit_revision());
        self.open = Some(Open {
            side,
            subject,
            is_linked: false,
            start,
            end,
            slide_end: None,
            last: 0,
            moment: end,
            revision,
            came_from,
            was_playing,
            finding: None,
            current: 0,
            replay: None,
            values: values::Cache::default(),
        });
        workspace.out.push(Effect::Show("why"));
    }

    /// The side and the subject, and whether a link has named it, if the steps can be built now.
    pub(crate) fn waiting(&self, workspace: &Workspace) -> Option<(Side, Option<Subject>, bool)> {
        let open = self.open.as_ref().filter(|open| open.finding.is_none())?;
        let is_there = |run: &Run| !run.session.is_replaying() && run.session.now() == open.end;
        (workspace.clock.is_at_rest() && workspace.runs.all().all(is_there)).then_some((
            open.side,
            open.subject,
            open.is_linked,
        ))
    }

    pub(crate) fn begin(&mut self, workspace: &mut Workspace, finding: Finding) {
        let Some(open) = &mut self.open else { return };
        let answer = finding.answer;
        let lacks_subject = open.is_linked && open.subject.is_some() && answer.is_none();
        if finding.steps.is_empty() || lacks_subject || open.start == Start::Here && answer.is_none() {
            match open.start {
                _ if !open.is_linked => workspace.out.notify(Tone::Plain, texts::NOTHING_TO_EXPLAIN),
                Start::Near(moment, _) => open.came_from = moment,
                _ => {}
            }
            return self.leave(workspace);
        }
        let last = open
            .slide_end
            .map_or(finding.steps.len() - 1, |(moment, number)| finding.nearest(moment, number));
        (open.last, open.subject) = (last, finding.subject);
        open.current = match open.start {
            _ if !can_go_back(workspace) => answer.unwrap_or(last),
            Start::First | Start::Replay => 0,
            Start::Answer | Start::Here => answer.unwrap_or(0),
            Start::Step(number) => number.saturating_sub(1).min(last),
            Start::Near(moment, number) => finding.nearest(moment, number),
            Start::Last => last,
        };
        let (start, current) = (open.start, open.current);
        open.finding = Some(finding);
        match start {
            Start::Here => self.reveal(current),
            Start::Replay => self.replay(workspace),
            Start::Near(moment, _) => self.show(workspace, current, Some(moment)),
            _ => self.go_to(workspace, current),
        }
    }

    /// Pauses at the step with this index.
    pub fn go_to(&mut self, workspace: &mut Workspace, index: usize) {
        self.show(workspace, index, None);
    }

    /// Without a moment, the playhead goes to the step's own.
    fn show(&mut self, workspace: &mut Workspace, index: usize, moment: Option<Time>) {
        self.reveal(index);
        let Some(open) = self.open.as_mut().filter(|_| can_go_back(workspace)) else { return };
        let Some(step) = open.finding.as_ref().and_then(|finding| finding.steps.get(index)) else {
            return;
        };
        let moment = moment.unwrap_or(step.at);
        workspace.clock.pause();
        seek(workspace, moment);
        (open.current, open.moment, open.replay) = (index, moment, None);
        workspace.out.announce(spoken(step));
    }

    /// Unfolds the list if it hides this step.
    fn reveal(&mut self, index: usize) {
        if self
            .current()
            .and_then(|(finding, _)| finding.steps.get(index))
            .is_some_and(|step| step.detail.is_folded)
        {
            self.unfold();
        }
    }

    /// Whether there is a next or a previous step. While the steps are being built, there may be.
    pub fn can_move(&self, workspace: &Workspace, is_forward: bool) -> bool {
        self.current()
            .map_or(self.is_open(), |_| can_go_back(workspace) && self.neighbour(is_forward).is_some())
    }

    /// The index of the next or the previous step.
    fn neighbour(&self, is_forward: bool) -> Option<usize> {
        let (_, index) = self.current()?;
        if is_forward { Some(index + 1).filter(|next| *next <= self.last()) } else { index.checked_sub(1) }
    }

    /// The index of the last step that Next reaches.
    pub fn last(&self) -> usize {
        self.open.as_ref().map_or(0, |open| open.last)
    }

    /// Goes to the next or the previous step. Returns false if there is none.
    pub fn go(&mut self, workspace: &mut Workspace, is_forward: bool) -> bool {
        let can_move = self.can_move(workspace, is_forward);
        if let Some(index) = self.neighbour(is_forward) {
            self.go_to(workspace, index);
        }
        can_move
    }

    /// Shows the middle of a long list too.
    pub fn unfold(&mut self) {
        let stops = self.open.iter_mut().flat_map(|open| &mut open.finding).flat_map(|one| &mut one.steps);
        stops.for_each(|step| step.detail.is_folded = false);
    }

    /// Closes it, and returns to where the run was.
    pub fn close(&mut self, workspace: &mut Workspace) {
        if self.is_open() {
            self.leave(workspace);
            workspace.out.push(Effect::Show("status"));
        }
    }

    /// Like [`Self::close`], but leaves the focus where it is.
    pub(crate) fn leave(&mut self, workspace: &mut Workspace) {
        if let Some(open) = self.open.take() {
            seek(workspace, open.came_from);
            workspace.clock.playing = open.was_playing;
        }
    }

    /// Closes it, and leaves the playhead where it is. If it was open, it returns whether the run played before that.
    pub(crate) fn dismiss(&mut self) -> Option<bool> {
        self.open.take().map(|open| open.was_playing)
    }

    /// The steps belong to one run, so it closes when the user plays, scrubs or changes anything. `real_ms` is the real time
    /// since the last call.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace, real_ms: f64) {
        self.follow_replay(workspace, real_ms);
        let runs = &workspace.runs;
        self.open.take_if(|open| {
            let has_moved = open.replay.is_none()
                && (workspace.clock.playing || runs[Side::A].session.seek_target() != open.moment);
            let is_gone = !runs.sides().contains(&open.side);
            has_moved || is_gone || runs.edit_revision() != open.revision || !workspace.shows_results(Side::A)
        });
    }
}
