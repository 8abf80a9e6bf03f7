//! Mistakes in a chapter's main path, and the scenes that it leaves out.

use super::{CACHE, Content, SITE, TERMS, between, content_folder, with_added};

#[test]
#[ignore = "slow"]
fn a_wrong_entry_is_rejected_with_its_line() {
    let file = "chapters/2/chapter.toml";
    let text = std::fs::read_to_string(content_folder().join(file)).unwrap();
    let line = text.lines().position(|line| line == "short_path = [").unwrap() + 2;
    for (entry, expected) in [
        ("level.shopp", "did you mean \"shop\"?"),
        ("exercise.nope", "expected the exercise survive-a-crash, "),
        ("level.shop", "“level.shop” is already on an earlier chapter’s path"),
        ("quiz", "so list that scene before it"),
        ("town", "expected the scene of a card in this chapter"),
    ] {
        let changed = text.replace("short_path = [\n", &format!("short_path = [\n'{entry}',\n"));
        let problem = with_added("path", &[(file.to_owned(), changed)], |folder| {
            Content::read(folder, &TERMS, &CACHE).err().expect(entry)
        });
        assert!(problem.contains(&format!("{file}: line {line}: short_path: ")), "{problem}");
        assert!(problem.contains(expected), "{problem}");
    }
}

#[test]
#[ignore = "slow"]
fn an_optional_scene_leads_back_to_the_path_or_past_it() {
    let page = &SITE["book/1/geographic-scalability/index.html"];
    assert_eq!(between(page, "data-onward=\"\" data-done=\"", "|"), ["news", "money"]);
}
