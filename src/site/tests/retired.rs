//! The “Go deeper” parts that once played in the lab: their addresses, their ticks, and authors' files that name them.

use netsplit_content::scene::pack::moved_ids;
use netsplit_content::terms;

use super::{CACHE, Content, MANUAL, SITE, between, files, real_scene, with_added};

/// Each id, with its card and its page below that card.
const MOVED: [(&str, &str, &str); 6] = [
    ("big-or-many", "horizontal-scaling", "deeper/"),
    ("batching", "batching", ""),
    ("busy-and-slow", "utilisation", ""),
    ("query-over-all", "tail-latency", ""),
    ("the-card", "service-level-agreements", ""),
    ("range-or-hash", "range-and-hash-sharding", ""),
];

#[test]
#[ignore = "slow"]
fn their_addresses_forward_and_their_ticks_count() {
    for (id, card, below) in MOVED {
        let path = format!("book/1/{card}/{below}");
        for (file, old) in [
            ("lab.html", format!("#/chapter/1/{id}")),
            ("theatre.html", format!("#/chapter/1/{id}")),
            ("theatre.html", format!("#/scene/{id}")),
            ("theatre.html", format!("#/scene/book-1-{card}-deeper")),
        ] {
            assert!(SITE[file].contains(&format!("href=\"{path}\" data-old=\"{old}\"")), "{file}{old}");
        }
        assert!(moved_ids(&SITE["lessons.txt"]).split(' ').any(|moved| moved == id), "{id}");
        let ids = between(&SITE[&(path + "index.html")], "data-this-card=\"", "\"")[0];
        assert!(ids.split('|').any(|part| part == id), "{ids}");
    }
}

#[test]
#[ignore = "slow"]
fn an_authors_term_chapter_and_scene_can_still_name_them() {
    let see = MOVED.map(|(id, ..)| format!("{{ scene = {id:?} }}")).join(", ");
    let scene = real_scene("1/eventual-consistency.toml");
    let card = r#"{ term = "Listed", scene = "listed", deeper = "the-card" }"#;
    let added = [
        (
            "terms/99-own.toml",
            format!("topic = 'Own'\n[[terms]]\nname = 'own'\nsays = 'A.'\nunlike = 'B.'\nsee = [{see}]"),
        ),
        ("scenes/1-own.toml", format!("cluster = 'big-or-many'\nnext_scene = 'busy-and-slow'\n{scene}")),
        ("chapters/9/listed.toml", scene),
        ("chapters/9/chapter.toml", format!("title = 't'\nsections = [{{ name = 's', cards = [{card}] }}]")),
    ];
    with_added("retired", &added.map(|(file, text)| (file.to_owned(), text)), |folder| {
        let terms = terms::pack(&folder.join("terms")).unwrap();
        let content = Content::read(folder, &terms, &CACHE).unwrap();
        let paths: Vec<_> =
            content.term_called("own").unwrap().see.iter().map(|see| content.path_of(see)).collect();
        assert_eq!(paths, MOVED.map(|(_, card, below)| format!("book/1/{card}/{below}")));
        let site = files(folder, &terms, &MANUAL, None, &CACHE).unwrap();
        assert!(site["book/1/own/index.html"].contains("book/1/utilisation/\" data-onward"));
        assert!(site["book/1/own/deeper/index.html"].contains("scenes/big-or-many.txt"));
        assert!(site["book/9/listed/deeper/index.html"].contains("scenes/promises.txt"));
    });
}
