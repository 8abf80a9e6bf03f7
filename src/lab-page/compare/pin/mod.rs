//! The pinned setting's slider below the map, and the switches between its views.

mod texts;
pub(crate) mod trend;

use netsplit_lab::compare::pin::{self, Slider};
use netsplit_lab::state::views::Kind;

use crate::state::widgets::fields::{entered, typed};
use crate::state::widgets::prelude::*;

pub(crate) fn controls(handle: &Handle) -> Option<Html> {
    let lab = handle.read();
    let slider = lab.compare.pin.slider(&lab.workspace)?;
    // An embed or a slide has no Settings to pin it again.
    let onunpin = lab.page().has_tools().then(|| handle.press(|lab, _| pin::unpin(&mut lab.workspace)));
    let ondrag = handle.on(|lab, _, position: String| lab.compare.pin.drag(&position));
    Some(pinned_slider(slider, &ondrag, &onmove(handle), onunpin))
}

fn onmove(handle: &Handle) -> Callback<String> {
    handle.on(|lab, _, position: String| lab.move_pin(&position))
}

/// The callbacks get the slider's position. `ondrag` gets an empty text when the drag is given up.
fn pinned_slider(
    Slider { title, help, position, last_position, value, unit }: Slider,
    ondrag: &Callback<String>,
    onmove: &Callback<String>,
    onunpin: Option<Callback<MouseEvent>>,
) -> Html {
    html! {
        <>
            <label class="pinned-name" for="pinned" title={help}>{ title }</label>
            { typed(html! {
                <input type="range" id="pinned" data-control="pinned" min="0" max={last_position.to_string()}
                    value={position.to_string()} aria-valuetext={format!("{value} {unit}").trim_end().to_owned()}
                    oninput={entered(ondrag)} onchange={entered(onmove)} onblur={ondrag.reform(|_| String::new())} />
            }) }
            <span class="pinned-value" aria-hidden="true"><b translate="no">{ value }</b>{ " " }{ unit }</span>
            if let Some(onclick) = onunpin {
                <button type="button" class="text map-link" data-control="unpin" {onclick}>{ texts::UNPIN }</button>
            }
        </>
    }
}

pub(crate) fn switches(handle: &Handle) -> Html {
    let workspace = &handle.read().workspace;
    let onswitch = handle.on(|lab, _, kind| pin::switch_to(&mut lab.workspace, kind));
    switch_row(&pin::switches(workspace), workspace.top(), &onswitch)
}

fn switch_row(kinds: &[Kind], shown: Kind, onswitch: &Callback<Kind>) -> Html {
    let switch = |&kind: &Kind| {
        let (control, label) = match kind {
            Kind::Trend => ("show-trend", texts::TREND),
            Kind::Table => ("show-table", texts::TABLE),
            _ => ("show-meters", texts::METERS),
        };
        html! {
            <button key={control} type="button" class="text map-link" data-control={control} aria-pressed={(shown == kind).to_string()}
                onclick={onswitch.reform(move |_| kind)}>{ label }</button>
        }
    };
    html! { if !kinds.is_empty() { <div class="column-switches" role="group" aria-label={texts::COLUMN}>{ for kinds.iter().map(switch) }</div> } }
}
