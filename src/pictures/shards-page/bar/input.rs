//! Turns the browser's events on the bar into [`Input`].

use netsplit_shards::bar::input::{Input, Spot};
use netsplit_sim::ids::Key;
use web_sys::Element;
use yew::prelude::*;

pub(super) fn pointer(
    on: &Callback<Input>,
    read: fn(&PointerEvent) -> Option<Input>,
) -> Callback<PointerEvent> {
    let on = on.clone();
    Callback::from(move |event| {
        if let Some(input) = read(&event) {
            on.emit(input);
        }
    })
}

/// Yew delegates events to the page's root, so the bar has to be looked up.
fn around(event: &PointerEvent, selector: &str) -> Option<Element> {
    event.target_dyn_into::<Element>()?.closest(selector).ok()?
}

pub(super) fn spot(event: &PointerEvent) -> Option<Spot> {
    let bar = around(event, "[data-bar]")?.get_bounding_client_rect();
    Some(Spot { x: f64::from(event.client_x()) - bar.left(), width: bar.width() })
}

pub(super) fn press(event: &PointerEvent) -> Option<Input> {
    let bar = around(event, "[data-bar]").filter(|_| event.button() == 0 && event.is_primary())?;
    // Fails if the pointer is already gone.
    let _ = bar.set_pointer_capture(event.pointer_id());
    let number =
        around(event, "[data-split]").and_then(|grip| grip.get_attribute("data-split")?.parse::<u32>().ok());
    Some(Input::Press(spot(event)?, number.map(|number| Key(number.saturating_sub(1)))))
}

/// The keys of the boundary before a key, or else those of the bar as a whole.
pub(super) fn keys(on: &Callback<Input>, boundary: Option<Key>) -> Callback<KeyboardEvent> {
    let on = on.clone();
    Callback::from(move |event: KeyboardEvent| {
        let is_plain = !(event.ctrl_key() || event.meta_key() || event.alt_key());
        if let Some(input) = key(&event.key(), event.shift_key(), boundary).filter(|_| is_plain) {
            event.prevent_default();
            event.stop_propagation();
            on.emit(input);
        }
    })
}

fn key(name: &str, shift: bool, boundary: Option<Key>) -> Option<Input> {
    let by = match name {
        "ArrowLeft" | "ArrowDown" => -1,
        "ArrowRight" | "ArrowUp" => 1,
        _ => 0,
    };
    Some(match (name, boundary) {
        (_, Some(key)) if by != 0 => Input::Nudge(key, if shift { 10 * by } else { by }),
        ("Enter", Some(_)) => Input::Confirm,
        ("Escape", Some(_)) => Input::Cancel,
        ("Delete" | "Backspace", Some(key)) => Input::Merge(key),
        (_, None) if by != 0 && shift => Input::StepShards(by),
        (_, None) if by != 0 => Input::StepKeys(by),
        ("Enter", None) => Input::StepKeys(0),
        ("Home", None) => Input::StepKeys(i32::MIN),
        ("End", None) => Input::StepKeys(i32::MAX),
        ("Escape", None) => Input::Deselect,
        _ => return None,
    })
}
