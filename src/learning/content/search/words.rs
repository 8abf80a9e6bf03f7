//! Splits a text into words, and reduces each word to its stem.

/// Words that say nothing about a question's subject. “All”, “no” and “one” are missing, because of `acks=all`, “no-op” and `ONE`.
const STOP_WORDS: &str = " a about also an and any anyone are arent as at be because been being between but by can cannot cant \
    could couldnt define describe did didnt compared comparison differ difference differences distributed do does doesnt dont even ever explain for from getting got had \
    happen happens has have how i if in instead into is isnt it its just me mean means my need needs of on or our please purpose rather \
    really should so some such than that the their them then there theres these they this those to \
    understand us use used using versus vs was we were what whats when whenever where whether which who why will with wont would \
    wouldnt you your ";

/// Irregular forms, numbers and synonyms. The other words of a group are indexed as its first word.
const SAME: [&str; 35] = [
    "2 two",
    "3 three",
    "4 four",
    "5 five",
    "ack acknowledge acknowledged acknowledges acknowledging acknowledgement acknowledgements acknowledgment",
    "application app apps",
    "async asynchronous asynchronously",
    "backup slave slaves standby secondary secondaries",
    "choose chose chosen",
    "come came",
    "crash die dies died dead",
    "database db dbs",
    "go goes went going",
    "hang hung",
    "hold held",
    "keep kept",
    "know knew known",
    "lose lost loss",
    "mongodb mongo",
    "node server servers machine machines",
    "overwrite overwrote overwritten",
    "pause freeze freezes froze frozen",
    "postgresql postgres",
    "primary master masters",
    "reload refresh refreshed refreshing",
    "restart reboot reboots rebooted rebooting",
    "run ran",
    "safe safer",
    "send sent",
    "sync synchronous synchronously",
    "take took taken",
    "think thought believe believes",
    "wake woke",
    "win won",
    "write wrote written",
];

/// Endings that turn a word into a related one, each with the fewest letters that must remain. The first that fits is removed.
const ENDINGS: [(&str, usize); 17] = [
    ("ability", 3),
    ("able", 3),
    ("ation", 5),
    ("ator", 5),
    ("ate", 5),
    ("at", 5),
    ("ency", 5),
    ("ence", 5),
    ("ment", 5),
    ("ent", 5),
    ("ance", 5),
    ("ant", 5),
    ("icity", 4),
    ("ic", 4),
    ("ity", 6),
    ("ion", 5),
    ("ure", 4),
];

/// A text in pieces that alternate between punctuation and a word. It starts with punctuation, which may be empty.
///
/// Every sign but an apostrophe separates words, so `w:majority`, `w=majority` and `{ w: "majority" }` are the same two words.
pub(super) fn pieces(text: &str) -> Vec<&str> {
    let (mut pieces, mut start) = (Vec::new(), 0);
    for (at, letter) in text.char_indices() {
        let is_in_word = pieces.len() % 2 == 1;
        if is_in_word != (letter.is_alphanumeric() || is_in_word && matches!(letter, '\'' | '’')) {
            pieces.push(&text[start..at]);
            start = at;
        }
    }
    pieces.push(&text[start..]);
    pieces
}

/// In lower case, and without apostrophes.
pub(super) fn normalised(word: &str) -> String {
    word.replace(['’', '\''], "").to_ascii_lowercase()
}

/// The normalised words of a text.
pub(super) fn words(text: &str) -> impl Iterator<Item = String> {
    pieces(text).into_iter().skip(1).step_by(2).map(normalised)
}

pub(super) fn is_stop_word(word: &str) -> bool {
    STOP_WORDS.split(' ').any(|stop_word| stop_word == word)
}

/// Removes a word's endings, much like Porter's stemmer, so that “replicas”, “replicated” and “replication” are the same.
pub(super) fn stem(word: &str) -> &str {
    let group = SAME.iter().find(|group| group.split(' ').any(|other| other == word));
    let mut word = group.and_then(|group| group.split(' ').next()).unwrap_or(word);
    if !["ss", "us", "is"].iter().any(|ending| word.ends_with(ending)) {
        word = without(word, "s", 3).unwrap_or(word);
    }
    if let Some(rest) = without(word, "ing", 3).or_else(|| without(word, "ed", 3)) {
        // “Committed” loses a t, but “missed” and “added” keep both letters.
        let is_doubled =
            rest.len() > 3 && ["gg", "nn", "pp", "rr", "tt"].iter().any(|end| rest.ends_with(end));
        word = &rest[..rest.len() - usize::from(is_doubled)];
    }
    word = without(word, "ly", 5).unwrap_or(word);
    // “Replica” must meet “replic-ation”, so a last letter goes before “-ic” does.
    for _ in 0..2 {
        word = ENDINGS.iter().find_map(|(ending, least)| without(word, ending, *least)).unwrap_or(word);
        word = ["ie", "e", "y", "i", "a"].iter().find_map(|ending| without(word, ending, 3)).unwrap_or(word);
    }
    without(word, "iz", 6).or_else(|| without(word, "is", 6)).unwrap_or(word)
}

fn without<'a>(word: &'a str, ending: &str, least: usize) -> Option<&'a str> {
    word.strip_suffix(ending).filter(|rest| rest.len() >= least)
}
