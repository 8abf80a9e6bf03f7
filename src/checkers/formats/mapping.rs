//! The meanings that the user gives to names in a file: which column has which meaning, and which word says which outcome.

use super::Reading;
use super::spelling::letters;
use super::table::words::Status;
use crate::formats::jsonl::Problem;
use crate::texts::files as texts;

/// The outcomes by their names in `--outcomes`, without punctuation.
const OUTCOMES: [(&str, Status); 4] = [
    ("ok", Status::Succeeded),
    ("failed", Status::Failed),
    ("unknown", Status::Unknown),
    ("notfound", Status::NotFound),
];

#[derive(Clone, Debug, Default)]
pub(super) struct Mapping<'a> {
    /// See [`Reading::columns`].
    pub(super) columns: &'a str,
    pub(super) outcomes: OutcomeWords,
}

impl<'a> Mapping<'a> {
    pub(super) fn of(reading: Reading<'a>) -> Result<Self, Problem> {
        Ok(Self { columns: reading.columns, outcomes: OutcomeWords::parse(reading.outcomes)? })
    }
}

/// A file's own words for outcomes. They take precedence over the usual words.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct OutcomeWords(Vec<(String, Status)>);

impl OutcomeWords {
    fn parse(text: &str) -> Result<Self, Problem> {
        let problem = |expected| Problem { line: 1, field: "", expected };
        let mut words = Self::default();
        for pair in text.split(',').filter(|pair| !pair.trim().is_empty()) {
            let malformed = || problem(texts::known_outcomes(pair.trim()));
            let (name, word) = pair.split_once('=').ok_or_else(malformed)?;
            let name = letters(name);
            let &(_, status) = OUTCOMES.iter().find(|(known, _)| *known == name).ok_or_else(malformed)?;
            let word = word.trim();
            if words.get(word).is_some_and(|earlier| earlier != status) {
                return Err(problem(texts::one_outcome_for(word)));
            }
            words.0.push((word.to_owned(), status));
        }
        Ok(words)
    }

    /// Punctuation counts, because a harness may write `+` and `?`, or 1 and -1.
    pub(super) fn get(&self, text: &str) -> Option<Status> {
        let is_same = |word: &str| {
            word.eq_ignore_ascii_case(text) || !word.is_ascii() && word.to_lowercase() == text.to_lowercase()
        };
        self.0.iter().find(|(word, _)| is_same(word)).map(|&(_, status)| status)
    }
}
