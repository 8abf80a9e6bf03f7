//! The questions that the examples answer: all of them on one page, and a chapter's on its page.

use netsplit_content::chapters::Chapter;
use netsplit_content::terms::slug;
use netsplit_site_frame::Area;
use yew::prelude::*;

use crate::content::Content;
use crate::document::Page;
use crate::examples::{Example, PATH};
use crate::widgets::Links;
use crate::widgets::footer::footer;

pub(super) const STYLES: &str = "examples.css";
const MOST_IN_CHAPTER: usize = 5;

pub(super) fn page(content: &Content) -> Page {
    let summary =
        format!("{} questions, each answered by a run that you can change.", content.examples.len());
    let mut page = Page::new(PATH, "What if…? Examples of distributed systems under faults", &summary);
    page.styles.push(STYLES.to_owned());
    let links = Links::new(content, &page);
    let section = |group: &[&Example]| {
        html! {
            <section id={slug(&group[0].group)} class={group[0].choice().map(|_| "choices")}>
                <h2>{ &group[0].group }</h2>
                if group[0].choice().is_none() { <p>{ "What if…" }</p> }
                <ul>{ for group.iter().map(|example| html! { <li><a href={links.to(&example.path())}>{ line(example) }</a></li> }) }</ul>
            </section>
        }
    };
    let (choices, what_ifs): (Vec<&Example>, Vec<&Example>) =
        content.examples.iter().partition(|example| example.choice().is_some());
    let body = html! {
        <>
            <main class="column what-ifs">
                <div class="what-ifs-head"><h1>{ "Examples" }</h1><p>{ summary }</p></div>
                { for choices.chunk_by(|a, b| a.group == b.group).map(section) }
                { for what_ifs.chunk_by(|a, b| a.group == b.group).map(section) }
                <div class="another">
                    <h2>{ "Another question?" }</h2>
                    <p>{ "Build a cluster, and crash a node or cut a link. The lab tells you what happened." }</p>
                    <a class="action filled" href={links.to("lab/")}>{ "Open the lab" }</a>
                </div>
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Examples), body, ..page }
}

fn line(example: &Example) -> Html {
    let words =
        example.what_if.as_ref().map_or_else(|| format!("*{}*", example.title), |words| format!("{words}?"));
    let piece = |(index, piece): (usize, &str)| html! { if index % 2 == 0 { { piece.to_owned() } } else { <b>{ piece.to_owned() }</b> } };
    words.split('*').enumerate().map(piece).collect()
}

/// The path and the label of a link to the list.
pub(super) fn link(content: &Content) -> (String, String) {
    (
        PATH.to_owned(),
        format!("All {} “What if?” questions", content.examples.len() - choices(content).count()),
    )
}

pub(super) fn choices(content: &Content) -> impl Iterator<Item = &Example> {
    content.examples.iter().filter(|example| example.choice().is_some())
}

/// The same for the list's choices, if it has any.
pub(super) fn link_to_choices(content: &Content) -> Option<(String, String)> {
    let path = format!("{PATH}#{}", slug(&choices(content).next()?.group));
    Some((path, format!("All {} “A or B?” choices", choices(content).count())))
}

pub(super) fn of_chapter(links: &Links<'_>, chapter: &Chapter) -> Html {
    let is_taught = |example: &&Example| {
        example.answer.as_ref().is_some_and(|answer| answer.chapter == Some(chapter.number))
    };
    let mut examples: Vec<&Example> = links.content.examples.iter().filter(is_taught).collect();
    examples.sort_by_key(|example| !example.is_in_menu);
    let part = |title: &'static str, is_choice: bool, all: Option<(String, String)>| {
        let own =
            examples.iter().filter(|example| example.choice().is_some() == is_choice).take(MOST_IN_CHAPTER);
        let own: Vec<_> = own.map(|example| (example.path(), example.question().to_owned())).collect();
        html! { if !own.is_empty() { <section class="part"><h2>{ title }</h2>{ links.list(own.into_iter().chain(all)) }</section> } }
    };
    html! { <>{ part("Choices", true, link_to_choices(links.content)) }{ part("Examples", false, Some(link(links.content))) }</> }
}
