//! The pinned setting's slider below the map, and the button in Settings that pins it.

mod texts;

use netsplit_lab::compare::pin::Slider;
use web_sys::Element;

use crate::state::widgets::fields::typed;
use crate::state::widgets::prelude::*;

pub(crate) fn slider(handle: &Handle) -> Html {
    let lab = handle.read();
    let Some(Slider { title, help, position, last_position, value, unit }) =
        lab.compare.pin.slider(&lab.workspace)
    else {
        return Html::default();
    };
    html! {
        <>
            <label class="pinned-name" for="pinned" title={help}>{ title }</label>
            { typed(html! {
                <input type="range" id="pinned" data-control="pinned" min="0" max={last_position.to_string()}
                    value={position.to_string()} aria-valuetext={format!("{value} {unit}").trim_end().to_owned()}
                    oninput={handle.enter(|lab, _, position| lab.compare.pin.drag(&position))}
                    onchange={handle.enter(|lab, _, position| lab.move_pin(&position))}
                    onblur={handle.enter(|lab, _, _| lab.compare.pin.drag(""))} />
            }) }
            <span class="pinned-value" aria-hidden="true"><b translate="no">{ value }</b>{ " " }{ unit }</span>
            // An embed or a slide has no Settings to pin it again.
            if lab.page().has_tools() {
                <button type="button" class="text map-link" data-control="unpin"
                    onclick={handle.press(|lab, _| lab.compare.pin.unpin(&mut lab.workspace))}>{ texts::UNPIN }</button>
            }
        </>
    }
}

/// Empty unless this is the setting that was last changed or focused.
pub(crate) fn button(lab: &Lab, name: &str, handle: &Handle) -> Html {
    html! {
        if lab.compare.pin.is_offered(&lab.workspace, name) {
            <button type="button" class="pill pin" data-control="pin" title={texts::PIN_HELP}
                onclick={handle.press(|lab, _| lab.compare.pin.pin(&mut lab.workspace))}>{ texts::PIN }</button>
        }
    }
}

/// Moves the button to the setting in whose row an event happened.
pub(crate) fn touch<E: AsRef<Event> + 'static>(handle: &Handle) -> Callback<E> {
    handle.listen(|handle, event: E| {
        let row = event.as_ref().target_dyn_into::<Element>().and_then(|on| on.closest(".control").ok()?);
        let name = row.and_then(|row| row.query_selector("input").ok()??.get_attribute("data-control"));
        if let Some(name) = name {
            handle.act(move |lab, side| lab.compare.pin.touch(&lab.workspace.runs[side], &name));
        }
    })
}
