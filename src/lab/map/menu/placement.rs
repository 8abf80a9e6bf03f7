//! Finds a place for a menu: beside its subject, and inside the window.

use crate::map::Map;
use crate::map::picture::{endpoint_areas, shown_links};
use crate::state::geometry::{Point, Rect, Size};

/// The gap between a menu and its subject.
const GAP: f64 = 12.0;
/// The gap between a menu and the edge of the window.
const EDGE: f64 = 4.0;
/// How far a menu is slid along its subject, in order of preference. At ±1 their edges are aligned.
const SLIDES: [f64; 9] = [0.0, 0.25, -0.25, 0.5, -0.5, 0.75, -0.75, 1.0, -1.0];

impl Map<'_> {
    /// The areas that a menu should leave visible: the nodes, the clients, the site cards and the middle of each link.
    pub fn cluster_areas(&self) -> Vec<Rect> {
        let mut areas = endpoint_areas(*self);
        for link in shown_links(*self) {
            areas.push(Rect::around(self.curve(link.a, link.b).at(0.5), GAP, GAP));
        }
        areas
    }
}

/// The upper left corner of a menu, on the side of its subject where it hides the least. Everything is in the map's coordinates.
pub fn place(menu: Size, subject: Rect, cluster: &[Rect], map: Size, window: Rect) -> Point {
    let centred = Rect::around(subject.centre(), menu.width / 2.0, menu.height / 2.0);
    let (column, map) =
        (Rect { x: 0.0, width: map.width, ..window }, Rect::new(0.0, 0.0, map.width, map.height));
    let (mut best, mut least) = (Point::default(), f64::MAX);
    for slide in SLIDES {
        let (x, y) =
            (centred.x + slide * (subject.x - centred.x), centred.y + slide * (subject.y - centred.y));
        let (left, above) = (subject.x - GAP - menu.width, subject.y - GAP - menu.height);
        for (x, y) in [(subject.right() + GAP, y), (left, y), (x, subject.bottom() + GAP), (x, above)] {
            let x = x.min(window.right() - EDGE - menu.width).max(window.x + EDGE);
            let y = y.min(window.bottom() - EDGE - menu.height).max(window.y + EDGE);
            let area = Rect { x, y, ..centred };
            let outside = |other: &Rect| menu.width * menu.height - shared_area(&area, other);
            // Hiding the subject is the worst, followed by the meters beside the map, the cluster, and the captions.
            let cost = 1_000.0 * shared_area(&area, &subject)
                + 50.0 * outside(&column)
                + cluster.iter().map(|one| shared_area(&area, one)).sum::<f64>()
                + 0.3 * outside(&map);
            // The margin keeps rounding errors from flipping the menu of a moving message between equal places.
            if cost + 1.0 < least {
                (best, least) = (Point::new(x, y), cost);
            }
        }
    }
    best
}

/// Unlike [`Rect::overlap`], this doesn't depend on where one rectangle lies within the other.
fn shared_area(a: &Rect, b: &Rect) -> f64 {
    (a.right().min(b.right()) - a.x.max(b.x)).max(0.0) * (a.bottom().min(b.bottom()) - a.y.max(b.y)).max(0.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::{lab, settle};
    use crate::state::examples::{WELCOME, place_of};
    use crate::state::run::side::Side;

    /// The sizes in a window of 1280 × 720.
    const MENU: Size = Size { width: 264.0, height: 370.0 };
    const MAP: Size = Size { width: 820.0, height: 490.0 };
    const WINDOW: Rect = Rect { x: 0.0, y: -130.0, width: 1280.0, height: 720.0 };

    fn area(corner: Point) -> Rect {
        let (half_width, half_height) = (MENU.width / 2.0, MENU.height / 2.0);
        Rect::around(Point::new(corner.x + half_width, corner.y + half_height), half_width, half_height)
    }

    #[test]
    fn a_menu_opens_beside_its_subject_and_leaves_the_meters_visible() {
        for example in [WELCOME, "every-copy", "six-shards"] {
            let mut lab = lab();
            lab.resize(MAP);
            lab.open_example(place_of(example));
            settle(&mut lab);
            let map = lab.map(Side::A);
            let cluster = map.cluster_areas();
            for endpoint in lab.run(Side::A).names.endpoints() {
                let subject = map.footprint(endpoint);
                let menu = area(place(MENU, subject, &cluster, MAP, WINDOW));
                assert!(
                    menu.overlap(&subject) == 0.0 && menu.grown(GAP + 1.0).overlaps(subject),
                    "{example}: {menu:?}"
                );
                assert!(WINDOW.contains_rect(menu) && menu.right() <= MAP.width + GAP, "{example}: {menu:?}");
            }
        }
    }

    #[test]
    fn a_menu_takes_the_side_that_hides_less_of_the_cluster() {
        let [subject, neighbour] = [400.0, 550.0].map(|x| Rect::around(Point::new(x, 250.0), 40.0, 40.0));
        assert_eq!(place(MENU, subject, &[], MAP, WINDOW), Point::new(452.0, 65.0));
        assert_eq!(place(MENU, subject, &[neighbour], MAP, WINDOW), Point::new(84.0, 65.0));
    }

    #[test]
    fn a_menu_stays_inside_a_low_window_that_has_scrolled() {
        let window = Rect::new(0.0, 60.0, 700.0, 380.0);
        for at in [(0.0, 0.0), (690.0, 70.0), (350.0, 480.0), (-500.0, 900.0)] {
            let menu = area(place(MENU, Rect::around(at.into(), 40.0, 40.0), &[], MAP, window));
            assert!(window.contains_rect(menu), "{menu:?}");
        }
    }
}
