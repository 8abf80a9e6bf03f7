//! The guarantees of the broadcast protocol.

use netsplit_sim::history::CallKind;
use netsplit_sim::observe::milestone::Order;
use netsplit_sim::protocol::{Consistency, Contract, Fault, Needs, Promise, Survives, Tolerance};

use super::effects::Apply;
use super::queries::Query;
use super::{apply, order, query};

pub fn contract(parameters: &[u64], _nodes: u16) -> Contract {
    let order = order(parameters);
    let mut promises = vec![Promise::DeliveryOrder, Promise::ClockCondition, Promise::ConsistentSnapshot];
    if order == Order::Immediate {
        promises = vec![Promise::ClockCondition];
    }
    if query(parameters) != Query::Unsold {
        promises.push(Promise::NoRetraction);
    }
    Contract {
        consistency: Consistency::None,
        durability: "An acknowledged write is on the disk of the node that the client asked, but may never reach the others.",
        reads: Needs::Any(1),
        writes: if order == Order::Total && apply(parameters) != Apply::Transfer {
            Needs::Primary(0)
        } else {
            Needs::Any(1)
        },
        promises,
        tolerances: Fault::ALL.map(tolerance).to_vec(),
        overwrites: false,
        by_hand: Vec::new(),
    }
}

/// See [`crate::profile::Profile::why_not_guaranteed`].
pub(super) fn why_not_guaranteed(parameters: &[u64], _nodes: u16, promise: Promise) -> Option<&'static str> {
    let commutes = matches!(apply(parameters), Apply::Max | Apply::Set);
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
        Promise::NoLostWrites => {
            "A write is acknowledged before the other nodes have it, and is never resent."
        }
        Promise::Converges if commutes || order(parameters) == Order::Total => {
            "Lost messages are never resent."
        }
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

fn tolerance(fault: Fault) -> Tolerance {
    let then = match fault {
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
        Fault::Retry => "A retried write may be broadcast twice, but is applied only once.",
        Fault::Wipe => "A wiped node restarts its clocks and sequence numbers from zero.",
        Fault::Lie => "Nodes trust every message.",
    };
    let survives = if matches!(fault, Fault::Wipe | Fault::Lie) { Survives::None } else { Survives::Any };
    Tolerance { fault, survives, then }
}
