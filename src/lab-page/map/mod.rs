//! The map, in layers: links at the bottom, then the canvas of messages, then the endpoints. One unit is one CSS pixel.
//!
//! Yew matches children by key only if all of them have one, and otherwise by their position from the end. So each list here
//! has a parent of its own. A list that shared its parent would rebuild its siblings as it grew, and they would lose the focus.

pub(crate) mod background;
pub(crate) mod canvas;
pub(crate) mod client;
mod client_card;
mod election;
mod fault;
pub(crate) mod host;
pub(crate) mod input;
mod link;
pub(crate) mod menu;
mod node;
pub(crate) mod portrait;
mod stroke;
mod summary;
pub(crate) mod texts;
pub(crate) mod tiles;
mod values;

use std::rc::Rc;

use netsplit_lab::map::picture::{LABELLED_LINKS, MapPicture, MoveMark};
use netsplit_lab::state::geometry::Point;

use crate::map::background::{ghost, ground};
use crate::state::browser::pinch::ZOOM;
use crate::state::widgets::buttons::press;
use crate::state::widgets::icons::{Icon, icon};
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{self, px};
use background::{pin, pin_head, site_card};
use client::client;
use link::link;
use node::node;

/// The cards of more sites need a third row on a phone.
const FEW_SITES: usize = 6;

#[derive(Properties, PartialEq)]
pub(crate) struct MapProps {
    pub(crate) picture: Rc<MapPicture>,
    pub(crate) handle: Handle,
    pub(crate) canvas: NodeRef,
    pub(crate) ground: NodeRef,
    /// The prefix of every id, because the second map of a comparison needs its own ids.
    #[prop_or_default]
    pub(crate) prefix: &'static str,
    /// The run's title in a comparison.
    #[prop_or_default]
    pub(crate) title: AttrValue,
    /// The key space of a sharded cluster.
    #[prop_or_default]
    pub(crate) band: Html,
    pub(crate) children: Html,
}

#[component]
pub(crate) fn MapView(props: &MapProps) -> Html {
    let (size, handle) = (props.picture.size, &props.handle);
    // At first the map zooms only by pinch, wheel or key. The button that resets the zoom appears when it is needed.
    let (has_buttons, fitted) =
        handle.look(|lab, side| (lab.page().shows_all_controls(), lab.maps[side].is_fitted()));
    let view_box = format!("0 0 {:.0} {:.0}", size.width, size.height);
    let fit = handle.press(|lab, side| lab.maps[side].fit(&lab.workspace));
    let middle = Point::new(size.width / 2.0, size.height / 2.0);
    let closer = handle.press(move |lab, side| lab.maps[side].zoom(middle, ZOOM));
    let further = handle.press(move |lab, side| lab.maps[side].zoom(middle, 1.0 / ZOOM));
    let (prefix, has_ring) = (props.prefix, handle.look(|lab, side| lab.run(side).shows_ring()));
    let has_many_sites = props.picture.cards.len() > FEW_SITES;
    let stroke = &props.picture.stroke;
    let scissors = stroke.is_allowed.then_some(if stroke.drawn.is_some() { "cutting" } else { "can-cut" });
    html! {
        <section class={classes!("stage-frame", has_ring.then_some("with-ring"))} aria-label={if props.title.is_empty() { AttrValue::from(texts::THE_CLUSTER) } else { props.title.clone() }}>
            if !props.title.is_empty() { <h2 class="stage-title">{ props.title.clone() }</h2> }
            { props.band.clone() }
            <div class={classes!("stage", props.picture.is_tiled.then_some("with-tiles"), has_many_sites.then_some("many-sites"), scissors)} id={format!("{prefix}stage")} ref={props.ground.clone()} role="group" tabindex="-1"
                aria-label={texts::MAP_HELP}>
                <svg class="layer ground" viewBox={view_box.clone()} aria-hidden="true">{ ground(&props.picture) }</svg>
                <svg class="layer links" viewBox={view_box.clone()} role="group" aria-label={texts::LINKS}>
                    { lower_layer(&props.picture, prefix) }
                </svg>
                <canvas class="layer" ref={props.canvas.clone()} aria-hidden="true"></canvas>
                <svg class="layer sites" viewBox={view_box} role="group" aria-label={texts::NODES_AND_CLIENTS}>
                    { endpoints(&props.picture, prefix, Some(handle)) }
                    { stroke::layer(&props.picture.stroke) }
                </svg>
                if let Some(site) = &props.picture.inside {
                    <p class="way-out">{ press("to-the-map", texts::TO_THE_MAP, handle.press(|lab, side| lab.maps[side].go_inside(&mut lab.workspace, None))) }{ texts::inside(site) }</p>
                }
                if !props.picture.leaderless.is_empty() { <p class="leaderless">{ props.picture.leaderless.clone() }</p> }
                if has_buttons && !props.picture.is_tiled {
                <button type="button" class="quiet closer" data-control="closer" title={texts::ZOOM_IN_WITH_KEY}
                    aria-label={texts::ZOOM_IN} onclick={closer}>{ icon(Icon::CLOSER) }</button>
                <button type="button" class="quiet further" data-control="further" title={texts::ZOOM_OUT_WITH_KEY}
                    aria-label={texts::ZOOM_OUT} onclick={further}>{ icon(Icon::FURTHER) }</button>
                }
                if has_buttons || !fitted {
                <button type="button" class="quiet fit" data-control="fit" title={texts::SHOW_EVERYTHING}
                    aria-label={texts::SHOW_EVERYTHING} onclick={fit}>{ icon(Icon::FIT) }</button>
                }
                { props.children.clone() }
            </div>
        </section>
    }
}

/// The layer below the messages.
pub(crate) fn lower_layer(picture: &MapPicture, prefix: &str) -> Html {
    html! {
        <>
            // Both maps of a comparison use these.
            if prefix.is_empty() {
                <defs>
                    // Two markers, because saved pictures are SVG 1.1, which has no `auto-start-reverse`.
                    { for [("one-way-end", "8", "M0 0 10 5 0 10z"), ("one-way-start", "2", "M10 0 0 5 10 10z")].map(|(id, tip, d)| html! {
                        <marker {id} viewBox="0 0 10 10" refX={tip} refY="5" markerWidth="7" markerHeight="7" orient="auto">
                            <path {d} class="arrow" />
                        </marker>
                    }) }
                    <marker id="in-use" viewBox="0 0 10 10" refX="1" refY="5" markerWidth="5.5" markerHeight="5.5" orient="auto">
                        <path d="M10 0 0 5 10 10z" class="in-use-head" />
                    </marker>
                    <marker id="moving" viewBox="0 0 10 10" refX="7" refY="5" markerWidth="3" markerHeight="3" orient="auto">
                        <path d="M0 0 10 5 0 10z" class="move-head" />
                    </marker>
                </defs>
            }
            <g>{ for picture.sets.iter().map(values::outline) }</g>
            <g class={picture.fades_links.then_some("faded")}>{ for picture.cards.iter().filter_map(pin) }</g>
            <g>{ for picture.ghost.iter().map(ghost) }</g>
            <g class={picture.fades_links.then_some("faded")}>{ for picture.links.iter().filter(|mark| mark.is_cable).map(|mark| link(mark, prefix)) }</g>
            <>{ for picture.cards.iter().map(|one| site_card(one, prefix)) }</>
            <g class={(picture.links.len() > LABELLED_LINKS).then_some("dense")}>
                { for picture.links.iter().filter(|mark| !mark.is_cable).map(|mark| link(mark, prefix)) }
            </g>
            <>{ for picture.moves.iter().map(moving) }</>
            <g>{ for picture.chain.iter().map(summary::arrow) }</g>
        </>
    }
}

/// The layer above the messages. A saved picture has no menu buttons, so it passes no `handle`.
pub(crate) fn endpoints(picture: &MapPicture, prefix: &str, handle: Option<&Handle>) -> Html {
    html! {
        <>
            <>{ for picture.links.iter().filter_map(|mark| link::labels(mark, handle)) }</>
            <g aria-hidden="true">{ for picture.value_arrows.iter().map(values::arrow) }{ for picture.value_arrows.iter().filter_map(values::on_arrow) }</g>
            <g display={picture.hides_clients.then_some("none")} opacity={picture.fades_clients.then_some("0.2")}>
                { for picture.clients.iter().map(|mark| match &mark.card {
                    Some(values) => client_card::card(mark, values, picture.detail.client_scale(), prefix, handle),
                    None => client(mark, picture, prefix, handle),
                }) }
            </g>
            <>{ for picture.nodes.iter().map(|mark| node(mark, picture, prefix, handle)) }</>
            <>{ for picture.faults.iter().map(fault::tag) }</>
            <>{ for picture.raised_pins.iter().copied().map(pin_head) }</>
            { election::layer(picture) }
            <>{ for picture.tolerance.iter().map(summary::tolerance) }</>
            { shapes::text("map-hint", picture.size.width / 2.0, picture.size.height - 10.0, picture.hint) }
            // A map of the world has no scale that is right everywhere.
            if !picture.is_tiled && picture.scale.0 > 0.0 && (picture.cards.is_empty() || picture.inside.is_some()) { { scale(picture) } }
        </>
    }
}

fn moving(mark: &MoveMark) -> Html {
    html! {
        <g key={format!("move-{}", mark.id)}>
            { link::stroke("move-arrow", mark.curve, [None, Some("url(#moving)")]) }
        </g>
    }
}

fn menu_button(target: Target, name: &str, at: Point, handle: &Handle) -> Html {
    let (onclick, onkeydown) =
        handle.press_or_key(move |lab, side| lab.maps[side].open_menu(&mut lab.workspace, target));
    html! {
        <g class="menu-button" role="button" tabindex="0" data-menu={name.to_owned()}
            aria-label={texts::menu_of(name)} aria-haspopup="dialog" {onclick} {onkeydown}
            transform={shapes::translate(at)}>
            <circle r="22" class="reach" />
            <circle r="12" class="disc" />
            <path d="M-5 0h.01M0 0h.01M5 0h.01" />
        </g>
    }
}

fn scale(picture: &MapPicture) -> Html {
    let (length, text) = &picture.scale;
    let y = picture.size.height - 18.0;
    let path = format!("M16 {}v6h{}v-6", px(y - 6.0), px(*length));
    html! {
        <g class="scale" aria-label={texts::scale(text)} role="img">
            <path d={path} />
            <text x={px(22.0 + length)} y={px(y + 4.0)}>{ text.clone() }</text>
        </g>
    }
}
