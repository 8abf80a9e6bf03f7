//! The open assignment: `editing` sets it, `solving` is the student's side, and `grading` has the class's submissions.
//! `testing` grades them if they solve an exercise, `challenge` adds what a level needs, and `test_run` shows why a goal is missed.
//! `missed` describes such a goal, `overlay` shows it all over the lab, and `refusals` explains the locked controls.
//! `cluster_choice` asks which cluster students get.

pub mod challenge;
pub mod cluster_choice;
pub(crate) mod editing;
pub mod grading;
pub mod missed;
mod overlay;
pub mod refusals;
pub mod solving;
pub mod test_run;
mod testing;
pub(crate) mod texts;
mod undoing;

use crate::state::worker::{Report, Task};
use netsplit_gradebook::assignment::guessing::GUESSES;
use netsplit_gradebook::assignment::marks::{Mark, most_different};
use netsplit_gradebook::assignment::outage::Outage;
use netsplit_gradebook::assignment::rules::admitted;
use netsplit_gradebook::assignment::token::Token;
use netsplit_gradebook::assignment::{Assignment, Terms, exercises};
use netsplit_gradebook::files::Document;
use netsplit_gradebook::{Class, Options, level};
use netsplit_scenario::link::decode;

use crate::state::page::Page;
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::{Batch, JobQueue};
use crate::state::page::outbox::{Offer, Outbox, Tone};
use crate::state::page::route::Route;
use crate::state::workspace::Workspace;
use crate::teach::present::list::{self, Slide};
use challenge::Challenge;
use cluster_choice::ClusterChoice;
use solving::{Draft, Version};
use test_run::ShownTest;
use testing::Testing;

#[derive(Default)]
pub struct Assignments {
    /// Kept when another run is opened, so that the Back button returns to its grades.
    assignment: Assignment,
    challenge: Option<Box<Challenge>>,
    outage_steps: Vec<String>,
    refusal: String,
    cluster_choice: ClusterChoice,
    /// How many addresses of assignments have been opened.
    openings: u64,
    /// Increases whenever the assignment, the student's texts or the puzzle's run change.
    revision: u64,
    origin: Origin,

    draft: Draft,
    /// The text stored under [`solving::DRAFT`].
    stored_draft: String,
    /// The run that was last sent for grading.
    sent: Option<Version>,
    /// The link of that run from its start, for the token. It doesn't wait for the grade, so Copy works right after an edit.
    own_link: Option<String>,
    has_ignored_faults: bool,
    shown_test: Option<Box<ShownTest>>,
    puzzle_openings: u32,
    /// Whether the puzzle's diagram has yet to report the run that it was asked to load.
    is_puzzle_loading: bool,
    /// The link of the puzzle's run without any edits, if the diagram began with that run.
    puzzle_start: Option<String>,

    /// The files and texts that the lecturer has loaded, and the students in them.
    documents: Vec<Document>,
    class: Class,
    options: Options,
    /// The text stored under [`grading::ANSWERS`].
    stored_answers: String,
    /// The text stored under [`grading::OPTIONS`].
    stored_options: String,

    batches: [Marks; 5],
    testing: Testing,
}

/// Where the open run came from.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
enum Origin {
    #[default]
    Start,
    Address,
    Submission,
}

#[derive(Default)]
pub struct Marks {
    /// Identifies the latest request, because grades for earlier ones may still be in flight.
    round: u32,
    pub marks: Vec<Mark>,
    pub of: usize,
}

impl Assignments {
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
        // Undo may lead to an earlier attempt, but not to a run from outside the assignment, or to a student's submission.
        let is_next_attempt = workspace.page.hosting.assignment.code.take().is_some_and(|open| open == code)
            && !self.shows_submission();
        let assignment = match self.read(code, run.is_none()) {
            Ok(assignment) => assignment,
            Err(why) => return workspace.out.notify(Tone::Bad, texts::link_unreadable(why)),
        };
        (workspace.page.hosting.assignment.puzzle_run, self.is_puzzle_loading) = (None, false);
        self.openings += 1;
        (self.sent, self.shown_test) = (None, None);
        if self.challenge.is_some() && (!is_next_attempt || workspace.page.is_teaching()) {
            workspace.page.panel = None;
        }
        self.origin = if run.is_some() { Origin::Address } else { Origin::Start };
        workspace.out.dismiss(&|notice| notice.offer == Some(Offer::ReturnToAssignment));
        if assignment != self.assignment {
            self.assignment = assignment;
            (self.documents, self.class, self.options) = Default::default();
            self.draft.explanation.clear();
            self.refusal.clear();
            self.regrade(workspace);
        }
        self.publish(workspace);
        if let Some(older) = self.older_code(code) {
            workspace.page.hosting.assignment.older_code = Some([self.code(), older]);
        }
        if self.assignment.puzzle().is_some() {
            self.open_puzzle_run(workspace, run);
        } else if self.assignment.is_design() && !is_restored {
            // A damaged run gets an error, and mustn't leave an unrelated cluster under these rules.
            if run.is_some_and(|run| decode(run).is_err()) {
                workspace.open_link(&self.assignment.start, true);
            }
            workspace.open_link(run.unwrap_or(&self.assignment.start), true);
            if !is_next_attempt {
                workspace.forget_earlier_runs();
            }
            workspace.out.dismiss(&|notice| notice.tone != Tone::Bad);
            if self.challenge.is_some() {
                challenge::begin(workspace);
                // “Next level” is far below the map on a phone.
                workspace.out.extend((self.openings > 1).then_some(Effect::Show("stage")));
            }
        }
        self.recall(workspace);
    }

    /// Reads the code of an assignment or a level, and opens or closes the level's own state.
    fn read(&mut self, code: &str, is_at_start: bool) -> Result<Assignment, String> {
        let Some(id) = code.strip_prefix(level::PREFIX) else {
            return Assignment::read(code).inspect(|_| self.challenge = None);
        };
        let mut challenge = Challenge::open(id, is_at_start)?;
        if let Some(old) = self.challenge.take().filter(|old| old.level.id == id) {
            (challenge.hints_shown, challenge.ours) = (old.hints_shown, old.ours);
        }
        // A result that is still in flight is about the previous run.
        let own = &mut self.batches[Batch::Own as usize];
        *own = Marks { round: own.round + 1, ..Marks::default() };
        Ok(self.challenge.insert(challenge.into()).level.assignment.clone())
    }

    /// The assignment's name in addresses and in stored attempts.
    pub(crate) fn code(&self) -> String {
        self.challenge.as_ref().map_or_else(|| self.assignment.code(), |challenge| challenge.level.code())
    }

    /// The code that was opened, if its terms are packed in an older format. It leaves out anything that a mail has added.
    fn older_code(&self, opened: &str) -> Option<String> {
        let (terms, _) = opened.split_once('!')?;
        let is_intact = terms.chars().all(|letter| letter.is_ascii_alphanumeric() || "-_.".contains(letter));
        Some(format!("{terms}!{}", self.assignment.start)).filter(|older| is_intact && *older != self.code())
    }

    pub fn outage_steps(&self) -> &[String] {
        &self.outage_steps
    }

    /// Empty unless the assignment is a design.
    pub fn rules_in_words(&self, page: &Page) -> Vec<String> {
        page.assignment_start().map(|start| self.assignment.terms.rules_in_words(start)).unwrap_or_default()
    }

    pub(crate) fn openings(&self) -> u64 {
        self.openings
    }

    pub(crate) fn revision(&self) -> u64 {
        self.revision
    }

    /// Tells the rest of the lab about the assignment.
    fn publish(&mut self, workspace: &mut Workspace) {
        self.revision += 1;
        let start = decode(&self.assignment.start).ok();
        workspace.page.hosting.assignment.rules =
            start.map(|start| (self.assignment.terms.clone(), start.scenario));
        workspace.page.hosting.assignment.check_rules = Some(admitted);
        workspace.page.hosting.assignment.code = Some(self.code());
        let outage = Outage::of(&self.assignment.terms).ok().flatten();
        self.outage_steps = outage.map(|outage| outage.in_words()).unwrap_or_default();
    }

    /// Loads what this tab stored before a reload.
    pub(crate) fn load_storage(&mut self, workspace: &mut Workspace, stored: fn(&str) -> Option<String>) {
        self.stored_answers = stored(grading::ANSWERS).unwrap_or_default();
        self.stored_options = stored(grading::OPTIONS).unwrap_or_default();
        self.stored_draft = stored(solving::DRAFT).unwrap_or_default();
        self.recall(workspace);
    }

    fn recall(&mut self, workspace: &mut Workspace) {
        self.recall_draft();
        if let Some(options) = self.stored_options() {
            self.options = options;
        }
        if workspace.page.hosting.assignment.code.is_some() && self.stored_submissions().is_some() {
            grading::show(workspace);
        }
    }

    /// Discards all marks, and grades everything again.
    pub(crate) fn regrade(&mut self, workspace: &mut Workspace) {
        let out = &mut workspace.out;
        (self.sent, self.own_link) = (None, None);
        self.submit(out, Batch::Guesses, 0, Vec::new());
        match &workspace.page.hosting.assignment.puzzle_run {
            Some(link) => self.grade_own(out, link),
            None => self.submit(out, Batch::Own, 0, Vec::new()),
        }
        self.grade_class(out);
        self.test_clusters(workspace);
    }

    pub fn try_guessing(&mut self, out: &mut Outbox) {
        self.submit(out, Batch::Guesses, GUESSES.into(), Vec::new());
    }

    fn submit(&mut self, out: &mut Outbox, batch: Batch, of: usize, answers: Vec<Token>) {
        self.submit_against(self.assignment.clone(), out, batch, of, answers);
    }

    fn submit_against(
        &mut self,
        assignment: Assignment,
        out: &mut Outbox,
        batch: Batch,
        of: usize,
        answers: Vec<Token>,
    ) {
        let round = self.batch(batch).round + 1;
        self.batches[batch as usize] = Marks { round, marks: Vec::new(), of };
        let task = Task::Mark { round, assignment, answers };
        out.push(if of == 0 {
            Effect::Stop(JobQueue::Grading(batch))
        } else {
            Effect::Work(JobQueue::Grading(batch), task)
        });
    }

    pub(crate) fn on_report(&mut self, out: &mut Outbox, batch: Batch, report: Report) {
        let challenge = self.challenge.as_mut().filter(|_| batch == Batch::Own);
        let batch = &mut self.batches[batch as usize];
        match report {
            Report::Marked { round, mark } if round == batch.round => {
                batch.marks.push(mark);
                if let Some(challenge) = challenge {
                    challenge.on_marks(&batch.marks);
                }
            }
            Report::Failed(why) => out.notify(Tone::Bad, why),
            _ => {}
        }
    }

    pub fn batch(&self, batch: Batch) -> &Marks {
        &self.batches[batch as usize]
    }

    /// The route of the assignment with a run. Without one, it is the route that students get.
    pub fn route(&self, run: Option<&str>) -> Route {
        Route::Assignment(self.code(), run.map(str::to_owned))
    }

    /// The full address that students get. An exercise's leads to that exercise's page.
    pub fn link_for_students(&self, page: &Page) -> String {
        let Some(path) = exercises::student_address(&self.assignment) else {
            return page.address(&page.route_for_students());
        };
        format!("{}{path}", page.base.rsplit_once("lab/").map_or("", |(root, _)| root))
    }

    /// The marks of the attempts that count.
    pub fn counted_marks(&self) -> Vec<Mark> {
        let rows = self.gradebook().map(|book| book.rows).unwrap_or_default();
        let graded = rows.iter().filter(|row| row.status.has_result());
        graded.filter_map(|row| self.batch(Batch::Answers).marks.get(row.token?).cloned()).collect()
    }

    /// A slide that shows the most dissimilar solutions side by side, without the students' names.
    pub(crate) fn solutions_slide(&self) -> Result<Slide, String> {
        let marks = self.counted_marks();
        let links: Vec<String> = most_different(&marks).iter().filter_map(|mark| mark.nameless()).collect();
        let question = if links.len() > 2 { texts::WHICH_SOLUTION } else { "" };
        list::entry(&links.join("!"), texts::YOUR_SOLUTIONS.to_owned(), question.to_owned())
    }

    /// The assignment's description, goals and rules, for a handout.
    pub(crate) fn handout_lines(&self, page: &Page) -> Vec<String> {
        let Terms { words, goals, .. } = &self.assignment.terms;
        let goals = goals.iter().map(|goal| {
            let exactly = goal.requirement().map(|words| format!(" ({words})")).unwrap_or_default();
            format!("☐ {}{exactly}", self.assignment.wording(goal))
        });
        [words.clone()].into_iter().chain(goals).chain(self.rules_in_words(page)).collect()
    }
}
