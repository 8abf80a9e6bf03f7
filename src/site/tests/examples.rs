//! Tests the links to the lab's examples.

use super::{SITE, content};
use crate::content::term_path;

#[test]
#[ignore = "slow"]
fn the_terms_scenes_and_lessons_that_an_example_names_link_to_it() {
    let content = content();
    assert!(content.examples.iter().any(|example| !example.scenes.is_empty()));
    for example in &content.examples {
        let terms = example.terms.iter().map(|name| term_path(content.term_called(name).expect(name)));
        let scenes = example.scenes.iter().map(|id| content.book.path_of_scene(id).expect(id));
        for path in terms.chain(scenes).chain(example.lessons.iter().map(|id| format!("teach/{id}/"))) {
            let page = SITE.get(&format!("{path}index.html")).expect(&path);
            assert!(page.contains(&example.path()), "{path} lacks {}", example.id);
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_search_and_the_list_leave_out_only_retired_examples() {
    for text in [&SITE["search.txt"], &SITE["examples/index.html"]] {
        let ids = ["overlapping-quorums", "fifth-node-modulo", "quorum-of-three"];
        assert_eq!(ids.map(|id| text.contains(&format!("example/{id}"))), [true, true, false]);
    }
}
