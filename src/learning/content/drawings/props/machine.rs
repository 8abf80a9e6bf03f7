//! Draws a machine as a box with a lamp that shows whether it runs.

use netsplit_sim::frame::Status;

use crate::drawings::texts;
use crate::theatre::recording::Snapshot;
use crate::theatre::shape::{At, Shape, circle, group, path, rect, text};

pub(crate) fn runs(snapshot: &Snapshot, machine: usize) -> bool {
    snapshot.shops.get(machine).is_some_and(|shop| shop.status == Status::Up)
}

/// A box, 118 wide and 34 high. A small one is wider, because its letters don't shrink with it.
pub(crate) fn draw(snapshot: &Snapshot, machine: usize, place: At) -> Shape {
    let class = if runs(snapshot, machine) { "unit" } else { "unit broken" };
    let width = 118.0 / place.scale.min(1.0);
    let shapes = vec![
        rect("box", (0.0, 0.0), (width, 34.0), 5.0),
        circle("lamp", (14.0 - width / 2.0, 0.0), 6.5),
        text("row-name", (11.0, 6.0), texts::machine(machine + 1)),
        path("crack", "M30 -17L22 -5L34 3L24 17"),
    ];
    group(class, place, shapes)
}
