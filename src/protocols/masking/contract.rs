//! The guarantees of masking quorums.

use super::Settings;
use super::client::Rule;
use crate::prelude::*;

impl Guarantees for Settings {
    fn contract(&self, nodes: u16) -> Contract {
        let rule = Rule::new(*self, nodes);
        Contract {
            consistency: Consistency::Linearizable,
            durability: "An acknowledged write is on the disk of every honest node in a quorum.",
            reads: Needs::Any(rule.quorum),
            writes: Needs::Any(rule.quorum),
            promises: vec![
                Promise::NoLostWrites,
                Promise::Linearizable,
                Promise::ReadYourWrites,
                Promise::MonotonicReads,
            ],
            tolerances: Fault::ALL.map(|fault| tolerance(fault, rule)).to_vec(),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Delete]
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        (promise == Promise::Converges)
            .then_some("A write needs only a quorum, and nothing repairs the other nodes in the background.")
    }
}

fn tolerance(fault: Fault, rule: Rule) -> Tolerance {
    let up_to = |nodes| if nodes == 0 { Survives::None } else { Survives::Nodes(nodes) };
    let (survives, then) = match fault {
        Fault::Cut => (Survives::Any, "Clients that can reach a quorum are served. The others time out."),
        Fault::OneWayCut => {
            (Survives::Any, "A one-way link is as bad as no link, because every request needs a response.")
        }
        Fault::Loss => (Survives::Any, "A client that gets too few responses has to retry."),
        Fault::Duplication => (Survives::Any, "Each node has one vote, however often it responds."),
        Fault::Reordering => {
            (Survives::Any, "The newest version wins, whatever order the messages arrive in.")
        }
        Fault::Crash | Fault::UnsyncedCrash => (
            Survives::Any,
            "A node acknowledges a write only once it is on disk. Clients need a quorum of the remaining nodes.",
        ),
        Fault::Wipe => (
            up_to(rule.spare()),
            "A wiped node returns stale data, just as a Byzantine node might. That is safe only if quorums overlap in \
             more nodes than they need to.",
        ),
        Fault::Pause | Fault::Slow => (Survives::Any, "Requests wait only for the fastest quorum."),
        Fault::ClockSkew | Fault::ClockDrift => (Survives::Any, "The protocol doesn’t use clocks."),
        Fault::Lie if rule.max_byzantine == 0 => {
            (Survives::None, "Tolerating one Byzantine node takes 5 nodes, or 4 if values are signed.")
        }
        Fault::Lie => (
            Survives::Nodes(rule.max_byzantine),
            "The honest nodes outvote the Byzantine ones. Each additional Byzantine node takes 4 more nodes, or 3 if values are signed.",
        ),
        Fault::Retry => (Survives::Any, "A retried write keeps its version."),
    };
    Tolerance { fault, survives, then }
}
