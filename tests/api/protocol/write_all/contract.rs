//! The guarantees of write-all replication, and the faults that they survive.

use netsplit_sim::history::CallKind;
use netsplit_sim::protocol::{Consistency, Contract, Fault, Needs, Promise, Survives, Tolerance};

pub(crate) fn contract(_parameters: &[u64], nodes: u16) -> Contract {
    Contract {
        consistency: Consistency::Linearizable,
        durability: "An acknowledged write is on the disk of every node.",
        reads: Needs::Primary(0),
        writes: Needs::Primary(nodes - 1),
        promises: vec![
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

pub(crate) fn why_not_guaranteed(_parameters: &[u64], _nodes: u16, promise: Promise) -> Option<&'static str> {
    (promise == Promise::Converges).then_some("After a crash, the primary doesn't resend unfinished writes.")
}

pub(crate) fn calls(_parameters: &[u64]) -> Vec<CallKind> {
    vec![CallKind::Read, CallKind::Write, CallKind::Delete]
}

fn tolerance(fault: Fault) -> Tolerance {
    let (survives, then) = match fault {
        Fault::Cut | Fault::OneWayCut | Fault::Crash | Fault::Pause | Fault::Slow => {
            (Survives::Any, "Writes wait until the primary reaches every backup.")
        }
        Fault::Loss => (Survives::Any, "The primary resends a write until every backup confirms it."),
        Fault::Duplication | Fault::Retry => (Survives::Any, "A repeated write is applied only once."),
        Fault::Reordering => (Survives::Any, "A backup keeps the newest version."),
        Fault::UnsyncedCrash => (Survives::Any, "A node syncs its disk before it confirms a write."),
        Fault::ClockSkew | Fault::ClockDrift => (Survives::Any, "Clocks only trigger retransmissions."),
        Fault::Wipe => (Survives::None, "A wiped primary doesn't fetch its data from the backups."),
        Fault::Lie => (Survives::None, "Clients trust the primary's responses."),
    };
    Tolerance { fault, survives, then }
}
