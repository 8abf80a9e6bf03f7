//! Characters that look like a space, a plain quote or nothing at all. They come with text copied from a web page or a slide.

use crate::texts::files as texts;

/// Names the first such character of a line that is outside quotes and comments, with its column and what to do about it.
pub fn hidden_character(line: &str) -> Option<String> {
    let (mut quote, mut is_escaped) = (None, false);
    for (column, c) in (1..).zip(line.chars()) {
        match quote {
            Some(open) if c == open && !is_escaped => quote = None,
            Some(_) => {}
            None if c == '#' => return None,
            None if matches!(c, '"' | '\'') => quote = Some(c),
            None => {
                if let Some((name, remedy)) = describe(c) {
                    return Some(texts::hidden_character(
                        column,
                        name,
                        format!("U+{:04X}", c as u32),
                        remedy,
                    ));
                }
            }
        }
        is_escaped = quote == Some('"') && c == '\\' && !is_escaped;
    }
    None
}

/// Whether a character takes no room on the screen.
pub(super) fn has_no_width(c: char) -> bool {
    matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

fn describe(c: char) -> Option<(&'static str, &'static str)> {
    Some(match c {
        ' ' | '\t' | '\r' | '\n' => return None,
        '\u{a0}' | '\u{202f}' | '\u{2007}' => (texts::NO_BREAK_SPACE, texts::USE_A_SPACE),
        '\u{200b}' => (texts::ZERO_WIDTH_SPACE, texts::DELETE_IT),
        '\u{ad}' => (texts::SOFT_HYPHEN, texts::DELETE_IT),
        '\u{feff}' => (texts::BYTE_ORDER_MARK, texts::DELETE_IT),
        '“' | '”' | '„' | '‘' | '’' => (texts::CURLY_QUOTE, texts::USE_A_QUOTE),
        _ if c.is_control() || has_no_width(c) => (texts::INVISIBLE_CHARACTER, texts::DELETE_IT),
        _ if c.is_whitespace() => (texts::UNUSUAL_SPACE, texts::USE_A_SPACE),
        _ => return None,
    })
}
