//! The button in Settings that pins a setting below the map.

use web_sys::Element;

use crate::design::setup::texts;
use crate::state::widgets::prelude::*;

/// Empty unless this is the setting that was last changed or focused.
pub(super) fn button(lab: &Lab, name: &str, handle: &Handle) -> Html {
    html! {
        if lab.compare.pin.is_offered(&lab.workspace, name) {
            <button type="button" class="pill pin" data-control="pin" title={texts::PIN_HELP}
                onclick={handle.press(|lab, _| lab.compare.pin.pin(&mut lab.workspace))}>{ texts::PIN }</button>
        }
    }
}

/// Moves the button to the setting in whose row an event happened.
pub(super) fn touch<E: AsRef<Event> + 'static>(handle: &Handle) -> Callback<E> {
    handle.listen(|handle, event: E| {
        let row = event.as_ref().target_dyn_into::<Element>().and_then(|on| on.closest(".control").ok()?);
        let name = row.and_then(|row| row.query_selector("input").ok()??.get_attribute("data-control"));
        if let Some(name) = name {
            handle.act(move |lab, side| lab.compare.pin.touch(&lab.workspace.runs[side], &name));
        }
    })
}
