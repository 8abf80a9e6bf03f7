//! Tells [`unfinished`](super::unfinished) which work is on the screen.

use std::hash::{DefaultHasher, Hasher};

use netsplit_gradebook::assignment::{Assignment, exercises, puzzles};
use netsplit_scenario::Scenario;
use netsplit_scenario::link::{SharedRun, decode, encode};
use netsplit_sim::time::Time;

use super::Teach;
use super::assignments::solving::Draft;
use super::unfinished::{Kind, Open, Work};
use crate::state::page::job_queue::Batch;
use crate::state::page::panels::Panel;
use crate::state::page::route::Route;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::units;

/// The most characters of a title or of instructions in a summary.
const EXCERPT: usize = 60;

impl Teach {
    pub(crate) fn restore_explanation(&mut self, workspace: &mut Workspace, work: &Work) {
        self.assignments.change_draft(&mut workspace.out, |draft| {
            if !work.name.is_empty() {
                draft.name.clone_from(&work.name);
            }
            if !work.explanation.is_empty() {
                draft.explanation.clone_from(&work.explanation);
            }
        });
    }

    /// Call it once per frame, except during a drag.
    pub(crate) fn keep_work(&mut self, workspace: &mut Workspace) {
        // A test's faults aren't the student's work.
        if self.assignments.shown_test().is_some() {
            return;
        }
        let (kind, is_first) = (self.kind_of_work(workspace), !self.unfinished.has_started());
        let counters = [
            kind.map_or(0, |kind| kind as u64 + 1),
            workspace.run_id(),
            workspace.branches.current as u64,
            workspace.runs.edit_revision(),
            workspace.runs.sides().len() as u64,
            self.assignments.revision(),
            self.assignments.attempts_opened(),
            self.goals_met().map_or(0, |count| count as u64 + 1),
        ];
        if !self.unfinished.is_outdated(counters) {
            return;
        }
        let open = match kind {
            Some(Kind::Attempt) => self.open_attempt(workspace),
            Some(Kind::Draft) => self.open_draft(workspace),
            Some(Kind::Run) => open_run(workspace),
            None => None,
        };
        let opened =
            open.as_ref().filter(|open| self.unfinished.is_newly_opened(open) && !open.is_submission);
        let stored = opened.and_then(|open| self.unfinished.find(open.work.kind, open.work.id)).cloned();
        // This code is downloaded after the first gesture, which may have changed the run already.
        let is_changed =
            is_first && kind == Some(Kind::Run) && workspace.runs[Side::A].session.changes().can_undo();
        let changed = opened.filter(|_| is_changed && stored.is_none()).map(|open| open.work.clone());
        self.unfinished.track(&mut workspace.out, open);
        if let Some(work) = changed {
            self.unfinished.store(&mut workspace.out, &work);
        }
        // An attempt's address has no explanation, and the next change would store the attempt without it.
        let is_unexplained = kind == Some(Kind::Attempt) && self.assignments.draft().explanation.is_empty();
        if let Some(work) =
            stored.filter(|work| is_unexplained && work.is_shown_to(&self.assignments.draft().name))
        {
            self.restore_explanation(workspace, &work);
        }
    }

    fn kind_of_work(&self, workspace: &Workspace) -> Option<Kind> {
        let page = &workspace.page;
        match page.assignment() {
            _ if !page.allowed().own_work => None,
            None => (page.has_tools() && !page.is_embedded()).then_some(Kind::Run),
            Some(_) if page.is_open(Panel::ASSIGNMENT) => Some(Kind::Draft),
            Some(_) if page.is_open(Panel::GRADING) || self.assignments.is_puzzle_loading() => None,
            // The exercise's own page keeps a student's work.
            Some(_) => {
                self.assignments.current(&workspace.page)?.exercise().is_none().then_some(Kind::Attempt)
            }
        }
    }

    fn goals_met(&self) -> Option<usize> {
        Some(self.assignments.batch(Batch::Own).marks.first()?.reached())
    }

    /// `None` if the run is too long for a link. The same goes for the next two functions.
    fn open_attempt(&self, workspace: &Workspace) -> Option<Open> {
        let (assignment, Draft { name, explanation }) =
            (self.assignments.current(&workspace.page)?, self.assignments.draft());
        let link = self.assignments.open_link(workspace)?;
        let (scenario, summary) = match assignment.puzzle() {
            Some(_) => (decode(&link).ok()?.scenario, String::new()),
            None => (workspace.runs[Side::A].session.scenario().clone(), cluster_summary(workspace)),
        };
        let run = fingerprint(&scenario)?;
        // Two students who share a browser may find the same run.
        let code = self.assignments.code();
        let id = if name.is_empty() { hash(&[&code, &run]) } else { hash(&[&code, &run, name, explanation]) };
        let is_blank = self.assignments.is_at_start(workspace);
        // After a reload, only the address is left to tell a submission from the teacher's own attempt.
        let is_unknown = !is_blank && self.unfinished.find(Kind::Attempt, id).is_none();
        Some(Open {
            work: Work {
                goals_met: self.goals_met(),
                name: name.clone(),
                explanation: explanation.clone(),
                ..work(Kind::Attempt, id, &self.assignments.route(Some(&link)), summary)
            },
            opening: self.assignments.attempts_opened(),
            run_id: workspace.run_id(),
            content: hash(&[&run, name, explanation]),
            is_blank,
            is_submission: self.assignments.shows_submission()
                || is_unknown && self.assignments.may_show_submission(),
        })
    }

    fn open_draft(&self, workspace: &Workspace) -> Option<Open> {
        let assignment = self.assignments.current(&workspace.page)?;
        let (code, session) = (assignment.code(), &workspace.runs[Side::A].session);
        // The map may have changes that the teacher hasn't made the starting cluster yet.
        let (link, run) = if assignment.is_design() && !self.assignments.may_show_submission() {
            (Some(session.link().ok()?), fingerprint(session.scenario())?)
        } else {
            (None, String::new())
        };
        let goals = units::count(assignment.terms.goals.len() as u64, "goal");
        let summary =
            format!("{} ({})", excerpt(&assignment.terms.words), assignment.exercise().unwrap_or(&goals));
        let mut blanks = [
            Assignment::new(assignment.start.clone()),
            Assignment::of_puzzle(puzzles::FIRST),
            Assignment::of_exercise(exercises::FIRST),
        ];
        blanks[0].terms.outage.clone_from(&assignment.terms.outage);
        let id = hash(&[&code]);
        Some(Open {
            work: work(Kind::Draft, id, &self.assignments.route(link.as_deref()), summary),
            opening: self.assignments.openings(),
            run_id: workspace.run_id(),
            content: hash(&[&code, &run]),
            is_blank: blanks.contains(assignment),
            is_submission: false,
        })
    }
}

fn open_run(workspace: &Workspace) -> Option<Open> {
    let runs = workspace.runs.all().map(|run| fingerprint(run.session.scenario()));
    let id = hash(&[&runs.collect::<Option<String>>()?]);
    let scenario = workspace.runs[Side::A].session.scenario();
    let title = if scenario.title.is_empty() { cluster_summary(workspace) } else { excerpt(&scenario.title) };
    let summary = format!("{title} ({})", units::count(scenario.script.len() as u64, "step"));
    Some(Open {
        work: work(Kind::Run, id, &workspace.own_route().ok()?, summary),
        opening: workspace.run_id(),
        run_id: workspace.run_id(),
        content: id,
        is_blank: false,
        is_submission: false,
    })
}

fn cluster_summary(workspace: &Workspace) -> String {
    let session = &workspace.runs[Side::A].session;
    format!("{}, {}", units::count(session.scenario().nodes.len() as u64, "node"), session.about().title)
}

fn work(kind: Kind, id: u64, route: &Route, summary: String) -> Work {
    let (name, explanation) = Default::default();
    Work { kind, id, address: route.print(), summary, goals_met: None, name, explanation }
}

/// A text that is the same for a scenario and for what its link decodes to.
fn fingerprint(scenario: &Scenario) -> Option<String> {
    encode(&SharedRun { scenario: scenario.clone(), until: Time::ZERO, hash: None }).ok()
}

/// A new compiler may hash differently. Continuing older work then adds an entry instead of replacing one.
fn hash(parts: &[&str]) -> u64 {
    let mut hasher = DefaultHasher::new();
    for part in parts {
        hasher.write(part.as_bytes());
        hasher.write_u8(0);
    }
    hasher.finish()
}

fn excerpt(text: &str) -> String {
    text.char_indices().nth(EXCERPT).map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
