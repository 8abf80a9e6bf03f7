//! The nodes and clients of a sharded cluster: tiles, and labels of a fixed size.

use netsplit_lab::map::layout::detail::text_width;
use netsplit_lab::map::picture::{ClientLatency, ClientMark, NodeMark, joined};
use netsplit_lab::state::geometry::{Point, Rect};
use netsplit_shards::tile::label::{Align, Label};
use netsplit_shards::tile::{Form, Tile};
use netsplit_shards_page::tile::label;

use super::portrait::portrait;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{px, translate};

/// The room for the face, and the margin at each end of a client's label.
const ICON: f64 = 18.0;
const MARGIN: f64 = 8.0;
/// A higher label has two lines, and a narrower one has only the name.
const ONE_LINE: f64 = 32.0;
const ONLY_NAME: f64 = 90.0;

/// Centred on the origin. A tile that is too small for chips grows while its shard is selected.
pub(crate) fn node(mark: &NodeMark, tile: &Tile) -> Html {
    let (half_width, half_height) = (tile.shape.width / 2.0, tile.shape.height / 2.0);
    let scale = if tile.is_lit && tile.shape.form == Form::Square { 1.1 } else { 1.0 };
    html! {
            <g class="tile-picture" aria-hidden="true" transform={format!("scale({scale}) {}", translate(Point::new(-half_width, -half_height)))}>
                { netsplit_shards_page::tile::tile(tile, mark.node) }
            </g>
    }
}

/// The chip that is being dragged, and the nodes that could take it.
pub(crate) fn carried_chip(lab: &Lab, side: Side) -> Option<Html> {
    lab.map(side).carried().as_ref().map(netsplit_shards_page::carried::view)
}

/// The inside of a client's label, centred on the origin: its face and name, and its trouble with the area of that text.
pub(crate) fn client(mark: &ClientMark, area: Rect) -> (Html, Html, Rect) {
    let (width, height) = (area.width - 2.0 * MARGIN, area.height);
    if width < ICON {
        return (portrait(mark.portrait, Point::default(), 9.0), Html::default(), Rect::default());
    }
    let (has_two_lines, is_roomy) = (height > ONE_LINE, area.width >= ONLY_NAME);
    let latencies = ClientLatency::on_one_line(&mark.latency);
    let shows_latency = is_roomy && mark.label.is_empty() && has_two_lines && mark.route.is_empty();
    let shows_route = is_roomy && mark.label.is_empty() && !shows_latency && !mark.has_moved;
    let (class, note) = match mark.label.as_str() {
        _ if !is_roomy => ("", ""),
        _ if shows_latency => ("latency", latencies[0].as_str()),
        "" => (if shows_route { "route" } else { "outcome" }, mark.route.as_str()),
        trouble => ("outcome", trouble),
    };
    // Without a second line, the first one is in the middle.
    let first = Rect::new(
        ICON - width / 2.0,
        if has_two_lines && !note.is_empty() { -19.0 } else { -10.0 },
        width - ICON,
        20.0,
    );
    let ending = if has_two_lines { "" } else { note };
    let line = |latency: &str| joined(&[&mark.endpoint.name, latency, ending], " ");
    let has_latency = shows_route || has_two_lines && !shows_latency;
    let fits = |latency: &&String| has_latency && text_width(&line(latency), 13.0) <= first.width;
    let latency = latencies.iter().find(fits).map_or("", String::as_str);
    let whole = Label::new("", &line(latency), 16.0, Align::Centre, first);
    // A long name is shortened to leave room for the text after it.
    let after = joined(&[latency, ending], " ");
    let after =
        if after.is_empty() { 0.0 } else { text_width(&after, whole.size) + text_width(" ", whole.size) };
    let room = Rect { width: (whole.area.width - after).max(0.2 * whole.area.width), ..whole.area };
    let name = Label::new("", &mark.endpoint.name, whole.size, Align::Left, room);
    let latency = if latency.is_empty() { String::new() } else { [" ", latency].concat() };
    let note = if has_two_lines {
        Label::new(class, note, 15.0, Align::Centre, Rect::new(-width / 2.0, 0.0, width, 18.0))
    } else {
        let left = name.area.right() + text_width(&latency, whole.size) + 5.0;
        Label::new(
            class,
            note,
            whole.size,
            Align::Left,
            Rect { x: left, width: first.right() + 4.0 - left, ..first },
        )
    };
    let heading = html! {
        <>
            { portrait(mark.portrait, Point::new(whole.area.x - ICON + 5.0, first.centre().y), 10.5) }
            <text class="at-start" x={px(name.area.x)} y={px(name.baseline())} font-size={px(name.size)}>
                { name.text.clone() }<tspan class="latency">{ latency }</tspan>
            </text>
        </>
    };
    (heading, label(&note), Rect::around(note.area.centre(), note.area.width / 2.0 + 4.0, 14.0))
}
