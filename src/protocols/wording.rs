//! The wording that users see for texts that are also identifiers, and therefore can't change: the reason in a refusal is
//! part of the run hash, and claims refer to notes by name. Machine-readable exports keep the identifiers.

use netsplit_sim::reasons;

use crate::texts;

static KERNEL_REASONS: &[(&str, &str)] = &[
    (reasons::BREAKER_OPEN, "the client’s circuit breaker is open"),
    (reasons::CLIENT_TIMEOUT, "no response within the timeout"),
    (reasons::SHARD_TIMEOUT, "the key’s shard didn’t respond in time"),
    (reasons::NODE_FULL, "a node that must store this key is full"),
    (reasons::NO_MULTI_KEY, "this cluster doesn’t support multi-key requests"),
];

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

/// Why a request was refused or has no known outcome, as a clause. A text that isn't an identifier is returned unchanged.
pub fn reason(identifier: &str) -> &str {
    look_up(texts::REASONS, identifier).or_else(|| look_up(KERNEL_REASONS, identifier)).unwrap_or(identifier)
}

/// Whether the reason is that the client or the coordinator stopped waiting.
pub fn is_timeout(identifier: &str) -> bool {
    TIMEOUTS.contains(&identifier)
}

/// Whether the reason is that consensus chose another value. The request was served, even though it had no effect.
pub fn is_decision(identifier: &str) -> bool {
    identifier == texts::ALREADY_CHOSEN
}

/// The text of a note in the event log, after the name of its node.
pub fn note(name: &str) -> &str {
    look_up(NOTES, name).unwrap_or(name)
}

fn look_up(table: &[(&str, &'static str)], identifier: &str) -> Option<&'static str> {
    table.iter().find(|(known, _)| *known == identifier).map(|(_, wording)| *wording)
}

/// Whether a leader that gives this reason has aborted a join although the newcomer responds.
pub fn aborts_slow_join(reason: &str) -> bool {
    reason == crate::texts::TOO_SLOW
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::single_copy::SingleCopy;
    use crate::{ALL, SOURCES, sharded};

    #[test]
    fn every_identifier_has_its_own_wording() {
        let identifiers: Vec<&str> = texts::REASONS.iter().map(|(id, _)| *id).chain(reasons::ALL).collect();
        for identifier in &identifiers {
            assert_ne!(reason(identifier), *identifier);
        }
        let wordings: BTreeSet<&str> = identifiers.iter().map(|identifier| reason(identifier)).collect();
        assert_eq!(wordings.len(), identifiers.len());
        assert_eq!(reason("a new protocol's own reason"), "a new protocol's own reason");
    }

    #[test]
    fn no_protocol_refuses_with_a_literal_that_has_no_wording() {
        for source in SOURCES {
            let path = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join(source.path);
            let text = std::fs::read_to_string(path).expect("a source file");
            let code = text.split("#[cfg(test)]").next().unwrap_or_default();
            assert!(!code.contains("Refused(\"") && !code.contains("Unknown(\""), "{}", source.path);
        }
    }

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
