//! Table headers, and lists of names and values.

use crate::state::widgets::prelude::*;

/// A table's header row. The first column's heading is for screen readers only.
pub(crate) fn head(first: &'static str, others: &[&'static str]) -> Html {
    html! {
        <thead><tr><th scope="col"><span class="unseen">{ first }</span></th>
            { for others.iter().map(|title| html! { <th scope="col">{ *title }</th> }) }</tr></thead>
    }
}

pub(crate) fn facts(facts: Vec<(String, String)>) -> Html {
    html! { <dl>{ for facts.into_iter().map(|(name, value)| html! { <div><dt>{ name }</dt><dd>{ value }</dd></div> }) }</dl> }
}
