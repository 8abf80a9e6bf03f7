//! The menu of a node, client or link, shown next to it on the map.

use netsplit_lab::follow::Choice;
use netsplit_lab::geometry::{Point, Size};
use netsplit_lab::map::menu::model::{Command, Item, Menu};
use netsplit_lab::setup::topology;
use netsplit_lab::workspace::locks::{Lock, REASON};
use netsplit_sim::action::Action;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::setup::Position;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use super::texts;
use crate::browser::platform::{element_id, map_scale};
use crate::follow::texts as follow_texts;
use crate::setup::controls::control_row;
use crate::widgets::buttons::Press;
use crate::widgets::dom::{set_lengths, use_drawn};
use crate::widgets::fields::{name_field, typed};
use crate::widgets::handle::act;
use crate::widgets::icons::closer;
use crate::widgets::prelude::*;
use crate::widgets::select::options;
use crate::widgets::tables::facts;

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
    use_drawn(&card, place, |card, place| {
        if let Some(place) = place {
            put(card, place);
        }
    });
    html.unwrap_or_default()
}

/// The inputs that determine a menu's position: its subject's centre and radius, the map's size, and the number of lines.
type Place = (Point, f64, Size, usize);

/// Positions the menu on the side with more room, within the bounds of the map.
fn put(card: &HtmlElement, &(at, reach, size, _): &Place) {
    let scale = card.parent_element().map_or(1.0, |map| map_scale(&map));
    let (at, reach) = (Point::new(at.x * scale, at.y * scale), reach * scale);
    let size = Size { width: size.width * scale, height: size.height * scale };
    let (width, height) = (f64::from(card.offset_width()), f64::from(card.offset_height()));
    let right = at.x < size.width / 2.0;
    let left = if right { at.x + reach + 12.0 } else { at.x - reach - 12.0 - width };
    let left = left.clamp(4.0, (size.width - width - 4.0).max(4.0));
    let top = (at.y - 40.0).clamp(4.0, (size.height - height - 4.0).max(4.0));
    set_lengths(card, &[("--left", left), ("--top", top)]);
}

fn menu(lab: &Lab, side: Side, card: &NodeRef, handle: &Handle) -> Option<((Target, Place), Html)> {
    let target = lab.maps[side].menu()?;
    let mut menu = lab.map(side).menu_of(target)?;
    let middle = |endpoint| lab.map(side).point_of(endpoint);
    let (at, reach) = match target {
        Target::Endpoint(endpoint) => (middle(endpoint), lab.map(side).footprint(endpoint).half_width),
        Target::Site(site) => lab.map(side).card(site).map(|card| (card.centre, card.half_width))?,
        Target::Link(a, b) => (middle(a).towards(middle(b), 0.5), 6.0),
        Target::Message(message) => (lab.map(side).place_of_message(message)?, 10.0),
    };
    let lines = menu.facts.len() + menu.items.len() + menu.groups.len();
    let places = lab.map(side).places_for(target);
    // With shards, following is the main reason to send a request, and the map is too low to show the whole menu.
    let mut follow_last = follow_choices(lab, target, handle);
    let follow_first = follow_last.take_if(|_| lab.run(side).shows_shards());
    let leading = if follow_first.is_some() { 0 } else { menu.leading_facts };
    let leading: Vec<_> = menu.facts.drain(..leading).collect();
    let escape = handle.keys(|sign, _| {
        if sign == "Escape" { act(|lab, side| lab.maps[side].close_menu(&mut lab.workspace)) } else { None }
    });
    let html = html! {
        <div class="menu" ref={card.clone()} data-menu-of={element_id(target)} role="dialog" aria-label={menu.title.clone()} onkeydown={escape}>
            <header>
                if let Some(name) = lab.map(side).name_of(target) {
                    { name_field("name", texts::RENAME, name, handle.to(To::Each).enter(move |lab, side, name| topology::rename(&mut lab.workspace, side, target, &name))) }
                } else { <h2>{ menu.title }</h2> }
                { closer(None, handle.press(|lab, side| lab.maps[side].close_menu(&mut lab.workspace))) }
            </header>
            if !leading.is_empty() { <div class="replica-facts">{ facts(leading) }</div> }
            <div class="items">{ for follow_first }{ for menu.items.into_iter().map(|one| item(lab, one, handle)) }{ for follow_last }</div>
            if !places.is_empty() {
                <select data-control="move-to" aria-label={texts::MOVE_TO} onchange={handle.enter(move |lab, side, place| lab.move_to(side, target, &place))}>
                    { options([(String::new(), texts::MOVE_TO.to_owned())].into_iter().chain(places), "") }
                </select>
                <div class="items">{ item(lab, lab.map(side).cable_lengths(), handle) }</div>
            }
            { for menu.groups.into_iter().map(|one| group(lab, one, target, handle)) }
            { facts(menu.facts) }
            if let (Target::Endpoint(endpoint), false) = (target, lab.run(side).is_locked(Lock::Move) || lab.run(side).has_sites() || !lab.page().shows_all_controls() && lab.run(side).is_from_scene()) {
                <div class="place">
                    { coordinate(lab, endpoint, false, handle) }
                    { coordinate(lab, endpoint, true, handle) }
                </div>
            }
        </div>
    };
    Some(((target, (at, reach, lab.maps[side].size(), lines)), html))
}

/// Offers to follow a client's latest request, or to send a new one and follow that.
fn follow_choices(lab: &Lab, target: Target, handle: &Handle) -> Option<Html> {
    let Target::Endpoint(endpoint) = target else { return None };
    let client = endpoint.client().filter(|_| lab.workspace.can_follow_requests())?;
    let latest = handle.press(move |lab, _| lab.follow_request(Choice::Latest(client)));
    let calls = lab.calls_to_follow().into_iter().filter(|_| !lab.run(Side::A).is_locked(Lock::Workload));
    let new = calls.map(|call| {
        (
            follow_texts::new_call(call.kind().name()),
            handle.press(move |lab, _| lab.send_and_follow(client, call)),
        )
    });
    let all = [(follow_texts::LATEST.to_owned(), latest)].into_iter().chain(new);
    Some(choices("follow", follow_texts::FOLLOW.to_owned(), follow_texts::FOLLOW_HINT.to_owned(), all))
}

pub(crate) fn item(lab: &Lab, item: Item, handle: &Handle) -> Html {
    let side = handle.side(lab);
    let Item { name, text, hint, command } = item;
    let locked = command.lock().is_some_and(|lock| lab.run(side).is_locked(lock));
    let press = |command: Command| handle.press(move |lab, side| lab.run_command(side, &command));
    match command {
        Command::OneOf(of) if !locked => choices(
            name,
            text,
            hint,
            of.into_iter().map(|(words, action)| (words, press(Command::One(action)))),
        ),
        command => single(name, text, if locked { REASON.to_owned() } else { hint }, locked, press(command)),
    }
}

pub(crate) fn single(name: &'static str, text: String, hint: String, disabled: bool, onclick: Press) -> Html {
    html! {
        <button type="button" class="item" data-action={name} {disabled} {onclick}><b>{ text }</b><span>{ hint }</span></button>
    }
}

pub(crate) fn choices(
    name: &'static str,
    text: String,
    hint: String,
    of: impl Iterator<Item = (String, Press)>,
) -> Html {
    html! {
        <div class="choices" role="group" aria-label={text.clone()}>
            <p><b>{ text }</b><span>{ hint }</span></p>
            { for of.map(|(words, onclick)| html! {
                <button type="button" class="item" data-action={name} data-choice={words.clone()} {onclick}>{ words }</button>
            }) }
        </div>
    }
}

/// A group of items, collapsed because it is rarely needed.
pub(crate) fn group(lab: &Lab, group: Menu, of: Target, handle: &Handle) -> Html {
    let side = handle.side(lab);
    let Menu { name, title, now, items, fields, .. } = group;
    let locked = !fields.is_empty() && lab.run(side).is_locked(Lock::Protocol);
    let now = if locked { REASON.to_owned() } else { now };
    html! {
        <details class="own" key={name} data-group={name}>
            <summary>{ title }
                if !now.is_empty() { <span class="now">{ now }</span> }
            </summary>
            if !items.is_empty() { <div class="items">{ for items.into_iter().map(|one| item(lab, one, handle)) }</div> }
            { for fields.into_iter().filter(|_| !locked).map(|control| control_row(control, Some(of), false, handle)) }
        </details>
    }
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
        <label>{ label }{ typed(html! { <input type="number" data-place={name} step="1" value={km.to_string()} onchange={set} /> }) }
            <span class="unit">{ "km" }</span></label>
    }
}
