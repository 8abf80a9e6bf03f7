//! The operator's changes to a sharded cluster. Like an administrator's command-line tool, the operator finds the controller's
//! leader and repeats each change until it is decided. It is outside the cluster, so no fault affects it.

use std::collections::VecDeque;
use std::rc::Rc;

use super::{Cluster, State};
use crate::action::Reshape;
use crate::ids::{EventId, NodeId};
use crate::node::Work;
use crate::queue::Due;
use crate::sharding::ControllerStatus;
use crate::time::Span;

const REPEAT_AFTER: Span = Span::from_ms(50);

#[derive(Clone, Default)]
pub(super) struct Operator {
    /// The changes that weren't decided when it last looked, oldest first.
    changes: VecDeque<Change>,
    last_number: u32,
    /// The event of each change that has been given to a leader, and the length of the trace when that last happened.
    offered: Vec<(EventId, usize)>,
}

#[derive(Clone)]
pub(super) struct Change {
    number: u32,
    change: Rc<Reshape>,
    cause: EventId,
}

impl State {
    fn controllers(&self) -> impl Iterator<Item = (NodeId, ControllerStatus)> {
        (0..self.nodes.len() as u16)
            .map(NodeId)
            .filter_map(|node| Some((node, self.replicas.controller(node)?)))
    }

    /// The changes that no running member of the controller knows to be decided.
    pub(super) fn waiting_changes(&self) -> impl Iterator<Item = &Change> {
        let decided = self
            .operator
            .changes
            .front()
            .and_then(|_| self.controllers().map(|(_, status)| status.decided).max());
        self.operator.changes.iter().filter(move |change| Some(change.number) > decided)
    }
}

impl Cluster {
    /// Whether a change has been given to a controller's leader again since an event. A leader's decision is void if it was
    /// replaced before it could commit that.
    pub fn was_offered_again(&self, change: EventId, since: EventId) -> bool {
        self.state.operator.offered.iter().any(|(cause, at)| *cause == change && since.index() < *at)
    }

    pub(super) fn request_change(&mut self, change: &Reshape, cause: EventId) {
        let operator = &mut self.state.operator;
        operator.last_number += 1;
        operator.changes.push_back(Change {
            number: operator.last_number,
            change: Rc::new(change.clone()),
            cause,
        });
        let is_first = operator.changes.len() == 1;
        self.offer_changes();
        if is_first {
            self.state.queue.push(self.state.now + REPEAT_AFTER, Due::Changes);
        }
    }

    pub(super) fn repeat_changes(&mut self) {
        self.state.operator.changes = self.state.waiting_changes().cloned().collect();
        if !self.state.operator.changes.is_empty() {
            self.offer_changes();
            self.state.queue.push(self.state.now + REPEAT_AFTER, Due::Changes);
        }
    }

    /// Gives the leader with the highest term the changes that are neither in its log nor in its queue.
    fn offer_changes(&mut self) {
        let leaders = self.state.controllers().filter(|(_, status)| status.leads_in.is_some());
        let Some((leader, status)) = leaders.max_by_key(|(_, status)| status.leads_in) else { return };
        let node = &mut self.state.nodes[leader.index()];
        let number = |work: &Work| if let Work::Reshape { number, .. } = work { *number } else { 0 };
        let known = node.pending().map(number).fold(status.proposed, u32::max);
        let Operator { changes, offered, .. } = &mut self.state.operator;
        for Change { number, change, cause } in changes.iter().filter(|one| one.number > known).cloned() {
            node.line.push_back(Work::Reshape { number, change, cause });
            offered.retain(|(other, _)| *other != cause);
            offered.push((cause, self.trace.len()));
        }
        self.serve(leader);
    }
}
