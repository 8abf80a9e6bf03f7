//! Matches shortcuts on any keyboard layout, by the character that a key types or else by the key's position: “[” needs `AltGr`
//! on a German keyboard and Option on a French one, and a Cyrillic one has no “z”.

#[derive(Clone, Debug, PartialEq)]
pub struct Keystroke {
    /// The candidates, most likely first: the character that the key types or its name, then the character at its position on
    /// an American keyboard.
    candidates: Vec<String>,
    command: bool,
    alt: bool,
    pub shift: bool,
}

impl Keystroke {
    /// `key` and `code` are those of the browser. `command`: Ctrl or Command. `alt`: Alt, Option or `AltGr`.
    pub fn new(key: &str, code: &str, shift: bool, command: bool, alt: bool) -> Self {
        let mut letters = key.chars();
        let letter = letters.next().filter(|_| letters.next().is_none());
        // Some systems report AltGr as Ctrl and Alt. If that types a symbol, the symbol is meant.
        let types_symbol = alt && letter.is_some_and(|letter| letter.is_ascii_punctuation());
        let place = place(code).filter(|place| {
            let is_meant = if place.is_ascii_lowercase() {
                !letter.is_some_and(|letter| letter.is_ascii())
            } else {
                !shift && !letter.is_some_and(|letter| letter.is_ascii_alphanumeric())
            };
            is_meant && !alt
        });
        // CapsLock doesn't affect shortcuts.
        let writes = if letter.is_some() { key.to_lowercase() } else { key.to_owned() };
        Self {
            candidates: [writes].into_iter().chain(place.map(String::from)).collect(),
            command: command && !types_symbol,
            alt: alt && !types_symbol,
            shift,
        }
    }

    /// Looks up the key as a shortcut without Ctrl and Alt.
    pub fn find<T>(&self, look_up: impl Fn(&str) -> Option<T>) -> Option<T> {
        if self.command || self.alt { None } else { self.candidates.iter().find_map(|sign| look_up(sign)) }
    }

    /// Looks up the key as a shortcut with Ctrl or Command.
    pub fn find_command<T>(&self, look_up: impl Fn(&str) -> Option<T>) -> Option<T> {
        if self.command && !self.alt { self.candidates.iter().find_map(|sign| look_up(sign)) } else { None }
    }
}

/// The character at a position on an American keyboard, for the keys that have shortcuts.
fn place(code: &str) -> Option<char> {
    match code {
        "BracketLeft" => Some('['),
        "BracketRight" => Some(']'),
        "Comma" => Some(','),
        "Period" => Some('.'),
        "Minus" => Some('-'),
        "Equal" => Some('='),
        _ => {
            let sign = code.strip_prefix("Key").or_else(|| code.strip_prefix("Digit"))?;
            sign.chars().next().map(|sign| sign.to_ascii_lowercase())
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MapKey {
    Left,
    Right,
    Up,
    Down,
    Enter,
    Escape,
    Menu,
    /// Starts a stroke.
    Cut,
    First,
    Last,
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Only these keys have shortcuts.
    fn sign(sign: &str) -> Option<String> {
        ["[", "]", ".", "-", "1", "f", "z", "Escape"].contains(&sign).then(|| sign.to_owned())
    }

    #[test]
    fn a_key_matches_by_character_or_else_by_position() {
        for (key, code, means, whose) in [
            ("[", "BracketLeft", "[", "American"),
            ("Escape", "Escape", "Escape", "anybody’s"),
            ("End", "Numpad1", "", "anybody’s"),
            ("F", "KeyF", "f", "with CapsLock"),
            ("z", "KeyY", "z", "German"),
            ("y", "KeyZ", "", "German: another letter is meant"),
            ("ü", "BracketLeft", "[", "German"),
            ("я", "KeyZ", "z", "Russian"),
            ("ъ", "BracketRight", "]", "Russian"),
            ("Process", "KeyF", "f", "Japanese, in the middle of a word"),
            ("Dead", "BracketLeft", "[", "French"),
            ("&", "Digit1", "1", "French"),
            ("-", "Digit6", "-", "French: what is written goes first"),
            (";", "KeyZ", "", "Dvorak"),
        ] {
            let found = Keystroke::new(key, code, false, false, false).find(sign);
            assert_eq!(found.unwrap_or_default(), means, "{key} at {code}, {whose}");
        }
        assert_eq!(Keystroke::new("!", "Digit1", true, false, false).find(sign), None);
    }

    #[test]
    fn modifiers_that_type_a_symbol_are_not_a_command() {
        // German on Windows and on Linux, French on a Mac.
        for (code, shift, command) in
            [("Digit8", false, true), ("Digit8", false, false), ("Digit5", true, false)]
        {
            let key = Keystroke::new("[", code, shift, command, true);
            assert_eq!(key.find(sign).as_deref(), Some("["));
            assert_eq!(key.find_command(sign), None);
        }
        // A Polish letter, and a menu of the browser.
        for (key, code, command) in [("ż", "KeyZ", true), ("f", "KeyF", false)] {
            let key = Keystroke::new(key, code, false, command, true);
            assert_eq!(key.find(sign).or(key.find_command(sign)), None);
        }
    }

    #[test]
    fn commands_are_found_on_every_keyboard() {
        for (key, code) in [("z", "KeyZ"), ("Z", "KeyZ"), ("z", "KeyY"), ("я", "KeyZ"), ("ζ", "KeyZ")] {
            let key = Keystroke::new(key, code, false, true, false);
            assert_eq!(key.find_command(sign).as_deref(), Some("z"));
            assert_eq!(key.find(sign), None);
        }
    }
}
