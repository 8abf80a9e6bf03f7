//! Agreement: no two different values are ever chosen or learned for a key (Lamport, *Paxos Made Simple*, section 2.1). A
//! value is chosen once a majority of the acceptors has accepted it under one number, even if no node ever finds out.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::ids::{Key, NodeId, OpId, Value};
use netsplit_sim::observe::milestone::{Milestone, Reached};

use super::{Run, value_name, witness};
use crate::{Witness, texts};

#[derive(Clone, Debug, Default)]
pub(super) struct Agreement {
    /// The acceptors of each proposal.
    accepted: OrderedMap<(Key, u64, Value), Nodes>,
    /// The first decision for each key.
    decided: OrderedMap<Key, Decision>,
}

#[derive(Clone, Copy, Debug)]
struct Decision {
    value: Value,
    op: OpId,
    node: NodeId,
    /// The proposal's number and acceptors, or `None` if `node` learned the value.
    majority: Option<(u64, Nodes)>,
}

impl Agreement {
    pub(super) fn observe(&mut self, run: Run<'_>, reached: &Reached) -> Option<Witness> {
        let node = reached.node;
        let (key, decision) = match reached.milestone {
            Milestone::Learned { key, value, op } => (key, Decision { value, op, node, majority: None }),
            Milestone::Accepted { key, number, value, op, acceptors } => {
                let nodes = self.accepted.or_default((key, number, value));
                nodes.insert(node);
                if 2 * nodes.count() <= u32::from(acceptors) {
                    return None;
                }
                (key, Decision { value, op, node, majority: Some((number, *nodes)) })
            }
            _ => return None,
        };
        let first = *self.decided.or_insert_with(key, || decision);
        (first.value != decision.value).then(|| {
            let sentence = texts::two_values(key, first.describe(run), decision.describe(run));
            witness(reached, first.node, &[first.op, decision.op], sentence)
        })
    }
}

impl Decision {
    fn describe(self, run: Run<'_>) -> String {
        let value = value_name(self.value);
        let Some((number, nodes)) = self.majority else {
            return texts::learned((run.name)(self.node), value);
        };
        let names: Vec<String> = nodes.iter().map(run.name).collect();
        texts::majority_accepted(names.join(", "), value, number)
    }
}
