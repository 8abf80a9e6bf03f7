//! The state that survives a crash: the data, and the logs of the coordinator and the participant.

use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::history::{Many, QueryId};
use netsplit_sim::protocol::Ask;
use netsplit_sim::time::Time;

use crate::parts::durable_map::DurableMap;
use crate::parts::request_memory::RequestMemory;
use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

#[derive(Clone, Default)]
pub struct Disk {
    pub(super) machine: StateMachine,
    /// The last version number that this node has assigned.
    pub(super) versions: Kept<u64>,
    /// The participant's log: the transactions that it voted yes for, until it learns the decision.
    pub(super) prepared: DurableMap<QueryId, Prepared>,
    /// The coordinator's log: the committed transactions, until every participant has acknowledged them.
    pub(super) decided: DurableMap<QueryId, Decided>,
    /// The transactions that this node began as coordinator, identified by their first operation. It also
    /// marks as refused those that it will never vote yes for, identified by their first operation on this
    /// node.
    pub(super) begun: RequestMemory,
}

/// A participant's record of its yes vote.
#[derive(Clone, Debug)]
pub(super) struct Prepared {
    pub(super) ask: Ask,
    pub(super) coordinator: NodeId,
    /// This node's operations, each with the result that it will have if the transaction commits.
    pub(super) parts: Vec<(Request, Answer)>,
    /// When the node voted, by its own clock.
    pub(super) since: Time,
}

/// A coordinator's record of a commit.
#[derive(Clone, Debug)]
pub(super) struct Decided {
    pub(super) many: Many,
    /// The participants that have not acknowledged it.
    pub(super) unacknowledged: OrderedSet<NodeId>,
    /// When the node decided, by its own clock.
    pub(super) since: Time,
}

impl Prepared {
    pub(super) fn answers(&self) -> Vec<(OpId, Answer)> {
        self.parts.iter().map(|(part, answer)| (part.op, answer.clone())).collect()
    }
}

durable_parts!(Disk: machine, versions, prepared, decided, begun);
