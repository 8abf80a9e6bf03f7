//! The guarantees of the broadcast protocol.

use netsplit_sim::observe::milestone::Order;

use super::{Apply, Query, Settings};
use crate::prelude::*;

impl Guarantees for Settings {
    fn contract(&self, _nodes: u16) -> Contract {
        let mut promises = vec![Promise::DeliveryOrder, Promise::ClockCondition, Promise::ConsistentSnapshot];
        if self.delivery == Order::Immediate {
            promises = vec![Promise::ClockCondition];
        }
        if self.query != Query::Unsold {
            promises.push(Promise::NoRetraction);
        }
        let converges = self.retransmit && same_writes_give_same_state(self);
        promises.extend(converges.then_some(Promise::Converges));
        Contract {
            consistency: if converges { Consistency::Eventual } else { Consistency::None },
            durability: if self.retransmit {
                "An acknowledged write is on the disk of the node that the client asked, and is resent until the others have it."
            } else {
                "An acknowledged write is on the disk of the node that the client asked, but may never reach the others."
            },
            reads: Needs::Any(1),
            writes: if self.delivery == Order::Total && self.apply != Apply::Transfer {
                Needs::Primary(0)
            } else {
                Needs::Any(1)
            },
            promises,
            tolerances: Fault::ALL.map(|fault| tolerance(fault, self)).to_vec(),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        Some(match promise {
            Promise::Linearizable
            | Promise::ReadYourWrites
            | Promise::ReadLocalWrites
            | Promise::MonotonicReads => {
                if self.apply == Apply::Overwrite {
                    "A read returns the last write that one node has delivered, which may not be the newest."
                } else {
                    "A read returns the combined effect of one node’s deliveries, not the newest write."
                }
            }
            Promise::NoLostWrites if self.retransmit => {
                "A write is acknowledged before the other nodes have it."
            }
            Promise::NoLostWrites => {
                "A write is acknowledged before the other nodes have it, and is never resent."
            }
            Promise::Converges if same_writes_give_same_state(self) => "Lost messages are never resent.",
            Promise::Converges if self.retransmit => {
                "Nodes may deliver concurrent writes in different orders."
            }
            Promise::Converges => {
                "Nodes may deliver concurrent writes in different orders, and lost messages are never resent."
            }
            Promise::DeliveryOrder => {
                "Each node delivers messages as they arrive, so their orders can differ."
            }
            Promise::ConsistentSnapshot => {
                "Without FIFO channels, a transfer and a marker can overtake each other."
            }
            Promise::NoRetraction => {
                "The query “unsold” isn’t monotonic, and the node answers before every shop has closed."
            }
            _ => return None,
        })
    }

    fn calls(&self) -> Vec<CallKind> {
        let mut calls = vec![CallKind::Read, CallKind::Write];
        calls.extend((self.apply == Apply::Overwrite).then_some(CallKind::Delete));
        calls
    }

    fn has_registers(&self) -> bool {
        self.apply == Apply::Overwrite
    }
}

/// Whether nodes that have delivered the same writes are in the same state. A transfer changes only two nodes.
fn same_writes_give_same_state(settings: &Settings) -> bool {
    match settings.apply {
        Apply::Max | Apply::Set => true,
        Apply::Overwrite | Apply::Append => settings.delivery == Order::Total,
        Apply::Transfer => false,
    }
}

fn tolerance(fault: Fault, settings: &Settings) -> Tolerance {
    let then = match fault {
        Fault::Cut | Fault::OneWayCut | Fault::Loss if settings.retransmit => {
            "Ordered delivery waits at the node that missed a message, until its sender gets it through."
        }
        Fault::Crash | Fault::UnsyncedCrash if settings.retransmit => {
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
        Fault::Retry if settings.apply == Apply::Transfer => {
            "A node recognises a transfer that it has already made. But if the client retries at another node, that node sends its own tickets too, so the transfer takes effect twice."
        }
        Fault::Retry => "A retried write may be broadcast twice, but is applied only once.",
        Fault::Wipe => "A wiped node restarts its clocks and sequence numbers from zero.",
        Fault::Lie => "Nodes trust every message.",
    };
    let survives = if matches!(fault, Fault::Wipe | Fault::Lie) { Survives::None } else { Survives::Any };
    Tolerance { fault, survives, then }
}
