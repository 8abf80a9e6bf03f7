//! Writes SVG elements, and places labels so that none overlaps another.

use netsplit_scenario::describe::markup::escaped;

use super::geometry::{Point, Rect};

/// Texts are a separate layer, so that no line is drawn over them.
pub(super) struct Paper {
    pub(super) size: (f64, f64),
    pub(super) font: f64,
    shapes: String,
    texts: String,
    /// The labels so far.
    pub(super) labels: Vec<(String, Rect)>,
    /// Marks that no label may cover.
    pub(super) reserved: Vec<Rect>,
    /// Areas and lines that a label avoids if it can.
    pub(super) areas: Vec<Rect>,
    pub(super) lines: Vec<(Point, Point)>,
}

impl Paper {
    pub(super) fn new(size: (f64, f64), font: f64) -> Self {
        let (shapes, texts) = (String::new(), String::new());
        Self {
            size,
            font,
            shapes,
            texts,
            labels: Vec::new(),
            reserved: Vec::new(),
            areas: Vec::new(),
            lines: Vec::new(),
        }
    }

    pub(super) fn elements(&self) -> String {
        [&*self.shapes, &self.texts].concat()
    }

    pub(super) fn rect(&mut self, class: &str, rect: Rect, radius: f64) {
        let [x, y, width, height, radius] =
            [rect.left, rect.top, rect.width, rect.height, radius].map(number);
        self.shapes += &format!(
            r#"<rect class="{class}" x="{x}" y="{y}" width="{width}" height="{height}" rx="{radius}"/>"#
        );
    }

    pub(super) fn circle(&mut self, class: &str, centre: Point, radius: f64) {
        self.rect(class, Rect::around(centre, (2.0 * radius, 2.0 * radius)), radius);
    }

    pub(super) fn path(&mut self, class: &str, points: &[Point]) {
        let points: Vec<_> =
            points.iter().map(|point| format!("{} {}", number(point.x), number(point.y))).collect();
        self.shapes += &format!(r#"<path class="{class}" d="M{}"/>"#, points.join("L"));
    }

    /// A fixed outline around a point.
    pub(super) fn icon(&mut self, class: &str, at: Point, outline: &str) {
        self.shapes += &format!(r#"<path class="{class}" d="M{} {}{outline}"/>"#, number(at.x), number(at.y));
    }

    pub(super) fn arrowhead(&mut self, class: &str, (from, to): (Point, Point)) {
        let back = to.towards(from, 10.0 / from.distance(to).max(1e-9));
        let (x, y) = ((to.y - back.y) * 0.42, (back.x - to.x) * 0.42);
        self.path(&format!("sd-head {class}"), &[to, back.moved(x, y), back.moved(-x, -y)]);
    }

    /// The size of a label.
    pub(super) fn measure(&self, text: &str) -> (f64, f64) {
        (text_width(text, self.font) + 4.0, self.font * 1.2)
    }

    /// Writes a text in a place that is known to be free. A place that is taller than wide turns a long text on its side.
    pub(super) fn text(&mut self, class: &str, place: Rect, text: &str) {
        let centre = place.centre();
        let [x, y, baseline] = [centre.x, centre.y, centre.y + self.font * 0.33].map(number);
        let is_turned = place.height > place.width && place.height > self.font * 1.7;
        let turn = if is_turned { format!(r#" transform="rotate(90 {x} {y})""#) } else { String::new() };
        self.texts +=
            &format!(r#"<text class="{class}" x="{x}" y="{baseline}"{turn}>{}</text>"#, escaped(text));
        self.labels.push((text.to_owned(), place));
    }

    pub(super) fn is_free(&self, place: Rect) -> bool {
        let is_inside = place.left >= 0.0
            && place.top >= 0.0
            && place.left + place.width <= self.size.0
            && place.top + place.height <= self.size.1;
        is_inside
            && !self
                .labels
                .iter()
                .map(|(_, rect)| rect)
                .chain(&self.reserved)
                .any(|rect| rect.overlaps(place))
    }

    /// The first free place.
    pub(super) fn first_free(
        &self,
        size: (f64, f64),
        centres: impl IntoIterator<Item = Point>,
    ) -> Option<Rect> {
        centres.into_iter().map(|centre| Rect::around(centre, size)).find(|place| self.is_free(*place))
    }

    /// The free place that covers the fewest lines and areas, with that count. Of equal places, the first wins.
    pub(super) fn clearest(
        &self,
        size: (f64, f64),
        centres: impl IntoIterator<Item = Point>,
    ) -> Option<(usize, Rect)> {
        let places =
            centres.into_iter().map(|centre| Rect::around(centre, size)).filter(|place| self.is_free(*place));
        let covered = |place: Rect| {
            let lines = self.lines.iter().filter(|line| place.is_crossed_by(**line)).count();
            lines + 2 * self.areas.iter().filter(|area| area.overlaps(place)).count().min(1)
        };
        places.map(|place| (covered(place), place)).min_by_key(|(covered, _)| *covered)
    }
}

/// Estimates the width of a text in Source Serif, erring on the wide side. Layout has no browser to ask.
pub(super) fn text_width(text: &str, font: f64) -> f64 {
    let width = |letter: char| match letter {
        ' ' | ',' | '.' | ':' | '’' => 0.27,
        'i' | 'l' | 'j' | 't' | 'f' | 'I' | '[' | ']' | '-' => 0.36,
        'r' | 's' | 'c' | '?' => 0.47,
        'm' | 'M' | 'W' => 0.93,
        'w' => 0.79,
        'A'..='Z' => 0.7,
        'n' | 'h' | 'u' | 'd' | 'b' | 'p' | 'k' => 0.6,
        'a'..='z' | '0'..='9' => 0.54,
        _ if letter.is_ascii() => 0.65,
        _ => 1.0,
    };
    text.chars().map(width).sum::<f64>() * font
}

/// Tenths of a pixel are enough. Integers are much faster to format than floats.
pub(super) fn number(value: f64) -> String {
    let tenths = (value * 10.0).round() as i64;
    let sign = if tenths < 0 { "-" } else { "" };
    format!("{sign}{}.{}", tenths.unsigned_abs() / 10, tenths.unsigned_abs() % 10)
}
