//! Reads the site's chapters, and small ones with mistakes.

use std::path::Path;

use super::Book;

const SCENE: &str = r#"
run = { protocol = { name = "quorum" }, nodes = [{ name = "oslo" }, { name = "rome" }] }
beats = [{ say = "Hello." }]
"#;

fn scene(fields: &str) -> String {
    format!("title = \"A question?\"\n{fields}\n{SCENE}")
}

/// Reads a book with a start scene, the scene `one` in chapter 1, and these files.
fn book(name: &str, chapter: &str, files: &[(&str, String)]) -> Result<Book, String> {
    let root = std::env::temp_dir().join(format!("netsplit-book-{name}-{}", std::process::id()));
    let usual = [
        ("chapters/start.toml", scene("")),
        ("chapters/1/one.toml", scene("")),
        ("chapters/1/chapter.toml", format!("title = \"First\"\n{chapter}")),
    ];
    for (file, text) in usual.iter().chain(files) {
        let path = root.join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
    let book = Book::read(&root);
    std::fs::remove_dir_all(&root).unwrap();
    book.map_err(|problems| problems.iter().map(|problem| format!("{problem}\n")).collect())
}

const SECTION: &str = r#"[[sections]]
name = "Speed"
heading_in_book = "Performance (and latency)"
cards = [{ term = "Tail latency", scene = "one" }]
"#;

#[test]
fn the_first_chapter_has_its_26_addresses_and_every_scene_has_a_page() {
    let book = Book::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static")).unwrap();
    let addresses: Vec<&str> = book.chapters[0].cards().map(|one| one.card.address.as_str()).collect();
    let published = "horizontal-scaling size-scalability geographic-scalability latency minimum-latency batching \
        utilisation tail-latency redundancy nines availability correlated-failure partial-failure coordination-overhead \
        service-level-agreements failure-models timeouts strong-consistency cap-theorem sharding-and-replication \
        range-and-hash-sharding caching eventual-consistency trade-offs byzantine-failure leaky-abstractions";
    assert_eq!(
        published.split(' ').filter(|address| addresses.contains(address)).count(),
        26,
        "{addresses:?}"
    );
    assert!(book.scenes.iter().all(|one| book.path_of_scene(&one.scene.slug).is_some()));
    for (id, path) in [
        ("news", "book/1/latency/"),
        ("time-until-visible", "book/1/latency/#deeper"),
        ("shoes", "book/1/trade-offs/"),
        ("count", "book/5/crdts/"),
        ("figure-8", "book/5/raft-figure-8/"),
    ] {
        assert_eq!(book.path_of_scene(id).unwrap(), path);
    }
}

#[test]
fn unlisted_scenes_join_the_section_that_they_name_or_else_come_last() {
    let files = [
        ("scenes/10-misspelt.toml", scene("section = \"Performence\"")),
        ("scenes/20-tail-latency.toml", scene("section = \"Performance (and latency)\"")),
        ("scenes/30-none.toml", scene("")),
    ];
    let book = book("own", SECTION, &files).unwrap();
    let cards: Vec<String> = book.cards().map(|one| format!("{} {}", one.section.name, one.path())).collect();
    assert_eq!(
        cards,
        [
            "Speed book/1/tail-latency/",
            "Speed book/1/tail-latency-2/",
            "Other book/1/misspelt/",
            "Other book/1/none/"
        ]
    );
}

#[test]
fn a_card_that_moved_to_another_chapter_keeps_its_address_to_itself() {
    let moved = |name, first: &str, card: &str| {
        let second =
            format!("title = 't'\nsections = [{{ name = 's', cards = [{{ scene = 'two', {card} }}] }}]");
        book(name, first, &[("chapters/2/chapter.toml", second), ("chapters/1/two.toml", scene(""))])
    };
    let book = moved("moved", "", "term = 'One', moved_from = 1").unwrap();
    let cards: Vec<_> = book.cards().map(|one| format!("{} {}", one.chapter.number, one.path())).collect();
    assert_eq!(cards, ["1 book/1/one-2/", "2 book/1/one/"]);
    assert!(moved("same-term", SECTION, "term = 'Tail latency'").is_ok());
    for (card, expected) in [
        ("term = 'Tail latency', moved_from = 1", "the address “tail-latency” in book/1/"),
        ("term = 'Two', moved_from = -1", "line 2: sections[1].cards[1].moved_from: expected the number"),
    ] {
        let problems = moved("badly-moved", SECTION, card).unwrap_err();
        assert!(problems.contains(expected), "{problems}");
    }
}

#[test]
fn the_id_field_replaces_the_files_name() {
    let with_id = |id: &str| book("id", SECTION, &[("scenes/10-new.toml", scene(&format!("id = {id:?}")))]);
    let renamed = with_id("old").unwrap();
    assert_eq!(["old", "new"].map(|id| renamed.path_of_scene(id)), [Some("book/1/old/".to_owned()), None]);
    assert!(with_id("one").unwrap_err().contains("already called “one”"));
    for wrong in ["", "a b", "../a"] {
        assert!(with_id(wrong).unwrap_err().contains("line 2: id: expected letters"), "{wrong}");
    }
}

#[test]
fn mistakes_are_reported_with_their_file_and_field() {
    let card = |fields: &str| SECTION.replace("scene = \"one\" }", fields);
    for (chapter, expected) in [
        (
            card("scene = \"ome\" }"),
            "chapter.toml: line 5: sections[1].cards[1].scene: no scene is called “ome”",
        ),
        (card("scene = \"one\", deeper = \"two\" }"), "cards[1].deeper: no scene is called “two”"),
        (
            card("scene = \"one\" }, { term = \"tail latency!\", scene = \"one\" }"),
            "already has the address “tail-latency”",
        ),
        (
            card("scene = \"one\" }, { term = \"Again\", scene = \"one\" }"),
            "“one” is the main part of two cards",
        ),
        (
            format!("short_path = [\n'quiz',\n'two',\n]\n{SECTION}"),
            "line 4: short_path: expected the scene of a card",
        ),
    ] {
        let problems = book("wrong", &chapter, &[]).unwrap_err();
        assert!(problems.contains(expected), "{problems}");
    }
    let twice = book("twice", SECTION, &[("scenes/10-one.toml", scene(""))]).unwrap_err();
    assert!(twice.starts_with("10-one.toml: another scene is already called “one”"), "{twice}");
    let unnumbered = book("folder", SECTION, &[("chapters/two/chapter.toml", String::new())]).unwrap_err();
    assert!(unnumbered.contains("two: expected a folder whose name is the chapter’s number"), "{unnumbered}");
}
