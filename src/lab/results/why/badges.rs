//! Places the numbers of the “Why?” panel's bars on the map.

use netsplit_sim::ids::Endpoint;

use crate::geometry::Point;
use crate::map::picture::LinkMark;
use crate::shell::Lab;

/// The distance between the centres of two badges, in pixels.
const SPACING: f64 = 28.0;

impl Lab {
    /// Each bar's number with its point. A bar has none if its place isn't drawn.
    pub fn why_badges(&mut self) -> Vec<(usize, Point)> {
        let mut badges: Vec<(usize, Point)> = Vec::new();
        let links = self.stage().links;
        for (number, bar) in (1..).zip(self.explanation().unwrap_or_default().bars) {
            let Some(mut point) = bar.place.and_then(|ends| self.badge_point(ends, &links)) else { continue };
            while badges.iter().any(|(_, other)| other.distance(point) < SPACING) {
                point.y += SPACING;
            }
            badges.push((number, point));
        }
        badges
    }

    /// Above the cross of a cut link or the middle of another, or to the left of a node or client.
    fn badge_point(&self, [a, b]: [Endpoint; 2], links: &[LinkMark]) -> Option<Point> {
        let run = &*self.run;
        if !run.is_drawn(a) || !run.is_drawn(b) {
            return None;
        }
        if a == b {
            // A client's label is wider than its radius.
            let side = if a.client().is_some() {
                run.footprint(a).half_width
            } else {
                run.radius_of(a) + SPACING / 2.0
            };
            let at = run.point_of(a);
            return Some(Point::new((at.x - side - SPACING / 4.0).max(SPACING / 2.0), at.y));
        }
        let joins = |link: &LinkMark, one, other| run.is_with(link.a, one) && run.is_with(link.b, other);
        let cross =
            links.iter().filter(|link| joins(link, a, b) || joins(link, b, a)).find_map(|link| link.cross);
        let middle = cross.unwrap_or_else(|| run.curve(a, b).at(0.5));
        Some(Point::new(middle.x, middle.y - SPACING))
    }
}
