//! The screen's words that the rules depend on, and the ways to find names and numbers in a text.

use crate::state::page::emphasis::plain;

/// Each follows the name of a node that has the role.
pub(super) const IS_LEADER: &str = ", the leader,";
pub(super) const IS_PRIMARY: &str = ", the primary,";
/// Each precedes a value.
pub(super) const BEFORE_VALUE: [&str; 5] = [" = ", "write of ", " read ", " wrote ", " by "];
pub(super) const BEHIND: &str = " behind";

pub(super) const SEPARATES: &str = "partition separate";
/// Each precedes the shards whose writes have paused.
pub(super) const SHARDS_PAUSED: [&str; 3] = ["Writes to ", "Writes are paused on ", "Writes resumed on "];
pub(super) const SLOWER: &str = "Writes are slower";
pub(super) const ROUND_TRIP: &str = " ms round trip";
/// Each follows a count.
pub(super) const CLIENTS: &str = " clients";
pub(super) const KEYS: &str = " keys";
pub(super) const SHARDS: &str = " shards";

/// A text as a wide screen shows it, with ordinary spaces.
pub(super) fn words(text: &str) -> String {
    plain(text).replace('\u{a0}', " ")
}

pub(super) fn has_word(text: &str, word: &str) -> bool {
    text.match_indices(word).any(|(at, _)| {
        !text[..at].ends_with(char::is_alphanumeric)
            && !text[at + word.len()..].starts_with(char::is_alphanumeric)
    })
}

/// The number before each occurrence of a phrase.
pub(super) fn numbers_before<'a>(text: &'a str, phrase: &'a str) -> impl Iterator<Item = f64> {
    text.match_indices(phrase)
        .filter_map(|(at, _)| text[..at].rsplit(' ').next()?.replace(',', "").parse().ok())
}

/// The values that a text names, as it spells them: `3` or `v3`.
pub(super) fn values_in(text: &str) -> Vec<&str> {
    let starts = BEFORE_VALUE.iter().flat_map(|phrase| text.match_indices(phrase));
    let words = starts.filter_map(|(at, phrase)| text[at + phrase.len()..].split([' ', ',', '.']).next());
    let prefixed = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| word.starts_with('v'));
    words.chain(prefixed).filter(|word| number_of(word).is_some()).collect()
}

pub(super) fn number_of(value: &str) -> Option<u64> {
    value.trim_start_matches('v').parse().ok()
}
