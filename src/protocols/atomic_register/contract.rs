//! The guarantees of the atomic register.

use super::{Settings, WriteBack};
use crate::describe::tolerance as of;
use crate::prelude::*;

impl Guarantees for Settings {
    fn contract(&self, nodes: u16) -> Contract {
        let majority = nodes / 2 + 1;
        let writes_back = self.write_back == WriteBack::On;
        // Without write-back, even an acknowledged write can be lost. A failed write that a read has already
        // returned may have a higher tag, and reappear.
        let promises = if writes_back {
            vec![
                Promise::NoLostWrites,
                Promise::Linearizable,
                Promise::ReadYourWrites,
                Promise::MonotonicReads,
            ]
        } else {
            Vec::new()
        };
        Contract {
            consistency: if writes_back { Consistency::Linearizable } else { Consistency::None },
            durability: "An acknowledged write is on the disks of a majority of the replicas.",
            reads: Needs::Any(majority),
            writes: Needs::Any(majority),
            promises,
            tolerances: tolerances(nodes, majority),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Delete]
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        Some(match promise {
            Promise::ReadAtomic => return None,
            Promise::Converges => {
                "A write needs only a majority, and nothing repairs the other replicas in the background."
            }
            Promise::Linearizable | Promise::MonotonicReads => {
                "Read write-back is off, so one read can return a new value and a later read the old one."
            }
            _ => {
                "Read write-back is off, so an incomplete write can reappear later and replace an acknowledged one."
            }
        })
    }
}

fn tolerances(nodes: u16, majority: u16) -> Vec<Tolerance> {
    // Two majorities may share a single node if the number of nodes is odd, but share at least two if it is even.
    let spare = (2 * majority).saturating_sub(nodes + 1);
    let wipe = if spare == 0 { Survives::None } else { Survives::Nodes(spare) };
    vec![
        of(
            Fault::Cut,
            Survives::Any,
            "A node that can reach a majority keeps serving requests. The others refuse them.",
        ),
        of(
            Fault::OneWayCut,
            Survives::Any,
            "A one-way link is as bad as no link, because every request needs a response.",
        ),
        of(Fault::Loss, Survives::Any, "Lost messages are resent until a majority has responded."),
        of(Fault::Duplication, Survives::Any, "Each replica counts once, however often it responds."),
        of(Fault::Reordering, Survives::Any, "The greatest tag wins, whatever order the messages arrive in."),
        of(
            Fault::Crash,
            Survives::Any,
            "A replica acknowledges a write only once it is on disk. A minority can be down.",
        ),
        of(Fault::UnsyncedCrash, Survives::Any, "A replica acknowledges a write only once it is on disk."),
        of(
            Fault::Wipe,
            wipe,
            "Every read needs a node that has the write and was not wiped. With an even number of nodes, any two majorities share at least two nodes. With an odd number, they may share only one.",
        ),
        of(Fault::Pause, Survives::Any, "A paused replica doesn’t respond, but a majority is enough."),
        of(Fault::Slow, Survives::Any, "Requests wait only for the fastest majority."),
        of(Fault::ClockSkew, Survives::Any, "Writes aren’t ordered by clocks."),
        of(Fault::ClockDrift, Survives::Any, "Clocks are used only for retransmissions and timeouts."),
        of(Fault::Lie, Survives::None, "A single Byzantine node can return a value that no client wrote."),
        of(
            Fault::Retry,
            Survives::None,
            "A write retried at another node gets a second tag, and may overwrite a newer write.",
        ),
    ]
}
