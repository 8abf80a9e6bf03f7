//! A chapter's page: its main path, its algorithms, and its sections with a card for each scene.

use std::rc::Rc;

use netsplit_content::chapters::{Chapter, Placed, Section};
use netsplit_content::player::bundle::COURSE;
use netsplit_content::slider::SliderPlayer;
use netsplit_content::{Performer, Scene};
use netsplit_site_frame::Area;
use yew::prelude::*;

use crate::algorithms::Algorithm;
use crate::challenges::AFTER_CHAPTER;
use crate::content::{Content, lesson_path};
use crate::document::Page;
use crate::experiments::Experiment;
use crate::main_path::{has_scene, view};
use crate::practice_links::{self, TEST_YOURSELF};
use crate::widgets::footer::footer;
use crate::widgets::{Links, chapter_cover, count, external, ids};

pub(super) fn page(content: &Content, chapter: &Chapter) -> Page {
    let name = format!("Chapter {}", chapter.number);
    let description = [&chapter.summary, &chapter.topics].map(String::as_str).join(" ");
    let page = Page::new(chapter.path(), format!("{name}: {}", chapter.title), description.trim());
    let links = Links::new(content, &page);
    let start = chapter.cards().next().map(|_| view::resume(&links, Some(chapter)));
    let entry = |section: &Section| {
        html! { <li><a href={format!("#{}", section.anchor())}>{ section.name.clone() }</a></li> }
    };
    let lessons = content
        .lessons_of(chapter)
        .map(|lesson| (lesson_path(lesson), format!("{}: {}", lesson.title, lesson.summary)));
    let takeaways =
        chapter.takeaways_path().map(|path| (path, "Your predictions, and all takeaways on one sheet"));
    let exercises = practice_links::of_chapter(chapter)
        .map(|_| (practice_links::exercises(), "Written exercises, with solutions"));
    let body = html! {
        <>
            <div class="column with-sidebar">
                <nav class="sidebar" aria-label="This chapter">
                    <a class="up" href={links.to("book/")}>{ "← All chapters" }</a>
                    <b>{ name.clone() }</b>
                    <ol>{ for chapter.sections.iter().map(entry) }{ super::exercises::sidebar_entry(content, chapter) }</ol>
                </nav>
                <main>
                    <p class="eyebrow"><a href={links.to("book/")}>{ "Chapters" }</a>{ format!(" › {name}") }</p>
                    <h1>{ chapter.title.clone() }</h1>
                    <p class="intro">{ chapter.summary.clone() }{ " " }{ external(&chapter.book, "Read this chapter of the book") }</p>
                    if chapter.is_in_preparation {
                        <section class="panel-box" data-in-preparation="">
                            <h2>{ "In preparation" }</h2>
                            <p>
                                { if start.is_some() { "Most of this chapter’s scenes aren’t built yet." } else { "This chapter’s scenes aren’t built yet." } }
                                if !chapter.lessons.is_empty() { { " Until they are, you can step through its topics in these lessons." } }
                            </p>
                            { links.list(lessons) }
                        </section>
                    } else if let Some(start) = start {
                        <p class="resume">
                            { start }
                            if let Some(path) = practice_links::of_chapter(chapter) { <a class="action" href={links.to(&path)}>{ TEST_YOURSELF }</a> }
                        </p>
                    }
                    { view::overview(&links, chapter) }
                    { algorithms(&links, chapter) }
                    { for chapter.sections.iter().map(|one| section(&links, chapter, one)) }
                    { super::examples::of_chapter(&links, chapter) }
                    { super::exercises::of_chapter(&links, chapter) }
                    { links.list(takeaways.into_iter().chain(exercises)) }
                    <p class="page-tools" data-if-script="" hidden=true>
                        <button data-copy="link">{ "Copy link" }</button>
                    </p>
                    { more_practice(&links, chapter) }
                    <p class="actions chapter-choice">{ next_chapter(&links, chapter, false) }</p>
                </main>
            </div>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Chapters), cover: Some(chapter_cover(content, chapter).to_owned()), body, ..page }
}

pub(super) fn more_practice(links: &Links<'_>, chapter: &Chapter) -> Html {
    html! {
        <>
            if let Some(path) = practice_links::of_chapter(chapter) {
                <a class="link-card" href={links.to(&path)}>
                    <span><b>{ TEST_YOURSELF }</b>{ format!("Practice questions on chapter {}, with new numbers every time", chapter.number) }</span>
                </a>
            }
            if chapter.number == AFTER_CHAPTER { { super::challenges::invitation(links) } }
        </>
    }
}

pub(super) fn next_chapter(links: &Links<'_>, chapter: &Chapter, is_main: bool) -> Html {
    let next = links.content.book.chapters.iter().find(|other| other.number > chapter.number);
    let class = classes!("action", "onward", is_main.then_some("filled"));
    html! {
        <>
            if let Some(path) = chapter.ending_path() {
                <a class={class.clone()} href={links.to(&path)}>
                    <span><small>{ "The end of the book" }</small><b>{ super::ending::TITLE }</b></span>
                </a>
            }
            if let Some(next) = next {
                <a {class} href={links.to(&next.path())}>
                    <span><small>{ format!("Next: chapter {}", next.number) }if next.is_in_preparation { { " (in preparation)" } }</small><b>{ next.title.clone() }</b></span>
                </a>
            }
        </>
    }
}

pub(super) fn cards_of<'a>(chapter: &'a Chapter, section: &'a Section) -> impl Iterator<Item = Placed<'a>> {
    chapter.cards().filter(move |one| std::ptr::eq(one.section, section))
}

fn algorithms(links: &Links<'_>, chapter: &Chapter) -> Html {
    let algorithms = links.content.algorithms_of(chapter.cards());
    let item = |one: &&Algorithm| html! { <li><a href={links.to(&one.path())}>{ one.name.clone() }</a></li> };
    html! {
        if !algorithms.is_empty() {
            <div class="resume"><b>{ "Each algorithm on one page" }</b><ul class="chips">{ for algorithms.iter().map(item) }</ul></div>
        }
    }
}

fn section(links: &Links<'_>, chapter: &Chapter, section: &Section) -> Html {
    let label = if section.heading_in_book.is_empty() {
        "In the book".to_owned()
    } else {
        format!("In the book: {}", section.heading_in_book)
    };
    html! {
        <section class="part" id={section.anchor()}>
            <div class="part-heading"><h2>{ section.name.clone() }</h2>{ external(&section.book, &label) }</div>
            <p>{ links.text(&section.introduction) }</p>
            <ol class="scene-cards">{ for cards_of(chapter, section).map(|one| card(links, one)) }</ol>
        </section>
    }
}

fn card(links: &Links<'_>, one: Placed<'_>) -> Html {
    let scene = &one.card.main.scene;
    let experiments =
        links.content.experiments.iter().filter(|experiment| experiment.cards.contains(&scene.slug));
    let experiment = |one: &Experiment| {
        html! { <p class="experiment">{ "In the lab: " }<a href={links.to(&one.path())}>{ one.question.clone() }</a></p> }
    };
    html! {
        <li><a href={links.to(&one.path())} data-card={ids(&one)} data-term={one.card.term.clone()}>
            { links.cover(one.id()) }
            <div>
                <h3>{ one.card.term.clone() }</h3>
                if scene.title != one.card.term { <p>{ scene.title.clone() }</p> }
                <p class="learned">{ scene.card.clone() }</p>
                <p class="note">
                    { count(steps(scene), "step") }
                    if has_scene(one.chapter, one.id()) { { " · " }<em>{ "Main path" }</em> }
                    if links.content.book.offers_deeper(one.card) { { " · Has a “Go deeper” part" } }
                </p>
            </div>
            <span class="tick"><span>{ "Done" }</span></span>
        </a>{ for experiments.map(experiment) }</li>
    }
}

/// As the scene's own page counts them. Only on the slider stage can a beat take several steps.
fn steps(scene: &Scene) -> usize {
    let slider = SliderPlayer::start(Rc::new(scene.clone()), &COURSE).ok();
    slider.and_then(|player| player.step()).map_or(scene.beats.len(), |(_, steps)| steps)
}
