//! The pinned setting's slider below the map.

mod texts;
pub(crate) mod trend;

use netsplit_lab::compare::pin::Slider;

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
