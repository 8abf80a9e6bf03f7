//! Classifies the reasons that protocols give, and words their notes. A note's name can't change, because claims refer to it.

use netsplit_sim::reasons;

use crate::texts;

static TIMEOUTS: &[&str] = &[
    reasons::CLIENT_TIMEOUT,
    reasons::SHARD_TIMEOUT,
    texts::FEWER_THAN_R,
    texts::FEWER_THAN_W,
    texts::NO_OWNER,
    texts::NO_MAJORITY,
    texts::NO_MAJORITY_AND_NOTHING_SENT,
    texts::NOT_CONFIRMED,
    texts::VOTES_MISSING,
];

/// Only the notes whose names don't read well in the event log.
static NOTES: &[(&str, &str)] = &[
    ("sent again", "retransmitted"),
    ("coordinator gave up", "coordinator timed out"),
    ("heard news", "received new updates"),
    ("lost interest", "stopped spreading a rumour"),
    ("siblings made", "siblings created"),
    ("found nothing new", "received no new updates"),
    ("trusts it again", "no longer suspects a node"),
    ("wants to take over", "started an election"),
    ("refused an old epoch", "rejected an old epoch"),
    ("read repaired", "started a read repair"),
    ("hint handed over", "hint delivered"),
    ("trees differ", "Merkle trees differ"),
    ("refused an older log", "denied its vote to an outdated log"),
    ("cut off a conflict", "truncated conflicting entries"),
    ("members changed", "membership changed"),
    ("began adding a server", "started adding a node"),
    ("joining failed", "failed to add a node"),
    ("hands leadership on", "started a leadership transfer"),
    ("gave up a transfer", "abandoned a leadership transfer"),
    ("map changed", "shard map changed"),
    ("sealed", "sealed its shard"),
    ("installed", "installed a shard"),
    ("took over", "took over a shard"),
    ("stale map", "stale shard map"),
    ("partial answer", "returned a partial result"),
    ("joined ranges", "merged ranges"),
    ("took a node out", "removed a node"),
    ("waits for a key", "waits for a lock"),
    ("settled a doubt", "shared the decision"),
    ("read its log", "recovered from its log"),
];

/// Whether the reason is that the client or the coordinator stopped waiting.
pub fn is_timeout(reason: &str) -> bool {
    TIMEOUTS.contains(&reason)
}

/// Whether the reason is that consensus chose another value. The request was served, even though it had no effect.
pub fn is_decision(reason: &str) -> bool {
    reason == texts::ALREADY_CHOSEN
}

/// The text of a note in the event log, after the name of its node.
pub fn note(name: &str) -> &str {
    NOTES.iter().find(|(known, _)| *known == name).map_or(name, |(_, wording)| wording)
}

/// Whether a leader that gives this reason has aborted a join although the newcomer responds.
pub fn aborts_slow_join(reason: &str) -> bool {
    reason == crate::texts::TOO_SLOW
}

#[cfg(test)]
mod tests {

    use super::*;
    use crate::single_copy::SingleCopy;
    use crate::{ALL, sharded};

    #[test]
    fn a_timeout_is_told_apart_from_other_reasons() {
        assert!(is_timeout(reasons::CLIENT_TIMEOUT) && is_timeout(texts::FEWER_THAN_W));
        assert!(!is_timeout(texts::NO_LEADER) && !is_timeout(reasons::BREAKER_OPEN));
    }

    #[test]
    fn every_reworded_note_exists() {
        let abouts = ALL.iter().map(|entry| (entry.about)()).chain([sharded::about::<SingleCopy>()]);
        let names: Vec<&str> = abouts.flat_map(|about| about.notes).map(|note| note.name).collect();
        for (name, wording) in NOTES {
            assert!(names.contains(name), "no protocol has the note {name:?}");
            assert_eq!(note(name), *wording);
        }
    }
}
