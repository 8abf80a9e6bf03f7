//! Links from terms to their glossary entries.

use netsplit_content::terms;
use netsplit_lab::state::page::site_address;

use crate::state::widgets::prelude::*;

/// A term that links to its glossary entry.
pub(crate) fn word(name: &str, words: &'static str) -> Html {
    html! { <a class="word" href={site_address(&terms::address(name))}>{ words }</a> }
}

/// A text whose terms link to the glossary.
pub(crate) fn linked(text: &str) -> Html {
    let piece = |(words, address): (&str, Option<String>)| match address {
        Some(path) => html! { <a class="word" href={site_address(&path)}>{ words.to_owned() }</a> },
        None => html! { { words.to_owned() } },
    };
    terms::linked(text).into_iter().map(piece).collect()
}
