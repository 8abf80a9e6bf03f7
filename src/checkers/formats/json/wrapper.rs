//! Finds the operations in JSON such as `{"seed": 7, "history": [...]}`.

use std::borrow::Cow;

use serde::de::{DeserializeOwned, IgnoredAny};

use crate::formats::items;
use crate::texts::files as texts;

const LISTS: [&str; 5] = ["history", "operations", "ops", "events", "records"];

/// The list of operations if the text is such an object, and otherwise the text. Line numbers stay the same.
/// The note names the object's other lists of objects, which are ignored.
pub(in crate::formats) fn unwrapped(text: Cow<'_, str>) -> (Cow<'_, str>, Option<String>) {
    let mut others = Vec::new();
    match list(&text, &mut others) {
        Some((start, end)) => {
            let note = (!others.is_empty()).then(|| texts::lists_ignored(others.join(", ")));
            (Cow::Owned("\n".repeat(text[..start].matches('\n').count()) + &text[start..end]), note)
        }
        None => (text, None),
    }
}

fn list(text: &str, others: &mut Vec<String>) -> Option<(usize, usize)> {
    let (mut rest, mut found) = (items::skip(text).strip_prefix('{')?, None);
    loop {
        rest = items::skip(rest);
        if let Some(after) = rest.strip_prefix('}') {
            return found.filter(|_| items::skip(after).is_empty());
        }
        let (name, after) = next::<String>(rest)?;
        // The object is an operation itself, or the export of a simulated run.
        if name == "f" || name == "scenario" {
            return None;
        }
        let value = after.trim_start().strip_prefix(':')?.trim_start();
        (IgnoredAny, rest) = next(value)?;
        let is_list = value.starts_with('[') && LISTS.contains(&&*name.to_lowercase());
        if !is_list && value.strip_prefix('[').is_some_and(|list| list.trim_start().starts_with('{')) {
            others.push(format!("`{name}`"));
        }
        if is_list && found.replace((text.len() - value.len(), text.len() - rest.len())).is_some() {
            return None;
        }
    }
}

fn next<T: DeserializeOwned>(text: &str) -> Option<(T, &str)> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter();
    let value = values.next()?.ok()?;
    Some((value, &text[values.byte_offset()..]))
}
