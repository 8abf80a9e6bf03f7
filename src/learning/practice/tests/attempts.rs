//! Checks which quiz the reader continues, and at which question.

use crate::attempt::{Attempt, UnfinishedQuizzes};
use crate::quiz::Quiz;

const LENGTH: usize = 5;

fn quiz(chapter: u32, seed: u32) -> Quiz {
    Quiz::of_chapter(chapter, seed).expect("the chapter has a quiz")
}

/// Stores and reads the list after each attempt, as the page does.
fn after(attempts: &[(Quiz, &str)]) -> UnfinishedQuizzes {
    attempts.iter().fold(UnfinishedQuizzes::default(), |mut list, (quiz, text)| {
        list.update(*quiz, &Attempt::read(text, LENGTH), LENGTH);
        UnfinishedQuizzes::read(&list.text())
    })
}

#[test]
fn a_quiz_continues_at_the_next_question_or_at_a_missed_one() {
    for (text, current) in [("110", 3), ("110?", 2)] {
        let attempt = after(&[(quiz(1, 7), "1"), (quiz(1, 7), text)]).attempt(quiz(1, 7), LENGTH);
        assert_eq!(attempt, Some(Attempt { results: vec![true, true, false], current }));
    }
}

#[test]
fn a_tab_follows_another_only_forwards() {
    let steps = ["", "0?", "0", "01"].map(|text| Attempt::read(text, LENGTH));
    assert!(steps.windows(2).all(|pair| pair[0].is_behind(&pair[1]) && !pair[1].is_behind(&pair[0])));
    let reads_explanation = Attempt { results: vec![true], current: 0 };
    assert!(!reads_explanation.is_behind(&Attempt::read(&reads_explanation.text(), LENGTH)));
}

#[test]
fn each_chapter_and_the_book_continue_their_own_latest_quiz() {
    let list = after(&[(quiz(1, 7), "1"), (quiz(1, 8), "0"), (Quiz::new(9), "1"), (quiz(2, 7), "1")]);
    let latest = [Some(1), Some(2), Some(3), None].map(|chapter| list.latest(chapter));
    assert_eq!(latest, [Some(quiz(1, 8)), Some(quiz(2, 7)), None, Some(Quiz::new(9))]);
}

#[test]
fn opening_or_finishing_a_shared_quiz_keeps_the_readers_own() {
    for text in ["", "11110?", "11111"] {
        let list = after(&[(quiz(1, 7), "110"), (quiz(1, 8), "1"), (quiz(1, 8), text)]);
        assert_eq!(list.latest(Some(1)), Some(quiz(1, 7)), "{text}");
    }
}

#[test]
fn the_oldest_unfinished_quiz_makes_room() {
    let list = after(&(0..=20).map(|seed| (quiz(1, seed), "1")).collect::<Vec<_>>());
    assert_eq!([0, 1, 20].map(|seed| list.attempt(quiz(1, seed), LENGTH).is_some()), [false, true, true]);
}

#[test]
fn a_stored_list_of_quizzes_opens_even_with_damaged_or_newer_entries() {
    let list = UnfinishedQuizzes::read("v4/r15/c1/7=10? v99/r15/c1/8=1 v4/r15/c1/9=x junk");
    assert_eq!(list.latest(Some(1)).map(Quiz::fragment).as_deref(), Some("#/quiz/v4/r15/c1/7"));
    assert_eq!(list.text(), "v4/r15/c1/7=10? v99/r15/c1/8=1");
    for text in ["?", "1?", "1111111?"] {
        let attempt = Attempt::read(text, LENGTH);
        assert!(attempt.current == attempt.results.len() && attempt.current <= LENGTH, "{text}");
    }
}
