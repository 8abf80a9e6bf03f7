//! The settings of the leaderless store.

use netsplit_sim::protocol::{Configuration, Parameter};
use netsplit_sim::regions::Regions;

use super::Flaw;
use super::levels::Level;
use crate::prelude::*;

/// The longest and default lifetime of a tombstone: ten days, as in Cassandra. No run lasts that long.
const TEN_DAYS: Span = Span::from_s(864_000);

settings! {
    /// The settings that a user chooses. Replicas and contracts use them only after [`Settings::fitted`].
    pub struct Rules {
        /// How many replicas a read waits for, up to N. With a larger R, reads are slower but less likely to be stale.
        r: u16 = replicas("Read quorum (R)", 1, 2).called("R"),
        /// How many replicas a write waits for. If R + W is greater than N, every read quorum overlaps every write quorum.
        w: u16 = replicas("Write quorum (W)", 1, 2).called("W"),
        /// How long the coordinator waits for R or W replicas.
        timeout: Span = time("Coordinator timeout", ms(1)..=seconds(60), ms(500)),
        /// What the coordinator does when too few replicas respond. Refusing keeps read and write quorums overlapping, if
        /// R + W > N. Accepting keeps the store available.
        short: MissedQuorum = choice("Missed quorum", MissedQuorum::Refuse),
        /// After a read, stale replicas get the newest version. Blocking repair, as in Cassandra, delays the response until the
        /// read’s quorum has that version, so successive majority reads never go backwards.
        repair: ReadRepair = choice("Read repair", ReadRepair::On),
        /// How many replicas each key has. The nodes form a ring, and a key is stored on the first N nodes clockwise from its
        /// hash.
        n: u16 = replicas("Replication factor (N)", 1, 64).called("N"),
        /// The coordinator contacts all N replicas, or only the nearest R or W. If one of those doesn’t respond, it contacts
        /// the others too, and later requests avoid that replica until it responds again.
        ask: Contacted = choice("Replicas contacted", Contacted::All),
        /// How long the coordinator waits for a replica before it tries other nodes.
        silence: Span = time("Replica timeout", ms(1)..=seconds(60), ms(100)),
        /// If a replica doesn’t respond, the next node on the ring acts as a fallback, and delivers the writes to it later
        /// (hinted handoff).
        sloppy: Sloppy = choice("Sloppy quorum", Sloppy::Off),
        /// Replicas compare Merkle trees in the background, and exchange the keys that differ.
        anti_entropy: bool = switch("Anti-entropy", false),
        /// How often each node compares its Merkle trees with another node’s.
        interval: Span = time("Anti-entropy interval", ms(1)..=seconds(60), ms(500)),
        /// With timestamps the last write wins. With version vectors, concurrent writes are all kept, as siblings.
        versions: Versions = choice("Versioning", Versions::Timestamps),
        /// A read waits for any R replicas, for a majority at the coordinator’s site (LOCAL_QUORUM), or for a majority at
        /// every site (EACH_QUORUM).
        reads: Scope = choice("Read consistency level", Scope::Any),
        /// A write waits for any W replicas, for a majority at the coordinator’s site (LOCAL_QUORUM), or for a majority at
        /// every site (EACH_QUORUM).
        writes: Scope = choice("Write consistency level", Scope::Any),
        /// How long replicas keep the tombstone that marks a key as deleted, like Cassandra’s gc_grace_seconds. After that, a
        /// replica that missed the delete can bring the value back. The default is 10 days.
        tombstone: Span = time("Tombstone lifetime", Span::ZERO..=TEN_DAYS, TEN_DAYS),
        /// Commit wait, as in Spanner: a write’s timestamp is the clock plus ε, and the coordinator responds only once the
        /// clock minus ε has passed it. 0 turns it off. Version vectors don’t use it.
        uncertainty: Span = time("Clock uncertainty (ε)", Span::ZERO..=seconds(10), Span::ZERO),
        /// If a replica hasn’t stored a write within the coordinator timeout, the coordinator keeps a hint and delivers it
        /// later, as in Cassandra. The hint doesn’t count towards W.
        hints: bool = switch("Coordinator hints", false),
        ..Flaw
    }
}

choices! {
    pub enum MissedQuorum {
        Refuse = "refuse" | "refuse (require a quorum)",
        Accept = "accept" | "accept (stay available)",
    }
}

choices! {
    pub enum ReadRepair {
        On = "on" | "on",
        Off = "off" | "off",
        Blocking = "blocking" | "blocking",
    }
}

choices! {
    pub enum Contacted {
        All = "all" | "all N",
        Minimum = "minimum" | "only R or W",
        MinimumForReads = "minimum-for-reads" | "only R, but all N for writes",
    }
}

choices! {
    pub enum Sloppy {
        Off = "off" | "off (strict)",
        On = "on" | "on",
    }
}

choices! {
    pub enum Versions {
        /// Last write wins: the highest timestamp is kept.
        Timestamps = "timestamps" | "timestamps",
        /// A write supersedes the values that its client had seen. The other values remain as siblings.
        Vectors = "vectors" | "version vectors",
    }
}

choices! {
    /// Where the replicas of a quorum have to be.
    pub enum Scope {
        Any = "any" | "any replicas",
        LocalQuorum = "local-quorum" | "LOCAL_QUORUM",
        EachQuorum = "each-quorum" | "EACH_QUORUM",
    }
}

impl Rules {
    pub(super) fn read_level(&self) -> Level {
        self.reads.level(self.r)
    }

    pub(super) fn write_level(&self) -> Level {
        self.writes.level(self.w)
    }

    /// The replicas that a request waits for. Its client's level overrides the cluster's.
    pub(super) fn level(&self, request: Request) -> Level {
        let usual =
            if matches!(request.call, Call::Read { .. }) { self.read_level() } else { self.write_level() };
        request.level.of(self.n).map_or(usual, Level::Any)
    }

    /// Whether an operation that times out without a quorum succeeds anyway.
    pub(super) fn accepts(&self) -> bool {
        self.short == MissedQuorum::Accept
    }

    /// Whether a read first contacts only as many replicas as its quorum needs.
    pub(super) fn reads_minimum(&self) -> bool {
        self.ask != Contacted::All
    }

    pub(super) fn writes_minimum(&self) -> bool {
        self.ask == Contacted::Minimum
    }

    pub(super) fn is_sloppy(&self) -> bool {
        self.sloppy == Sloppy::On
    }

    /// `None` if anti-entropy is off.
    pub(super) fn comparison_interval(&self) -> Option<Span> {
        self.anti_entropy.then_some(self.interval)
    }

    /// `None` if tombstones can't expire during a run.
    pub(super) fn tombstone_lifetime(&self) -> Option<Span> {
        (self.tombstone < TEN_DAYS).then_some(self.tombstone)
    }
}

impl Scope {
    fn level(self, count: u16) -> Level {
        match self {
            Self::Any => Level::Any(count),
            Self::LocalQuorum => Level::LocalQuorum,
            Self::EachQuorum => Level::EachQuorum,
        }
    }
}

/// The rules, and the regions of the nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    pub rules: Rules,
    pub regions: Regions,
}

impl Settings {
    /// The rules and regions that apply in a group of this size. N is at most the number of nodes, and R and W are at most N.
    /// A sloppy quorum needs a fallback node, and commit wait needs timestamps.
    pub fn fitted(&self, nodes: u16) -> Self {
        let (mut rules, regions) = (self.rules, self.regions.covering(nodes));
        rules.n = regions.replicas().unwrap_or(rules.n.min(nodes)).max(1);
        (rules.r, rules.w) = (rules.r.clamp(1, rules.n), rules.w.clamp(1, rules.n));
        if rules.n >= nodes {
            rules.sloppy = Sloppy::Off;
        }
        if rules.versions == Versions::Vectors {
            rules.uncertainty = Span::ZERO;
        }
        Self { rules, regions }
    }
}

impl protocol::Settings for Settings {
    fn parameters() -> Vec<Parameter> {
        Rules::parameters()
    }

    fn read(configuration: &Configuration) -> Self {
        Self { rules: Rules::read(configuration), regions: configuration.regions.clone() }
    }

    fn values(&self) -> Vec<u64> {
        self.rules.values()
    }
}
