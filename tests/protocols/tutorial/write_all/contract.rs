//! The guarantees of write-all replication, and the faults that they survive.

use netsplit_protocols::prelude::*;

impl Guarantees for super::Settings {
    fn contract(&self, nodes: u16) -> Contract {
        use Promise::{Linearizable, MonotonicReads, NoLostWrites, ReadYourWrites};
        let tolerance = |fault| {
            let (survives, then) = match fault {
                Fault::Wipe | Fault::Lie => (Survives::None, "Clients trust whatever the primary says."),
                _ => (Survives::Any, "A write waits until every node has flushed it, and is applied once."),
            };
            Tolerance { fault, survives, then }
        };
        Contract {
            consistency: Consistency::Linearizable,
            durability: "An acknowledged write is on the disk of every node.",
            reads: Needs::Primary(0),
            writes: Needs::Primary(nodes - 1),
            promises: vec![Linearizable, ReadYourWrites, MonotonicReads, NoLostWrites],
            tolerances: Fault::ALL.map(tolerance).to_vec(),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Delete]
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        (promise == Promise::Converges).then_some("A restarted primary doesn't resend unfinished writes.")
    }
}
