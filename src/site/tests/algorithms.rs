//! The algorithms' pages, the links to them, and the mistakes in their files.

use super::{SITE, between, content, site_with};

const MANUAL: &str = include_str!("../../../docs/author/other-content.md");

/// The manual's example, as the path and the text of its file.
fn example() -> (String, String) {
    let (file, text) = between(MANUAL, "```toml file=static/algorithms/", "```")[0].split_once('\n').unwrap();
    (format!("algorithms/{file}"), text.to_owned())
}

#[test]
#[ignore = "slow"]
fn an_algorithm_and_its_scenes_and_chapters_link_to_each_other() {
    let content = content();
    assert!(content.algorithms.len() >= 14);
    let has_link = |from: &str, to: &str| SITE[&format!("{from}index.html")].contains(&format!("../{to}\""));
    for algorithm in &content.algorithms {
        for one in content.book.cards() {
            let (sheet, is_taught) = (algorithm.path(), algorithm.is_taught_by(&one));
            let links = [has_link(&one.path(), &sheet), has_link(&sheet, &one.path())];
            assert_eq!(links, [is_taught; 2], "{sheet} and {}", one.path());
            assert!(!is_taught || has_link(&one.chapter.path(), &sheet), "{sheet}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_manuals_example_gets_a_page_on_which_its_text_stays_text() {
    let (file, text) = example();
    let site = site_with("algorithm", &[(file, text.replace("a crash", "<script>"))]).unwrap();
    let page = &site["algorithms/heartbeats/index.html"];
    assert!(page.contains("<b>On a heartbeat from <var translate=\"no\">p</var>,</b> set <var translate=\"no\">lastHeard[p]</var>"), "{page}");
    assert!(page.contains("On the diagram: “heartbeat”") && !page.contains("State on disk"));
    assert!(page.contains("&lt;script&gt;") && !page.contains("<script>"));
}

#[test]
#[ignore = "slow"]
fn mistakes_are_reported_with_their_file_and_line() {
    let (file, text) = example();
    let mistakes = [
        (
            "\"failure-detectors\"",
            "\"failure-detector\"",
            "line 4: scenes[1]: no card’s main scene is called",
        ),
        ("[\"failure-detectors\"]", "[]", "line 4: scenes: expected the ids of the scenes"),
        ("arrows =", "arows =", "line 11: messages[1].arows: "),
        ("from `p`\"", "from `p\"", "line 17: roles[1].rules[2].when: expected a second `"),
        ("paper =", "# paper =", "paper: "),
    ];
    let numbered = |place| format!("algorithms/wrong-{place}.toml");
    let files =
        mistakes.iter().zip(0..).map(|((old, new, _), place)| (numbered(place), text.replace(old, new)));
    let mut files: Vec<_> = files.collect();
    files.push((file.replace("heartbeats", "My Draft"), text));
    let problems = site_with("wrong-algorithms", &files).unwrap_err();
    for ((.., expected), place) in mistakes.iter().zip(0..) {
        let is_it = |line: &str| line.starts_with(&numbered(place)) && line.contains(expected);
        assert!(problems.lines().any(is_it), "{expected}\n{problems}");
    }
    assert!(problems.contains("algorithms/My Draft.toml: expected a file name"), "{problems}");
}
