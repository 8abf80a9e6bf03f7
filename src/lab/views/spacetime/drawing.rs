//! Draws the space-time diagram on a canvas or into a file. Marks that look alike are one path, so that thousands of
//! them cost a handful of strokes.

use std::fmt::Write;

use super::picture::{Arrow, Picture, Role, Shape, Tip};
use netsplit_scenario::describe::fault_spans::FaultCategory;

use crate::geometry::{Point, Size};
use crate::markup::escaped;

/// An index into [`COLOURS`].
pub type Colour = usize;

/// The CSS variables and their colours in the light theme. The kinds of messages come first.
pub const COLOURS: [(&str, &str); 21] = [
    ("--kind-0", "#4a4742"),
    ("--kind-1", "#1d1c1a"),
    ("--kind-2", "#14506b"),
    ("--kind-3", "#6b4a00"),
    ("--kind-4", "#5b2c78"),
    ("--kind-5", "#7d1f2e"),
    ("--kind-6", "#22542b"),
    ("--paper", "#fcfbf8"),
    ("--ink", "#1d1c1a"),
    ("--ink-3", "#6d695f"),
    ("--rule", "#ddd7ca"),
    ("--accent", "#0b5a8c"),
    ("--future", "#9a4a00"),
    ("--bad", "#b03c00"),
    ("--version-0", "#0072b2"),
    ("--version-1", "#e69f00"),
    ("--version-2", "#009e73"),
    ("--version-3", "#cc79a7"),
    ("--version-4", "#56b4e9"),
    ("--version-5", "#d55e00"),
    ("--version-6", "#f0e442"),
];
const KINDS: Colour = 7;
pub const PAPER: Colour = 7;
pub const INK: Colour = 8;
const FAINT: Colour = 9;
const RULE: Colour = 10;
const ACCENT: Colour = 11;
const FUTURE: Colour = 12;
pub const BAD: Colour = 13;
/// The first version of a value; the others follow.
pub const VERSIONS: Colour = 14;

/// With more arrows than this, they have no heads.
const HEADS: usize = 500;
/// With more events than this, all are drawn small so that they don't overlap.
const LARGE: usize = 600;

/// Collects a path, then paints it.
pub trait Pen {
    fn line(&mut self, points: &[Point]);
    fn rect(&mut self, left: f64, top: f64, width: f64, height: f64);
    fn circle(&mut self, middle: Point, radius: f64);
    /// Fills the path and draws its outline with this width, both with this opacity, and starts another.
    fn paint(&mut self, fill: Option<Colour>, line: Option<(Colour, f64)>, opacity: f64);
    fn dash(&mut self, on: bool);
    /// Writes text that starts at a point, or is centred on it.
    fn write(&mut self, text: &str, at: Point, is_centred: bool, colour: Colour);
}

pub fn draw(picture: &Picture, pen: &mut dyn Pen) {
    let vertical = |x: f64, to: f64| [Point::new(x, 0.0), Point::new(x, to)];
    let below = picture.axis + 15.0;
    picture.ticks.iter().for_each(|(x, _)| pen.line(&vertical(*x, picture.axis + 3.0)));
    pen.paint(None, Some((RULE, 1.0)), 1.0);
    pen.write("ms", Point::new(2.0, below), false, FAINT);
    // Numbers at the edges would be cut off.
    for (x, text) in picture.ticks.iter().filter(|(x, _)| x + 14.0 < picture.size.width) {
        pen.write(text, Point::new(*x, below), true, FAINT);
    }
    let (left, right) = picture.plot;
    for line in &picture.lines {
        let colour = if line.selected { ACCENT } else { INK };
        pen.write(&line.name, Point::new(2.0, line.y + 4.0), false, colour);
        pen.line(&[Point::new(left, line.y), Point::new(picture.playhead.unwrap_or(right), line.y)]);
        pen.dash(line.is_client);
        pen.paint(None, Some(if line.selected { (ACCENT, 2.0) } else { (FAINT, 1.0) }), 1.0);
    }
    pen.dash(false);
    for band in &picture.bands {
        let looks: &[(Colour, f64)] = match band.trouble {
            FaultCategory::Cut => &[(BAD, 0.12)],
            // The line is interrupted while a node is down.
            FaultCategory::Down => &[(PAPER, 1.0), (BAD, 0.28)],
            FaultCategory::Paused | FaultCategory::Other => &[(FAINT, 0.3)],
        };
        for (colour, opacity) in looks {
            pen.rect(band.from, band.y - band.height / 2.0, band.to - band.from, band.height);
            pen.paint(Some(*colour), None, *opacity);
        }
    }
    arrows(picture, pen);
    dots(picture, pen);
    if let Some(x) = picture.playhead {
        pen.line(&vertical(x, picture.axis));
        pen.paint(None, Some((ACCENT, 1.5)), 1.0);
    }
}

/// Colour, width and opacity. `None`: the colour of the message's kind.
fn look(role: Role) -> (Option<Colour>, f64, f64) {
    match role {
        Role::Plain => (None, 1.2, 1.0),
        Role::Concurrent => (None, 1.0, 0.3),
        Role::Past | Role::Between => (Some(ACCENT), 2.0, 1.0),
        Role::Future => (Some(FUTURE), 2.0, 1.0),
        Role::Selected => (Some(INK), 3.0, 1.0),
    }
}

/// Groups marks by their look, from back to front.
fn by_look<T>(marks: &[T], look: impl Fn(&T) -> usize) -> impl Iterator<Item = Vec<&T>> {
    let mut looks: Vec<Vec<&T>> = Vec::new();
    for mark in marks {
        let look = look(mark);
        if looks.len() <= look {
            looks.resize_with(look + 1, Vec::new);
        }
        looks[look].push(mark);
    }
    looks.into_iter().filter(|marks| !marks.is_empty())
}

fn arrows(picture: &Picture, pen: &mut dyn Pen) {
    let has_heads = picture.arrows.len() <= HEADS;
    let kind = |arrow: &Arrow| usize::from(arrow.outline).min(KINDS - 1);
    for arrows in by_look(&picture.arrows, |arrow| arrow.role as usize * KINDS + kind(arrow)) {
        let (colour, width, opacity) = look(arrows[0].role);
        for Arrow { from, to, tip, .. } in &arrows {
            pen.line(&[*from, *to]);
            let length = from.distance(*to);
            if *tip == Tip::Arrived && has_heads && length > 10.0 {
                let (x, y) = ((to.x - from.x) / length * 6.0, (to.y - from.y) / length * 6.0);
                let left = Point::new(to.x - x - y * 0.45, to.y - y + x * 0.45);
                pen.line(&[left, *to, Point::new(to.x - x + y * 0.45, to.y - y - x * 0.45)]);
            }
        }
        pen.paint(None, Some((colour.unwrap_or(kind(arrows[0])), width)), opacity);
        let mut lost = arrows.iter().filter(|arrow| arrow.tip == Tip::Lost).peekable();
        if lost.peek().is_some() {
            for Arrow { to: Point { x, y }, .. } in lost {
                pen.line(&[Point::new(x - 3.5, y - 3.5), Point::new(x + 3.5, y + 3.5)]);
                pen.line(&[Point::new(x + 3.5, y - 3.5), Point::new(x - 3.5, y + 3.5)]);
            }
            pen.paint(None, Some((BAD, 2.0)), opacity);
        }
    }
}

fn dots(picture: &Picture, pen: &mut dyn Pen) {
    let has_room = picture.dots.len() <= LARGE;
    let shape = |role: Role, shape: Shape| {
        if has_room || role == Role::Selected { shape } else { Shape::Speck }
    };
    for dots in by_look(&picture.dots, |dot| dot.role as usize * 6 + shape(dot.role, dot.shape) as usize) {
        let (colour, _, opacity) = look(dots[0].role);
        let colour = colour.unwrap_or(INK);
        let shape = shape(dots[0].role, dots[0].shape);
        for dot in &dots {
            let Point { x, y } = dot.at;
            let corner = |dx: f64, dy: f64| Point::new(x + dx, y + dy);
            match shape {
                // A square of three pixels looks round and costs less than an arc.
                Shape::Speck => pen.rect(x - 1.5, y - 1.5, 3.0, 3.0),
                Shape::Ring => pen.circle(dot.at, 3.2),
                Shape::Square => pen.rect(x - 3.2, y - 3.2, 6.4, 6.4),
                Shape::Call => pen.line(&[corner(-4.5, 4.0), corner(4.5, 4.0), corner(0.0, -4.5)]),
                Shape::Return => pen.line(&[corner(-4.5, -4.0), corner(4.5, -4.0), corner(0.0, 4.5)]),
                Shape::Diamond => {
                    pen.line(&[corner(0.0, -5.0), corner(5.0, 0.0), corner(0.0, 5.0), corner(-5.0, 0.0)]);
                }
            }
        }
        let is_ring = shape == Shape::Ring;
        pen.paint(Some(if is_ring { PAPER } else { colour }), is_ring.then_some((colour, 1.5)), opacity);
    }
    // The selected event has a ring too, because colour alone is not enough for every user.
    for dot in picture.dots.iter().filter(|dot| dot.role == Role::Selected) {
        pen.circle(dot.at, 8.0);
        pen.paint(None, Some((INK, 2.0)), 1.0);
    }
}

/// The diagram as a standalone SVG, in the light theme.
pub fn svg(picture: &Picture, words: &str) -> String {
    let Size { width, height } = picture.size;
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width:.0} {height:.0}\" width=\"{width:.0}\" \
         height=\"{height:.0}\" font-family=\"Georgia, serif\" font-size=\"12\" role=\"img\"><title>Space-time diagram</title>\
         <desc>{}</desc><rect width=\"100%\" height=\"100%\" fill=\"{}\"/>{}</svg>\n",
        escaped(words),
        COLOURS[PAPER].1,
        drawn(|pen| draw(picture, pen)),
    )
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
    dashes: &'static str,
}

impl Pen for File {
    fn line(&mut self, points: &[Point]) {
        for (number, Point { x, y }) in points.iter().enumerate() {
            let _ = write!(self.path, "{}{x:.1} {y:.1}", if number == 0 { 'M' } else { 'L' });
        }
    }

    fn rect(&mut self, left: f64, top: f64, width: f64, height: f64) {
        let _ = write!(self.path, "M{left:.1} {top:.1}h{width:.1}v{height:.1}h-{width:.1}z");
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
        if path.is_empty() {
            return;
        }
        let fill = fill.map_or("none", |colour| COLOURS[colour].1);
        let _ = write!(self.text, "<path d=\"{path}\" fill=\"{fill}\" opacity=\"{opacity}\"");
        if let Some((colour, width)) = line {
            let colour = COLOURS[colour].1;
            let _ = write!(self.text, " stroke=\"{colour}\" stroke-width=\"{width}\"{}", self.dashes);
        }
        self.text.push_str("/>");
    }

    fn dash(&mut self, on: bool) {
        self.dashes = if on { " stroke-dasharray=\"2 3\"" } else { "" };
    }

    fn write(&mut self, text: &str, Point { x, y }: Point, is_centred: bool, colour: Colour) {
        let (anchor, colour) = (if is_centred { "middle" } else { "start" }, COLOURS[colour].1);
        let _ = write!(
            self.text,
            "<text x=\"{x:.1}\" y=\"{y:.1}\" text-anchor=\"{anchor}\" fill=\"{colour}\">{}</text>",
            escaped(text)
        );
    }
}
