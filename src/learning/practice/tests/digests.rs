//! The quizzes of 200 seeds must keep their questions, whichever revision their link names. `frozen.rs` spells out a few of them.

use std::hash::Hasher;

use netsplit_sim::digest::Digest;
use netsplit_test_seeds::scaled;

use super::frozen::facts;
use crate::address::Address;
use crate::kinds::Asked;

const DIGESTS: &str = include_str!("digests.txt");
const SEEDS: usize = 200;

/// The questions of every quiz with this seed, each with its position in its quiz.
fn questions(revision: u8, seed: usize) -> Vec<(usize, Asked)> {
    let on_book = [1, 3].map(|version| format!("#/quiz/v{version}/r{revision}/{seed}"));
    let on_chapters = [2, 4].into_iter().flat_map(|version| {
        (1..=5).map(move |chapter| format!("#/quiz/v{version}/r{revision}/c{chapter}/{seed}"))
    });
    let ask = |link: String| {
        let Some(Ok(Address::Quiz(quiz))) = Address::read(&link) else { panic!("{link} no longer opens") };
        quiz.questions().into_iter().enumerate()
    };
    on_book.into_iter().chain(on_chapters).flat_map(ask).collect()
}

fn digest(questions: &[(usize, Asked)], kind: &str) -> String {
    let mut digest = Digest::default();
    for (position, asked) in questions.iter().filter(|(_, asked)| asked.kind.id == kind) {
        format!("{position} {}\n", facts(&asked.question)).bytes().for_each(|byte| digest.word(byte.into()));
    }
    format!("{:04x}", digest.finish() as u16)
}

fn assert_unchanged(revision: u8, seeds: usize) {
    let by_seed: Vec<_> = (0..seeds).map(|seed| questions(revision, seed)).collect();
    let lines: Vec<_> = DIGESTS.lines().filter(|line| !line.starts_with('#')).collect();
    assert_eq!(lines.len(), 12);
    let mut changes = Vec::new();
    for line in lines {
        let (kind, frozen) = line.split_once(' ').expect("a kind and its digests");
        let frozen: Vec<_> = frozen.split(' ').collect();
        assert_eq!(frozen.len(), SEEDS, "{kind}");
        let changed: Vec<_> =
            (0..seeds).filter(|seed| digest(&by_seed[*seed], kind) != frozen[*seed]).collect();
        if !changed.is_empty() {
            changes.push(format!("{kind}, revision {revision}, seeds {changed:?}"));
        }
    }
    assert!(changes.is_empty(), "these questions have changed:\n{}", changes.join("\n"));
}

#[test]
#[ignore = "slow"]
fn quizzes_of_revision_8_keep_their_questions() {
    assert_unchanged(8, scaled(SEEDS));
}

#[test]
#[ignore = "slow"]
fn quizzes_of_revision_12_keep_their_questions() {
    assert_unchanged(12, scaled(SEEDS));
}

#[test]
#[ignore = "slow"]
fn quizzes_of_revision_15_keep_their_questions() {
    assert_unchanged(15, scaled(SEEDS));
}

#[test]
#[ignore = "slow"]
fn quizzes_of_revision_17_keep_their_questions() {
    assert_unchanged(17, scaled(SEEDS));
}
