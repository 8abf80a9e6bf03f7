//! The reader's answers to a quiz, and the list of the quizzes that they can continue.

use crate::question::joined;
use crate::quiz::Quiz;

/// Ends an attempt's text while the reader is still on a missed question.
const REVIEWING: char = '?';
/// How many unfinished quizzes are kept.
const KEPT: usize = 20;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attempt {
    /// Whether each answer so far was right.
    pub results: Vec<bool>,
    /// The index of the open question. On the score's page, it is past the last one.
    pub current: usize,
}

impl Attempt {
    /// Reads the stored text, such as `110?`, for a quiz with this number of questions.
    pub fn read(text: &str, length: usize) -> Self {
        let digits = text.trim_end_matches(REVIEWING).bytes();
        let results: Vec<_> = digits.take(length).map(|digit| digit == b'1').collect();
        let is_reviewing = text.ends_with(REVIEWING) && results.last() == Some(&false);
        Self { current: results.len() - usize::from(is_reviewing), results }
    }

    /// A missed question stays open, so that the reader can come back to it from its scene.
    pub fn text(&self) -> String {
        let digits = self.results.iter().map(|is_right| if *is_right { '1' } else { '0' });
        digits.chain(self.is_on_missed_question().then_some(REVIEWING)).collect()
    }

    /// Whether the first question is answered, but not yet the last.
    pub fn is_unfinished(&self, length: usize) -> bool {
        (1..length).contains(&self.results.len())
    }

    pub fn is_on_missed_question(&self) -> bool {
        self.results.get(self.current) == Some(&false)
    }

    /// Whether the other has more answers, or has left the missed question that is still open here.
    pub fn is_behind(&self, other: &Self) -> bool {
        let position = |one: &Self| (one.results.len(), !one.is_on_missed_question());
        position(self) < position(other)
    }
}

/// Each quiz's [code](Quiz::code) with its attempt's text, latest last. The quizzes of later versions are kept.
#[derive(Debug, Default)]
pub struct UnfinishedQuizzes(Vec<(String, String)>);

impl UnfinishedQuizzes {
    /// Reads the stored text, such as `v4/r15/c1/7=110? v3/r15/42=1`. A damaged entry is skipped.
    pub fn read(text: &str) -> Self {
        let entries = text.split(' ').filter_map(|entry| entry.split_once('='));
        let valid = entries.filter(|(_, attempt)| attempt.bytes().all(|sign| b"01?".contains(&sign)));
        Self(valid.map(|(code, attempt)| (code.to_owned(), attempt.to_owned())).collect())
    }

    pub fn text(&self) -> String {
        joined(self.0.iter().map(|(code, attempt)| format!("{code}={attempt}")), " ")
    }

    /// The quiz that the reader worked on last, among those on this chapter, or on the whole book.
    pub fn latest(&self, chapter: Option<u32>) -> Option<Quiz> {
        self.0
            .iter()
            .rev()
            .filter_map(|(code, _)| Quiz::read(code).ok())
            .find(|quiz| quiz.chapter() == chapter)
    }

    pub fn attempt(&self, quiz: Quiz, length: usize) -> Option<Attempt> {
        self.0.iter().find(|(code, _)| *code == quiz.code()).map(|(_, text)| Attempt::read(text, length))
    }

    pub fn update(&mut self, quiz: Quiz, attempt: &Attempt, length: usize) {
        self.remove(quiz);
        if attempt.is_unfinished(length) {
            self.0.push((quiz.code(), attempt.text()));
        }
        if self.0.len() > KEPT {
            self.0.remove(0);
        }
    }

    pub fn remove(&mut self, quiz: Quiz) {
        self.0.retain(|(code, _)| *code != quiz.code());
    }
}
