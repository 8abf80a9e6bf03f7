//! Recognises a query that compares two things, and finds the pages about them.

use super::words::{is_stop_word, words};
use super::{Field, Index, Token, Wanted};

const SEPARATORS: [&str; 6] = ["vs", "v", "versus", "or", "over", "against"];
/// After one of these words, the next of [`JOINS`] separates the two things.
const ANNOUNCEMENTS: [&str; 7] =
    ["difference", "differences", "differ", "different", "compare", "comparison", "between"];
const JOINS: [&str; 4] = ["and", "from", "with", "to"];

/// The words before and after the separator.
fn sides(query: &str) -> Option<[String; 2]> {
    let all: Vec<String> = words(query).collect();
    let is_announced = all.iter().any(|word| ANNOUNCEMENTS.contains(&word.as_str()));
    let has_subject = |part: &[String]| part.iter().any(|word| !is_stop_word(word));
    let separates = |known: &[&str]| {
        (0..all.len()).find(|at| {
            known.contains(&all[*at].as_str()) && has_subject(&all[..*at]) && has_subject(&all[at + 1..])
        })
    };
    let at = separates(&SEPARATORS).or_else(|| separates(&JOINS).filter(|_| is_announced))?;
    // The space marks the last word as finished.
    Some([all[..at].join(" ") + " ", all[at + 1..].join(" ")])
}

impl Index {
    /// The choices between the two things of a query, or else the term for each. Empty unless it has two such things.
    pub(super) fn compared(&self, query: &str) -> Compared {
        let Some(sides) = sides(query).map(|sides| sides.map(|side| self.query_words(&side))) else {
            return Compared::default();
        };
        let best = |entry: usize, fields: &[Field], side: usize| {
            let names = self.entries[entry].passages.iter().zip(&self.passages[entry]);
            let names = names.filter(|((field, _), _)| fields.contains(field));
            names.map(|(_, name)| naming(name, &sides[side], &sides[1 - side])).fold(0.0, f64::max)
        };
        let term = |side: usize| {
            let terms = (0..self.entries.len()).filter(|entry| self.entries[*entry].is_term());
            let named = terms.map(|entry| (best(entry, &[Field::Name, Field::Synonym], side), entry));
            named.filter(|(weight, _)| *weight > 0.0).rev().max_by(|a, b| a.0.total_cmp(&b.0))
        };
        let terms = term(0).zip(term(1)).map_or(Vec::new(), |(a, b)| vec![a, b]);
        // In “Lamport timestamps vs vector clocks”, a design called “timestamps” has only a part of a term's name.
        let least: f64 = terms.iter().map(|(weight, _)| weight).sum();
        let is_choice = |entry: &usize| {
            let fit = |first, second| {
                let [a, b] = [
                    best(*entry, &[Field::FirstDesign], first),
                    best(*entry, &[Field::SecondDesign], second),
                ];
                a.min(b) > 0.0 && a + b > least - 1e-9
            };
            fit(0, 1) || fit(1, 0)
        };
        let choices = (0..self.entries.len()).filter(is_choice).collect();
        Compared { choices, terms: terms.into_iter().map(|(_, entry)| entry).collect() }
    }
}

#[derive(Default)]
pub(super) struct Compared {
    choices: Vec<usize>,
    terms: Vec<usize>,
}

impl Compared {
    /// 2 for a choice, 1 for a term, and otherwise 0.
    pub(super) fn rank(&self, entry: usize) -> u8 {
        if self.choices.contains(&entry) { 2 } else { u8::from(self.terms.contains(&entry)) }
    }
}

/// The weight of a name's words if one side of a comparison has them all, and otherwise 0. The name's last word may be on the
/// other side, as in “strong vs eventual consistency”.
fn naming(name: &[Token], own: &[Wanted], other: &[Wanted]) -> f64 {
    let weight = |side: &[Wanted], token: &Token| {
        side.iter().find(|word| word.found_in(&[*token]) > 0.0).map(|word| word.weight)
    };
    let Some((last, rest)) = name.split_last() else { return 0.0 };
    let shared = || weight(other, last).filter(|_| !rest.is_empty() && other.len() > 1);
    let weights = rest.iter().map(|token| weight(own, token)).chain([weight(own, last).or_else(shared)]);
    weights.sum::<Option<f64>>().unwrap_or_default()
}
