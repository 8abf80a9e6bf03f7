//! A scene's page: the frame around it, its end card, and the snippets that embed it.
//!
//! A scene on the lab's cluster plays in a frame that `static/scripts/site/part.js` adds on demand. Any other scene plays in `#front`
//! (the `scenes-page` crate). A page has only one of those, so a “Go deeper” part that needs it gets a page of its own.

use std::rc::Rc;

use netsplit_content::Scene;
use netsplit_content::catalogue::embed::{EMBED_QUERY, Host};
use netsplit_content::chapters::Placed;
use netsplit_content::player::bundle::COURSE;
use netsplit_content::scene::{LAB, Stage};
use netsplit_content::slider::setup::Setup;
use netsplit_content::terms::{plain, slug};
use netsplit_scenes_page::{FirstDiagram, FirstPicture, FirstSlider};
use netsplit_site_frame::Area;
use yew::prelude::*;

use super::chapter::cards_of;
use super::glossary::{ALL_MODES, leads_to_all_modes};
use crate::algorithms::Algorithm;
use crate::challenges::{self, AFTER_CHAPTER, Challenge};
use crate::content::Content;
use crate::document::{Page, to_text};
use crate::main_path::view::onward;
use crate::main_path::{Activity, Position, has_scene};
use crate::practice_links::{self, TEST_YOURSELF};
use crate::widgets::footer::footer;
use crate::widgets::{Links, external, ids};

/// The ids of the end card's parts that a search result can open.
pub(crate) const REAL_LIFE: &str = "in-real-life";
pub(crate) const WHY: &str = "explanation";

/// Stands for the page's address in a snippet, until a script fills it in.
const ADDRESS: &str = "THIS-PAGE";

/// The file that a drawn scene is packed into.
pub(crate) fn file(scene: &Scene) -> String {
    format!("scenes/{}.txt", slug(&scene.slug))
}

/// Adds the styles, the program and the file that a scene needs.
pub(super) fn with_player(mut page: Page, scene: &Scene) -> Page {
    page.styles.push("scene.css".to_owned());
    if scene.stage == Stage::Diagram {
        page.styles.push("diagram-scene.css".to_owned());
    }
    if let Ok(slider) = Setup::read(scene) {
        page.styles.push("slider-scene.css".to_owned());
        let has_shards = slider.rounds.iter().any(|round| round.shards.is_some());
        page.styles.extend(has_shards.then(|| "shards-scene.css".to_owned()));
    }
    if scene.stage != Stage::Cluster {
        page.styles.extend(scene.below.styles.iter().map(|name| format!("drawings/{name}.css")));
        page.module = Some(COURSE.module);
        page.head = html! {
            <>
                <link rel="preload" href={page.root() + &file(scene)} as="fetch" crossorigin="anonymous" />
                <script src={page.root() + "static/wall.js"} defer=true></script>
            </>
        };
    }
    page
}

pub(super) fn player(content: &Content, scene: &Scene) -> Html {
    Html::from_html_unchecked(content.picture(scene, "first", || to_text(first_picture(scene))).into())
}

fn first_picture(scene: &Scene) -> Html {
    if scene.stage == Stage::Cluster {
        return Html::default();
    }
    let (file, scene, bundle) = (file(scene), Rc::new(scene.clone()), &COURSE);
    html! {
        <div id="front" data-scene={file}>
            if scene.stage == Stage::Diagram { <FirstDiagram {scene} {bundle} /> }
            else if scene.stage == Stage::Slider { <FirstSlider {scene} {bundle} /> }
            else { <FirstPicture {scene} {bundle} /> }
        </div>
    }
}

pub(super) fn pages(content: &Content, one: Placed<'_>) -> impl Iterator<Item = Page> {
    let deeper = one.deeper_page().map(|scene| page(content, one, scene, true));
    [page(content, one, &one.card.main.scene, false)].into_iter().chain(deeper)
}

fn page(content: &Content, one: Placed<'_>, scene: &Scene, is_deeper: bool) -> Page {
    let Placed { chapter, section, card, number } = one;
    let path = if is_deeper { one.deeper_path() } else { one.path() };
    let title =
        if scene.title == card.term { card.term.clone() } else { format!("{}: {}", card.term, scene.title) };
    let description = format!("{} Make a prediction, and watch a simulation test it.", scene.title);
    let page = with_player(Page::new(&path, title, description), scene);
    let links = Links::new(content, &page);
    let in_lab = |scene: &Scene| links.to(&format!("lab/#/chapter/{}/{}", chapter.number, scene.slug));
    let has_two_maps = [&card.main].into_iter().chain(&card.deeper).any(|part| part.scene.beside.is_some());
    let position = Position::of(content, &Activity::scene(one));
    let neighbour = |number: usize| chapter.cards().find(|other| other.number == number).map(Activity::scene);
    let (previous, next) = match &position {
        Some(position) => (position.previous.clone(), Some(position.next.clone())),
        None => (neighbour(number - 1), neighbour(number + 1)),
    };
    let previous = if is_deeper { neighbour(number) } else { previous };
    let hop = |other: Activity, rel: &'static str, word: &str, arrow: &'static str| {
        let word = format!("{word}{} ", if other.is_scene() { "" } else { ":" });
        html! {
            <a href={links.to(&other.path)} {rel} title={other.name.clone()}>
                <i aria-hidden="true">{ arrow }</i><span><small>{ word }</small>{ other.noun }</span><b>{ " " }{ other.name }</b>
            </a>
        }
    };
    let body = html! {
        <>
            <main class={classes!("scene-page", is_deeper.then_some("deeper"))} data-this-card={ids(&one)}>
                if !is_deeper && one.deeper_page().is_some() { <a href={links.to(&one.deeper_path())} data-old="#deeper" hidden=true></a> }
                <div class="frame"><div class="screen">
                    <div class="title-row where">
                        <div class="title scene-name">
                            <p>
                                if let Some(position) = position.as_ref().filter(|_| !is_deeper) {
                                    { position.counter(&links) }
                                } else {
                                    <a href={links.to(&format!("{}#{}", chapter.path(), section.anchor()))}>{ format!("Chapter {} › {}", chapter.number, section.name) }</a>
                                    if is_deeper { { " · Go deeper" } } else if !chapter.main_path.is_empty() { { " · optional" } }
                                }
                            </p>
                            <h1><b>{ card.term.clone() }</b>{ " " }if scene.title != card.term { <span>{ scene.title.clone() }</span> }</h1>
                            <nav class="hop" aria-label="Scenes">
                                { previous.map(|other| hop(other, "prev", "Previous", "←")) }
                                { next.map(|other| hop(other, "next", "Next", "→")) }
                            </nav>
                        </div>
                        <div id="steps" class="steps"></div>
                        <div id="part-steps" class="steps"></div>
                        <button class="copy-link" data-copy="link" data-if-script="" hidden=true>{ "Copy link" }</button>
                        <a class="whole" href={links.to(&path)}>{ "Open in Netsplit" }</a>
                    </div>
                    <p id="bad-link" role="status" hidden=true>{ "The link’s step can’t be shown, because the link is damaged or the scene has changed since it was copied." }</p>
                    { old_link_notice() }
                    { player(content, scene) }
                    <div id="part" class={has_two_maps.then_some("two-maps")} data-main={(scene.stage == Stage::Cluster).then(|| in_lab(scene))}
                        data-deeper={card.deeper.as_ref().filter(|_| one.deeper_page().is_none()).map(|deeper| in_lab(&deeper.scene))}></div>
                </div>{ end_card(&links, one, scene, is_deeper) }</div>
                <div class="column below-scene">
                    if !is_deeper { { reminder(&links, one) } }
                    <noscript><p>{ "Turn on JavaScript to play this scene." }</p></noscript>
                    <div class="page-tools" data-if-script="" hidden=true>
                        { for content.algorithms_of([one]).into_iter().map(|algorithm| algorithm_link(&links, algorithm)) }
                        <button data-copy="link">{ "Copy link" }</button>
                        <label><input type="checkbox" data-control="scene-shortcuts" />{ " Single-key shortcuts" }</label>
                        { snippets(&card.term) }
                    </div>
                </div>
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Chapters), cover: Some(scene.slug.clone()), body, ..page }
}

/// The takeaway of a finished scene, for a reader who doesn't want to play it again.
fn reminder(links: &Links<'_>, one: Placed<'_>) -> Html {
    html! {
        <p class="reminder" data-done={ids(&one)}>
            <b>{ "You’ve finished this scene." }</b>{ format!(" {} ", one.card.main.scene.card) }
            if links.content.book.offers_deeper(one.card) { <a class="to-deeper" href={deeper_link(links, one)}>{ "Go deeper" }</a> }
        </p>
    }
}

fn deeper_link(links: &Links<'_>, one: Placed<'_>) -> String {
    if one.deeper_page().is_some() { links.to(&one.deeper_path()) } else { "#deeper".to_owned() }
}

fn algorithm_link(links: &Links<'_>, algorithm: &Algorithm) -> Html {
    html! { <a href={links.to(&algorithm.path())}>{ format!("{} on one page", algorithm.name) }</a> }
}

fn main_button(links: &Links<'_>, one: Placed<'_>, scene: &Scene) -> Html {
    let elsewhere = |path: &str, label: &'static str, name: String, id: Option<&'static str>| {
        html! { <a class="action filled onward" href={links.to(path)} {id} data-onward=""><span><small>{ label }</small><b>{ name }</b></span></a> }
    };
    let (book, chapter) = (&links.content.book, one.chapter);
    if scene.next_scene == LAB {
        elsewhere("lab/", "Change this run yourself", "Open in the lab".to_owned(), Some("open-in-lab"))
    } else if let Some(named) = book.card(&scene.next_scene) {
        onward(links, [Activity::scene(named)])
    } else if let Some(part) = book.scenes.iter().find(|other| other.scene.slug == scene.next_scene) {
        elsewhere(
            &book.path_of_scene(&scene.next_scene).unwrap_or_default(),
            "Next",
            part.scene.title.clone(),
            None,
        )
    } else if let Some(position) = Position::of(links.content, &Activity::scene(one)) {
        onward(links, [position.next])
    } else {
        // A reader who has finished the main path skips its scenes, and any other reader rejoins it.
        let later = || chapter.cards().skip(one.number);
        let key_scenes = later().take_while(|other| has_scene(chapter, other.id())).count();
        onward(links, later().map(Activity::scene).chain([Activity::end(chapter)]).take(key_scenes + 1))
    }
}

pub(super) fn old_link_notice() -> Html {
    html! {
        <p id="old-link" role="status" hidden=true>{ "This scene has changed since the link was copied, so this is the closest step." }</p>
    }
}

fn end_card(links: &Links<'_>, one: Placed<'_>, scene: &Scene, is_deeper: bool) -> Html {
    let Placed { chapter, section, card, .. } = one;
    let is_key_scene = has_scene(chapter, one.id());
    let detour =
        chapter.cards().nth(one.number).filter(|next| is_key_scene && !has_scene(chapter, next.id()));
    let ends_section = cards_of(chapter, section).last().is_some_and(|last| last.number == one.number);
    let opens_section = cards_of(chapter, section).next().is_some_and(|first| first.number == one.number);
    let leads_to_challenges = chapter.number == AFTER_CHAPTER && one.number == chapter.cards().count();
    let path = if is_deeper { one.deeper_path() } else { one.path() };
    let levels = links.content.challenges.iter().filter(|other| other.level.debrief.scene == path);
    let link = |path: &str, words: String| html! { <li><a href={links.to(path)}>{ words }</a></li> };
    let level_link = |other: &Challenge| {
        // On the main path, a harder level is offered only once the first one is solved.
        let after = (is_key_scene && other.number > 1).then(|| links.content.challenges[0].level.code());
        html! { <li class="to-challenges" data-done={after}><a href={links.to(&other.path())}>{ format!("Try the challenge “{}”", other.level.title) }</a></li> }
    };
    let algorithms = links.content.algorithms_of([one]).into_iter();
    let examples = links.content.examples.iter().filter(|example| example.scenes.contains(&scene.slug));
    let examples =
        examples.map(|example| link(&example.lab_path(), format!("Try “{}” in the lab", example.title)));
    let experiment = links
        .content
        .experiments
        .iter()
        .find(|one| one.opened_by.contains(&scene.slug))
        .map(|one| one.path());
    // Three exits are in view, and “Go deeper” takes the place of the practice question.
    let goes_deeper = links.content.book.offers_deeper(card) && !is_deeper;
    let practice = practice_links::of_card(card);
    // Paragraphs with measured values need the run, so only the lab can show them.
    let why: Vec<&String> = scene.why.iter().filter(|text| !text.contains('{')).collect();
    html! {
        <section id="end-card" tabindex="-1" aria-label="Takeaway">
            <div>
                if !scene.card.is_empty() { <h2>{ "Takeaway" }</h2><p class="lesson-learned">{ scene.card.clone() }</p> }
                if !scene.example.is_empty() { <p class="real-life" id={REAL_LIFE}>{ links.text(&scene.example) }</p> }
                if !scene.after.is_empty() { <p>{ links.text(&scene.after) }</p> }
            </div>
            <div class="next-steps">
                { main_button(links, one, scene) }
                <p class="actions">
                    if goes_deeper {
                        <a class="action to-deeper" href={deeper_link(links, one)}>{ "Go deeper" }</a>
                    } else if let Some(path) = &practice {
                        <a class="action to-practice" href={links.to(path)}>{ TEST_YOURSELF }</a>
                    }
                    if scene.next_scene != LAB { <a class="action" id="open-in-lab" href={links.to(experiment.as_deref().unwrap_or("lab/"))} data-experiment={experiment.is_some().then_some("")}>{ "Open in the lab" }</a> }
                </p>
            </div>
            if opens_section && !is_deeper && !section.introduction.is_empty() {
                <p class="introduction"><b>{ section.name.clone() }</b>{ " " }{ links.text(&section.introduction) }</p>
            }
            if !why.is_empty() {
                <details class="why"><summary>{ "Why?" }</summary><div id={WHY}>{ for why.iter().map(|text| html! { <p>{ links.text(text) }</p> }) }</div></details>
            }
            <details class="more">
                <summary>{ "More on this topic" }</summary>
                <ul>
                    if !plain(&scene.terms).is_empty() { <li>{ "In the glossary: " }{ links.text(&scene.terms) }</li> }
                    <li>{ external(&scene.section.1, "In the book") }</li>
                </ul>
                <ul class="in-site">
                    { practice.filter(|_| goes_deeper).map(|path| link(&path, TEST_YOURSELF.to_owned())) }
                    { for algorithms.map(|algorithm| html! { <li>{ algorithm_link(links, algorithm) }</li> }) }
                    if links.content.terms_of(scene).any(leads_to_all_modes) { { link(ALL_MODES, "Compare all modes in the lab".to_owned()) } }
                    { for examples }
                    { for levels.map(level_link) }
                    if leads_to_challenges { { link(challenges::PATH, "Try a design challenge".to_owned()) } }
                    { detour.map(|next| link(&next.path(), format!("Optional scene: {}", next.card.term))) }
                </ul>
                if ends_section && !is_key_scene && section.cards.len() > 1 { { recap(links, one) } }
            </details>
        </section>
    }
}

/// The takeaways of the section that this card ends. Only finished cards show theirs.
fn recap(links: &Links<'_>, Placed { chapter, section, .. }: Placed<'_>) -> Html {
    let item = |one: Placed<'_>| {
        html! {
            <li data-done={ids(&one)}>
                <a href={links.to(&one.path())}>{ one.card.term.clone() }</a>{ " " }
                <span class="learned">{ one.card.main.scene.card.clone() }</span><span class="to-do">{ "Not played yet" }</span>
            </li>
        }
    };
    html! {
        <div class="recap">
            <h2>{ format!("End of “{}”", section.name) }</h2>
            <ul>{ for cards_of(chapter, section).map(item) }</ul>
        </div>
    }
}

fn snippets(title: &str) -> Html {
    let snippet = |text: String| html! { <p class="snippet"><code translate="no" data-address={ADDRESS}>{ text }</code><button class="action compact" data-copy="code">{ "Copy" }</button></p> };
    let host = |host: Host| {
        html! {
            <details name="host" open={host == Host::Html}>
                <summary>{ host.name() }</summary>
                <p>{ host.instructions() }</p>
                { snippet(host.snippet(&format!("{ADDRESS}{EMBED_QUERY}"), title)) }
                { host.file().map(snippet) }
            </details>
        }
    };
    html! { <details id="embed"><summary>{ "Embed" }</summary>{ for Host::ALL.map(host) }</details> }
}
