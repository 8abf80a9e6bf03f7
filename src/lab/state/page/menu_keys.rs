//! Finds the entry of an open menu that an arrow key or typed text leads to. It only moves the focus, and never chooses.

/// After a pause this long, typing starts a new search.
const PAUSE_MS: f64 = 1_000.0;

pub struct Entry {
    pub label: String,
    /// The entry is in a collapsed group, such as “More”. Typing finds it, but the arrow keys skip it.
    pub is_collapsed: bool,
}

#[derive(Default)]
pub struct MenuKeys {
    /// The search text so far, in lower case.
    typed: String,
    typed_at_ms: f64,
}

impl MenuKeys {
    /// The entry that has the focus after this key. `None` if the menu doesn't handle the key.
    pub fn press(
        &mut self,
        key: &str,
        at_ms: f64,
        entries: &[Entry],
        focused: Option<usize>,
    ) -> Option<usize> {
        let is_character = key.chars().count() == 1;
        if at_ms - self.typed_at_ms > PAUSE_MS || !is_character && key != "Shift" {
            self.typed.clear();
        }
        let shown = || (0..entries.len()).filter(|index| !entries[*index].is_collapsed);
        match key {
            "ArrowDown" => shown().find(|index| Some(*index) > focused).or_else(|| shown().next()),
            "ArrowUp" => shown().rfind(|index| Some(*index) < focused).or_else(|| shown().next_back()),
            "Home" => shown().next(),
            "End" => shown().next_back(),
            // Space presses the focused button, except between two typed words.
            " " if self.typed.is_empty() => None,
            _ if is_character => {
                self.typed.push_str(&key.to_lowercase());
                self.typed_at_ms = at_ms;
                self.search(entries, focused).or(focused)
            }
            _ => None,
        }
    }

    fn search(&self, entries: &[Entry], focused: Option<usize>) -> Option<usize> {
        let first = self.typed.chars().next()?;
        // Repeating one letter goes through the entries that start with it.
        let is_one_letter = self.typed.chars().all(|letter| letter == first);
        let text = if is_one_letter { &self.typed[..first.len_utf8()] } else { &self.typed };
        let start = focused.map_or(0, |index| index + usize::from(is_one_letter));
        // The start of a label beats a later word, and then a visible entry beats a collapsed one.
        let rank = |index: usize| {
            let label = entries[index].label.to_lowercase();
            let starts_word = |(at, sign): (usize, char)| {
                !sign.is_alphanumeric() && label[at + sign.len_utf8()..].starts_with(text)
            };
            let is_at_start = label.starts_with(text);
            (is_at_start || label.char_indices().any(starts_word))
                .then_some((!is_at_start, entries[index].is_collapsed))
        };
        let indices = (0..entries.len()).map(|offset| (start + offset) % entries.len());
        let matches = indices.filter_map(|index| Some((rank(index)?, index)));
        matches.min_by_key(|(rank, _)| *rank).map(|(_, index)| index)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each label, and whether it is collapsed.
    const MENU: [(&str, bool); 8] = [
        ("synchronous replication", false),
        ("semisynchronous replication", false),
        ("Raft consensus", false),
        ("leaderless (local quorums)", false),
        ("leaderless (majority quorums)", false),
        ("More", false),
        ("single-decree Paxos", true),
        ("Überlingen", true),
    ];

    fn entries() -> Vec<Entry> {
        MENU.map(|(label, is_collapsed)| Entry { label: label.to_owned(), is_collapsed }).into()
    }

    /// The label with the focus after typing `text`, starting at the first entry.
    fn after_typing(text: &str, gap_ms: f64) -> &'static str {
        let (mut keys, mut focused, mut at_ms) = (MenuKeys::default(), 0, 0.0);
        for letter in text.chars() {
            at_ms += gap_ms;
            focused = keys.press(&letter.to_string(), at_ms, &entries(), Some(focused)).expect("a character");
        }
        MENU[focused].0
    }

    #[test]
    fn arrows_wrap_around_and_skip_collapsed_entries() {
        for (key, from, to) in [
            ("ArrowDown", Some(0), 1),
            ("ArrowDown", Some(5), 0),
            ("ArrowDown", None, 0),
            ("ArrowUp", Some(2), 1),
            ("ArrowUp", Some(0), 5),
            ("ArrowUp", None, 5),
            ("Home", Some(3), 0),
            ("End", Some(3), 5),
        ] {
            assert_eq!(MenuKeys::default().press(key, 0.0, &entries(), from), Some(to), "{key} {from:?}");
        }
    }

    #[test]
    fn typing_finds_the_start_of_a_label_or_of_a_word() {
        for (text, label) in [
            ("Raft", "Raft consensus"),
            ("r", "Raft consensus"),
            ("sy", "synchronous replication"),
            ("majority", "leaderless (majority quorums)"),
            ("leaderless (m", "leaderless (majority quorums)"),
            ("paxos", "single-decree Paxos"),
            ("üb", "Überlingen"),
            ("x", "synchronous replication"),
        ] {
            assert_eq!(after_typing(text, 100.0), label, "{text}");
        }
    }

    #[test]
    fn a_repeated_letter_goes_through_the_visible_matches() {
        assert_eq!(after_typing("s", 100.0), "semisynchronous replication");
        assert_eq!(after_typing("ss", 100.0), "synchronous replication");
    }

    #[test]
    fn a_pause_starts_a_new_search() {
        assert_eq!(after_typing("rl", 100.0), "Raft consensus");
        assert_eq!(after_typing("rl", 2_000.0), "leaderless (local quorums)");
    }

    #[test]
    fn other_keys_are_left_to_the_page() {
        for key in ["Enter", " ", "Escape", "Tab", "PageDown"] {
            assert_eq!(MenuKeys::default().press(key, 0.0, &entries(), Some(1)), None, "{key}");
        }
        for key in ["ArrowDown", "End", "a"] {
            assert_eq!(MenuKeys::default().press(key, 0.0, &[], None), None, "{key}");
        }
    }
}
