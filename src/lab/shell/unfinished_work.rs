//! Tells [`unfinished`] which work is on the screen, and opens the work that the user continues.

use std::hash::{DefaultHasher, Hasher};

use netsplit_gradebook::assignment::{Assignment, exercises, puzzles};
use netsplit_scenario::Scenario;
use netsplit_scenario::link::{SharedRun, decode, encode};
use netsplit_sim::time::Time;

use super::{Lab, texts};
use crate::state::page::job_queue::Batch;
use crate::state::page::outbox::Tone;
use crate::state::page::panels::Panel;
use crate::state::page::route::Route;
use crate::state::run::side::Side;
use crate::state::unfinished::{self, Kind, Open, Work};
use crate::teach::assignments::grading::ANSWERS;
use crate::teach::assignments::solving::Draft;
use crate::teach::guided::player::ADD_PLAYED;
use crate::units;

/// The most characters of a title or of instructions in a summary.
const EXCERPT: usize = 60;

impl Lab {
    /// Opens stored work. The Back button returns to what was open.
    pub fn continue_work(&mut self, work: &Work) {
        let copy = work.clone();
        self.with_scripts_of(&work.address, move |lab| lab.open_work(&copy));
    }

    /// Call it when the browser has refused a write. Preferences get no warning, and slides have
    /// [`check_saved`](crate::teach::present::Present::check_saved).
    pub fn report_not_stored(&mut self, key: &str) {
        let keeps_progress = !self.page().is_embedded() && !self.page().mode.is_presenting;
        let out = &mut self.workspace.out;
        match key {
            unfinished::STORED => self.state.unfinished.report_not_stored(out),
            ADD_PLAYED if keeps_progress => out.notify(Tone::Bad, texts::PROGRESS_NOT_SAVED),
            ANSWERS if self.teach.assignments.has_submissions() => {
                out.notify(Tone::Bad, texts::SUBMISSIONS_NOT_SAVED);
            }
            _ => {}
        }
    }

    fn open_work(&mut self, work: &Work) {
        self.go_to(&Route::parse(&work.address));
        // It is the user's own run, so there is no sender's run to compare it with.
        self.workspace.skip_verification();
        self.workspace.out.dismiss(&|notice| notice.tone != Tone::Bad);
        match work.kind {
            Kind::Attempt => self.restore_explanation(work),
            Kind::Draft if self.assignment().is_some() => self.workspace.page.panel = Some(Panel::ASSIGNMENT),
            Kind::Draft | Kind::Run => {}
        }
    }

    pub(super) fn continue_latest_run(&mut self) {
        let latest = self.state.unfinished.runs().first().copied().cloned();
        if let Some(work) = latest {
            self.continue_work(&work);
        }
    }

    /// Opens the assignment's starting run. The attempt is then on offer, except in a level, where starting over is routine.
    pub fn start_over(&mut self) {
        self.go_to(&self.teach.assignments.route(None));
        let is_level = self.teach.assignments.challenge(self.page()).is_some();
        if is_level {
            self.keep_work();
            self.state.unfinished.decline_offer();
        }
        self.workspace.report_removal(if is_level { texts::LEVEL_RESET } else { texts::STARTED_OVER });
    }

    /// Loads the stored work. If the visit began on the first screen, it also offers a run that no visit has offered yet.
    pub(super) fn load_unfinished(&mut self, stored: fn(&str) -> Option<String>) {
        self.state.unfinished.load(&stored(unfinished::STORED).unwrap_or_default());
        let is_first_screen = !self.state.unfinished.has_started()
            && self.page().route == Route::Lab
            && !self.page().is_embedded()
            && !self.run(Side::A).session.changes().can_undo();
        if is_first_screen && stored(unfinished::STORED_NEW_RUN).is_some_and(|value| !value.is_empty()) {
            self.state.unfinished.offer_run(&mut self.workspace.out);
        }
    }

    fn restore_explanation(&mut self, work: &Work) {
        self.teach.assignments.change_draft(&mut self.workspace.out, |draft| {
            if !work.name.is_empty() {
                draft.name.clone_from(&work.name);
            }
            if !work.explanation.is_empty() {
                draft.explanation.clone_from(&work.explanation);
            }
        });
    }

    /// Call it once per frame, except during a drag.
    pub(super) fn keep_work(&mut self) {
        // A test's faults aren't the student's work.
        if self.teach.assignments.shown_test().is_some() {
            return;
        }
        let (kind, is_first) = (self.kind_of_work(), !self.state.unfinished.has_started());
        let counters = [
            kind.map_or(0, |kind| kind as u64 + 1),
            self.workspace.run_id(),
            self.workspace.branches.current as u64,
            self.workspace.runs.edit_revision(),
            self.workspace.runs.sides().len() as u64,
            self.teach.assignments.revision(),
            self.teach.assignments.attempts_opened(),
            self.goals_met().map_or(0, |count| count as u64 + 1),
        ];
        if !self.state.unfinished.is_outdated(counters) {
            return;
        }
        let open = match kind {
            Some(Kind::Attempt) => self.open_attempt(),
            Some(Kind::Draft) => self.open_draft(),
            Some(Kind::Run) => self.open_run(),
            None => None,
        };
        let opened =
            open.as_ref().filter(|open| self.state.unfinished.is_newly_opened(open) && !open.is_submission);
        let stored =
            opened.and_then(|open| self.state.unfinished.find(open.work.kind, open.work.id)).cloned();
        // This code is downloaded after the first gesture, which may have changed the run already.
        let is_changed =
            is_first && kind == Some(Kind::Run) && self.run(Side::A).session.changes().can_undo();
        let changed = opened.filter(|_| is_changed && stored.is_none()).map(|open| open.work.clone());
        self.state.unfinished.track(&mut self.workspace.out, open);
        if let Some(work) = changed {
            self.state.unfinished.store(&mut self.workspace.out, &work);
        }
        // An attempt's address has no explanation, and the next change would store the attempt without it.
        let is_unexplained =
            kind == Some(Kind::Attempt) && self.teach.assignments.draft().explanation.is_empty();
        if let Some(work) =
            stored.filter(|work| is_unexplained && work.is_shown_to(&self.teach.assignments.draft().name))
        {
            self.restore_explanation(&work);
        }
    }

    fn kind_of_work(&self) -> Option<Kind> {
        let page = self.page();
        match page.assignment() {
            _ if page.mode.is_presenting => None,
            None => (page.has_tools() && !page.is_embedded()).then_some(Kind::Run),
            Some(_) if page.is_open(Panel::ASSIGNMENT) => Some(Kind::Draft),
            Some(_) if page.is_open(Panel::GRADING) || self.teach.assignments.is_puzzle_loading() => None,
            // The exercise's own page keeps a student's work.
            Some(_) => self.assignment()?.exercise().is_none().then_some(Kind::Attempt),
        }
    }

    fn goals_met(&self) -> Option<usize> {
        Some(self.teach.assignments.batch(Batch::Own).marks.first()?.reached())
    }

    /// `None` if the run is too long for a link. The same goes for the next two functions.
    fn open_attempt(&self) -> Option<Open> {
        let (assignment, Draft { name, explanation }) = (self.assignment()?, self.teach.assignments.draft());
        let link = self.teach.assignments.open_link(&self.workspace)?;
        let (scenario, summary) = match assignment.puzzle() {
            Some(_) => (decode(&link).ok()?.scenario, String::new()),
            None => (self.run(Side::A).session.scenario().clone(), self.cluster_summary()),
        };
        let run = fingerprint(&scenario)?;
        // Two students who share a browser may find the same run.
        let code = self.teach.assignments.code();
        let id = if name.is_empty() { hash(&[&code, &run]) } else { hash(&[&code, &run, name, explanation]) };
        let is_blank = self.teach.assignments.is_at_start(&self.workspace);
        // After a reload, only the address is left to tell a submission from the teacher's own attempt.
        let is_unknown = !is_blank && self.state.unfinished.find(Kind::Attempt, id).is_none();
        Some(Open {
            work: Work {
                goals_met: self.goals_met(),
                name: name.clone(),
                explanation: explanation.clone(),
                ..work(Kind::Attempt, id, &self.teach.assignments.route(Some(&link)), summary)
            },
            opening: self.teach.assignments.attempts_opened(),
            run_id: self.workspace.run_id(),
            content: hash(&[&run, name, explanation]),
            is_blank,
            is_submission: self.teach.assignments.shows_submission()
                || is_unknown && self.teach.assignments.may_show_submission(),
        })
    }

    fn open_draft(&self) -> Option<Open> {
        let assignment = self.assignment()?;
        let (code, session) = (assignment.code(), &self.run(Side::A).session);
        // The map may have changes that the teacher hasn't made the starting cluster yet.
        let (link, run) = if assignment.is_design() && !self.teach.assignments.may_show_submission() {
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
            work: work(Kind::Draft, id, &self.teach.assignments.route(link.as_deref()), summary),
            opening: self.teach.assignments.openings(),
            run_id: self.workspace.run_id(),
            content: hash(&[&code, &run]),
            is_blank: blanks.contains(assignment),
            is_submission: false,
        })
    }

    fn open_run(&self) -> Option<Open> {
        let runs = self.workspace.runs.all().map(|run| fingerprint(run.session.scenario()));
        let id = hash(&[&runs.collect::<Option<String>>()?]);
        let scenario = self.run(Side::A).session.scenario();
        let title = if scenario.title.is_empty() { self.cluster_summary() } else { excerpt(&scenario.title) };
        let summary = format!("{title} ({})", units::count(scenario.script.len() as u64, "step"));
        Some(Open {
            work: work(Kind::Run, id, &self.workspace.own_route().ok()?, summary),
            opening: self.workspace.run_id(),
            run_id: self.workspace.run_id(),
            content: id,
            is_blank: false,
            is_submission: false,
        })
    }

    fn cluster_summary(&self) -> String {
        let session = &self.run(Side::A).session;
        format!("{}, {}", units::count(session.scenario().nodes.len() as u64, "node"), session.about().title)
    }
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
