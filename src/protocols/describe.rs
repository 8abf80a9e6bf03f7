//! Helpers with which protocols and sharding schemes describe their contracts and state.

use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, Value, Version};
use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::protocol::{Fault, Survives, Tolerance};
use netsplit_sim::time::Time;

type Text = &'static str;

pub(crate) fn tolerance(fault: Fault, survives: Survives, then: Text) -> Tolerance {
    Tolerance { fault, survives, then }
}

pub(crate) fn key_name(key: Key) -> String {
    key.to_string()
}

pub(crate) fn value_name(value: Value) -> String {
    value.live().map_or_else(|| "tombstone".to_owned(), |value| format!("v{}", value.0))
}

/// Formats a version whose counter is a clock reading.
pub(crate) fn timestamp(version: Version) -> String {
    format!("{:.1} ms", Time(version.counter).as_ms())
}

/// Formats an operation as a log entry.
pub(crate) fn call(call: Call) -> String {
    let key = key_name(call.key());
    match call {
        Call::Read { .. } => format!("read {key}"),
        Call::Write { value: Value::TOMBSTONE, .. } => format!("delete {key}"),
        Call::Write { value: new, .. } => format!("{key} = {}", value_name(new)),
        Call::Cas { from: Some(from), to, .. } => {
            format!("{key} = {} if it is {}", value_name(to), value_name(from))
        }
        Call::Cas { from: None, to, .. } => format!("{key} = {} if it is unset", value_name(to)),
        Call::Add { amount, .. } => format!("{key} + {amount}"),
        Call::Insert { value: element, .. } => format!("{key} with {}", value_name(element)),
        Call::Remove { value: element, .. } => format!("{key} without {}", value_name(element)),
    }
}

/// The caption of a message that carries log entries with these operations.
pub(crate) fn replicated(verb: Text, calls: impl Iterator<Item = Call>) -> Caption {
    match calls.collect::<Vec<_>>()[..] {
        [Call::Add { amount, .. }] => Caption::new(Topic::Plain, format!("{verb} {amount:+}"), verb),
        [call] => call
            .writes()
            .map_or_else(|| Caption::word(Topic::Plain, verb), |value| Caption::carrying(verb, value)),
        [] => Caption::word(Topic::Plain, verb),
        ref calls => Caption::new(Topic::Plain, format!("{verb} {} entries", calls.len()), verb),
    }
}
