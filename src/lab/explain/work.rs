//! The one trait that every view and explanation implements, and the instances of those that are open.
//!
//! A view's choices are on the [stack](crate::state::views). Its work derives everything else from them, so it can be dropped and
//! started again at any time. Every work reacts to events, but only those of the top view and the explanation tick and draw.

use std::any::Any;
use std::ops::Range;

use netsplit_scenario::Scenario;
use netsplit_sim::time::Time;

use super::finding::step::Step;
use super::story::Story;
use super::why::Why;
use crate::map::Map;
use crate::map::picture::MapPicture;
use crate::results::status::Status;
use crate::results::status::result::Headline;
use crate::state::playback::Limits;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::views::Kind;
use crate::state::workspace::{Event, Workspace};

pub(crate) struct Frame<'a> {
    /// The real time since the last frame.
    pub(crate) real_ms: f64,
    /// Returns whether this frame may do more work.
    pub(crate) has_time: &'a mut dyn FnMut() -> bool,
    /// Whether a gesture or an explanation above this view has the playhead, which may then be anywhere.
    pub(crate) is_held: bool,
    /// The work sets it if the page has to draw the column again, even though the run is paused.
    pub(crate) has_changed: bool,
}

/// A run that the map plays in place of the user's.
#[derive(PartialEq)]
pub(crate) struct PreviewRun {
    pub(crate) scenario: Scenario,
    /// The moment that matters, and the end.
    pub(crate) period: [Time; 2],
}

/// An explanation makes its finding from these.
pub(crate) struct Sources<'a> {
    /// The status at the playhead.
    pub(crate) status: Status,
    pub(crate) story: &'a mut Story,
    pub(crate) why: &'a mut Why,
    /// The work of the top view.
    pub(crate) below: Option<&'a dyn Work>,
}

/// Every method has a default that does nothing.
pub(crate) trait Work: Any {
    /// Drops whatever the event has made stale. The workspace is in its final state, but the work hasn't seen the later events.
    fn react(&mut self, _workspace: &mut Workspace, _event: &Event) {}

    /// Catches up with a run's new frame.
    fn update(&mut self, _workspace: &mut Workspace, _side: Side) {}

    fn tick(&mut self, _workspace: &mut Workspace, _frame: &mut Frame<'_>) {}

    /// Whether it needs more frames, even if the run is paused.
    fn is_busy(&self) -> bool {
        false
    }

    /// Cancels its trials, just before it is dropped.
    fn stop(&mut self, _workspace: &mut Workspace) {}

    /// A sentence that takes the place of the run's status.
    fn status(&self, _workspace: &Workspace, _side: Side) -> Option<Status> {
        None
    }

    /// `live` is the headline of the run by itself.
    fn headline(&self, _workspace: &Workspace, live: Headline) -> Headline {
        live
    }

    /// The line above the map of a sharded cluster.
    fn band(&self, _run: &Run) -> Option<netsplit_shards::headline::Headline> {
        None
    }

    fn draw(&self, _side: Side, _map: Map<'_>, _picture: &mut MapPicture) {}

    /// The run that the map plays when the user selects this row.
    fn preview(&self, _row: usize) -> Option<PreviewRun> {
        None
    }

    /// How far and how fast the run may play in the next frame.
    fn limits(&self, _workspace: &Workspace, usual: Limits) -> Limits {
        usual
    }

    /// The virtual milliseconds per second, while it asks for slow motion.
    fn slow_motion(&self, _workspace: &Workspace) -> Option<f64> {
        None
    }

    /// Its own steps in the story of the incidents from `since` on.
    fn story_steps(&self, _run: &Run, _since: Time) -> Vec<Step> {
        Vec::new()
    }

    /// The period of the next repair that the story should play slowly.
    fn next_repair(&self, _run: &Run) -> Option<Range<Time>> {
        None
    }

    /// The run whose sources it needs now. The shell then calls [`Self::explain`].
    fn awaits_sources(&self, _workspace: &Workspace) -> Option<Side> {
        None
    }

    fn explain(&mut self, _workspace: &mut Workspace, _sources: Sources<'_>) {}

    /// Whether it has a next or a previous step.
    fn can_turn(&self, _workspace: &Workspace, _is_forward: bool) -> bool {
        false
    }

    fn turn(&mut self, _workspace: &mut Workspace, _is_forward: bool) {}
}

/// It is called while the view is open.
pub(crate) type StartWork = fn(&Workspace) -> Box<dyn Work>;

/// By kind. An open view has no work until its code has been downloaded.
#[derive(Default)]
pub struct Works([Option<Box<dyn Work>>; Kind::ALL.len()]);

impl Works {
    /// The work of this type, even if its view is covered.
    pub fn get<W: Any>(&self) -> Option<&W> {
        self.0.iter().flatten().find_map(|work| (&**work as &dyn Any).downcast_ref())
    }

    pub fn get_mut<W: Any>(&mut self) -> Option<&mut W> {
        self.0.iter_mut().flatten().find_map(|work| (&mut **work as &mut dyn Any).downcast_mut())
    }

    pub(crate) fn of(&self, kind: Kind) -> Option<&dyn Work> {
        self.0[kind as usize].as_deref()
    }

    pub(crate) fn of_mut(&mut self, kind: Kind) -> Option<&mut dyn Work> {
        self.0[kind as usize].as_deref_mut()
    }

    /// The works of the top view and of the explanation, in that order.
    pub(crate) fn shown<'a>(&'a self, workspace: &Workspace) -> impl Iterator<Item = &'a dyn Work> + use<'a> {
        [Some(workspace.top()), workspace.views.explanation()].into_iter().filter_map(|kind| self.of(kind?))
    }

    pub(crate) fn react(&mut self, workspace: &mut Workspace, event: &Event) {
        for kind in Kind::ALL {
            if [Event::Replaced, Event::Reopened(kind)].contains(event) {
                self.stop(workspace, kind);
            } else if let Some(work) = self.of_mut(kind).filter(|_| workspace.views.has(kind)) {
                work.react(workspace, event);
            }
        }
    }

    /// Stops the works of closed views, and starts those of open ones. Returns whether it has started any.
    pub(crate) fn follow(&mut self, workspace: &mut Workspace, code: fn(Kind) -> Option<StartWork>) -> bool {
        let mut has_started = false;
        for kind in Kind::ALL {
            if !workspace.views.has(kind) {
                self.stop(workspace, kind);
            } else if self.of(kind).is_none() {
                self.0[kind as usize] = code(kind).map(|start| start(workspace));
                has_started |= self.of(kind).is_some();
            }
        }
        has_started
    }

    fn stop(&mut self, workspace: &mut Workspace, kind: Kind) {
        if let Some(mut work) = self.0[kind as usize].take() {
            work.stop(workspace);
        }
    }

    /// Gives the explanation the sources that it waits for.
    pub(crate) fn explain(
        &mut self,
        workspace: &mut Workspace,
        status: Status,
        story: &mut Story,
        why: &mut Why,
    ) {
        let (front, top) = (workspace.front() as usize, workspace.top() as usize);
        if let Ok([Some(work), below]) = self.0.get_disjoint_mut([front, top]) {
            work.explain(workspace, Sources { status, story, why, below: below.as_deref() });
        }
    }

    /// Whether the view in front has a next or a previous step.
    pub fn can_turn(&self, workspace: &Workspace, is_forward: bool) -> bool {
        self.of(workspace.front()).is_some_and(|work| work.can_turn(workspace, is_forward))
    }

    /// Goes to that step. Returns false if there is none.
    pub fn turn(&mut self, workspace: &mut Workspace, is_forward: bool) -> bool {
        let can_turn = self.can_turn(workspace, is_forward);
        if let Some(work) = self.of_mut(workspace.front()).filter(|_| can_turn) {
            work.turn(workspace, is_forward);
        }
        can_turn
    }
}
