//! The guarantees of the leaderless store with given settings.

use netsplit_sim::regions::Regions;

use super::levels::{Level, by_region, majority};
use super::{ReadRepair, Rules, Scope, Settings, Versions, ring};
use crate::describe::tolerance as of;
use crate::guarantees::AtLevels;
use crate::prelude::*;

impl Guarantees for Settings {
    const AT_LEVELS: Option<AtLevels<Self>> = Some(|settings, nodes, read, write| {
        let (n, rules) = (settings.fitted(nodes).rules.n, &mut settings.rules);
        if let Some(r) = read.of(n) {
            (rules.r, rules.reads) = (r, Scope::Any);
        }
        if let Some(w) = write.of(n) {
            (rules.w, rules.writes) = (w, Scope::Any);
        }
        Ok(())
    });

    fn contract(&self, nodes: u16) -> Contract {
        let Self { rules, regions } = self.fitted(nodes);
        let overlap = Overlap::of(&rules, &regions, nodes);
        let mut promises = Vec::new();
        let keeps_deletes = rules.tombstone_lifetime().is_none();
        if keeps_deletes && overlap.everywhere > 0 {
            promises.extend([Promise::ReadYourWrites, Promise::NoLostWrites]);
            promises.extend(has_monotonic_reads(&rules).then_some(Promise::MonotonicReads));
        } else if keeps_deletes && overlap.at_a_site > 0 {
            promises.push(Promise::ReadLocalWrites);
        }
        if rules.anti_entropy && rules.n == nodes {
            promises.push(Promise::Converges);
        }
        let (reads, writes) = needs(&rules, &overlap, nodes);
        Contract {
            // Without anti-entropy, copies of a key that nobody reads may differ forever.
            consistency: if rules.anti_entropy { Consistency::Eventual } else { Consistency::None },
            durability: match (rules.accepts(), rules.is_sloppy(), rules.write_level()) {
                (true, ..) => "An acknowledged write is on the disk of at least one node.",
                (_, true, _) => {
                    "An acknowledged write is on the disks of W nodes, some of which may be fallback nodes."
                }
                (.., Level::Any(_)) => "An acknowledged write is on the disks of W replicas.",
                (.., Level::LocalQuorum) => {
                    "An acknowledged write is on the disks of a majority of the replicas at the coordinator’s site. If that \
                 site is lost before the write reaches another, so is the write."
                }
                (.., Level::EachQuorum) => {
                    "An acknowledged write is on the disks of a majority of the replicas at every site."
                }
            },
            reads,
            writes,
            promises,
            tolerances: tolerances(&rules, &overlap),
            overwrites: rules.versions == Versions::Timestamps,
            by_hand: Vec::new(),
        }
    }

    fn why_not_guaranteed(&self, nodes: u16, promise: Promise) -> Option<&'static str> {
        let Self { rules, regions } = self.fitted(nodes);
        let overlap = Overlap::of(&rules, &regions, nodes);
        Some(match promise {
            Promise::ReadAtomic => return None,
            Promise::Converges if !rules.anti_entropy => {
                "Anti-entropy is off, so a replica that missed a write can stay stale indefinitely."
            }
            Promise::Converges => {
                "Each key is on only N of the nodes, so the nodes don’t all hold the same data."
            }
            _ if rules.tombstone_lifetime().is_some() && overlap.promised() > 0 => {
                "Tombstones expire, so a replica that missed a delete can bring the value back."
            }
            Promise::NoLostWrites => {
                "Read and write quorums don’t have to overlap, so an acknowledged write may be on too few replicas."
            }
            _ if rules.accepts() => {
                "The coordinator accepts requests without a quorum, so a read can miss the latest write."
            }
            _ if rules.is_sloppy() => {
                "With a sloppy quorum, a write can be stored on fallback nodes that a later read doesn’t contact."
            }
            _ if overlap.everywhere == 0 => match (rules.read_level(), rules.write_level()) {
                (Level::Any(_), Level::Any(_)) => {
                    "R + W is not greater than N, so a read can miss the latest write."
                }
                (Level::LocalQuorum, Level::LocalQuorum) => {
                    "LOCAL_QUORUM waits for only one site, so a read at another site can miss the latest write."
                }
                _ => {
                    "At these consistency levels the quorums don’t always overlap, so a read can miss the latest write."
                }
            },
            _ if has_monotonic_reads(&rules) => {
                "Writes are ordered by their coordinators’ clocks, so an earlier write can win over a later one."
            }
            Promise::Linearizable if rules.versions == Versions::Vectors => {
                "Overlapping quorums aren’t enough, because a read can return siblings, or a value that a later read misses."
            }
            _ => {
                "Overlapping quorums aren’t enough. While a write is on only some replicas, one read can return it and a later read \
             can miss it."
            }
        })
    }

    fn calls(&self) -> Vec<CallKind> {
        vec![CallKind::Read, CallKind::Write, CallKind::Delete]
    }
}

/// Whether every read leaves its result on as many replicas as an acknowledged write is on, so that later reads find it too.
fn has_monotonic_reads(rules: &Rules) -> bool {
    let covers_write = match (rules.read_level(), rules.write_level()) {
        (Level::Any(r), Level::Any(w)) => r >= w,
        (read, write) => read == write,
    };
    rules.repair == ReadRepair::Blocking && rules.versions == Versions::Timestamps && covers_write
}

/// The minimum number of replicas that a read quorum and a write quorum share, over all keys. The overlap is
/// zero if the coordinator accepts too few replies, or if quorums are sloppy.
struct Overlap {
    /// The overlap with any two coordinators.
    everywhere: u16,
    /// The overlap if both coordinators are at the same site.
    at_a_site: u16,
    /// How many replicas any one site can lose and still have a majority.
    spare: u16,
    /// The fewest replicas that a coordinator can forward a write to. With LOCAL_QUORUM, only those at its own site count.
    coordinators: u16,
}

impl Overlap {
    fn of(rules: &Rules, regions: &Regions, nodes: u16) -> Self {
        let levels = [rules.read_level(), rules.write_level()];
        let mut overlap =
            Self { everywhere: u16::MAX, at_a_site: u16::MAX, spare: u16::MAX, coordinators: rules.n };
        if let [Level::Any(r), Level::Any(w)] = levels {
            let found = (r + w).saturating_sub(rules.n);
            overlap = Self { everywhere: found, at_a_site: found, spare: 0, ..overlap };
        } else {
            // If every node stores every key, all keys have the same replicas, so one ring position is
            // enough.
            let starts = if rules.n == nodes { 1 } else { nodes };
            for start in 0..starts {
                let counts = by_region(regions, ring::list(start, rules.n, nodes, regions));
                let spare = counts.iter().map(|(_, count)| count - majority(*count)).min();
                overlap.spare = overlap.spare.min(spare.unwrap_or(0));
                if rules.write_level() == Level::LocalQuorum {
                    overlap.coordinators =
                        counts.iter().map(|(_, count)| *count).fold(overlap.coordinators, u16::min);
                }
                let found =
                    (0..counts.len()).map(|here| min_overlap(rules, &counts, here)).min().unwrap_or(0);
                overlap.at_a_site = overlap.at_a_site.min(found);
                let is_apart = levels == [Level::LocalQuorum; 2] && counts.len() > 1;
                overlap.everywhere = overlap.everywhere.min(if is_apart { 0 } else { found });
            }
        }
        if rules.accepts() || rules.is_sloppy() {
            (overlap.everywhere, overlap.at_a_site) = (0, 0);
        }
        overlap
    }

    /// The overlap that the contract's guarantees rely on.
    fn promised(&self) -> u16 {
        if self.everywhere > 0 { self.everywhere } else { self.at_a_site }
    }
}

/// The minimum overlap of a read quorum and a write quorum, if both coordinators are in the region of
/// `counts[here]`.
fn min_overlap(rules: &Rules, counts: &[(u16, u16)], here: usize) -> u16 {
    let quorum = |level, place: usize, count: u16| match level {
        Level::LocalQuorum if place != here => 0,
        _ => majority(count),
    };
    let places = || counts.iter().enumerate().map(|(place, (_, count))| (place, *count));
    let total = |level| match level {
        Level::Any(count) => count,
        level => places().map(|(place, count)| quorum(level, place, count)).sum(),
    };
    let both = |(place, count)| {
        (quorum(rules.read_level(), place, count) + quorum(rules.write_level(), place, count))
            .saturating_sub(count)
    };
    match (rules.read_level(), rules.write_level()) {
        (Level::Any(_), _) | (_, Level::Any(_)) => {
            (total(rules.read_level()) + total(rules.write_level())).saturating_sub(rules.n)
        }
        _ => places().map(both).sum(),
    }
}

/// How many nodes must be reachable for a read and for a write to succeed, whichever nodes and key they are.
fn needs(rules: &Rules, overlap: &Overlap, nodes: u16) -> (Needs, Needs) {
    let outside = nodes - rules.n;
    let vectors = rules.versions == Versions::Vectors;
    let of_list = |count: u16| outside + count;
    // Fallback nodes are tried one after another, so the timeout limits how many can be tried.
    let tries =
        u16::try_from((rules.timeout.0 / rules.silence.0.max(1)).saturating_sub(1)).unwrap_or(u16::MAX);
    let of_any = |level| match (rules.accepts(), rules.is_sloppy(), level) {
        (true, ..) => 1,
        (false, true, Level::Any(count)) => count.max(nodes.saturating_sub(tries)),
        (false, false, Level::Any(count)) => of_list(count),
        (false, ..) => nodes - overlap.spare,
    };
    // Only a node in the preference list can create a dot.
    let writes = if vectors {
        of_any(rules.write_level()).max(nodes + 1 - overlap.coordinators)
    } else {
        of_any(rules.write_level())
    };
    (Needs::Any(of_any(rules.read_level())), Needs::Any(writes))
}

fn tolerances(rules: &Rules, overlap: &Overlap) -> Vec<Tolerance> {
    let stamped = rules.versions == Versions::Timestamps;
    let promised = overlap.promised();
    // Only the guarantee that reads see acknowledged writes depends on clocks. The replicas converge in any
    // case.
    let by_clock = if stamped && promised > 0 { Survives::None } else { Survives::Any };
    let waits = by_clock == Survives::None && rules.uncertainty.0 > 0;
    let only_at_a_site = overlap.everywhere == 0 && overlap.at_a_site > 0;
    let wipe = match promised {
        0 => Survives::Any,
        1 => Survives::None,
        overlap => Survives::Nodes(overlap - 1),
    };
    let by_vectors = "Version vectors order the writes. Clocks are used only for timeouts.";
    vec![
        of(
            Fault::Cut,
            Survives::Any,
            "A node that can reach enough replicas keeps serving requests. The others refuse or accept them, depending \
             on the setting. If they accept, or if quorums are sloppy, reads can miss acknowledged writes.",
        ),
        of(
            Fault::OneWayCut,
            Survives::Any,
            "A one-way link is as bad as no link, because every request needs a response.",
        ),
        of(
            Fault::Loss,
            Survives::Any,
            "A lost message has the same effect as a replica that doesn’t respond.",
        ),
        of(Fault::Duplication, Survives::Any, "Each replica counts once, and each write is applied once."),
        of(Fault::Reordering, Survives::Any, "Versions can be merged in any order."),
        of(
            Fault::Crash,
            Survives::Any,
            "A replica acknowledges a write only once it is on disk. If a coordinator crashes during an operation, the \
             client can’t know the outcome.",
        ),
        of(Fault::UnsyncedCrash, Survives::Any, "A replica acknowledges a write only once it is on disk."),
        of(
            Fault::Wipe,
            wipe,
            "Every read must reach a replica that acknowledged the write and wasn’t wiped, so at most R + W - N - 1 \
             replicas can be wiped. Read repair and anti-entropy restore the data, but perhaps not before the next \
             read.",
        ),
        of(Fault::Pause, Survives::Any, "A paused replica doesn’t respond. It catches up afterwards."),
        of(Fault::Slow, Survives::Any, "Requests wait only for the fastest replicas."),
        of(
            Fault::ClockSkew,
            if waits { Survives::Within(rules.uncertainty) } else { by_clock },
            if waits {
                "With commit wait, a later write gets a higher timestamp, as long as no clock is wrong by more than ε."
            } else if stamped {
                "A write whose coordinator’s clock is behind can lose to older writes, even though it was acknowledged."
            } else {
                by_vectors
            },
        ),
        of(
            Fault::ClockDrift,
            by_clock,
            if stamped {
                "As clocks drift apart, a write whose coordinator has a slow clock can lose to older writes."
            } else {
                by_vectors
            },
        ),
        of(
            Fault::Lie,
            Survives::None,
            "Nodes trust every message, so a single Byzantine node can corrupt the data.",
        ),
        of(
            Fault::Retry,
            if only_at_a_site { Survives::None } else { by_clock },
            if only_at_a_site {
                "A client that retries at another site can miss what it wrote at the first."
            } else if stamped {
                "A write retried at another node gets a second timestamp, and a delayed attempt may overwrite newer writes."
            } else {
                "A retried write can reappear as a sibling of newer values, but nothing is lost."
            },
        ),
    ]
}
