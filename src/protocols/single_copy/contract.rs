//! The guarantees of a single node.

use super::Settings;
use crate::prelude::*;

impl Guarantees for Settings {
    fn contract(&self, nodes: u16) -> Contract {
        let mut promises = vec![
            Promise::Linearizable,
            Promise::ReadYourWrites,
            Promise::MonotonicReads,
            Promise::NoLostWrites,
        ];
        if nodes == 1 {
            // With more nodes there are no replicas to converge, because the other nodes store nothing.
            promises.push(Promise::Converges);
        }
        Contract {
            consistency: Consistency::Linearizable,
            durability: "An acknowledged write is on only one disk. If that disk is lost, so is the write.",
            reads: Needs::Primary(0),
            writes: Needs::Primary(0),
            promises,
            tolerances: Fault::ALL.map(tolerance).to_vec(),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        (promise == Promise::Converges)
            .then_some("Only one node stores each key, so there are no replicas to converge.")
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Cas, CallKind::Add, CallKind::Delete]
    }
}

pub(crate) fn tolerance(fault: Fault) -> Tolerance {
    let (survives, then) = match fault {
        Fault::Cut => (Survives::Any, "A request fails if it can’t reach the one node that stores its key."),
        Fault::OneWayCut => {
            (Survives::Any, "A client gets no response, even though its write may have been applied.")
        }
        Fault::Loss => (
            Survives::Any,
            "If a request or its response is lost, the client can’t tell whether the operation was applied.",
        ),
        Fault::Duplication => (Survives::Any, "A request that arrives twice is executed once."),
        Fault::Reordering => (Survives::Any, "Operations take effect in the order they arrive."),
        Fault::Crash => (Survives::Any, "A key is unavailable while the one node that stores it is down."),
        Fault::UnsyncedCrash => (
            Survives::Any,
            "A write is acknowledged only once it’s on disk, so no acknowledged write is lost.",
        ),
        Fault::Wipe => (Survives::None, "All the data is lost, because it was on only one disk."),
        Fault::Pause => (Survives::Any, "A key is unavailable while the one node that stores it is paused."),
        Fault::Slow => (Survives::Any, "Every request for the slow node’s keys waits for that node."),
        Fault::ClockSkew | Fault::ClockDrift => (Survives::Any, "The protocol doesn’t use clocks."),
        Fault::Lie => (Survives::None, "There is no other replica to check a response against."),
        Fault::Retry => (Survives::Any, "A retry gets the original response. It isn’t executed again."),
    };
    Tolerance { fault, survives, then }
}
