//! Notices when a model holds only because the history has none of the operations that the model is about.

use std::collections::{BTreeMap, BTreeSet};

use super::observation::{Call, Observation, Observations, Outcome};
use crate::texts::files as texts;

/// The sentence that says why a history doesn't test the checker with this name, if it doesn't.
pub(crate) fn caveat(checker: &str, observations: &Observations) -> Option<String> {
    reason(checker, observations).map(texts::untested)
}

fn reason(checker: &str, observations: &Observations) -> Option<&'static str> {
    let all = &observations.operations[..];
    let (writes, is_acknowledged) = (Observation::may_update, Observation::is_acknowledged_update);
    let is_about_acknowledged = matches!(checker, "no-lost-writes" | "bounded-staleness");
    let finds_a_value = |read| observations.values_read(read).any(|value| value.is_some());
    if !all.iter().any(is_acknowledged) && (is_about_acknowledged || !all.iter().any(finds_a_value)) {
        return Some(texts::NO_ACKNOWLEDGED_WRITE);
    }
    if !all.iter().any(reads) {
        return Some(texts::NO_READ);
    }
    let key = |one: &Observation| (0, one.key.0);
    let session = |one: &Observation| (one.session.0, 0);
    let both = |one: &Observation| (one.session.0, one.key.0);
    if !has_pair(all, key, writes, reads) && !has_pair(all, key, reads, writes) {
        return Some(texts::NO_KEY_WRITTEN_AND_READ);
    }
    let (is_tested, reason) = match checker.trim_end_matches("-by-clock") {
        _ if is_about_acknowledged => (has_read_after_write(all), texts::NO_READ_AFTER_WRITE),
        "read-your-writes" => (has_pair(all, both, writes, reads), texts::NO_READ_OF_OWN_WRITE),
        "monotonic-reads" => (has_pair(all, both, reads, reads), texts::NO_SECOND_READ),
        "monotonic-writes" => (has_pair(all, session, writes, writes), texts::NO_SECOND_WRITE),
        "writes-follow-reads" => (has_pair(all, session, reads, writes), texts::NO_WRITE_AFTER_READ),
        "converges" => {
            let is_final = |one: &Observation| one.is_final && reads(one);
            (has_pair(all, key, is_final, is_final), texts::NO_SECOND_FINAL_READ)
        }
        "read-atomic" => {
            let query = |one: &Observation| one.query.map_or((1, one.id.0), |query| (0, query));
            (has_pair(all, query, reads, reads), texts::NO_MULTI_KEY_READ)
        }
        _ => return None,
    };
    (!is_tested).then_some(reason)
}

/// Whether an operation's result says something about its key's value.
fn reads(operation: &Observation) -> bool {
    matches!(
        (operation.call, operation.outcome),
        (_, Outcome::Read(_) | Outcome::Values(_) | Outcome::NotSwapped) | (Call::Cas { .. }, Outcome::Done)
    )
}

/// Whether some group has an operation of the first kind, and a later one of the second.
fn has_pair(
    all: &[Observation],
    group: fn(&Observation) -> (u32, u32),
    is_first: fn(&Observation) -> bool,
    is_second: fn(&Observation) -> bool,
) -> bool {
    let mut begun = BTreeSet::new();
    all.iter().any(|operation| {
        let completes = is_second(operation) && begun.contains(&group(operation));
        if is_first(operation) {
            begun.insert(group(operation));
        }
        completes
    })
}

fn has_read_after_write(all: &[Observation]) -> bool {
    let mut acknowledged = BTreeMap::new();
    all.iter().any(|operation| {
        if let Some(event) = operation.returned.filter(|_| operation.is_acknowledged_update()) {
            let earliest = acknowledged.entry(operation.key).or_insert(event);
            *earliest = event.min(*earliest);
        }
        reads(operation) && acknowledged.get(&operation.key).is_some_and(|&event| event < operation.invoked)
    })
}
