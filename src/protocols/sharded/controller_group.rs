//! Keeps the controller's decisions in a Raft group, as TiKV's placement driver, MongoDB's config servers and Kafka's KRaft do.
//!
//! With `controllers = 1` there is no group: the first node is always the leader, and a decision is committed once it is on
//! that node's disk.

use std::rc::Rc;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::protocol::Described;
use netsplit_sim::sharding::{ControllerRole, ControllerStatus};

use super::controller::Observations;
use super::message::Control;
use super::shard_map::ControllerState;
use super::{Flaw, Note, REPORT, SILENT, Sharded, Timer};
use crate::partitioning::Layout;
use crate::prelude::*;
use crate::raft::{self, Raft, Role};

/// The controller in a cluster that has only one.
const FIRST: NodeId = NodeId(0);

/// The best node to add to these members: the first one in a region that has the fewest of them.
fn next_member(layout: &Layout, members: Nodes, is_up: impl Fn(&NodeId) -> bool) -> Option<NodeId> {
    let neighbours = |node: &NodeId| {
        members.iter().filter(|member| layout.region(*member) == layout.region(*node)).count()
    };
    layout.nodes.iter().copied().filter(|node| !members.contains(*node) && is_up(node)).min_by_key(neighbours)
}

#[watched]
impl Sharded {
    /// Creates the controller's state on the node's very first start. `next` is the id of the next new shard.
    pub(super) fn create_controller(&mut self, next: u32) {
        let (layout, map) = (self.layout.clone(), Rc::clone(&self.disk.records.map));
        if !layout.has_one_controller() {
            let mut members = Nodes::default();
            for _ in 0..layout.controllers() {
                members = next_member(&layout, members, |_| true).map_or(members, |node| members.with(node));
            }
            self.boot_group(raft::Disk::of_group(members));
        } else if self.me != FIRST {
            return;
        }
        let state = ControllerState { layout, map, next, doomed: OrderedSet::new(), last_change: 0 };
        self.disk.change().controller = Some(Rc::new(state));
    }

    pub(super) fn boot_group(&mut self, disk: raft::Disk) {
        let flaw = if self.has(Flaw::ElectsAnyLog) { raft::Flaw::VotesForAnyLog } else { raft::Flaw::None };
        self.disk.raft =
            Some(Box::new(Raft::embedded(self.me, self.silent.len() as u16, REPORT, flaw, disk)));
    }

    /// The first node starts the first election immediately, so that a new cluster doesn't wait for a timeout.
    pub(super) fn start_group(&mut self, context: &mut Context<'_, Self>) {
        let is_first = !self.resumed && self.me == FIRST;
        self.with_group(context, &|raft, inner| {
            raft.on_start(inner);
            if is_first {
                raft.campaign_first(inner);
            }
        });
    }

    pub(super) fn is_leader(&self) -> bool {
        self.disk.raft.as_ref().map_or(self.me == FIRST, |raft| raft.role() == Role::Leader)
    }

    /// The state after the last decision in this node's log, or after the last committed one.
    fn state(&self, is_committed: bool) -> Option<&Rc<ControllerState>> {
        let decided = self
            .disk
            .raft
            .as_ref()
            .and_then(|raft| raft.decision(if is_committed { raft.committed() } else { u64::MAX }));
        decided.or(self.disk.records.controller.as_ref())
    }

    /// The state on which the next decision builds, or `None` if this node isn't the leader. It may not be committed yet, but
    /// the next decision can only be committed after it.
    pub(super) fn leader_state(&self) -> Option<Rc<ControllerState>> {
        let (state, map) = (self.state(false).filter(|_| self.is_leader())?, &self.disk.records.map);
        if map.version <= state.map.version {
            return Some(Rc::clone(state));
        }
        // This node's disk was wiped, and it has since received a newer map. The only controller has to continue from that map. In a
        // group, the other members have the real log.
        let recovered = || Rc::new(ControllerState { map: Rc::clone(map), ..ControllerState::clone(state) });
        self.disk.raft.is_none().then(recovered)
    }

    pub(super) fn controller_role(&self) -> Option<ControllerRole> {
        match &self.disk.raft {
            None => (self.me == FIRST).then_some(ControllerRole::Only),
            Some(raft) if raft.role() == Role::Leader => Some(ControllerRole::Leader),
            // A member that was removed while it was down never learns of it from Raft.
            Some(raft) => (raft.members().contains(self.me)
                && self.disk.records.map.nodes.contains(&self.me))
            .then_some(ControllerRole::Follower),
        }
    }

    pub(super) fn controller_status(&self) -> Option<ControllerStatus> {
        Some(ControllerStatus {
            leads_in: self.is_leader().then(|| self.disk.raft.as_ref().map_or(0, |raft| raft.term())),
            proposed: self.state(false)?.last_change,
            decided: self.state(true)?.last_change,
        })
    }

    /// Makes a decision. Its map is published once it is committed.
    pub(super) fn decide(&mut self, state: ControllerState, context: &mut Context<'_, Self>) {
        let state = Rc::new(state);
        if self.disk.raft.is_some() {
            self.with_group(context, &|raft, inner| raft.decide(Rc::clone(&state), state.map.bytes(), inner));
        } else {
            self.disk.change().controller = Some(Rc::clone(&state));
            self.save(context);
            self.publish(&state.map, context);
        }
    }

    /// Runs a handler of this node's Raft, applies its effects, and acts on whatever it has committed.
    pub(super) fn with_group(
        &mut self,
        context: &mut Context<'_, Self>,
        handler: &dyn Fn(&mut Raft, &mut Context<'_, Raft>),
    ) {
        let Some(raft) = &mut self.disk.raft else { return };
        let effects = context.environment().within(None, |inner| handler(raft, inner));
        for (after, timer, id) in effects.timers {
            context.set_timer_as(id, after, Timer::Controller(timer));
        }
        effects.cancelled.into_iter().for_each(|timer| context.cancel_timer(timer));
        if effects.synced {
            context.sync();
        }
        for (to, message) in effects.sends {
            self.send_control(to, Control::Raft(message), context);
        }
        if effects.notes.contains(&raft::Note::BecameLeader.kind()) {
            self.take_office(context);
        }
        if effects.notes.contains(&raft::Note::MembersChanged.kind()) && self.is_leader() {
            context.note(Note::MembersChanged);
        }
        let Some(map) = self.state(!self.has(Flaw::PublishesUncommitted)).map(|state| Rc::clone(&state.map))
        else {
            return;
        };
        if self.is_leader() {
            self.publish(&map, context);
        } else {
            self.adopt(map, context);
        }
    }

    fn take_office(&mut self, context: &mut Context<'_, Self>) {
        context.note(Note::Elected);
        self.observed = Observations::default();
        for (node, silent) in (0..).map(NodeId).zip(&mut self.silent) {
            *silent = if node == self.me || self.up.contains(&node) { 0 } else { SILENT };
        }
        self.announce(0, context);
    }

    /// Tells the nodes that have been silent for this many intervals where to report.
    fn announce(&mut self, silent: u32, context: &mut Context<'_, Self>) {
        let Some(term) = self.disk.raft.as_ref().map(|raft| raft.term()) else { return };
        self.leader = (term, self.me);
        for node in self.others().filter(|node| self.silent[node.index()] >= silent) {
            self.send_control(node, Control::Leader(term), context);
        }
    }

    pub(super) fn on_leader(&mut self, leader: NodeId, term: u64, context: &mut Context<'_, Self>) {
        if term >= self.leader.0 {
            let is_new = std::mem::replace(&mut self.leader, (term, leader)).1 != leader;
            self.silent[leader.index()] = 0;
            if is_new {
                self.report(context);
            }
        }
    }

    /// Takes one step towards the wanted members. It adds a replacement before it removes a node that has left the cluster, so that
    /// the group never tolerates fewer failures than it should.
    pub(super) fn maintain_group(&mut self, context: &mut Context<'_, Self>) {
        self.announce(2, context);
        let (Some(raft), Some(state)) = (&self.disk.raft, self.state(true)) else { return };
        let (members, layout) = (raft.members(), &state.layout);
        let staying =
            members.iter().filter(|node| layout.nodes.contains(node)).fold(Nodes::default(), Nodes::with);
        let is_up = |node: &NodeId| self.up.contains(node);
        let change = if (staying.count() as usize) < layout.controllers() {
            next_member(layout, staying, is_up).map(|node| (node, true))
        } else {
            let has_too_many = staying.count() as usize > layout.controllers();
            let is_surplus = |node: &NodeId| !staying.contains(*node) || has_too_many && *node != self.me;
            // A new configuration applies immediately, so it must have a running majority to commit itself.
            let running = members.iter().filter(is_up).fold(Nodes::default(), Nodes::with);
            let is_dispensable = |node: &NodeId| members.without(*node).majority_in(running);
            let removable = members.iter().filter(is_surplus).filter(is_dispensable);
            removable.min_by_key(|node| (is_up(node), staying.contains(*node))).map(|node| (node, false))
        };
        if let Some((node, is_member)) = change {
            self.with_group(context, &|raft, inner| raft.set_member(node, is_member, inner));
        }
    }
}
