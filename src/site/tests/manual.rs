//! The manual's pages, from the real files and from small samples.

use super::{MANUAL, REPOSITORY, SITE, between, checkout};
use crate::manual::{Article, Destinations, Manual, repository_address};

fn render_in(manual: &Manual, markdown: &str) -> Result<String, String> {
    let destinations = Destinations { manual, pages: ["", "lab/"].map(str::to_owned).into() };
    Article::new("docs/use/sample.md", "manual/sample/", format!("# Sample\n\n{markdown}"))?
        .html(&destinations)
}

fn render(markdown: &str) -> String {
    render_in(&MANUAL, markdown).unwrap()
}

#[test]
fn headings_have_the_same_anchors_as_on_github() {
    for (heading, anchor) in [
        ("The protocol's state", "the-protocols-state"),
        ("Why a node did or didn’t help?", "why-a-node-did-or-didnt-help"),
        ("Primary / backup: `name = \"primary-backup\"`", "primary--backup-name--primary-backup"),
        ("`[[sites]]` and `x_km`", "sites-and-x_km"),
        ("**Über** [the lab](the-lab.md)", "über-the-lab"),
    ] {
        assert_eq!(between(&render(&format!("## {heading}")), "<h2 id=\"", "\""), [anchor]);
    }
    let repeated = render("## Limits\n```sh\n# Limits\n```\n### Limits\n## Limits 1\n## Limits");
    assert_eq!(
        between(&repeated, " id=\"", "\""),
        ["sample", "limits", "limits-1", "limits-1-1", "limits-2"]
    );
}

#[test]
fn a_link_leads_to_the_site_if_its_page_is_there_and_otherwise_to_the_repository() {
    let in_repository = |file: &str| format!("{REPOSITORY}/blob/HEAD/{file}");
    for (link, address) in [
        ("#limits", "#limits".to_owned()),
        ("lab-reference.md#undo", "../../manual/lab-reference/#undo".to_owned()),
        ("../reference/./metrics.md", "../../manual/metrics/".to_owned()),
        ("../README.md", "../../manual/".to_owned()),
        ("../README.md#for-developers", in_repository("docs/README.md#for-developers")),
        ("../develop/architecture.md#the-lab", in_repository("docs/develop/architecture.md#the-lab")),
        ("../../static/runs/", in_repository("static/runs")),
        ("https://example.org/a.md?b&c", "https://example.org/a.md?b&amp;c".to_owned()),
    ] {
        assert_eq!(between(&render(&format!("[words]({link})")), "href=\"", "\""), [address]);
    }
}

#[test]
fn without_a_repository_a_link_to_one_of_its_files_names_the_file() {
    let manual = Manual::read(&checkout(), repository_address("").unwrap()).unwrap();
    let html = render_in(&manual, "See [the *lab*](../develop/architecture.md#the-lab).").unwrap();
    let file = "<code translate=\"no\">docs/develop/architecture.md</code>";
    assert_eq!(
        between(&html, "<p>", "</p>"),
        [format!("See the <em>lab</em> <small>({file} in the source code)</small>.")]
    );
    assert!(
        repository_address("git@github.com:you/netsplit")
            .unwrap_err()
            .starts_with("REPOSITORY_URL: expected")
    );
}

#[test]
fn an_address_of_the_site_in_code_is_a_link_unless_it_has_a_placeholder() {
    let html = render("`lab/` `lab/#/open/all-modes` `lab/#/lab/CODE` `#/history` `dist/` [`lab/`](#sample)");
    assert_eq!(between(&html, "href=\"", "\""), ["../../lab/", "../../lab/#/open/all-modes", "#sample"]);
}

#[test]
fn a_table_has_no_inline_styles_and_labels_its_cells_only_if_a_phone_stacks_them() {
    let table = |cell: &str| {
        render(&format!("| | `\"a\"` & b | c |\n|:--|:-:|--:|\n| row | {cell} | 1<br>2 |\n<!-- end -->"))
    };
    let (short, long) = (table("short"), table(&"long ".repeat(20)));
    assert!(short.contains("<tr><td></td><th class=\"centre\">"), "{short}");
    assert!(short.contains("<td class=\"right\">1<br>2</td>"), "{short}");
    assert!(["style=", "stacked", "data-label", "end"].iter().all(|text| !short.contains(text)), "{short}");
    assert!(long.contains("class=\"table stacked\""), "{long}");
    assert_eq!(between(&long, "data-label=\"", "\""), ["&quot;a&quot; &amp; b", "c"]);
}

#[test]
fn what_the_site_cannot_show_fails_the_build_with_its_line() {
    for (markdown, expected) in [
        ("<details>\n</details>", "Markdown, a comment or <br>"),
        ("Press <kbd>m</kbd>.", "Markdown, a comment or <br>"),
        ("<!-- note --><b>", "Markdown, a comment or <br>"),
        ("[a](tel:1)", "a link to a web page"),
        ("[a](../../../above.md)", "a link to a web page"),
        ("![](pictures/the-lab.webp)", "a description"),
        ("![a](pictures/missing.webp)", "a WebP picture in docs/use/pictures/"),
        ("![a](https://example.org/a.webp)", "a WebP picture in docs/use/pictures/"),
    ] {
        let problem = render_in(&MANUAL, markdown).unwrap_err();
        assert!(
            problem.starts_with(&format!("docs/use/sample.md: line 3: expected {expected}")),
            "{problem}"
        );
    }
    assert!(Article::new("a.md", "manual/a/", "## No title".to_owned()).is_err());
}

#[test]
fn every_picture_is_shown_once_with_its_size_and_is_small() {
    let destinations = Destinations { manual: &MANUAL, pages: [].into() };
    let all: String = MANUAL.articles.iter().map(|article| article.html(&destinations).unwrap()).collect();
    let images = between(&all, "<img src=\"../../manual/pictures/", ">");
    let files = std::fs::read_dir(checkout().join("docs/use/pictures")).unwrap().map(Result::unwrap);
    let files: Vec<_> =
        files.filter(|file| file.path().extension().is_some_and(|ending| ending == "webp")).collect();
    assert_eq!(images.len(), files.len());
    for file in files {
        let name = file.file_name().display().to_string();
        assert!(images.iter().any(|image| image.starts_with(&name) && image.contains(" height=")), "{name}");
        assert!(file.metadata().unwrap().len() < 64_000, "{name}");
    }
}

#[test]
fn every_published_page_is_still_there_or_leads_to_a_section_that_is() {
    for id in include_str!("manual-pages.txt").lines() {
        let path = format!("manual/{id}/");
        let address = MANUAL.former_pages().find(|(old, _)| *old == path).map_or(path, |(_, new)| new);
        let (path, anchor) = address.split_once('#').unwrap_or((&address, ""));
        let article = MANUAL.articles.iter().find(|article| article.path == path).expect(id);
        assert!(anchor.is_empty() || article.sections().iter().any(|one| one.anchor == anchor), "{address}");
    }
}

#[test]
#[ignore = "slow"]
fn the_index_leads_to_every_page_and_none_loads_a_module() {
    let index = &SITE["manual/index.html"];
    assert!(!index.contains("write-a-scene") && index.contains(&format!("{REPOSITORY}/blob/HEAD/docs\"")));
    assert!(MANUAL.articles.len() > 20);
    for article in &MANUAL.articles {
        assert!(index.contains(&format!("href=\"../{}\"", article.path)), "{}", article.path);
        let page = &SITE[&format!("{}index.html", article.path)];
        let tags = between(page, "<", ">").concat();
        assert!(
            ["modulepreload", ".wasm", " style="].iter().all(|text| !tags.contains(text)),
            "{}",
            article.path
        );
        assert!(!article.summary().is_empty(), "{} needs an opening paragraph", article.path);
    }
    assert!(between(&SITE["teach/index.html"], "<main>", "</main>")[0].contains("href=\"../manual/\""));
}
