//! The screen's words that the rules depend on, and the ways to find names and numbers in a text.

use crate::state::page::emphasis::plain;

/// Each blames replication lag.
pub(super) const LAG: [&str; 6] = [
    "takes time to arrive",
    "eplication lag",
    "replicas late",
    "before they reach every replica",
    "was lagging",
    "before the write had reached",
];
/// It follows the number of writes that lag has lost.
pub(super) const LOST_TO_LAG: &str = " to replication lag";
pub(super) const CACHE: &str = "cache";
/// Each follows the name of a node that has the role.
pub(super) const IS_LEADER: &str = ", the leader,";
pub(super) const IS_PRIMARY: &str = ", the primary,";
/// A step about a request has one of these, and one about a write's later fate has one of [`FATES`].
pub(super) const REQUESTS: [&str; 3] = [" read", " write", " wrote"];
pub(super) const FATES: [&str; 3] = [OVERWRITTEN, " lost", " discarded"];
pub(super) const OVERWRITTEN: &str = "overwritten";
/// Each precedes a value.
pub(super) const BEFORE_VALUE: [&str; 5] = [" = ", "write of ", " read ", " wrote ", " by "];
pub(super) const BEHIND: &str = " behind";
pub(super) const REPAIRS: [&str; 3] = ["read repair", "hint", "anti-entropy"];
pub(super) const SEPARATES: &str = "partition separate";
/// Each says that clients get no service.
pub(super) const UNSERVED: [&str; 3] = ["n’t being served", "can’t write", " cut off from "];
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

pub(super) fn has_any(text: &str, phrases: &[&str]) -> bool {
    phrases.iter().any(|phrase| text.contains(phrase))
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
