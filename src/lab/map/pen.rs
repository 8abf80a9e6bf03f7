//! Draws the messages on the map, on a canvas or into a file, with the same calls.

use std::fmt::Write;

use crate::state::geometry::Point;

/// An index into [`COLOURS`].
pub type Colour = usize;

/// The CSS variables and their colours in the light theme.
pub const COLOURS: [(&str, &str); 3] = [("--paper", "#fcfbf8"), ("--ink", "#1d1c1a"), ("--bad", "#b03c00")];
pub const PAPER: Colour = 0;
pub const INK: Colour = 1;
pub const BAD: Colour = 2;

/// Collects a path, then paints it.
pub trait Pen {
    fn line(&mut self, points: &[Point]);
    fn circle(&mut self, middle: Point, radius: f64);
    /// Fills the path and draws its outline with this width, both with this opacity, and starts another.
    fn paint(&mut self, fill: Option<Colour>, line: Option<(Colour, f64)>, opacity: f64);
}

/// Returns the output of `draw` as an SVG fragment.
pub fn drawn(draw: impl FnOnce(&mut dyn Pen)) -> String {
    let mut file = File::default();
    draw(&mut file);
    file.text
}

/// Draws into a string, which can't fail.
#[derive(Default)]
struct File {
    text: String,
    path: String,
}

impl Pen for File {
    fn line(&mut self, points: &[Point]) {
        for (number, Point { x, y }) in points.iter().enumerate() {
            let _ = write!(self.path, "{}{x:.1} {y:.1}", if number == 0 { 'M' } else { 'L' });
        }
    }

    fn circle(&mut self, Point { x, y }: Point, radius: f64) {
        let (left, wide) = (x - radius, radius * 2.0);
        let _ = write!(
            self.path,
            "M{left:.1} {y:.1}a{radius} {radius} 0 1 0 {wide} 0a{radius} {radius} 0 1 0 -{wide} 0z"
        );
    }

    fn paint(&mut self, fill: Option<Colour>, line: Option<(Colour, f64)>, opacity: f64) {
        let path = std::mem::take(&mut self.path);
        let fill = fill.map_or("none", |colour| COLOURS[colour].1);
        let _ = write!(self.text, "<path d=\"{path}\" fill=\"{fill}\" opacity=\"{opacity}\"");
        if let Some((colour, width)) = line {
            let _ = write!(self.text, " stroke=\"{}\" stroke-width=\"{width}\"", COLOURS[colour].1);
        }
        self.text.push_str("/>");
    }
}
