//! A client while a key is watched: the values that it wrote and read, its cache, and its two buttons.

use netsplit_geometry::{shortened, text_width};
use netsplit_lab::map::health::Trouble;
use netsplit_lab::map::layout::watching::{CACHE_ROW, client_card};
use netsplit_lab::map::picture::ClientMark;
use netsplit_lab::map::picture::values::{CacheMark, ClientValues, send_hook};
use netsplit_lab::state::geometry::{Point, Rect};
use netsplit_lab::state::run::values::Look;
use netsplit_sim::history::Call;

use super::portrait::portrait;
use super::{menu_button, texts};
use crate::state::browser::platform::element_id;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{fitted, rect, text, translate};
use crate::state::widgets::value_tile::{side_by_side, width};

const TILE: f64 = 28.0;
const MARGIN: f64 = 8.0;
const VERB_SIZE: f64 = 14.0;

pub(super) fn card(
    mark: &ClientMark,
    values: &ClientValues,
    scale: f64,
    prefix: &str,
    handle: Option<&Handle>,
) -> Html {
    let (endpoint, target) = (&mark.endpoint, Target::Endpoint(mark.client.into()));
    let (id, body) = (
        prefix.to_owned() + &element_id(target),
        client_card(values.cache.is_some()).around(Point::default()),
    );
    let class = classes!(
        "site",
        "client",
        "client-card",
        values.alarm.map(Look::id),
        endpoint.selected.then_some("selected"),
        endpoint.moving.then_some("moving")
    );
    let (inner, name) = (body.grown(-MARGIN), shortened(&values.name, 16.0, 60.0));
    let gap = if values.buttons.len() > 2 { 3.0 } else { MARGIN };
    let step = (inner.width + gap) / values.buttons.len().max(1) as f64;
    let button = |(index, (label, call)): (usize, &(String, Call))| {
        let area = Rect::new(inner.x + index as f64 * step, inner.bottom() - 29.0, step - gap, 30.0);
        send_button(mark, label, *call, area, handle)
    };
    html! {
        <g key={id.clone()} {class} data-requests={values.name.clone()} transform={format!("{} scale({scale})", translate(endpoint.at))}>
            <g {id} data-client={endpoint.name.clone()} role="button" data-state={mark.trouble.map_or("ok", Trouble::id)}
                tabindex={if endpoint.tab_stop { "0" } else { "-1" }} aria-label={endpoint.spoken.clone()} aria-pressed={endpoint.selected.to_string()}>
                { rect("halo", body.grown(3.0), 13.0) }{ rect("body", body, 10.0) }
            </g>
            <g aria-hidden="true">
                { portrait(mark.portrait, Point::new(inner.x + 2.0, -2.0), 14.0) }
                { text("who", inner.x + 19.0, 5.0, &name) }
                { results(values, inner.right(), inner.width - 23.0 - text_width(&name, 16.0)) }
                { for values.cache.iter().map(|one| cache(one, Rect::new(inner.x, 19.0, inner.width, CACHE_ROW - 4.0))) }
            </g>
            <>{ for values.buttons.iter().enumerate().map(button) }</>
            if let Some(handle) = handle.filter(|_| endpoint.has_menu_button) {
                { menu_button(target, &endpoint.name, Point::new(body.right(), body.y), handle) }
            }
        </g>
    }
}

pub(super) fn send_button(
    mark: &ClientMark,
    label: &str,
    call: Call,
    area: Rect,
    handle: Option<&Handle>,
) -> Html {
    let client = mark.client;
    let (onclick, onkeydown) = handle
        .map(|handle| handle.to(To::A).press_or_key(move |lab, _| lab.send_watched(client, call)))
        .unzip();
    html! {
        <g class="send" role="button" tabindex="0" data-send={send_hook(call)} aria-label={texts::send(label, &mark.endpoint.name)} {onclick} {onkeydown}>
            { rect("", area, area.half_height()) }<g transform={translate(area.centre())}>{ fitted("", 5.0, label, 16.0, area.width - 5.0) }</g>
        </g>
    }
}

/// They end at `right`, and shrink to fit their room.
fn results(values: &ClientValues, right: f64, room: f64) -> Html {
    let mut x = 0.0;
    let mut parts = Vec::new();
    for (verb, tiles) in &values.results {
        let area = Rect::new(x + text_width(verb, VERB_SIZE) + 11.0, -TILE / 2.0, width(tiles, TILE), TILE);
        parts.push(html! { <>{ text("verb", x + 5.0, 5.0, verb) }{ side_by_side(tiles, area) }</> });
        x = area.right();
    }
    let scale = (room / x.max(1.0)).min(1.0);
    html! { <g transform={format!("{} scale({scale:.2})", translate(Point::new(right - scale * x, 0.0)))}>{ for parts }</g> }
}

fn cache(cache: &CacheMark, area: Rect) -> Html {
    let bar = Rect::new(area.x + 6.0, area.bottom() - 10.0, area.width - TILE - 20.0, 5.0);
    html! {
        <g class={classes!("cache", cache.was_hit.then_some("hit"))} data-cache="">
            { rect("shelf", area, 5.0) }
            { text("verb", bar.x, area.y + 17.0, &cache.text) }
            { rect("track", bar, 2.5) }{ rect("left", Rect { width: bar.width * f64::from(cache.left) / 100.0, ..bar }, 2.5) }
            { side_by_side(&cache.tiles, Rect::new(area.right() - TILE - 3.0, area.y + 3.0, TILE, TILE)) }
        </g>
    }
}
