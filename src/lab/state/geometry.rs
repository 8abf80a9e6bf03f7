//! Map geometry: converts kilometres to pixels, fits the view, and places labels without overlaps. One map unit is one CSS
//! pixel, so text keeps its size.

use netsplit_chart::axis::nice_at_most;
pub use netsplit_geometry::{Point, Rect, Size};
use netsplit_sim::setup::Position;

/// The point this many pixels from one point towards another, but never past the middle.
pub fn step(from: Point, to: Point, pixels: f64) -> Point {
    if from == to { from } else { from.lerp(to, (pixels / from.distance(to)).min(0.5)) }
}

/// How far from the origin an endpoint may be, in kilometres: half way round the Earth.
pub const WORLD_KM: i32 = 20_000;

/// A linear transformation that turns and stretches the map.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Orientation {
    /// The vectors on the map that become one unit to the right, and one unit down.
    right: Point,
    down: Point,
}

impl Default for Orientation {
    fn default() -> Self {
        Self { right: Point::new(1.0, 0.0), down: Point::new(0.0, 1.0) }
    }
}

impl Orientation {
    /// Axes that would mirror or collapse the map leave it as it is.
    pub(crate) fn with_axes([right, down]: [Point; 2]) -> Self {
        Some(Self { right, down }).filter(|new| new.determinant() > 0.5).unwrap_or_default()
    }

    fn determinant(self) -> f64 {
        self.right.x * self.down.y - self.right.y * self.down.x
    }

    pub(crate) fn apply(self, Point { x, y }: Point) -> Point {
        let (Self { right, down }, determinant) = (self, self.determinant());
        Point::new((x * down.y - y * down.x) / determinant, (y * right.x - x * right.y) / determinant)
    }

    pub(crate) fn reverse(self, Point { x, y }: Point) -> Point {
        Point::new(x * self.right.x + y * self.down.x, x * self.right.y + y * self.down.y)
    }

    /// In kilometres to the right and down.
    pub(crate) fn of(self, place: Position) -> Point {
        self.apply(Point::new(place.x_km.into(), place.y_km.into()))
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct View {
    pub orientation: Orientation,
    pub scale: f64,
    /// The position at the centre of the map, in kilometres to the right and down.
    pub x_km: f64,
    pub y_km: f64,
    pub middle: Point,
}

impl Default for View {
    fn default() -> Self {
        Self {
            orientation: Orientation::default(),
            scale: 1.0,
            x_km: 0.0,
            y_km: 0.0,
            middle: Point::default(),
        }
    }
}

/// Room around the outermost endpoints: for their cards and labels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Margin {
    pub side: f64,
    pub top: f64,
    pub bottom: f64,
}

impl View {
    pub fn fit(
        places: impl IntoIterator<Item = Position>,
        orientation: Orientation,
        size: Size,
        margin: Margin,
    ) -> Self {
        let (mut west, mut east, mut north, mut south) = (f64::MAX, f64::MIN, f64::MAX, f64::MIN);
        for place in places {
            let Point { x, y } = orientation.of(place);
            (west, east, north, south) = (west.min(x), east.max(x), north.min(y), south.max(y));
        }
        if west > east {
            (west, east, north, south) = (0.0, 0.0, 0.0, 0.0);
        }
        // A single endpoint, or several in one city, must not be magnified without limit.
        let wide = (east - west).max(50.0);
        let high = (south - north).max(50.0);
        let free_width = (size.width - 2.0 * margin.side).max(80.0);
        let free_height = (size.height - margin.top - margin.bottom).max(80.0);
        let scale = (free_width / wide).min(free_height / high);
        Self {
            orientation,
            scale,
            x_km: f64::midpoint(west, east),
            y_km: f64::midpoint(north, south),
            middle: Point::new(size.width / 2.0, margin.top + free_height / 2.0),
        }
    }

    pub fn point(&self, place: Position) -> Point {
        let km = self.orientation.of(place);
        Point {
            x: self.middle.x + (km.x - self.x_km) * self.scale,
            y: self.middle.y + (km.y - self.y_km) * self.scale,
        }
    }

    pub fn place(&self, point: Point) -> Position {
        let whole = |km: f64| {
            let world = f64::from(WORLD_KM);
            (km.clamp(-world, world) + world + 0.5) as i32 - WORLD_KM
        };
        let km = self.orientation.reverse(Point {
            x: (point.x - self.middle.x) / self.scale + self.x_km,
            y: (point.y - self.middle.y) / self.scale + self.y_km,
        });
        Position { x_km: whole(km.x), y_km: whole(km.y) }
    }

    /// The view after the map is resized.
    pub fn recentred(mut self, from: Size, to: Size) -> Self {
        self.middle.x += (to.width - from.width) / 2.0;
        self.middle.y += (to.height - from.height) / 2.0;
        self
    }

    /// A round number of kilometres, and its length of 50 to 125 pixels.
    pub fn scale_bar(&self) -> (f64, f64) {
        let km = nice_at_most(125.0 / self.scale);
        (km, km * self.scale)
    }
}

pub fn cross(a: Point, b: Point, c: Point, d: Point) -> bool {
    let side = |p: Point, q: Point, r: Point| (q.x - p.x) * (r.y - p.y) - (q.y - p.y) * (r.x - p.x);
    side(a, b, c) * side(a, b, d) < 0.0 && side(c, d, a) * side(c, d, b) < 0.0
}

/// A straight line, or a quadratic Bézier curve with `control`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Curve {
    pub from: Point,
    pub control: Option<Point>,
    pub to: Point,
}

impl Curve {
    pub fn at(self, share: f64) -> Point {
        match self.control {
            Some(control) => self.from.lerp(control, share).lerp(control.lerp(self.to, share), share),
            None => self.from.lerp(self.to, share),
        }
    }

    /// The piece between two fractions of the curve.
    pub(crate) fn part(self, start: f64, end: f64) -> Self {
        let control = self
            .control
            .map(|control| self.from.lerp(control, start).lerp(control.lerp(self.to, start), end));
        Self { from: self.at(start), control, to: self.at(end) }
    }

    /// A straight line along which labels are placed.
    pub(crate) fn middle_part(self) -> (Point, Point) {
        if self.control.is_some() { (self.at(0.35), self.at(0.65)) } else { (self.from, self.to) }
    }

    pub(crate) fn crosses(self, from: Point, to: Point) -> bool {
        self.pieces().any(|(start, end)| cross(start, end, from, to))
    }

    pub fn meets(self, area: &Rect) -> bool {
        self.pieces().any(|(start, end)| area.meets(start, end))
    }

    /// Straight lines that approximate the curve.
    fn pieces(self) -> impl Iterator<Item = (Point, Point)> {
        // An odd number, so that a stroke through the very middle doesn't pass between two pieces.
        let pieces = if self.control.is_some() { 7 } else { 1 };
        let at = move |piece: u32| self.at(f64::from(piece) / f64::from(pieces));
        (0..pieces).map(move |piece| (at(piece), at(piece + 1)))
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Line {
    pub from: Point,
    pub to: Point,
    pub half_width: f64,
    pub half_height: f64,
    /// Whether the label must be shown even if it covers something.
    pub must: bool,
}

/// The gap between a label and its own line.
const LABEL_GAP: f64 = 5.0;
/// Other lines must be clearly farther away, or the label seems to be theirs.
const LABEL_CLEARANCE: f64 = LABEL_GAP + 3.0;

/// Finds a place for each line's label that covers no obstacle and no other label, and is clear of the other `ways`. The most
/// important lines come first. A label without a free place is left out, unless it must be shown: then it goes where it
/// covers least.
pub fn place_labels(
    lines: &[Line],
    ways: &[(Point, Point)],
    obstacles: &[Rect],
    size: Size,
) -> Vec<Option<Point>> {
    let mut taken: Vec<Rect> = obstacles.to_vec();
    let ends = lines.len().max(1) as f64 * 2.0;
    let middle = Point::new(
        lines.iter().map(|line| line.from.x + line.to.x).sum::<f64>() / ends,
        lines.iter().map(|line| line.from.y + line.to.y).sum::<f64>() / ends,
    );
    let mut places = Vec::with_capacity(lines.len());
    for line in lines {
        let mut best: Option<(f64, Rect)> = None;
        for candidate in candidates(line, middle) {
            if !candidate.inside(size) {
                continue;
            }
            let covered: f64 = taken.iter().map(|rect| candidate.overlap(rect)).sum();
            let others = ways.iter().filter(|way| **way != (line.from, line.to));
            let (wide, high) = (line.half_width + LABEL_CLEARANCE, line.half_height + LABEL_CLEARANCE);
            let surroundings = Rect::around(candidate.centre(), wide, high);
            let crossed = others.filter(|(from, to)| surroundings.meets(*from, *to)).count();
            let cost = covered * 100.0 + crossed as f64;
            if best.is_none_or(|(least, _)| cost < least) {
                best = Some((cost, candidate));
            }
            if cost == 0.0 {
                break;
            }
        }
        let chosen = best.filter(|(cost, _)| *cost < 1.0 || line.must).map(|(_, rect)| rect);
        if let Some(rect) = chosen {
            taken.push(rect);
        }
        places.push(chosen.map(|rect| rect.centre()));
    }
    places
}

/// Places beside a line, from its middle to its ends, on both sides. The side away from the middle of the picture comes
/// first, because it has more room.
fn candidates(line: &Line, middle: Point) -> impl Iterator<Item = Rect> + '_ {
    let length = line.from.distance(line.to).max(1.0);
    let normal = Point::new((line.to.y - line.from.y) / length, -(line.to.x - line.from.x) / length);
    // Half the label's extent along the normal, plus some padding.
    let away = normal.x.abs() * line.half_width + normal.y.abs() * line.half_height + LABEL_GAP;
    [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74].into_iter().flat_map(move |share| {
        let on = line.from.lerp(line.to, share);
        let half = line.from.lerp(line.to, 0.5);
        let outwards = (half.x - middle.x) * normal.x + (half.y - middle.y) * normal.y;
        let out = if outwards >= 0.0 { 1.0 } else { -1.0 };
        [out, -out].into_iter().map(move |side| {
            let centre = Point::new(on.x + normal.x * away * side, on.y + normal.y * away * side);
            Rect::around(centre, line.half_width, line.half_height)
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const SIZE: Size = Size { width: 600.0, height: 500.0 };
    const MARGIN: Margin = Margin { side: 60.0, top: 60.0, bottom: 60.0 };

    fn at(x_km: i32, y_km: i32) -> Position {
        Position { x_km, y_km }
    }

    #[test]
    fn the_view_shows_every_endpoint_inside_the_margin() {
        for far in [1, 100, 5_570, 20_000] {
            let places = [at(0, 0), at(far, far / 2), at(-far / 3, far)];
            let view = View::fit(places, Orientation::default(), SIZE, MARGIN);
            for place in places {
                let point = view.point(place);
                assert!((59.0..=541.0).contains(&point.x), "{far}: {point:?}");
                assert!((59.0..=441.0).contains(&point.y), "{far}: {point:?}");
            }
        }
    }

    #[test]
    fn a_position_converts_to_pixels_and_back() {
        let view = View::fit([at(-700, 20), at(900, 800)], Orientation::default(), SIZE, MARGIN);
        for place in [at(-700, 20), at(0, 0), at(412, -3)] {
            assert_eq!(view.place(view.point(place)), place);
        }
        assert_eq!(view.place(Point::new(1e12, -1e12)), at(WORLD_KM, -WORLD_KM));
    }

    #[test]
    fn an_empty_map_has_a_view() {
        let view = View::fit([], Orientation::default(), Size::default(), MARGIN);
        assert!(view.scale.is_finite() && view.scale > 0.0);
    }

    #[test]
    fn the_scale_bar_is_round_and_fits() {
        for far in [60, 300, 4_000, 19_000] {
            let (km, pixels) =
                View::fit([at(0, 0), at(far, 0)], Orientation::default(), SIZE, MARGIN).scale_bar();
            assert!((49.0..=126.0).contains(&pixels), "{far} {km} {pixels}");
        }
    }

    #[test]
    fn a_stroke_crosses_a_link_or_not() {
        let p = Point::new;
        assert!(cross(p(0.0, 0.0), p(10.0, 10.0), p(0.0, 10.0), p(10.0, 0.0)));
        assert!(!cross(p(0.0, 0.0), p(10.0, 10.0), p(0.0, 1.0), p(10.0, 11.0)));
        assert!(!cross(p(0.0, 0.0), p(1.0, 1.0), p(0.0, 10.0), p(10.0, 0.0)));
    }

    #[test]
    fn labels_cover_neither_nodes_nor_each_other() {
        let nodes = [Point::new(300.0, 90.0), Point::new(90.0, 400.0), Point::new(510.0, 400.0)];
        let obstacles: Vec<_> = nodes.iter().map(|&n| Rect::around(n, 34.0, 44.0)).collect();
        let line = |a: usize, b: usize| Line {
            from: nodes[a],
            to: nodes[b],
            half_width: 50.0,
            half_height: 9.0,
            must: false,
        };
        let lines = [line(0, 1), line(0, 2), line(1, 2)];
        let ways = lines.map(|line| (line.from, line.to));
        let places = place_labels(&lines, &ways, &obstacles, SIZE);
        let rects: Vec<_> =
            places.iter().map(|p| Rect::around(p.expect("a triangle has room"), 50.0, 9.0)).collect();
        for (i, rect) in rects.iter().enumerate() {
            assert!(obstacles.iter().chain(&rects[..i]).all(|other| rect.overlap(other) == 0.0));
        }
        // Another line on each side of the first one: a label there would seem to belong to the other line.
        let beside =
            [-40.0, 40.0].map(|x| (Point::new(nodes[0].x + x, 0.0), Point::new(nodes[1].x + x, 500.0)));
        let crowded = [&ways[..], &beside].concat();
        assert_eq!(place_labels(&lines[..1], &crowded, &obstacles, SIZE), [None]);
    }

    #[test]
    fn a_label_is_not_placed_nearer_to_another_line_than_to_its_own() {
        let level = |y| (Point::new(100.0, y), Point::new(400.0, y));
        let (from, to) = level(200.0);
        let line = Line { from, to, half_width: 25.0, half_height: 9.0, must: false };
        // On that side, the label would end 3 px from the other line.
        for other in [174.0, 226.0] {
            let place = place_labels(&[line], &[level(other)], &[], SIZE)[0].expect("the other side is free");
            assert!((place.y - other).abs() > 26.0, "{other}: {place:?}");
        }
    }

    #[test]
    fn a_label_that_has_no_room_is_left_out_unless_it_must_show() {
        let (from, to) = (Point::new(100.0, 100.0), Point::new(160.0, 100.0));
        let blocked = [Rect::around(Point::new(130.0, 100.0), 300.0, 300.0)];
        let mut line = Line { from, to, half_width: 50.0, half_height: 9.0, must: false };
        assert_eq!(place_labels(&[line], &[], &blocked, SIZE), vec![None]);
        line.must = true;
        assert!(place_labels(&[line], &[], &blocked, SIZE)[0].is_some());
    }
}
