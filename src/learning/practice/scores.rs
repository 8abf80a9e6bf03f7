//! The reader's latest results for each kind, and the choice of the next kind, which favours those that were missed.

use crate::draws::Draws;
use crate::kinds::Kind;
use crate::question::joined;

/// How many results of a kind are kept.
const KEPT: usize = 10;
/// How many of them decide how often the kind is asked.
const RECENT: usize = 3;

/// By kind's id: a digit for each result, oldest first, with 1 for a right answer. The ids of later versions are kept.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Scores(Vec<(String, String)>);

impl Scores {
    /// Reads the stored text, such as `merge=101 delivery=0`. A damaged entry is skipped.
    pub fn read(text: &str) -> Self {
        let entries = text.split(' ').filter_map(|entry| entry.split_once('='));
        let valid = entries.filter(|(_, results)| results.bytes().all(|digit| b"01".contains(&digit)));
        Self(valid.map(|(id, results)| (id.to_owned(), results.to_owned())).collect())
    }

    pub fn text(&self) -> String {
        joined(self.0.iter().map(|(id, results)| format!("{id}={results}")), " ")
    }

    fn results(&self, kind: &Kind) -> &str {
        self.0.iter().find(|(id, _)| id == kind.id).map_or("", |(_, results)| results)
    }

    pub fn add(&mut self, kind: &Kind, is_right: bool) {
        let results = format!("{}{}", self.results(kind), u8::from(is_right));
        self.set(kind.id, &results[results.len().saturating_sub(KEPT)..]);
    }

    /// Replaces the score of a chapter's quiz.
    pub fn set_quiz(&mut self, chapter: u32, right: usize, asked: usize) {
        self.set(&format!("quiz-{chapter}"), &("1".repeat(right) + &"0".repeat(asked - right)));
    }

    fn set(&mut self, id: &str, results: &str) {
        self.0.retain(|(other, _)| other != id);
        self.0.push((id.to_owned(), results.to_owned()));
    }

    /// The numbers of right answers and of all answers that are kept.
    pub fn tally(&self, kind: &Kind) -> (usize, usize) {
        (self.results(kind).matches('1').count(), self.results(kind).len())
    }

    fn weight(&self, kind: &Kind) -> usize {
        match self.results(kind) {
            "" => 2,
            results => 1 + 3 * results.bytes().rev().take(RECENT).filter(|digit| *digit == b'0').count(),
        }
    }

    /// Draws the next kind. Among three or more kinds, it is never the previous one again; two would merely alternate.
    pub fn next_kind(&self, kinds: &[&'static Kind], previous: Option<&Kind>, seed: u64) -> &'static Kind {
        let allowed = kinds.iter().filter(|kind| kinds.len() < 3 || Some(**kind) != previous);
        let lots: Vec<_> = allowed.flat_map(|kind| std::iter::repeat_n(*kind, self.weight(kind))).collect();
        Draws::new(seed, "next").pick(&lots)
    }
}
