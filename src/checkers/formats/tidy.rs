//! Removes the artefacts of a file or of copying and pasting from a text before it is parsed.

use std::borrow::Cow;

/// Removes a byte order mark and an enclosing Markdown code fence, and converts the carriage returns that old
/// Macs used as line endings.
pub fn tidy(text: &str) -> Cow<'_, str> {
    let text = text.trim_start_matches('\u{feff}');
    let text = unfenced(text).unwrap_or(text);
    if text.contains('\r') && !text.contains('\n') {
        return Cow::Owned(text.replace('\r', "\n"));
    }
    Cow::Borrowed(text)
}

/// The text inside a code fence. It starts with the line break after the opening fence, so that line numbers
/// don't change.
fn unfenced(text: &str) -> Option<&str> {
    let inside = text.trim_start().strip_prefix("```")?;
    let inside = &inside[inside.find(['\n', '\r'])?..];
    Some(inside.trim_end().strip_suffix("```").unwrap_or(inside))
}
