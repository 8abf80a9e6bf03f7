//! Text in a [typed](super::fields::typed) field that the lab doesn't have, because the field still has the focus or is invalid.

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::{document, window};
use js_sys::futures::spawn_local;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use crate::state::widgets::prelude::*;

const TYPED: &str = "input[data-settled]:not([type=range])";
const BEING_EDITED: &str = "input[data-settled=false]:focus";
/// A field with `data-clamps` corrects a number that is out of its range.
const INVALID: &str = "input[data-settled=false]:invalid:not([data-clamps]:out-of-range)";

fn find(selector: &str) -> Option<HtmlElement> {
    Some(document().query_selector(selector).ok()??.unchecked_into())
}

/// Makes the focused field fire `change`. In Safari, a button doesn't take the focus from it.
pub(super) fn confirm() {
    if let Some(field) = find(BEING_EDITED) {
        let _ = field.blur();
    }
}

/// Moves the focus to an invalid field. Returns whether there is one.
pub(super) fn show_invalid() -> bool {
    let Some(field) = find(INVALID) else { return false };
    // The focus has listeners that read the lab, which is borrowed now.
    spawn_local(async move {
        if let Ok(Some(group)) = field.closest("details") {
            let _ = group.set_attribute("open", "");
        }
        let _ = field.focus();
    });
    true
}

/// Holds back the `change` of an invalid field, so that its text stays for the user to correct. Any other `change` is enclosed in
/// two actions, which tell the lab that a notice between them is about this edit.
pub(crate) fn listeners(handle: &Handle) -> [EventListener; 2] {
    [EventListenerPhase::Capture, EventListenerPhase::Bubble].map(|phase| {
        let (handle, is_before) = (handle.clone(), matches!(phase, EventListenerPhase::Capture));
        let options = EventListenerOptions { phase, passive: true };
        EventListener::new_with_options(&window(), "change", options, move |event| {
            let field = event.target_dyn_into::<Element>();
            let is = |selector| field.as_ref().is_some_and(|field| field.matches(selector).unwrap_or(false));
            if is(INVALID) {
                event.stop_propagation();
            } else if is(TYPED) {
                handle.act(move |lab, _| {
                    if is_before { lab.workspace.out.begin_entry() } else { lab.workspace.out.end_entry() }
                });
            }
        })
    })
}
