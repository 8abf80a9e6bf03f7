//! The clients' values and buttons in rows below the map, where the map has no room for their cards.

use netsplit_lab::map::picture::values::{ClientValues, send_hook};
use netsplit_lab::state::geometry::Rect;
use netsplit_lab::state::run::values::{Look, ValueTile};
use netsplit_sim::history::Call;

use super::texts;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::px;
use crate::state::widgets::value_tile::{side_by_side, width};

const TILE: f64 = 28.0;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub(super) onsend: Callback<(ClientId, Call)>,
    pub(super) clients: Vec<ClientValues>,
    pub(super) are_many: bool,
}

#[component]
pub(super) fn ClientRows(Props { onsend, clients, are_many }: &Props) -> Html {
    html! {
        <ul class={classes!("client-rows", are_many.then_some("many"))} aria-label={texts::CLIENTS}>
            { for clients.iter().map(|values| row(values, onsend)) }
        </ul>
    }
}

fn row(values: &ClientValues, onsend: &Callback<(ClientId, Call)>) -> Html {
    let button = |(label, call): &(String, Call)| {
        let (client, call) = (values.client, *call);
        html! {
            <button type="button" class="pill" data-send={send_hook(call)} aria-label={texts::send(label, &values.name)}
                onclick={onsend.reform(move |_| (client, call))}>{ label.clone() }</button>
        }
    };
    html! {
        <li class={values.alarm.map(Look::id)} data-requests={values.name.clone()}>
            <b>{ values.name.clone() }<small>{ values.home.clone() }</small></b>
            <span class="unseen">{ values.summary() }</span>
            <p aria-hidden="true">{ for values.results.iter().map(|(verb, shown)| html! { <><span>{ *verb }</span>{ tiles(shown) }</> }) }</p>
            { for values.buttons.iter().map(button) }
            if let Some(cache) = &values.cache { <p data-cache="">{ tiles(&cache.tiles) }<span>{ cache.text.clone() }</span></p> }
        </li>
    }
}

fn tiles(shown: &[ValueTile]) -> Html {
    let area = Rect::new(1.0, 1.0, width(shown, TILE), TILE);
    let (width, height) = (px(area.width + 2.0), px(TILE + 2.0));
    html! { <svg viewBox={format!("0 0 {width} {height}")} {width} {height}>{ side_by_side(shown, area) }</svg> }
}
