//! The limits on the size of a history file, which keep a wrong file from exhausting memory.

use super::items;
use crate::formats::jsonl::{BYTES_LIMIT, Problem};
use crate::texts::files as texts;

/// The longest line or entry, in bytes. Once parsed, it can take 50 times as much memory.
pub(super) const LINE_LIMIT: usize = 16 << 20;

/// Rejects a text that is too long, or that has a line that is too long. JSON and EDN may have many entries on
/// one line, so there the limit applies to each [`entry`].
pub(super) fn check(text: &str) -> Result<(), Problem> {
    if text.len() > BYTES_LIMIT {
        return Err(Problem { line: 1, field: "", expected: texts::at_most_mb(BYTES_LIMIT >> 20) });
    }
    let has_entries = items::skip(text.trim_start_matches('\u{feff}')).starts_with(['{', '[', '(', '#']);
    let is_end = |&byte: &u8| matches!(byte, b'\n' | b'\r') || has_entries && byte == b'}';
    let mut start = 0;
    // Searching backwards from the limit skips almost all of an ordinary file.
    while let Some(window) = text.as_bytes().get(start..=start + LINE_LIMIT) {
        let Some(end) = window.iter().rposition(is_end) else {
            let count = |end: u8| text.as_bytes()[..start].iter().filter(|&&byte| byte == end).count();
            let line = count(b'\n').max(count(b'\r')) + 1;
            return Err(Problem { line, field: "", expected: texts::shorter_line(LINE_LIMIT >> 20) });
        };
        start += end + 1;
    }
    Ok(())
}

/// As much of a text as the entry at its start may take up.
pub(super) fn entry(text: &str) -> &str {
    &text[..text.floor_char_boundary(LINE_LIMIT)]
}

/// The error for an entry that doesn't end within the limit.
pub(super) fn long_entry(line: usize) -> Problem {
    Problem { line, field: "", expected: texts::shorter_entry(LINE_LIMIT >> 20) }
}
