//! The student's side: the run that is checked against the goals, and the token to submit.

use netsplit_gradebook::assignment::link_of;
use netsplit_gradebook::assignment::token::Token;
use netsplit_scenario::link::{decode_variant, percent_decoded, percent_encoded};

use super::{Assignments, Origin, test_run, texts};
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::Batch;
use crate::state::page::outbox::Outbox;
use crate::state::page::work::{Edit, Work};
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// The key under which this tab stores the student's name and explanation: the assignment's code and those two, percent-encoded,
/// with spaces between them.
pub const DRAFT: &str = "netsplit.submission";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Draft {
    pub name: String,
    pub explanation: String,
}

/// Identifies the state of the open run: its id, branch and edit revision.
pub(super) type Version = (u64, usize, u64);

pub(super) fn version(workspace: &Workspace) -> Version {
    (workspace.run_id(), workspace.branches.current, workspace.runs.edit_revision())
}

impl Assignments {
    pub fn draft(&self) -> &Draft {
        &self.draft
    }

    pub fn change_draft(&mut self, out: &mut Outbox, change: impl FnOnce(&mut Draft)) {
        change(&mut self.draft);
        self.revision += 1;
        let [name, explanation] =
            [&self.draft.name, &self.draft.explanation].map(|text| percent_encoded(text));
        self.stored_draft = format!("{} {name} {explanation}", self.assignment.code());
        out.push(Effect::Store(DRAFT, self.stored_draft.clone()));
    }

    pub(super) fn recall_draft(&mut self) {
        let stored = self.stored_draft.strip_prefix(&(self.assignment.code() + " "));
        if let Some((name, explanation)) = stored.and_then(|rest| rest.split_once(' ')) {
            self.draft = Draft { name: percent_decoded(name), explanation: percent_decoded(explanation) };
        }
    }

    /// The token for the open run, solved or not. `None` until the student has entered a name.
    pub fn own_token(&self) -> Option<String> {
        let link = self.own_link.as_ref().filter(|_| !self.draft.name.trim().is_empty())?;
        let token = Token::new(&self.draft.name, link).for_assignment(&self.assignment);
        Some(token.explained(&self.draft.explanation).to_string())
    }

    pub fn copy_token(&self, workspace: &mut Workspace) {
        workspace.out.extend(self.own_token().map(Effect::Copy));
    }

    /// The link of the run on the map, or in the puzzle's diagram.
    pub(crate) fn open_link(&self, workspace: &Workspace) -> Option<String> {
        if self.assignment.is_design() {
            workspace.runs[Side::A].session.link().ok()
        } else {
            workspace.page.hosting.assignment.puzzle_run.clone()
        }
    }

    /// Whether the open run is the one that every student starts with.
    pub fn is_at_start(&self, workspace: &Workspace) -> bool {
        match &workspace.page.hosting.assignment.rules {
            Some((_, start)) => start == workspace.runs[Side::A].session.scenario(),
            None => workspace.page.hosting.assignment.puzzle_run == self.puzzle_start,
        }
    }

    /// Increases whenever an address or “Start over” has opened a run.
    pub(crate) fn attempts_opened(&self) -> u64 {
        self.openings + u64::from(self.puzzle_openings)
    }

    pub(crate) fn is_puzzle_loading(&self) -> bool {
        self.is_puzzle_loading
    }

    /// Grades the open run if it has changed. Call it once per frame, except during a drag.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace) {
        self.drop_outdated_question(workspace);
        let now = Some(version(workspace));
        let is_cluster = workspace.page.assignment().is_some() && self.assignment.is_design();
        if is_cluster && std::mem::replace(&mut self.sent, now) != now {
            self.has_ignored_faults = test_run::has_ignored_faults(workspace);
            let link = workspace.runs[Side::A].session.link().unwrap_or_default();
            self.grade_own(&mut workspace.out, &link);
        }
        self.update_misses(workspace);
    }

    /// Whether the run on the map has faults that don't count.
    pub fn has_ignored_faults(&self) -> bool {
        self.has_ignored_faults
    }

    pub(super) fn grade_own(&mut self, out: &mut Outbox, link: &str) {
        // A level has no token.
        let run = self.challenge.is_none().then(|| decode_variant(link, &self.assignment.start));
        self.own_link = run.and_then(Result::ok).map(link_of);
        let unmeasured = self.challenge.as_ref().filter(|challenge| challenge.ours.is_none());
        let mut tokens = vec![Token::new("", link)];
        tokens.extend(unmeasured.map(|challenge| Token::new("", &challenge.solution_link())));
        self.submit(out, Batch::Own, tokens.len(), tokens);
    }

    /// The puzzle's run, and a number that changes whenever the diagram has to load that run. The diagram keeps its own edits.
    pub fn puzzle_run<'a>(&self, workspace: &'a Workspace) -> (Option<&'a str>, u32) {
        (workspace.page.hosting.assignment.puzzle_run.as_deref(), self.puzzle_openings)
    }

    /// Without a run, the puzzle starts over.
    pub fn open_puzzle_run(&mut self, workspace: &mut Workspace, run: Option<&str>) {
        workspace.page.hosting.assignment.puzzle_run = run.map(str::to_owned);
        self.puzzle_openings += 1;
        self.is_puzzle_loading = true;
        if run.is_none() {
            self.origin = Origin::Start;
        }
    }

    pub fn restart_puzzle(&mut self, workspace: &mut Workspace) {
        let work = |run| Work::Puzzle { assignment: self.assignment.code(), run };
        if let Some(run) = workspace.page.hosting.assignment.puzzle_run.take() {
            workspace.out.report_edit(Edit { from: work(Some(run)), to: work(None), field: None });
            workspace.report_removal(texts::PUZZLE_RESTARTED);
        }
        self.open_puzzle_run(workspace, None);
    }

    /// Called when the puzzle's diagram has loaded a run, and after each edit.
    pub fn set_puzzle_run(&mut self, workspace: &mut Workspace, link: &str) {
        if std::mem::take(&mut self.is_puzzle_loading) {
            self.puzzle_start =
                workspace.page.hosting.assignment.puzzle_run.is_none().then(|| link.to_owned());
        }
        self.revision += 1;
        if workspace
            .page
            .hosting
            .assignment
            .puzzle_run
            .replace(link.to_owned())
            .is_some_and(|old| old != link)
        {
            workspace.out.withdraw_undo();
        }
        self.grade_own(&mut workspace.out, link);
    }
}
