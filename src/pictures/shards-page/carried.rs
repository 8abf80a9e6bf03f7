//! Draws a replica that is being dragged, and outlines the nodes that could take it.

use netsplit_shards::carried::{Carried, DropTarget};
use yew::prelude::*;

use crate::bar::rect;
use crate::px;

/// The content of an SVG that has the map's coordinates.
pub fn view(carried: &Carried) -> Html {
    let target = |DropTarget { area, is_under_pointer }: &DropTarget| {
        rect(if *is_under_pointer { "drop-target under" } else { "drop-target" }, *area)
    };
    // It is above the pointer, so that a finger doesn't cover it.
    let (x, y) = (carried.at.0, carried.at.1 - 24.0);
    html! {
        <>
            { for carried.targets.iter().map(target) }
            <g class={classes!("carried-chip", carried.colour.class())}>
                { rect("", [x - 20.0, y - 19.0, 40.0, 38.0]) }
                <text x={px(x)} y={px(y + 8.0)}>{ carried.label.clone() }</text>
            </g>
        </>
    }
}
