//! Iterates over the items of a text, which are either one per line or in a list, separated by whitespace,
//! commas and comments.

use crate::formats::jsonl::Problem;
use crate::texts::files as texts;

/// Calls `read` for each item, with its line number and the text from the item on. `read` returns the text
/// after the item.
pub(crate) fn each<'t>(
    text: &'t str,
    mut read: impl FnMut(usize, &'t str) -> Result<&'t str, Problem>,
) -> Result<(), Problem> {
    let mut cursor = Cursor { line: 1, rest: text };
    cursor.advance(skip(text));
    // An enclosing list is parsed here rather than by `read`, so that each item's line number is known.
    let end = match cursor.rest.chars().next() {
        Some('[') => Some(']'),
        Some('(') => Some(')'),
        _ => None,
    };
    if end.is_some() {
        cursor.advance(&cursor.rest[1..]);
    }
    loop {
        cursor.advance(skip(cursor.rest));
        match (cursor.rest.chars().next(), end) {
            (None, None) => return Ok(()),
            (None, Some(end)) => return cursor.expected(texts::the_end(end)),
            (Some(next), Some(end)) if next == end => {
                cursor.advance(skip(&cursor.rest[1..]));
                return match cursor.rest {
                    "" => Ok(()),
                    _ => cursor.expected(texts::NOTHING_MORE.to_owned()),
                };
            }
            _ => cursor.advance(read(cursor.line, cursor.rest)?),
        }
    }
}

struct Cursor<'t> {
    line: usize,
    rest: &'t str,
}

impl<'t> Cursor<'t> {
    fn advance(&mut self, to: &'t str) {
        let passed = &self.rest.as_bytes()[..self.rest.len() - to.len()];
        self.line += passed.iter().filter(|&&byte| byte == b'\n').count();
        self.rest = to;
    }

    fn expected<T>(&self, expected: String) -> Result<T, Problem> {
        Err(Problem { line: self.line, field: "", expected })
    }
}

/// Skips whitespace, commas and comments. A `#` begins a comment only before whitespace or another `#`,
/// because it has other uses in EDN.
pub(super) fn skip(mut text: &str) -> &str {
    loop {
        let after = text.trim_start_matches(|c: char| c.is_whitespace() || c == ',');
        let is_comment = [";", "//", "# ", "#\t", "##", "#\n"].iter().any(|begin| after.starts_with(begin));
        if !is_comment {
            return after;
        }
        text = after.split_once('\n').map_or("", |(_, after)| after);
    }
}
