//! “Add a node” and “Remove a node”. Both take effect at the playhead, and the cluster then moves its keys by itself.

use netsplit_scenario::model::limits;
use netsplit_scenario::model::{Lock, ParameterValue, Step, StepAction};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{NodeId, SiteId};

use crate::map::keys::texts;
use crate::setup::headline::placement::next_city;
use crate::shell::{Lab, Tone};

impl Lab {
    pub fn can_change_membership(&self) -> bool {
        self.run.shown_owners().is_some() && !self.is_locked(Lock::Protocol) && self.task().is_none()
    }

    /// A running node on standby joins. If there is none, a new node does.
    pub fn add_node(&mut self) {
        if !self.is_split() {
            return;
        }
        let (members, nodes) = (self.run.members(), &self.run.frame.nodes);
        let standby = nodes.iter().find(|node| node.status == Status::Up && !members.contains(&node.id));
        // `reshape` explains that nothing can join while the node with the shard map is down.
        let can_join = nodes[0].status == Status::Up;
        match standby.map(|node| node.id) {
            Some(node) => self.reshape(Reshape::Join(node)),
            None if !can_join => return self.reshape(Reshape::Join(NodeId(0))),
            None if nodes.len() >= limits::NODES => {
                return self.notice(Tone::Plain, texts::too_many_nodes(limits::NODES));
            }
            None => self.add_new_node(),
        }
        self.clock.playing = true;
    }

    /// A run has a fixed set of nodes, so the new one has been on standby since the start, and joins now.
    fn add_new_node(&mut self) {
        let mut scenario = self.run.session.scenario().clone();
        let (node, replicas) = (NodeId(scenario.nodes.len() as u16), scenario.group_size());
        // The default replication factor grows with the number of nodes.
        if let Some(partitioning) = &mut scenario.partitioning {
            partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(replicas.into()));
        }
        // If sites say how many replicas they hold, a new site would hold none.
        match next_city(&self.run).filter(|_| scenario.sites.iter().all(|site| site.replicas == 0)) {
            Some(city) => {
                scenario.sites.push(scenario.site_at(city.place));
                scenario.add_node_at(SiteId(scenario.sites.len() as u16 - 1));
            }
            None => scenario.spread_nodes(node.index() + 1),
        }
        scenario.nodes[node.index()].spare = true;
        let at = self.run.session.seek_target();
        let join = Step { at, action: StepAction::Do(Action::Reshape(Reshape::Join(node))) };
        scenario.script.insert(scenario.script.partition_point(|step| step.at <= at), join);
        self.group += 1;
        if self.edit(scenario) {
            self.say(texts::node_joins(self.run.names.node(node)));
        }
    }

    /// The selected node hands over its keys and leaves; if none is selected, the newest one does.
    pub fn remove_node(&mut self) {
        if !self.is_split() {
            return;
        }
        let (members, replicas) = (self.run.members(), self.run.session.group_size());
        let selected = self.run.selected_endpoint().and_then(|endpoint| endpoint.node());
        match selected.filter(|node| members.contains(node)).or(members.last().copied()) {
            _ if members.len() == 1 => self.notice(Tone::Plain, texts::LAST_NODE),
            Some(node) if members.len() > usize::from(replicas) => {
                self.put_node(node, false);
                self.clock.playing = true;
            }
            _ => self.notice(Tone::Plain, texts::needs_its_nodes(replicas)),
        }
    }
}
