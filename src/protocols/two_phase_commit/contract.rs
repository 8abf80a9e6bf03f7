//! What two-phase commit promises.

use netsplit_sim::history::CallKind;
use netsplit_sim::protocol::{Consistency, Contract, Fault, Needs, Promise, Survives, Tolerance};

use super::about::Settings;
use crate::describe::tolerance;

pub fn contract(parameters: &[u64], nodes: u16) -> Contract {
    let asks_everyone = Settings::new(parameters).asks_all;
    Contract {
        consistency: Consistency::Linearizable,
        durability: "An acknowledged write is on one disk: that of the node that has the key. If that disk is lost, so \
                     is the write.",
        // Each has keys that no other has.
        reads: Needs::Any(nodes),
        writes: Needs::Any(nodes),
        promises: vec![
            Promise::Linearizable,
            Promise::ReadYourWrites,
            Promise::MonotonicReads,
            Promise::NoLostWrites,
            Promise::ReadAtomic,
        ],
        tolerances: Fault::ALL.map(|fault| survived(fault, asks_everyone)).to_vec(),
        overwrites: false,
        by_hand: Vec::new(),
    }
}

pub fn calls(_parameters: &[u64]) -> Vec<CallKind> {
    vec![CallKind::Read, CallKind::Write, CallKind::Cas, CallKind::Add]
}

fn survived(fault: Fault, asks_everyone: bool) -> Tolerance {
    let (survives, then) = match fault {
        Fault::Cut if asks_everyone => (
            Survives::Any,
            "A node that voted yes and can’t reach the coordinator holds its keys until the link is back, unless \
             another participant that it can reach knows the decision.",
        ),
        Fault::Cut => (
            Survives::Any,
            "A node that said yes and can’t reach the coordinator holds its keys until the link is back.",
        ),
        Fault::OneWayCut => {
            (Survives::Any, "Like a cut: a question and its answer both have to get through.")
        }
        Fault::Loss => (
            Survives::Any,
            "Without every vote nothing is written. A verdict that is lost is asked for again.",
        ),
        Fault::Duplication => (Survives::Any, "A vote counts once, and a transaction is begun once."),
        Fault::Reordering => (Survives::Any, "A question that comes after the verdict gets the verdict."),
        Fault::Crash if asks_everyone => (
            Survives::Any,
            "If the coordinator is down, nodes that voted yes hold their keys until it is back, unless another \
             participant knows the decision.",
        ),
        Fault::Crash => (
            Survives::Any,
            "If the coordinator is down, nodes that said yes hold their keys until it is back and has read its log.",
        ),
        Fault::UnsyncedCrash => (Survives::Any, "Every yes and every commit is on disk before it’s told."),
        Fault::Wipe => (
            Survives::None,
            "A promise that is gone is broken, and without its log the coordinator takes back what it committed.",
        ),
        Fault::Pause => {
            (Survives::Any, "A paused node holds its keys, and the others may have to wait for it.")
        }
        Fault::Slow => (Survives::Any, "Everybody waits for the slowest vote."),
        Fault::ClockSkew => (Survives::Any, "Nothing is ordered by clocks."),
        Fault::ClockDrift => (Survives::Any, "Clocks only decide when to ask again and when to give up."),
        Fault::Lie => (Survives::None, "There is no other copy to compare with."),
        Fault::Retry => (Survives::Any, "A repeated request is answered, but not carried out again."),
    };
    tolerance(fault, survives, then)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_participants_are_a_way_out_only_if_they_are_asked() {
        let ways_out = |asked| {
            let tolerances = contract(&[1, 1, asked], 3).tolerances;
            tolerances.iter().filter(|one| one.then.contains("knows the decision")).count()
        };
        assert_eq!([0, 1].map(ways_out), [2, 0]);
    }
}
