//! A scene's page: the frame around it, its end card, and the snippets that embed it.
//!
//! A scene on the lab's cluster plays in a frame that `static/scripts/site/part.js` adds on demand. Any other scene plays in `#front`
//! (the `scenes-page` crate). A page has only one of those, so a “Go deeper” part that needs it gets a page of its own.

use std::rc::Rc;

use netsplit_scenes::Scene;
use netsplit_scenes::catalogue::embed::{EMBED_QUERY, Host};
use netsplit_scenes::chapters::Placed;
use netsplit_scenes::player::bundle::COURSE;
use netsplit_scenes::scene::{LAB, Stage};
use netsplit_scenes::slider::setup::Setup;
use netsplit_scenes::terms::{plain, slug};
use netsplit_scenes_page::{FirstDiagram, FirstPicture, FirstSlider};
use netsplit_site_frame::Area;
use yew::prelude::*;

use super::chapter::{cards_of, on_short_path};
use super::glossary::{ALL_MODES, leads_to_all_modes};
use crate::algorithms::Algorithm;
use crate::challenges::{self, AFTER_CHAPTER, Challenge};
use crate::content::Content;
use crate::document::{Page, to_text};
use crate::practice_links::{self, TEST_YOURSELF};
use crate::widgets::footer::footer;
use crate::widgets::{Links, external, ids, tally};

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
    let neighbour = |number: usize| chapter.cards().find(|other| other.number == number);
    let hop = |other: Placed<'_>, rel: &'static str, label: &'static str, arrow: &'static str| {
        html! {
            <a href={links.to(&other.path())} {rel}>
                <small>{ label }</small>{ " " }<span>{ other.card.term.clone() }</span><i aria-hidden="true">{ arrow }</i>
            </a>
        }
    };
    let body = html! {
        <>
            <main class={classes!("scene-page", is_deeper.then_some("deeper"))} data-this-card={ids(&one)}>
                if !is_deeper && one.deeper_page().is_some() { <a href={links.to(&one.deeper_path())} data-old="#deeper" hidden=true></a> }
                <div class="frame">
                    <div class="where">
                        <div class="scene-name">
                            <p>
                                <a href={links.to(&format!("{}#{}", chapter.path(), section.anchor()))}>{ format!("Chapter {} › {}", chapter.number, section.name) }</a>
                                if is_deeper { { " · Go deeper" } } else { { format!(" · scene {number} of {}", chapter.cards().count()) } }
                            </p>
                            <h1><b>{ card.term.clone() }</b>{ " " }if scene.title != card.term { <span>{ scene.title.clone() }</span> }</h1>
                        </div>
                        <div id="steps" class="steps"></div>
                        <div id="part-steps" class="steps"></div>
                        <button class="copy-link" data-copy="link" data-if-script="" hidden=true>{ "Copy link" }</button>
                        <nav class="hop" aria-label="Scenes">
                            { neighbour(if is_deeper { number } else { number - 1 }).map(|other| hop(other, "prev", "Previous scene", "←")) }
                            { neighbour(number + 1).map(|other| hop(other, "next", "Next scene", "→")) }
                        </nav>
                        <a class="whole" href={links.to(&path)}>{ "Open in Netsplit" }</a>
                    </div>
                    <p id="bad-link" role="status" hidden=true>{ "The link’s step can’t be shown, because the link is damaged or the scene has changed since it was copied." }</p>
                    if !is_deeper { { preface(&links, one) } }
                    { player(content, scene) }
                    <div id="part" class={has_two_maps.then_some("two-maps")} data-main={(scene.stage == Stage::Cluster).then(|| in_lab(scene))}
                        data-deeper={card.deeper.as_ref().filter(|_| one.deeper_page().is_none()).map(|deeper| in_lab(&deeper.scene))}></div>
                    { end_card(&links, one, scene, is_deeper) }
                </div>
                <div class="column below-scene">
                    <noscript><p>{ "Turn on JavaScript to play this scene." }</p></noscript>
                    <div class="page-tools" data-if-script="" hidden=true>
                        { for content.algorithms_of([one]).into_iter().map(|algorithm| algorithm_link(&links, algorithm)) }
                        <button data-copy="link">{ "Copy link" }</button>
                        { snippets(&card.term) }
                    </div>
                </div>
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Chapters), cover: Some(scene.slug.clone()), body, ..page }
}

/// Shown above a scene until its first step: the takeaway if the card is done, or else the introduction of the section that it opens.
fn preface(links: &Links<'_>, one: Placed<'_>) -> Html {
    let Placed { chapter, section, card, number } = one;
    let opens_section = cards_of(chapter, section).next().is_some_and(|first| first.number == number);
    let introduces = opens_section && !section.introduction.is_empty();
    html! {
        <div class={classes!("preface", introduces.then_some("introduces"))} data-done={ids(&one)}>
            <button data-control="hide-preface" aria-label="Hide this note" data-if-script="" hidden=true>{ "×" }</button>
            if introduces { <p class="if-new"><b>{ section.name.clone() }</b>{ " " }{ links.text(&section.introduction) }</p> }
            <p class="if-done">
                <b>{ "You’ve finished this scene." }</b>{ format!(" {} ", card.main.scene.card) }
                if card.deeper.is_some() { <a class="to-deeper" href={deeper_link(links, one)}>{ "Go deeper" }</a> }
            </p>
        </div>
    }
}

fn deeper_link(links: &Links<'_>, one: Placed<'_>) -> String {
    if one.deeper_page().is_some() { links.to(&one.deeper_path()) } else { "#deeper".to_owned() }
}

fn algorithm_link(links: &Links<'_>, algorithm: &Algorithm) -> Html {
    html! { <a href={links.to(&algorithm.path())}>{ format!("{} on one page", algorithm.name) }</a> }
}

fn end_card(links: &Links<'_>, one: Placed<'_>, scene: &Scene, is_deeper: bool) -> Html {
    let Placed { chapter, section, card, .. } = one;
    let onward = |other: Placed<'_>, label: &'static str, is_short: bool| {
        html! {
            <a class="onward" href={links.to(&other.path())} data-onward={if is_short { "short-path" } else { "" }} data-done={ids(&other)} hidden={is_short}>
                { links.cover(other.id()) }
                <span><small>{ label }</small><b>{ other.card.term.clone() }</b><span>{ other.card.main.scene.title.clone() }</span></span>
            </a>
        }
    };
    let elsewhere = |path: &str, label: &'static str, name: String, id: Option<&'static str>| {
        html! { <a class="onward" href={links.to(path)} {id} data-onward=""><span><small>{ label }</small><b>{ name }</b></span></a> }
    };
    let (book, leads_to_lab) = (&links.content.book, scene.next_scene == LAB);
    let named = book.scenes.iter().map(|other| &other.scene).find(|other| other.slug == scene.next_scene);
    let next = match (book.card(&scene.next_scene), named, chapter.cards().nth(one.number)) {
        _ if leads_to_lab => {
            elsewhere("lab/", "Change this run yourself", "Open in the lab".to_owned(), Some("open-in-lab"))
        }
        (Some(next), ..) | (None, None, Some(next)) => onward(next, "Next scene", false),
        (None, Some(part), _) => {
            elsewhere(&book.path_of_scene(&part.slug).unwrap_or_default(), "Next", part.title.clone(), None)
        }
        (None, None, None) => match chapter.takeaways_path() {
            Some(path) => elsewhere(&path, "This was the last scene", "See your results".to_owned(), None),
            None => elsewhere(
                &chapter.path(),
                "This was the last scene",
                format!("Back to chapter {}", chapter.number),
                None,
            ),
        },
    };
    let is_short = chapter.short_path.contains(&card.main.scene.slug);
    let short = on_short_path(chapter).filter(|other| is_short && other.id() != one.id());
    let ends_section = cards_of(chapter, section).last().is_some_and(|last| last.number == one.number);
    let leads_to_challenges = chapter.number == AFTER_CHAPTER && one.number == chapter.cards().count();
    let path = if is_deeper { one.deeper_path() } else { one.path() };
    let levels = links.content.challenges.iter().filter(|other| other.level.debrief.scene == path);
    let level_link = |other: &Challenge| {
        html! { <span class="to-challenges">{ " · " }<a href={links.to(&other.path())}>{ format!("Try the challenge “{}”", other.level.title) }</a></span> }
    };
    let algorithms = links.content.algorithms_of([one]).into_iter().map(|algorithm| {
        html! { <span class="to-algorithm">{ " · " }{ algorithm_link(links, algorithm) }</span> }
    });
    let examples = links.content.examples.iter().filter(|example| example.scenes.contains(&scene.slug));
    let examples = examples.map(|example| {
        html! { <span class="to-example">{ " · " }<a href={links.to(&example.path())}>{ format!("Try “{}” in the lab", example.title) }</a></span> }
    });
    // Paragraphs with measured values need the run, so only the lab can show them.
    let why: Vec<&String> = scene.why.iter().filter(|text| !text.contains('{')).collect();
    html! {
        <section id="end-card" tabindex="-1" aria-label="Takeaway">
            <div>
                if !scene.card.is_empty() { <h2>{ "Takeaway" }</h2><p class="lesson-learned">{ scene.card.clone() }</p> }
                if !scene.example.is_empty() { <p class="real-life">{ links.text(&scene.example) }</p> }
                <p class="note">
                    if !plain(&scene.terms).is_empty() { { "In the glossary: " }{ links.text(&scene.terms) }{ ". " } }
                    { external(&scene.section.1, "In the book") }
                    { for algorithms }
                    if links.content.terms_of(scene).any(leads_to_all_modes) {
                        <span class="to-example">{ " · " }<a href={links.to(ALL_MODES)}>{ "Compare all modes in the lab" }</a></span>
                    }
                    { for examples }
                    { for levels.map(level_link) }
                </p>
                if !scene.after.is_empty() { <p>{ links.text(&scene.after) }</p> }
            </div>
            <div class="next-steps">
                { next }
                { for short.map(|other| onward(other, "Next on the short path", true)) }
                <p>
                    if let Some(path) = practice_links::of_card(card) {
                        <a class="to-practice" href={links.to(&path)}><b>{ TEST_YOURSELF }</b>{ "Solve a new case" }</a>
                    }
                    if card.deeper.is_some() && !is_deeper {
                        <a class="to-deeper" href={deeper_link(links, one)}>
                            <b>{ "Go deeper" }</b>{ one.deeper_page().map_or("The same idea on a simulated cluster", |part| &part.title).to_owned() }
                        </a>
                    }
                    if leads_to_challenges {
                        <a class="to-challenges" href={links.to(challenges::PATH)}><b>{ "Try a challenge" }</b>{ "Design a system yourself" }</a>
                    }
                    if !leads_to_lab { <a id="open-in-lab" href={links.to("lab/")}><b>{ "Open in the lab" }</b>{ "Change this run yourself" }</a> }
                </p>
            </div>
            if !why.is_empty() {
                <details class="why"><summary>{ "Why?" }</summary>{ for why.iter().map(|text| html! { <p>{ links.text(text) }</p> }) }</details>
            }
            if ends_section && section.cards.len() > 1 { { recap(links, one) } }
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
            <h2>{ format!("End of “{}”", section.name) }</h2>{ tally(cards_of(chapter, section)) }
            <ul>{ for cards_of(chapter, section).map(item) }</ul>
        </div>
    }
}

fn snippets(title: &str) -> Html {
    let snippet = |text: String| html! { <p class="snippet"><code data-address={ADDRESS}>{ text }</code><button data-copy="code">{ "Copy" }</button></p> };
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
