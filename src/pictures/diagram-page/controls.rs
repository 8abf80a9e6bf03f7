//! The handles and menu buttons that lie over the picture, and the open menu.

use netsplit_diagram::Picture;
use netsplit_diagram::draw::MOST_BUTTONS;
use netsplit_diagram::draw::geometry::Point;
use netsplit_diagram::edit::{Grip, Handle, Icon, Menu};
use netsplit_sim::time::{Span, Time};
use yew::html::Scope;
use yew::prelude::*;

use crate::{DiagramView, Message, texts};

/// An arrow key moves a handle by this fraction of the time axis, and five times as far with Shift.
const KEY_STEPS: u64 = 50;

/// Identifies a handle while it moves, for Yew and in `data-handle`.
fn id(handle: &Handle, index: usize) -> String {
    match handle {
        Handle::Now => "now".to_owned(),
        Handle::Arrival(address) => {
            format!("{}>{}:{}#{}", address.from, address.to, address.kind, address.nth)
        }
        Handle::Timer { node, name, nth } => format!("n{}:{name}#{nth}", node.0 + 1),
        Handle::Step(..) => format!("step-{index}"),
        Handle::Length(step) => format!("length-{}", step + 1),
    }
}

fn translate(at: Point) -> String {
    format!("translate({:.1} {:.1})", at.x, at.y)
}

pub(crate) fn handles(picture: &Picture, zero: Time, link: &Scope<DiagramView>) -> Html {
    let step = Span((picture.axes.to.since(picture.axes.from).0 / KEY_STEPS).max(1));
    let is_vertical = picture.axes.is_vertical;
    let handle = |(index, (grip, at)): (usize, &(Grip, Point))| {
        let (own, keyed) = (grip.clone(), grip.clone());
        let onpointerdown = link.callback(move |event| Message::Down(event, own.clone()));
        let onkeydown = link.batch_callback(move |event: KeyboardEvent| {
            let to = key_target(&event, &keyed, step)?;
            event.prevent_default();
            event.stop_propagation();
            Some(Message::Nudge(keyed.clone(), to))
        });
        let ms = |at: Time| format!("{:.1}", at.since(zero).as_ms());
        let (class, sign) = match grip.icon {
            Icon::Ring => ("sd-ring", ""),
            Icon::Bolt => ("sd-bad", "M2 -8l-7 9h4l-1 7l7 -10h-4z"),
            Icon::Scissors => ("", "M7 -5L-3 2.5a2.3 2.3 0 1 0 .1 .1M7 5L-3 -2.5a2.3 2.3 0 1 1 .1 -.1"),
            Icon::Dot => ("", "M-3 0a3 3 0 1 0 6 0a3 3 0 1 0 -6 0"),
        };
        // Steps change places in the script while they are dragged, but their names stay.
        let namesakes = picture.grips[..index].iter().filter(|(other, _)| other.name == grip.name).count();
        let key = match grip.handle {
            Handle::Step(..) => format!("{} {namesakes}", grip.name),
            _ => id(&grip.handle, index),
        };
        html! {
            <g {key} class={classes!("sd-control", class)} transform={translate(*at)} role="slider" tabindex="0"
                data-handle={id(&grip.handle, index)} aria-label={grip.name.clone()}
                aria-orientation={if is_vertical { "vertical" } else { "horizontal" }}
                aria-valuemin={ms(grip.range.0)} aria-valuemax={ms(grip.range.1)} aria-valuenow={ms(grip.at)}
                aria-valuetext={grip.reading(zero)} {onpointerdown} {onkeydown}>
                <circle class="sd-target" r="22" />
                <circle class="sd-knob" r="12" />
                if !sign.is_empty() { <path class="sd-sign" d={sign} /> }
                <path class="sd-chevrons" d="M-17 -4l-4 4l4 4M17 -4l4 4l-4 4" transform={is_vertical.then_some("rotate(90)")} />
            </g>
        }
    };
    picture.grips.iter().enumerate().map(handle).collect()
}

/// Where a key moves a handle to. Down means later, as it does in the vertical picture.
fn key_target(event: &KeyboardEvent, grip: &Grip, step: Span) -> Option<Time> {
    let step = step * if event.shift_key() { 5 } else { 1 };
    let to = match event.key().as_str() {
        _ if event.alt_key() || event.ctrl_key() || event.meta_key() => return None,
        "ArrowLeft" | "ArrowUp" => grip.at - step,
        "ArrowRight" | "ArrowDown" => grip.at + step,
        "Home" => grip.range.0,
        "End" => grip.range.1,
        _ => return None,
    };
    Some(to.min(grip.range.1).max(grip.range.0))
}

pub(crate) fn menu_buttons(picture: &Picture, link: &Scope<DiagramView>) -> Html {
    let button = |(menu, at): &(Menu, Point)| {
        let (clicked, keyed) = (menu.address.clone(), menu.address.clone());
        let onclick = link.callback(move |event: MouseEvent| {
            event.stop_propagation();
            Message::Open(Some(clicked.clone()))
        });
        let onkeydown = link.batch_callback(move |event: KeyboardEvent| {
            matches!(event.key().as_str(), "Enter" | " ").then(|| {
                event.prevent_default();
                event.stop_propagation();
                Message::Open(Some(keyed.clone()))
            })
        });
        let id = id(&Handle::Arrival(menu.address.clone()), 0);
        html! {
            <g key={id.clone()} class={classes!("sd-control", (picture.menus.len() > MOST_BUTTONS).then_some("sd-unseen"))} transform={translate(*at)} role="button" tabindex="0" data-arrow={id}
                aria-haspopup="true" aria-label={texts::edit(&menu.name)} {onclick} {onkeydown}>
                <circle class="sd-target" r="22" />
                <circle class="sd-knob" r="9" />
                <path class="sd-sign" d="M-4 0h.1M0 0h.1M4 0h.1" />
            </g>
        }
    };
    picture.menus.iter().map(button).collect()
}

pub(crate) fn menu(menu: &Menu, first: &NodeRef, link: &Scope<DiagramView>) -> Html {
    let item = |(index, &choice): (usize, &netsplit_diagram::edit::Choice)| {
        let (menu, node) = (menu.clone(), if index == 0 { first.clone() } else { NodeRef::default() });
        let onclick = link.callback(move |_| Message::Choose(menu.clone(), choice));
        html! { <button type="button" ref={node} data-control={format!("message-{}", choice.id())} {onclick}>{ choice.label() }</button> }
    };
    let onkeydown = link.batch_callback(|event: KeyboardEvent| {
        event.stop_propagation();
        (event.key() == "Escape").then_some(Message::Open(None))
    });
    html! {
        <div class="sd-menu" role="group" aria-label={menu.name.clone()} {onkeydown}>
            <span>{ menu.name.clone() }</span>
            { for menu.choices.iter().enumerate().map(item) }
            <button type="button" aria-label={texts::CLOSE} onclick={link.callback(|_| Message::Open(None))}>{ "×" }</button>
        </div>
    }
}
