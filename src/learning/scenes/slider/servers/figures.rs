//! The figures that both layouts are made of.

use netsplit_geometry::Rect;

use super::Point;
use crate::theatre::shape::{Shape, at, circle, grid, group, path, rect};

/// More cells than this would be too small to tell apart.
const MOST_CELLS: usize = 128;

pub(super) fn block(class: &'static str, area: Rect) -> Shape {
    rect(class, area.centre().into(), (area.width, area.height), 2.0)
}

/// A laptop, 34 units wide and 22 high.
pub(super) fn client((x, y): Point) -> Shape {
    group(
        "sv-client",
        at(x, y, 1.0),
        vec![rect("sv-case", (0.0, -2.0), (24.0, 17.0), 2.5), path("sv-line", "M-16 10h32")],
    )
}

/// A server's case with a front panel of this height. Returns the room inside it too.
pub(super) fn server(class: &'static str, area: Rect, panel: f64) -> (Shape, Rect) {
    let [left, top, right, bottom] = area.edges();
    let vent = |index| {
        format!(
            "M{:.1} {:.1}v{:.1}",
            left + panel * (0.5 + 0.3 * f64::from(index)),
            top + panel * 0.25,
            panel * 0.5
        )
    };
    let shapes = vec![
        block("sv-case", area),
        block("sv-panel", Rect::from_edges([left, top, right, top + panel])),
        path("sv-vents", (0..4).map(vent).collect::<String>()),
        circle("sv-lamp", (right - panel * 0.6, top + panel / 2.0), panel * 0.22),
    ];
    let inside = Rect::from_edges([left, top + panel, right, bottom]);
    (group(class, at(0.0, 0.0, 1.0), shapes), inside.grown(-panel * 0.3))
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
