//! A rectangle that keeps its size when it moves. `kurbo::Rect` stores two corners instead, so its width is
//! rounded anew at each position, and a text that was measured to fill it may no longer fit.

use crate::{Point, Size};

/// Lengths below this are rounding errors.
const ROUNDING: f64 = 1e-9;

/// `x` and `y` are its upper left corner.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    pub fn new(x: f64, y: f64, width: f64, height: f64) -> Self {
        Self { x, y, width, height }
    }

    pub fn with_centre_and_size(centre: Point, (width, height): (f64, f64)) -> Self {
        Self::new(centre.x - width / 2.0, centre.y - height / 2.0, width, height)
    }

    pub fn around(centre: Point, half_width: f64, half_height: f64) -> Self {
        Self::with_centre_and_size(centre, (2.0 * half_width, 2.0 * half_height))
    }

    pub fn between(a: Point, b: Point) -> Self {
        Self::new(a.x.min(b.x), a.y.min(b.y), (a.x - b.x).abs(), (a.y - b.y).abs())
    }

    pub fn from_edges([left, top, right, bottom]: [f64; 4]) -> Self {
        Self::new(left, top, right - left, bottom - top)
    }

    /// Left, top, right and bottom.
    pub fn edges(self) -> [f64; 4] {
        [self.x, self.y, self.right(), self.bottom()]
    }

    pub fn right(self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(self) -> f64 {
        self.y + self.height
    }

    pub fn half_width(self) -> f64 {
        self.width / 2.0
    }

    pub fn half_height(self) -> f64 {
        self.height / 2.0
    }

    pub fn centre(self) -> Point {
        Point::new(self.x + self.width / 2.0, self.y + self.height / 2.0)
    }

    pub fn centred_on(self, centre: Point) -> Self {
        Self::with_centre_and_size(centre, (self.width, self.height))
    }

    /// Moves each edge outwards, or inwards if `margin` is negative.
    pub fn grown(self, margin: f64) -> Self {
        Self::new(self.x - margin, self.y - margin, self.width + 2.0 * margin, self.height + 2.0 * margin)
    }

    pub fn contains(self, x: f64, y: f64) -> bool {
        (self.x..=self.right()).contains(&x) && (self.y..=self.bottom()).contains(&y)
    }

    pub fn contains_rect(self, other: Self) -> bool {
        self.contains(other.x, other.y) && self.contains(other.right(), other.bottom())
    }

    /// Whether it lies within a picture of this size.
    pub fn inside(&self, size: Size) -> bool {
        Self::new(0.0, 0.0, size.width, size.height).grown(ROUNDING).contains_rect(*self)
    }

    /// Rectangles that only touch don't overlap.
    pub fn overlaps(self, other: Self) -> bool {
        self.x < other.right() && other.x < self.right() && self.y < other.bottom() && other.y < self.bottom()
    }

    /// The product of the horizontal and the vertical move that would each separate the two.
    pub fn overlap(&self, other: &Self) -> f64 {
        let wide = (self.right() - other.x).min(other.right() - self.x);
        let high = (self.bottom() - other.y).min(other.bottom() - self.y);
        if wide.min(high) > ROUNDING { wide * high } else { 0.0 }
    }

    /// How far a point is outside it.
    pub fn distance(self, point: Point) -> f64 {
        let (x, y) = (point.x.max(self.x).min(self.right()), point.y.max(self.y).min(self.bottom()));
        point.distance(Point::new(x, y))
    }

    /// The point where a line from the centre to an outside point crosses the edge.
    pub fn edge(&self, towards: Point) -> Point {
        let way = towards - self.centre();
        let fraction = (self.width / way.x.abs().max(1.0)).min(self.height / way.y.abs().max(1.0)) / 2.0;
        self.centre().lerp(towards, fraction.min(1.0))
    }

    /// Whether a segment crosses or touches it.
    pub fn meets(&self, from: Point, to: Point) -> bool {
        // Clips the segment to the slab of each axis (Liang and Barsky).
        let (mut enter, mut leave) = (0.0f64, 1.0f64);
        let axes =
            [(from.x, to.x - from.x, self.x, self.right()), (from.y, to.y - from.y, self.y, self.bottom())];
        for (start, delta, low, high) in axes {
            if delta.abs() >= ROUNDING {
                let (a, b) = ((low - start) / delta, (high - start) / delta);
                (enter, leave) = (enter.max(a.min(b)), leave.min(a.max(b)));
            } else if start < low || start > high {
                return false;
            }
        }
        enter <= leave
    }

    /// Unlike `meets`, it is false for a segment that runs along an edge or ends on one.
    pub fn is_crossed_by(self, (from, to): (Point, Point)) -> bool {
        self.overlaps(Self::between(from, to)) && self.meets(from, to)
    }
}
