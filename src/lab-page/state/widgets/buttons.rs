//! Buttons: plain, styled as a link, toggling, and jumping to a time in the run.

use netsplit_lab::state::playback;

use crate::state::widgets::prelude::*;

pub(crate) type Press = Callback<MouseEvent>;

pub(crate) fn press(name: impl Into<AttrValue>, words: impl Into<AttrValue>, onclick: Press) -> Html {
    html! { <button type="button" data-control={name.into()} {onclick}>{ words.into() }</button> }
}

pub(crate) fn link(name: impl Into<AttrValue>, words: impl Into<AttrValue>, onclick: Press) -> Html {
    html! { <button type="button" class="text" data-control={name.into()} {onclick}>{ words.into() }</button> }
}

/// An entry of the More menu that only a phone shows.
pub(crate) fn phone_item(name: &'static str, words: &'static str, onclick: Press) -> Html {
    html! { <button type="button" class="on-phone" data-control={name} popovertarget="more" popovertargetaction="hide" {onclick}>{ words }</button> }
}

pub(crate) fn toggle(
    name: impl Into<AttrValue>,
    words: impl Into<AttrValue>,
    is_on: bool,
    onclick: Press,
) -> Html {
    html! {
        <button type="button" data-control={name.into()} aria-pressed={is_on.to_string()} {onclick}>{ words.into() }</button>
    }
}

/// A time in the run and what happened then. Clicking it moves the playhead there.
pub(crate) fn moment(at: Time, words: String, handle: &Handle) -> Html {
    html! {
        <button type="button" class="text" onclick={handle.press(move |lab, side| playback::scrub(&mut lab.workspace, side, at))}>
            <span class="mono">{ units::playhead(at) }</span>{ " " }{ words }</button>
    }
}
