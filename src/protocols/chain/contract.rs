//! The guarantees of chain replication.

use super::{ReadAt, Repair, Settings};
use crate::prelude::*;
use crate::supervision;

impl Guarantees for Settings {
    fn contract(&self, nodes: u16) -> Contract {
        let is_fixed = self.repair == Repair::Off;
        let is_linearizable = self.confirms_reads() || is_fixed && self.reads != ReadAt::Any || nodes == 1;
        let writes =
            if self.repair == Repair::Automatic { supervision::needs(nodes, 1) } else { Needs::Any(nodes) };
        let mut promises = vec![Promise::NoLostWrites, Promise::Converges];
        if is_linearizable {
            promises.splice(0..0, [Promise::Linearizable, Promise::ReadYourWrites, Promise::MonotonicReads]);
        }
        Contract {
            consistency: if is_linearizable { Consistency::Linearizable } else { Consistency::Eventual },
            durability: if is_fixed {
                "An acknowledged write is on the disk of every replica."
            } else {
                "An acknowledged write is on the disk of every replica that is in the chain, which can shrink to one."
            },
            reads: match self.reads {
                ReadAt::Any if is_fixed && nodes > 1 => Needs::Any(1),
                _ if is_fixed => Needs::Roles("the tail"),
                _ => writes,
            },
            writes,
            promises,
            tolerances: Fault::ALL.map(|fault| tolerance(fault, self)).to_vec(),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        (promise != Promise::ReadAtomic).then_some(match self.reads {
            ReadAt::Any => "Every node serves reads, so one can return a write that the nodes after it don’t have yet.",
            _ => "The tail serves reads without confirming that it is still in the chain, so a removed tail can return stale data.",
        })
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Cas, CallKind::Add, CallKind::Delete]
    }
}

fn tolerance(fault: Fault, settings: &Settings) -> Tolerance {
    let is_automatic = settings.repair == Repair::Automatic;
    let then = match fault {
        Fault::Cut | Fault::OneWayCut if is_automatic => {
            "The controller takes out a node that it can’t hear. Requests wait if it has no majority, if the cut is only \
             between two neighbours, or if a member can’t hear the controller."
        }
        Fault::Crash if is_automatic => {
            "The controller takes the node out of the chain, and adds it at the tail after its restart."
        }
        Fault::Pause | Fault::Slow if is_automatic && settings.confirms_reads() => {
            "The node may be taken out although it has not failed. It can’t complete a read or a write after the chain has moved on."
        }
        Fault::Pause | Fault::Slow if is_automatic => {
            "The node may be taken out although it has not failed. It can’t complete a newer write, but it may serve stale reads."
        }
        Fault::Cut | Fault::OneWayCut | Fault::Crash | Fault::Pause | Fault::Slow
            if settings.repair == Repair::Manual =>
        {
            "Requests that pass through the node wait until it is back, or until you remove it."
        }
        Fault::ClockSkew | Fault::ClockDrift if is_automatic => {
            "Clocks trigger retries and suspicions, but they don’t affect safety."
        }
        Fault::Cut | Fault::OneWayCut | Fault::Crash | Fault::Pause | Fault::Slow => {
            "Writes wait until they can pass through the whole chain. Reads need only the tail."
        }
        Fault::Loss => "A node resends a write until the tail has acknowledged it.",
        Fault::Duplication | Fault::Retry => "A repeated write is applied only once.",
        Fault::Reordering => "A write that arrives early waits for those before it.",
        Fault::UnsyncedCrash => "A node passes a write on only once it is on disk.",
        Fault::ClockSkew | Fault::ClockDrift => "Clocks only trigger retries.",
        Fault::Wipe => "A wiped node doesn’t fetch the data from its neighbours.",
        Fault::Lie => "Nodes trust every message.",
    };
    let survives = if matches!(fault, Fault::Wipe | Fault::Lie) { Survives::None } else { Survives::Any };
    Tolerance { fault, survives, then }
}
