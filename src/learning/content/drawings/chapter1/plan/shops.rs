//! Draws the shops with their rows, the rows that the reader can place, and the cables between the copies of a row.

use netsplit_sim::frame::Status;

use super::places::{Places, in_window};
use super::{ROW, ROWS, keepers, meter};
use crate::dialogue::Press;
use crate::drawings::props::seat::seat;
use crate::drawings::props::shop::{damage_with_sign, house};
use crate::drawings::texts;
use crate::scene::RowChange;
use crate::theatre::context::DrawContext;
use crate::theatre::shape::{At, Shape, Touch, at, group, path, rect, text};

/// In a shop's own lengths.
const ROW_SIZE: (f64, f64) = (106.0, 19.0);

pub(super) fn cables(stage: &DrawContext<'_>, places: Places) -> Vec<Shape> {
    let share_a_row = |a: usize, b: usize| {
        (0..ROWS).any(|row| keepers(stage, row).filter(|shop| [a, b].contains(shop)).count() == 2)
    };
    let pairs = (0..places.shops).flat_map(|b| (0..b).map(move |a| (a, b)));
    pairs.filter(|(a, b)| share_a_row(*a, *b)).map(|(a, b)| path("cable", places.cable(a, b).d())).collect()
}

pub(super) fn draw(stage: &DrawContext<'_>, places: Places) -> Vec<Shape> {
    let shops = (0..places.shops).map(|shop| window(stage, places, shop));
    let targets = stage.player.rows_to_place().filter(|(_, change)| change.to.index() < places.shops);
    shops.chain(targets.map(|(index, change)| target(stage, places, index, change))).collect()
}

fn rows(stage: &DrawContext<'_>, shop: usize) -> Vec<usize> {
    (0..ROWS).filter(|row| keepers(stage, *row).any(|keeper| keeper == shop)).collect()
}

fn window(stage: &DrawContext<'_>, places: Places, index: usize) -> Shape {
    let (shop, disputed) = (&stage.snapshot.shops[index], stage.snapshot.disputed_seats());
    let mut shapes = house(stage, stage.player.shop_name(index));
    for row in rows(stage, index) {
        let mut parts = vec![rect("band", (0.0, in_window(row * ROW).y - 0.5), ROW_SIZE, 4.0)];
        for (number, holder) in shop.seats.iter().enumerate().skip(row * ROW).take(ROW) {
            let mark = match (stage.player.beat().meter, holder) {
                _ if !disputed.contains(&number) => "unmarked",
                (meter::DISAGREEMENTS, None) => "disputed stale",
                (meter::DISAGREEMENTS, Some(_)) => "disputed",
                (meter::SALE, None) => "awaited",
                _ => "unmarked",
            };
            let place = in_window(number);
            parts.push(rect(mark, (place.x, place.y - 0.5), (23.0, 19.5), 4.0));
            parts.push(seat(stage, At { scale: 0.93, ..place }, *holder));
        }
        shapes.push(group(format!("seat-row row-{row}"), At::default(), parts));
    }
    if shop.status == Status::Down {
        shapes.extend(damage_with_sign(at(0.0, 39.0, if places.is_wide { 0.48 } else { 0.62 })));
    }
    group(if shop.status == Status::Down { "shop down" } else { "shop" }, places.shop(index), shapes)
}

pub(super) fn labels(stage: &DrawContext<'_>, places: Places) -> Vec<Shape> {
    (0..places.shops).flat_map(|shop| labels_of(stage, places, shop)).collect()
}

/// The rows' names, and a note if the shop shows a sold seat as free.
fn labels_of(stage: &DrawContext<'_>, places: Places, shop: usize) -> Vec<Shape> {
    let place = places.shop(shop);
    let (side, anchor) =
        if places.is_wide && shop + 1 < places.shops { (-1.0, "end") } else { (1.0, "start") };
    let name = |row: usize| {
        let (x, y) = place.point(side * 61.0, in_window(row * ROW).y);
        text(format!("row-title row-{row} {anchor}"), (x, y + 5.0), texts::row(row + 1))
    };
    let mut shapes: Vec<Shape> = rows(stage, shop).into_iter().map(name).collect();
    let own = &stage.snapshot.shops[shop];
    let is_stale =
        stage.snapshot.disputed_seats().into_iter().any(|seat| own.keeps[seat] && own.seats[seat].is_none());
    if is_stale && side < 0.0 && stage.player.beat().meter == meter::DISAGREEMENTS {
        let (x, y) = place.point(62.0, 6.0);
        let name = stage.display_name(stage.player.shop_name(shop));
        shapes.extend([
            text("dispute-note start", (x, y), texts::SOLD_BUT),
            text("dispute-note start", (x, y + 22.0), texts::free_in(name)),
        ]);
    }
    shapes
}

/// A dashed row. A click anywhere on its shop places it, because the row alone is too low for a finger.
fn target(stage: &DrawContext<'_>, places: Places, index: usize, change: &RowChange) -> Shape {
    let label =
        if change.from.is_some() { texts::move_row(change.row + 1) } else { texts::copy_row(change.row + 1) };
    let label = if places.is_wide { texts::here(label) } else { label };
    let name = texts::into_shop(&label, stage.display_name(stage.player.shop_name(change.to.index())));
    let y = in_window(change.row * ROW).y - 0.5;
    let is_alone = stage.player.rows_to_place().filter(|(_, other)| other.to == change.to).count() == 1;
    let reach = if is_alone {
        rect("hit", (0.0, 1.5), (112.0, 99.0), 6.0)
    } else {
        rect("hit", (0.0, y), ROW_SIZE, 0.0)
    };
    Shape::Group {
        class: format!("row-target row-{}", change.row).into(),
        at: places.shop(change.to.index()),
        shapes: vec![
            reach,
            rect("band", (0.0, y), ROW_SIZE, 4.0),
            text("", (0.0, y + if places.is_wide { 3.3 } else { 4.4 }), label),
        ],
        touch: Some(Touch { press: Press::Try(index), name: Some(name) }),
    }
}
