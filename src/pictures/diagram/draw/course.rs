//! The course of an arrow. It is straight, unless it would hide a shorter arrow.

use netsplit_geometry::distance_to_segment;

use super::geometry::{Axes, Point};

/// An arrow coincides with another if both of its ends are this close to the other's line.
const CLOSE: f64 = 10.0;
/// How far the middle of a bent arrow is from the straight line.
const BEND: f64 = 20.0;
const SEGMENTS: u32 = 10;

#[derive(Clone, Copy)]
pub(super) struct Course {
    pub(super) from: Point,
    pub(super) to: Point,
    /// The displacement of its middle. It is across the lanes, so that each point keeps its time.
    bend: Point,
}

impl Course {
    pub(super) fn straight((from, to): (Point, Point)) -> Self {
        Self { from, to, bend: Point::default() }
    }

    /// Bends away from the first of `others` that coincides with it. Otherwise the receiver of that one would seem to forward it.
    pub(super) fn around(self, others: impl IntoIterator<Item = (Point, Point)>, axes: &Axes) -> Self {
        let (line, length) = ((self.from, self.to), self.from.distance(self.to));
        let is_hidden = |other: &(Point, Point)| {
            other.0.distance(other.1) < length - CLOSE
                && [other.0, other.1].iter().all(|end| distance_to_segment(*end, line) < CLOSE)
        };
        let Some(other) = others.into_iter().find(is_hidden) else { return self };
        let offset = |point: Point| axes.extents((point.x - self.from.x, point.y - self.from.y));
        let ((along, across), middle) = (offset(self.to), offset(other.0.lerp(other.1, 0.5)));
        let side = across * middle.0 / along.max(1e-9) - middle.1;
        // With a larger bend, the arrow would turn back towards its sender's lane.
        let size = (BEND * length / along.max(1e-9)).min(across.abs() / 4.0);
        Self { bend: axes.point(0.0, size.copysign(if side.abs() < 0.1 { across } else { side })), ..self }
    }

    /// The point after a fraction of its time.
    pub(super) fn at(self, fraction: f64) -> Point {
        let bend = 4.0 * fraction * (1.0 - fraction);
        self.from.lerp(self.to, fraction) + (self.bend.x * bend, self.bend.y * bend)
    }

    /// The corners of the part between two fractions of its time.
    pub(super) fn points(self, first: f64, last: f64) -> Vec<Point> {
        let segments = if self.bend == Point::default() { 1 } else { SEGMENTS };
        (0..=segments)
            .map(|step| self.at(first + (last - first) * f64::from(step) / f64::from(segments)))
            .collect()
    }
}
