//! Nodes that join and leave during a run.
//!
//! A run has a fixed list of nodes, so a spare node is *absent* until it joins: it handles nothing, nothing is sent to it, and
//! clients skip it. The run up to the join is therefore the same as without the node.
//!
//! Without a controller, the operator starts the node, repeats the change until the protocol has finished it, and then lists
//! the node for clients. A leaving node is taken off that list first, and switched off last.

use std::ops::Range;
use std::rc::Rc;

use super::{Cluster, State};
use crate::action::Reshape;
use crate::collections::node_set::Nodes;
use crate::frame::{ReplicaView, Status, Stores};
use crate::ids::{Endpoint, EndpointKind, EventId, Key, NodeId};
use crate::node::{Node, Work};
use crate::protocol::{Joining, MemberChange, NextStep, Roster};
use crate::queue::Due;
use crate::setup::{Home, Setup};
use crate::time::{Span, Time};
use crate::trace::EventKind;

const CHECK_EVERY: Span = Span::from_ms(50);

#[derive(Clone)]
pub(super) struct Membership {
    joining: Joining,
    pub(super) roster: Roster,
    joined: Vec<(NodeId, Time)>,
    departed: Vec<(NodeId, Time)>,
    /// The unfinished changes, with the actions that asked for them.
    changes: Vec<(MemberChange, EventId)>,
    /// When a leader last aborted a join because the newcomer was too slow.
    pub(super) last_slow_join: Option<EventId>,
}

impl Membership {
    pub(super) fn new(setup: &Setup, joining: Joining) -> Self {
        let starts_later = |id: NodeId| match joining {
            Joining::Never => false,
            Joining::Members | Joining::ReadReplicas => true,
            // A spare node that a client names is a router.
            Joining::Controller => setup.clients.iter().all(|client| client.home != Home::Node(id)),
        };
        let spares = (0..).map(NodeId).zip(&setup.nodes).filter(|(id, node)| node.spare && starts_later(*id));
        let roster = Roster { absent: spares.map(|(id, _)| id).collect(), added: Nodes::default() };
        let (joined, departed, changes) = Default::default();
        Self { joining, roster, joined, departed, changes, last_slow_join: None }
    }

    fn is_left_to_operator(&self) -> bool {
        matches!(self.joining, Joining::Members | Joining::ReadReplicas)
    }
}

fn time_of(node: NodeId, times: &[(NodeId, Time)]) -> Option<Time> {
    times.iter().find(|(other, _)| *other == node).map(|(_, at)| *at)
}

impl State {
    pub(super) fn is_absent(&self, node: NodeId) -> bool {
        self.membership.roster.absent.contains(node)
    }

    /// Whether a node exists, and is neither down nor paused.
    pub(super) fn works(&self, node: NodeId) -> bool {
        self.nodes[node.index()].status() == Status::Up && !self.is_absent(node)
    }

    /// Removes the absent nodes' state from a view, so that no checker compares it with the replicas'.
    pub(super) fn leave_out_absent(&self, node: NodeId, view: &mut ReplicaView) {
        if !self.membership.is_left_to_operator() {
            return;
        }
        view.non_members.retain(|other| !self.is_absent(*other));
        if self.is_absent(node) {
            *view = ReplicaView {
                role: if time_of(node, &self.membership.departed).is_some() { "removed" } else { "standby" },
                stores: Stores::Nothing,
                is_epoch: view.is_epoch,
                foreign_keys: (0..self.keys).map(Key).chain([Key::QUIET]).collect(),
                ..ReplicaView::default()
            };
        }
    }
}

impl Cluster {
    /// Whether a node or a client hasn't joined yet, or has left.
    pub fn is_absent(&self, endpoint: Endpoint) -> bool {
        match endpoint.kind() {
            EndpointKind::Node(node) => self.state.is_absent(node),
            EndpointKind::Client(id) => {
                self.state.clients.get(id.index()).is_some_and(|one| one.pace.is_absent())
            }
        }
    }

    /// The unfinished joins and departures of a cluster without a controller, in no particular order.
    pub fn member_changes(&self) -> impl Iterator<Item = MemberChange> {
        self.state.membership.changes.iter().map(|(change, _)| *change)
    }

    /// When a node was started and when it was switched off, with [`Time::MAX`] for “not yet”. A controller's spare nodes are
    /// on standby, so they exist for the whole run.
    pub fn lifetime(&self, node: NodeId) -> Range<Time> {
        let membership = &self.state.membership;
        match time_of(node, &membership.departed) {
            _ if !membership.is_left_to_operator() => Time::ZERO..Time::MAX,
            None if self.state.is_absent(node) => Time::MAX..Time::MAX,
            left => time_of(node, &membership.joined).unwrap_or(Time::ZERO)..left.unwrap_or(Time::MAX),
        }
    }

    /// Whether a leader has aborted any node's join as too slow, since this node's unfinished join or departure began.
    pub fn has_aborted_slow_join(&self, node: NodeId) -> bool {
        let Membership { changes, last_slow_join, .. } = &self.state.membership;
        changes.iter().any(|(change, cause)| change.node == node && *last_slow_join > Some(*cause))
    }

    pub(super) fn reshape(&mut self, reshape: &Reshape, cause: EventId) {
        let is_left_to_operator = self.state.membership.is_left_to_operator();
        match *reshape {
            Reshape::Join(node) | Reshape::Leave(node) if is_left_to_operator => {
                self.begin_member_change(
                    MemberChange { node, is_join: matches!(reshape, Reshape::Join(_)) },
                    cause,
                );
            }
            Reshape::Join(node) if self.state.is_absent(node) => {
                self.switch_on(node, cause);
                self.update_listing();
                self.request_change(reshape, cause);
            }
            _ => self.request_change(reshape, cause),
        }
    }

    fn refusal(&self, change: MemberChange) -> Option<&'static str> {
        let (MemberChange { node, is_join }, membership) = (change, &self.state.membership);
        Some(match (is_join, self.state.is_absent(node)) {
            _ if time_of(node, &membership.departed).is_some() => "the node has left, and can’t return",
            (true, true) => return None,
            (true, false) => "the node has already joined",
            (false, true) => "the node hasn’t joined",
            _ if self.member_changes().any(|other| other == change) => "the node is already leaving",
            _ if self.state.network.next_listed(node) == node => "it is the last node",
            _ if membership.joining == Joining::ReadReplicas && !membership.roster.added.contains(node) => {
                "only a read replica can leave"
            }
            _ => return None,
        })
    }

    fn refuse(&mut self, cause: EventId, reason: &'static str) {
        self.idle.push(cause);
        self.reasons.push((cause, reason));
    }

    fn begin_member_change(&mut self, change: MemberChange, cause: EventId) {
        if let Some(reason) = self.refusal(change) {
            return self.refuse(cause, reason);
        }
        if change.is_join {
            self.switch_on(change.node, cause);
        }
        let changes = &mut self.state.membership.changes;
        if changes.is_empty() {
            self.state.queue.push(self.state.now + Span(1), Due::MemberChanges);
        }
        changes.retain(|(other, _)| other.node != change.node);
        changes.push((change, cause));
        self.update_listing();
    }

    pub(super) fn continue_member_changes(&mut self) {
        let (mut waiting, mut asked) = (Vec::new(), Vec::new());
        let has_join = self.member_changes().any(|change| change.is_join);
        for (change, cause) in std::mem::take(&mut self.state.membership.changes) {
            match self.next_step(change) {
                NextStep::Refuse(reason) if !has_join => self.refuse(cause, reason),
                NextStep::Wait | NextStep::Refuse(_) => waiting.push((change, cause)),
                NextStep::Ask(node) => {
                    let reshape = if change.is_join { Reshape::Join } else { Reshape::Leave };
                    let work = Work::Reshape { number: 0, change: Rc::new(reshape(change.node)), cause };
                    self.state.nodes[node.index()].line.push_back(work);
                    self.serve(node);
                    asked.push((change, cause));
                }
                NextStep::Finish if change.is_join => {}
                NextStep::Finish => self.switch_off(change.node, cause),
            }
        }
        // The changes take turns, so that an unreachable newcomer doesn't block the others.
        waiting.append(&mut asked);
        if !waiting.is_empty() {
            self.state.queue.push(self.state.now + CHECK_EVERY, Due::MemberChanges);
        }
        self.state.membership.changes = waiting;
        self.update_listing();
    }

    fn next_step(&self, change: MemberChange) -> NextStep {
        let State { nodes, clients, network, replicas, .. } = &self.state;
        let is_settled = |id: &NodeId| network.is_listed(*id) && !nodes[id.index()].is_flushing;
        let settled = (0..nodes.len() as u16).map(NodeId).filter(is_settled).collect();
        let has_been_asked =
            |id: NodeId| nodes[id.index()].pending().any(|work| matches!(work, Work::Reshape { .. }));
        let has_clients =
            || clients.iter().flat_map(|client| &client.waiting).any(|one| one.node == change.node);
        let is_its_join = |work: &Work| matches!(work, Work::Reshape { change: queued, .. } if **queued == Reshape::Join(change.node));
        let may_still_be_added = || nodes.iter().flat_map(Node::pending).any(is_its_join);
        match replicas.next_step(&|node| self.state.works(node), change, settled) {
            NextStep::Ask(node) if has_been_asked(node) => NextStep::Wait,
            NextStep::Finish if !change.is_join && (has_clients() || may_still_be_added()) => NextStep::Wait,
            step => step,
        }
    }

    fn switch_on(&mut self, node: NodeId, cause: EventId) {
        let Membership { roster, joined, .. } = &mut self.state.membership;
        joined.push((node, self.state.now));
        (roster.absent, roster.added) = (roster.absent.without(node), roster.added.with(node));
        self.touch_all();
        let cause = self.record(cause, EventKind::Started { node });
        if self.state.nodes[node.index()].runs {
            // It starts without data, but a wiped disk still has the way in which the cluster was built.
            self.state.replicas.crash(node, false);
            self.state.replicas.wipe(node);
            self.start(node, cause);
        }
    }

    /// The node's status becomes `Up`, because an absent node isn't a fault.
    fn switch_off(&mut self, node: NodeId, cause: EventId) {
        let Membership { roster, departed, .. } = &mut self.state.membership;
        (roster.absent, roster.added) = (roster.absent.with(node), roster.added.without(node));
        departed.push((node, self.state.now));
        self.stop(node, false, cause);
        self.start(node, cause);
        self.touch_all();
    }

    /// Every node's view leaves out the absent nodes.
    fn touch_all(&mut self) {
        (0..self.state.nodes.len() as u16).for_each(|node| self.touch(NodeId(node)));
    }

    pub(super) fn update_listing(&mut self) {
        let changing = self.member_changes().map(|change| change.node);
        let unlisted = changing.fold(self.state.membership.roster.absent, Nodes::with);
        self.state.network.set_unlisted(unlisted);
    }
}
