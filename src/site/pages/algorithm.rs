//! An algorithm on one screen: its state, its messages and its rules.

use netsplit_content::chapters::Placed;
use netsplit_site_frame::Area;
use yew::prelude::*;

use crate::algorithms::{Algorithm, Message, Role, Rule, Variable};
use crate::content::Content;
use crate::document::Page;
use crate::widgets::Links;
use crate::widgets::footer::footer;

/// An algorithm with more variables, messages and rules than this gets smaller type, so that it still fits on one screen.
const MOST_IN_LARGE_TYPE: usize = 13;

pub(super) fn page(content: &Content, algorithm: &Algorithm) -> Page {
    let Algorithm { name, summary, paper, guarantee, simulation, .. } = algorithm;
    let description = format!("{summary} The algorithm’s state, messages and rules on one page.");
    let mut page = Page::new(algorithm.path(), format!("{name}: state, messages and rules"), description);
    page.styles.push("algorithm.css".to_owned());
    let links = Links::new(content, &page);
    let cards: Vec<Placed<'_>> = algorithm.scenes.iter().filter_map(|id| content.book.card(id)).collect();
    let chapter = |one: &Placed<'_>| {
        html! { <p class="eyebrow"><a href={links.to(&one.chapter.path())}>{ format!("Chapter {}", one.chapter.number) }</a>{ " › Algorithm" }</p> }
    };
    let scene =
        |one: &Placed<'_>| html! { <li><a href={links.to(&one.path())}>{ one.card.term.clone() }</a></li> };
    let rules: usize = algorithm.roles.iter().map(|role| role.rules.len()).sum();
    let items = algorithm.on_disk.len() + algorithm.in_memory.len() + algorithm.messages.len() + rules;
    let body = html! {
        <>
            <main class={classes!("algorithm", (items > MOST_IN_LARGE_TYPE).then_some("dense"))}>
                <div class="algorithm-name">
                    { cards.first().map(chapter) }
                    <h1>{ name.clone() }</h1>
                    <p>{ summary.clone() }</p>
                </div>
                <div class="algorithm-parts">
                    { state("State on disk", &algorithm.on_disk) }
                    { state("State in memory, lost in a crash", &algorithm.in_memory) }
                    if !algorithm.messages.is_empty() {
                        <section><h2>{ "Messages" }</h2><dl>{ for algorithm.messages.iter().map(message) }</dl></section>
                    }
                    { for algorithm.roles.iter().map(role) }
                    <section class="guarantee"><h2>{ "Guarantee" }</h2><p>{ prose(guarantee) }</p></section>
                </div>
                <p class="source">
                    <b>{ "Source:" }</b>{ format!(" {paper}. ") }
                    if !simulation.is_empty() { <b>{ "In the simulation:" }</b>{ " " }{ prose(simulation) } }
                </p>
                <div class="page-tools">
                    <b>{ "Scenes" }</b><ul class="chips">{ for cards.iter().map(scene) }</ul>
                    <button data-control="print" data-if-script="" hidden=true>{ "Print" }</button>
                </div>
            </main>
            { footer(&links.root) }
        </>
    };
    Page { area: Some(Area::Chapters), cover: algorithm.scenes.first().cloned(), body, ..page }
}

fn state(heading: &'static str, variables: &[Variable]) -> Html {
    let variable = |Variable { name, says }: &Variable| html! { <div><dt>{ name.clone() }</dt>{ " " }<dd>{ prose(says) }</dd></div> };
    html! { if !variables.is_empty() { <section><h2>{ heading }</h2><dl>{ for variables.iter().map(variable) }</dl></section> } }
}

fn message(Message { name, fields, says, arrows }: &Message) -> Html {
    let labels: Vec<String> = arrows.iter().map(|label| format!("“{label}”")).collect();
    html! {
        <div>
            <dt>{ name.clone() }if !fields.is_empty() { { " " }<var translate="no">{ format!("({fields})") }</var> }</dt>{ " " }
            <dd>{ prose(says) }if !labels.is_empty() { { " " }<small>{ format!("On the diagram: {}", labels.join(", ")) }</small> }</dd>
        </div>
    }
}

fn role(Role { name, rules }: &Role) -> Html {
    let rule =
        |Rule { when, then }: &Rule| html! { <li><b>{ prose(when) }{ "," }</b>{ " " }{ prose(then) }</li> };
    html! { <section><h2>{ "Rules: " }{ prose(name) }</h2><ul>{ for rules.iter().map(rule) }</ul></section> }
}

fn prose(text: &str) -> Html {
    let piece = |(place, words): (usize, &str)| {
        html! { if place % 2 == 1 { <var translate="no">{ words.to_owned() }</var> } else { { words.to_owned() } } }
    };
    text.split('`').enumerate().map(piece).collect()
}
