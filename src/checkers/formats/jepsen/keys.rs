//! Finds the key of each event. There are three notations:
//!
//! - `:key` may be a separate field next to a plain value.
//! - `[k v]` in place of a value `v` refers to the key `k` (`jepsen.independent`). It may be a vector, a
//!   tagged tuple or a map. `[k from to]` is a compare-and-set on `k`.
//! - `[k [version v]]` also gives the value's version, which the call doesn't know yet, so it has
//!   `[k [nil v]]`. Jepsen's etcd tests use this notation. The versions are discarded.

use std::collections::BTreeMap;

use clojure_reader::edn::Edn;

use super::{Event, Function, Kind, inner, name, untagged};
use crate::formats::jsonl::Problem;
use crate::formats::{Builder, Name};
use crate::texts::files as texts;

/// Sets each event's key. If the key was part of the event's value, it is removed from there.
pub(super) fn assign(builder: &mut Builder, events: &mut [Event<'_>], only_key: &str) -> Result<(), Problem> {
    strip_versions(events);
    let has_pairs = events.iter().any(names_a_key);
    let mut asked = BTreeMap::new();
    for event in events {
        builder.line = event.line;
        if event.kind == Kind::Invoke {
            let in_value = if event.key_field == Edn::Nil { take_key(event, has_pairs) } else { None };
            let told = in_value.as_ref().or(Some(&event.key_field).filter(|key| **key != Edn::Nil));
            let name = match told {
                None => Name::Text(only_key.to_owned()),
                Some(key) => name(builder, key)?.unwrap_or(Name::Text(String::new())),
            };
            event.key = builder.key(name);
            asked.insert(event.process, (event.f, event.key, in_value.is_some()));
        } else if let Some(&(f, key, is_in_value)) = asked.get(&event.process) {
            (event.f, event.key) = (f, key);
            if is_in_value && f == Function::Read && event.kind == Kind::Ok {
                let Some((_, value)) = take_pair(&mut event.value) else {
                    return builder.expected(":value", texts::KEY_AND_VALUE);
                };
                event.value = value;
            }
        }
    }
    Ok(())
}

/// The two elements of a pair, which may be a vector, a list or a map.
pub(super) fn pair<'a, 'e>(value: &'a Edn<'e>) -> Option<(&'a Edn<'e>, &'a Edn<'e>)> {
    match inner(value) {
        Edn::Vector(two) | Edn::List(two) => match two.as_slice() {
            [first, second] => Some((first, second)),
            _ => None,
        },
        Edn::Map(map) => Some((map.get(&Edn::key("key"))?, map.get(&Edn::key("value"))?)),
        _ => None,
    }
}

fn take_pair<'e>(value: &mut Edn<'e>) -> Option<(Edn<'e>, Edn<'e>)> {
    pair(value)?;
    let (first, second) = match value {
        Edn::Vector(two) | Edn::List(two) => {
            let second = two.pop()?;
            (two.pop()?, second)
        }
        Edn::Map(map) => (map.remove(&Edn::key("key"))?, map.remove(&Edn::key("value"))?),
        _ => return None,
    };
    Some((first, untagged(second)))
}

/// Whether the event is a call whose value definitely includes its key. A read's call may carry its result,
/// which may be a pair too.
fn names_a_key(event: &Event<'_>) -> bool {
    let value = &event.value;
    event.kind == Kind::Invoke
        && event.key_field == Edn::Nil
        && match event.f {
            Function::Read => pair(value).is_some_and(|(_, answer)| event.is_tagged || *answer == Edn::Nil),
            Function::Cas => is_swap_with_key(value),
            _ => pair(value).is_some(),
        }
}

/// `[key [from to]]` or `[key from to]`
fn is_swap_with_key(value: &Edn<'_>) -> bool {
    let has_three = matches!(inner(value), Edn::Vector(three) | Edn::List(three) if three.len() == 3);
    has_three || pair(value).is_some_and(|(_, swap)| pair(swap).is_some())
}

/// Takes the key out of the value of a call, if it is there.
fn take_key<'e>(event: &mut Event<'e>, has_pairs: bool) -> Option<Edn<'e>> {
    if event.f == Function::Cas {
        if !is_swap_with_key(&event.value) {
            return None;
        }
        if let Edn::Vector(three) | Edn::List(three) = &mut event.value
            && three.len() == 3
        {
            return Some(three.remove(0));
        }
    } else if !has_pairs {
        return None;
    }
    let (key, value) = take_pair(&mut event.value)?;
    event.value = value;
    Some(key)
}

fn strip_versions(events: &mut [Event<'_>]) {
    let has_no_version_yet = |value: &Edn<'_>| {
        matches!(inner(value), Edn::Vector(_) | Edn::List(_))
            && pair(value).is_some_and(|(version, _)| *version == Edn::Nil)
    };
    let mut calls = events
        .iter()
        .filter(|event| event.kind == Kind::Invoke && matches!(event.f, Function::Read | Function::Write));
    let has_key = calls.find_map(|call| match pair(&call.value) {
        Some((_, value)) if has_no_version_yet(value) => Some(true),
        _ => has_no_version_yet(&call.value).then_some(false),
    });
    let Some(has_key) = has_key else { return };
    for event in events {
        let value = match &mut event.value {
            Edn::Vector(two) | Edn::List(two) if has_key => two.get_mut(1),
            Edn::Map(tuple) if has_key => tuple.get_mut(&Edn::key("value")),
            _ if has_key => None,
            value => Some(value),
        };
        if let Some(value) = value
            && let Some((_, without)) = take_pair(value)
        {
            *value = without;
        }
    }
}
