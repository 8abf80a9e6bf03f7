//! Draws a node's load as SVG: a bar for the capacity in use, and a queue with one dot for each waiting request.

use std::fmt::Write;

use netsplit_shards::load::{Level, NodeLoad};
use yew::prelude::*;

use crate::px;

/// An unlimited queue is drawn with room for this many requests.
const USUAL_PLACES: usize = 25;
/// With more places the dots would be too small to see. The label still has the number.
const MOST_PLACES: usize = 100;

fn class(load: &NodeLoad) -> &'static str {
    match load.level() {
        Level::Normal => "normal",
        Level::High => "high",
        Level::Overloaded => "overloaded",
    }
}

/// Fills the rectangle with this top left corner. Draws nothing if the node's capacity is unlimited.
pub fn bar(load: &NodeLoad, x: f64, y: f64, width: f64, height: f64) -> Html {
    let Some(busy) = load.busy else { return Html::default() };
    let part = |class: &'static str, width: f64| {
        html! { <rect {class} x={px(x)} y={px(y)} width={px(width)} height={px(height)} rx="2" /> }
    };
    html! {
        <g class={classes!("load-bar", class(load))} data-load={class(load)} data-busy={load.percent()}>
            { part("load-track", width) }{ part("load-used", width * busy) }
        </g>
    }
}

/// Fills the rectangle from its bottom. Draws nothing unless [`NodeLoad::has_queue`].
pub fn queue(load: &NodeLoad, x: f64, y: f64, width: f64, height: f64) -> Html {
    if !load.has_queue() {
        return Html::default();
    }
    let places = load
        .queue_limit
        .unwrap_or(load.waiting.next_multiple_of(USUAL_PLACES))
        .clamp(USUAL_PLACES, MOST_PLACES);
    let (inner_width, inner_height) = (width - 4.0, height - 2.0);
    let pitch_of =
        |columns: usize| (inner_width / columns as f64).min(inner_height / places.div_ceil(columns) as f64);
    let columns =
        (1..=places).fold(1, |best, next| if pitch_of(next) > pitch_of(best) { next } else { best });
    let (pitch, mut dots) = (pitch_of(columns), String::new());
    let (left, radius) = (x + (width - pitch * columns as f64) / 2.0, 0.4 * pitch);
    for place in 0..load.waiting.min(places) {
        let start = left + pitch * ((place % columns) as f64 + 0.1);
        let middle = y + inner_height - pitch * ((place / columns) as f64 + 0.5);
        let (arc, across) = (format!("a{radius:.1} {radius:.1} 0 0 0"), 2.0 * radius);
        _ = write!(dots, "M{start:.1} {middle:.1}{arc} {across:.1} 0{arc} -{across:.1} 0");
    }
    html! {
        <g class="load-queue" data-queue={load.waiting.to_string()}>
            <path class="load-walls" d={format!("M{x:.1} {y:.1}v{height:.1}h{width:.1}v-{height:.1}")} />
            <path class="load-dots" d={dots} />
        </g>
    }
}
