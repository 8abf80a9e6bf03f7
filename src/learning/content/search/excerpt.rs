//! Chooses the passage that a result shows, and marks the words that matched.

use super::words::{normalised, pieces};
use super::{Field, Hit, Index, Wanted};

/// A question beats a sentence with the same words, because its answer comes with it.
const QUESTION: f64 = 1.01;
/// A summary answers its page's question, so except for a term, another passage replaces it only if it adds this fraction of the query's weight.
const ADDED: f64 = 0.2;

impl Index {
    /// Its excerpt is the sentence with the most of those query words that the entry's name lacks, or else its summary.
    pub(super) fn hit(&self, entry: usize, query: &str, words: &[Wanted]) -> Hit<'_> {
        let (page, tokens) = (&self.entries[entry], &self.passages[entry]);
        let margin =
            if page.is_term() { 0.0 } else { ADDED } * words.iter().map(|word| word.weight).sum::<f64>();
        let (mut best, table) = ((-1.0, 0), page.table_with(query));
        for (place, (field, _)) in page.passages.iter().enumerate() {
            let unnamed = words.iter().filter(|word| word.found_in(&tokens[0]) == 0.0);
            let found: f64 = unnamed.map(|word| word.weight * word.found_in(&tokens[place])).sum();
            let score = match field {
                _ if table == Some(place) => f64::INFINITY,
                Field::Question => found * QUESTION,
                Field::Summary => found + margin,
                Field::Sentence => found,
                _ => continue,
            };
            if score > best.0 {
                best = (score, place);
            }
        }
        let ((anchor, part), place) = (page.part_of(best.1), best.1);
        let is_question = |place: usize| page.passages[place].0 == Field::Question;
        let shown = match &page.passages[place..] {
            _ if best.0 < 0.0 => &[],
            // These parts are short, and one sentence would give only half of a difference or a reason.
            _ if !anchor.is_empty() && (page.is_term() || is_question(part.start)) => &page.passages[part],
            [_, _, ..] if is_question(place) => &page.passages[place..place + 2],
            _ => &page.passages[place..=place],
        };
        let text = shown.iter().map(|(_, text)| text.as_str()).collect::<Vec<_>>().join(" ");
        Hit { entry: page, anchor, excerpt: self.highlighted(&text, words) }
    }

    fn highlighted(&self, text: &str, words: &[Wanted]) -> Vec<String> {
        let (mut excerpt, mut plain) = (Vec::new(), String::new());
        for piece in pieces(text) {
            let token = self.vocabulary.get(&normalised(piece)).copied().flatten();
            if words.iter().any(|word| word.found_in(token.as_slice()) > 0.0) {
                excerpt.extend([std::mem::take(&mut plain), piece.to_owned()]);
            } else {
                plain.push_str(piece);
            }
        }
        excerpt.push(plain);
        excerpt
    }
}
