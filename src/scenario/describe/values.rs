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

/// A value of a key. Those of `x` are plain numbers, as on the map.
pub fn value_of(key: Key, written: Value) -> String {
    if key == Key::QUIET { number(written) } else { value(written) }
}

/// Like [`value`], without the `v`.
pub fn number(written: Value) -> String {
    match written.0 as i64 {
        number @ 0.. if written != Value::TOMBSTONE && !written.is_forged() => number.to_string(),
        _ => value(written),
    }
}

/// The content of a key: a written value, such as `v7`, a counter's number, or `deleted`.
pub fn stored_value(history: &History, key: Key, held: Value) -> String {
    match held.live() {
        None => texts::DELETED.to_owned(),
        Some(count) if history.counts(key) => number(count),
        Some(written) => value_of(key, written),
    }
}

/// Several values, such as `v3 and v5`. If there are more than six, only the first five are listed.
pub fn values(values: &[Value]) -> String {
    values_of(Key(0), values)
}

/// The same for the values of a key: see [`value_of`].
pub fn values_of(key: Key, values: &[Value]) -> String {
    let value = |one| value_of(key, one);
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
