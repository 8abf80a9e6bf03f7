//! Splits CSS text that has nested brackets.

/// Splits a text that begins just after an opening bracket at the matching closing bracket, which neither half includes.
pub(crate) fn until_closed(text: &str) -> (&str, &str) {
    split_once_outside_brackets(text, &[')', '}']).unwrap_or((text, ""))
}

pub(crate) fn split_outside_brackets(mut text: &str, separator: char) -> Vec<&str> {
    let mut parts = Vec::new();
    while let Some((part, rest)) = split_once_outside_brackets(text, &[separator]) {
        parts.push(part);
        text = rest;
    }
    parts.push(text);
    parts
}

fn split_once_outside_brackets<'a>(text: &'a str, separators: &[char]) -> Option<(&'a str, &'a str)> {
    let mut depth = 0;
    text.split_once(|letter| {
        let is_separator = depth == 0 && separators.contains(&letter);
        match letter {
            '(' | '{' => depth += 1,
            ')' | '}' => depth -= 1,
            _ => {}
        }
        is_separator
    })
}
