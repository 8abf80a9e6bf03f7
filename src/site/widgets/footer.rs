//! The footer of the pages that scroll, and its link to the book.

use yew::prelude::*;

use crate::manual;

pub(crate) const BOOK_URL: &str = "https://book.mixu.net/distsys/";
pub(crate) const BOOK_TITLE: &str = "Distributed systems for fun and profit";

pub(crate) fn footer(root: &str) -> Html {
    let links = [
        ("progress/", "Progress"),
        ("examples/", "Examples"),
        ("teach/", "Teach"),
        (manual::PATH, manual::TITLE),
        ("lab/#/history", "Check a history"),
        ("validation/", "Validation"),
        ("teach/#offline", "Use offline"),
        ("teach/#embedding", "Embed"),
        ("licences.txt", "Licences"),
    ];
    html! {
        <footer>
            <p>{ concat!("Netsplit ", env!("CARGO_PKG_VERSION"), " is an independent companion to ") }{ book_link() }{ " by Mikito Takada. It runs in your browser and needs no account." }</p>
            <p>{ for links.map(|(path, name)| html! { <a href={format!("{root}{path}")}>{ name }</a> }) }</p>
        </footer>
    }
}

pub(crate) fn book_link() -> Html {
    html! { <a href={BOOK_URL}><cite>{ BOOK_TITLE }</cite></a> }
}
