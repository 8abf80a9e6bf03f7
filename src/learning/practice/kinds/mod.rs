//! The kinds of questions, and their variants. A generator draws cases until it has one that is worth asking.

mod availability;
mod consistency_models;
mod delivery;
mod downtime;
mod lost_writes;
mod merge;
mod monotonic_reads;
mod moving_keys;
mod partition;
mod paxos_value;
mod quorum_overlap;
mod quorum_read;
mod raft_commit;
mod raft_election;
mod siblings;
mod stale_read;
mod surviving_shards;
mod timestamps;
mod total_order;
mod write_latency;

use crate::draws::Draws;
use crate::question::Question;
use crate::texts;

pub struct Kind {
    /// Its name in addresses and stored scores.
    pub id: &'static str,
    pub title: &'static str,
    /// The name of the glossary term that explains its rule.
    pub term: &'static str,
    pub(crate) variants: &'static [Variant],
}

/// The questions of a kind that need the same knowledge.
pub(crate) struct Variant {
    /// It is unique among all kinds, and seeds the draws of a chapter's quiz.
    pub(crate) id: &'static str,
    /// The chapters that teach it. There are none if it needs more than the scenes explain.
    chapters: &'static [u32],
    /// The id of the scene that teaches it, or that comes closest.
    pub(crate) scene: &'static str,
    generate: fn(&mut Draws, Cases) -> Question,
}

/// The cases that a generator may ask. It ignores this if all of its cases are diagnostic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cases {
    /// Includes the edge cases, such as a read that is fresh after all.
    All,
    /// Only those in which the usual misconceptions give a wrong answer. `tests/misconceptions.rs` lists them.
    Diagnostic,
}

impl Cases {
    fn allow(self, is_diagnostic: bool) -> bool {
        is_diagnostic || self == Self::All
    }
}

/// A question with its place in the course.
pub struct Asked {
    pub kind: &'static Kind,
    /// The id of the scene that teaches it.
    pub scene: &'static str,
    pub question: Question,
}

/// In the order of the chapters.
#[rustfmt::skip]
pub static KINDS: [Kind; 12] = [
    Kind { id: "availability", title: texts::AVAILABILITY, term: "availability", variants: &[
        Variant { id: "any-machine", chapters: &[1], scene: "year", generate: downtime::needing_any },
        Variant { id: "every-machine", chapters: &[1], scene: "nights", generate: downtime::needing_all },
        Variant { id: "surviving-shards", chapters: &[1], scene: "lightning", generate: surviving_shards::generate },
        Variant { id: "sites", chapters: &[], scene: "shaky", generate: availability::generate },
    ] },
    Kind { id: "stale-read", title: texts::STALE_READ, term: "stale read", variants: &[
        Variant { id: "seats-left", chapters: &[1], scene: "news", generate: stale_read::generate },
        Variant { id: "news-in-flight", chapters: &[2], scene: "space-time", generate: stale_read::generate },
        Variant { id: "monotonic-reads", chapters: &[2], scene: "monotonic-reads", generate: monotonic_reads::generate },
    ] },
    Kind { id: "partition", title: texts::PARTITION, term: "CAP theorem", variants: &[
        Variant { id: "cut-cables", chapters: &[1], scene: "doors", generate: partition::around_hub },
        Variant { id: "majority-side", chapters: &[2], scene: "cap", generate: partition::with_majority },
    ] },
    Kind { id: "consistency-models", title: texts::CONSISTENCY_MODELS, term: "consistency model", variants: &[
        Variant { id: "strong-models", chapters: &[2], scene: "linearizability", generate: consistency_models::strong },
        Variant { id: "all-models", chapters: &[], scene: "linearizability", generate: consistency_models::with_causal },
    ] },
    Kind { id: "timestamps", title: texts::TIMESTAMPS, term: "vector clock", variants: &[
        Variant { id: "lamport", chapters: &[3], scene: "lamport-clocks", generate: timestamps::of_lamport_clock },
        Variant { id: "vector", chapters: &[3], scene: "vector-clocks", generate: timestamps::of_vector_clock },
        Variant { id: "causal-past", chapters: &[3], scene: "happened-before", generate: timestamps::causal_past },
    ] },
    Kind { id: "delivery", title: texts::DELIVERY, term: "causal broadcast", variants: &[
        Variant { id: "fifo-order", chapters: &[3], scene: "break-fifo", generate: delivery::fifo },
        Variant { id: "causal-order", chapters: &[5], scene: "causal-broadcast", generate: delivery::causal },
        Variant { id: "total-order", chapters: &[3], scene: "total-order", generate: total_order::generate },
    ] },
    Kind { id: "write-latency", title: texts::WRITE_LATENCY, term: "latency", variants: &[
        Variant { id: "round-trips", chapters: &[4], scene: "synchronous-replication", generate: write_latency::generate },
        Variant { id: "lost-writes", chapters: &[4], scene: "asynchronous-replication", generate: lost_writes::generate },
    ] },
    Kind { id: "raft-election", title: texts::RAFT_ELECTION, term: "Raft", variants: &[
        Variant { id: "lagging-logs", chapters: &[4], scene: "raft-election", generate: raft_election::lagging },
        Variant { id: "diverged-logs", chapters: &[4], scene: "figure-8", generate: raft_election::diverged },
        Variant { id: "committed-entries", chapters: &[4], scene: "raft-log", generate: raft_commit::generate },
    ] },
    Kind { id: "paxos-value", title: texts::PAXOS_VALUE, term: "Paxos", variants: &[
        Variant { id: "adopted-value", chapters: &[4], scene: "paxos", generate: paxos_value::generate },
    ] },
    Kind { id: "moving-keys", title: texts::MOVING_KEYS, term: "consistent hashing", variants: &[
        Variant { id: "remainders", chapters: &[5], scene: "moving", generate: moving_keys::with_modulo },
        Variant { id: "hash-ring", chapters: &[5], scene: "moving", generate: moving_keys::with_ring },
    ] },
    Kind { id: "quorum-read", title: texts::QUORUM_READ, term: "quorum", variants: &[
        Variant { id: "partial-writes", chapters: &[5], scene: "quorum-reads", generate: quorum_read::generate },
        Variant { id: "quorum-overlap", chapters: &[5], scene: "partial-quorums", generate: quorum_overlap::generate },
    ] },
    Kind { id: "merge", title: texts::MERGE, term: "CRDT", variants: &[
        Variant { id: "counters", chapters: &[5], scene: "crdt-counter", generate: merge::counters },
        Variant { id: "sets", chapters: &[], scene: "crdt-counter", generate: merge::sets },
        Variant { id: "siblings", chapters: &[5], scene: "version-vectors", generate: siblings::generate },
    ] },
];

impl Kind {
    pub fn find(id: &str) -> Option<&'static Self> {
        KINDS.iter().find(|kind| kind.id == id)
    }

    pub fn of_chapter(chapter: u32) -> impl Iterator<Item = &'static Self> {
        KINDS.iter().filter(move |kind| kind.chapters().any(|own| own == chapter))
    }

    /// The chapters that teach it, perhaps with repeats.
    pub fn chapters(&self) -> impl Iterator<Item = u32> {
        self.variants.iter().flat_map(|variant| variant.chapters).copied()
    }

    /// The ids of the scenes that its questions link to, perhaps with repeats.
    pub fn scenes(&self) -> impl Iterator<Item = &'static str> {
        self.variants.iter().map(|variant| variant.scene)
    }

    /// With one of the kind's [chapters](Self::chapters), it asks only a variant that this chapter teaches.
    pub fn ask(&self, chapter: Option<u32>, seed: u64) -> Asked {
        let is_taught = |variant: &&Variant| chapter.is_none_or(|number| variant.chapters.contains(&number));
        let variants: Vec<_> = self.variants.iter().filter(is_taught).collect();
        let mut draws = Draws::new(seed, self.id);
        draws.pick(&variants).ask(&mut draws, Cases::All)
    }
}

impl PartialEq for Kind {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Variant {
    pub(crate) fn all() -> impl Iterator<Item = &'static Self> {
        KINDS.iter().flat_map(|kind| kind.variants)
    }

    pub(crate) fn called(id: &str) -> &'static Self {
        Self::all().find(|variant| variant.id == id).expect("a quiz lists only known variants")
    }

    pub(crate) fn kind(&self) -> &'static Kind {
        let is_own = |kind: &&Kind| kind.variants.iter().any(|variant| variant.id == self.id);
        KINDS.iter().find(is_own).expect("every variant has a kind")
    }

    pub(crate) fn ask(&self, draws: &mut Draws, cases: Cases) -> Asked {
        Asked { kind: self.kind(), scene: self.scene, question: (self.generate)(draws, cases) }
    }
}

/// Draws until a case is accepted.
fn first_accepted<T>(mut draw: impl FnMut() -> Option<T>) -> T {
    loop {
        if let Some(case) = draw() {
            return case;
        }
    }
}
