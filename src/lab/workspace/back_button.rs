//! The browser's Back button: a run that is replaced is saved whole, and comes back with its address. The link alone
//! would bring back a run without undo and branches.

use netsplit_scenario::session::SavedSession;
use netsplit_scenario::{Session, link};
use netsplit_scenes::cluster::Guide;
use netsplit_sim::time::Time;

use crate::compare::Side;
use crate::page::effect::Effect;
use crate::page::route::Route;
use crate::shell::{Lab, Opening};
use crate::workspace::saved_runs::{OPEN, SavedRun};

/// How many events of a replay are handled at once. The next frames do the rest.
const AT_ONCE: u64 = 50_000;

impl Lab {
    /// The open run gets a new number. The addresses before this one keep the run as it is now.
    pub fn leave_behind(&mut self) {
        self.save_open_run();
        self.saved.open_new();
        self.tell_number();
    }

    /// The same run goes on at a new address, and the Back button leads to what it was until now.
    pub fn move_on(&mut self) {
        self.leave_behind();
        self.tell_address();
    }

    /// Gives the browser the address of what is on the stage. If that is too long for a link, the run's number has to
    /// do.
    pub(crate) fn tell_address(&mut self) {
        self.page.route = self.own_route().unwrap_or(Route::Lab);
        self.effects.push(Effect::Address(self.page.route.print()));
    }

    /// Has the browser store the number of the open run with its address.
    pub(crate) fn tell_number(&mut self) {
        self.effects.push(Effect::Store(OPEN, self.saved.open().to_string()));
    }

    pub(crate) fn touched(&self) -> u64 {
        self.run.all().map(|run| run.session.edit_revision()).sum()
    }

    /// Saves the open run, if it has anything that its address does not tell.
    fn save_open_run(&mut self) {
        let compared = self.keep_other();
        let visit = std::mem::take(&mut self.chapter.visit);
        // A run that stays on the stage is no longer guided: it hides nothing and does not stop by itself.
        self.on_each_side(|lab| {
            let attention = &mut lab.run.ground.attention;
            (attention.eyes, attention.guided) = (None, false);
        });
        let now = (self.saved.open(), self.touched());
        let is_lent = self.chapter.lent == Some(now);
        let is_more =
            compared.is_some() && !is_lent || !self.branches.is_empty() || visit.guide != Guide::default();
        // No address tells how far a guided run had got. Neither does "Lab" in the menu, by which a visitor comes back.
        let is_told = visit.slug.is_none() && !self.page.route.is_chapter();
        let kept = self.on_side(Side::A, |lab| {
            let session = &lab.run.session;
            let is_changed = session.can_undo() || session.can_redo();
            let told = if is_told { session.seek_target() } else { Time::ZERO };
            let is_own = !is_lent && (is_changed || session.horizon() > told);
            (is_more || is_own).then(|| session.save())
        });
        if let Some(kept) = kept {
            let branches = self.branches.clone();
            self.saved.save(SavedRun { kept, branches, compared, visit, stored: false });
        }
    }

    /// Puts the run of this number on the stage as it was. `false` if it is gone; then the address has to do.
    pub(crate) fn bring_back(&mut self, number: u64, route: &Route) -> bool {
        if !route.is_lab() && !route.is_chapter() {
            return false;
        }
        if number == self.saved.open() {
            return true;
        }
        let Some(saved_run) = self.saved.take(number) else { return false };
        let Ok(session) = Session::restore(&saved_run.kept) else { return false };
        self.save_open_run();
        self.saved.reopen(number);
        self.tell_number();
        self.put_on_stage(self.run.take_up(session), saved_run.branches);
        self.chapter.visit = saved_run.visit;
        self.example = None;
        self.clock.playing = false;
        if let Some(compared) = &saved_run.compared {
            self.take_up_other(compared);
        }
        match (route, &saved_run.compared) {
            (Route::Run(code) | Route::Task(_, Some(code)), _) if saved_run.stored => {
                let opening = self.catch_up(code, &saved_run.kept);
                self.page.opening = opening.map(|(until, hash)| Opening { until, hash, is_back: true });
            }
            (Route::Compare(a, b), Some(compared)) if saved_run.stored => {
                self.catch_up_pair([a, b], [&saved_run.kept, &compared.kept]);
            }
            _ => {}
        }
        self.resume(AT_ONCE);
        self.refresh();
        self.check_opening();
        self.fit();
        true
    }

    /// Brings back the latest run of this scene, or of the lab if `scene` is `None`.
    pub(crate) fn bring_back_latest(&mut self, scene: Option<&str>) -> bool {
        self.saved.latest(scene).is_some_and(|number| self.bring_back(number, &Route::Lab))
    }

    /// Brings a stored run up to the address, if that is newer. Then it returns the instant and the hash that the run
    /// has to reach.
    pub(crate) fn catch_up(&mut self, code: &str, stored: &SavedSession) -> Option<(Time, Option<u64>)> {
        let shared = link::decode(code).ok()?;
        let is_younger = stored.scenario() != &shared.scenario && stored.can_reach(&shared.scenario);
        if is_younger || self.run.session.edit(shared.scenario).is_err() {
            return None;
        }
        self.rewritten();
        self.run.session.seek(shared.until, 0);
        Some((shared.until, shared.hash))
    }

    /// All runs as text, for the browser to store until the page is reloaded. `None` if nothing has changed since the
    /// last call.
    pub fn runs_to_store(&mut self) -> Option<String> {
        if self.is_framed() {
            return None;
        }
        let mut touched = self.run.all().map(|run| run.session.edit_revision() + 1);
        let [a, b] = [(); 2].map(|()| touched.next().unwrap_or_default());
        drop(touched);
        let state = ([self.saved.open(), a, b, self.branches.touched], self.chapter.visit.clone());
        if self.saved.written.as_ref() == Some(&state) {
            return None;
        }
        let open = SavedRun {
            kept: self.on_side(Side::A, |lab| lab.run.session.save()),
            branches: std::mem::take(&mut self.branches),
            compared: self.keep_other(),
            visit: state.1.clone(),
            stored: false,
        };
        self.saved.written = Some(state);
        let text = self.saved.write(&open);
        self.branches = open.branches;
        Some(text)
    }
}
