//! All of the lab's examples, under the questions that they answer. The lab's own menu has only some of them.

use yew::prelude::*;

use crate::content::{Content, Example};
use crate::document::Page;
use crate::widgets::Links;
use crate::widgets::footer::footer;

const TITLE: &str = "All examples";
const SUMMARY: &str = "Each example opens a running cluster in the lab, where you can cut its links, crash its nodes and change its protocol.";

pub(super) fn page(content: &Content) -> Page {
    let page = Page::new("examples/", TITLE, SUMMARY);
    let links = Links::new(content, &page);
    let mut groups: Vec<&str> = Vec::new();
    for example in &content.examples {
        if !groups.contains(&example.group.as_str()) {
            groups.push(&example.group);
        }
    }
    let entry = |example: &Example| {
        html! { <li><a href={links.to(&example.path())}>{ &example.title }</a><p class="note">{ &example.note }</p></li> }
    };
    let section = |group: &str| {
        html! {
            <section>
                <h2>{ group }</h2>
                <ul class="example-list">{ for content.examples.iter().filter(|one| one.group == group).map(entry) }</ul>
            </section>
        }
    };
    let body = html! {
        <>
            <main class="column">
                <div class="lead"><div><h1>{ TITLE }</h1><p>{ SUMMARY }</p></div></div>
                { for groups.into_iter().map(section) }
            </main>
            { footer(&links.root) }
        </>
    };
    Page { body, ..page }
}
