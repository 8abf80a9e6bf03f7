//! The guarantees of Raft with given settings.

use super::{ReadMode, Settings};
use crate::describe::tolerance as of;
use crate::guarantees::AtLevels;
use crate::prelude::*;

impl Guarantees for Settings {
    const AT_LEVELS: Option<AtLevels<Self>> = Some(|settings, _nodes, read, write| {
        if matches!(write, Level::One | Level::All) {
            return Err("Raft acknowledges every write once a majority has stored it.");
        }
        if read == Level::All {
            return Err("Raft serves a read from one replica, or confirms it with a majority.");
        }
        settings.reads = settings.read_mode(read);
        Ok(())
    });

    fn contract(&self, nodes: u16) -> Contract {
        let members = self.first_members(nodes);
        let majority = members / 2 + 1;
        // A lease relies on leader stickiness: no node may be elected while its voters still hear the leader.
        let lease = self.reads == ReadMode::Lease && self.keep_leader;
        let anywhere = self.reads == ReadMode::Any;
        let stale = anywhere || (self.reads == ReadMode::Lease && !lease);
        // Any group of this size plus the spare nodes contains a majority of the members.
        let spare = nodes - members;
        let mut promises = Vec::new();
        if !stale {
            promises.extend([Promise::Linearizable, Promise::ReadYourWrites, Promise::MonotonicReads]);
        }
        promises.extend([Promise::NoLostWrites, Promise::Converges]);
        Contract {
            consistency: if stale { Consistency::Eventual } else { Consistency::Linearizable },
            durability: "An acknowledged write is on the disks of a majority of the replicas.",
            reads: if anywhere { Needs::Any(1) } else { Needs::Any(majority + spare) },
            writes: Needs::Any(majority + spare),
            promises,
            tolerances: tolerances(lease, self),
            overwrites: false,
            by_hand: Vec::new(),
        }
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Cas, CallKind::Add, CallKind::Delete]
    }

    fn why_not_guaranteed(&self, _nodes: u16, promise: Promise) -> Option<&'static str> {
        Some(match promise {
            Promise::ReadAtomic => return None,
            _ if self.reads == ReadMode::Any => {
                "Any replica can serve reads, and a follower may not have applied the latest write yet."
            }
            _ => {
                "Leader stickiness is off, so a new leader can be elected while the old one still serves reads on its lease."
            }
        })
    }
}

fn tolerances(lease: bool, settings: &Settings) -> Vec<Tolerance> {
    let checks = settings.check_quorum;
    vec![
        of(
            Fault::Cut,
            Survives::Any,
            if checks {
                "To become leader, a node must reach a majority whose logs are no newer than its own. If no node can, all clients wait."
            } else {
                "To become leader, a node must reach a majority whose logs are no newer than its own and that has lost \
                 contact with the old leader. If no node can, all clients wait."
            },
        ),
        of(
            Fault::OneWayCut,
            Survives::Any,
            if checks {
                "A leader needs two-way links to a majority. If it gets no responses from a majority, it steps down, even \
                 if its heartbeats still arrive."
            } else {
                "A leader needs two-way links to a majority. If its heartbeats arrive but the responses don’t, it stays \
                 leader and can’t commit anything."
            },
        ),
        of(Fault::Loss, Survives::Any, "The next heartbeat or election makes up for lost messages."),
        of(
            Fault::Duplication,
            Survives::Any,
            "An entry that arrives twice is added once, and a vote counts once.",
        ),
        of(
            Fault::Reordering,
            Survives::Any,
            "Each message names the preceding log entry, so a replica rejects entries that arrive too early.",
        ),
        of(
            Fault::Crash,
            Survives::Any,
            "A majority elects another leader. A node that restarts reads its disk and catches up.",
        ),
        of(
            Fault::UnsyncedCrash,
            Survives::Any,
            "A node writes its term, vote and entries to disk before it sends any message that depends on them.",
        ),
        of(
            Fault::Wipe,
            Survives::None,
            "A wiped node has forgotten its vote and the entries that it acknowledged. Remove it from the cluster and add a new node.",
        ),
        of(
            Fault::Pause,
            Survives::Any,
            "A pause is like a crash. When an old leader wakes up, it learns that its term is over.",
        ),
        of(
            Fault::Slow,
            Survives::Any,
            "A slow follower delays nothing as long as a majority is fast. A slow leader delays every client.",
        ),
        of(Fault::ClockSkew, Survives::Any, "Raft only measures durations, so clock offsets don’t matter."),
        if lease {
            of(
                Fault::ClockDrift,
                Survives::None,
                "A leader with a slow clock trusts its lease for too long, and can serve stale reads after another leader is elected.",
            )
        } else {
            of(
                Fault::ClockDrift,
                Survives::Any,
                "Timeouts become longer or shorter. Elections may take longer, but that doesn’t affect safety.",
            )
        },
        of(
            Fault::Lie,
            Survives::None,
            "Nodes trust every message, so a single Byzantine node can violate every guarantee.",
        ),
        of(Fault::Retry, Survives::Any, "A retry gets the original response. It isn’t executed again."),
    ]
}
