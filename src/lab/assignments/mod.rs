//! The open assignment, its submissions and their grades.

pub(crate) mod grading;
pub(crate) mod texts;

use netsplit_experiments::assignment::judge::settled;
use netsplit_experiments::assignment::marks::{Mark, most_different};
use netsplit_experiments::assignment::token::Token;
use netsplit_experiments::assignment::{Assignment, Terms};
use netsplit_scenario::Problem;
use netsplit_scenario::link::{SharedRun, encode};
use netsplit_sim::time::Time;

use crate::page::Page;
use crate::page::job_queue::Batch;
use crate::page::outbox::{Outbox, Tone};
use crate::page::route::Route;
use crate::present::list::{self, Slide};
use crate::run::Run;
use crate::run::side::Side;
use crate::workspace::Workspace;

/// The key under which this tab stores the submissions for a reload. The value is the assignment's code, followed by lines that
/// each hold a token, or [`UNGRADED`] and a reason.
pub const ANSWERS: &str = "netsplit.answers";
pub(crate) const UNGRADED: &str = "! ";

#[derive(Default)]
pub struct Assignments {
    /// Kept when another run is opened, so that the Back button returns to its grades.
    assignment: Assignment,

    student: String,
    /// The submitted tokens that the lecturer has loaded.
    answers: Vec<Token>,
    /// A reason for each file or line that may be a submission but could not be graded.
    ungraded: Vec<String>,
    /// The text stored under [`ANSWERS`].
    stored: String,
    /// The run that was last sent for grading: its id, branch and edit revision.
    sent: Option<(u64, usize, u64)>,
    batches: [Marks; 3],
}

#[derive(Default)]
pub struct Marks {
    /// Identifies the latest request, because grades for earlier ones may still be in flight.
    round: u32,
    pub marks: Vec<Mark>,
    pub of: usize,
}

impl Assignments {
    pub fn student(&self) -> &str {
        &self.student
    }

    pub fn ungraded(&self) -> &[String] {
        &self.ungraded
    }

    /// The open assignment.
    pub fn current(&self, page: &Page) -> Option<&Assignment> {
        page.assignment().map(|_| &self.assignment)
    }

    /// Opens an assignment by its code, with the given run or else its starting cluster. `is_restored` means that the run is
    /// already open.
    pub(crate) fn open(
        &mut self,
        workspace: &mut Workspace,
        code: &str,
        run: Option<&str>,
        is_restored: bool,
    ) {
        workspace.page.mode.assignment = None;
        let assignment = match Assignment::read(code) {
            Ok(assignment) => assignment,
            Err(why) => return workspace.out.notify(Tone::Bad, texts::link_unreadable(why)),
        };
        if assignment != self.assignment {
            self.assignment = assignment;
            self.answers.clear();
            self.ungraded.clear();
            self.regrade(&mut workspace.out);
        }
        workspace.page.mode.assignment = Some(self.assignment.code());
        self.recall_answers(workspace);
        if !is_restored {
            workspace.open_link(run.unwrap_or(&self.assignment.start), true);
            workspace.out.dismiss(&|notice| notice.tone != Tone::Bad);
        }
    }

    pub fn change_terms(&mut self, workspace: &mut Workspace, change: &dyn Fn(&mut Terms)) {
        change(&mut self.assignment.terms);
        if let Some(code) = &mut workspace.page.mode.assignment {
            *code = self.assignment.code();
        }
        self.regrade(&mut workspace.out);
    }

    /// Discards all marks, and grades everything again.
    pub(crate) fn regrade(&mut self, out: &mut Outbox) {
        self.sent = None;
        self.submit(out, Batch::Guesses, 0, Vec::new());
        self.grade_answers(out);
    }

    /// The route of the assignment with a run. Without one, it is the route that students get.
    pub fn route(&self, run: Option<&str>) -> Route {
        Route::Assignment(self.assignment.code(), run.map(str::to_owned))
    }

    pub fn name_student(&mut self, name: String) {
        self.student = name;
    }

    /// Loads the submissions that this tab stored before a reload.
    pub(crate) fn load_answers(&mut self, workspace: &mut Workspace, stored: fn(&str) -> Option<String>) {
        self.stored = stored(ANSWERS).unwrap_or_default();
        self.recall_answers(workspace);
    }

    /// Grades the open run if it has changed. Call it once per frame, except during a drag.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace) {
        let now = Some((workspace.run_id(), workspace.branches.current, workspace.runs.edit_revision()));
        if workspace.page.assignment().is_some() && std::mem::replace(&mut self.sent, now) != now {
            let link = workspace.runs[Side::A].session.link().unwrap_or_default();
            self.submit(&mut workspace.out, Batch::Own, 1, vec![Token::new("", &link)]);
        }
    }

    /// A slide that shows the most dissimilar solutions side by side, without the students' names.
    pub(crate) fn solutions_slide(&self) -> Result<Slide, String> {
        let marks = &self.batch(Batch::Answers).marks;
        let links: Vec<String> = most_different(marks).iter().filter_map(|mark| mark.nameless()).collect();
        let question = if links.len() > 2 { texts::WHICH_SOLUTION } else { "" };
        list::entry(&links.join("!"), texts::YOUR_SOLUTIONS.to_owned(), question.to_owned())
    }

    /// The assignment's description and goals, for a handout.
    pub(crate) fn handout_lines(&self) -> Vec<String> {
        let Terms { words, goals, .. } = &self.assignment.terms;
        let goals =
            goals.iter().map(|goal| format!("☐ {} {} ({})", goal.says, goal.trial.words(), goal.condition));
        [words.clone()].into_iter().chain(goals).collect()
    }

    pub fn batch(&self, batch: Batch) -> &Marks {
        &self.batches[batch as usize]
    }
}

/// The route of a new assignment that starts with this run's cluster, without its faults.
pub(crate) fn create(run: &Run) -> Result<Route, Problem> {
    let mut scenario = settled(run.session.scenario().clone(), false);
    // A client that never tries another node would fail with its own node, however good the cluster is.
    scenario.clients.iter_mut().for_each(|client| client.retries = client.retries.max(1));
    let start = encode(&SharedRun { scenario, until: Time::ZERO, hash: None })?;
    Ok(Route::Assignment(Assignment::new(start).code(), None))
}

/// Closes the assignment, and keeps its run open.
pub fn leave(workspace: &mut Workspace) {
    workspace.page.mode.assignment = None;
    workspace.page.panel = None;
    workspace.push_history_entry();
}
