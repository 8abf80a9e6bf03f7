//! The lecturer's changes to the open assignment.

use netsplit_gradebook::assignment::outage::Outage;
use netsplit_gradebook::assignment::{Assignment, GOALS, Goal, PUZZLE, Terms, exercises, goals};
use netsplit_scenario::edit::parts::settled;
use netsplit_scenario::link::{SharedRun, decode, encode};
use netsplit_scenario::{Problem, Scenario};
use netsplit_sim::time::Time;

use super::{Assignments, texts};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::page::panels::Panel;
use crate::state::page::route::Route;
use crate::state::page::work::{Edit, Work};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

impl Assignments {
    pub fn change_terms(&mut self, workspace: &mut Workspace, change: &dyn Fn(&mut Terms)) {
        let (goals, words) = (self.assignment.terms.goals.len(), self.assignment.terms.words.clone());
        change(&mut self.assignment.terms);
        // An edit makes a new link, on which no grade depends yet.
        exercises::update_tests(&mut self.assignment);
        if let Some(code) = workspace.page.hosting.assignment.code.clone() {
            let (from, to) = (Work::Assignment(code), Work::Assignment(self.assignment.code()));
            let field = (self.assignment.terms.words != words).then_some((0, 0));
            workspace.out.report_edit(Edit { from, to, field });
        }
        if self.assignment.terms.goals.len() < goals {
            workspace.report_removal(texts::GOAL_REMOVED);
        }
        self.refusal.clear();
        self.publish(workspace);
        self.regrade(workspace);
    }

    /// Returns false if the goal can't be used. [`Self::refusal`] then says why.
    pub fn add_goal(&mut self, workspace: &mut Workspace, goal: &Goal) -> bool {
        let Ok(start) = decode(&self.assignment.start) else { return false };
        if let Err(why) = goals::check(goal, &start.scenario) {
            self.refusal = why;
            return false;
        }
        self.change_terms(workspace, &|terms| {
            terms.goals.extend((terms.goals.len() < GOALS).then(|| goal.clone()));
        });
        workspace.out.push(Effect::Show("last-goal"));
        true
    }

    /// Why the last goal wasn't added. Empty if it was.
    pub fn refusal(&self) -> &str {
        &self.refusal
    }

    /// Whether the cluster on the map isn't the one that students start with.
    pub fn has_other_cluster(&self, workspace: &Workspace) -> bool {
        // A stored assignment's start may have a note or faults too.
        let cluster = |scenario: &Scenario| settled(scenario.clone(), false);
        let map = workspace.runs[Side::A].session.scenario();
        workspace.page.assignment_start().is_some_and(|start| cluster(start) != cluster(map))
    }

    /// Makes the cluster on the map the one that students start with.
    pub fn start_from_map(&mut self, workspace: &mut Workspace) {
        let cluster = workspace.runs[Side::A].session.scenario().clone();
        self.replace_start(workspace, cluster, &|_| {}, texts::START_REPLACED);
    }

    /// Gives the starting cluster the name of the run on the map, while the lecturer sets up a design.
    pub(crate) fn adopt_title(&mut self, workspace: &mut Workspace) {
        let Some(start) =
            workspace.page.assignment_start().filter(|_| workspace.page.is_open(Panel::ASSIGNMENT))
        else {
            return;
        };
        let title = workspace.runs[Side::A].session.scenario().title.clone();
        if title != start.title
            && let Ok(link) = encode(&SharedRun {
                scenario: Scenario { title, ..start.clone() },
                until: Time::ZERO,
                hash: None,
            })
        {
            self.assignment.start = link;
            self.change_terms(workspace, &|_| {});
        }
    }

    /// Makes the faults on the map the assignment's outage. They refer to the map's cluster, so students start with that.
    pub fn record_outage(&mut self, workspace: &mut Workspace) {
        let mut cluster = workspace.runs[Side::A].session.scenario().clone();
        match Outage::take_from(&mut cluster) {
            Ok(outage) => self.replace_start(
                workspace,
                cluster,
                &|terms| terms.outage.clone_from(&outage),
                texts::OUTAGE_RECORDED,
            ),
            Err(why) => workspace.out.notify(Tone::Bad, why),
        }
    }

    fn replace_start(
        &mut self,
        workspace: &mut Workspace,
        cluster: Scenario,
        change: &dyn Fn(&mut Terms),
        notice: &str,
    ) {
        let nodes = cluster.nodes.len();
        match start_of(cluster) {
            Ok(start) => {
                workspace.open_link(&start, true);
                self.assignment.start = start;
                self.assignment.terms.fixed_nodes.retain(|node| usize::from(*node) < nodes);
                self.change_terms(workspace, change);
                workspace.report_removal(notice);
            }
            Err(problem) => workspace.out.report(&[problem]),
        }
    }

    pub fn choose_puzzle(&mut self, workspace: &mut Workspace, name: &str) {
        self.assignment.start = format!("{PUZZLE}{name}");
        self.open_puzzle_run(workspace, None);
        self.change_terms(workspace, &|_| {});
    }

    pub fn choose_exercise(&mut self, workspace: &mut Workspace, id: &str) {
        self.assignment.start = Assignment::of_exercise(id).start;
        self.change_terms(workspace, &|_| {});
    }
}

/// The link of a run's cluster, without its faults.
pub(super) fn start_of(run: Scenario) -> Result<String, Problem> {
    if run.protocol.script.is_some() {
        return Err(Problem::general(texts::SCRIPTED_START));
    }
    let mut scenario: Scenario = settled(run, false);
    // A client that never tries another node would fail with its own node, however good the cluster is.
    scenario.clients.iter_mut().for_each(|client| client.retries = client.retries.max(1));
    encode(&SharedRun { scenario, until: Time::ZERO, hash: None })
}

/// The route of a new assignment that starts with this run's cluster. The run's faults become its outage, if they fit.
pub(crate) fn create(run: &Run) -> Result<Route, Problem> {
    let mut cluster = run.session.scenario().clone();
    let outage = Outage::take_from(&mut cluster).unwrap_or_default();
    let mut assignment = Assignment::new(start_of(cluster)?);
    assignment.terms.outage = outage;
    Ok(Route::Assignment(assignment.code(), None))
}
