//! The menu of a node, client or link, shown beside it.

use std::mem::take;

use gloo::utils::document;
use netsplit_lab::design::setup::topology;
use netsplit_lab::map::menu::model::Menu;
use netsplit_lab::map::menu::placement;
use netsplit_lab::state::geometry::{Rect, Size};
use netsplit_lab::state::views::Choice;
use netsplit_lab::state::workspace::locks::Lock;
use netsplit_lab::teach::assignments::refusals;
use netsplit_sim::action::Action;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::setup::Position;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::texts;
use crate::inspect::menu_items::{group, item};
use crate::state::browser::platform::{element_id, map_scale};
use crate::state::widgets::buttons::Press;
use crate::state::widgets::dom::{set_lengths, use_drawn};
use crate::state::widgets::fields::{name_field, typed};
use crate::state::widgets::handle::act;
use crate::state::widgets::icons::closer;
use crate::state::widgets::menu_buttons::single;
use crate::state::widgets::prelude::*;
use crate::state::widgets::select::options;
use crate::state::widgets::tables::facts;
use crate::state::widgets::texts::MORE_CHOICES;
use netsplit_lab::state::views;

/// Takes the focus when it opens. Escape closes it.
#[component]
pub(crate) fn MenuView(HandleProps { handle }: &HandleProps) -> Html {
    let card = use_node_ref();
    let drawn = handle.look(|lab, side| menu(lab, side, &card, handle));
    let (shown, html) = drawn.unzip();
    let (target, place) = shown.unzip();
    use_drawn(&card, target, |card: &HtmlElement, _| {
        let first = card.query_selector("button.item").ok().flatten();
        let _ = first.and_then(|first| first.dyn_into::<HtmlElement>().ok()).map(|first| first.focus());
    });
    // The cluster isn't a dependency, because a menu must not move under the pointer while the run plays.
    let (place, cluster) = place.unzip();
    use_drawn(&card, place, move |card: &HtmlElement, place| {
        if let Some((place, cluster)) = place.zip(cluster) {
            let _ = put(card, place, &cluster);
        }
    });
    html.unwrap_or_default()
}

/// The inputs that determine a menu's position: its subject's area, and the map's size.
type Place = (Rect, Size);
/// A menu's subject, its place, and the areas that it should leave visible.
type Shown = (Target, (Place, Vec<Rect>));

/// Sets the menu's position in the window. If the menu grows later, its style keeps it above `--floor`.
fn put(card: &HtmlElement, (subject, size): Place, cluster: &[Rect]) -> Option<()> {
    let map = card.parent_element()?;
    let (scale, bounds) = (map_scale(&map), map.get_bounding_client_rect());
    let (width, height) = (f64::from(card.offset_width()), f64::from(card.offset_height()));
    let root = document().document_element()?;
    let (right, floor) = (f64::from(root.client_width()), f64::from(root.client_height()));
    let window = Rect::new(-bounds.left() / scale, -bounds.top() / scale, right / scale, floor / scale);
    let menu = Size { width: width / scale, height: height / scale };
    let at = placement::place(menu, subject, cluster, size, window);
    let (left, top) = (bounds.left() + at.x * scale, bounds.top() + at.y * scale);
    set_lengths(card, &[("--left", left), ("--top", top), ("--floor", floor)]);
    Some(())
}

fn menu(lab: &Lab, side: Side, card: &NodeRef, handle: &Handle) -> Option<(Shown, Html)> {
    let (target, map) = (lab.maps[side].menu()?, lab.map(side));
    let mut menu = map.menu_of(target)?;
    let dot = |at| Rect::around(at, 10.0, 10.0);
    let (subject, cluster) = match target {
        Target::Endpoint(endpoint) => (map.footprint(endpoint), map.cluster_areas()),
        Target::Site(site) => (map.card(site)?, map.cluster_areas()),
        Target::Link(a, b) => (dot(map.point_of(a).lerp(map.point_of(b), 0.5)), map.cluster_areas()),
        // A message moves, so its menu would jump from side to side if it avoided the cluster.
        Target::Message(message) => (dot(map.place_of_message(message)?), Vec::new()),
    };
    let places = lab.map(side).places_for(target);
    // With shards, following is the main reason to send a request.
    let mut follow_last = follow_item(lab, target, handle);
    let follow_first = follow_last.take_if(|_| lab.run(side).shows_shards());
    let leading = if follow_first.is_some() { 0 } else { menu.leading_facts };
    let leading: Vec<_> = menu.facts.drain(..leading).collect();
    let rest = rest(lab, target, &mut menu, handle);
    let escape = handle.keys(|sign, _| {
        if sign == "Escape" { act(|lab, side| lab.maps[side].close_menu(&mut lab.workspace)) } else { None }
    });
    let html = html! {
        <div class="menu" ref={card.clone()} data-menu-of={element_id(target)} role="dialog" aria-label={menu.title.clone()} onkeydown={escape}>
            <header>
                // The field renames the node itself, so it keeps the node's own name.
                if let Some(city) = city(lab, side, target) { <h2 translate="no">{ city.to_owned() }</h2> }
                if let Some(name) = lab.map(side).name_of(target) {
                    { name_field("name", texts::RENAME, name, handle.to(To::Each).enter(move |lab, side, name| topology::rename(&mut lab.workspace, side, target, &name))) }
                } else { <h2>{ menu.title }</h2> }
                { closer(None, handle.press(|lab, side| lab.maps[side].close_menu(&mut lab.workspace))) }
            </header>
            if !leading.is_empty() { <div class="replica-facts">{ facts(leading) }</div> }
            // The last item's code may arrive while the menu is open. It has its own slot, so that no button changes its action then.
            <div class="items">
                { follow_first.unwrap_or_default() }
                { menu.items.into_iter().map(|one| item(lab, one, handle)).collect::<Html>() }
                { follow_last.unwrap_or_default() }
                { crate::design::membership::menu_item(lab, target, handle).unwrap_or_default() }
            </div>
            if let Some(why) = refusals::of_move(&lab.workspace, side, target) {
                <div class="items">{ single("move", texts::MOVE_TO.to_owned(), why, true, Press::noop()) }</div>
            } else if !places.is_empty() {
                <select data-control="move-to" aria-label={texts::MOVE_TO} onchange={handle.enter(move |lab, side, place| lab.move_to(side, target, &place))}>
                    { options([(String::new(), texts::MOVE_TO.to_owned())].into_iter().chain(places), "") }
                </select>
            }
            if let Target::Site(_) = target { <div class="items">{ item(lab, map.cable_lengths(), handle) }</div> }
            { rest }
        </div>
    };
    Some(((target, ((subject, lab.maps[side].size()), cluster)), html))
}

/// The name that a node goes by, if that isn't the one in its field for renaming.
fn city(lab: &Lab, side: Side, target: Target) -> Option<&str> {
    let Target::Endpoint(endpoint) = target else { return None };
    let name = lab.run(side).node_name(endpoint.node()?);
    (lab.map(side).name_of(target)? != name).then_some(name)
}

/// Takes the rare items and the groups out of a menu. For a node or a client they go under “More”, and the State panel has the facts.
fn rest(lab: &Lab, target: Target, menu: &mut Menu, handle: &Handle) -> Html {
    let (run, in_effect) = (lab.run(handle.side(lab)), menu.in_effect());
    let groups: Html =
        take(&mut menu.groups).into_iter().map(|one| group(lab, one, target, handle)).collect();
    let Target::Endpoint(endpoint) = target else {
        return html! { <>{ groups }{ facts(take(&mut menu.facts)) }</> };
    };
    let mut rare = Vec::new();
    for one in take(&mut menu.items) {
        if one.is_under_more {
            rare.push(item(lab, one, handle));
        } else {
            menu.items.push(one);
        }
    }
    // A shop's customer has no facts and only two items, so its menu needs no “More”.
    if menu.facts.is_empty() {
        return Html::default();
    }
    let is_fixed = run.is_locked(Lock::Move)
        || run.has_sites()
        || refusals::of_move(&lab.workspace, handle.side(lab), target).is_some()
        || !lab.page().shows_all_controls() && run.is_from_scene();
    html! {
        <details class="own more" key={element_id(target)}>
            <summary data-control="more-actions">{ MORE_CHOICES }
                if !in_effect.is_empty() { <span class="now">{ in_effect }</span> }
            </summary>
            <div class="items">{ for rare }</div>
            { groups }
            if !is_fixed {
                <div class="place">
                    { coordinate(lab, endpoint, false, handle) }
                    { coordinate(lab, endpoint, true, handle) }
                </div>
            }
        </details>
    }
}

/// Offers to follow a client's latest request.
fn follow_item(lab: &Lab, target: Target, handle: &Handle) -> Option<Html> {
    let Target::Endpoint(endpoint) = target else { return None };
    let client = endpoint.client().filter(|_| lab.workspace.can_show(views::Kind::Request))?;
    let latest = handle.press(move |lab, _| lab.follow_request(Choice::Latest(client)));
    Some(single("follow", texts::FOLLOW.to_owned(), texts::FOLLOW_HINT.to_owned(), false, latest))
}

fn coordinate(lab: &Lab, endpoint: Endpoint, south: bool, handle: &Handle) -> Html {
    let side = handle.side(lab);
    let Position { x_km, y_km } = lab.run(side).place_of(endpoint);
    let set = handle.enter(move |lab, side, km| {
        let km = km.parse().map_or(0, |km: f64| km.clamp(-20_000.0, 20_000.0) as i32);
        let place = lab.run(side).place_of(endpoint);
        let place = if south { Position { y_km: km, ..place } } else { Position { x_km: km, ..place } };
        lab.workspace.act(side, Action::Move(endpoint, place));
    });
    let (label, name, km) = if south { (texts::SOUTH, "y", y_km) } else { (texts::EAST, "x", x_km) };
    html! {
        <label>{ label }{ typed(html! { <input type="number" data-place={name} step="1" required=true value={km.to_string()} onchange={set} /> }) }
            <span class="unit">{ "km" }</span></label>
    }
}
