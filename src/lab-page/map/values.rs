//! The watched key on the map: its values at the nodes, its messages, and the quorums of its requests.

use netsplit_lab::map::layout::detail::{Detail, text_width};
use netsplit_lab::map::picture::values::{NodeValues, SetOutline, ValueArrow};
use netsplit_lab::map::picture::{Housing, NodeMark};
use netsplit_lab::state::geometry::{Point, Rect};
use netsplit_lab::state::run::values::ValueTile;
use netsplit_sim::frame::Status;

use super::texts;
use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{
    CROSS, circle, coordinates, fitted, message, path, symbol, text, translate,
};
use crate::state::widgets::value_tile::{side_by_side, tile, width};

pub(super) fn at_node(mark: &NodeMark, shown: &NodeValues, detail: Detail) -> Html {
    let (is_single, radius) = (shown.tiles.len() == 1, detail.radius());
    let has_chairs = shown.tiles.iter().any(|tile| tile.chair.is_some());
    // The label below a chair names its seat.
    let key = mark.key.as_ref().filter(|_| {
        is_single
            && shown.cells.is_empty()
            && detail == Detail::Cards
            && mark.cell.side > 2.0 * radius
            && !(has_chairs && shown.label.is_some())
    });
    let area = match (&mark.tile, key) {
        (Some(tile), _) => {
            let area = tile.value.unwrap_or_default();
            Rect { x: area.x - tile.shape.width / 2.0, y: area.y - tile.shape.height / 2.0, ..area }
        }
        (None, _) if detail == Detail::Dots => Rect::new(-10.5, -6.0, 21.0, 18.0),
        (None, Some(_)) => Rect::new(-12.0, -radius, 56.0, 2.0 * radius),
        (None, None) if is_single => Rect::around(Point::default(), 1.15 * radius, radius),
        (None, None) => {
            // The card of its site is wider than a small disc's cell.
            let spare = if mark.housing == Housing::Site && detail == Detail::Discs { 9.0 } else { 0.0 };
            Rect::around(Point::default(), (1.9 * radius).min(mark.cell.side - 2.0 + spare), 0.9 * radius)
        }
    };
    let badge = |(is_member, (class, letter, side)): (bool, (&'static str, &str, f64))| {
        // It stays within the node's own room, where it can't cover a neighbour's badge.
        let (at, scale) = match detail {
            _ if mark.tile.is_some() => (
                Point::new(area.centre().x + side * (area.half_width() - 2.0), area.y + 1.0),
                (area.height / 36.0).min(0.6),
            ),
            Detail::Cards => (Point::new(side * (mark.cell.side - 10.0), -0.8 * radius), 1.0),
            Detail::Discs => (Point::new(side * 10.0, -radius - 5.0), 0.85),
            Detail::Dots => (Point::new(side * 5.5, -8.5), 0.5),
        };
        is_member.then(|| html! { <g {class} transform={format!("{} scale({scale:.2})", translate(at))}>{ circle("", Point::default(), 10.0) }{ text("", 0.0, 4.5, letter) }</g> })
    };
    let has_cells = !shown.cells.is_empty() && detail != Detail::Dots;
    let badges =
        [("set-badge write-set", texts::WRITE_SET, -1.0), ("set-badge read-set", texts::READ_SET, 1.0)];
    html! {
        <g class="held" aria-hidden="true" data-held={mark.endpoint.name.clone()}>
            if has_cells { { cells(mark, shown, detail) } }
            if let Some(key) = key {
                <g transform="translate(-32 0)">{ fitted("key", 6.0, &if key.contains(' ') { key.clone() } else { texts::key_is(key) }, 20.0, 36.0) }</g>
            }
            if has_chairs || !has_cells { { side_by_side(&shown.tiles, area) } }
            if mark.status == Status::Down { { symbol("down-cross", CROSS, area.centre(), area.height / 20.0) } }
            { for shown.sets.into_iter().zip(badges).filter_map(badge) }
        </g>
    }
}

fn cells(mark: &NodeMark, NodeValues { cells, joint, is_log, .. }: &NodeValues, detail: Detail) -> Html {
    let (radius, count, has_words) = (detail.radius(), cells.len() as f64, detail == Detail::Cards);
    let margin = if *is_log && has_words && mark.cell.side > 16.0 * count + 12.0 { 20.0 } else { 0.0 };
    let step = ((2.0 * mark.cell.side - 6.0 - margin) / count).min(2.0 * radius);
    let has_captions = has_words && cells.iter().any(|(_, caption)| !caption.is_empty());
    let (left, height) =
        ((margin - step * count) / 2.0, 2.0 * radius - if has_captions { 13.0 } else { 2.0 });
    let (width, baseline) = (step - if joint.is_empty() { 3.0 } else { 13.0 }, height / 2.0 - radius + 5.0);
    // The parts of a sum are named after their nodes, which may be cities.
    let is_tight = !joint.is_empty() && cells.iter().any(|(_, name)| text_width(name, 11.0) > step - 2.0);
    let cell = |(index, (value, caption)): (usize, &(ValueTile, String))| {
        let is_short = is_tight && caption.chars().count() > 4;
        let caption =
            &if is_short { caption.chars().take(3).chain(['.']).collect() } else { caption.clone() };
        html! {
            <g transform={translate(Point::new(left + step * (index as f64 + 0.5), 0.0))}>
                { tile(value, Rect::new(-width / 2.0, -radius, width, height)) }
                if index > 0 { { text("key", -step / 2.0, baseline, joint) } }
                if has_captions { { fitted("key", radius, caption, 12.0, step + 1.0) } }
            </g>
        }
    };
    html! {
        <g class="cells" data-cells={mark.endpoint.name.clone()}>
            if margin > 0.0 { { text("key", left - 10.0, baseline, texts::LOG) } }
            { for cells.iter().enumerate().map(cell) }
        </g>
    }
}

pub(super) fn arrow(ValueArrow { kind, curve, is_lost, note, is_repair, .. }: &ValueArrow) -> Html {
    html! {
        <g class={classes!("value-arrow", kind.id())} data-arrow={kind.id()} data-repair={is_repair.then_some("")}>
            { message(*curve, *is_lost, 12.0) }
            if let Some((at, note)) = note { { text(if *is_repair { "arrival repair" } else { "arrival" }, at.x, at.y + 5.0, note) } }
        </g>
    }
}

/// It is drawn after all arrows, so that none strikes through it.
pub(super) fn on_arrow(arrow: &ValueArrow) -> Option<Html> {
    let (at, value) = arrow.tile.as_ref()?;
    Some(tile(value, Rect::around(*at, width(std::slice::from_ref(value), 28.0) / 2.0, 14.0)))
}

pub(super) fn outline(set: &SetOutline) -> Html {
    let corners: Vec<String> = set.corners.iter().copied().map(coordinates).collect();
    path(
        if set.is_write { "set-outline write-set" } else { "set-outline read-set" },
        format!("M{}z", corners.join(" ")),
    )
}
