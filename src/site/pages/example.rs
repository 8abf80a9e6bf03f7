//! An example's page: its question, its answer in words and pictures, and one contrasting setting. A choice has its own body.

use netsplit_content::terms::{plain, slug};
use netsplit_site_frame::Area;
use yew::prelude::*;

use super::choice;
use super::examples::STYLES;
use crate::content::{Content, term_path};
use crate::document::Page;
use crate::examples::answer::{Answer, Form, MOMENTS};
use crate::examples::figure::Figure;
use crate::examples::{Example, PATH};
use crate::widgets::footer::footer;
use crate::widgets::{Links, external};

pub(super) fn page(content: &Content, example: &Example) -> Option<Page> {
    let answer = example.answer.as_ref()?;
    let mut page = Page::new(example.path(), &answer.question, plain(&answer.short.words).replace('`', ""));
    page.styles.push(STYLES.to_owned());
    let (links, figures) = (Links::new(content, &page), Figure::all(content, example, answer));
    let (main, key, shared) = match &answer.form {
        Form::WhatIf { beside, answered_by } => (
            what_if(&links, &figures, *beside),
            Some(&figures[*answered_by]),
            figures[..MOMENTS].iter().collect(),
        ),
        Form::Choice(choice) => {
            (choice::comparison(&links, choice, &figures), None, vec![&figures[1], &figures[MOMENTS + 1]])
        }
    };
    let body = html! {
        <>
            <main class="column answer" data-choice-page={answer.choice().map(|_| "")}>
                <p class="eyebrow">
                    <a href={links.to(PATH)}>{ "Examples" }</a>{ " › " }
                    <a href={links.to(&format!("{PATH}#{}", slug(&example.group)))}>{ &example.group }</a>
                </p>
                <div class="answer-head">
                    <div>
                        <h1>{ &answer.question }</h1>
                        <p><b>{ links.text_with_code(&answer.short.words) }</b>{ " " }{ links.text_with_code(&answer.explanation.words) }</p>
                    </div>
                    if let Some(key) = key { <a class="action filled" href={links.to(&key.lab_path())}>{ "Try it in the lab" }</a> }
                </div>
                { for answer.choice().map(|choice| choice::overview(&links, choice, &figures)) }
                if !answer.legend.is_empty() {
                    <ul class="marks" aria-label="Legend">{ for answer.legend.iter().map(|(class, meaning)| html! { <li class={*class}>{ *meaning }</li> }) }</ul>
                }
                { main }
                <div class="answer-foot">
                    { references(&links, example, answer) }
                    if key.is_some() { { tools(&links, &figures[MOMENTS - 1]) } }
                </div>
                if key.is_none() { { choice::others(&links, example) } }
            </main>
            { footer(&links.root) }
        </>
    };
    let head = html! { <script src={links.to("static/copy-picture.js")} defer=true></script> };
    Some(Page {
        area: Some(Area::Examples),
        pictures: shared.into_iter().map(Figure::file).collect(),
        head,
        body,
        ..page
    })
}

fn what_if(links: &Links<'_>, figures: &[Figure<'_>], beside: usize) -> Html {
    let (contrast, other) = (&figures[MOMENTS], &figures[beside]);
    let moment = |(index, figure): (usize, &Figure<'_>)| {
        html! {
            <figure id={anchor(index)}>
                { picture(links, figure, Html::default()) }
                <figcaption>
                    <h2>{ links.text_with_code(figure.title()) }</h2>
                    <button data-copy-picture="" aria-live="polite" hidden=true>{ "Copy picture" }</button>
                    <p>{ links.text_with_code(&figure.played.say) }</p>
                    { figure.period() }
                </figcaption>
            </figure>
        }
    };
    let label = |words: &str| html! { <b>{ links.text_with_code(words) }</b> };
    html! {
        <>
            <div class="moments">{ for figures[..MOMENTS].iter().enumerate().map(moment) }</div>
            <section class="contrast" id={anchor(MOMENTS)}>
                <div><h2>{ links.text_with_code(contrast.title()) }</h2><p>{ links.text_with_code(&contrast.played.say) }</p>{ contrast.period() }</div>
                { picture(links, other, label("As above")) }
                { picture(links, contrast, label("With this change")) }
            </section>
        </>
    }
}

/// The id of a what-if's moment or of a choice's situation.
pub(crate) fn anchor(index: usize) -> String {
    if index < MOMENTS { format!("moment-{}", index + 1) } else { "contrast".to_owned() }
}

/// A picture that opens its moment in the lab. `label` shares the line that says so.
pub(super) fn picture(links: &Links<'_>, figure: &Figure<'_>, label: Html) -> Html {
    html! {
        <a class="still-link" href={links.to(&figure.lab_path())}>
            { figure.image(links) }
            <span>{ label }<u>{ "Open in the lab\u{a0}→" }</u></span>
        </a>
    }
}

fn tools(links: &Links<'_>, figure: &Figure<'_>) -> Html {
    let share = links.to(&format!("{}&share", figure.lab_path()));
    html! { <p class="page-tools"><a href={share.clone()}>{ "Embed" }</a><a href={share}>{ "Add as a slide" }</a></p> }
}

fn references(links: &Links<'_>, example: &Example, answer: &Answer) -> Html {
    let content = links.content;
    let chapter = content.book.chapters.iter().find(|chapter| Some(chapter.number) == answer.chapter);
    let chapter =
        chapter.map(|chapter| (chapter.path(), format!("Chapter {}, {}", chapter.number, chapter.title)));
    let terms = example
        .terms
        .iter()
        .filter_map(|name| Some((term_path(content.term_called(name)?), format!("Glossary: {name}"))));
    let related =
        chapter.into_iter().chain(terms).map(|(path, name)| html! { <a href={links.to(&path)}>{ name }</a> });
    let all = answer.sources.iter().map(|(title, url)| external(url, title)).chain(related);
    html! { <ul aria-label="Further reading">{ for all.map(|link| html! { <li>{ link }</li> }) }</ul> }
}
