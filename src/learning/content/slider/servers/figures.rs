//! The figures that both layouts are made of.

use netsplit_geometry::Rect;

use super::Point;
use crate::drawings::props::card;
use crate::theatre::shape::{At, PROPER_NAME, Shape, grid, group, path, rect, text};

pub(super) const NAMED_HEAD: f64 = 17.0;
/// More cells than this would be too small to tell apart.
const MOST_CELLS: usize = 128;

pub(super) fn block(class: &'static str, area: Rect) -> Shape {
    rect(class, area.centre().into(), (area.width, area.height), 2.0)
}

/// A server's card with a head of this height. Returns the room inside it too.
pub(super) fn server(class: &'static str, area: Rect, head: f64) -> (Shape, Rect) {
    let inside = Rect { y: area.y + head, height: area.height - head, ..area };
    (group(class, At::default(), card::outline(area, head)), inside.grown(-(head * 0.3).min(4.0)))
}

/// The name in a server's head, which is [`NAMED_HEAD`] high.
pub(super) fn heading(area: Rect, name: String) -> Shape {
    text(format!("sv-heading {PROPER_NAME}"), (area.centre().x, area.y + 13.0), name)
}

/// A cylinder. Returns the room on its side too.
pub(super) fn disk(class: &'static str, area: Rect) -> (Shape, Rect) {
    let [left, top, right, bottom] = area.edges();
    let (width, lid) = (area.width, area.height * 0.11);
    let arc = |across: f64| format!("a{:.1} {lid:.1} 0 0 0 {across:.1} 0", width / 2.0);
    let (side, front, back) = (area.height - 2.0 * lid, arc(width), arc(-width));
    let outline = format!("M{left:.1} {:.1}v{side:.1}{front}v{:.1}{back}{front}", top + lid, -side);
    (path(class, outline), Rect::from_edges([left + 4.0, top + 2.0 * lid + 2.0, right - 4.0, bottom - lid]))
}

/// The middle and the width of each of `count` cells, which are at most `largest` wide.
fn cells(count: usize, area: Rect, largest: f64) -> impl Iterator<Item = (Point, f64)> {
    let places = grid(count.max(1), (1.0, 1.0), area.edges()).into_iter().take(count);
    places.map(move |place| {
        let (shrink, (x, y)) = ((largest / place.scale).min(1.0), area.centre().into());
        ((x + (place.x - x) * shrink, y + (place.y - y) * shrink), place.scale * shrink)
    })
}

/// Squares, of which the first `filled` have the class.
pub(super) fn squares(class: &'static str, filled: usize, count: usize, area: Rect) -> Vec<Shape> {
    tally(class, filled, count, area, (22.0, 0.15))
}

/// Dots for requests, of which the first `filled` are there.
pub(super) fn dots(filled: usize, count: usize, area: Rect) -> Vec<Shape> {
    tally("sv-useful", filled, count, area, (11.0, 0.4))
}

fn tally(
    class: &'static str,
    filled: usize,
    count: usize,
    area: Rect,
    (largest, round): Point,
) -> Vec<Shape> {
    let per_cell = count.div_ceil(MOST_CELLS).max(1);
    let cell = |(index, (middle, width)): (usize, (Point, f64))| {
        rect(
            if index * per_cell < filled { class } else { "sv-free" },
            middle,
            (width * 0.8, width * 0.8),
            width * round,
        )
    };
    cells(count.div_ceil(per_cell), area, largest).enumerate().map(cell).collect()
}

pub(super) fn cross((x, y): Point, arm: f64) -> Shape {
    let span = 2.0 * arm;
    path(
        "sv-failure",
        format!("M{:.1} {:.1}l{span:.1} {span:.1}m0 -{span:.1}l-{span:.1} {span:.1}", x - arm, y - arm),
    )
}
