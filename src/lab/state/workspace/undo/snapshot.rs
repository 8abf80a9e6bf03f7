//! Keeps the open runs when something replaces them, and brings them back.

use std::rc::Rc;

use netsplit_scenario::Session;
use netsplit_scenario::session::SavedSession;

use super::history::RunChange;
use crate::state::page::effect::Effect;
use crate::state::page::route::Route;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::branches::Branches;
use crate::state::workspace::clock::FIRST_SEEK;
use crate::state::workspace::{Event, Workspace};

pub(super) struct Snapshot {
    a: SavedSession,
    b: Option<SavedSession>,
    branches: Branches,
    example: Option<usize>,
    speed: usize,
    /// The code of the assignment that was open.
    assignment: Option<String>,
}

impl Workspace {
    /// Call it before the open runs are replaced, or a comparison starts or ends. Undo then brings them back.
    pub(crate) fn keep_runs_for_undo(&mut self) {
        // The user never saw the run that the page's first address replaces.
        if self.history.action == 0 {
            return self.forget_earlier_runs();
        }
        self.count_changes();
        let snapshot = self.snapshot();
        self.history.push(self.branches.current, RunChange::Runs(snapshot));
    }

    /// Whether replacing the open runs would remove anything that the user made or was sent.
    pub(crate) fn has_work(&self) -> bool {
        let session = &self.runs[Side::A].session;
        let has_script = self.example.is_none() && !session.scenario().script.is_empty();
        session.changes().can_undo() || has_script || self.runs.is_comparing() || !self.branches.is_empty()
    }

    fn snapshot(&self) -> Rc<Snapshot> {
        Rc::new(Snapshot {
            a: self.runs[Side::A].session.save(),
            b: self.runs.both().map(|[_, b]| b.session.save()),
            branches: self.branches.clone(),
            example: self.example,
            speed: self.clock.speed,
            assignment: self.page.hosting.assignment.code.clone(),
        })
    }

    /// Opens a snapshot's runs in the same entry of the browser's history, and returns the runs that were open.
    pub(super) fn swap_runs(&mut self, snapshot: &Snapshot) -> Rc<Snapshot> {
        let open = self.snapshot();
        let run = |saved: &SavedSession| Run::of(Session::restore(saved).expect("it was open before"));
        self.saved.open_new();
        self.store_run_id();
        self.install(run(&snapshot.a), snapshot.branches.clone());
        if let Some(b) = &snapshot.b {
            self.reopen_b(run(b));
        }
        (self.example, self.clock.speed) = (snapshot.example, snapshot.speed);
        // An open assignment has its own steps, so it changes here only if the runs had closed it.
        if snapshot.assignment.is_some() != self.page.hosting.assignment.code.is_some() {
            self.page.hosting.assignment.code.clone_from(&snapshot.assignment);
            self.events.extend(snapshot.assignment.clone().map(Event::AssignmentReopened));
        }
        self.resume(FIRST_SEEK);
        self.refresh(Side::A);
        self.page.set_route(self.own_route().unwrap_or(Route::Lab));
        self.out.push(Effect::ReplaceAddress(self.page.route.print()));
        open
    }
}
