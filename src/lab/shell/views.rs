//! Connects the open views to the rest of the lab, and lists their works by the module that has their code.

use std::any::Any;

use super::Lab;
use crate::compare::pin::trend;
use crate::compare::trade::two_designs;
use crate::compare::year;
use crate::explain::work::{Frame, StartWork};
use crate::explain::{follow, stepper, watch};
use crate::state::on_demand::OnDemand;
use crate::state::run::side::Side;
use crate::state::views::Kind;
use crate::state::workspace::Workspace;

type Code = &'static [(Kind, StartWork)];

/// The meters have no work, because every run keeps them up to date.
static OF_WATCH: Code = &[(Kind::Watch, watch::start)];
static OF_TOOLS: Code = &[
    (Kind::Table, two_designs::start),
    (Kind::Trend, trend::start),
    (Kind::Year, year::start),
    (Kind::Steps, stepper::start),
    (Kind::Request, follow::start),
];
static WATCH: OnDemand<Code> = OnDemand::new(&OF_WATCH);
static TOOLS: OnDemand<Code> = OnDemand::new(&OF_TOOLS);

/// A WebAssembly program has to call it before a key can be watched.
pub fn provide_watch() {
    WATCH.provide(&OF_WATCH);
}

/// The same for the other views.
pub fn provide_tool_views() {
    TOOLS.provide(&OF_TOOLS);
}

fn code(kind: Kind) -> Option<StartWork> {
    let provided = [&WATCH, &TOOLS].into_iter().filter_map(OnDemand::get).copied();
    provided.flatten().find(|(of, _)| *of == kind).map(|(_, start)| *start)
}

impl Lab {
    /// Performs an action of a view. It does nothing if that view has closed meanwhile.
    pub fn with_work<W: Any>(&mut self, action: impl FnOnce(&mut W, &mut Workspace)) {
        if let Some(work) = self.works.get_mut() {
            action(work, &mut self.workspace);
        }
    }

    /// Returns whether a work has started.
    pub(super) fn follow_works(&mut self) -> bool {
        self.works.follow(&mut self.workspace, code)
    }

    pub(super) fn update_works(&mut self, side: Side) {
        for kind in [Some(self.workspace.top()), self.workspace.views.explanation()].into_iter().flatten() {
            if let Some(work) = self.works.of_mut(kind) {
                work.update(&mut self.workspace, side);
            }
        }
    }

    /// Returns whether its column has changed.
    pub(super) fn tick_work(&mut self, kind: Kind, real_ms: f64, has_time: &mut dyn FnMut() -> bool) -> bool {
        let is_held = self.is_holding() || kind != self.workspace.front();
        let mut frame = Frame { real_ms, has_time, is_held, has_changed: false };
        if let Some(work) = self.works.of_mut(kind) {
            work.tick(&mut self.workspace, &mut frame);
        } else if kind.traits().has_steps {
            self.workspace.drop_steps_unless_at(
                self.workspace.views.steps().map(|steps| steps.end).unwrap_or_default(),
            );
        }
        frame.has_changed
    }

    /// Gives the explanation its sources. Returns whether it was waiting for them.
    pub(super) fn feed_explanation(&mut self) -> bool {
        let work = self.workspace.views.explanation().and_then(|kind| self.works.of(kind));
        let Some(side) = work.and_then(|work| work.awaits_sources(&self.workspace)) else { return false };
        let status = self.status(side).unwrap_or_default();
        self.works.explain(&mut self.workspace, status, &mut self.explain.story, &mut self.explain.why);
        true
    }
}
