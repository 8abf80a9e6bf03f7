//! Opens an address, which may involve a run, an assignment, a presentation and a guided scene.

use netsplit_content::Press;
use netsplit_gradebook::assignment::{Assignment, code_in, exercises, puzzles};
use netsplit_gradebook::files::Document;
use netsplit_gradebook::level;

use super::{Lab, texts};
use crate::design::setup;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::{Offer, Tone};
use crate::state::page::panels::{Panel, PanelHeight};
use crate::state::page::route::{Route, Tool};
use crate::state::page::suffix::Suffix;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::teach::assignments;
use crate::teach::share::files;

/// How much of an unknown address its notice quotes.
const QUOTED_BYTES: usize = 24;

impl Lab {
    /// `run_id` is the id that the browser stored with the address. If that run is still saved, it comes back as it was.
    pub fn open_address(&mut self, hash: &str, run_id: Option<u64>) {
        let Some(route) = Route::read(hash) else {
            self.open_route(Route::Lab, run_id);
            let shown = &hash[..hash.floor_char_boundary(QUOTED_BYTES)];
            let more = if shown.len() < hash.len() { "…" } else { "" };
            return self.workspace.out.notify(Tone::Bad, texts::unknown_address(format!("{shown}{more}")));
        };
        match (route, self.teaching_tools) {
            (Route::Example(id), _) => {
                self.return_to_lab();
                setup::examples::open_by_id(&mut self.workspace, &id);
            }
            (Route::Experiment(id), Some(tools)) => {
                self.return_to_lab();
                (tools.open_experiment)(self, &id);
            }
            (Route::Open(tool), Some(tools)) => {
                self.return_to_lab();
                (tools.open_tool)(self, tool);
            }
            (Route::Homework(id), Some(tools)) => {
                self.return_to_lab();
                self.open_route(Route::Assignment(format!("{}{id}", level::PREFIX), None), None);
                if self.assignment().is_some() {
                    (tools.open_tool)(self, Tool::Assignment);
                }
            }
            (Route::Present(list, index, audience), Some(tools)) => {
                (tools.open_presentation)(self, &list, index, audience);
            }
            (route, _) => {
                let (is_link, before) = (route.is_link(), self.workspace.run_id());
                self.open_route(route, run_id);
                // A damaged link has left the previous run open.
                if is_link && (self.workspace.run_id() != before || run_id == Some(before)) {
                    self.arrive(hash, run_id.is_some());
                }
            }
        }
    }

    /// Shows the view of a link that has just been opened. Its story is told unless this tab has had the run open before.
    pub(super) fn arrive(&mut self, hash: &str, is_return: bool) {
        // Opening a run resets the views, so that has to happen first.
        self.deliver_events();
        let view = Suffix::of(hash);
        self.show_linked_view(&view);
        if !is_return {
            self.workspace.scroll_to_linked_panel(&view);
            self.explain.story.open_link(&mut self.workspace);
        }
    }

    /// Leaves a presentation, a scene or another page.
    fn return_to_lab(&mut self) {
        self.teach.present.stop_presenting(&mut self.workspace);
        self.teach.present.set_preparing(false);
        self.teach.share.dismiss();
        self.open_route(Route::Lab, None);
    }

    /// Adds nothing to the browser's history, or the Back button would lead to the tool's address and open it again.
    pub(super) fn open_tool(&mut self, tool: Tool) {
        let open: fn(&mut Self, Route) = |lab, route| lab.open_route(route, None);
        match tool {
            Tool::Lessons => self.teach.present.open_own_list(),
            Tool::Assignment => self.open_teacher_panel(open),
            Tool::Puzzle => self.open_new(&Assignment::of_puzzle(puzzles::FIRST), open),
            Tool::Exercise => self.open_new(&Assignment::of_exercise(exercises::FIRST), open),
            Tool::AllModes => self.workspace.page.open_panel(Panel::ALL_MODES, &mut self.workspace.out),
            Tool::Grading => {
                // The tab's last assignment may not be the one to grade.
                self.teach.close_assignment(&mut self.workspace);
                self.workspace.out.dismiss(&|notice| notice.offer == Some(Offer::ReturnToAssignment));
                assignments::grading::open(&mut self.workspace);
            }
            Tool::FindFailure => self.workspace.page.open_panel(Panel::FAULT_SEARCH, &mut self.workspace.out),
        }
    }

    fn open_route(&mut self, route: Route, run_id: Option<u64>) {
        let is_restored = run_id.is_some_and(|id| self.workspace.restore(id, &route));
        match (&route, self.teaching_tools) {
            (Route::Assignment(code, run), Some(tools)) => {
                (tools.open_assignment)(self, code, run.as_deref(), is_restored);
            }
            // The workspace opens the two runs below.
            (Route::Compare(a, _, Some(code)), Some(tools)) => {
                (tools.open_assignment)(self, code, Some(a), true);
            }
            _ => {}
        }
        let enters_assignment = !is_restored && matches!(route, Route::Compare(_, _, Some(_)));
        let workspace = &mut self.workspace;
        workspace.open_route(route, run_id, is_restored);
        if enters_assignment {
            workspace.forget_earlier_runs();
        }
        self.teach.present.follow_route(workspace);
        self.teach.guided.follow_route(workspace);
    }

    /// Opens a route, and adds it to the browser's history.
    pub(super) fn go_to(&mut self, route: &Route) {
        self.open_address(&route.print(), None);
        self.workspace.out.push(Effect::Address(route.print()));
    }

    pub fn press_scene_button(&mut self, press: Press) {
        if let Some(next) = self.teach.guided.press(&mut self.workspace, press) {
            // The new address comes first, so that the browser stores the next run's id with it.
            self.workspace.out.push(Effect::Address(next.print()));
            self.open_address(&next.print(), None);
        }
    }

    /// Opens the teacher's panel, for a new assignment unless one is open.
    pub fn edit_assignment(&mut self) {
        self.open_teacher_panel(|lab, route| lab.go_to(&route));
    }

    fn open_teacher_panel(&mut self, open_new: fn(&mut Self, Route)) {
        self.teach.assignments.make_homework(&mut self.workspace);
        if self.workspace.page.assignment().is_none() {
            match assignments::editing::create(self.run(Side::A)) {
                Ok(route) => open_new(self, route),
                Err(problem) => return self.workspace.out.report(&[problem]),
            }
        }
        self.teach.present.set_preparing(false);
        self.workspace.page.open_panel(Panel::ASSIGNMENT, &mut self.workspace.out);
    }

    /// Names a run, and the assignment if the teacher is setting one up.
    pub fn retitle(&mut self, side: Side, title: &str) {
        setup::topology::retitle(&mut self.workspace, side, title);
        if let Some(tools) = self.teaching_tools.filter(|_| self.assignment().is_some()) {
            (tools.retitle_assignment)(self);
        }
    }

    /// Opens the teacher's panel for a new assignment that is a puzzle.
    pub fn assign_puzzle(&mut self) {
        self.open_new(&Assignment::of_puzzle(puzzles::FIRST), |lab, route| lab.go_to(&route));
    }

    pub fn assign_exercise(&mut self) {
        self.open_new(&Assignment::of_exercise(exercises::FIRST), |lab, route| lab.go_to(&route));
    }

    fn open_new(&mut self, assignment: &Assignment, open: fn(&mut Self, Route)) {
        open(self, Route::Assignment(assignment.code(), None));
        self.workspace.page.panel = Some(Panel::ASSIGNMENT);
    }

    /// Opens the assignment of a pasted link, ready for its submissions.
    pub fn grade_assignment(&mut self, link: &str) {
        // A link to an exercise's page has the same code as the lab's address.
        let in_lab = code_in(link).map(|code| Route::Assignment(code.to_owned(), None).print());
        let link = in_lab.as_deref().unwrap_or(link);
        match link.find('#').map(|start| Route::parse(link[start..].trim())) {
            Some(Route::Assignment(code, _)) => match Assignment::read(&code) {
                Ok(_) => {
                    self.go_to(&Route::Assignment(code, None));
                    self.teach.assignments.store_options(&mut self.workspace.out);
                    assignments::grading::open(&mut self.workspace);
                }
                Err(why) => self.workspace.out.notify(Tone::Bad, assignments::texts::link_unreadable(why)),
            },
            _ => self.workspace.out.notify(Tone::Bad, texts::NOT_AN_ASSIGNMENT),
        }
    }

    /// Whether the grading panel takes submissions. Otherwise it asks for the assignment's link.
    pub fn takes_submissions(&self) -> bool {
        self.assignment().is_some() && self.teach.assignments.is_chosen_for_grading()
    }

    /// Grades files that were chosen or dropped.
    pub fn open_submissions(&mut self, documents: &[Document]) {
        if self.takes_submissions() {
            return self.teach.assignments.add_documents(&mut self.workspace, documents);
        }
        assignments::grading::open(&mut self.workspace);
        self.workspace.out.notify(Tone::Bad, assignments::texts::LINK_FIRST);
    }

    /// Plays a student's run.
    pub fn open_submission(&mut self, link: &str) {
        self.go_to(&self.teach.assignments.route(Some(link)));
        self.teach.assignments.mark_as_submission();
        self.workspace.forget_earlier_runs();
        let Workspace { clock, page, out, .. } = &mut self.workspace;
        clock.playing = !page.route.is_task_page();
        if page.panel_height.is_full() {
            page.resize_panel(PanelHeight::default(), out);
        }
        out.push(Effect::Show(if page.route.is_task_page() { "puzzle" } else { "stage" }));
    }

    /// Opens a dropped or chosen scenario file.
    pub fn open_file(&mut self, name: &str, text: Result<String, String>) {
        files::read_scenario(name, text, &mut self.workspace.out);
    }
}
