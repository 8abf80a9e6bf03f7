//! Draws a seat plan whose rows are split among the shops, or copied between them. Each row is a shard.

mod customers;
mod meter;
mod places;
mod sales;
mod shops;

use crate::theatre::context::DrawContext;
use crate::theatre::drawing::{Drawing, Facts, Room};
use crate::theatre::shape::{At, Shape, group, rect};
use places::Places;

pub(crate) static DRAWING: Drawing = Drawing {
    name: "plan",
    draw: Some(draw),
    room: Room::Whole,
    facts: &[Facts::Answers],
    meters: &[meter::WAIT, meter::ON_SALE, meter::COPIED, meter::SALE, meter::DISAGREEMENTS],
    styles: &["plan"],
    ..Drawing::NONE
};

/// A shop's window has room for this many rows, each with this many seats.
const ROWS: usize = 3;
const ROW: usize = 4;

fn draw(stage: &DrawContext<'_>) -> Vec<Shape> {
    let [left, top, right, bottom] = stage.layout.ground;
    let places = Places { is_wide: stage.layout.wide, shops: stage.snapshot.shops.len() };
    let layers = [shops::cables, shops::draw, customers::draw, sales::draw, shops::labels, meter::draw];
    let ground =
        rect("ground", (left.midpoint(right), top.midpoint(bottom)), (right - left, bottom - top), 8.0);
    [ground].into_iter().chain(layers.map(|draw| group("", At::default(), draw(stage, places)))).collect()
}

/// The shops that have a row.
fn keepers<'a>(stage: &DrawContext<'a>, row: usize) -> impl Iterator<Item = usize> + use<'a> {
    let shops = stage.snapshot.shops.iter().enumerate();
    shops.filter(move |(_, shop)| shop.keeps.get(row * ROW) == Some(&true)).map(|(index, _)| index)
}
