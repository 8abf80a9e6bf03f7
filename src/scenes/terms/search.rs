//! Finds terms by what people type: names, questions, plain words, and all of these with a slip of the finger.
//!
//! A term has many phrases: its names, its questions with their answers, what people type instead, and the sentence that
//! explains it. The best phrase decides, by how much of it and of the query are the same words (Dice's coefficient). A
//! word counts the more, the fewer terms have it. That the words stand anywhere in a term counts too, but less.

use std::collections::BTreeMap;

use netsplit_sim::sorting::InOrder;

use super::Term;

/// How much a phrase tells by what it is.
const NAME: f64 = 1.0;
const OTHER_NAME: f64 = 0.95;
const QUESTION: f64 = 0.9;
const RELATED: f64 = 0.9;
const TYPED: f64 = 0.85;
const SENTENCE: f64 = 0.7;
const ANSWER: f64 = 0.6;
/// How much words count that stand anywhere in a term.
const ANYWHERE: f64 = 0.25;
/// The most terms that are found, and how good the last may be, compared with the first.
const MOST: usize = 8;
const NEAR: f64 = 0.35;

/// Words of questions, and of the field as a whole: they tell no term from another.
const COMMON: &str = " a an and are as at be between but can could define describe did difference distributed do does \
    explain for from has have how i if in is it its mean means my of on or should system systems that the their then \
    there this to versus vs was what when where which who why will with you your ";

pub struct Index {
    terms: Vec<Term>,
    phrases: Vec<Phrase>,
    /// What a word counts.
    weights: BTreeMap<String, f64>,
}

struct Phrase {
    term: usize,
    words: Vec<String>,
    tells: f64,
}

/// A word of the query.
struct Asked<'a> {
    weight: f64,
    /// The known words that it may stand for, and how surely.
    known: BTreeMap<&'a str, f64>,
}

impl Index {
    pub fn new(terms: Vec<Term>) -> Self {
        let mut phrases = Vec::new();
        for (place, term) in terms.iter().enumerate() {
            let mut add = |text: &str, tells, is_name| {
                let words = words(text);
                // Some write “splitbrain”.
                if let ([one, other], true) = (&words[..], is_name) {
                    phrases.push(Phrase { term: place, words: vec![format!("{one}{other}")], tells });
                }
                phrases.push(Phrase { term: place, words, tells });
            };
            add(&term.name, NAME, true);
            add(&term.says, SENTENCE, false);
            term.also.iter().for_each(|name| add(name, OTHER_NAME, true));
            term.related.iter().for_each(|name| add(name, RELATED, true));
            term.typed.iter().for_each(|text| add(text, TYPED, false));
            for question in &term.questions {
                add(&question.ask, QUESTION, false);
                add(&question.say, ANSWER, false);
            }
        }
        let mut having: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for phrase in &phrases {
            for word in &phrase.words {
                let terms = having.entry(word.clone()).or_default();
                if terms.last() != Some(&phrase.term) {
                    terms.push(phrase.term);
                }
            }
        }
        let weight = |having: Vec<usize>| libm::log(1.0 + terms.len() as f64 / having.len() as f64);
        let weights = having.into_iter().map(|(word, having)| (word, weight(having))).collect();
        Self { terms, phrases, weights }
    }

    /// All terms, by topic.
    pub fn terms(&self) -> &[Term] {
        &self.terms
    }

    /// The terms that a query may mean, the likeliest first.
    pub fn find(&self, query: &str) -> Vec<&Term> {
        let words = words(query);
        let asked: Vec<Asked<'_>> = words
            .iter()
            .enumerate()
            .map(|(place, word)| self.asked(word, place + 1 == words.len()))
            .collect();
        let whole: f64 = asked.iter().map(|word| word.weight).sum();
        let mut best = vec![0.0_f64; self.terms.len()];
        let mut anywhere = vec![vec![0.0_f64; asked.len()]; self.terms.len()];
        for phrase in &self.phrases {
            let mut same = 0.0;
            for (word, anywhere) in asked.iter().zip(&mut anywhere[phrase.term]) {
                let sure = |known: &String| word.known.get(known.as_str()).copied().unwrap_or_default();
                let sure = phrase.words.iter().map(sure).fold(0.0, f64::max);
                same += word.weight * sure;
                *anywhere = anywhere.max(word.weight * sure * phrase.tells);
            }
            let length: f64 = phrase.words.iter().map(|word| self.weights[word]).sum();
            if same > 0.0 {
                best[phrase.term] = best[phrase.term].max(phrase.tells * 2.0 * same / (whole + length));
            }
        }
        let good = |term: usize| best[term] + ANYWHERE * anywhere[term].iter().sum::<f64>() / whole;
        let mut found: Vec<(f64, &Term)> = (0..best.len())
            .filter(|term| best[*term] > 0.0)
            .map(|term| (good(term), &self.terms[term]))
            .collect();
        found.put_in_order_by(|(a, _), (b, _)| b.total_cmp(a));
        let least = found.first().map_or(0.0, |(first, _)| first * NEAR);
        found.into_iter().take_while(|(good, _)| *good >= least).take(MOST).map(|(_, term)| term).collect()
    }

    fn asked(&self, word: &str, is_last: bool) -> Asked<'_> {
        let alike = self.weights.keys().map(|known| (known.as_str(), alike(word, known, is_last)));
        let known: BTreeMap<&str, f64> = alike.filter(|(_, sure)| *sure > 0.0).collect();
        let weight = |word: &str| self.weights.get(word).copied();
        let nearest = || known.keys().filter_map(|word| weight(word)).fold(0.0, f64::max);
        Asked { weight: weight(word).unwrap_or_else(nearest), known }
    }
}

/// The words of a text in small letters, without those that are in every question.
fn words(text: &str) -> Vec<String> {
    let text = text.to_lowercase().replace(['’', '\''], "");
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
    let number = |word| match word {
        "two" => "2",
        "three" => "3",
        "four" => "4",
        "five" => "5",
        _ => word,
    };
    words.filter(|word| !COMMON.contains(&format!(" {word} "))).map(|word| number(word).to_owned()).collect()
}

/// How surely a typed word stands for a known one, from 0 to 1.
fn alike(typed: &str, known: &str, is_last: bool) -> f64 {
    let (length, other) = (typed.chars().count(), known.chars().count());
    let (shorter, longer) = (length.min(other), length.max(other));
    if typed == known {
        return 1.0;
    }
    // The last word may not be finished yet.
    if (length >= 4 || is_last && length >= 2) && known.starts_with(typed) {
        return 0.9;
    }
    let beginning = typed.chars().zip(known.chars()).take_while(|(a, b)| a == b).count();
    // “Replicas” and “replication”.
    if beginning >= 4 && 5 * beginning >= 3 * longer {
        return 0.85;
    }
    let slips = if longer < 8 { 1 } else { 2 };
    let is_slip = shorter >= 4 && longer - shorter <= slips && strsim::osa_distance(typed, known) <= slips;
    if is_slip { 0.75 } else { 0.0 }
}
