//! The full-width forms of ASCII characters, such as `３`, which Chinese and Japanese keyboards produce.

/// The ASCII character for a full-width one. Other characters are unchanged.
pub(super) fn to_ascii(c: char) -> char {
    match c {
        '！'..='～' => char::from((c as u32 - '！' as u32) as u8 + b'!'),
        _ => c,
    }
}

/// A text with ASCII in place of its full-width characters, or `None` if it has none.
pub(super) fn narrowed(text: &str) -> Option<String> {
    let has_any = !text.is_ascii() && text.chars().any(|c| to_ascii(c) != c);
    has_any.then(|| text.chars().map(to_ascii).collect())
}

/// Like [`narrowed`], but only for a text that consists of numbers.
pub(super) fn numbers(text: &str) -> Option<String> {
    let is_part = |c: char| c.is_ascii_digit() || ".,-> ".contains(c);
    narrowed(text).filter(|text| text.contains(|c: char| c.is_ascii_digit()) && text.chars().all(is_part))
}
