//! Asks the lecturer which cluster students get if the map differs from the starting cluster, because the map may hold either a
//! newer starting cluster or the lecturer's solution. Both clusters are tested against the goals.

use netsplit_gradebook::assignment::Assignment;
use netsplit_gradebook::assignment::marks::Mark;
use netsplit_gradebook::assignment::token::Token;
use netsplit_scenario::Problem;

use super::Assignments;
use super::editing::start_of;
use super::solving::{Version, version};
use crate::state::page::job_queue::Batch;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cluster {
    Start,
    Map,
}

#[derive(Default)]
pub(super) struct ClusterChoice {
    /// The run that the open question is about.
    asked: Option<Version>,
    /// The run that the lecturer has kept from the students. There is no need to ask about it again.
    withheld: Option<Version>,
    /// Why students can't start with the map's cluster.
    problem: Option<Problem>,
}

impl Assignments {
    pub fn asks_for_cluster(&self) -> bool {
        self.cluster_choice.asked.is_some()
    }

    /// Whether the lecturer is setting up a design, and has changed the map without saying whether students get that change.
    pub fn needs_cluster_choice(&self, workspace: &Workspace) -> bool {
        workspace.page.is_setting_up()
            && self.cluster_choice.withheld != Some(version(workspace))
            && self.has_other_cluster(workspace)
    }

    /// Opens the question if it is needed, and returns whether it is.
    pub(crate) fn ask_for_cluster(&mut self, workspace: &mut Workspace) -> bool {
        self.cluster_choice.asked = self.needs_cluster_choice(workspace).then(|| version(workspace));
        self.test_clusters(workspace);
        self.asks_for_cluster()
    }

    pub(super) fn test_clusters(&mut self, workspace: &mut Workspace) {
        if !self.asks_for_cluster() {
            return;
        }
        let map = start_of(workspace.runs[Side::A].session.scenario().clone());
        self.cluster_choice.problem = map.as_ref().err().cloned();
        for (batch, start) in
            [(Batch::Start, Some(self.assignment.start.clone())), (Batch::MapAsStart, map.ok())]
        {
            let tokens: Vec<Token> = start.iter().map(|start| Token::new("", start)).collect();
            let assignment = Assignment { start: start.unwrap_or_default(), ..self.assignment.clone() };
            self.submit_against(assignment, &mut workspace.out, batch, tokens.len(), tokens);
        }
    }

    /// The grade of a student who submits this cluster unchanged, or `None` while it is being tested. It is an error if students
    /// can't start with the cluster.
    pub fn cluster_mark(&self, cluster: Cluster) -> Result<Option<&Mark>, &Problem> {
        match (cluster, &self.cluster_choice.problem) {
            (Cluster::Start, _) => Ok(self.batch(Batch::Start).marks.first()),
            (Cluster::Map, None) => Ok(self.batch(Batch::MapAsStart).marks.first()),
            (Cluster::Map, Some(problem)) => Err(problem),
        }
    }

    /// Answers the open question. Returns whether students now get that cluster.
    pub(crate) fn choose_cluster(&mut self, workspace: &mut Workspace, cluster: Cluster) -> bool {
        let Some(asked) = self.cluster_choice.asked.take() else { return false };
        match cluster {
            Cluster::Start => self.cluster_choice.withheld = Some(asked),
            Cluster::Map => self.start_from_map(workspace),
        }
        !self.needs_cluster_choice(workspace)
    }

    pub fn cancel_cluster_choice(&mut self) {
        self.cluster_choice.asked = None;
    }

    /// Undo and the Back button still work while the question is open.
    pub(super) fn drop_outdated_question(&mut self, workspace: &Workspace) {
        let is_set_up = workspace.page.is_setting_up();
        self.cluster_choice.asked.take_if(|asked| !is_set_up || *asked != version(workspace));
    }
}
