//! The table of contents: each chapter's main path, with its optional scenes folded away. `static/scripts/site/resume.js` opens
//! the reader's current chapter.

use netsplit_content::chapters::{Chapter, Placed, Section};
use netsplit_site_frame::Area;
use yew::prelude::*;

use super::chapter::cards_of;
use crate::content::{Content, lesson_path};
use crate::document::Page;
use crate::main_path::view::{progress, resume};
use crate::main_path::{Activity, activities, has_scene};
use crate::widgets::footer::{BOOK_TITLE, BOOK_URL, footer};
use crate::widgets::{Links, count, external, ids};

/// The number of optional scenes that the folded list names.
const NAMED: usize = 3;

pub(super) fn page(content: &Content) -> Page {
    let description = "The book’s chapters as short simulations, on scalability, latency, availability, replication and consensus.";
    let page = Page::new("book/", format!("{BOOK_TITLE}, as interactive scenes"), description);
    let links = Links::new(content, &page);
    let chapters = content.book.chapters.iter().enumerate();
    let body = html! {
        <>
            <main class="contents">
                <div class="title-row">
                    <div class="title">
                        <p>{ "Scenes for Mikito Takada’s book, which is " }{ external(BOOK_URL, "free to read online") }</p>
                        <h1><b>{ "Chapters" }</b>{ " " }<span>{ BOOK_TITLE }</span></h1>
                    </div>
                    { resume(&links, None) }
                </div>
                <div class="column">
                    { for chapters.map(|(index, chapter)| fold(&links, chapter, index == 0)) }
                    <p class="note" data-if-progress="" hidden=true>
                        { "Your progress is saved in this browser. " }<a href={links.to("progress/")}>{ "Move it" }</a>
                        { " · " }<button data-control="reset-progress">{ "Reset" }</button>
                    </p>
                    { super::challenges::invitation(&links) }
                </div>
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Chapters), cover: Some(content.book.start.scene.slug.clone()), body, ..page }
}

fn fold(links: &Links<'_>, chapter: &Chapter, is_open: bool) -> Html {
    let lessons = links.content.lessons_of(chapter).map(|lesson| (lesson_path(lesson), lesson.title.clone()));
    let stops = activities(links.content, chapter).into_iter().zip(1..);
    html! {
        <details class="chapter-fold" id={format!("chapter-{}", chapter.number)} open={is_open}>
            <summary>
                <h2>{ format!("{}\u{2002}{}", chapter.number, chapter.title) }</h2>
                <span>{ chapter.summary.clone() }</span>
                if chapter.is_in_preparation { <b>{ "In preparation" }</b> } else { { progress(links, chapter) } }
            </summary>
            <div class="stops">{ for stops.map(|(one, number)| stop(links, one, number)) }{ optional(links, chapter) }</div>
            if chapter.is_in_preparation && !chapter.lessons.is_empty() { <h3>{ "Lesson plans" }</h3>{ links.list(lessons) } }
            <p class="page-tools">
                <a href={links.to(&chapter.path())}>{ format!("All of chapter {} on one page", chapter.number) }</a>
                { external(&chapter.book, "Read it in the book") }
            </p>
        </details>
    }
}

fn stop(links: &Links<'_>, one: Activity, number: usize) -> Html {
    let [card, term] = [&one.ids, &one.name].map(|text| one.is_scene().then(|| text.clone()));
    html! {
        <a href={links.to(&one.path)} data-done={one.ids} data-card={card} data-term={term}>
            if let Some(cover) = &one.cover { { links.cover(cover) } }
            <span class="tick"><i>{ number }</i><span>{ "Done" }</span></span>
            <span>{ one.name }</span>
        </a>
    }
}

fn optional(links: &Links<'_>, chapter: &Chapter) -> Html {
    let is_optional = |one: &Placed<'_>| !has_scene(chapter, one.id());
    let names: Vec<_> = chapter.cards().filter(is_optional).map(|one| one.card.term.as_str()).collect();
    let item = |one: Placed<'_>| {
        html! { <li><a href={links.to(&one.path())} data-card={ids(&one)} data-term={one.card.term.clone()}>{ one.card.term.clone() }</a></li> }
    };
    let section = |section: &Section| {
        html! {
            if cards_of(chapter, section).any(|one| is_optional(&one)) {
                <div>
                    <h3><a href={links.to(&format!("{}#{}", chapter.path(), section.anchor()))}>{ section.name.clone() }</a></h3>
                    <ul>{ for cards_of(chapter, section).filter(is_optional).map(item) }</ul>
                </div>
            }
        }
    };
    let has_path = !chapter.main_path.is_empty();
    html! {
        if !names.is_empty() {
            <details class="optional" open={!has_path}>
                <summary>
                    <b>{ count(names.len(), if has_path { "optional scene" } else { "scene" }) }</b>
                    <small>{ names[..NAMED.min(names.len())].join(", ") }if names.len() > NAMED { { " and more" } }</small>
                </summary>
                <div>{ for chapter.sections.iter().map(section) }</div>
            </details>
        }
    }
}
