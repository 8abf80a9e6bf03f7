//! Projects the world onto a flat map: from degrees to map kilometres, and back.
//!
//! Distances from the middle of the map are true, and others nearly so: an azimuthal equidistant projection (Snyder, *Map
//! Projections: A Working Manual*, 1987, page 191). `static/images/land.svg` is drawn by the same formula.

use netsplit_sim::setup::Position;
use netsplit_sim::sites::Coordinates;

/// Chosen to minimise the distortion of distances between big data centres.
const MIDDLE: Coordinates = Coordinates { latitude: 40.0, longitude: 12.0 };
const EARTH_KM: f64 = 6_371.0;
/// The distance from the centre to its antipode, where the map ends.
pub(crate) const EDGE_KM: i32 = 20_015;

pub(crate) fn project(at: Coordinates) -> Position {
    let (up, middle) = (at.latitude.to_radians(), MIDDLE.latitude.to_radians());
    let turn = (at.longitude - MIDDLE.longitude).to_radians();
    let (out, level) = (libm::cos(up) * libm::cos(turn), libm::sin(up));
    let east = libm::cos(up) * libm::sin(turn);
    let north = libm::cos(middle) * level - libm::sin(middle) * out;
    let flat = libm::hypot(east, north);
    let angle = libm::atan2(flat, libm::sin(middle) * level + libm::cos(middle) * out);
    let stretch = if flat > 0.0 { EARTH_KM * angle / flat } else { 0.0 };
    let whole = |km: f64| libm::round(km * stretch) as i32;
    Position { x_km: whole(east), y_km: whole(-north) }
}

/// Rounds to a tenth of a degree, which keeps shared links short.
pub(crate) fn unproject(at: Position) -> Coordinates {
    let (east, north, middle) = (f64::from(at.x_km), -f64::from(at.y_km), MIDDLE.latitude.to_radians());
    let km = libm::hypot(east, north);
    if km < 1.0 {
        return MIDDLE;
    }
    let angle = (km / EARTH_KM).min(std::f64::consts::PI);
    let (far, near) = (libm::sin(angle), libm::cos(angle));
    let level = near * libm::sin(middle) + north / km * far * libm::cos(middle);
    let turn = libm::atan2(east / km * far, libm::cos(middle) * near - north / km * libm::sin(middle) * far);
    let tenths = |degrees: f64| libm::round(degrees * 10.0) / 10.0;
    let longitude = MIDDLE.longitude + turn.to_degrees();
    let longitude = if longitude > 180.0 { longitude - 360.0 } else { longitude };
    Coordinates {
        latitude: tenths(libm::asin(level.clamp(-1.0, 1.0)).to_degrees()),
        longitude: tenths(if longitude < -180.0 { longitude + 360.0 } else { longitude }),
    }
}

pub(crate) fn sum(a: Position, b: Position) -> Position {
    Position { x_km: a.x_km + b.x_km, y_km: a.y_km + b.y_km }
}

pub(crate) fn difference(a: Position, b: Position) -> Position {
    Position { x_km: a.x_km - b.x_km, y_km: a.y_km - b.y_km }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::model::cities::CITIES;

    use super::*;

    #[test]
    fn unproject_inverts_project() {
        for city in CITIES {
            let found = unproject(project(city.place));
            // A tenth of a degree is 11 km.
            assert!(found.distance_km(city.place) < 12.0, "{}: {found:?}", city.name);
        }
        assert_eq!(unproject(project(MIDDLE)), MIDDLE);
    }

    #[test]
    fn distances_from_the_centre_are_exact() {
        let origin = Position::default();
        for city in CITIES {
            let (drawn, true_km) = (project(city.place).distance_km(origin), city.place.distance_km(MIDDLE));
            assert!((drawn - true_km).abs() < 2.0, "{}: {drawn} and not {true_km}", city.name);
        }
    }
}
