//! The band above the map of a sharded cluster: the key-space bar, and a line about the selection with its controls.

use netsplit_lab::design::sharding::{band, gestures};
use netsplit_shards::bar::histogram::suggestion;
use netsplit_shards::bar::input::Input;
use netsplit_shards::tile::label::text_width;
use netsplit_shards_page::{bar, headline};
use web_sys::{Element, HtmlElement};

use super::{card, texts};
use crate::design::ring;
use crate::state::browser::diagram_input::watch;
use crate::state::browser::platform::type_scale;
use crate::state::widgets::fields::typed;
use crate::state::widgets::prelude::*;
use netsplit_lab::design::sharding::ring::can_switch;

/// The band is assumed to be this much narrower than the map, until the page has measured it.
const MARGINS: f64 = 32.0;
/// In a narrower band, the bar has a row to itself.
const NARROW: f64 = 680.0;
/// The room that the bar leaves beside it, for the gaps and the field that finds a key, and for the switch to the ring.
const FIELD_ROOM: f64 = 52.0;
const SWITCH_ROOM: f64 = 115.0;

/// Empty without sharding.
pub(crate) fn band(handle: &Handle) -> Html {
    // The shell is reading the lab while it calls this, so `look` would fail.
    let is_sharded = handle.read().run(handle.side(&handle.read())).shows_shards();
    html! { if is_sharded { <Band handle={handle.clone()} />{ ring::beside_map(handle) } } }
}

#[component]
fn Band(HandleProps { handle }: &HandleProps) -> Html {
    let estimate = handle.look(|lab, side| lab.maps[side].size().width - MARGINS);
    let (place, width) = (use_node_ref(), use_state_eq(|| estimate as u32));
    use_effect_with((), {
        let (place, width) = (place.clone(), width.setter());
        move |()| {
            // A hidden band has no width, and keeps its last one.
            let measure = move |band: &Element| {
                if band.client_width() > 0 {
                    width.set((f64::from(band.client_width()) / type_scale()) as u32);
                }
            };
            let watch = place.cast::<Element>().and_then(|band| watch(&band, measure));
            move || drop(watch)
        }
    });
    let (lab, width) = (&*handle.read(), f64::from(*width));
    let (side, workspace) = (handle.side(lab), &lab.workspace);
    let run = lab.run(side);
    let Some(shards) = run.shards() else { return html! {} };
    let (controls, keys) = (card::controls(lab, handle, &shards), band::key_count(&shards));
    let beside =
        text_width(&keys, 16.0) + FIELD_ROOM + if can_switch(workspace, side) { SWITCH_ROOM } else { 0.0 };
    let picture =
        lab.design.sharding.bar(workspace, side, if width < NARROW { width } else { width - beside });
    let feedback = lab.band_feedback(side);
    let line = match &feedback {
        Some(feedback) => headline::view(feedback, band::headline_colour(workspace, side)),
        None => band::remark(run).map(Html::from).unwrap_or_default(),
    };
    let on_bar = handle.listen(|handle, input: Input| {
        let action = move |lab: &mut Lab, side| lab.design.sharding.on_bar(&mut lab.workspace, side, input);
        if matches!(input, Input::Move(_)) { handle.follow(action) } else { handle.act(action) }
    });
    let spoken = band::location(workspace, side).map(|location| [location.title, location.aside].join(". "));
    let class = classes!(
        "shard-band",
        (width < NARROW).then_some("narrow"),
        feedback.is_some().then_some("has-route"),
        picture.is_none().then_some("without-bar"),
        controls.is_some().then_some("has-selection")
    );
    // A slide remote sends arrow keys, which a bar with the focus would take.
    let onmousedown =
        lab.teach.present.is_on().then(|| Callback::from(|event: MouseEvent| event.prevent_default()));
    html! {
        <div {class} ref={place} {onmousedown} data-map-version={shards.map.version.to_string()} data-moves={shards.map.moves.len().to_string()}>
            <p class="band-count">{ keys }</p>
            if let Some(picture) = picture { { bar::view(&picture, spoken, &on_bar) } }
            <div class="band-controls">{ ring::switch(handle) }{ finder(handle) }</div>
            <div class="band-line"><p>{ line }</p>{ controls.unwrap_or_default() }</div>
        </div>
    }
}

fn finder(handle: &Handle) -> Html {
    let onchange = handle.enter(|lab, side, name| gestures::find(&mut lab.workspace, side, &name));
    // While the field has the focus, it covers the buttons of the key that it has found.
    let onkeyup = |event: KeyboardEvent| {
        let _ = event
            .target_dyn_into::<HtmlElement>()
            .filter(|_| event.key() == "Enter")
            .map(|field| field.blur());
    };
    html! {
        <label class="find-key" title={texts::FIND_A_KEY}>
            <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13M15.5 15.5 21 21" /></svg>
            { typed(html! {
                <input type="text" data-control="find-key" aria-label={texts::FIND_A_KEY} placeholder={texts::FIND_A_KEY} maxlength="12"
                    autocomplete="off" autocapitalize="none" spellcheck="false" enterkeyhint="search" value="" {onchange} {onkeyup} />
            }) }
        </label>
    }
}

/// The button that splits the hottest range where its requests divide evenly. Empty if no range is hot.
pub(crate) fn split_button(handle: &Handle) -> Html {
    let Some(split) = handle.look(|lab, side| band::hot_split(&lab.workspace, side)) else { return html! {} };
    let at = split.at;
    let onclick = handle.press(move |lab, side| lab.design.sharding.split(&mut lab.workspace, side, at));
    html! {
        <button type="button" class="pill main" data-control="split-hot" title={suggestion(&split)} {onclick}>{ texts::split(&split.label) }</button>
    }
}
