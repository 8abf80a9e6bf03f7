//! Places the numbers of the “Why?” panel's bars on the map.

use netsplit_sim::ids::Endpoint;

use super::Why;
use crate::geometry::Point;
use crate::map::picture::LinkMark;
use crate::map::{Map, MapState};
use crate::run::side::Side;
use crate::workspace::Workspace;

/// The distance between the centres of two badges, in pixels.
const SPACING: f64 = 28.0;

impl Why {
    /// Each bar's number with its point. A bar has none if its place isn't drawn.
    pub fn badges(&self, workspace: &mut Workspace, side: Side, map: &MapState) -> Vec<(usize, Point)> {
        let mut badges: Vec<(usize, Point)> = Vec::new();
        let bars = self.explanation(workspace, side).unwrap_or_default().bars;
        let map = map.read(workspace);
        let links = map.link_marks();
        for (number, bar) in (1..).zip(bars) {
            let Some(mut point) = bar.place.and_then(|ends| badge_point(map, ends, &links)) else { continue };
            while badges.iter().any(|(_, other)| other.distance(point) < SPACING) {
                point.y += SPACING;
            }
            badges.push((number, point));
        }
        badges
    }
}

/// Above the cross of a cut link or the middle of another, or to the left of a node or client.
fn badge_point(map: Map<'_>, [a, b]: [Endpoint; 2], links: &[LinkMark]) -> Option<Point> {
    if !map.is_drawn(a) || !map.is_drawn(b) {
        return None;
    }
    if a == b {
        // A client's label is wider than its radius.
        let side =
            if a.client().is_some() { map.footprint(a).half_width } else { map.radius_of(a) + SPACING / 2.0 };
        let at = map.point_of(a);
        return Some(Point::new((at.x - side - SPACING / 4.0).max(SPACING / 2.0), at.y));
    }
    let joins = |link: &LinkMark, one, other| map.is_with(link.a, one) && map.is_with(link.b, other);
    let cross =
        links.iter().filter(|link| joins(link, a, b) || joins(link, b, a)).find_map(|link| link.cross);
    let middle = cross.unwrap_or_else(|| map.curve(a, b).at(0.5));
    Some(Point::new(middle.x, middle.y - SPACING))
}
