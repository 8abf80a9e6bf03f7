//! Adds and removes single nodes and clients, either at an instant of the run or from its start.

use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::{ClientId, Endpoint, NodeId, SiteId};
use netsplit_sim::layout::ShardSettings;
use netsplit_sim::protocol::Parameter;
use netsplit_sim::protocol::Settings as _;
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Time;

use super::resize::remove_references;
use super::templates::PEOPLE;
use crate::model::{Client, Home, Node, ParameterValue, Role, Scenario, Step, StepAction};

impl Scenario {
    /// Adds a spare node that joins at this time. The cluster must support that: see [`Self::joining`].
    pub fn join_node(&mut self, node: Node, at: Time) -> NodeId {
        // Without sharding, a spare node that never joins is left over from a step that was removed.
        let is_unused = |id: &NodeId| {
            let join = StepAction::Do(Action::Reshape(Reshape::Join(*id)));
            self.partitioning.is_none()
                && self.nodes[id.index()].spare
                && self.script.iter().all(|step| step.action != join)
        };
        let count = self.nodes.len() as u16;
        let id = (0..count).map(NodeId).find(is_unused).unwrap_or(NodeId(count));
        // The default replication factor grows with the number of nodes.
        if let Some(partitioning) = &mut self.partitioning {
            for Parameter { id, range, .. } in ShardSettings::parameters() {
                let default = range.default_value(count);
                if default != range.default_value(count + 1) {
                    partitioning
                        .parameters
                        .entry(id.to_owned())
                        .or_insert(ParameterValue::from_value(&range, default));
                }
            }
        }
        self.add_to_partitions(id.into(), SiteId(node.region));
        match self.nodes.get_mut(id.index()) {
            Some(unused) => (unused.region, unused.position) = (node.region, node.position),
            None => self.nodes.push(Node { spare: true, ..node }),
        }
        self.insert_step(at, Action::Reshape(Reshape::Join(id)));
        id
    }

    /// Adds a client that is absent until this time. If the other clients have people's names, it gets one too.
    pub fn join_client(&mut self, mut client: Client, at: Time) -> ClientId {
        let id = ClientId(self.clients.len() as u16);
        if let Some(name) = PEOPLE.into_iter().find(|name| self.has_name(PEOPLE[0]) && !self.has_name(name)) {
            client.name = name.to_owned();
        }
        self.add_to_partitions(id.into(), SiteId(client.region));
        self.insert_step(at, Action::SetPace(id, client.pace));
        self.clients.push(Client { pace: Pace::Absent, ..client });
        id
    }

    fn insert_step(&mut self, at: Time, action: Action) {
        let index = self.script.partition_point(|step| step.at <= at);
        self.script.insert(index, Step { at, action: StepAction::Do(action) });
    }

    /// Adds a new endpoint to every group that contains the whole of its site.
    fn add_to_partitions(&mut self, new: Endpoint, site: SiteId) {
        let mut placed = self.clone();
        for step in &mut self.script {
            match &mut step.action {
                StepAction::Do(Action::Relocate(endpoint, to)) => placed.put_at(*endpoint, *to),
                StepAction::Do(Action::Partition(groups)) => {
                    let mut members = placed.members(site);
                    groups.iter_mut().chain([&mut members]).for_each(|group| group.retain(|one| *one != new));
                    let has_site = |group: &&mut Vec<Endpoint>| members.iter().all(|one| group.contains(one));
                    if let Some(group) = groups.iter_mut().find(has_site).filter(|_| !members.is_empty()) {
                        group.insert(group.partition_point(|other| *other < new), new);
                    }
                }
                _ => {}
            }
        }
    }

    /// The client that a step adds or removes, and whether it adds it.
    pub fn client_change(&self, step: &Step) -> Option<(ClientId, bool)> {
        let StepAction::Do(Action::SetPace(client, pace)) = step.action else { return None };
        let mut before = self.clients.get(client.index())?.pace;
        for earlier in self.script.iter().take_while(|other| *other != step) {
            match earlier.action {
                StepAction::Do(Action::SetPace(other, pace)) if other == client => before = pace,
                _ => {}
            }
        }
        (before.is_absent() != pace.is_absent()).then_some((client, before.is_absent()))
    }

    /// Makes the spare nodes members from the start.
    pub(super) fn start_with_spares(&mut self) {
        let nodes = &self.nodes;
        self.script.retain(|step| match step.action {
            StepAction::Do(Action::Reshape(Reshape::Join(id) | Reshape::Leave(id))) => {
                nodes.get(id.index()).is_none_or(|node| !node.spare)
            }
            _ => true,
        });
        self.nodes.iter_mut().for_each(|node| node.spare = false);
    }

    /// Replaces an unsharded cluster's joins and departures with their result, so that the run has its final nodes from the start.
    pub fn start_with_final_nodes(&mut self) {
        if self.partitioning.is_some() || !self.membership_rules().allows_spares() {
            return;
        }
        let has = |change: Reshape| {
            let action = StepAction::Do(Action::Reshape(change));
            self.script.iter().any(|step| step.action == action)
        };
        let is_gone = |id: &NodeId| {
            has(Reshape::Leave(*id)) || self.nodes[id.index()].spare && !has(Reshape::Join(*id))
        };
        let gone: Vec<NodeId> = (0..self.nodes.len() as u16).rev().map(NodeId).filter(is_gone).collect();
        self.start_with_spares();
        gone.into_iter().for_each(|node| self.remove_node(node));
    }

    /// Removes a node from the start of the run, together with the steps that name it. The last node stays.
    pub fn remove_node(&mut self, gone: NodeId) {
        if self.nodes.len() < 2 || gone.index() >= self.nodes.len() {
            return;
        }
        let site = self.site_of(gone.into());
        self.nodes.remove(gone.index());
        remove_references(self, gone.into());
        self.renumber(&|node| NodeId(node.0 - u16::from(node > gone && Role::of(node.into()).is_none())));
        if self.nodes[0].spare || self.partitioning.is_none() && !self.membership_rules().allows_spares() {
            self.start_with_spares();
        }
        site.into_iter().for_each(|site| self.remove_site_if_unused(site));
        self.clamp_counts();
    }

    /// Exchanges two nodes' positions in the list. Links, homes and steps keep referring to the same names.
    pub fn swap_nodes(&mut self, a: NodeId, b: NodeId) {
        self.nodes.swap(a.index(), b.index());
        self.renumber(&|node| {
            if node == a {
                b
            } else if node == b {
                a
            } else {
                node
            }
        });
    }

    fn renumber(&mut self, with: &dyn Fn(NodeId) -> NodeId) {
        self.script.iter_mut().for_each(|step| step.action.replace_nodes(with));
        self.links.iter_mut().for_each(|link| link.between = link.between.map(|end| end.map_node(with)));
        let blocks = self.partitioning.iter_mut().flat_map(|partitioning| &mut partitioning.blocks);
        blocks.flat_map(|block| &mut block.owners).for_each(|owner| *owner = with(*owner));
        for client in &mut self.clients {
            if let Home::Node(home) = &mut client.home {
                *home = with(*home);
            }
        }
    }
}
