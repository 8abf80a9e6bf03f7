//! The exercises' pages, and the mistakes in an exercise that the generator reports.

use super::{SITE, content, content_folder, site_with};

fn changed(old: &str, new: &str) -> Vec<(String, String)> {
    let file = "exercises/quorum-register/exercise.toml";
    let text = std::fs::read_to_string(content_folder().join(file)).unwrap();
    assert!(text.contains(old), "{old}");
    vec![(file.to_owned(), text.replacen(old, new, 1))]
}

#[test]
#[ignore = "slow"]
fn each_exercise_is_listed_in_its_chapters_and_in_the_search() {
    for exercise in content().exercises {
        let path = format!("exercises/{}/", exercise.id);
        assert!(SITE[&format!("{path}index.html")].contains("Your task"), "{path}");
        assert!(SITE["exercises/index.html"].contains(&path) && SITE["search.txt"].contains(&path), "{path}");
        for chapter in 1..=5 {
            let is_listed = SITE[&format!("book/{chapter}/index.html")].contains(&path);
            assert_eq!(is_listed, exercise.chapters.contains(&chapter), "{path} in chapter {chapter}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn a_mistake_in_an_exercise_is_reported_with_its_file() {
    for (old, new, expected) in [
        ("[linearizability]", "[no such word]", "the glossary has no term for [no such word]"),
        ("chapters = [5]", "chapters = [77]", "there is no chapter 77"),
        ("number = 6", "number = \"six\"", "number"),
    ] {
        let problem = site_with("exercise", &changed(old, new)).unwrap_err();
        assert!(
            problem.starts_with("exercises/quorum-register/exercise.toml") && problem.contains(expected),
            "{problem}"
        );
    }
}
