//! The site's search. It finds pages by their names, by questions and by the words of their explanations.
//!
//! A page's score is the sum of two parts, each between 0 and 1 before it is weighted:
//!
//! - BM25F over all of its text, which finds the answer to a long question. Adjacent words also count as a pair.
//! - The overlap between the query and its closest passage (Dice's coefficient, weighted by how rare each word is), which puts
//!   the page that has the query as its name or as one of its questions first.
//!
//! A query that compares two things gets the choice between them first, and then the two terms.
//!
//! The manual's pages don't count in how rare a word is, or in a field's usual length. So they don't reorder the other results,
//! unless the query has a word or a pair that only the manual uses.

mod comparison;
mod entry;
mod excerpt;
mod texts;
mod words;

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use netsplit_scenario::problem::one_of;
use netsplit_sim::collections::sorting::InOrder;

pub use entry::{Entry, Field, MANUAL, UNLIKE, read, write};
use words::{is_stop_word, normalised, pieces, stem, words};

/// BM25's parameters: how soon repeating a word stops helping, and how much a long field is discounted.
const K1: f64 = 2.0;
const B: f64 = 0.5;
/// The weight of a pair of adjacent words, compared with a single word.
const PAIR: f64 = 0.4;
/// The weight of the closest passage, compared with BM25F.
const OVERLAP: f64 = 0.5;
/// How much a word counts if the typed word is only its beginning, or is misspelt.
const PREFIX: f64 = 0.9;
const TYPO: f64 = 0.75;
/// The best result is weak if its name and any one of its passages have less than this fraction of the query's weight.
const WEAK: f64 = 0.55;
/// A finished word needs this many letters to match the words that it begins.
const SHORTEST_PREFIX: usize = 4;
/// The most results above a page of the manual that the query names.
const ABOVE_MANUAL: usize = 4;
/// The most unknown words that the line above the results names.
const MOST_NAMED: usize = 3;
/// A result needs this fraction of the best score.
const CUTOFF: f64 = 0.2;

impl Field {
    /// How many occurrences a word in this field counts as in BM25F, and the factor for the passage's overlap.
    fn weights(self) -> (f64, f64) {
        match self {
            Self::Name => (6.0, 1.0),
            Self::Synonym => (4.0, 0.95),
            Self::Keyword => (2.5, 0.85),
            Self::FirstDesign | Self::SecondDesign => (1.5, 0.6),
            Self::Summary => (2.0, 0.7),
            Self::Question => (2.0, 0.85),
            Self::Sentence | Self::Detail => (1.0, 0.6),
        }
    }
}

/// The number of a stem, or of a pair of adjacent stems.
type Token = usize;

pub struct Index {
    entries: Vec<Entry>,
    /// The stems in each passage of each entry.
    passages: Vec<Vec<Vec<Token>>>,
    /// Each word as it is written, with its stem. A stop word has none.
    vocabulary: BTreeMap<String, Option<Token>>,
    stems: BTreeMap<String, Token>,
    pairs: BTreeMap<(Token, Token), Token>,
    /// For each token, the entries that contain it, with its weighted frequency there.
    postings: Vec<Vec<(usize, f64)>>,
    /// The number of entries outside the manual, and for each token, how many of them contain it.
    counted: usize,
    counts: Vec<usize>,
}

pub struct Hit<'a> {
    pub entry: &'a Entry,
    /// The id of the element that has the excerpt. Empty for the top of the page.
    pub anchor: &'a str,
    /// The sentence that matched, in pieces. Every second piece is a word that matched.
    pub excerpt: Vec<String>,
}

impl Hit<'_> {
    /// Relative to the site's root.
    pub fn address(&self) -> String {
        if self.anchor.is_empty() {
            self.entry.path.clone()
        } else {
            format!("{}#{}", self.entry.path, self.anchor)
        }
    }
}

/// A word of the query, or a pair of its words.
struct Wanted {
    weight: f64,
    /// The indexed tokens that it may match, each with its weight.
    tokens: Vec<(Token, f64)>,
}

impl Wanted {
    /// How well the best of these tokens matches, from 0 to 1.
    fn found_in(&self, tokens: &[Token]) -> f64 {
        let found = self.tokens.iter().filter(|(token, _)| tokens.contains(token));
        found.map(|(_, factor)| *factor).fold(0.0, f64::max)
    }
}

impl Index {
    pub fn new(entries: Vec<Entry>) -> Self {
        let mut index = Self {
            entries: Vec::new(),
            passages: Vec::new(),
            vocabulary: BTreeMap::new(),
            stems: BTreeMap::new(),
            pairs: BTreeMap::new(),
            postings: Vec::new(),
            counted: entries.iter().filter(|entry| !entry.is_manual()).count(),
            counts: Vec::new(),
        };
        let mut lengths = vec![[0.0; Field::ALL.len()]; entries.len()];
        for (entry, lengths) in entries.iter().zip(&mut lengths) {
            let mut passages = Vec::new();
            for (field, text) in &entry.passages {
                let tokens: Vec<Token> = words(text).filter_map(|word| index.add_word(word)).collect();
                lengths[*field as usize] += tokens.len() as f64;
                passages.push(tokens);
            }
            index.passages.push(passages);
        }
        let averages = Field::ALL.map(|field| {
            let counted = lengths.iter().zip(&entries).filter(|(_, entry)| !entry.is_manual());
            let used = counted.map(|(lengths, _)| lengths[field as usize]).filter(|length| *length > 0.0);
            used.clone().sum::<f64>() / used.count() as f64
        });
        for (number, entry) in entries.iter().enumerate() {
            for ((field, _), tokens) in entry.passages.iter().zip(index.passages[number].clone()) {
                let length = lengths[number][*field as usize] / averages[*field as usize];
                index.add_passage(number, &tokens, field.weights().0 / (1.0 - B + B * length));
            }
        }
        let count = |found: &Vec<(usize, f64)>| {
            found.iter().filter(|(entry, _)| !entries[*entry].is_manual()).count()
        };
        let counts = index.postings.iter().map(count).collect();
        Self { entries, counts, ..index }
    }

    fn add_word(&mut self, word: String) -> Option<Token> {
        *self.vocabulary.entry(word).or_insert_with_key(|word| {
            let next = self.stems.len();
            (!is_stop_word(word)).then(|| *self.stems.entry(stem(word).to_owned()).or_insert(next))
        })
    }

    /// Pairs are numbered after the stems, so all words must have been added.
    fn add_passage(&mut self, entry: usize, stems: &[Token], frequency: f64) {
        let mut tokens = stems.to_vec();
        for pair in stems.windows(2) {
            let next = self.stems.len() + self.pairs.len();
            tokens.push(*self.pairs.entry((pair[0], pair[1])).or_insert(next));
        }
        self.postings.resize(self.stems.len() + self.pairs.len(), Vec::new());
        for token in tokens {
            match self.postings[token].last_mut() {
                Some((last, sum)) if *last == entry => *sum += frequency,
                _ => self.postings[token].push((entry, frequency)),
            }
        }
    }

    /// The best results first.
    pub fn find(&self, query: &str) -> Vec<Hit<'_>> {
        let words = self.query_words(query);
        self.ranked(query, &words).into_iter().map(|entry| self.hit(entry, query, &words)).collect()
    }

    fn ranked(&self, query: &str, words: &[Wanted]) -> Vec<usize> {
        let pairs = words.windows(2).filter_map(|pair| self.query_pair(&pair[0], &pair[1]));
        let mut scores = vec![0.0; self.entries.len()];
        let mut total = 0.0;
        for wanted in words.iter().chain(&pairs.collect::<Vec<_>>()) {
            total += wanted.weight;
            for (score, frequency) in scores.iter_mut().zip(self.frequencies(&wanted.tokens)) {
                *score += wanted.weight * frequency / (frequency + K1);
            }
        }
        // In “bully algorithm”, the unknown word is the subject. The other word would only find unrelated algorithms.
        let needs_name = self.is_mostly_unknown(query);
        // The manual's titles, such as “Protocols”, are too general to be a subject.
        let is_subject = |entry: usize| !self.entries[entry].is_manual() && self.is_named(entry, words);
        let fits = |(entry, score): &(usize, f64)| *score > 0.0 && (!needs_name || is_subject(*entry));
        let (compared, mut ranked) = (self.compared(query), Vec::new());
        for (entry, bm25) in scores.into_iter().enumerate().filter(fits) {
            let score = bm25 / total + OVERLAP * self.best_overlap(entry, words);
            ranked.push((score * f64::from(self.entries[entry].priority), entry));
        }
        ranked.put_in_order_by(|(a, _), (b, _)| b.total_cmp(a));
        let least = ranked.first().map_or(0.0, |(best, _)| best * CUTOFF);
        ranked.retain(|(score, entry)| *score >= least || compared.rank(*entry) > 0);
        ranked.put_in_order_by(|(_, a), (_, b)| compared.rank(*b).cmp(&compared.rank(*a)));
        self.with_manual_in_view(ranked.into_iter().map(|(_, entry)| entry).collect(), query, words)
    }

    /// Moves up the manual's pages that document the typed setting, or else the page that the query names, because terms and examples
    /// can fill the screen.
    fn with_manual_in_view(&self, mut ranked: Vec<usize>, query: &str, words: &[Wanted]) -> Vec<usize> {
        let all = 0..self.entries.len();
        let mut moved: Vec<usize> =
            all.filter(|entry| self.entries[*entry].table_with(query).is_some()).collect();
        let is_named = |entry: &&usize| self.entries[**entry].is_manual() && self.is_named(**entry, words);
        let named = ranked.iter().find(is_named).filter(|entry| !moved.contains(entry));
        moved.splice(..0, named.copied());
        // Only a setting has an underscore.
        let limit = if query.contains('_') { 0 } else { ABOVE_MANUAL };
        let mut rest = ranked.split_off(limit.min(ranked.len()));
        moved.retain(|entry| !ranked.contains(entry));
        rest.retain(|entry| !moved.contains(entry));
        [ranked, moved, rest].concat()
    }

    /// Whether even the best result has only scattered words of the query.
    fn is_weak(&self, query: &str) -> bool {
        let words = self.query_words(query);
        let Some(&entry) = self.ranked(query, &words).first() else { return false };
        let passages = self.entries[entry].passages.iter().zip(&self.passages[entry]);
        let is_name = |field: &Field| matches!(field, Field::Name | Field::Synonym);
        let names: Vec<Token> = passages
            .filter(|((field, _), _)| is_name(field))
            .flat_map(|(_, tokens)| tokens)
            .copied()
            .collect();
        let covered = |tokens: &Vec<Token>| {
            words
                .iter()
                .map(|word| word.weight * word.found_in(tokens).max(word.found_in(&names)))
                .sum::<f64>()
        };
        let most = self.passages[entry].iter().map(covered).fold(0.0, f64::max);
        most < WEAK * words.iter().map(|word| word.weight).sum::<f64>()
            && self.compared(query).rank(entry) == 0
    }

    /// The line above a query's results. It names the words that the index lacks, and says if the match is weak.
    pub fn status(&self, query: &str, results: usize) -> String {
        let unknown = self.unknown_words(query);
        let quoted: Vec<String> = unknown.iter().take(MOST_NAMED).map(|word| format!("“{word}”")).collect();
        let named = one_of(quoted.iter().map(String::as_str));
        match (unknown.is_empty(), results) {
            (true, 0) => texts::NOTHING.to_owned(),
            (true, _) if self.is_weak(query) => texts::WEAK.to_owned(),
            (true, 1) => texts::ONE_RESULT.to_owned(),
            (true, _) => texts::results(results),
            (false, 0) => texts::not_covered(named),
            (false, _) => texts::closest(named),
        }
    }

    /// The words of a query, as typed, that aren't in the index in any form. They may be misspelt.
    fn unknown_words<'a>(&self, query: &'a str) -> Vec<&'a str> {
        let typed: Vec<String> = words(query).collect();
        let is_unknown = |place: usize| {
            let word = &typed[place];
            let is_unfinished = place + 1 == typed.len() && query.ends_with(char::is_alphanumeric);
            let is_prefix = || self.vocabulary.keys().any(|known| known.starts_with(word));
            let mut pairs = typed[place.saturating_sub(1)..].windows(2).take(place.min(1) + 1);
            !(is_stop_word(word)
                || word.chars().all(char::is_numeric)
                || self.token(word).is_some()
                || self.split(word).is_some()
                || pairs.any(|pair| self.vocabulary.contains_key(&pair.concat()))
                || (is_unfinished || word.len() >= SHORTEST_PREFIX) && is_prefix())
        };
        let as_typed = pieces(query).into_iter().skip(1).step_by(2).enumerate();
        as_typed.filter(|(place, _)| is_unknown(*place)).map(|(_, word)| word).collect()
    }

    /// Whether a query has words that resemble nothing in the index, and at most one other word that isn't a stop word.
    fn is_mostly_unknown(&self, query: &str) -> bool {
        let unknown = self.unknown_words(query);
        let unmatched = unknown.iter().filter(|word| self.similar(&normalised(word), false).is_empty());
        let (unmatched, all) = (unmatched.count(), words(query).filter(|word| !is_stop_word(word)).count());
        unmatched > 0 && all <= unmatched + 1
    }

    /// Whether the query contains the entry's whole name, or a whole synonym or keyword.
    fn is_named(&self, entry: usize, words: &[Wanted]) -> bool {
        let is_typed = |token: &Token| words.iter().any(|word| word.found_in(&[*token]) > 0.0);
        self.entries[entry].passages.iter().zip(&self.passages[entry]).any(|((field, _), tokens)| {
            matches!(field, Field::Name | Field::Synonym | Field::Keyword)
                && !tokens.is_empty()
                && tokens.iter().all(is_typed)
        })
    }

    fn token(&self, word: &str) -> Option<Token> {
        self.stems.get(stem(word)).copied()
    }

    /// BM25's inverse document frequency of a token that this many entries contain.
    fn rarity(&self, count: usize) -> f64 {
        libm::log((self.counted as f64 + 1.0) / (count as f64 + 0.5))
    }

    /// For each entry, the frequency of the token that it matches best.
    fn frequencies(&self, tokens: &[(Token, f64)]) -> Vec<f64> {
        let mut frequencies = vec![0.0_f64; self.entries.len()];
        for (token, factor) in tokens {
            for (entry, frequency) in &self.postings[*token] {
                frequencies[*entry] = frequencies[*entry].max(frequency * factor);
            }
        }
        frequencies
    }

    fn wanted(&self, tokens: Vec<(Token, f64)>, factor: f64) -> Option<Wanted> {
        let frequencies = self.frequencies(&tokens);
        let mut found = self.entries.iter().zip(frequencies).filter(|(_, frequency)| *frequency > 0.0);
        let count = found.clone().filter(|(entry, _)| !entry.is_manual()).count();
        found.next().map(|_| Wanted { weight: factor * self.rarity(count), tokens })
    }

    /// Leaves out stop words, and words that resemble nothing in the index.
    fn query_words(&self, query: &str) -> Vec<Wanted> {
        let typed: Vec<String> = words(query).collect();
        let mut all = Vec::new();
        for (place, word) in typed.iter().enumerate().filter(|(_, word)| !is_stop_word(word)) {
            let next = typed.get(place + 1);
            let is_unfinished = next.is_none() && query.ends_with(char::is_alphanumeric);
            let may_continue = is_unfinished && (all.is_empty() || !self.vocabulary.contains_key(word));
            match (self.token(word), self.split(word)) {
                (Some(token), _) => all.push(self.completed(word, token, may_continue)),
                (None, Some(halves)) => all.extend(halves.map(|token| vec![(token, 1.0)])),
                (None, None) => all.push(self.similar(word, is_unfinished)),
            }
            // “Time out” also finds “timeout”.
            let joined = next.filter(|next| !is_stop_word(next)).map(|next| format!("{word}{next}"));
            all.extend(
                joined.and_then(|joined| *self.vocabulary.get(&joined)?).map(|token| vec![(token, 1.0)]),
            );
        }
        all.into_iter().filter_map(|tokens| self.wanted(tokens, 1.0)).collect()
    }

    fn query_pair(&self, first: &Wanted, second: &Wanted) -> Option<Wanted> {
        let mut tokens = Vec::new();
        for (a, a_factor) in &first.tokens {
            for (b, b_factor) in &second.tokens {
                tokens.extend(self.pairs.get(&(*a, *b)).map(|pair| (*pair, a_factor * b_factor)));
            }
        }
        self.wanted(tokens, PAIR)
    }

    /// A word with a known stem, which may still be the beginning of another word: “com” matches both “come” and “commit”.
    fn completed(&self, word: &str, token: Token, may_continue: bool) -> Vec<(Token, f64)> {
        let longer = self.known_words().filter(|(known, _)| may_continue && known.starts_with(word));
        longer.map(|(_, other)| (other, PREFIX * TYPO)).chain([(token, 1.0)]).collect()
    }

    /// The two words of a pair that was typed as one, such as “splitbrain” or `writeConcern`.
    fn split(&self, word: &str) -> Option<[Token; 2]> {
        word.char_indices().skip(1).find_map(|(at, _)| {
            let [first, second] = [&word[..at], &word[at..]].map(|half| *self.vocabulary.get(half)?);
            self.pairs.contains_key(&(first?, second?)).then_some([first?, second?])
        })
    }

    /// The words that an unknown word may be the beginning of, or a misspelling of.
    fn similar(&self, word: &str, is_unfinished: bool) -> Vec<(Token, f64)> {
        let may_be_prefix = word.len() >= if is_unfinished { 2 } else { SHORTEST_PREFIX };
        let typos = if word.len() < 8 { 1 } else { 2 };
        let is_typo = |known: &str| {
            // People rarely mistype a first letter, and “bully” doesn't mean “fully”.
            word.chars().next() == known.chars().next()
                && word.len().min(known.len()) >= 4
                && word.len().abs_diff(known.len()) <= typos
                && strsim::osa_distance(word, known) <= typos
        };
        let similar = |(known, token): (&str, Token)| match known {
            _ if may_be_prefix && known.starts_with(word) => Some((token, PREFIX)),
            _ => is_typo(known).then_some((token, TYPO)),
        };
        self.known_words().filter_map(similar).collect()
    }

    fn known_words(&self) -> impl Iterator<Item = (&str, Token)> {
        self.vocabulary.iter().filter_map(|(word, token)| Some((word.as_str(), (*token)?)))
    }

    fn best_overlap(&self, entry: usize, words: &[Wanted]) -> f64 {
        let overlap = |((field, _), tokens): (&(Field, String), &Vec<Token>)| {
            let of_query = words.iter().map(|word| (word.weight, word.found_in(tokens)));
            let of_passage = tokens.iter().map(|token| {
                let found = words.iter().map(|word| word.found_in(&[*token])).fold(0.0, f64::max);
                (self.rarity(self.counts[*token]), found)
            });
            let (shared, all) = of_query
                .chain(of_passage)
                .fold((0.0, 0.0), |(shared, all), (weight, found)| (shared + weight * found, all + weight));
            field.weights().1 * shared / all
        };
        self.entries[entry].passages.iter().zip(&self.passages[entry]).map(overlap).fold(0.0, f64::max)
    }
}
