//! Points, rectangles, the widths of texts and people's faces, for every picture. The y axis points down.

pub mod faces;
mod rect;
mod text;

use kurbo::{Line, ParamCurveNearest};
pub use kurbo::{Point, Size};
pub use rect::Rect;
pub use text::{shortened, text_width};

pub fn distance_to_segment(point: Point, (from, to): (Point, Point)) -> f64 {
    if from == to { point.distance(from) } else { Line::new(from, to).nearest(point, 0.0).distance_sq.sqrt() }
}

/// A CSS or SVG length that is relative to its container, such as `12.50%`. It isn't meant for people to read.
pub fn css_percent(percent: f64) -> String {
    format!("{percent:.2}%")
}

/// The outline of a theatre’s seat, 20 by 17 units around its centre.
pub const CHAIR: &str = "M-7.5 2V-5Q-7.5 -9 -3.5 -9H3.5Q7.5 -9 7.5 -5V2M-10 0Q-10 -2 -8 -2T-6 0V2H6V0Q6 -2 8 -2T10 0V5Q10 8 7 8H-7Q-10 8 -10 5Z";
