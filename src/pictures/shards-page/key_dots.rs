//! A node's keys as dots, in SVG.

use netsplit_shards::moves::{DotState, NodeKeys};
use yew::prelude::*;

/// The distance between the centres of two dots, at most.
const WIDEST_CELL: f64 = 17.0;

/// Fills a box with the dots, row by row from its top left corner. They shrink until all of them fit.
pub fn key_dots(keys: &NodeKeys, x: f64, y: f64, width: f64, height: f64) -> Html {
    let count = keys.dots.len();
    let cell_with = |rows: usize| (width / count.div_ceil(rows) as f64).min(height / rows as f64);
    let cell = (1..=count).map(cell_with).fold(0.0, f64::max).min(WIDEST_CELL).min(height);
    // The small addend makes up for rounding, when the dots fill a row exactly.
    let columns = ((width / cell + 0.001) as usize).max(1);
    let at = |start: f64, index: usize| format!("{:.1}", start + cell * (index as f64 + 0.5));
    let dots = keys.dots.iter().enumerate().map(|(index, dot)| {
        let (state, colour) = match dot.state {
            DotState::Staying => ("staying", dot.colour),
            DotState::Arrived => ("arrived", dot.colour),
            DotState::Leaving => ("leaving", keys.colour),
            DotState::Left => ("left", dot.colour),
        };
        html! {
            <circle class={classes!("key-dot", state, colour.class())}
                cx={at(x, index % columns)} cy={at(y, index / columns)} r={format!("{:.1}", cell * 0.33)} />
        }
    });
    html! { <g class="key-dots" aria-hidden="true">{ dots.collect::<Html>() }</g> }
}
