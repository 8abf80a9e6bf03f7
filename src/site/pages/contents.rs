//! The table of contents: every chapter, with its scenes by section.

use netsplit_scenes::chapters::{Chapter, Placed, Section};
use netsplit_site_frame::Area;
use yew::prelude::*;

use crate::challenges;
use crate::content::{Content, lesson_path};
use crate::document::Page;
use crate::main_path::view::resume;
use crate::widgets::footer::{BOOK_TITLE, BOOK_URL, footer};
use crate::widgets::{Links, chapter_cover, external, ids, tally};

pub(super) fn page(content: &Content) -> Page {
    let description = "The book’s chapters as short simulations, on scalability, latency, availability, replication and consensus.";
    let page = Page::new("book/", format!("{BOOK_TITLE}, as interactive scenes"), description);
    let links = Links::new(content, &page);
    let body = html! {
        <>
            <main class="column contents">
                <div class="lead">
                    <div>
                        <p class="eyebrow">{ "Interactive scenes for the book" }</p>
                        <h1>{ BOOK_TITLE }</h1>
                        <p>
                            { "Mikito Takada’s short book is " }{ external(BOOK_URL, "free to read online") }
                            { ". Read a section and then play its scenes, or play first and read afterwards. Then try the " }
                            <a href={links.to(challenges::PATH)}>{ "design challenges" }</a>{ ", " }
                            <a href={links.to(crate::exercises::PATH)}>{ "write your own protocol" }</a>{ ", or " }
                            <a href={links.to(&crate::practice_links::page())}>{ "practise for an exam" }</a>{ "." }
                        </p>
                    </div>
                    <div>
                        { resume(&links, None) }
                        <p class="note" data-if-progress="" hidden=true>
                            { "Your progress is saved in this browser. " }<a href={links.to("progress/")}>{ "Move it" }</a>
                            { " · " }<button data-control="reset-progress">{ "Reset" }</button>
                        </p>
                    </div>
                </div>
                <ol class="chapter-rows">{ for content.book.chapters.iter().map(|chapter| row(&links, chapter)) }</ol>
                { super::challenges::invitation(&links) }
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Chapters), cover: Some(content.book.start.scene.slug.clone()), body, ..page }
}

fn row(links: &Links<'_>, chapter: &Chapter) -> Html {
    let chip = |one: Placed<'_>| {
        html! { <li><a href={links.to(&one.path())} data-card={ids(&one)} data-term={one.card.term.clone()}>{ one.card.term.clone() }</a></li> }
    };
    let section = |section: &Section| {
        html! {
            <div>
                <dt><a href={links.to(&format!("{}#{}", chapter.path(), section.anchor()))}>{ section.name.clone() }</a></dt>
                <dd><ul class="chips">{ for chapter.cards().filter(|one| std::ptr::eq(one.section, section)).map(chip) }</ul></dd>
            </div>
        }
    };
    let lessons = links.content.lessons_of(chapter).map(
        |lesson| html! { <li><a href={links.to(&lesson_path(lesson))}>{ lesson.title.clone() }</a></li> },
    );
    html! {
        <li id={format!("chapter-{}", chapter.number)}>
            { links.cover(chapter_cover(links.content, chapter)) }
            <div>
                <h2><a href={links.to(&chapter.path())}><span>{ chapter.number }</span>{ " " }{ chapter.title.clone() }</a></h2>
                <p>{ chapter.summary.clone() }</p>
            </div>
            <p class="chapter-state">
                if chapter.is_in_preparation { <b>{ "In preparation" }</b> } else { { tally(chapter.cards()) } }
                { external(&chapter.book, "Read the chapter") }
            </p>
            <dl>
                { for chapter.sections.iter().map(section) }
                if chapter.is_in_preparation && !chapter.lessons.is_empty() {
                    <div><dt>{ "Lesson plans" }</dt><dd><ul class="chips">{ for lessons }</ul></dd></div>
                }
            </dl>
        </li>
    }
}
