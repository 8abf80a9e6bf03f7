//! Follows one request: its messages on the map, and where its time went.
//!
//! It loads with the tools.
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
pub(super) mod texts;
mod tracking;
pub mod waterfall;

use netsplit_scenario::model::names::Names;
use netsplit_scenario::request_trace::RequestTrace;
use netsplit_scenario::request_trace::words::Words;
use netsplit_shards::headline::Headline;
use netsplit_shards::route::{Recorder, Route};
use netsplit_sim::ids::{Endpoint, OpId};
use netsplit_sim::time::Time;

use crate::explain::work::{Frame, Work};
use crate::map::Map;
use crate::map::picture::MapPicture;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::views::Choice;
use crate::state::workspace::{Event, Workspace};
use choose::Identity;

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
    /// A choice that the next frames resolve.
    choice: Option<Choice>,
    request: Option<Identity>,
    pub(crate) followed: Followed,
    /// The traced request's route through the shards, if the cluster is sharded.
    route: Option<Route>,
    recorder: Recorder,
    /// The playhead and the number of events when `followed` was derived.
    derived_at: Option<(Time, usize)>,
    /// The nodes and clients that the request didn't involve.
    bystanders: Vec<Endpoint>,
    /// The run is being advanced until the request has ended, but at most to this time.
    deadline: Option<Time>,
}

pub(crate) fn start(_: &Workspace) -> Box<dyn Work> {
    Box::<Follow>::default()
}

impl Work for Follow {
    fn react(&mut self, workspace: &mut Workspace, event: &Event) {
        if event.rewritten(&workspace.runs).is_some() {
            *self = Self { choice: self.choice.take(), request: self.request, ..Self::default() };
            self.publish(workspace);
        }
    }

    fn tick(&mut self, workspace: &mut Workspace, frame: &mut Frame<'_>) {
        if let Some(choice) = workspace.views.request_mut().and_then(|request| request.choice.take()) {
            (self.choice, self.deadline) = (Some(choice), None);
        }
        self.track(workspace, frame.has_time);
        self.publish(workspace);
    }

    /// The next frame continues to advance the run.
    fn is_busy(&self) -> bool {
        self.deadline.is_some()
    }

    fn band(&self, run: &Run) -> Option<Headline> {
        Some(self.route()?.headline(self.trace()?, words(run, &run.map_names()), !run.shows_ring()))
    }

    fn draw(&self, _: Side, _: Map<'_>, picture: &mut MapPicture) {
        picture.dimmed.clone_from(&self.bystanders);
    }
}

impl Follow {
    pub fn trace(&self) -> Option<&RequestTrace> {
        if let Followed::Traced(trace) = &self.followed { Some(trace) } else { None }
    }

    pub fn route(&self) -> Option<&Route> {
        self.route.as_ref()
    }

    /// Tells links and the pictures of the shards about the request.
    fn publish(&self, workspace: &mut Workspace) {
        let Some(request) = workspace.views.request_mut() else { return };
        request.operation = match &self.followed {
            Followed::Traced(trace) => Some(trace.operation.id),
            Followed::Discarded(op) => Some(*op),
            _ => None,
        };
        request.spotlight = self.route().and_then(|route| shards::spotlight(&workspace.runs[Side::A], route));
    }
}

fn words<'a>(run: &'a Run, names: &'a Names) -> Words<'a> {
    Words { names, about: run.session.about(), history: run.session.cluster().history() }
}
