//! The kinds of questions. A generator draws cases until it has one that is worth asking.

mod availability;
mod consistency_models;
mod delivery;
mod merge;
mod moving_keys;
mod paxos_value;
mod quorum_read;
mod raft_election;
mod timestamps;
mod write_latency;

use netsplit_sim::revision::Revision;

use crate::draws::Draws;
use crate::question::Question;
use crate::texts;

pub struct Kind {
    /// Its name in addresses, quiz links and stored scores.
    pub id: &'static str,
    pub title: &'static str,
    /// The chapters that teach it.
    pub chapters: &'static [u32],
    /// The name of the glossary term that explains its rule.
    pub term: &'static str,
    generate: fn(&mut Draws, Revision) -> Question,
}

/// In the order of the book.
#[rustfmt::skip]
pub static KINDS: [Kind; 10] = [
    Kind { id: "availability", title: texts::AVAILABILITY, chapters: &[1], term: "availability", generate: availability::generate },
    Kind { id: "write-latency", title: texts::WRITE_LATENCY, chapters: &[1], term: "latency", generate: write_latency::generate },
    Kind { id: "moving-keys", title: texts::MOVING_KEYS, chapters: &[1, 5], term: "consistent hashing", generate: moving_keys::generate },
    Kind { id: "consistency-models", title: texts::CONSISTENCY_MODELS, chapters: &[2], term: "consistency model", generate: consistency_models::generate },
    Kind { id: "timestamps", title: texts::TIMESTAMPS, chapters: &[3], term: "vector clock", generate: timestamps::generate },
    Kind { id: "delivery", title: texts::DELIVERY, chapters: &[3, 5], term: "causal broadcast", generate: delivery::generate },
    Kind { id: "raft-election", title: texts::RAFT_ELECTION, chapters: &[4], term: "Raft", generate: raft_election::generate },
    Kind { id: "paxos-value", title: texts::PAXOS_VALUE, chapters: &[4], term: "Paxos", generate: paxos_value::generate },
    Kind { id: "quorum-read", title: texts::QUORUM_READ, chapters: &[5], term: "quorum", generate: quorum_read::generate },
    Kind { id: "merge", title: texts::MERGE, chapters: &[5], term: "CRDT", generate: merge::generate },
];

impl Kind {
    pub fn find(id: &str) -> Option<&'static Self> {
        KINDS.iter().find(|kind| kind.id == id)
    }

    pub fn of_chapter(chapter: u32) -> impl Iterator<Item = &'static Self> {
        KINDS.iter().filter(move |kind| kind.chapters.contains(&chapter))
    }

    pub fn question(&self, seed: u64, revision: Revision) -> Question {
        (self.generate)(&mut Draws::new(seed, self.id), revision)
    }
}

impl PartialEq for Kind {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}
