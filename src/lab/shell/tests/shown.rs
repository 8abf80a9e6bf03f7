//! Shorthands for the works of the open views.

use netsplit_sim::ids::{Key, OpId};

use crate::compare::pin::trend::{self, Trend};
use crate::compare::trade::table::Table;
use crate::compare::trade::two_designs::TwoDesigns;
use crate::compare::year::Year;
use crate::explain::finding::Finding;
use crate::explain::follow::Follow;
use crate::explain::stepper::Stepper;
use crate::explain::watch::Watch;
use crate::explain::watch::strip::ValueStrip;
use crate::state::run::causes::Subject;
use crate::state::views::Kind;
use crate::{Lab, Side};

impl Lab {
    /// Whether this is the top view or the explanation.
    pub(crate) fn shows(&self, kind: Kind) -> bool {
        self.workspace.top() == kind || self.workspace.front() == kind
    }

    /// The table of two designs, if it is on top and has been measured.
    pub(crate) fn table(&self) -> Option<Table> {
        self.works.get::<TwoDesigns>().filter(|_| self.shows(Kind::Table))?.table(&self.workspace)
    }

    pub(crate) fn trend(&self) -> Option<trend::view::View> {
        self.works.get::<Trend>().filter(|_| self.shows(Kind::Trend))?.view(self.run(Side::A))
    }

    pub(crate) fn year(&self) -> &Year {
        self.works.get().expect("the year is open")
    }

    pub(crate) fn watch(&self) -> &Watch {
        self.works.get().expect("a key is watched")
    }

    pub(crate) fn choose_key(&mut self, key: Option<Key>) {
        match key {
            Some(key) => self.workspace.watch(key),
            None => self.workspace.close_view(Kind::Watch),
        }
    }

    pub(crate) fn strip(&mut self) -> Option<ValueStrip> {
        self.works.get_mut::<Watch>()?.strip(&self.workspace.runs[Side::A])
    }

    pub(crate) fn follow(&self) -> &Follow {
        self.works.get().expect("a request is followed")
    }

    pub(crate) fn followed_operation(&self) -> Option<OpId> {
        self.workspace.views.request()?.operation
    }

    /// The stepper's finding, and the index of its current step.
    pub(crate) fn steps(&self) -> Option<(&Finding, usize)> {
        self.works.get::<Stepper>()?.current().map(|(finding, index)| (&**finding, index))
    }

    pub(crate) fn subject(&self) -> Option<Subject> {
        self.workspace.views.steps()?.subject
    }

    pub(crate) fn go_to_step(&mut self, index: usize) {
        self.with_work(|stepper: &mut Stepper, workspace| stepper.go_to(workspace, index));
    }
}
