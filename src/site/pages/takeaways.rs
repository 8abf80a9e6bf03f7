//! A chapter's last page: the reader's results, the next step, and a printable sheet of all takeaways.
//! `static/scripts/site/predictions.js` fills in the predictions.

use netsplit_content::chapters::{Book, Chapter, Placed, Section};
use netsplit_content::scene::Prediction;
use netsplit_site_frame::Area;
use yew::prelude::*;

use super::chapter::{cards_of, more_practice, next_chapter};
use crate::content::Content;
use crate::document::Page;
use crate::main_path::view::{overview, remaining};
use crate::widgets::footer::footer;
use crate::widgets::{Links, chapter_cover};

pub(super) fn page(content: &Content, chapter: &Chapter) -> Page {
    let name = format!("Chapter {}", chapter.number);
    let description =
        format!("The ideas of “{}” on one sheet, each with a real-life example.", chapter.title);
    let page =
        Page::new(chapter.takeaways_path().unwrap_or_default(), format!("{name} takeaways"), description);
    let links = Links::new(content, &page);
    let dot = |Listed { prediction, name, path }: Listed<'_>| {
        html! { <li data-predicted={prediction.key}><a href={links.to(&path)}>{ name }</a></li> }
    };
    let section = |section: &Section| {
        html! {
            <section class="part" id={section.anchor()}>
                <h2>{ section.name.clone() }</h2>
                <ol class="takeaways">{ for cards_of(chapter, section).map(|one| takeaway(&links, one)) }</ol>
            </section>
        }
    };
    let body = html! {
        <>
            <main class="column sheet">
                <p class="eyebrow"><a href={links.to(&chapter.path())}>{ format!("{name}: {}", chapter.title) }</a></p>
                <h1>{ format!("{name} results and takeaways") }</h1>
                { overview(&links, chapter) }
                <div class="actions chapter-choice">{ next_chapter(&links, chapter, true) }{ remaining(&links, chapter) }</div>
                { super::exercises::invitation(&links, chapter) }
                <section class="panel-box score" data-if-script="" hidden=true>
                    <h2>{ "Your predictions" }</h2>
                    <ol class="prediction-dots">{ for chapter.cards().flat_map(|one| predictions(&content.book, one)).map(dot) }</ol>
                    <p data-score={chapter.number.to_string()}></p>
                    <a class="note" href={links.to("progress/")}>{ "Move your progress to another browser" }</a>
                </section>
                <p class="page-tools" data-if-script="" hidden=true>
                    <button data-share={links.to(&chapter.path())}>{ "Share your result" }</button>
                    <button data-control="print">{ "Print the takeaways" }</button>
                </p>
                <div class="sheet-sections">{ for chapter.sections.iter().map(section) }</div>
                { more_practice(&links, chapter) }
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Chapters), cover: Some(chapter_cover(content, chapter).to_owned()), body, ..page }
}

/// A prediction, with the name and the path of the link to its scene.
struct Listed<'a> {
    prediction: Prediction<'a>,
    name: String,
    path: String,
}

/// The predictions of a card's main part, and then those of its “Go deeper” part.
fn predictions<'a>(book: &Book, one: Placed<'a>) -> Vec<Listed<'a>> {
    let term = &one.card.term;
    let main = (&one.card.main, term.clone(), one.path());
    let deeper = one.card.deeper.as_ref().filter(|_| book.offers_deeper(one.card));
    let deeper = deeper.map(|part| (part, format!("{term}: Go deeper"), one.deeper_path()));
    let mut listed = Vec::new();
    for (part, name, path) in [main].into_iter().chain(deeper) {
        let all = part.scene.predictions();
        let count = all.len();
        for (prediction, number) in all.into_iter().zip(1..) {
            let name = if count > 1 { format!("{name} ({number} of {count})") } else { name.clone() };
            listed.push(Listed { prediction, name, path: path.clone() });
        }
    }
    listed
}

fn takeaway(links: &Links<'_>, one: Placed<'_>) -> Html {
    let scene = &one.card.main.scene;
    html! {
        <li>
            <p><a href={links.to(&one.path())}><b>{ format!("{}.", one.card.term) }</b></a>{ " " }{ scene.card.clone() }</p>
            <p class="note">{ links.text(&scene.example) }</p>
            { for predictions(&links.content.book, one).into_iter().map(|listed| own_answer(listed.prediction)) }
        </li>
    }
}

fn own_answer(Prediction { key, question, answers }: Prediction<'_>) -> Html {
    html! {
        <p class="note your-answer" data-answer={key} hidden=true
            data-choices={answers.iter().map(|answer| answer.say.as_str()).collect::<Vec<_>>().join("|")}>
            // A question with measured values needs the run, so it is left out.
            <span>if !question.contains('{') { { question.to_owned() } }</span>{ " " }<b></b>
        </p>
    }
}
