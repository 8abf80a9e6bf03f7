//! The guarantees of gossip with given settings.

use super::{Data, Settings};
use crate::describe::tolerance as of;
use crate::prelude::*;

impl Guarantees for Settings {
    fn contract(&self, _nodes: u16) -> Contract {
        let (data, rumors) = (self.data, self.spreads_rumors());
        let mut promises = Vec::new();
        // With rumours, replicas of a counter can miss each other's additions, and may even agree on a total that
        // is too low.
        if !rumors || data != Data::Counter {
            promises.push(Promise::NoLostWrites);
        }
        if !rumors {
            promises.push(Promise::Converges);
        }
        Contract {
            consistency: if rumors { Consistency::None } else { Consistency::Eventual },
            durability: "An acknowledged write is on the disk of the replica that accepted it. The others get it by \
                     gossip, later.",
            reads: Needs::Any(1),
            writes: Needs::Any(1),
            promises,
            tolerances: tolerances(data, rumors),
            overwrites: data == Data::Lww,
            by_hand: Vec::new(),
        }
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        Some(match promise {
            Promise::ReadAtomic => return None,
            Promise::Converges | Promise::NoLostWrites => {
                "Rumour mongering stops spreading an update after a while, so some replicas may never get it."
            }
            _ => {
                "Each replica responds without contacting the others, so a read can miss a write that hasn’t reached it yet."
            }
        })
    }

    fn calls(&self) -> Vec<CallKind> {
        self.data.calls()
    }
}

fn tolerances(data: Data, rumors: bool) -> Vec<Tolerance> {
    let (clocks, clocks_then) = match data {
        Data::Lww => (
            Survives::None,
            "A write at a node whose clock is behind can lose to an older write that the node hadn’t received yet.",
        ),
        _ => (Survives::Any, "Writes aren’t ordered by clocks."),
    };
    let (retry, retry_then) = match data {
        Data::Lww => (
            Survives::None,
            "Each attempt gets its own timestamp, and a delayed attempt may overwrite newer writes.",
        ),
        Data::Mv => (
            Survives::Any,
            "Two attempts count as one sibling. A late attempt may reappear beside newer writes, but never replaces them.",
        ),
        Data::Counter => (
            Survives::None,
            "An increment that is retried at another node is counted twice, because that node can’t recognise it as a retry.",
        ),
        Data::Set => (
            Survives::None,
            "A retry can insert an element again after it was removed, and a retried removal can be refused although the \
             first try took effect.",
        ),
    };
    let lost = if rumors {
        "A node that misses a rumour may never get that update."
    } else {
        "A later exchange makes up for lost messages."
    };
    vec![
        of(
            Fault::Cut,
            Survives::Any,
            "Every replica keeps serving reads and writes, but updates can’t cross the partition.",
        ),
        of(
            Fault::OneWayCut,
            Survives::Any,
            "Most exchanges need both directions, so a one-way link is nearly as bad as no link.",
        ),
        of(Fault::Loss, Survives::Any, lost),
        of(
            Fault::Duplication,
            Survives::Any,
            "Merging is idempotent, and a node executes each request only once.",
        ),
        of(Fault::Reordering, Survives::Any, "Updates can be merged in any order."),
        of(
            Fault::Crash,
            Survives::Any,
            if rumors {
                "Acknowledged writes are on disk, but the node stops spreading them after a restart."
            } else {
                "Acknowledged writes are on disk, and spread after the restart."
            },
        ),
        of(Fault::UnsyncedCrash, Survives::Any, "A write is on disk before it is acknowledged or gossiped."),
        of(
            Fault::Wipe,
            Survives::None,
            "Writes that the node had acknowledged but not yet gossiped are lost. It recovers the rest from its peers.",
        ),
        of(Fault::Pause, Survives::Any, "The node catches up afterwards."),
        of(Fault::Slow, Survives::Any, "Updates spread more slowly to and from the node."),
        of(Fault::ClockSkew, clocks, clocks_then),
        of(Fault::ClockDrift, clocks, clocks_then),
        of(
            Fault::Lie,
            Survives::None,
            "Nodes trust every message, so a single Byzantine node can corrupt the data.",
        ),
        of(Fault::Retry, retry, retry_then),
    ]
}
