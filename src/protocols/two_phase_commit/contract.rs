//! The guarantees of two-phase commit.

use super::{Asked, Settings};
use crate::describe::tolerance;
use crate::prelude::*;

impl Guarantees for Settings {
    fn contract(&self, nodes: u16) -> Contract {
        let asks_everyone = self.asked == Asked::Everyone;
        Contract {
            consistency: Consistency::Linearizable,
            durability: "An acknowledged write is only on the disk of the node that owns the key. If that disk is lost, so is the write.",
            // Every node is needed, because each stores keys that no other node has.
            reads: Needs::Any(nodes),
            writes: Needs::Any(nodes),
            promises: vec![
                Promise::Linearizable,
                Promise::ReadYourWrites,
                Promise::MonotonicReads,
                Promise::NoLostWrites,
                Promise::ReadAtomic,
            ],
            tolerances: Fault::ALL.map(|fault| fault_tolerance(fault, asks_everyone)).to_vec(),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        (promise == Promise::Converges)
            .then_some("Each key is on only one node, so there are no replicas to converge.")
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Cas, CallKind::Add, CallKind::Delete]
    }
}

fn fault_tolerance(fault: Fault, asks_everyone: bool) -> Tolerance {
    let (survives, then) = match fault {
        Fault::Cut if asks_everyone => (
            Survives::Any,
            "A participant that voted yes and can’t reach the coordinator keeps its keys locked until the partition \
             heals, unless another participant that it can reach knows the decision or hasn’t voted yes.",
        ),
        Fault::Cut => (
            Survives::Any,
            "A participant that voted yes and can’t reach the coordinator keeps its keys locked until the partition heals.",
        ),
        Fault::OneWayCut => {
            (Survives::Any, "A one-way link is as bad as no link, because every request needs a response.")
        }
        Fault::Loss => (
            Survives::Any,
            "A lost vote aborts the transaction. If the decision is lost, the participant asks for it again.",
        ),
        Fault::Duplication => (Survives::Any, "Each vote counts once, and each transaction starts once."),
        Fault::Reordering => (Survives::Any, "A message that arrives after the decision can’t change it."),
        Fault::Crash if asks_everyone => (
            Survives::Any,
            "If the coordinator is down, participants that voted yes keep their keys locked until it restarts, unless \
             another participant knows the decision or hasn’t voted yes.",
        ),
        Fault::Crash => (
            Survives::Any,
            "If the coordinator is down, participants that voted yes keep their keys locked until it restarts and recovers from its log.",
        ),
        Fault::UnsyncedCrash => {
            (Survives::Any, "Every yes vote and every commit decision is on disk before it is sent.")
        }
        Fault::Wipe => (
            Survives::None,
            "A wiped participant forgets its yes vote, and a wiped coordinator reports committed transactions as aborted.",
        ),
        Fault::Pause => (
            Survives::Any,
            "A paused node keeps its keys locked, and the other nodes may have to wait for it.",
        ),
        Fault::Slow => (Survives::Any, "A transaction waits for the slowest vote."),
        Fault::ClockSkew => (Survives::Any, "Writes aren’t ordered by clocks."),
        Fault::ClockDrift => (Survives::Any, "Clocks are used only for retransmissions and timeouts."),
        Fault::Lie => (Survives::None, "There is no other replica to check a response against."),
        Fault::Retry => (Survives::Any, "A retry gets the original response. It isn’t executed again."),
    };
    tolerance(fault, survives, then)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_contract_mentions_other_participants_only_with_cooperative_termination() {
        let mentions = |asked| {
            let tolerances = Settings { asked, ..Settings::defaults(3) }.contract(3).tolerances;
            tolerances.iter().filter(|one| one.then.contains("knows the decision")).count()
        };
        assert_eq!([Asked::Everyone, Asked::Coordinator].map(mentions), [2, 0]);
    }
}
