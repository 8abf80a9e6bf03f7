//! What survives a crash: the data, and the log of both roles.

use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::durable::Kept;
use netsplit_sim::durable_parts;
use netsplit_sim::history::{Many, QueryId};
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::{Answer, Ask, Request};
use netsplit_sim::time::Time;

use crate::parts::durable_map::DurableMap;
use crate::parts::request_memory::RequestMemory;
use crate::parts::state_machine::StateMachine;

#[derive(Clone, Default)]
pub struct Disk {
    pub(super) machine: StateMachine,
    /// How many versions were given out.
    pub(super) versions: Kept<u64>,
    /// As participant: what it has said yes to, until it hears the verdict.
    pub(super) prepared: DurableMap<QueryId, Prepared>,
    /// As coordinator: what is committed, until every participant has acknowledged that.
    pub(super) decided: DurableMap<QueryId, Decided>,
    /// The transactions that it began, by their first operation; and refused, those that it will never say yes to, by
    /// its own first operation in them.
    pub(super) begun: RequestMemory,
}

/// A promise.
#[derive(Clone, Debug)]
pub(super) struct Prepared {
    pub(super) ask: Ask,
    pub(super) coordinator: NodeId,
    /// This node's parts, each with what it comes to if the verdict is to commit.
    pub(super) parts: Vec<(Request, Answer)>,
    /// By this node's clock.
    pub(super) since: Time,
}

#[derive(Clone, Debug)]
pub(super) struct Decided {
    pub(super) many: Many,
    /// The participants that have not acknowledged it.
    pub(super) unheard: OrderedSet<NodeId>,
    /// By this node's clock.
    pub(super) since: Time,
}

impl Prepared {
    pub(super) fn answers(&self) -> Vec<(OpId, Answer)> {
        self.parts.iter().map(|(part, answer)| (part.op, answer.clone())).collect()
    }
}

durable_parts!(Disk: machine, versions, prepared, decided, begun);
