//! The start page: one line that says what Netsplit is, a scene to play, and the ways into the site.

use netsplit_content::chapters::Chapter;
use netsplit_content::player::bundle::{START_PAGE, fits_start_page};
use yew::prelude::*;

use super::scene::{player, with_player};
use crate::content::Content;
use crate::document::Page;
use crate::main_path;
use crate::widgets::footer::{BOOK_TITLE, book_link, footer};
use crate::widgets::{Links, chapter_cover, count};

/// The examples that the page offers, if the lab has them.
const EXAMPLES: [&str; 3] = ["first-one-fails", "replaced-entry", "cassandra"];

pub(super) fn page(content: &Content) -> Page {
    let description = format!(
        "An interactive companion to the free book “{BOOK_TITLE}”. Cut links, crash servers, and watch latency and consistency change."
    );
    let scene = &content.book.start.scene;
    let page = with_player(
        Page::new("", "Netsplit: learn distributed systems by breaking them", description),
        scene,
    );
    let links = Links::new(content, &page);
    let first = content.book.chapters.iter().find_map(|chapter| main_path::first(content, chapter));
    let first = first.map(|one| one.path).unwrap_or_default();
    let next = content.book.path_of_scene(&scene.next_scene).unwrap_or(first.clone());
    let examples = content.examples.iter().filter(|example| EXAMPLES.contains(&example.id.as_str()));
    let examples = examples
        .map(|example| (example.path(), example.question().to_owned()))
        .chain([super::examples::link(content)]);
    let (choices, _) =
        super::examples::link_to_choices(content).unwrap_or_else(|| super::examples::link(content));
    let body = html! {
        <>
            <main class="start">
                <section class="hook">
                    <h1>
                        <b>{ "Learn distributed systems by breaking them." }</b>
                        { " Netsplit is an interactive companion to the free book " }{ book_link() }{ ". You need no theory." }
                    </h1>
                    { super::scene::old_link_notice() }
                    { player(content, scene) }
                    <a class="whole" href="./">{ "Open in Netsplit" }</a>
                    <div class="hook-links">
                        <a href={links.to(&next)} data-onward="" tabindex="-1" aria-hidden="true"></a>
                        <a href={links.to(&first)} data-if-new="">{ "Start chapter 1 →" }</a>
                        <a href="book/#continue" data-if-returning="" hidden=true>{ "Continue where you left off →" }</a>
                        <div id="checklist"></div>
                        <a href="#chapters">{ "All chapters ↓" }</a>
                    </div>
                </section>
                <section class="column" id="chapters">
                    <h2>{ "Play through the book" }</h2>
                    <p>{ "Each idea is a short scene: you make a prediction, and a simulation tests it. Each chapter leads you through about six key scenes, a quiz and a problem to solve. You can start anywhere." }</p>
                    <ol class="chapter-tiles">{ for content.book.chapters.iter().map(|chapter| tile(&links, chapter)) }</ol>
                    { super::challenges::invitation(&links) }
                </section>
                <section class="column pair">
                    <img class="screenshot" src="static/lab.webp" width="1280" height="720" loading="lazy"
                        alt="The lab: nodes on a world map, beside meters for latency, consistency and availability." />
                    <div>
                        <h2>{ "Break a cluster in the lab" }</h2>
                        <p>{ "Put nodes on a map, cut links and crash servers. Then switch the protocol and replay the same faults. Every run is a link that you can share." }</p>
                        { links.list(examples) }
                        <a class="action" href="lab/">{ "Open the lab" }</a>
                    </div>
                </section>
                <section class="column pair">
                    <div class="panel-box">
                        <h2>{ "For teachers" }</h2>
                        <p>{ "In each lesson plan, the class predicts and the simulator answers. Students need only a link." }</p>
                        { links.list([
                            ("teach/#lessons", "Present a lesson"),
                            ("practice/", "Share or print a practice quiz"),
                            ("teach/#assignments", "Create and grade an assignment"),
                            ("challenges/", "Set a design challenge as homework"),
                            ("teach/#embedding", "Embed a scene in your slides"),
                        ]) }
                    </div>
                    <div class="panel-box">
                        <h2>{ "For engineers" }</h2>
                        <p>{ "Test a design before you build it, or show your team how last week’s outage happened." }</p>
                        { links.list([
                            (choices.as_str(), "Compare two designs under the same faults"),
                            ("challenges/#outages", "Replay a famous outage, and fix it"),
                            ("lab/#/open/find-failure", "Find the smallest fault that violates a guarantee"),
                            ("lab/#/history", "Check a history from your own system"),
                            ("validation/", "See how the simulator is validated"),
                        ]) }
                    </div>
                </section>
            </main>
            { footer("") }
        </>
    };
    // An author may have replaced the scene with one that needs the course's program.
    let module = if fits_start_page(scene) { Some(START_PAGE.module) } else { page.module };
    Page { module, cover: Some(scene.slug.clone()), body, ..page }
}

fn tile(links: &Links<'_>, chapter: &Chapter) -> Html {
    let state = if chapter.is_in_preparation {
        "in preparation".to_owned()
    } else {
        count(chapter.cards().count(), "scene")
    };
    html! {
        <li><a href={links.to(&chapter.path())}>
            { links.cover(chapter_cover(links.content, chapter)) }
            <span><small>{ format!("Chapter {} · {state}", chapter.number) }</small><b>{ chapter.title.clone() }</b>{ chapter.topics.clone() }</span>
        </a></li>
    }
}
