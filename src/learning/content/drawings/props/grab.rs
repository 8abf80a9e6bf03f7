//! Draws a round handle with two arrows, which marks something that can be dragged.

use crate::theatre::shape::{At, Shape, circle, group, path};

pub(crate) fn draw(place: At) -> Shape {
    let arrows = path("grab-arrows", "M-11 0H11M-6 -6L-12 0L-6 6M6 -6L12 0L6 6");
    group("", place, vec![circle("grab", (0.0, 0.0), 19.0), arrows])
}
