//! What stands in a text one after the other: line by line or in a list, with blanks, commas and comments in between.

use crate::formats::jsonl::Problem;
use crate::texts::files as texts;

/// Hands over each item: its line, and the text from there on. `read` answers with what comes after the item.
pub(crate) fn each<'t>(
    text: &'t str,
    mut read: impl FnMut(usize, &'t str) -> Result<&'t str, Problem>,
) -> Result<(), Problem> {
    let mut cursor = Cursor { line: 1, rest: text };
    cursor.go_on(skip(text));
    // A list around everything is opened by hand, so that the lines of what is in it are known.
    let end = match cursor.rest.chars().next() {
        Some('[') => Some(']'),
        Some('(') => Some(')'),
        _ => None,
    };
    if end.is_some() {
        cursor.go_on(&cursor.rest[1..]);
    }
    loop {
        cursor.go_on(skip(cursor.rest));
        match (cursor.rest.chars().next(), end) {
            (None, None) => return Ok(()),
            (None, Some(end)) => return cursor.expected(texts::the_end(end)),
            (Some(next), Some(end)) if next == end => {
                cursor.go_on(skip(&cursor.rest[1..]));
                return match cursor.rest {
                    "" => Ok(()),
                    _ => cursor.expected(texts::NOTHING_MORE.to_owned()),
                };
            }
            _ => cursor.go_on(read(cursor.line, cursor.rest)?),
        }
    }
}

struct Cursor<'t> {
    line: usize,
    rest: &'t str,
}

impl<'t> Cursor<'t> {
    fn go_on(&mut self, to: &'t str) {
        let passed = &self.rest.as_bytes()[..self.rest.len() - to.len()];
        self.line += passed.iter().filter(|&&byte| byte == b'\n').count();
        self.rest = to;
    }

    fn expected<T>(&self, expected: String) -> Result<T, Problem> {
        Err(Problem { line: self.line, field: "", expected })
    }
}

/// What comes after blanks, commas and comments. A `#` begins a comment only before a blank: in EDN it has other uses.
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
