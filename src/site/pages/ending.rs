//! The page that closes the book: the ideas that run through all chapters, the reader's progress, and where to go next.

use netsplit_content::chapters::{Chapter, Placed, Theme};
use netsplit_site_frame::Area;
use yew::prelude::*;

use crate::content::Content;
use crate::document::Page;
use crate::main_path::view;
use crate::widgets::footer::footer;
use crate::widgets::{Links, chapter_cover, external, ids};

pub(super) const TITLE: &str = "What it all comes down to";
pub(super) const SUMMARY: &str = "The ideas that run through the whole book, and where to go next.";

pub(super) fn page(content: &Content, last: &Chapter) -> Option<Page> {
    let page = Page::new(last.ending_path()?, TITLE.to_owned(), SUMMARY.to_owned());
    let links = Links::new(content, &page);
    let progress = |chapter: &Chapter| {
        let path = chapter.takeaways_path().unwrap_or_else(|| chapter.path());
        html! { <li><a href={links.to(&path)}>{ format!("{}. {}", chapter.number, chapter.title) }</a>{ " " }{ view::progress(&links, chapter) }</li> }
    };
    let body = html! {
        <>
            <main class="column ending">
                <p class="eyebrow"><a href={links.to("book/")}>{ "The end of the book" }</a></p>
                <h1>{ TITLE }</h1>
                { for last.ending.iter().map(|one| theme(&links, one)) }
                <section class="part">
                    <h2>{ "Your takeaways" }</h2>
                    <ul>{ for content.book.chapters.iter().map(progress) }</ul>
                </section>
                <section class="part">
                    <h2>{ "Where to go next" }</h2>
                    <ul>
                        <li><a href={links.to("challenges/")}>{ "Solve the design challenges" }</a>{ ", and survive famous outages." }</li>
                        <li><a href={links.to("lab/")}>{ "Build your own cluster" }</a>{ " in the lab, and let it search for a failure." }</li>
                        <li><a href={links.to("lab/#/history")}>{ "Check a history" }</a>{ " from a system that you work with." }</li>
                        <li>{ "Read the papers in the book’s " }{ external("https://book.mixu.net/distsys/appendix.html", "further reading") }{ "." }</li>
                        <li><a href={links.to("teach/")}>{ "Teach it" }</a>{ " with a ready lesson plan." }</li>
                    </ul>
                </section>
            </main>
            { footer(&links.root) }
        </>
    };
    Some(Page {
        area: Some(Area::Chapters),
        cover: Some(chapter_cover(content, last).to_owned()),
        body,
        ..page
    })
}

fn theme(links: &Links<'_>, theme: &Theme) -> Html {
    let cards: Vec<_> = theme.scenes.iter().filter_map(|id| links.content.book.card(id)).collect();
    let chip = |one: &Placed<'_>| html! { <li><a href={links.to(&one.path())} data-done={ids(one)}>{ one.card.term.clone() }</a></li> };
    html! {
        <section class="part theme">
            { cards.first().map(|one| links.cover(one.id())) }
            <div>
                <h2>{ theme.heading.clone() }</h2>
                <p>{ links.text(&theme.text) }</p>
                <ul class="chips">{ for cards.iter().map(chip) }</ul>
            </div>
        </section>
    }
}
