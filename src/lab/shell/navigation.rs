//! Opens an address, which may involve a run, an assignment, a presentation and a guided scene.

use netsplit_scenes::Press;

use super::Lab;
use crate::page::effect::Effect;
use crate::page::panels::Panel;
use crate::page::route::Route;
use crate::run::side::Side;
use crate::share::files;
use crate::{assignments, present};

impl Lab {
    /// `run_id` is the id that the browser stored with the address. If that run is still saved, it comes back as it was.
    pub fn open_address(&mut self, hash: &str, run_id: Option<u64>) {
        let (route, workspace) = (Route::parse(hash), &mut self.workspace);
        let is_restored = run_id.is_some_and(|id| workspace.restore(id, &route));
        match &route {
            Route::Assignment(code, run) => {
                self.assignments.open(workspace, code, run.as_deref(), is_restored);
            }
            Route::Present(list) => self.present.open_list(workspace, list),
            _ => {}
        }
        workspace.open_route(route, run_id, is_restored);
        self.present.follow_route(workspace);
        self.guided.follow_route(workspace);
    }

    /// Opens a route, and adds it to the browser's history.
    pub(super) fn go_to(&mut self, route: &Route) {
        self.open_address(&route.print(), None);
        self.workspace.out.push(Effect::Address(route.print()));
    }

    /// Loads what the browser has stored, which other tabs may have added to.
    pub fn load_storage(&mut self, stored: fn(&str) -> Option<String>) {
        self.guided.load_played(stored);
        if let Some(list) = stored(present::STORED) {
            self.present.remember(&list);
        }
        self.assignments.load_answers(&mut self.workspace, stored);
    }

    pub fn press_scene_button(&mut self, press: Press) {
        if let Some(next) = self.guided.press(&mut self.workspace, press) {
            // The new address comes first, so that the browser stores the next run's id with it.
            self.workspace.out.push(Effect::Address(next.print()));
            self.open_address(&next.print(), None);
        }
    }

    /// Opens the teacher's panel, for a new assignment unless one is open.
    pub fn edit_assignment(&mut self) {
        if self.workspace.page.assignment().is_none() {
            match assignments::create(self.run(Side::A)) {
                Ok(route) => self.go_to(&route),
                Err(problem) => return self.workspace.out.report(&[problem]),
            }
        }
        self.present.set_preparing(false);
        self.workspace.page.open_panel(Panel::ASSIGNMENT, &mut self.workspace.out);
    }

    /// Plays a student's run.
    pub fn open_submission(&mut self, link: &str) {
        self.go_to(&self.assignments.route(Some(link)));
        self.workspace.clock.playing = true;
    }

    /// Opens a dropped or chosen file: submissions while an assignment is open, and otherwise a scenario.
    pub fn open_file(&mut self, name: &str, text: Result<String, String>) {
        let workspace = &mut self.workspace;
        let is_submission = workspace.page.assignment().is_some() && !name.ends_with(".toml");
        match text {
            Ok(text) if is_submission => self.assignments.read_answers(workspace, name, &text),
            Err(why) if is_submission => self.assignments.add_answers(workspace, Vec::new(), vec![why]),
            text => files::read_scenario(name, text, &mut workspace.out),
        }
    }
}
