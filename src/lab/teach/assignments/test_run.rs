//! Puts the run that decided a goal on the map, and removes its faults again.

use netsplit_gradebook::assignment::rules::admitted;
use netsplit_gradebook::assignment::trials::{self, MEASURED};
use netsplit_gradebook::assignment::victim::Victim;
use netsplit_gradebook::assignment::{Permission, Trial};
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::parts::settled;
use netsplit_sim::ids::OpId;
use netsplit_sim::time::Time;

use super::Assignments;
use super::missed::Miss;
use super::solving::{Version, version};
use crate::results::meters::numbers::Kind;
use crate::state::page::job_queue::Batch;
use crate::state::run::side::Side;
use crate::state::views;
use crate::state::workspace::Workspace;

/// The replay starts this long before the first fault, or before the end of a run without faults.
const LEAD_IN_NS: u64 = 1_000_000_000;

/// A goal's worst run, while it is on the map.
pub struct ShownTest {
    /// The index of the goal.
    pub goal: usize,
    /// Such as “n2 fails”. Empty unless a node or a site fails.
    pub failure: String,
    pub victim: Option<Victim>,
    /// Why that request suffered. Empty until the test has ended.
    pub cause: String,
    pub has_ended: bool,
    /// `None` if the goal is met.
    pub(super) miss: Option<Miss>,
    until: Time,
    design: Scenario,
    version: Version,
}

impl ShownTest {
    pub(super) fn is_at_end(&self, workspace: &Workspace) -> bool {
        workspace.runs[Side::A].session.now() == self.until
    }

    /// A request's trace shows where its time went, so it proves a missed latency. The other meters' goals need the meters.
    pub(crate) fn ends_on_request(&self) -> bool {
        self.miss.as_ref().is_some_and(|miss| matches!(miss.meter, None | Some(Kind::Latency { .. })))
    }
}

/// What the shell has to do about a shown test.
pub(crate) enum Next {
    Explain(OpId),
    ReturnToDesign,
}

impl Assignments {
    pub fn shown_test(&self) -> Option<&ShownTest> {
        self.shown_test.as_deref()
    }

    pub(crate) fn explain_test(&mut self, cause: String) {
        if let Some(test) = &mut self.shown_test {
            test.cause = cause;
        }
    }

    /// A budget has no run to show, and a met goal without faults has only the one on the map. If the student's own faults
    /// count, the test's faults would become part of the submission.
    pub fn can_show_test(&self, workspace: &Workspace, index: usize, is_met: bool) -> bool {
        let goal = self.assignment.terms.goals.get(index);
        workspace.page.forbids(Permission::Faults)
            && workspace.can_show(views::Kind::Request)
            && goal.is_some_and(|goal| !goal.is_budget() && (!is_met || goal.trial != Trial::Calm))
    }

    /// Returns the part of the run that is worth playing.
    pub(crate) fn open_test(&mut self, workspace: &mut Workspace, goal: usize) -> Option<[Time; 2]> {
        let own = self.batch(Batch::Own).marks.first().filter(|_| self.sent == Some(version(workspace)))?;
        let result = own.judged.as_ref().ok()?.get(goal)?.clone();
        let (terms, design) = (&self.assignment.terms, design(workspace)?);
        let run =
            trials::runs(terms, terms.goals.get(goal)?.trial, &design).ok()?.into_iter().nth(result.run)?;
        let until = result.victim.as_ref().map_or(MEASURED[1], |victim| Time(victim.until_ns));
        let first = run.scenario.script.iter().map(|step| step.at).find(|at| *at > Time::ZERO);
        let from = Time(first.unwrap_or(until).min(until).0.saturating_sub(LEAD_IN_NS));
        let miss = (!result.holds).then(|| Miss::of(&terms.goals[goal], &result, &run));
        self.replace_run(workspace, run.scenario).then_some(())?;
        let (failure, victim, version) = (run.failure, result.victim, version(workspace));
        self.shown_test = Some(
            ShownTest {
                goal,
                failure,
                victim,
                cause: String::new(),
                has_ended: false,
                miss,
                until,
                design,
                version,
            }
            .into(),
        );
        Some([from, until])
    }

    /// Leaves the design on the map, without any faults.
    pub(crate) fn close_test(&mut self, workspace: &mut Workspace) {
        self.shown_test = None;
        if let Some(design) = design(workspace) {
            self.replace_run(workspace, design);
            workspace.resume_after_gesture();
        }
    }

    /// The scenario has the same design as the open run, so its results stay valid.
    fn replace_run(&mut self, workspace: &mut Workspace, scenario: Scenario) -> bool {
        let is_graded = self.sent == Some(version(workspace));
        workspace.begin_undo_group();
        let is_done = workspace.edit(Side::A, scenario);
        self.sent = is_graded.then(|| version(workspace));
        self.has_ignored_faults = has_ignored_faults(workspace);
        is_done
    }

    /// Call it once per frame, except during a drag.
    pub(crate) fn tick_test(&mut self, workspace: &Workspace) -> Option<Next> {
        let test = self.shown_test.as_mut()?;
        if workspace.page.rules().is_none()
            || workspace.runs.is_comparing()
            || test.version != version(workspace)
        {
            // Another design has another worst run, so these faults would mislead.
            let is_redesigned = test.version.0 == workspace.run_id()
                && design(workspace).is_some_and(|now| now != test.design);
            self.shown_test = None;
            return is_redesigned.then_some(Next::ReturnToDesign);
        }
        if test.has_ended || workspace.clock.rebuilding || workspace.runs[Side::A].session.now() < test.until
        {
            return None;
        }
        test.has_ended = true;
        test.victim.as_ref().map(|victim| Next::Explain(OpId(victim.op)))
    }
}

/// The cluster on the map, as it is graded.
pub(super) fn design(workspace: &Workspace) -> Option<Scenario> {
    let (terms, start) = workspace.page.rules()?;
    admitted(terms, start, workspace.runs[Side::A].session.scenario().clone()).ok()
}

/// Whether the run on the map has faults that grading ignores.
pub(super) fn has_ignored_faults(workspace: &Workspace) -> bool {
    let with_faults = settled(workspace.runs[Side::A].session.scenario().clone(), true);
    design(workspace).is_some_and(|design| design.script.len() < with_faults.script.len())
}
