//! The bar that asks what to add and where, the layer that takes a click on the map, and the items in the map's menus.

use netsplit_lab::design::membership::{Newcomer, Place, other_cities, suggested_places};
use netsplit_lab::state::geometry::Point;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};

use super::texts;
use crate::state::browser::{diagram_input, platform};
use crate::state::widgets::buttons::toggle;
use crate::state::widgets::dom::use_drawn;
use crate::state::widgets::handle::act;
use crate::state::widgets::icons::closer;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;

/// Takes the focus when it opens. Escape closes it.
#[component]
pub(crate) fn AddBar(HandleProps { handle }: &HandleProps) -> Html {
    let bar = use_node_ref();
    use_drawn(&bar, (), |bar: &HtmlElement, ()| {
        let first = ["[data-add-at]", "button"].into_iter().find_map(|one| bar.query_selector(one).ok()?);
        let _ = first.and_then(|first| first.dyn_into::<HtmlElement>().ok()).map(|first| first.focus());
    });
    let (lab, both) = (handle.read(), handle.to(To::Each));
    let Some(chosen) = lab.design.add_bar.chosen() else { return Html::default() };
    let (places, cities) = (suggested_places(lab.run(Side::A), chosen), other_cities(lab.run(Side::A)));
    let plan = lab.addition(chosen, &places[0].1);
    let kind = |name, label, kind| {
        toggle(name, label, chosen == kind, handle.press(move |lab, _| lab.design.add_bar.choose(kind)))
    };
    let close = |lab: &mut Lab, _| lab.design.add_bar.close(&mut lab.workspace.out);
    let escape = handle.keys(move |key, _| if key == "Escape" { act(close) } else { None });
    html! {
        <div class="add-bar" ref={bar} role="group" aria-label={texts::ADD_HINT} onkeydown={escape}>
            <div class="add-kinds">{ kind("add-kind-node", texts::NODE, Newcomer::Node) }{ kind("add-kind-client", texts::CLIENT, Newcomer::Client) }</div>
            <p id="add-effect" role="status" data-replays={plan.replays().to_string()}>{ &plan.says }</p>
            { closer(None, handle.press(close)) }
            if !plan.is_refused() {
                <div class="add-places" role="group" aria-labelledby="add-effect">
                    <span>{ texts::WHERE }</span>
                    { for places.into_iter().map(|(label, place)| html! {
                        <button type="button" data-add-at={label.clone()} onclick={both.press(move |lab, side| lab.add(side, chosen, &place))}>{ label }</button>
                    }) }
                    if !cities.is_empty() {
                        <select data-control="add-in-city" aria-label={texts::ANOTHER_CITY} onchange={both.enter(move |lab, side, city| lab.add(side, chosen, &Place::Named(city)))}>
                            { options([(String::new(), texts::ANOTHER_CITY.to_owned())].into_iter().chain(cities), "") }
                        </select>
                    }
                </div>
            }
        </div>
    }
}

/// It is a button, so that the map doesn't treat the click as a gesture. Keyboard users have the bar's places.
pub(crate) fn map_layer(handle: &Handle) -> Option<Html> {
    let chosen = handle.read().design.add_bar.chosen()?;
    let onclick = handle.listen(move |handle, event: MouseEvent| {
        let Some(map) = event.target_dyn_into::<Element>().and_then(|layer| layer.parent_element()) else {
            return;
        };
        let (at, scale) = (diagram_input::place(&map, &event), platform::map_scale(&map));
        let place = handle.look(|lab, side| {
            lab.maps[side].place_for_newcomer(&lab.workspace, Point::new(at.x / scale, at.y / scale))
        });
        handle.to(To::Each).act(move |lab, side| lab.add(side, chosen, &place));
    });
    Some(
        html! { <button type="button" class="add-layer" tabindex="-1" aria-label={texts::ADD_HINT} {onclick} /> },
    )
}

/// “Remove” for a node or a client, and “Add a node” for a site.
pub(crate) fn menu_item(lab: &Lab, target: Target, handle: &Handle) -> Option<Html> {
    let (side, both) = (handle.side(lab), handle.to(To::Each));
    let (hook, label, plan, onclick) = match target {
        Target::Endpoint(endpoint) => {
            let name = lab.run(side).names.endpoint(endpoint).to_owned();
            let hook = if endpoint.node().is_some() { "remove-node" } else { "remove-client" };
            (
                hook,
                texts::REMOVE,
                lab.removal(side, endpoint),
                both.press(move |lab, side| lab.remove(side, &name)),
            )
        }
        Target::Site(site) => {
            let place = Place::Named(lab.run(side).names.site(site).to_owned());
            let plan = lab.addition(Newcomer::Node, &place);
            (
                "add-node",
                texts::ADD_NODE,
                plan,
                both.press(move |lab, side| lab.add(side, Newcomer::Node, &place)),
            )
        }
        Target::Link(..) | Target::Message(_) => return None,
    };
    Some(html! {
        <button type="button" class="item" data-action={hook} data-control={matches!(target, Target::Endpoint(_)).then_some(hook)} disabled={plan.is_refused()} {onclick}>
            <b>{ label }</b><span>{ &plan.says }</span>
        </button>
    })
}
