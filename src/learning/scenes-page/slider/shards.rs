//! Draws the slider stage's picture of a sharded cluster.

use netsplit_content::slider::shards::{KeyBox, KeyCell, PlacedTile, ShardsPicture};
use netsplit_shards_page::{bar, ring, tile};
use yew::prelude::*;

pub(super) fn view(picture: &ShardsPicture, (width, height): (f64, f64)) -> Html {
    // A margin keeps the tiles and their outlines off the edge.
    let layout = picture.layout((width - 8.0, height - 2.0));
    html! {
        <svg class="shards-picture" viewBox={format!("-4 -1 {width:.0} {height:.0}")} role="img" aria-label={picture.spoken()}>
            if let Some((bar, y)) = &layout.bar {
                <g class="key-space" transform={format!("translate(0 {y:.1})")}>{ bar::picture(bar) }</g>
            }
            { for layout.ring.iter().map(ring::view) }
            <g>{ for layout.keys.iter().map(key) }</g>
            <g>{ for layout.tiles.iter().map(node) }</g>
            <g>{ for layout.boxes.iter().map(key_box) }</g>
            <g class="node-tile">{ for layout.labels.iter().map(tile::label) }</g>
        </svg>
    }
}

fn node(PlacedTile { node, x, y, tile }: &PlacedTile) -> Html {
    html! { <g transform={format!("translate({x:.1} {y:.1})")}>{ tile::tile(tile, *node) }</g> }
}

fn key_box(KeyBox { class, colour, area }: &KeyBox) -> Html {
    let [x, y, width, height] =
        [area.x, area.y, area.width, area.height].map(|length| format!("{length:.1}"));
    html! { <rect class={classes!(*class, colour.class())} {x} {y} {width} {height} rx="5" /> }
}

fn key(cell: &KeyCell) -> Html {
    let (area, gap) = (cell.area, (cell.area.width / 12.0).min(1.0));
    let path = |class: &'static str, d: String| html! { <path {class} {d} /> };
    let column = |bottom: f64, height: f64| {
        format!("M{:.1} {bottom:.1}v-{height:.1}H{:.1}V{bottom:.1}z", area.x + gap, area.right() - gap)
    };
    let line = |(x, y): (f64, f64)| format!("M{:.1} {:.1}L{x:.1} {y:.1}", area.centre().x, area.bottom());
    html! {
        <g class={classes!("key-cell", cell.colour.class(), cell.is_scanned.then_some("scanned"))}>
            { for cell.target.map(|target| path("key-line", line(target))) }
            { path("key-demand", column(area.y - 3.0, cell.demand)) }
            { path("key-face", column(area.bottom(), area.height)) }
        </g>
    }
}
