//! The guarantees of Paxos.

use super::Settings;
use crate::prelude::*;

impl Guarantees for Settings {
    fn contract(&self, nodes: u16) -> Contract {
        let proposers = self.separate_proposers(nodes);
        // A request needs a proposer and a majority of the acceptors.
        let spare_acceptors = (nodes - proposers - 1) / 2;
        let spare = if proposers == 0 { spare_acceptors } else { spare_acceptors.min(proposers - 1) };
        Contract {
            consistency: Consistency::Linearizable,
            durability: "A chosen value is on the disks of a majority of the acceptors.",
            reads: Needs::Any(nodes - spare),
            writes: Needs::Any(nodes - spare),
            promises: vec![
                Promise::Agreement,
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

    /// A compare-and-set is refused unless it expects an empty key.
    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Cas]
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        (promise == Promise::Converges).then_some(
            "A node that hasn’t been told the chosen value learns it only when a client asks that node.",
        )
    }
}

fn tolerance(fault: Fault) -> Tolerance {
    let then = match fault {
        Fault::Cut | Fault::OneWayCut | Fault::Pause | Fault::Slow => {
            "A proposer succeeds only if a majority of the acceptors responds in time."
        }
        Fault::Loss => "The proposer tries again with a higher number.",
        Fault::Duplication => "Each acceptor counts once, however often it responds.",
        Fault::Reordering => "An acceptor rejects a late proposal if it has promised a higher number.",
        Fault::Crash | Fault::UnsyncedCrash => {
            "An acceptor responds only once its promise, or the number and value of its accepted proposal, is on disk."
        }
        Fault::ClockSkew | Fault::ClockDrift => "Clocks only trigger retries.",
        Fault::Retry => "A retried write proposes the same value again.",
        Fault::Wipe => {
            "A wiped acceptor forgets its promises and accepted proposals, so a second value can be chosen."
        }
        Fault::Lie => "Proposers and acceptors trust every message.",
    };
    let survives = if matches!(fault, Fault::Wipe | Fault::Lie) { Survives::None } else { Survives::Any };
    Tolerance { fault, survives, then }
}
