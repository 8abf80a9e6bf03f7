//! Finds a place for a menu where it doesn't hide the cluster.

use crate::geometry::{Point, Rect, Size};
use crate::map::Map;
use crate::map::picture::{endpoint_areas, shown_links};

/// The gap between a menu and its subject, and the distance between the places that are tried.
const STEP: f64 = 12.0;
/// The gap between a menu and the edge of the map.
const EDGE: f64 = 4.0;

impl Map<'_> {
    /// The areas that a menu should leave visible: the nodes, the clients, the site cards and the middle of each link.
    pub fn cluster_areas(&self) -> Vec<Rect> {
        let mut areas = endpoint_areas(*self);
        for link in shown_links(*self) {
            areas.push(Rect::around(self.curve(link.a, link.b).at(0.5), STEP, STEP));
        }
        areas
    }
}

/// The upper left corner of a menu: the free place on the map that is nearest to its subject. If there is none, the menu
/// goes to `beside`, the x coordinate of free space outside the map. Without that space, the menu covers as little as it can.
pub fn place(menu: Size, subject: Rect, cluster: &[Rect], map: Size, beside: Option<f64>) -> Point {
    let (right, bottom) =
        ((map.width - menu.width - EDGE).max(EDGE), (map.height - menu.height - EDGE).max(EDGE));
    let (half_width, half_height) = (menu.width / 2.0, menu.height / 2.0);
    // The grid starts at the subject, so the menu of a moving message follows it smoothly.
    let origin = Point::new(subject.right(), subject.centre().y - half_height);
    let (mut best, mut least) = (Point::new(EDGE, EDGE), (f64::MAX, f64::MAX));
    for row in -1..=(bottom / STEP) as i32 + 1 {
        for column in -1..=(right / STEP) as i32 + 1 {
            let x = (origin.x % STEP + f64::from(column) * STEP).clamp(EDGE, right);
            let y = (origin.y % STEP + f64::from(row) * STEP).clamp(EDGE, bottom);
            let centre = Point::new(x + half_width, y + half_height);
            let area = Rect::around(centre, half_width + EDGE, half_height + EDGE);
            // Hiding the subject is worse than hiding anything else.
            let covered =
                100.0 * area.overlap(&subject) + cluster.iter().map(|one| area.overlap(one)).sum::<f64>();
            let cost = (covered, centre.distance(subject.centre()));
            if cost < least {
                (best, least) = (Point::new(x, y), cost);
            }
        }
    }
    match beside {
        Some(x) if least.0 > 0.0 => Point::new(x + EDGE, origin.y.clamp(EDGE, bottom)),
        _ => best,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::examples::{WELCOME, place_of};
    use crate::run::side::Side;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::{lab, settle};

    /// The sizes in a window of 1280 × 720.
    const MENU: Size = Size { width: 264.0, height: 270.0 };
    const MAP: Size = Size { width: 820.0, height: 490.0 };

    fn area(corner: Point) -> Rect {
        let (half_width, half_height) = (MENU.width / 2.0, MENU.height / 2.0);
        Rect::around(Point::new(corner.x + half_width, corner.y + half_height), half_width, half_height)
    }

    #[test]
    fn a_menu_covers_no_part_of_the_cluster() {
        for example in [WELCOME, "every-copy", "six-shards"] {
            let mut lab = lab();
            lab.resize(MAP);
            lab.open_example(place_of(example));
            settle(&mut lab);
            let map = lab.map(Side::A);
            let cluster = map.cluster_areas();
            for endpoint in lab.run(Side::A).names.endpoints() {
                let subject = map.footprint(endpoint);
                let menu = area(place(MENU, subject, &cluster, MAP, Some(MAP.width)));
                assert!(cluster.iter().all(|one| one.overlap(&menu) == 0.0), "{example}: {menu:?}");
            }
        }
    }

    #[test]
    fn a_menu_leaves_the_map_only_if_the_map_has_no_room() {
        let subject = Rect::around(Point::new(100.0, 250.0), 40.0, 40.0);
        let near = place(MENU, subject, &[], MAP, Some(MAP.width));
        assert_eq!(near, Point::new(152.0, 115.0));
        let full = [Rect::around(Point::new(410.0, 245.0), 410.0, 245.0)];
        assert!(place(MENU, subject, &full, MAP, Some(MAP.width)).x > MAP.width);
        let on_map = area(place(MENU, subject, &full, MAP, None));
        assert!(on_map.inside(MAP) && on_map.overlap(&subject) == 0.0, "{on_map:?}");
    }
}
