//! Keeps the reader's scores and quizzes in the browser.
//!
//! All tabs share the unfinished quizzes. Only its own tab remembers a finished one, so that the Back button returns to its score,
//! but its link gives the next student the questions.

use netsplit_browser::{Storage, add_played, warn_unless_saved};
use netsplit_practice::attempt::{Attempt, UnfinishedQuizzes};
use netsplit_practice::quiz::Quiz;
use netsplit_practice::scores::Scores;

const SCORES: &str = "netsplit.practice";
const UNFINISHED: &str = "netsplit.quizzes";

/// `None` if nothing is stored, or storage is turned off.
pub(crate) fn scores() -> Option<Scores> {
    Some(Scores::read(&Storage::Local.get(SCORES)?))
}

pub(crate) fn save_scores(scores: &Scores) {
    warn_unless_saved(Storage::Local.set(SCORES, &scores.text()));
}

pub(crate) fn mark_quiz_done(chapter: u32) {
    warn_unless_saved(add_played(&format!("quiz.{chapter}")));
}

pub(crate) fn unfinished() -> UnfinishedQuizzes {
    UnfinishedQuizzes::read(&Storage::Local.get(UNFINISHED).unwrap_or_default())
}

fn save_unfinished(quizzes: &UnfinishedQuizzes) {
    warn_unless_saved(Storage::Local.set(UNFINISHED, &quizzes.text()));
}

fn tab_key(quiz: Quiz) -> String {
    format!("netsplit.quiz.{}", quiz.code())
}

/// `length` is the quiz's number of questions.
pub(crate) fn attempt(quiz: Quiz, length: usize) -> Attempt {
    let in_tab = Attempt::read(&Storage::Session.get(&tab_key(quiz)).unwrap_or_default(), length);
    // The shared list is ahead if another tab has continued the quiz, and behind if storage was full.
    let shared = unfinished().attempt(quiz, length);
    shared.filter(|shared| !shared.is_behind(&in_tab)).unwrap_or(in_tab)
}

pub(crate) fn save_attempt(quiz: Quiz, attempt: &Attempt, length: usize) {
    warn_unless_saved(Storage::Session.set(&tab_key(quiz), &attempt.text()));
    let mut quizzes = unfinished();
    quizzes.update(quiz, attempt, length);
    save_unfinished(&quizzes);
}

/// The quiz is no longer offered, but the Back button still returns to its answers.
pub(crate) fn abandon(quiz: Quiz) {
    let mut quizzes = unfinished();
    quizzes.remove(quiz);
    save_unfinished(&quizzes);
}
