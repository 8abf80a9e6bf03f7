//! Collects a class's submissions, and keeps them for a reload. Workers grade their tokens.

use netsplit_gradebook::files::Document;
use netsplit_gradebook::{Class, Counted, Gradebook, Options, Site};
use netsplit_scenario::link::{percent_decoded, percent_encoded};

use super::{Assignments, Origin, texts};
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::Batch;
use crate::state::page::outbox::{Outbox, Tone};
use crate::state::page::panels::{Panel, PanelHeight};
use crate::state::page::work::{Edit, Work};
use crate::state::workspace::Workspace;

/// The key under which this tab stores the submissions. The value is the assignment's code, and then a line for each document:
/// [`READ`] or [`UNREADABLE`], its name, a space, and its text or problem, both percent-encoded. A line with
/// [`CHOSEN`] has the kind of export that the lecturer chose.
pub const ANSWERS: &str = "netsplit.answers";
/// The key under which this tab stores the code of the assignment that the lecturer chose to grade, and the [`Options`], with
/// spaces between them. It is separate from the submissions, which are too long to store after every key press.
pub const OPTIONS: &str = "netsplit.grading";
const READ: &str = "+ ";
const UNREADABLE: &str = "- ";
const CHOSEN: &str = "= ";

impl Assignments {
    pub fn class(&self) -> &Class {
        &self.class
    }

    pub fn has_submissions(&self) -> bool {
        !self.documents.is_empty()
    }

    /// Records that the run that was just opened is a student's submission.
    pub(crate) fn mark_as_submission(&mut self) {
        self.origin = Origin::Submission;
    }

    pub(crate) fn shows_submission(&self) -> bool {
        self.origin == Origin::Submission
    }

    /// Whether the open run came with an address while this tab has a class's submissions.
    pub(crate) fn may_show_submission(&self) -> bool {
        let has_class = self.has_submissions() || self.stored_submissions().is_some();
        self.shows_submission() || self.origin == Origin::Address && has_class
    }

    /// `None` while some tokens have no mark yet.
    pub fn gradebook(&self) -> Option<Gradebook<'_>> {
        Gradebook::new(&self.class, &self.batch(Batch::Answers).marks, &self.options)
    }

    pub fn options(&self) -> &Options {
        &self.options
    }

    pub fn change_options(&mut self, out: &mut Outbox, change: impl FnOnce(&mut Options)) {
        change(&mut self.options);
        self.store_options(out);
    }

    /// Whether the lecturer has chosen to grade the open assignment, by pasting its link. A draft that happens to be open may
    /// not be what the students got.
    pub fn is_chosen_for_grading(&self) -> bool {
        self.has_submissions() || self.stored_submissions().is_some() || self.stored_options().is_some()
    }

    /// This also [chooses](Self::is_chosen_for_grading) the open assignment.
    pub(crate) fn store_options(&mut self, out: &mut Outbox) {
        let Options { points, counted, column, replaces_grades } = &self.options;
        let (points, is_best) = (points.unwrap_or(0.0), *counted == Counted::Best);
        self.stored_options =
            format!("{} {points} {is_best} {replaces_grades} {column}", self.assignment.code());
        out.push(Effect::Store(OPTIONS, self.stored_options.clone()));
    }

    /// The stored options, if they belong to the open assignment.
    pub(super) fn stored_options(&self) -> Option<Options> {
        let mut words = self.stored_options.splitn(5, ' ');
        words.next().filter(|code| !code.is_empty() && *code == self.assignment.code())?;
        Some(Options {
            points: Options::points(words.next()?),
            counted: if words.next()? == "true" { Counted::Best } else { Counted::Last },
            replaces_grades: words.next()? == "true",
            column: words.next()?.to_owned(),
        })
    }

    /// The stored submissions, if they belong to the open assignment and aren't loaded yet.
    pub(super) fn stored_submissions(&self) -> Option<&str> {
        let (code, lines) = self.stored_answers.split_once('\n')?;
        (self.documents.is_empty() && code == self.code()).then_some(lines)
    }

    /// Loads the submissions that this tab stored before a reload. The grading panel calls it, so that the code that reads them
    /// isn't part of the lab's first download.
    pub fn recall_submissions(&mut self, workspace: &mut Workspace) {
        let Some(lines) = self.stored_submissions() else { return };
        let (mut documents, mut chosen) = (Vec::new(), None);
        for line in lines.lines() {
            let (mark, rest) = line.split_at_checked(2).unwrap_or_default();
            let (name, text) = rest.split_once(' ').unwrap_or_default();
            let (name, text) = (percent_decoded(name), percent_decoded(text));
            match mark {
                READ => documents.push(Document { name, text: Ok(text) }),
                UNREADABLE => documents.push(Document { name, text: Err(text) }),
                CHOSEN => chosen = Site::from_id(rest),
                _ => {}
            }
        }
        self.documents = documents;
        show(workspace);
        self.choose_export(&mut workspace.out, chosen);
    }

    pub fn paste(&mut self, workspace: &mut Workspace, text: String) {
        let pasted = [Document { name: String::new(), text: Ok(text) }];
        // A stray key press in the field is not a submission.
        if Class::read(&pasted).tokens().is_empty() {
            return workspace.out.notify(Tone::Bad, texts::NO_TOKEN_PASTED);
        }
        self.add_documents(workspace, &pasted);
    }

    pub fn add_documents(&mut self, workspace: &mut Workspace, documents: &[Document]) {
        let from = self.submissions();
        for document in documents {
            if !self.documents.contains(document) {
                self.documents.push(document.clone());
            }
        }
        show(workspace);
        self.choose_export(&mut workspace.out, self.class.chosen());
        workspace.out.report_edit(Edit { from, to: self.submissions(), field: None });
    }

    fn submissions(&self) -> Work {
        let stored = if self.has_submissions() { self.stored_answers.clone() } else { String::new() };
        Work::Submissions { assignment: self.assignment.code(), stored }
    }

    /// Reads the submissions again as this kind of export. With `None`, the kind is recognised.
    pub fn choose_export(&mut self, out: &mut Outbox, chosen: Option<Site>) {
        self.class = Class::read_as(&self.documents, chosen);
        self.grade_class(out);
    }

    pub fn clear_submissions(&mut self, out: &mut Outbox) {
        let from = self.submissions();
        self.replace_submissions(out, String::new());
        out.report_edit(Edit { from, to: self.submissions(), field: None });
        out.report_removal(texts::SUBMISSIONS_CLEARED);
    }

    /// Unloads the submissions, and stores this text for [`Self::recall_submissions`].
    pub(super) fn replace_submissions(&mut self, out: &mut Outbox, stored: String) {
        (self.documents, self.class, self.options.replaces_grades) = Default::default();
        self.store(out, stored);
        self.store_options(out);
        self.grade_class(out);
    }

    fn store(&mut self, out: &mut Outbox, text: String) {
        self.stored_answers.clone_from(&text);
        out.push(Effect::Store(ANSWERS, text));
    }

    pub(super) fn grade_class(&mut self, out: &mut Outbox) {
        let line = |Document { name, text }: &Document| {
            let (mark, text) = text.as_ref().map_or_else(|why| (UNREADABLE, why), |text| (READ, text));
            format!("\n{mark}{} {}", percent_encoded(name), percent_encoded(text))
        };
        if self.has_submissions() {
            let chosen = self.class.chosen().map(|site| format!("\n{CHOSEN}{}", site.id()));
            let lines: String = self.documents.iter().map(line).chain(chosen).collect();
            self.store(out, self.assignment.code() + &lines);
            self.store_options(out);
        }
        let tokens =
            if self.assignment.exercise().is_some() { Vec::new() } else { self.class.tokens().to_vec() };
        self.submit(out, Batch::Answers, tokens.len(), tokens);
        self.test_class(out);
    }

    /// Saves the file for the course site, or else the report with every student.
    pub fn save_grades(&self, out: &mut Outbox, is_report: bool) {
        let Some(book) = self.gradebook() else { return };
        if let Some(why) = book.missing_points().filter(|_| !is_report) {
            out.push(Effect::Show("points"));
            return out.notify(Tone::Bad, why);
        }
        let (name, text) = if is_report {
            ("netsplit-report.csv", book.report())
        } else {
            ("netsplit-grades.csv", book.file())
        };
        out.push(Effect::Save { name: name.to_owned(), text });
    }
}

/// Like [`show`], and scrolls to the submissions.
pub(crate) fn open(workspace: &mut Workspace) {
    show(workspace);
    workspace.out.push(Effect::Show("grading"));
}

/// Opens the grading panel in place of the map, because a class needs the room.
pub fn show(workspace: &mut Workspace) {
    workspace.page.panel = Some(Panel::GRADING);
    workspace.page.resize_panel(PanelHeight::FULL, &mut workspace.out);
    workspace.clock.playing = false;
}
