//! A row for each node with its keys, for a scheme that has no ring.

use netsplit_shards::moves::NodeKeys;
use yew::prelude::*;

use crate::key_dots::key_dots;

const WIDTH: f64 = 250.0;
const ROW: f64 = 52.0;
/// With more rows than this, there are several columns.
const ROWS: usize = 6;

/// Each node is its short name and its keys.
pub fn view(nodes: &[(String, NodeKeys)], spoken: &str) -> Html {
    let columns = nodes.len().div_ceil(ROWS).clamp(1, 3);
    let rows = nodes.len().div_ceil(columns).max(1);
    let row = |(index, (name, keys)): (usize, &(String, NodeKeys))| {
        let corner = format!("translate({} {})", WIDTH * (index / rows) as f64, ROW * (index % rows) as f64);
        html! {
            <g transform={corner} class={keys.colour.class()}>
                <g class="ring-point"><circle cx="22" cy="24" r="18" /><text x="22" y="29" font-size="15">{ name.clone() }</text></g>
                <text class={classes!("key-count", keys.has_changed().then_some("strong"))} x="50" y="18" font-size="14">{ keys.label.clone() }</text>
                { key_dots(keys, 48.0, 23.0, WIDTH - 52.0, 24.0) }
            </g>
        }
    };
    html! {
        <svg class="key-rows" viewBox={format!("0 0 {} {}", WIDTH * columns as f64, ROW * rows as f64)} role="img" aria-label={spoken.to_owned()}>
            <g class="ring">{ nodes.iter().enumerate().map(row).collect::<Html>() }</g>
        </svg>
    }
}
