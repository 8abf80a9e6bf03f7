//! Formats keys, values and lists of them.

use netsplit_sim::history::History;
use netsplit_sim::ids::{Key, Value};

use super::texts;

pub fn key(key: Key) -> String {
    key.to_string()
}

/// A written value, such as `v7`. A value that a Byzantine node forged is shown without its number.
pub fn value(value: Value) -> String {
    match value.0 as i64 {
        _ if value == Value::TOMBSTONE => texts::TOMBSTONE.to_owned(),
        _ if value.is_forged() => texts::FORGED_VALUE.to_owned(),
        // Only a counter can be negative.
        below @ ..0 => format!("−{}", below.unsigned_abs()),
        number => format!("v{number}"),
    }
}

/// The content of a key: a written value, such as `v7`, a counter's number, or `deleted`.
pub fn stored_value(history: &History, key: Key, held: Value) -> String {
    let text = held.live().map_or_else(|| texts::DELETED.to_owned(), value);
    if history.counts(key) { text.trim_start_matches('v').to_owned() } else { text }
}

/// Several values, such as `v3 and v5`. If there are more than six, only the first five are listed.
pub fn values(values: &[Value]) -> String {
    match values {
        [] => texts::NOTHING.to_owned(),
        few if few.len() <= 6 => list(few.iter().map(|one| value(*one)).collect()),
        many => {
            let first: Vec<String> = many.iter().take(5).map(|one| value(*one)).collect();
            texts::and_more(first.join(", "), many.len() - 5)
        }
    }
}

/// `a`, `a and b`, `a, b and c`.
pub(super) fn list(words: Vec<String>) -> String {
    if words.is_empty() { texts::NO_CHANGE.to_owned() } else { netsplit_texts::listed(&words, "and") }
}
