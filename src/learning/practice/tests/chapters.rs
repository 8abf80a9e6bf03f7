//! A chapter's quiz and its practice questions stay within the chapter.

use std::collections::BTreeSet;

use netsplit_test_seeds::scaled;

use super::frozen::facts;
use crate::kinds::Kind;
use crate::quiz::{Quiz, scenes_of_quiz};

/// Causal broadcast isn't on its chapter's main path.
const OFF_THE_PATH: (u32, &str) = (5, "delivery");

#[test]
#[ignore = "slow"]
fn a_chapters_quiz_has_a_few_different_questions_on_the_scenes_that_it_names() {
    for (chapter, seed) in (1..=5).flat_map(|chapter| (0..scaled(100_u64)).map(move |seed| (chapter, seed))) {
        let revision = 8 + seed % u64::from(netsplit_scenario::format::upgrade::REVISION - 7);
        let link = format!("/v4/r{revision}/c{chapter}/{seed}");
        let questions = Quiz::read(&link).expect("the link is valid").questions();
        let different: BTreeSet<_> = questions.iter().map(|asked| facts(&asked.question)).collect();
        assert!((3..=6).contains(&questions.len()) && different.len() == questions.len(), "{link}");
        assert!(questions.iter().all(|asked| asked.kind.chapters().any(|own| own == chapter)), "{link}");
        let scenes: BTreeSet<_> = questions.iter().map(|asked| asked.scene).collect();
        assert_eq!(scenes, BTreeSet::from_iter(scenes_of_quiz(chapter)), "{link}");
        assert!(
            Kind::of_chapter(chapter)
                .all(|kind| questions.iter().any(|asked| asked.kind == kind)
                    || (chapter, kind.id) == OFF_THE_PATH),
            "{link}"
        );
        let histories = questions.iter().filter(|asked| asked.scene == "linearizability");
        let models: BTreeSet<_> = histories.map(|asked| asked.question.answer()).collect();
        assert_eq!(models.len(), if chapter == 2 { 3 } else { 0 }, "{link}");

        // A quiz's page can link only to the scenes of the current version.
        let older = Quiz::read(&link.replace("v4", "v2")).expect("the link is valid").questions();
        assert!(older.iter().all(|asked| scenes.contains(asked.scene)), "{link}");
    }
}

#[test]
fn an_authors_own_chapter_has_no_quiz() {
    assert!(Quiz::of_chapter(9, 1).is_none() && scenes_of_quiz(9).is_empty());
}

#[test]
fn practising_a_chapter_leaves_out_the_variants_that_it_does_not_teach() {
    let scenes = |chapter| -> BTreeSet<_> {
        Kind::of_chapter(1).flat_map(|kind| (0..20).map(move |seed| kind.ask(chapter, seed).scene)).collect()
    };
    assert_eq!(scenes(Some(1)), BTreeSet::from(["news", "year", "nights", "doors", "lightning"]));
    assert!(scenes(None).contains("cap"));
}
