//! Supports the browser's Back button and reloads. A run that is replaced is saved whole, and is restored with its address.
//! The link alone would bring it back without its undo steps and branches.

use netsplit_content::cluster::Guide;
use netsplit_scenario::session::SavedSession;
use netsplit_scenario::{Session, link};
use netsplit_sim::time::Time;

use super::Workspace;
use super::clock::FIRST_SEEK;
use super::links::{Opening, PairOpening};
use super::saved_runs::{OPEN, SavedPair, SavedRun, read_choices, write_choices};
use super::undo::history::{Direction, RunHistory};
use crate::state::page::effect::Effect;
use crate::state::page::host::Host;
use crate::state::page::route::Route;
use crate::state::run::Run;
use crate::state::run::side::Side;

impl Workspace {
    /// The id of the open run. The browser stores it with the address.
    pub(crate) fn run_id(&self) -> u64 {
        self.saved.open()
    }

    /// Saves the open run for the addresses before this one, and gives it a new id.
    pub(crate) fn archive_run(&mut self) {
        self.save_open_run();
        self.saved.open_new();
        self.store_run_id();
    }

    /// Continues the same run at a new address. The Back button leads to the run as it is now.
    pub(crate) fn push_history_entry(&mut self) {
        self.archive_run();
        self.push_address();
    }

    /// Continues a guided scene's run in the lab.
    pub(crate) fn borrow_scene_run(&mut self) {
        self.archive_run();
        self.borrowed = Some((self.run_id(), self.runs.edit_revision()));
    }

    /// Gives the browser the address of the open runs. If that is too long for a link, the run's id identifies them.
    pub(crate) fn push_address(&mut self) {
        self.page.set_route(self.own_route().unwrap_or(Route::Lab));
        self.out.push(Effect::Address(self.page.route.print()));
    }

    pub(super) fn store_run_id(&mut self) {
        self.out.push(Effect::Store(OPEN, self.run_id().to_string()));
    }

    /// Saves the open run, if it has any state that its address doesn't carry.
    fn save_open_run(&mut self) {
        self.count_changes();
        let compared = self.save_b();
        let progress = std::mem::take(&mut self.scene);
        self.earlier_steps.clear();
        // A run that stays open is no longer guided: it hides nothing, and doesn't stop by itself.
        for side in self.runs.sides() {
            self.runs[*side].viewpoint = None;
            self.runs[*side].prefers_ring.take_if(|_| progress.slug.is_some());
        }
        let is_borrowed = self.borrowed == Some((self.run_id(), self.runs.edit_revision()));
        let has_more = compared.is_some() && !is_borrowed
            || !self.branches.is_empty()
            || self.runs[Side::A].chosen_replicas.is_some()
            || progress.guide != Guide::default();
        // A scene's address has no playhead. Neither has “Lab” in the menu, by which the user comes back from a scene.
        let has_playhead = progress.slug.is_none() && self.page.hosting.scene().is_none();
        let session = &self.runs[Side::A].session;
        let playhead = if has_playhead { session.seek_target() } else { Time::ZERO };
        let has_steps =
            session.changes().can_undo() || session.changes().can_redo() || !self.history.runs.is_empty();
        let is_own = !is_borrowed && (has_steps || session.horizon() > playhead);
        if has_more || is_own {
            let (kept, branches, history) =
                (session.save(), self.branches.clone(), self.history.runs.clone());
            let choices = self.choices();
            self.saved.save(SavedRun { kept, branches, compared, history, progress, choices, stored: false });
        }
    }

    fn choices(&self) -> String {
        self.runs.all().map(write_choices).collect::<Vec<_>>().join(",")
    }

    fn save_b(&self) -> Option<SavedPair> {
        let [_, b] = self.runs.both()?;
        let [done, undone] =
            [Direction::Undo, Direction::Redo].map(|way| self.history.runs.session_counts(way));
        Some(SavedPair { kept: b.session.save(), done, undone })
    }

    fn restore_b(&mut self, saved: &SavedPair, is_stored: bool) {
        let Ok(session) = Session::restore(&saved.kept) else { return };
        self.reopen_b(Run::of(session));
        if is_stored {
            self.history.set_session_counts(self.branches.current, [&saved.done, &saved.undone]);
        }
    }

    /// Reopens the saved run with this id. Returns false if it is gone, and has to be opened from its address.
    pub(crate) fn restore(&mut self, id: u64, route: &Route) -> bool {
        if !matches!(Host::of(route), Host::Lab | Host::Scene(_)) {
            return false;
        }
        if id == self.run_id() {
            return true;
        }
        let Some(saved) = self.saved.take(id) else { return false };
        let Ok(session) = Session::restore(&saved.kept) else { return false };
        self.save_open_run();
        self.saved.reopen(id);
        self.store_run_id();
        self.install(Run::of(session), saved.branches);
        (self.scene, self.example, self.clock.playing) = (saved.progress, None, false);
        self.history.runs = saved.history;
        if let Some(compared) = &saved.compared {
            self.restore_b(compared, saved.stored);
        }
        for (&side, word) in self.runs.sides().iter().zip(saved.choices.split(',')) {
            read_choices(&mut self.runs[side], word);
        }
        match (route, &saved.compared) {
            (Route::Run(code) | Route::Assignment(_, Some(code)), _) if saved.stored => {
                let target = self.catch_up(Side::A, code, &saved.kept);
                self.opening = target.map(|(until, hash)| Opening { until, hash, is_quiet: true });
            }
            (Route::Compare(a, b, _), Some(compared)) if saved.stored && self.runs.is_comparing() => {
                let a = self.catch_up(Side::A, a, &saved.kept);
                let b = self.catch_up(Side::B, b, &compared.kept);
                self.synchronize(Side::A);
                let both = a.zip(b).filter(|(a, b)| a.1.and(b.1).is_some());
                self.expect_pair(both.map(|(a, b)| PairOpening { until: [a.0, b.0], hash: [a.1, b.1] }));
            }
            _ => {}
        }
        self.resume(FIRST_SEEK);
        self.refresh(Side::A);
        self.verify_link();
        self.refit(Side::A);
        true
    }

    /// Reopens the latest run of this scene, or the lab's own if `scene` is `None`.
    pub(crate) fn restore_latest(&mut self, scene: Option<&str>) -> bool {
        self.saved.latest(scene).is_some_and(|id| self.restore(id, &Route::Lab))
    }

    /// Updates a stored run from its address, if the address is newer. Then it returns the instant and the hash that the
    /// run has to reach.
    fn catch_up(&mut self, side: Side, code: &str, stored: &SavedSession) -> Option<(Time, Option<u64>)> {
        let shared = link::decode(code).ok()?;
        let is_older = stored.scenario() != &shared.scenario && stored.can_reach(&shared.scenario);
        if is_older || self.runs[side].session.edit().replace(shared.scenario).is_err() {
            return None;
        }
        self.invalidate(side);
        self.runs[side].session.seek(shared.until, 0);
        Some((shared.until, shared.hash))
    }

    /// All runs as text, for the browser to store until a reload. `None` if nothing has changed since the last call.
    pub fn runs_to_store(&mut self) -> Option<String> {
        if self.page.is_embedded() {
            return None;
        }
        let revision = |run: &Run| run.session.changes().revision() + 1;
        let (a, b) = (revision(&self.runs[Side::A]), self.runs.both().map_or(0, |[_, b]| revision(b)));
        let state = ([self.run_id(), a, b, self.branches.touched], self.scene.clone(), self.choices());
        if self.saved.written.as_ref() == Some(&state) {
            return None;
        }
        let open = SavedRun {
            kept: self.runs[Side::A].session.save(),
            branches: std::mem::take(&mut self.branches),
            compared: self.save_b(),
            history: RunHistory::default(),
            progress: state.1.clone(),
            choices: state.2.clone(),
            stored: false,
        };
        self.saved.written = Some(state);
        let text = self.saved.write(&open);
        self.branches = open.branches;
        Some(text)
    }
}
