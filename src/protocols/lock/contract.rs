//! The guarantees of the lock protocol.

use super::Settings;
use crate::prelude::*;

impl Guarantees for Settings {
    fn contract(&self, _nodes: u16) -> Contract {
        Contract {
            consistency: Consistency::Linearizable,
            durability: "An acknowledged write is only on the storage node’s disk.",
            reads: Needs::Roles("the storage node"),
            writes: Needs::Roles("the lock service and the storage node"),
            promises: vec![
                Promise::Fencing,
                Promise::MutualExclusion,
                Promise::Linearizable,
                Promise::ReadYourWrites,
                Promise::MonotonicReads,
                Promise::NoLostWrites,
            ],
            tolerances: Fault::ALL.map(tolerance).to_vec(),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        (promise == Promise::Converges)
            .then_some("Only the first node stores data, so there are no replicas to converge.")
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Add, CallKind::Delete]
    }
}

fn tolerance(fault: Fault) -> Tolerance {
    let then = match fault {
        Fault::Cut | Fault::OneWayCut => {
            "A worker can write only if it reaches the lock service and storage."
        }
        Fault::Loss => "If a grant or a release is lost, the next worker waits until the lease expires.",
        Fault::Pause | Fault::Slow | Fault::Reordering | Fault::ClockDrift => {
            "A write can arrive after its lease has expired. Storage rejects it if it has seen a higher token. An addition fails if its read takes longer than the lease."
        }
        Fault::Crash | Fault::UnsyncedCrash => "The lock service and storage keep their last tokens on disk.",
        Fault::Duplication | Fault::Retry => {
            "A repeated write or addition is applied only once, and a worker uses each grant only once."
        }
        Fault::ClockSkew => "Leases don’t depend on the time of day.",
        Fault::Wipe => {
            "A wiped lock service reuses tokens, and workers refuse the ones that they have already had. Wiped storage accepts old tokens."
        }
        Fault::Lie => "Nodes trust every message.",
    };
    let survives = if matches!(fault, Fault::Wipe | Fault::Lie) { Survives::None } else { Survives::Any };
    Tolerance { fault, survives, then }
}
