//! The stepper, which moves the playhead through the steps of a [finding](crate::explain::finding).
//!
//! Opening it only records what was asked for. The steps are built by code that loads with the tools, once the run is at their end.

mod finding;
mod picture;
mod replay;
#[cfg(test)]
pub(crate) mod tests;
mod texts;
mod values;
mod votes;

use std::rc::Rc;

use netsplit_sim::time::Time;

pub(crate) use self::picture::draw_held_tally;
use crate::explain::finding::Finding;
use crate::explain::finding::step::Step;
use crate::explain::why::{meaning, moment_of};
use crate::explain::work::{Frame, Sources, Work};
use crate::map::Map;
use crate::map::picture::MapPicture;
use crate::state::page::emphasis::plain;
use crate::state::page::outbox::Tone;
use crate::state::playback::Limits;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::views::{Kind, Start, Steps};
use crate::state::workspace::Workspace;
use replay::Replay;

#[derive(Default)]
pub struct Stepper {
    /// The run that it is about.
    side: Side,
    /// The index of the last step that Next reaches.
    last: usize,
    /// Where the stepper has put the playhead.
    moment: Time,
    finding: Option<Rc<Finding>>,
    /// An index into the finding's steps.
    current: usize,
    replay: Option<Replay>,
    values: values::Cache,
}

/// Explains a subject, with the steps up to the moment when it became known.
pub fn open(workspace: &mut Workspace, side: Side, subject: Subject) {
    // A guided scene has no room for the stepper, and its playhead must stay in the current step.
    if workspace.page.hosting.scene().is_some() {
        return workspace.out.notify(Tone::Plain, meaning(subject));
    }
    let end = moment_of(&mut workspace.runs[side], subject).unwrap_or(Time::MAX).min(workspace.playhead());
    let (subject, start) = (Some(subject), Start::First);
    workspace.open_steps_until(Steps { side, subject, start, end, is_linked: false, slide_end: None });
}

pub(crate) fn start(workspace: &Workspace) -> Box<dyn Work> {
    let (side, moment) = workspace.views.steps().map(|steps| (steps.side, steps.end)).unwrap_or_default();
    Box::new(Stepper { side, moment, ..Stepper::default() })
}

fn spoken(step: &Step) -> String {
    plain(&format!("{} {}", step.detail.lead, step.detail.reason))
}

impl Work for Stepper {
    fn tick(&mut self, workspace: &mut Workspace, frame: &mut Frame<'_>) {
        self.follow_replay(workspace, frame.real_ms);
        if self.replay.is_none() {
            workspace.drop_steps_unless_at(self.moment);
        }
    }

    fn draw(&self, side: Side, map: Map<'_>, picture: &mut MapPicture) {
        if side == self.side {
            self.draw_step(map, picture);
        }
    }

    fn limits(&self, _: &Workspace, usual: Limits) -> Limits {
        self.replay.as_ref().map_or(usual, Replay::limits)
    }

    fn awaits_sources(&self, workspace: &Workspace) -> Option<Side> {
        let is_there = |run: &Run| !run.session.is_replaying() && run.session.now() == self.moment;
        (self.finding.is_none() && workspace.clock.is_at_rest() && workspace.runs.all().all(is_there))
            .then_some(self.side)
    }

    fn explain(&mut self, workspace: &mut Workspace, sources: Sources<'_>) {
        if let Some(&asked) = workspace.views.steps() {
            let finding = finding::of(workspace, &asked, sources);
            self.begin(workspace, &asked, finding);
        }
    }

    /// While the steps are being built, there may be one.
    fn can_turn(&self, workspace: &Workspace, is_forward: bool) -> bool {
        self.finding.is_none() || workspace.can_go_back() && self.neighbour(is_forward).is_some()
    }

    fn turn(&mut self, workspace: &mut Workspace, is_forward: bool) {
        if let Some(index) = self.neighbour(is_forward) {
            self.go_to(workspace, index);
        }
    }
}

impl Stepper {
    pub fn side(&self) -> Side {
        self.side
    }

    /// The steps, and the index of the current one. `None` until they have been built.
    pub fn current(&self) -> Option<(&Rc<Finding>, usize)> {
        Some((self.finding.as_ref()?, self.current))
    }

    /// The index of the last step that Next reaches.
    pub fn last(&self) -> usize {
        self.last
    }

    fn begin(&mut self, workspace: &mut Workspace, asked: &Steps, finding: Finding) {
        let (answer, start) = (finding.answer, asked.start);
        let lacks_subject = asked.is_linked && asked.subject.is_some() && answer.is_none();
        if finding.steps.is_empty() || lacks_subject || start == Start::Here && answer.is_none() {
            workspace.close_view(Kind::Steps);
            match start {
                _ if !asked.is_linked => workspace.out.notify(Tone::Plain, texts::NOTHING_TO_EXPLAIN),
                Start::Near(moment, _) => workspace.move_playhead(moment),
                _ => {}
            }
            return;
        }
        self.last =
            asked.slide_end.map_or(finding.steps.len() - 1, |(at, number)| finding.nearest(at, number));
        self.current = match start {
            _ if !workspace.can_go_back() => answer.unwrap_or(self.last),
            Start::First | Start::Replay => 0,
            Start::Answer | Start::Here => answer.unwrap_or(0),
            Start::Step(number) => number.saturating_sub(1).min(self.last),
            Start::Near(moment, number) => finding.nearest(moment, number),
            Start::Last => self.last,
        };
        workspace.views.steps_mut().into_iter().for_each(|steps| steps.subject = finding.subject);
        // A link with a step would move the playhead there.
        if start != Start::Here || finding.steps[self.current].at == self.moment {
            self.arrive(workspace, self.current, self.moment);
        }
        self.finding = Some(Rc::new(finding));
        match start {
            Start::Here => self.reveal(self.current),
            Start::Replay => self.replay(workspace),
            Start::Near(moment, _) => self.show(workspace, self.current, Some(moment)),
            _ => self.go_to(workspace, self.current),
        }
    }

    /// Records the current step, also for links.
    fn arrive(&mut self, workspace: &mut Workspace, index: usize, moment: Time) {
        (self.current, self.moment) = (index, moment);
        workspace.views.steps_mut().into_iter().for_each(|steps| steps.start = Start::Step(index + 1));
    }

    /// Pauses at the step with this index.
    pub fn go_to(&mut self, workspace: &mut Workspace, index: usize) {
        self.show(workspace, index, None);
    }

    /// Without a moment, the playhead goes to the step's own.
    fn show(&mut self, workspace: &mut Workspace, index: usize, moment: Option<Time>) {
        self.reveal(index);
        let Some(step) = self.step(index).filter(|_| workspace.can_go_back()) else { return };
        let moment = moment.unwrap_or(step.at);
        workspace.clock.pause();
        workspace.move_playhead(moment);
        workspace.out.announce(spoken(step));
        self.replay = None;
        self.arrive(workspace, index, moment);
    }

    fn step(&self, index: usize) -> Option<&Step> {
        self.finding.as_ref()?.steps.get(index)
    }

    /// Unfolds the list if it hides this step.
    fn reveal(&mut self, index: usize) {
        if self.step(index).is_some_and(|step| step.detail.is_folded) {
            self.unfold();
        }
    }

    /// The index of the next or the previous step.
    fn neighbour(&self, is_forward: bool) -> Option<usize> {
        let (_, index) = self.current()?;
        if is_forward { Some(index + 1).filter(|next| *next <= self.last) } else { index.checked_sub(1) }
    }

    /// Shows the middle of a long list too.
    pub fn unfold(&mut self) {
        let steps = self.finding.iter_mut().flat_map(|finding| &mut Rc::make_mut(finding).steps);
        steps.for_each(|step| step.detail.is_folded = false);
    }
}
