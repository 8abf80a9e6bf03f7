//! Estimates the widths of texts in Source Serif, because pictures are laid out without a browser.

pub fn text_width(text: &str, size: f64) -> f64 {
    let em = |letter: char| match letter {
        ' ' | ',' | '.' | ':' | '’' => 0.27,
        'i' | 'l' | 'j' | 't' | 'f' | 'I' | '[' | ']' | '-' | '·' => 0.36,
        'r' | 's' | 'c' | '?' => 0.47,
        'm' | 'M' | 'W' | '%' => 0.93,
        'w' => 0.79,
        'A'..='Z' => 0.7,
        'n' | 'h' | 'u' | 'd' | 'b' | 'p' | 'k' => 0.6,
        'a'..='z' | '0'..='9' | 'à'..='ÿ' | '–' | 'µ' => 0.54,
        _ if letter.is_ascii() => 0.65,
        _ => 1.0,
    };
    text.chars().map(em).sum::<f64>() * size
}

/// The text, with an ellipsis in place of whatever is wider than `room`.
pub fn shortened(text: &str, size: f64, room: f64) -> String {
    let mut text = text.to_owned();
    // The small addend makes up for rounding, when the font was chosen to fill the room.
    if text_width(&text, size) <= room + 0.01 {
        return text;
    }
    while text_width(&text, size) + text_width("…", size) > room && text.pop().is_some() {}
    if text.is_empty() { text } else { text + "…" }
}
