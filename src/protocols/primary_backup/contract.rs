//! The guarantees of primary-backup replication with given settings, and the faults that they survive.

use netsplit_sim::protocol::ByHand;

use super::{Command, ReadAt, Settings};
use crate::guarantees::AtLevels;
use crate::parts::detector::Rule;
use crate::prelude::*;
use crate::supervision;

/// How failover affects acknowledged writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Failover {
    /// No node takes over automatically, so no write is lost unless an operator promotes a backup.
    Manual,
    /// Like `Manual`, but replication is asynchronous, so an acknowledged write may be only on the primary.
    ManualAsync,
    /// Every new primary has seen every acknowledged write.
    Safe,
    /// A new primary may be missing acknowledged writes.
    Lossy,
    /// There may be several primaries.
    SplitBrain,
}

/// The argument for `Safe`: a write is acknowledged when `acks` + 1 nodes have it, and a new primary adopts
/// the most up-to-date log of a majority. If these two sets always overlap, the new primary has every
/// acknowledged write. So `acks` has to be at least the number of nodes that a majority leaves out.
fn failover(settings: &Settings, nodes: u16) -> Failover {
    let left_out = usize::from(nodes.saturating_sub(1) / 2);
    match (settings.is_automatic(), settings.has_epochs()) {
        _ if nodes == 1 => Failover::Manual,
        _ if settings.is_supervised() && promotes_safely(settings, nodes) => Failover::Safe,
        _ if settings.is_supervised() => Failover::Lossy,
        (false, _) if settings.required_acks() == 0 => Failover::ManualAsync,
        (false, _) => Failover::Manual,
        (true, false) => Failover::SplitBrain,
        (true, true) if settings.required_acks() >= left_out => Failover::Safe,
        (true, true) => Failover::Lossy,
    }
}

impl Guarantees for Settings {
    const AT_LEVELS: Option<AtLevels<Self>> = Some(super::levels::at_levels);

    fn contract(&self, nodes: u16) -> Contract {
        if self.is_supervised() && nodes > 1 {
            return supervised(self, nodes);
        }
        let failover = failover(self, nodes);
        let current = match (failover, self.reads) {
            (_, _) if nodes == 1 => true,
            (Failover::Manual, ReadAt::Primary | ReadAt::Unconfirmed) | (Failover::Safe, ReadAt::Primary) => {
                true
            }
            _ => false,
        };
        let durable = matches!(failover, Failover::Manual | Failover::Safe);
        // A detector that often suspects healthy nodes can replace every primary before its backups catch up.
        let oversensitive =
            self.is_automatic() && matches!(self.detector_rule(), Rule::Phi(phi) if phi < 3.0);
        let mut promises = if oversensitive || keeps_two_primaries(self, nodes) {
            Vec::new()
        } else {
            vec![Promise::Converges]
        };
        if durable {
            promises.insert(0, Promise::NoLostWrites);
        }
        if current {
            promises.splice(0..0, [Promise::Linearizable, Promise::ReadYourWrites, Promise::MonotonicReads]);
        } else {
            promises.splice(0..0, session_guarantees(self, nodes).iter().copied());
        }
        let (reads, writes) = needs(self, failover, nodes);
        Contract {
            consistency: if current { Consistency::Linearizable } else { Consistency::Eventual },
            durability: durability(failover, self.required_acks() + 1 >= usize::from(nodes)),
            reads,
            writes,
            promises,
            tolerances: Fault::ALL.map(|fault| tolerance(fault, failover)).to_vec(),
            overwrites: false,
            by_hand: by_hand(self, self.required_acks(), nodes),
        }
    }

    fn why_not_guaranteed(&self, nodes: u16, promise: Promise) -> Option<&'static str> {
        Some(match (promise, failover(self, nodes)) {
            (Promise::ReadAtomic, _) => return None,
            (Promise::Converges, _) if keeps_two_primaries(self, nodes) => {
                "A replaced primary keeps its own data until you demote it."
            }
            (Promise::Converges, _) => {
                "The phi threshold is so low that healthy primaries can be replaced before the backups catch up."
            }
            (Promise::Linearizable, _) if self.reads == ReadAt::Session => {
                "A session token covers only the writes that its client has made or read, so a read can miss another client’s write."
            }
            (Promise::MonotonicReads, Failover::Safe) if self.reads == ReadAt::Session => {
                "A backup can show a write that isn’t committed yet, and a failover can then discard that write."
            }
            // The primary applies a write only once it is acknowledged, which is after a backup has applied it.
            _ if promise != Promise::NoLostWrites
                && self.reads == ReadAt::Any
                && self.required_acks() > 0 =>
            {
                "Backups serve reads, and a backup can show a write before the other replicas do, or after them."
            }
            _ if promise != Promise::NoLostWrites && self.reads == ReadAt::Any => {
                "Backups serve reads, and a backup may not have the latest write yet."
            }
            _ if promise != Promise::NoLostWrites
                && self.reads == ReadAt::Uncommitted
                && self.required_acks() > 0 =>
            {
                "The primary shows a write before it is acknowledged, and doesn’t confirm that it is still the primary. So a read \
                 can be stale, or return a write that a later read doesn’t see."
            }
            (_, Failover::SplitBrain) => {
                "Without epochs there can be two primaries (split brain), and each misses the other’s writes."
            }
            (Promise::Linearizable, Failover::ManualAsync | Failover::Lossy)
                if !self.confirms_reads(self.reads) =>
            {
                "A replaced primary can keep serving reads, and a new one can be missing acknowledged writes. Both then return \
                 stale data."
            }
            (_, Failover::ManualAsync | Failover::Lossy) if self.required_acks() == 0 => {
                "Replication is asynchronous, so an acknowledged write is lost if the primary is replaced before a backup has it."
            }
            (_, Failover::Lossy) if self.in_sync => {
                "An unclean election can promote a backup that is out of sync, and so is missing acknowledged writes."
            }
            (_, Failover::Lossy) => {
                "Too few backups acknowledge each write, so a failover can promote one that is missing acknowledged writes."
            }
            _ => {
                "The primary serves reads without confirming that it is still the primary, so a replaced one can return stale data."
            }
        })
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Cas, CallKind::Add, CallKind::Delete]
    }
}

/// The guarantees that a session token adds. They hold as long as the log keeps the entries that a client has seen. A safe
/// failover keeps acknowledged writes, but it may discard an uncommitted one that a client has read at a backup.
fn session_guarantees(settings: &Settings, nodes: u16) -> &'static [Promise] {
    match (settings.reads, failover(settings, nodes)) {
        (ReadAt::Session, Failover::Manual | Failover::ManualAsync) => {
            &[Promise::ReadYourWrites, Promise::MonotonicReads]
        }
        (ReadAt::Session, Failover::Safe) => &[Promise::ReadYourWrites],
        _ => &[],
    }
}

/// Whether every backup that the controller may promote has every acknowledged write.
fn promotes_safely(settings: &Settings, nodes: u16) -> bool {
    if settings.in_sync {
        !(settings.unclean_election && settings.fails_over())
    } else {
        settings.required_acks() + 1 >= usize::from(nodes)
    }
}

/// The contract with a controller. A read is current only with an in-sync set, because only then does the primary confirm it.
fn supervised(settings: &Settings, nodes: u16) -> Contract {
    let durable = promotes_safely(settings, nodes);
    let current = durable && settings.confirms_reads(settings.reads);
    let all = [
        (Promise::Linearizable, current),
        (
            Promise::ReadYourWrites,
            current || session_guarantees(settings, nodes).contains(&Promise::ReadYourWrites),
        ),
        (Promise::MonotonicReads, current),
        (Promise::NoLostWrites, durable),
        (Promise::Converges, !keeps_two_primaries(settings, nodes)),
    ];
    let least = if settings.in_sync { settings.min_in_sync } else { settings.required_acks() as u16 + 1 };
    let writes = match supervision::needs(nodes, least) {
        Needs::Any(any) if !settings.fails_over() => Needs::Primary(any - 1),
        _ if !settings.fails_over() => Needs::Roles("the primary, and a majority of the controller"),
        needs => needs,
    };
    let tolerance = |fault| {
        let usual = tolerance(fault, if settings.fails_over() { Failover::Safe } else { Failover::Manual });
        let then = match fault {
            Fault::Duplication if settings.in_sync && settings.min_in_sync > 1 => {
                let then = "A late duplicate of a refused write can take effect once the in-sync set has grown again.";
                return Tolerance { fault, survives: Survives::None, then };
            }
            Fault::OneWayCut => {
                "A node that the controller hears counts as healthy, even if it can’t hear the controller. Requests may then wait \
                 until the link heals."
            }
            Fault::Cut if settings.in_sync => {
                "Writes wait until the controller has taken the unreachable backups out of the in-sync set. That needs a \
                 majority of the controller, and so does a promotion."
            }
            Fault::Cut => {
                "If the controller has a majority, it replaces a primary that it can’t hear. The old primary keeps serving \
                 until it learns of the new one."
            }
            Fault::Wipe => {
                "The controller doesn’t know that a node has lost its data, so that node can become or stay the primary."
            }
            _ => usual.then,
        };
        Tolerance { then, ..usual }
    };
    let by_hand = by_hand(settings, 0, nodes).into_iter().map(|mut by_hand| {
        // The controller grants a promotion by the same rule as in a failover.
        if by_hand.command == Command::Promote as u8 {
            by_hand
                .ends
                .retain(|promise| *promise == Promise::Converges && settings.demotion_delay().is_none());
        }
        by_hand
    });
    Contract {
        consistency: if current { Consistency::Linearizable } else { Consistency::Eventual },
        durability: match (settings.in_sync, durable) {
            (true, true) => {
                "An acknowledged write is on the disk of every replica in the in-sync set, and only those are promoted."
            }
            (true, false) => {
                "An acknowledged write is on the disk of every replica in the in-sync set, but an unclean election can lose it."
            }
            (false, _) => durability(Failover::Lossy, durable),
        },
        reads: if settings.reads == ReadAt::Any { Needs::Any(1) } else { writes },
        writes,
        promises: all.into_iter().filter_map(|(promise, holds)| holds.then_some(promise)).collect(),
        tolerances: Fault::ALL.map(tolerance).to_vec(),
        overwrites: false,
        by_hand: by_hand.filter(|by_hand| !by_hand.ends.is_empty()).collect(),
    }
}

/// Whether a primary can be replaced automatically, and then stay primary beside the new one.
fn keeps_two_primaries(settings: &Settings, nodes: u16) -> bool {
    // Even with manual failover, the controller replaces a primary whose node is removed.
    nodes > 1
        && (settings.fails_over() || settings.is_supervised())
        && settings.has_epochs()
        && settings.demotion_delay().is_none()
}

/// The guarantees that each operator's command puts at risk. A promotion is safe if there is a vote and reads
/// are confirmed. A forced promotion has no vote, and the operator can't tell a crashed primary from a
/// partitioned one.
fn by_hand(settings: &Settings, acks: usize, nodes: u16) -> Vec<ByHand> {
    let current = [Promise::Linearizable, Promise::ReadYourWrites, Promise::MonotonicReads];
    // Two primaries may depose each other. With manual failover no node then takes over, so the replicas
    // don't converge. Without epochs, neither of them has to give way.
    let convergence = (!settings.is_automatic() || !settings.has_epochs()).then_some(Promise::Converges);
    let ends = |command: Command, then, loses: bool| {
        let lost = loses.then_some(Promise::NoLostWrites);
        ByHand {
            command: command as u8,
            ends: current.into_iter().chain(lost).chain(convergence).collect(),
            then,
        }
    };
    let not_all = acks + 1 < usize::from(nodes);
    let by_vote = settings.has_epochs() && acks >= usize::from(nodes.saturating_sub(1) / 2);
    let promoted = "A backup was promoted manually. The old primary may not know that and keep serving requests, or both may step down.";
    let forced = "A node was promoted by force. It may be missing acknowledged writes, and the old primary may keep serving requests.";
    let promote = (!settings.is_automatic()).then(|| ends(Command::Promote, promoted, not_all && !by_vote));
    let force = ends(Command::Force, forced, not_all);
    // A demoted node never becomes a candidate, so even automatic failover may find no new primary.
    let then = "A node was demoted. If no other node takes over, the backups can’t catch up.";
    let demote = ByHand { command: Command::Demote as u8, ends: vec![Promise::Converges], then };
    if nodes == 1 { Vec::new() } else { promote.into_iter().chain([demote, force]).collect() }
}

fn durability(failover: Failover, on_all: bool) -> &'static str {
    match failover {
        _ if on_all => "An acknowledged write is on the disk of the primary and every backup.",
        Failover::ManualAsync => {
            "An acknowledged write is on the primary's disk. The backups get it a little later. It is lost if the primary is \
             replaced, or loses its disk, before that."
        }
        Failover::Manual => {
            "An acknowledged write is on disk at the primary and at each backup that acknowledged it. The write is lost if you make any other backup primary by force."
        }
        Failover::Safe => "An acknowledged write is on enough disks that every new primary has it.",
        Failover::Lossy => {
            "An acknowledged write can be lost if the primary fails before enough backups have it, because the next \
             primary may be missing it."
        }
        Failover::SplitBrain => {
            "An acknowledged write may be lost if there are two primaries, or if the primary fails before the next one has the write."
        }
    }
}

fn needs(settings: &Settings, failover: Failover, nodes: u16) -> (Needs, Needs) {
    let quorum = settings.required_acks() as u16 + 1;
    let majority = nodes / 2 + 1;
    let (reads, writes) = match failover {
        Failover::Manual | Failover::ManualAsync => (Needs::Primary(0), Needs::Primary(quorum - 1)),
        // A new primary serves no reads until it has committed its log, so reads need the write quorum too.
        Failover::Safe | Failover::Lossy => {
            (Needs::Any(majority.max(quorum)), Needs::Any(majority.max(quorum)))
        }
        Failover::SplitBrain => (Needs::Any(quorum), Needs::Any(quorum)),
    };
    match settings.reads {
        ReadAt::Any => (Needs::Any(1), writes),
        // A forwarded read may have to wait for a commit.
        ReadAt::Session => (writes, writes),
        ReadAt::Primary | ReadAt::Unconfirmed | ReadAt::Uncommitted => (reads, writes),
    }
}

fn tolerance(fault: Fault, failover: Failover) -> Tolerance {
    let manual = matches!(failover, Failover::Manual | Failover::ManualAsync);
    let (survives, then) = match fault {
        Fault::Cut if manual => (
            Survives::Any,
            "Clients that can't reach the primary can't write. Writes also wait while the primary reaches too few backups.",
        ),
        Fault::Cut if failover == Failover::SplitBrain => (
            Survives::Any,
            "Each side of a partition gets its own primary. When the partition heals, the lower-numbered node wins, \
             and the other primary’s writes are lost.",
        ),
        Fault::Cut => (
            Survives::Any,
            "The majority side keeps its primary or elects a new one. The minority side can’t write, and its primary \
             is demoted after it learns of the new one. In a partial partition, every client may have to wait.",
        ),
        Fault::OneWayCut => (
            Survives::Any,
            "A one-way link is as bad as no link, because every entry has to be acknowledged.",
        ),
        Fault::Loss => (Survives::Any, "Lost entries are resent, so writes take longer."),
        Fault::Duplication => (Survives::Any, "An entry that arrives twice is applied once."),
        Fault::Reordering => (Survives::Any, "An entry that arrives early waits for those before it."),
        Fault::Crash if manual => (
            Survives::Any,
            "A backup catches up after it restarts. While the primary is down, clients can’t write unless you promote a backup. \
             A restarted primary serves no reads until enough backups have its whole log.",
        ),
        Fault::Crash => (
            Survives::Any,
            "A backup catches up after its restart. If the primary is down, another node takes over.",
        ),
        Fault::UnsyncedCrash => (
            Survives::Any,
            "A write is acknowledged only once it is on disk, so no acknowledged write is lost this way.",
        ),
        Fault::Wipe => wiped(failover),
        Fault::Pause if manual => {
            (Survives::Any, "A pause is like a crash, but the node keeps what it had in memory.")
        }
        Fault::Pause => {
            (Survives::Any, "A paused primary is replaced, and may not know it when it wakes up.")
        }
        Fault::Slow if manual => (Survives::Any, "Writes wait for a slow primary."),
        Fault::Slow => (Survives::Any, "A slow node may be suspected although it has not failed."),
        Fault::ClockSkew => (Survives::Any, "Writes are not ordered by clocks."),
        Fault::ClockDrift => (
            Survives::Any,
            "A node with a fast clock suspects others too early, but that doesn’t affect safety.",
        ),
        Fault::Lie => {
            (Survives::None, "Nodes trust every message, so a single Byzantine node can corrupt the data.")
        }
        Fault::Retry => (Survives::Any, "A retry gets the original response. It isn’t executed again."),
    };
    Tolerance { fault, survives, then }
}

fn wiped(failover: Failover) -> (Survives, &'static str) {
    match failover {
        Failover::Manual | Failover::ManualAsync => (
            Survives::None,
            "A wiped backup resyncs from the primary. But if the primary is wiped, the backups discard their data too.",
        ),
        Failover::Safe => (
            Survives::None,
            "A wiped backup resyncs from the primary. Until then it can still vote, even though it has lost the writes \
             that it acknowledged.",
        ),
        Failover::Lossy | Failover::SplitBrain => {
            (Survives::Any, "The replicas converge again, but writes may be lost.")
        }
    }
}
