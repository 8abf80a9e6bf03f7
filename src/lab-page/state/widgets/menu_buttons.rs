//! The buttons of a menu, each with a label and a hint.

use yew::prelude::*;

use super::buttons::Press;

pub(crate) fn single(name: &'static str, text: String, hint: String, disabled: bool, onclick: Press) -> Html {
    html! {
        <button type="button" class="item" data-action={name} {disabled} {onclick}><b>{ text }</b><span>{ hint }</span></button>
    }
}

/// Each choice has its value of `data-choice`, its label and its action.
pub(crate) fn choices(
    name: &'static str,
    text: String,
    hint: String,
    of: impl Iterator<Item = (String, String, Press)>,
) -> Html {
    html! {
        <div class="choices" role="group" aria-label={text.clone()}>
            <p><b>{ text }</b><span>{ hint }</span></p>
            { for of.map(|(hook, words, onclick)| html! {
                <button type="button" class="item" data-action={name} data-choice={hook} {onclick}>{ words }</button>
            }) }
        </div>
    }
}
