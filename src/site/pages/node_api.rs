//! The reference of the API that a scripted node uses, from `static/exercises/node.d.ts`.

use netsplit_workbench::api::{self, Interface, Member};
use yew::prelude::*;

use crate::content::Content;
use crate::document::Page;
use crate::exercises::{API_PATH, API_TITLE, PATH, TITLE};
use crate::widgets::Links;
use crate::widgets::footer::footer;

pub(super) fn page(content: &Content) -> Page {
    let description = "The JavaScript API of a simulated node: requests, messages, disk, timers and clocks.";
    let mut page = Page::new(API_PATH, API_TITLE, description);
    page.styles.push(super::exercise::STYLES.to_owned());
    let links = Links::new(content, &page);
    let body = html! {
        <>
            <main class="column narrow">
                <p class="eyebrow"><a href={links.to(PATH)}>{ TITLE }</a></p>
                <h1>{ API_TITLE }</h1>
                { reference(&links, "h2") }
            </main>
            { footer(&links.root) }
        </>
    };
    Page { body, ..page }
}

/// `heading` is the tag of its headings.
pub(super) fn reference(links: &Links<'_>, heading: &'static str) -> Html {
    let api = api::read();
    let member = |owner: &str, member: &Member| {
        html! {
            <li>
                <code translate="no">{ owner.to_owned() }<b>{ member.name.clone() }</b>{ member.signature.clone() }</code>
                if !member.says.is_empty() { <p>{ links.text_with_code(&member.says) }</p> }
            </li>
        }
    };
    let interface = |interface: &Interface| {
        let owner = if interface.name == "Node" { "node." } else { "" };
        html! {
            <>
                <@{heading}>{ interface.heading.clone() }</@>
                if !interface.says.is_empty() { <p>{ links.text_with_code(&interface.says) }</p> }
                <ul>{ for interface.members.iter().map(|one| member(owner, one)) }</ul>
            </>
        }
    };
    html! {
        <div class="node-api">
            { for api.introduction.iter().map(|text| html! { <p>{ links.text_with_code(text) }</p> }) }
            { for api.interfaces.iter().map(interface) }
            <@{heading}>{ "Types" }</@>
            <ul>{ for api.types.iter().map(|one| member("", one)) }</ul>
        </div>
    }
}
