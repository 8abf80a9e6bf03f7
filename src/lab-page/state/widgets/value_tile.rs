//! A value of the watched key. Each look has a shape or a pattern of its own, so that it doesn't depend on colour.

use netsplit_geometry::{CHAIR, text_width};
use netsplit_lab::state::geometry::{Point, Rect};
use netsplit_lab::state::run::values::{Chair, Look, ValueTile};

use crate::state::widgets::prelude::*;
use crate::state::widgets::shapes::{fitted, line, path, px, rect, symbol, translate};

/// The distance between the lines of the hatching.
const HATCH: f64 = 9.0;
const TOMBSTONE: &str = "M-9 10v-3h2v-10a7 7 0 0 1 14 0v10h2v3zM-4-3v2h8v-2zM-4 1v2h8v-2z";

pub(crate) fn tile(ValueTile { text, look, is_tombstone, chair }: &ValueTile, area: Rect) -> Html {
    let own = area.centred_on(Point::default());
    let (corner, inner) = (own.height / 7.0, own.grown(-2.0));
    let size = (0.72 * own.height).min((own.width - 6.0).min(0.82 * own.width) / text_width(text, 1.0));
    html! {
        <g translate="no" class={classes!("value-tile", look.id(), chair.map(|_| "with-chair"))} data-look={look.id()} transform={translate(area.centre())}>
            { rect("face", own, corner) }
            if *look == Look::Old { { path("hatch", hatching(inner)) } }
            if *look == Look::Conflicting { { rect("inner", own.grown(-3.0), corner / 2.0) } }
            if *is_tombstone {
                <title>{ text.clone() }</title>{ symbol("digits", TOMBSTONE, Point::default(), own.width.min(own.height) / 28.0) }
            } else if let Some(state) = chair {
                <title>{ text.clone() }</title>{ self::chair(*state, Point::default(), own.width.min(own.height) / if matches!(look, Look::Plain | Look::Newest) { 20.0 } else { 26.0 }) }
            } else { { fitted("digits", 0.34 * size, text, size, f64::MAX) } }
            if *look == Look::Overwritten { { line("strike", Point::new(inner.x, inner.y), Point::new(inner.right(), inner.bottom())) } }
        </g>
    }
}

pub(crate) fn chair(chair: Chair, at: Point, scale: f64) -> Html {
    let (class, initial) = match chair {
        Chair::Free => ("chair free".to_owned(), None),
        Chair::Sold(hue, initial) => (format!("chair buyer-{hue}"), initial),
    };
    html! {
        <g {class} transform={translate(at)}>
            { symbol("", CHAIR, Point::default(), scale) }
            // On a smaller chair, it couldn't be read.
            { for initial.filter(|_| scale >= 1.3).map(|initial| fitted("", 4.0 * scale, &initial.to_string(), 11.0 * scale, f64::MAX)) }
        </g>
    }
}

/// Tiles that share an area equally.
pub(crate) fn side_by_side(tiles: &[ValueTile], area: Rect) -> Html {
    let gap = area.height / 10.0;
    let step = (area.width + gap) / tiles.len().max(1) as f64;
    let one = |(index, one)| tile(one, Rect { x: area.x + index as f64 * step, width: step - gap, ..area });
    tiles.iter().enumerate().map(one).collect()
}

/// The width that tiles of this height need.
pub(crate) fn width(tiles: &[ValueTile], height: f64) -> f64 {
    let widest = tiles
        .iter()
        .filter(|tile| !tile.is_tombstone && tile.chair.is_none())
        .map(|tile| text_width(&tile.text, height / 2.0) + 6.0)
        .fold(height, f64::max);
    tiles.len() as f64 * widest
}

/// Lines instead of a pattern, which a saved picture would have to define.
fn hatching(area: Rect) -> String {
    let line = |number: u32| {
        let along = f64::from(number) * HATCH;
        let (right, down) = (along.min(area.width), along.min(area.height));
        format!(
            "M{} {}L{} {}",
            px(area.x + right),
            px(area.y + along - right),
            px(area.x + along - down),
            px(area.y + down)
        )
    };
    (1..=((area.width + area.height) / HATCH) as u32).map(line).collect()
}
