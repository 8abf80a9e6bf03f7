//! The watched key on the map: its values at the nodes, its messages, and the quorums of its requests.

use netsplit_lab::geometry::{Point, Rect};
use netsplit_lab::map::layout::detail::Detail;
use netsplit_lab::map::picture::NodeMark;
use netsplit_lab::map::picture::values::{NodeValues, SetOutline, ValueArrow};
use netsplit_sim::frame::Status;

use super::texts;
use crate::widgets::prelude::*;
use crate::widgets::shapes::{
    CROSS, circle, coordinates, fitted, head, path, shaft, symbol, text, translate,
};
use crate::widgets::value_tile::{side_by_side, tile, width};

pub(super) fn at_node(mark: &NodeMark, shown: &NodeValues, detail: Detail) -> Html {
    let (is_single, radius) = (shown.tiles.len() == 1, detail.radius());
    let key =
        mark.key.as_ref().filter(|_| is_single && detail == Detail::Cards && mark.cell.side > 2.0 * radius);
    let area = match (&mark.tile, key) {
        (Some(tile), _) => {
            let height = tile.shape.height.min(28.0);
            let width = width(&shown.tiles, height).min(tile.shape.width);
            Rect::new(
                tile.shape.width / 2.0 - width + 3.0,
                -tile.shape.height / 2.0 - height / 3.0,
                width,
                height,
            )
        }
        (None, Some(_)) => Rect::new(-12.0, -radius, 56.0, 2.0 * radius),
        (None, None) if is_single => Rect::around(Point::default(), 1.15 * radius, radius),
        (None, None) => {
            Rect::around(Point::default(), (1.9 * radius).min(mark.cell.side - 2.0), 0.9 * radius)
        }
    };
    let badge = |(is_member, (class, letter, side)): (bool, (&'static str, &str, f64))| {
        let at = Point::new(
            side * (mark.cell.side - 6.0),
            if mark.tile.is_some() { mark.cell.below } else { -0.8 * radius },
        );
        is_member.then(|| html! { <g {class} transform={translate(at)}>{ circle("", Point::default(), 10.0) }{ text("", 0.0, 4.5, letter) }</g> })
    };
    let badges =
        [("set-badge write-set", texts::WRITE_SET, -1.0), ("set-badge read-set", texts::READ_SET, 1.0)];
    html! {
        <g class="held" data-held={mark.endpoint.name.clone()} aria-hidden="true">
            if let Some(key) = key {
                <g transform="translate(-32 0)">{ fitted("key", 6.0, &if key.contains(' ') { key.clone() } else { texts::key_is(key) }, 20.0, 36.0) }</g>
            }
            { side_by_side(&shown.tiles, area) }
            if mark.status == Status::Down { { symbol("down-cross", CROSS, area.centre(), area.height / 20.0) } }
            { for shown.sets.into_iter().zip(badges).filter_map(badge) }
        </g>
    }
}

pub(super) fn arrow(ValueArrow { kind, curve, is_lost, tile: value, note }: &ValueArrow) -> Html {
    html! {
        <g class={classes!("value-arrow", kind.id())} data-arrow={kind.id()}>
            { path("shaft", shaft(*curve)) }
            if *is_lost { { symbol("cross", CROSS, curve.to, 0.8) } } else { { head(*curve, 12.0) } }
            if let Some((at, value)) = value { { tile(value, Rect::around(*at, width(std::slice::from_ref(value), 28.0) / 2.0, 14.0)) } }
            if let Some((at, note)) = note { { text("arrival", at.x, at.y + 5.0, note) } }
        </g>
    }
}

pub(super) fn outline(set: &SetOutline) -> Html {
    let corners: Vec<String> = set.corners.iter().copied().map(coordinates).collect();
    path(
        if set.is_write { "set-outline write-set" } else { "set-outline read-set" },
        format!("M{}z", corners.join(" ")),
    )
}
