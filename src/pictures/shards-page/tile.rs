//! A node's tile, in SVG. Its origin is its upper left corner.

use netsplit_geometry::Rect;
use netsplit_shards::names::Colour;
use netsplit_shards::tile::label::{Align, Label};
use netsplit_shards::tile::{Form, Mark, Tile};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::NodeId;
use yew::prelude::*;

use crate::chip::{chip, flag};
use crate::key_dots::key_dots;
use crate::{load, px};

const CORNER: f64 = 7.0;
const DIAMOND: &str = "M0-6.5l6.5 6.5-6.5 6.5-6.5-6.5z";

pub fn tile(tile: &Tile, node: NodeId) -> Html {
    let shape = tile.shape;
    let class = classes!(
        "node-tile",
        format!("as-{}", shape.form.id()),
        tile.colour.map(Colour::class),
        (tile.status == Status::Down).then_some("is-crashed"),
        (tile.status == Status::Paused).then_some("is-paused"),
        tile.is_outside.then_some("is-outside"),
        tile.is_overloaded.then_some("is-overloaded"),
        tile.is_lit.then_some("is-lit"),
        tile.colour.map(|_| "is-coloured"),
    );
    let badge = |area: Rect| match shape.form {
        Form::Wide | Form::Full => {
            let (top, side) = (area.width - 2.0 * CORNER, area.height - CORNER);
            let d = format!(
                "M0 {}v-{side}q0-{CORNER} {CORNER}-{CORNER}h{top:.1}q{CORNER} 0 {CORNER} {CORNER}v{side}z",
                area.height
            );
            html! { <path class="tile-badge" {d} /> }
        }
        _ => rect("tile-badge", area, area.height / 2.0),
    };
    html! {
        <g {class} data-tile={shape.form.id()}>
            { rect("tile-face", Rect::new(0.0, 0.0, shape.width, shape.height), CORNER.min(shape.height / 4.0)) }
            { for tile.badge.map(badge) }
            <g>{ for tile.chips.iter().map(|one| chip(one, node)) }</g>
            <g>{ for tile.labels.iter().map(label) }</g>
            { for tile.flag.iter().map(flag) }
            { for tile.mark.map(mark) }
            { for tile.load_bar.map(|area| load::bar(&tile.load, area)) }
            { for tile.keys.iter().map(|(keys, area)| key_dots(keys, area.x, area.y, area.width, area.height)) }
            if tile.controller.is_some() { { symbol("tile-controller", DIAMOND, (1.0, 1.0)) } }
        </g>
    }
}

fn mark((mark, area): (Mark, Rect)) -> Html {
    let (class, d) = match mark {
        Mark::Working => ("tile-mark working", "M-6 0l4 4.5 8-9"),
        Mark::AtRisk => ("tile-mark at-risk", "M0-6v7M0 5.5v.1"),
        Mark::Failing => ("tile-mark failing", "M0-6v7M0 5.5v.1"),
        Mark::Crashed => ("tile-mark failing", "M-5-5l10 10m0-10l-10 10"),
        Mark::Paused => ("tile-mark failing", "M-3-5v10M3-5v10"),
        Mark::Unknown => ("tile-mark", "M-3.5-3a3.5 3.2 0 1 1 5 2.8q-1.5 .7-1.5 2M0 6v.1"),
    };
    symbol(class, d, area.centre().into())
}

pub fn label(label: &Label) -> Html {
    let (anchor, x) = match label.align {
        Align::Left => ("at-start", label.area.x),
        Align::Centre => ("at-middle", label.area.centre().x),
        Align::Right => ("at-end", label.area.right()),
    };
    html! {
        <text class={classes!(label.class, anchor)} x={px(x)} y={px(label.baseline())} font-size={px(label.size)}>{ label.text.clone() }</text>
    }
}

pub(crate) fn rect(class: &'static str, area: Rect, corner: f64) -> Html {
    html! { <rect {class} x={px(area.x)} y={px(area.y)} width={px(area.width)} height={px(area.height)} rx={px(corner)} /> }
}

fn symbol(class: &'static str, d: &'static str, (x, y): (f64, f64)) -> Html {
    html! { <path {class} {d} transform={format!("translate({x:.1} {y:.1})")} /> }
}
