//! Generates the site from the real content, and from copies with more chapters and scenes.

mod algorithms;
mod assets;
mod cache;
mod challenges;
mod examples;
mod exercises;
mod main_path;
mod manual;
mod retired;
mod search;
mod steps;
mod takeaways;

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use netsplit_content::player::bundle::all_drawings;
use netsplit_content::scene::pack::{SceneFile, unpack, validate};
use netsplit_content::terms;

use super::{BuildCache, Files, files, run, sitemap};
use crate::content::Content;
use crate::manual::{Manual, repository_address};

const ADDRESS: &str = "https://example.org/a&b/";
const REPOSITORY: &str = "https://example.org/you/netsplit";

fn checkout() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

fn content_folder() -> PathBuf {
    checkout().join("static")
}

static TERMS: LazyLock<String> = LazyLock::new(|| terms::pack(&content_folder().join("terms")).unwrap());
static MANUAL: LazyLock<Manual> =
    LazyLock::new(|| Manual::read(&checkout(), repository_address(REPOSITORY).unwrap()).unwrap());
static CACHE: LazyLock<BuildCache> = LazyLock::new(BuildCache::default);
static SITE: LazyLock<Files> = LazyLock::new(|| site_with("unchanged", &[]).unwrap());

fn content() -> Content {
    Content::read(&content_folder(), &TERMS, &CACHE).unwrap()
}

fn copy(from: &Path, to: &Path) {
    std::fs::create_dir_all(to).unwrap();
    for entry in std::fs::read_dir(from).unwrap().map(Result::unwrap) {
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy(&entry.path(), &target);
        } else {
            std::fs::copy(entry.path(), target).unwrap();
        }
    }
}

/// Calls `read` on a copy of `static` with these files added.
fn with_added<T>(name: &str, added: &[(String, String)], read: impl Fn(&Path) -> T) -> T {
    let folder = std::env::temp_dir().join(format!("netsplit-site-{name}-{}", std::process::id()));
    copy(&content_folder(), &folder);
    for (file, text) in added {
        let path = folder.join(file);
        std::fs::create_dir_all(path.parent().unwrap()).unwrap();
        std::fs::write(path, text).unwrap();
    }
    let result = read(&folder);
    std::fs::remove_dir_all(&folder).unwrap();
    result
}

/// The site with these files added. Only they are validated, because the book's scenes take seconds.
fn site_with(name: &str, added: &[(String, String)]) -> Result<Files, String> {
    with_added(name, added, |folder| {
        let content = Content::read(folder, &TERMS, &CACHE)?;
        let is_added = |one: &&SceneFile| added.iter().any(|(file, _)| file.ends_with(&one.file));
        validate(content.book.scenes.iter().map(|one| &**one).filter(is_added)).unwrap();
        files(folder, &TERMS, &MANUAL, Some(ADDRESS), &CACHE)
    })
}

/// Without its id, so that a copy is named after its own file.
fn real_scene(file: &str) -> String {
    let text = std::fs::read_to_string(content_folder().join("chapters").join(file)).unwrap();
    text.split_inclusive('\n').filter(|line| !line.starts_with("id = ")).collect()
}

fn between<'a>(text: &'a str, start: &str, end: &str) -> Vec<&'a str> {
    text.split(start).skip(1).filter_map(|rest| Some(rest.split_once(end)?.0)).collect()
}

#[test]
#[ignore = "slow"]
fn a_new_chapter_adds_only_its_menu_entry_to_the_start_page() {
    let mut added = vec![("chapters/99/chapter.toml".to_owned(), "title = \"Dummy\"".to_owned())];
    added.extend(
        (0..20).map(|number| (format!("chapters/99/dummy{number}.toml"), real_scene("1/redundancy.toml"))),
    );
    let grown = site_with("chapter", &added).unwrap();
    assert!(grown["book/99/dummy19/index.html"].contains("scenes/dummy19.txt"));
    assert!(grown["book/index.html"].contains("../book/99/dummy19/"));

    let entries = between(&grown["index.html"], "<li>", "</li>");
    let entry = entries.iter().find(|entry| entry.contains("book/99/")).expect("its menu entry");
    assert_eq!(grown["index.html"].replace(&format!("<li>{entry}</li>"), ""), SITE["index.html"]);
    assert!(entry.len() < 300 && entry.contains("loading=\"lazy\""), "{entry}");
    for file in ["scenes/start.txt", "book/1/latency/index.html", "scenes/news.txt"] {
        assert_eq!(grown[file], SITE[file], "{file}");
    }
}

#[test]
#[ignore = "slow"]
fn the_manuals_scenes_get_pages_when_they_are_put_into_the_flat_folder() {
    let manual = include_str!("../../../docs/author/write-a-scene.md");
    let examples =
        between(manual, "```toml file=static/", "```").into_iter().filter_map(|text| text.split_once('\n'));
    let added: Vec<_> = examples.map(|(file, text)| (file.to_owned(), text.to_owned())).take(2).collect();
    assert_eq!(added.len(), 2);
    let site = site_with("own", &added).unwrap();
    for (file, _) in &added {
        let id = file.trim_end_matches(".toml").split_once('-').unwrap().1;
        let page = &site[&format!("book/1/{id}/index.html")];
        assert!(
            page.contains(&format!("scenes/{id}.txt")) || page.contains(&format!("lab/#/chapter/1/{id}")),
            "{page}"
        );
        assert!(site["book/1/index.html"].contains(&format!("book/1/{id}/")));
        assert!(site["theatre.html"].contains(&format!("/{id}\"")) && site["lessons.txt"].contains(id));
    }
    assert!(!site["book/1/index.html"].contains(">Other<"));
    assert!(
        site["book/1/twice/index.html"].contains("<a href=\"../../../\" data-onward"),
        "its next_scene is the start page"
    );
}

#[test]
#[ignore = "slow"]
fn every_released_drawing_still_has_its_name_and_every_style_sheet_is_used() {
    let released = "ruler ways parts waits strips year nights till bus table band street houses evening moving slates \
        lightning pieces copy photo curtain promises seats town";
    let drawings = all_drawings();
    let packed = SITE.iter().filter(|(file, _)| file.starts_with("scenes/"));
    let used: Vec<&str> = packed.map(|(_, text)| unpack(text, &drawings).unwrap()[0].below.name).collect();
    let is_retired = |name| drawings.iter().any(|drawing| drawing.name == name && drawing.is_retired());
    assert_eq!(released.split(' ').find(|name| used.contains(name) == is_retired(*name)), None);
    for sheet in std::fs::read_dir(content_folder().join("styles/drawings")).unwrap() {
        let name = sheet.unwrap().file_name().to_string_lossy().replace(".css", "");
        assert!(
            drawings.iter().any(|drawing| drawing.styles.contains(&name.as_str())),
            "no drawing uses {name}.css"
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_sitemap_lists_every_page_and_each_has_its_own_description_and_preview() {
    let listed = between(&SITE["sitemap.xml"], "<loc>", "</loc>");
    let forwards = |text: &str| text.contains(" data-home=");
    let pages = SITE.iter().filter_map(|(file, text)| Some((file.strip_suffix("index.html")?, text)));
    let pages: Vec<_> = pages.filter(|(_, text)| !forwards(text)).collect();
    assert_eq!(listed.len(), pages.len());
    let mut descriptions = std::collections::BTreeSet::new();
    for (path, text) in pages {
        let url = format!("{}{path}", ADDRESS.replace('&', "&amp;"));
        assert!(listed.contains(&url.as_str()), "{url}");
        assert!(
            text.contains(&format!("rel=\"canonical\" href=\"{url}\""))
                && text.contains(&format!("\"{url}preview.png\"")),
            "{path}"
        );
        assert!(SITE["previews.json"].contains(&format!("\"{path}preview.png\"")), "{path}");
        assert!(descriptions.insert(between(text, "name=\"description\" content=\"", "\"")[0]), "{path}");
    }
}

#[test]
fn a_public_address_is_checked_and_ends_with_a_slash() {
    assert_eq!(
        sitemap::public_address("https://example.org/netsplit").unwrap(),
        "https://example.org/netsplit/"
    );
    for wrong in ["example.org", "https://", "https:///x", "https://example.org/#/lab", "https://a b"] {
        assert!(sitemap::public_address(wrong).unwrap_err().starts_with("SITE_URL: expected"), "{wrong}");
    }
}

#[test]
#[ignore = "slow"]
fn an_authors_text_stays_text() {
    let title = "title = \"<script>\\\"&</script>\"\nafter = \"[x](javascript:alert)\"\nold = ";
    let scene = real_scene("1/eventual-consistency.toml")
        .replacen("title = ", title, 1)
        .replacen("\nold = ", "\n# ", 1);
    let site = site_with("markup", &[("scenes/1-odd.toml".to_owned(), scene)]).unwrap();
    for file in ["book/1/odd/index.html", "book/1/index.html", "book/index.html"] {
        assert!(site[file].contains("&lt;script&gt;") && !site[file].contains("<script>"), "{file}");
        assert!(!site[file].contains("href=\"javascript"), "{file}");
    }
}

#[test]
#[ignore = "slow"]
fn a_scene_that_cannot_be_played_fails_the_build() {
    let scene = real_scene("1/eventual-consistency.toml")
        + "\n[[beats]]\npress = \"Next\"\nsay = \"Done.\"\noption = \"nope\"\n";
    let added = [("scenes/1-wrong.toml".to_owned(), scene), ("terms.txt".to_owned(), TERMS.clone())];
    with_added("invalid", &added, |folder| {
        let [content, terms, out] =
            ["", "terms.txt", "out"].map(|name| folder.join(name).display().to_string());
        let run = |words: &[&str]| run(words, &CACHE);
        let problem = run(&[&content, &terms, &out]).unwrap_err();
        assert!(problem.starts_with("1-wrong.toml: line ") && problem.contains("\"nope\""), "{problem}");
        assert_eq!(run(&["--validate", &content, "static/scenes/1-wrong.toml"]), Err(problem));
        assert_eq!(run(&["--validate", &content, "static/chapters/1/eventual-consistency.toml"]), Ok(()));
    });
}

#[test]
#[ignore = "slow"]
fn a_chapters_dead_links_are_reported() {
    let problem = |name, text: &str| {
        site_with(name, &[("chapters/9/chapter.toml".to_owned(), format!("title = \"t\"\n{text}"))])
            .unwrap_err()
    };
    assert_eq!(
        problem("lesson", "lessons = [\"nope\"]"),
        "chapters/9/chapter.toml: lessons: no lesson plan is called “nope”"
    );
    assert!(
        problem("term", "sections = [{ name = \"s\", introduction = \"[nope]\" }]")
            .ends_with("no term for [nope]")
    );
    let card = "{ term = 't', scene = 'paxos', practice = 'paxos-values' }";
    let kind = problem("kind", &format!("sections = [{{ name = 's', cards = [{card}] }}]"));
    assert!(kind.starts_with("chapters/9/chapter.toml: line 2: practice: expected availability, "), "{kind}");
    assert!(kind.ends_with("did you mean \"paxos-value\"?"), "{kind}");
}

#[test]
#[ignore = "slow"]
fn the_practice_page_can_link_every_question_to_its_scene() {
    for id in netsplit_practice::KINDS.iter().flat_map(netsplit_practice::Kind::scenes) {
        assert!(SITE["practice/index.html"].contains(&format!("data-review-scene=\"{id}\"")), "{id}");
    }
}

#[test]
#[ignore = "slow"]
fn chapters_and_fitting_scenes_lead_to_their_practice_questions() {
    for (page, fragments) in [
        ("book/3/", &["chapter-3", "exercises", "chapter-3"][..]),
        ("book/3/takeaways/", &["chapter-3"]),
        ("book/3/vector-clocks/", &["timestamps"]),
        ("book/3/clock-skew/", &[]),
    ] {
        assert_eq!(between(&SITE[&format!("{page}index.html")], "../practice/#", "\""), fragments, "{page}");
    }
}

#[test]
#[ignore = "slow"]
fn a_term_that_a_scene_names_first_leads_to_a_scene() {
    let content = content();
    let first_terms = content.book.scenes.iter().filter_map(|one| content.terms_of(&one.scene).next());
    let mut count = 0;
    for term in first_terms {
        let page = &SITE[&format!("glossary/{}/index.html", term.slug)];
        let figure = between(page, "<figure>", "</figure>").concat();
        let links = between(&figure, "href=\"../../", "\"");
        let is_scene = |link: &&str| {
            link.starts_with("book/") && SITE.contains_key(&(link.replace("#deeper", "") + "index.html"))
        };
        assert!(!links.is_empty() && links.iter().all(is_scene), "{}: {links:?}", term.name);
        count += 1;
    }
    assert!(count > 40, "{count}");
}

#[test]
#[ignore = "slow"]
fn a_terms_page_shows_its_scenes_solved_diagram_or_its_cover() {
    let content = content();
    let figure =
        |term: &str| between(&SITE[&format!("glossary/{term}/index.html")], "<figure", "</figure>").concat();
    let (diagram, scene) = (figure("two-phase-commit"), content.book.card("two-phase-commit").unwrap());
    assert!(diagram.contains(&scene.card.main.scene.card) && diagram.contains(&scene.path()));
    assert_eq!(diagram.matches("<svg class=\"sd\"").count(), 2, "a wide and a tall layout");
    // The participants block only once the goal is solved.
    assert!(diagram.contains(">Blocked<"), "{diagram}");
    // The goal makes the writes overlap, and then commit wait doesn't order them.
    assert!(figure("commit-wait").contains(">Sunday kept<"));
    assert!(figure("tail-latency").contains("covers/band.svg"));
}

#[test]
#[ignore = "slow"]
fn every_cover_paints_its_own_background() {
    let covers: Vec<_> = SITE.iter().filter(|(path, _)| path.starts_with("covers/")).collect();
    assert!(!covers.is_empty());
    for (path, svg) in covers {
        assert!(svg.contains("<rect class=\"backdrop") || svg.contains("<rect class=\"sd-ground"), "{path}");
    }
}

#[test]
#[ignore = "slow"]
fn only_the_first_scene_of_a_section_has_its_introduction() {
    for one in content().book.cards().filter(|one| !one.section.introduction.is_empty()) {
        let is_first = one.section.cards[0].address == one.card.address;
        assert_eq!(
            SITE[&(one.path() + "index.html")].contains("class=\"introduction\""),
            is_first,
            "{}",
            one.path()
        );
    }
}
