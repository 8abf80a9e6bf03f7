//! The predictions on the chapters' last pages.

use super::{SITE, between, content};

#[test]
#[ignore = "slow"]
fn every_prediction_of_every_scene_is_counted_and_listed_once() {
    let book = content().book;
    let paths = book.chapters.iter().filter_map(|chapter| chapter.takeaways_path());
    let pages: String = paths.map(|path| SITE[&(path + "index.html")].as_str()).collect();
    let parts = book.cards().flat_map(|one| [&one.card.main].into_iter().chain(&one.card.deeper));
    let mut keys: Vec<_> = parts.flat_map(|part| part.scene.predictions()).map(|one| one.key).collect();
    keys.sort();
    // A scene can be one card's main part, and another's “Go deeper” part.
    keys.dedup();
    for attribute in ["data-predicted=\"", "data-answer=\""] {
        let mut found = between(&pages, attribute, "\"");
        found.sort_unstable();
        assert_eq!(found, keys, "{attribute}");
    }
}
