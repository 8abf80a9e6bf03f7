//! “Add a node” and “Remove a node”. Both take effect at the playhead, and the cluster then moves its keys by itself.

use netsplit_scenario::model::{Lock, ParameterValue, Step, StepAction, limits};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{NodeId, SiteId};

use super::actions::{Sharding, would_lose_a_change};
use super::texts;
use crate::page::outbox::Tone;
use crate::run::side::Side;
use crate::setup::headline::placement::next_city;
use crate::workspace::Workspace;
use crate::workspace::editing::Reach;

impl Sharding {
    /// A running node on standby joins. If there is none, a new node does.
    pub fn add_node(&mut self, workspace: &mut Workspace, side: Side) {
        if !workspace.runs[side].shows_shards() {
            return;
        }
        let (members, nodes) = (workspace.runs[side].members(), &workspace.runs[side].frame.nodes);
        let standby = nodes.iter().find(|node| node.status == Status::Up && !members.contains(&node.id));
        // `change` explains why nothing can join.
        let can_join = !would_lose_a_change(&workspace.runs[side]);
        match standby.map(|node| node.id) {
            Some(node) => self.change(workspace, side, Reach::ThisRun, Reshape::Join(node)),
            None if !can_join => {
                self.change(workspace, side, Reach::ThisRun, Reshape::Join(NodeId(0)));
            }
            None if nodes.len() >= limits::NODES => {
                workspace.out.notify(Tone::Plain, texts::too_many_nodes(limits::NODES));
            }
            None => add_new_node(workspace, side),
        }
    }

    /// The selected node hands over its keys and leaves; if none is selected, the newest one does.
    pub fn remove_node(&mut self, workspace: &mut Workspace, side: Side) {
        if !workspace.runs[side].shows_shards() {
            return;
        }
        let (members, replicas) = (workspace.runs[side].members(), workspace.runs[side].session.group_size());
        let selected = workspace.runs[side].selected_endpoint().and_then(|endpoint| endpoint.node());
        match selected.filter(|node| members.contains(node)).or(members.last().copied()) {
            _ if members.len() == 1 => workspace.out.notify(Tone::Plain, texts::LAST_NODE),
            Some(node) if members.len() > usize::from(replicas) => {
                self.set_membership(workspace, side, Reach::ThisRun, node, false);
            }
            _ => workspace.out.notify(Tone::Plain, texts::needs_its_nodes(replicas)),
        }
    }
}

pub fn can_change_membership(workspace: &Workspace, side: Side) -> bool {
    workspace.runs[side].shows_shards()
        && !workspace.runs[side].is_guided
        && !workspace.runs[side].is_locked(Lock::Protocol)
        && workspace.page.assignment().is_none()
}

/// A run has a fixed set of nodes, so the new one has been on standby since the start, and joins now.
fn add_new_node(workspace: &mut Workspace, side: Side) {
    let mut scenario = workspace.runs[side].session.scenario().clone();
    let (node, replicas) = (NodeId(scenario.nodes.len() as u16), scenario.group_size());
    // The default replication factor grows with the number of nodes.
    if let Some(partitioning) = &mut scenario.partitioning {
        partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(replicas.into()));
    }
    // If sites say how many replicas they hold, a new site would hold none.
    match next_city(&workspace.runs[side]).filter(|_| scenario.sites.iter().all(|site| site.replicas == 0)) {
        Some(city) => {
            scenario.sites.push(scenario.site_at(city.place));
            scenario.add_node_at(SiteId(scenario.sites.len() as u16 - 1));
        }
        None => scenario.spread_nodes(node.index() + 1),
    }
    scenario.nodes[node.index()].spare = true;
    let at = workspace.runs[side].session.seek_target();
    let join = Step { at, action: StepAction::Do(Action::Reshape(Reshape::Join(node))) };
    scenario.script.insert(scenario.script.partition_point(|step| step.at <= at), join);
    workspace.begin_undo_group();
    if workspace.edit(side, scenario) {
        workspace.out.announce(texts::node_joins(workspace.runs[side].names.node(node)));
        workspace.resume_after_gesture();
    }
}
