//! An example's page: its question, its answer in words and pictures, and one contrasting setting.

use netsplit_scenes::terms::{plain, slug};
use netsplit_site_frame::Area;
use yew::prelude::*;

use super::examples::STYLES;
use crate::content::{Content, term_path};
use crate::document::Page;
use crate::examples::figure::Figure;
use crate::examples::{Example, PATH};
use crate::widgets::footer::footer;
use crate::widgets::{Links, external};

pub(super) fn page(content: &Content, example: &Example) -> Option<Page> {
    let answer = example.answer.as_ref()?;
    let mut page = Page::new(example.path(), &answer.question, plain(&answer.short.words).replace('`', ""));
    page.styles.push(STYLES.to_owned());
    let (links, figures) = (Links::new(content, &page), Figure::all(content, example, answer));
    let (contrast, pictures) = figures.split_last()?;
    let lab = if answer.changes_run { pictures[0].lab_path() } else { example.lab_path() };
    let share = links.to(&format!("{}&share", pictures.last()?.lab_path()));
    let chapter = content.book.chapters.iter().find(|chapter| Some(chapter.number) == answer.chapter);
    let chapter =
        chapter.map(|chapter| (chapter.path(), format!("Chapter {}, {}", chapter.number, chapter.title)));
    let terms = example
        .terms
        .iter()
        .filter_map(|name| Some((term_path(content.term_called(name)?), format!("Glossary: {name}"))));
    let related =
        chapter.into_iter().chain(terms).map(|(path, name)| html! { <a href={links.to(&path)}>{ name }</a> });
    let references = answer.sources.iter().map(|(title, url)| external(url, title)).chain(related);
    let body = html! {
        <>
            <main class="column answer">
                <p class="eyebrow">
                    <a href={links.to(PATH)}>{ "Examples" }</a>{ " › " }
                    <a href={links.to(&format!("{PATH}#{}", slug(&example.group)))}>{ &example.group }</a>
                </p>
                <div class="answer-head">
                    <div>
                        <h1>{ &answer.question }</h1>
                        <p><b>{ links.text_with_code(&answer.short.words) }</b>{ " " }{ links.text_with_code(&answer.explanation.words) }</p>
                    </div>
                    <a class="action filled" href={links.to(&lab)}>{ "Try it in the lab" }</a>
                </div>
                if !answer.legend.is_empty() {
                    <ul class="marks" aria-label="Legend">{ for answer.legend.iter().map(|(class, meaning)| html! { <li class={*class}>{ *meaning }</li> }) }</ul>
                }
                <div class="moments">{ for pictures.iter().map(|one| figure(&links, one)) }</div>
                <section class="contrast">
                    <div><h2>{ links.text_with_code(contrast.title()) }</h2><p>{ links.text_with_code(&contrast.played.say) }</p>{ contrast.period() }</div>
                    <a class="action" href={links.to(&contrast.lab_path())}>{ "Try this setting" }</a>
                </section>
                <div class="answer-foot">
                    <ul aria-label="Further reading">{ for references.map(|link| html! { <li>{ link }</li> }) }</ul>
                    <p class="page-tools"><a href={share.clone()}>{ "Embed" }</a><a href={share}>{ "Add as a slide" }</a></p>
                </div>
            </main>
            { footer(&links.root) }
        </>
    };
    let head = html! { <script src={links.to("static/copy-picture.js")} defer=true></script> };
    Some(Page {
        area: Some(Area::Lab),
        pictures: pictures.iter().map(Figure::file).collect(),
        head,
        body,
        ..page
    })
}

fn figure(links: &Links<'_>, figure: &Figure<'_>) -> Html {
    html! {
        <figure>
            <a href={links.to(&figure.lab_path())} title="Open this moment in the lab">{ figure.image(links) }</a>
            <figcaption>
                <h2>{ links.text_with_code(figure.title()) }</h2>
                <button data-copy-picture="" aria-live="polite" hidden=true>{ "Copy picture" }</button>
                <p>{ links.text_with_code(&figure.played.say) }</p>
                { figure.period() }
            </figcaption>
        </figure>
    }
}
