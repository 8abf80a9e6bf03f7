//! The icons: a few strokes each, on a 24 × 24 grid.

use netsplit_checkers::VerdictKind;
use yew::prelude::*;

use super::texts;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Icon(&'static str);

impl Icon {
    pub(crate) const PLAY: Self = Self("M7 4.5v15l12-7.5z");
    pub(crate) const PAUSE: Self = Self("M8 5v14M16 5v14");
    pub(crate) const STEP: Self = Self("M6 5v14l9-7zM19 5v14");
    pub(crate) const BACK: Self = Self("M18 5v14l-9-7zM5 5v14");
    pub(crate) const EASE: Self = Self("M3 15h4l3-8 4 8h7M3 19h18");
    pub(crate) const CLOSER: Self = Self("M12 5v14M5 12h14");
    pub(crate) const FURTHER: Self = Self("M5 12h14");
    pub(crate) const UNDO: Self = Self("M9 6 4 11l5 5M4 11h10a5.5 5.5 0 0 1 0 11h-3");
    pub(crate) const REDO: Self = Self("M15 6l5 5-5 5M20 11H10a5.5 5.5 0 0 0 0 11h3");
    pub(crate) const SHARE: Self = Self("M5 12v8h14v-8M12 3v13M7.5 7.5 12 3l4.5 4.5");
    pub(crate) const PRESENT: Self = Self("M3 4h18M5 4v11h14V4M12 15v5M8 21l4-4 4 4");
    pub(crate) const THEME: Self = Self("M12 3a9 9 0 1 0 0 18zM12 3a9 9 0 0 1 0 18");
    pub(crate) const FIT: Self = Self("M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5");
    pub(crate) const EXPAND: Self = Self("M6 9l6 6 6-6");
    pub(crate) const START: Self = Self("M19 5v14l-7-7zM12 5v14l-7-7zM4 5v14");
    pub(crate) const CLOSE: Self = Self("M6 6l12 12M18 6 6 18");
    pub(crate) const DELETE: Self = Self("M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13M10 11v5M14 11v5");
    pub(crate) const LOCK: Self = Self("M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4");
    pub(crate) const CROWN: Self = Self("M3 18V7l5 5 4-8 4 8 5-5v11z");
}

/// Hidden from screen readers, because the button has a label.
pub(crate) fn icon(icon: Icon) -> Html {
    let is_filled = [Icon::PLAY, Icon::CROWN].contains(&icon);
    html! {
        <svg class={classes!("icon", is_filled.then_some("filled"))} viewBox="0 0 24 24" aria-hidden="true" focusable="false">
            <path d={icon.0} />
            if icon == Icon::THEME { <path class="half" d="M12 3a9 9 0 1 0 0 18z" /> }
        </svg>
    }
}

pub(crate) fn result_icon(kind: VerdictKind) -> Html {
    html! {
        <svg class="bulb" viewBox="0 0 14 14" aria-hidden="true">
            { match kind {
                VerdictKind::Holds => html! { <circle cx="7" cy="7" r="5.5" /> },
                VerdictKind::Broken => html! { <path d="M2 2l10 10M12 2 2 12" /> },
                VerdictKind::Unknown => html! { <circle class="hollow" cx="7" cy="7" r="5" /> },
            } }
        </svg>
    }
}

pub(crate) fn closer(name: Option<&'static str>, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="quiet" data-control={name} title={texts::CLOSE} aria-label={texts::CLOSE} {onclick}>{ icon(Icon::CLOSE) }</button> }
}

pub(crate) fn button(
    which: Icon,
    words: impl Into<AttrValue>,
    name: &'static str,
    disabled: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    sign(icon(which), words, name, disabled, onclick)
}

/// A button that shows only a symbol. Its label is read by screen readers and shown as a tooltip.
pub(crate) fn sign(
    sign: Html,
    words: impl Into<AttrValue>,
    name: &'static str,
    disabled: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    let words = words.into();
    html! { <button type="button" class="quiet" data-control={name} title={words.clone()} aria-label={words} {disabled} {onclick}>{ sign }</button> }
}
