//! Keeps the second click of a double click from pressing a button that the user didn't aim at.

use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use gloo::utils::window;
use wasm_bindgen::JsCast;
use web_sys::{Element, MouseEvent};

/// After the first click, another button may be under the pointer, such as the next row's delete button.
pub(crate) fn listener() -> EventListener {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    let mut aimed_at = None;
    EventListener::new_with_options(&window(), "click", options, move |event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let button = target.and_then(|target| target.closest("button").ok().flatten());
        // Buttons are compared by name, because a render may replace a button with an equal one.
        let name = button.map(|button| button.get_attribute("data-control").unwrap_or_default());
        if event.unchecked_ref::<MouseEvent>().detail() < 2 {
            aimed_at = name;
        } else if name.as_deref().is_some_and(|own| name != aimed_at || removes(own)) {
            event.prevent_default();
            event.stop_propagation();
        }
    })
}

fn removes(control: &str) -> bool {
    control.ends_with("-remove") || control.starts_with("drop-")
}
