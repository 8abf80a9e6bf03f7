//! Follows one request: its messages on the map, and where its time went.
//!
//! This file opens and closes the view, and is all that the lab's first download contains. The rest loads with the tools:
//! `choose` finds the request that the user means, `tracking` keeps its trace up to date, and [`waterfall`], [`caption`] and
//! [`arrows`] turn that trace into what the page draws. [`shards`] and [`fan_out`] add what a sharded cluster needs.

pub mod arrows;
pub mod caption;
mod choose;
pub mod fan_out;
mod placement;
pub mod shards;
#[cfg(test)]
mod tests;
mod texts;
mod tracking;
pub mod waterfall;

use netsplit_scenario::model::names::Names;
use netsplit_scenario::request_trace::RequestTrace;
use netsplit_scenario::request_trace::words::Words;
use netsplit_shards::headline::Headline;
use netsplit_shards::route::{Recorder, Route};
use netsplit_sim::ids::{ClientId, Endpoint, OpId};
use netsplit_sim::time::Time;

use crate::results::meters::strips::StripPoint;
use crate::state::page::effect::Effect;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use choose::Identity;

/// The request that the user asked to follow.
#[derive(Clone, Debug, PartialEq)]
pub enum Choice {
    /// The client's latest request that has ended, or else the one that it is waiting for.
    Latest(ClientId),
    /// The request that this client has just sent.
    Sent(ClientId),
    Operation(OpId),
    /// The request nearest to a point on a meter.
    Nearest(StripPoint),
    /// The operation's number as a link gives it, which may not be a number at all.
    Linked(String),
    /// The request after the one that is being followed.
    Next,
}

/// The state of the followed request at the playhead.
#[derive(Clone, Debug, Default, PartialEq)]
pub enum Followed {
    /// The request hasn't been found yet, or the run is being replayed.
    #[default]
    Searching,
    /// The playhead is before the call.
    NotSent,
    /// The run has a different past, in which the client didn't send it.
    Gone,
    /// A long run has discarded its messages.
    Discarded(OpId),
    Traced(Box<RequestTrace>),
}

#[derive(Default)]
pub struct Follow {
    open: Option<Open>,
}

#[derive(Default)]
struct Open {
    /// A choice that the next frames resolve.
    choice: Option<Choice>,
    request: Option<Identity>,
    followed: Followed,
    /// The traced request's route through the shards, if the cluster is sharded.
    route: Option<Route>,
    recorder: Recorder,
    /// The playhead and the number of events when `followed` was derived.
    derived_at: Option<(Time, usize)>,
    /// The nodes and clients that the request didn't involve.
    bystanders: Vec<Endpoint>,
    /// The run is being advanced until the request has ended, but at most to this time.
    deadline: Option<Time>,
    was_playing: bool,
    /// The length of the script. If it changes while the past stays the same, the user has made a gesture.
    steps: usize,
}

impl Follow {
    pub fn is_open(&self) -> bool {
        self.open.is_some()
    }

    pub fn followed(&self) -> Option<&Followed> {
        self.open.as_ref().map(|open| &open.followed)
    }

    pub fn trace(&self) -> Option<&RequestTrace> {
        if let Some(Followed::Traced(trace)) = self.followed() { Some(trace) } else { None }
    }

    pub fn route(&self) -> Option<&Route> {
        self.open.as_ref()?.route.as_ref()
    }

    /// The line above the map of a sharded cluster.
    pub(crate) fn headline(&self, run: &Run) -> Option<Headline> {
        Some(self.route()?.headline(self.trace()?, words(run, &run.map_names()), !run.shows_ring()))
    }

    /// The number of the followed operation, if the run has it at the playhead.
    pub fn operation(&self) -> Option<OpId> {
        match self.followed()? {
            Followed::Traced(trace) => Some(trace.operation.id),
            Followed::Discarded(op) => Some(*op),
            _ => None,
        }
    }

    pub(crate) fn bystanders(&self) -> &[Endpoint] {
        self.open.as_ref().map_or(&[][..], |open| &open.bystanders)
    }

    /// Whether the next frame continues to advance the run.
    pub(crate) fn is_advancing(&self) -> bool {
        self.open.as_ref().is_some_and(|open| open.deadline.is_some())
    }

    /// Pauses the run and opens the view. The next frame finds the request.
    pub(crate) fn open(&mut self, workspace: &mut Workspace, choice: Choice) {
        if !workspace.can_follow_requests() {
            return;
        }
        let open = self.open.get_or_insert_default();
        // “Next request” and a presentation's button keep the focus, so that they can be pressed again.
        let is_of_slide = workspace.page.restrictions.is_presenting && matches!(choice, Choice::Linked(_));
        if choice != Choice::Next && !is_of_slide {
            workspace.out.push(Effect::Show("follow"));
        }
        (open.choice, open.deadline) = (Some(choice), None);
        open.was_playing |= workspace.clock.playing;
        open.steps = steps(&workspace.runs[Side::A]);
        workspace.clock.pause();
    }

    /// Closes the view, and resumes the run if the view had paused it.
    pub fn close(&mut self, workspace: &mut Workspace) {
        self.resume(workspace);
        // Otherwise the next click on the client would open its menu.
        let run = &mut workspace.runs[Side::A];
        if run.selected_endpoint().is_some_and(|endpoint| endpoint.client().is_some()) {
            run.select(None);
        }
        workspace.out.push(Effect::Show("status"));
    }

    fn resume(&mut self, workspace: &mut Workspace) {
        if self.open.take().is_some_and(|open| open.was_playing) {
            workspace.resume_after_gesture();
        }
    }

    /// Closes the view, and leaves the clock and the focus alone.
    pub(crate) fn dismiss(&mut self) {
        self.open = None;
    }

    /// Call it when the run has a different past.
    pub(crate) fn invalidate(&mut self, run: &Run) {
        if let Some(open) = &mut self.open {
            (open.followed, open.derived_at, open.deadline) = (Followed::Searching, None, None);
            (open.route, open.recorder) = (None, Recorder::default());
            open.bystanders.clear();
            open.steps = steps(run);
        }
    }

    /// The meters show what a drag or a fault does, so a gesture brings them back.
    pub(crate) fn close_after_gesture(&mut self, workspace: &mut Workspace, is_dragging: bool) {
        let Some(open) = &self.open else { return };
        if is_dragging || open.steps != steps(&workspace.runs[Side::A]) {
            self.resume(workspace);
        }
    }
}

fn steps(run: &Run) -> usize {
    run.session.scenario().script.len()
}

fn words<'a>(run: &'a Run, names: &'a Names) -> Words<'a> {
    Words { names, about: run.session.about(), history: run.session.cluster().history() }
}
