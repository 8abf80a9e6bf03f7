//! Places the numbers of the “Why?” panel's bars on the map.

use netsplit_sim::ids::Endpoint;

use super::bars::{Bar, Look};
use crate::geometry::{Point, Rect, Size};
use crate::map::Map;
use crate::map::picture::LinkMark;

/// The distance between the centres of two badges, in pixels.
const SPACING: f64 = 28.0;
const RADIUS: f64 = 13.0;

/// Each bar's number with its point. A bar has none if its place isn't drawn.
pub(crate) fn badges(map: Map<'_>, size: Size, bars: &[Bar]) -> Vec<(usize, Point)> {
    let mut badges: Vec<(usize, Point)> = Vec::new();
    let (links, tags) = (map.link_marks(), map.fault_tags());
    let is_on_tag =
        |point| tags.iter().any(|tag| tag.area.overlap(&Rect::around(point, RADIUS, RADIUS)) > 0.0);
    for (number, bar) in (1..).zip(bars) {
        let tag = tags.iter().find(|tag| bar.look == Look::Fault && tag.is_at(bar.place));
        let point = tag.map(|tag| beside(tag.area)).or_else(|| badge_point(map, bar.place?, &links));
        let Some(mut point) = point else { continue };
        let step = if point.y > size.height - 3.0 * SPACING { -SPACING } else { SPACING };
        while badges.iter().any(|(_, other)| other.distance(point) < 2.0 * RADIUS) || is_on_tag(point) {
            point.y += step;
        }
        badges.push((number, point));
    }
    badges
}

/// To the left of a fault's tag, or to its right at the edge of the map.
fn beside(tag: Rect) -> Point {
    let offset = tag.half_width() + RADIUS + 1.0;
    Point::new(
        tag.centre().x + if tag.centre().x - offset < RADIUS { offset } else { -offset },
        tag.centre().y.max(RADIUS),
    )
}

/// Above the cross of a cut link or the middle of another, or to the left of a node or client.
fn badge_point(map: Map<'_>, [a, b]: [Endpoint; 2], links: &[LinkMark]) -> Option<Point> {
    if !map.is_drawn(a) || !map.is_drawn(b) {
        return None;
    }
    if a == b {
        // A client's label is wider than its radius.
        let side = if a.client().is_some() {
            map.footprint(a).half_width()
        } else {
            map.radius_of(a) + SPACING / 2.0
        };
        let at = map.point_of(a);
        return Some(Point::new((at.x - side - SPACING / 4.0).max(SPACING / 2.0), at.y));
    }
    let joins = |link: &LinkMark, one, other| map.is_with(link.a, one) && map.is_with(link.b, other);
    let cross =
        links.iter().filter(|link| joins(link, a, b) || joins(link, b, a)).find_map(|link| link.cross);
    let middle = cross.unwrap_or_else(|| map.curve(a, b).at(0.5));
    Some(Point::new(middle.x, middle.y - SPACING))
}
