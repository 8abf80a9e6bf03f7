//! Cuts the visible part out of the world map, and simplifies it, because every still picture holds its own copy.

use netsplit_lab::map::picture::MapPicture;
use netsplit_lab::state::geometry::Point;

/// One path of polygons, each of which is `M`, its first corner, `l`, and the steps to its other corners.
const WORLD: &str = include_str!("../../../../static/images/land.svg");
/// The width and height of that file, whose origin is in its centre.
const SIDE: f64 = 4003.0;
/// The shortest edge that is kept, as a fraction of the picture's width.
const SHORTEST: f64 = 0.014;

/// The part between these two values of y, which may be outside the map.
pub(super) fn visible_part(picture: &MapPicture, [top, bottom]: [f64; 2]) -> String {
    let Some(([across, down, corner], width)) = picture.map else { return String::new() };
    let on_picture = |point: Point| {
        let (x, y) = ((point.x / SIDE + 0.5) * width, (point.y / SIDE + 0.5) * width);
        let at = corner + across.to_vec2() * x + down.to_vec2() * y;
        Point::new(at.x.clamp(0.0, picture.size.width), at.y.clamp(top, bottom)).round()
    };
    let mut d = String::new();
    for polygon in polygons() {
        let mut corners: Vec<Point> = polygon.into_iter().map(on_picture).collect();
        corners.dedup_by(|next, kept| next.distance(*kept) < (SHORTEST * picture.size.width).min(8.0));
        if let [first, _, _, ..] = corners[..] {
            let steps =
                corners.windows(2).map(|pair| format!("{} {}", pair[1].x - pair[0].x, pair[1].y - pair[0].y));
            d += &format!("M{} {}l{}z", first.x, first.y, steps.collect::<Vec<_>>().join(" "));
        }
    }
    format!("<path class=\"world\" d=\"{}\"/>", d.replace(" -", "-"))
}

fn polygons() -> impl Iterator<Item = Vec<Point>> {
    let path = WORLD.split_once(" d=\"").and_then(|(_, rest)| rest.split('"').next()).unwrap_or_default();
    path.split('M').map(|polygon| {
        let spaced = polygon.replace(['l', 'z'], " ").replace('-', " -");
        let numbers: Vec<f64> = spaced
            .split_whitespace()
            .map(|number| number.parse().expect("land.svg has only M, l and z"))
            .collect();
        let corners = numbers.chunks_exact(2).scan(Point::ZERO, |at, step| {
            *at += (step[0], step[1]);
            Some(*at)
        });
        corners.collect()
    })
}
