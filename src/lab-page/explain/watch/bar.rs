//! The bar above the map while a key is watched: the choice of the key, and the legend.

use super::texts;
use crate::state::widgets::fields::entered;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    /// It gets the key's number.
    pub(super) onchoose: Callback<String>,
    pub(super) ondone: Option<Callback<MouseEvent>>,
    /// Each with its name.
    pub(super) keys: Vec<(Key, String)>,
    pub(super) watched: Key,
    /// The class and the name of each quorum on the map.
    pub(super) sets: Vec<(&'static str, String)>,
    /// Further buttons.
    pub(super) children: Html,
}

#[component]
pub(super) fn WatchBar(Props { onchoose, ondone, keys, watched, sets, children }: &Props) -> Html {
    let keys = keys.iter().map(|(key, name)| (key.0.to_string(), name.clone()));
    let arrows = [("request", texts::REQUEST), ("reply", texts::REPLY), ("replication", texts::REPLICATION)];
    html! {
        <section class="watch-bar" id="watch" tabindex="-1" aria-label={texts::WATCH_ONE_KEY}>
            <label>{ texts::WATCHING }<select data-control="watched" onchange={entered(onchoose)}>{ options(keys, &watched.0.to_string()) }</select></label>
            if let Some(onclick) = ondone { <button type="button" class="pill" data-control="watch-done" {onclick}>{ texts::DONE }</button> }
            { children.clone() }
            <div class="watch-legend">
                <p>{ for arrows.map(|(class, name)| html! { <span {class}>{ name }</span> }) }</p>
                <p>{ for sets.iter().map(|(class, name)| html! { <span class={*class}>{ name }</span> }) }</p>
            </div>
        </section>
    }
}
