//! Delivery order (Hadzilacos and Toueg, *A Modular Approach to Fault-Tolerant Broadcasts*, 1994).
//!
//! | order | rule |
//! |---|---|
//! | FIFO | a node delivers a message only after its sender's earlier broadcasts |
//! | causal | and only after all messages that the sender had delivered before it |
//! | total | each node's deliveries are a prefix of one sequence |
//!
//! Immediate delivery is checked against total order. Each message is compared only with those that were sent with the same order.

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::observe::milestone::{Milestone, Order, Reached};

use super::{Run, witness};
use crate::{Witness, texts};

/// An operation, and the node that broadcast it.
type Message = (OpId, NodeId);

#[derive(Clone, Debug, Default)]
pub(super) struct DeliveryOrder {
    /// One channel for each [`Order`].
    channels: [Channel; 4],
}

#[derive(Clone, Debug, Default)]
struct Channel {
    /// The state of each node.
    nodes: Vec<Node>,
    /// Under total order: the longest sequence of deliveries, each with the first node that made it.
    sequence: Vec<(Message, NodeId)>,
}

#[derive(Clone, Debug, Default)]
struct Node {
    /// The messages that must be delivered before its next broadcast.
    past: Vec<Message>,
    /// For each of its broadcasts, the length of `past` at that time.
    broadcasts: OrderedMap<Message, usize>,
    /// The messages that it has delivered, each with its position in the order of delivery.
    delivered: OrderedMap<Message, usize>,
    /// By sender: the length of the prefix of the sender's `past` that this node is known to have delivered.
    checked: Vec<usize>,
}

impl DeliveryOrder {
    pub(super) fn observe(&mut self, run: Run<'_>, reached: &Reached) -> Option<Witness> {
        let (message, order, is_delivery) = match reached.milestone {
            Milestone::Broadcast { op, order } => ((op, reached.node), order, false),
            Milestone::Delivered { op, origin, order } => ((op, origin), order, true),
            _ => return None,
        };
        let channel = &mut self.channels[order as usize];
        let nodes = channel.nodes.len().max(reached.node.max(message.1).index() + 1);
        channel.nodes.resize_with(nodes, Node::default);
        let node = &mut channel.nodes[reached.node.index()];
        if !is_delivery {
            node.broadcasts.insert(message, node.past.len());
            node.past.push(message);
            return None;
        }
        let position = node.delivered.len();
        if node.delivered.insert(message, position).is_some() {
            let sentence = texts::delivered_twice((run.name)(reached.node), run.written_by(message.0));
            return Some(witness(reached, reached.node, &[message.0], sentence));
        }
        if order == Order::Causal {
            node.past.push(message);
        }
        match order {
            Order::Fifo | Order::Causal => channel.check_past(run, reached, message),
            Order::Immediate | Order::Total => channel.check_position(run, reached, message, position),
        }
    }
}

impl Channel {
    fn check_past(&mut self, run: Run<'_>, reached: &Reached, message: Message) -> Option<Witness> {
        let (op, origin) = message;
        let needed = *self.nodes[origin.index()].broadcasts.get(&message)?;
        let nodes = self.nodes.len();
        let checked = &mut self.nodes[reached.node.index()].checked;
        checked.resize(nodes, 0);
        let from = checked[origin.index()].min(needed);
        checked[origin.index()] = checked[origin.index()].max(needed);
        let delivered = &self.nodes[reached.node.index()].delivered;
        let past = &self.nodes[origin.index()].past[from..needed];
        let &(missing, its_origin) = past.iter().find(|earlier| !delivered.contains_key(earlier))?;
        let verb = if its_origin == origin { texts::BROADCAST } else { texts::DELIVERED };
        let (node, sender) = ((run.name)(reached.node), (run.name)(origin));
        let sentence =
            texts::delivered_early(node, run.written_by(op), run.written_by(missing), sender, verb);
        Some(witness(reached, origin, &[missing, op], sentence))
    }

    fn check_position(
        &mut self,
        run: Run<'_>,
        reached: &Reached,
        message: Message,
        position: usize,
    ) -> Option<Witness> {
        let Some(&(expected, other)) = self.sequence.get(position) else {
            self.sequence.push((message, reached.node));
            return None;
        };
        (expected != message).then(|| {
            let describe = |node, (op, _): Message| texts::value_at(run.written_by(op), (run.name)(node));
            let (first, second) = (describe(other, expected), describe(reached.node, message));
            witness(
                reached,
                other,
                &[expected.0, message.0],
                texts::different_orders(position + 1, first, second),
            )
        })
    }
}
