//! The components as the HTML that they are.

use std::path::{Path, PathBuf};
use std::rc::Rc;

use netsplit_scenes::scene::read::{pack_first, unpack};
use netsplit_scenes::theatre::bundle;
use netsplit_scenes::theatre::picture::picture;
use netsplit_scenes::{Player, Scene};
use yew::LocalServerRenderer;
use yew::prelude::*;

use crate::cards::{self, Cards};
use crate::stage;
use crate::strip::Strip;
use crate::top::Top;

// Until the page shows it.
use crate::terms::{self, Terms};
use netsplit_scenes::terms::Index;

fn file(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(name)
}

fn scenes() -> Vec<Rc<Scene>> {
    let scenes = unpack(&pack_first(&file("static/scenes")).expect("scenes without mistakes"))
        .expect("what was packed");
    scenes.into_iter().filter(|scene| !scene.beats.is_empty()).map(Rc::new).collect()
}

/// The HTML of a component.
fn render<C: BaseComponent>(props: C::Properties) -> String {
    let runtime = tokio::runtime::Builder::new_current_thread().build().expect("a thread");
    let html = LocalServerRenderer::<C>::with_props(props).hydratable(false).render();
    tokio::task::LocalSet::new().block_on(&runtime, html)
}

#[derive(PartialEq, Properties)]
struct First {
    scene: Rc<Scene>,
}

/// The start page before anything moves, for both stages: the style sheet shows one.
#[component]
fn FirstPicture(props: &First) -> Html {
    let player = Player::new(Rc::clone(&props.scene), &bundle::START_PAGE);
    html! {
        <>
            <Top />
            <stage::Stage class="wide" picture={picture(&player, false)} />
            <stage::Stage class="tall" picture={picture(&player, true)} />
            <Strip sentence={player.sentence()} people={Vec::<String>::new()} is_first=true />
        </>
    }
}

/// The theatre before it is there.
#[component]
fn Curtain() -> Html {
    html! { <><Top /><div></div><Strip sentence="" people={Vec::<String>::new()} /></> }
}

/// A page holds this between two marks.
fn holds(page: &str, [begin, end]: [&str; 2], expected: &str) {
    let path = file(page);
    let text = std::fs::read_to_string(&path).expect(page);
    let (head, rest) = text.split_once(begin).expect(begin);
    let (held, tail) = rest.split_once(end).expect(end);
    if std::env::var_os("UPDATE").is_some() {
        std::fs::write(&path, [head, begin, expected, end, tail].concat()).expect("it can be written");
    } else {
        assert!(held == expected, "{page} is not up to date: UPDATE=1 cargo test -p netsplit-scenes-page");
    }
}

#[test]
fn the_pages_hold_what_is_seen_before_their_programs_run() {
    // One element a line, so that a change can be read.
    let lines = |html: String| html.replace("><", ">\n<");
    let front = lines(render::<FirstPicture>(First { scene: Rc::clone(&scenes()[0]) }));
    let within = ["<main id=\"front\">\n", "\n  </main>"];
    holds("index.html", within, &front);
    holds("static/pages/theatre.html", within, &lines(render::<Curtain>(())));
}

/// `static/scripts/boot.js` leads on to the theatre for all others, so a new scene works without being named there.
#[test]
fn the_front_door_can_play_every_scene_that_its_page_names() {
    let page = std::fs::read_to_string(file("index.html")).expect("the start page");
    let named = page.split_once("data-scenes=\"").and_then(|(_, rest)| rest.split_once('"'));
    let scenes = scenes();
    for slug in named.expect("the page names its scenes").0.split(' ') {
        assert!(
            scenes.iter().any(|scene| scene.slug == slug),
            "take {slug} out of data-scenes in index.html"
        );
    }
}

#[test]
fn a_scene_without_a_known_section_is_listed_last_under_other() {
    let first = Rc::clone(&scenes()[0]);
    let scene = |(title, section): (&str, &str)| {
        let (title, section) = (title.to_owned(), (section.to_owned(), String::new()));
        Rc::new(Scene { slug: title.clone(), title, section, card: "c".to_owned(), ..(*first).clone() })
    };
    let scenes = [("Missing", ""), ("Misspelt", "Scalabilty"), ("Right", "Scalability")].map(scene).into();
    let page = render::<Cards>(cards::Props { scenes, others: Vec::new(), played: Vec::new() });
    let places = ["<h2>Scalability<", "<b>Right<", "<h2>Other<", "<b>Missing<", "<b>Misspelt<"]
        .map(|part| page.find(part).unwrap_or_else(|| panic!("{part} is not in {page}")));
    assert!(places.is_sorted(), "{places:?}");
}

#[test]
fn names_have_their_colours_and_buttons_their_words() {
    let scene = Rc::clone(&scenes()[0]);
    let strip = render::<Strip>(crate::strip::Props {
        is_through: false,
        sentence: "Both, Ada and Chie.".to_owned(),
        people: scene.people.iter().map(|person| person.name.clone()).collect(),
        buttons: vec![netsplit_scenes::Button {
            label: "Go on".to_owned(),
            press: netsplit_scenes::Press::Go,
            is_primary: true,
            knob: None,
        }],
        is_first: false,
        card: String::new(),
        press: Callback::noop(),
        why: None,
        after: String::new(),
        lab: None,
    });
    assert!(
        strip.contains("<b class=\"ada\">Ada</b>") && strip.contains("<b class=\"chie\">Chie.</b>"),
        "{strip}"
    );
    assert!(strip.contains("<button class=\"main\">Go on</button>"), "{strip}");
}

/// The glossary entry that an address opens, the list below it, and the number of terms.
fn index_at(slug: &str) -> (String, String, usize) {
    let packed = netsplit_scenes::terms::pack(&file("static/terms")).expect("terms without mistakes");
    let index = Index::new(netsplit_scenes::terms::unpack(&packed).expect("what was packed"));
    let count = index.terms().len();
    let page = render::<Terms>(terms::Props { index: Rc::new(index), slug: slug.to_owned() });
    let entry = page.split_once("<article>").and_then(|(_, rest)| rest.split_once("</article>"));
    let (entry, below) = entry.expect("the open term");
    (entry.to_owned(), below.to_owned(), count)
}

#[test]
fn the_index_shows_the_term_in_the_address_and_every_other_one_below() {
    let (entry, below, count) = index_at("version-vector");
    assert!(
        entry.contains(">version vector<") && entry.contains("<a href=\"theatre.html#/term/vector-clock\""),
        "{entry}"
    );
    assert!(entry.contains("href=\"lab.html#/lab/3."), "{entry}");
    assert_eq!(below.matches("<a href=\"#/term/").count(), count);
}

#[test]
fn related_names_are_not_shown_as_synonyms_and_link_to_entries_of_their_own() {
    let (entry, ..) = index_at("byzantine-quorum");
    let (heading, rest) = entry.split_once("</h1>").expect("a heading");
    assert!(heading.ends_with(">masking quorum"), "{heading}");
    let (_, related) = rest.split_once("Related:").expect("related names");
    assert!(related.contains("Byzantine quorum, "), "{related}");
    assert!(related.contains("<a href=\"theatre.html#/term/byzantine-fault-tolerance\""), "{related}");
    assert_eq!(related.matches("<a ").count(), 1, "{related}");
}
