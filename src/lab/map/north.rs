//! Keeps north up where the sites allow it.
//!
//! The [projection](crate::state::run::projection) has north up only around Europe and Africa. It turns and stretches the other
//! continents, so the view reverses that distortion around the middle of the sites.

use netsplit_sim::setup::Position;
use netsplit_sim::sites::Coordinates;

use crate::state::geometry::{Orientation, Point};
use crate::state::run::Run;
use crate::state::run::projection::{difference, project, sum, unproject};

/// Sites that are farther apart have no north in common. This is just enough for Asia, from Tel Aviv to Tokyo.
const CONTINENT_KM: f64 = 9_300.0;
const KM_PER_DEGREE: f64 = 111.2;

/// How far a place moves on the projection for each kilometre that it goes east, and south.
fn axes(at: Coordinates) -> [Point; 2] {
    // The poles have no east.
    let latitude = at.latitude.clamp(-85.0, 85.0);
    [(0.0, 1.0 / libm::cos(latitude.to_radians())), (-1.0, 0.0)].map(|(north, east)| {
        let end = |sign: f64| {
            project(Coordinates { latitude: latitude + sign * north, longitude: at.longitude + sign * east })
        };
        let (moved, km) = (difference(end(1.0), end(-1.0)), 2.0 * KM_PER_DEGREE);
        Point::new(f64::from(moved.x_km) / km, f64::from(moved.y_km) / km)
    })
}

fn places(run: &Run) -> Vec<Coordinates> {
    run.occupied_sites().into_iter().map(|site| run.frame.sites[site.index()]).collect()
}

/// The orientation of the world map for a run's sites.
pub(super) fn orientation(run: &Run) -> Orientation {
    let places = places(run);
    if let Some(level) = level(run) {
        return level;
    }
    if places.is_empty() || places.iter().any(|a| places.iter().any(|b| a.distance_km(*b) > CONTINENT_KM)) {
        return Orientation::default();
    }
    let (total, count) =
        (places.iter().copied().map(project).fold(Position::default(), sum), places.len() as i32);
    Orientation::with_axes(axes(unproject(Position { x_km: total.x_km / count, y_km: total.y_km / count })))
}

/// A scene draws its shops side by side, so their map is turned until its first and last sites are level.
fn level(run: &Run) -> Option<Orientation> {
    let sites = Some(&run.session.scenario().sites).filter(|_| run.has_shops())?;
    let way = difference(project(sites.last()?.place), project(sites.first()?.place));
    let (x, y) = (f64::from(way.x_km), f64::from(way.y_km));
    let length = libm::hypot(x, y).max(1.0);
    Some(Orientation::with_axes([Point::new(x / length, y / length), Point::new(-y / length, x / length)]))
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::edit::templates::with_sites;
    use netsplit_sim::ids::{NodeId, SiteId};

    use super::*;
    use crate::Lab;
    use crate::shell::tests::driver::Driver;
    use crate::shell::tests::lab;
    use crate::state::geometry::Size;
    use crate::state::page::keystroke::MapKey;
    use crate::state::run::selection::Target;
    use crate::state::run::side::Side;

    fn in_cities(cities: &[&str]) -> Lab {
        let mut lab = lab();
        lab.resize(Size { width: 820.0, height: 490.0 });
        assert!(lab.load(with_sites("quorum", &cities.iter().map(|city| (*city, 1)).collect::<Vec<_>>())));
        lab
    }

    #[test]
    fn north_is_up_and_east_is_right_on_every_continent() {
        // Each second city lies north-east of the first.
        for cities in [
            ["Los Angeles", "Montréal"],
            ["Santiago", "São Paulo"],
            ["Madrid", "Stockholm"],
            ["Cape Town", "Johannesburg"],
            ["Singapore", "Tokyo"],
            ["Mumbai", "Seoul"],
            ["Melbourne", "Sydney"],
        ] {
            let lab = in_cities(&cities);
            let (view, sites) = (lab.maps[Side::A].view(), &lab.run(Side::A).frame.sites);
            let [from, to] = [0, 1].map(|site| view.point(project(sites[site])));
            assert!(to.x > from.x && to.y < from.y, "{cities:?}: {from:?} {to:?}");
            assert_eq!(view.place(to), project(sites[1]));
            let south = view.orientation.apply(axes(unproject(view.place(view.middle)))[1]);
            assert!(libm::atan2(south.x, south.y).to_degrees().abs() < 40.0, "{cities:?}");
        }
    }

    #[test]
    fn the_west_coast_is_on_the_left_also_from_inside_a_site() {
        let mut lab = in_cities(&["Ashburn", "Quincy"]);
        for inside in [None, Some(SiteId(0))] {
            lab.apply(|lab| lab.maps[Side::A].go_inside(&mut lab.workspace, inside));
            let quincy = lab.map(Side::A).card(SiteId(1)).expect("it has a card").centre();
            assert!(quincy.x < 200.0 && (100.0..245.0).contains(&quincy.y), "{inside:?}: {quincy:?}");
        }
    }

    #[test]
    fn an_arrow_key_moves_a_site_in_its_direction_on_the_screen() {
        let (mut lab, node) = (in_cities(&["Ashburn", "Quincy"]), NodeId(0).into());
        let before = lab.map(Side::A).point_of(node);
        for key in [MapKey::Enter, MapKey::Up, MapKey::Up] {
            lab.apply(|lab| {
                lab.maps[Side::A].press_key(&mut lab.workspace, Target::Endpoint(node), key, false);
            });
        }
        let moved = lab.map(Side::A).point_of(node) - before;
        assert!(moved.y < -10.0 && moved.x.abs() < 2.0, "{moved:?}");
    }

    #[test]
    fn the_poles_and_the_edge_of_the_projection_have_an_orientation() {
        for (latitude, longitude) in [(90.0, 0.0), (-90.0, 0.0), (-40.0, -168.0), (-40.5, -167.5)] {
            let orientation = Orientation::with_axes(axes(Coordinates { latitude, longitude }));
            let point = Point::new(3.0, 4.0);
            assert!(orientation.reverse(orientation.apply(point)).distance(point) < 1e-6, "{latitude}");
        }
    }
}
