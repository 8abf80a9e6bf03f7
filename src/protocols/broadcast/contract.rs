//! The guarantees of the broadcast protocol.

use netsplit_sim::history::CallKind;
use netsplit_sim::observe::milestone::Order;
use netsplit_sim::protocol::{Consistency, Contract, Fault, Needs, Promise, Survives, Tolerance};

use super::effects::Apply;
use super::queries::Query;
use super::{apply, order, query, retransmission};

pub fn contract(parameters: &[u64], _nodes: u16) -> Contract {
    let order = order(parameters);
    let mut promises = vec![Promise::DeliveryOrder, Promise::ClockCondition, Promise::ConsistentSnapshot];
    if order == Order::Immediate {
        promises = vec![Promise::ClockCondition];
    }
    if query(parameters) != Query::Unsold {
        promises.push(Promise::NoRetraction);
    }
    let retransmits = retransmission::is_on(parameters);
    let converges = retransmits && same_writes_give_same_state(parameters);
    promises.extend(converges.then_some(Promise::Converges));
    Contract {
        consistency: if converges { Consistency::Eventual } else { Consistency::None },
        durability: if retransmits {
            "An acknowledged write is on the disk of the node that the client asked, and is resent until the others have it."
        } else {
            "An acknowledged write is on the disk of the node that the client asked, but may never reach the others."
        },
        reads: Needs::Any(1),
        writes: if order == Order::Total && apply(parameters) != Apply::Transfer {
            Needs::Primary(0)
        } else {
            Needs::Any(1)
        },
        promises,
        tolerances: Fault::ALL.map(|fault| tolerance(fault, parameters)).to_vec(),
        overwrites: false,
        by_hand: Vec::new(),
    }
}

/// Whether nodes that have delivered the same writes are in the same state. A transfer changes only two nodes.
fn same_writes_give_same_state(parameters: &[u64]) -> bool {
    match apply(parameters) {
        Apply::Max | Apply::Set => true,
        Apply::Overwrite | Apply::Append => order(parameters) == Order::Total,
        Apply::Transfer => false,
    }
}

/// See [`crate::profile::Profile::why_not_guaranteed`].
pub(super) fn why_not_guaranteed(parameters: &[u64], _nodes: u16, promise: Promise) -> Option<&'static str> {
    let retransmits = retransmission::is_on(parameters);
    Some(match promise {
        Promise::Linearizable
        | Promise::ReadYourWrites
        | Promise::ReadLocalWrites
        | Promise::MonotonicReads => {
            if apply(parameters) == Apply::Overwrite {
                "A read returns the last write that one node has delivered, which may not be the newest."
            } else {
                "A read returns the combined effect of one node’s deliveries, not the newest write."
            }
        }
        Promise::NoLostWrites if retransmits => "A write is acknowledged before the other nodes have it.",
        Promise::NoLostWrites => {
            "A write is acknowledged before the other nodes have it, and is never resent."
        }
        Promise::Converges if same_writes_give_same_state(parameters) => "Lost messages are never resent.",
        Promise::Converges if retransmits => "Nodes may deliver concurrent writes in different orders.",
        Promise::Converges => {
            "Nodes may deliver concurrent writes in different orders, and lost messages are never resent."
        }
        Promise::DeliveryOrder => "Each node delivers messages as they arrive, so their orders can differ.",
        Promise::ConsistentSnapshot => {
            "Without FIFO channels, a transfer and a marker can overtake each other."
        }
        Promise::NoRetraction => {
            "The query “unsold” isn’t monotonic, and the node answers before every shop has closed."
        }
        _ => return None,
    })
}

pub fn calls(parameters: &[u64]) -> Vec<CallKind> {
    let mut calls = vec![CallKind::Read, CallKind::Write];
    calls.extend((apply(parameters) == Apply::Overwrite).then_some(CallKind::Delete));
    calls
}

fn tolerance(fault: Fault, parameters: &[u64]) -> Tolerance {
    let retransmits = retransmission::is_on(parameters);
    let then = match fault {
        Fault::Cut | Fault::OneWayCut | Fault::Loss if retransmits => {
            "Ordered delivery waits at the node that missed a message, until its sender gets it through."
        }
        Fault::Crash | Fault::UnsyncedCrash if retransmits => {
            "A node keeps its state and its unacknowledged messages on disk, and catches up after a restart."
        }
        Fault::Cut | Fault::OneWayCut | Fault::Loss => {
            "Lost messages aren’t resent, so ordered delivery stalls forever at the node that missed one, and a snapshot may never finish."
        }
        Fault::Crash | Fault::UnsyncedCrash => {
            "A node keeps its state on disk, but misses the messages that arrive while it is down. That stalls ordered delivery."
        }
        Fault::Duplication => "A node delivers each message only once.",
        Fault::Reordering => {
            "With ordered delivery, a message that arrives early waits in the hold-back queue."
        }
        Fault::Pause | Fault::Slow => "The node delivers its messages later.",
        Fault::ClockSkew | Fault::ClockDrift => "Logical clocks don’t depend on the time of day.",
        Fault::Retry if apply(parameters) == Apply::Transfer => {
            "A node recognises a transfer that it has already made. But if the client retries at another node, that node sends its own tickets too, so the transfer takes effect twice."
        }
        Fault::Retry => "A retried write may be broadcast twice, but is applied only once.",
        Fault::Wipe => "A wiped node restarts its clocks and sequence numbers from zero.",
        Fault::Lie => "Nodes trust every message.",
    };
    let survives = if matches!(fault, Fault::Wipe | Fault::Lie) { Survives::None } else { Survives::Any };
    Tolerance { fault, survives, then }
}
