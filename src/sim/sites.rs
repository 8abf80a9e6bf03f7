//! A site is a city or a data centre whose nodes and clients are close to each other. An action on a site
//! applies to the whole site.
//!
//! Within a site, a link's length is the straight-line distance between the positions of its endpoints.
//! Between two sites, it is the great-circle distance between their centres.

use std::rc::Rc;

use crate::action::Action;
use crate::ids::{Endpoint, EndpointKind, SiteId};
use crate::setup::{ClientSetup, NodeSetup, Setup};

#[derive(Clone, Debug, PartialEq)]
pub struct Site {
    /// The site's name, such as `tokyo`.
    pub name: String,
    pub place: Coordinates,
    /// The number of replicas of each key at this site, if not every node stores every key. If no site sets
    /// it, replicas can be anywhere.
    pub replicas: u16,
}

/// The site of a node or a client, or `None` if the cluster has no sites.
pub fn site_of(
    sites: &[Site],
    nodes: &[NodeSetup],
    clients: &[ClientSetup],
    endpoint: Endpoint,
) -> Option<SiteId> {
    let region = match endpoint.kind() {
        EndpointKind::Node(node) => nodes.get(node.index())?.region,
        EndpointKind::Client(client) => clients.get(client.index())?.region,
    };
    (usize::from(region) < sites.len()).then_some(SiteId(region))
}

/// A place on the globe, in degrees.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Coordinates {
    /// Positive values are north of the equator.
    pub latitude: f64,
    /// Positive values are east of Greenwich.
    pub longitude: f64,
}

/// The mean radius of the earth, as geodesists define it: (2 a + b) / 3.
const EARTH_KM: f64 = 6_371.008_8;

impl Coordinates {
    /// The great-circle distance, by the haversine formula. It is up to 0.6% off, because the earth isn't a
    /// perfect sphere.
    pub fn distance_km(self, other: Self) -> f64 {
        let half = |one: f64, other: f64| {
            let sine = libm::sin((one - other).to_radians() / 2.0);
            sine * sine
        };
        let circles = libm::cos(self.latitude.to_radians()) * libm::cos(other.latitude.to_radians());
        let haversine = half(self.latitude, other.latitude) + circles * half(self.longitude, other.longitude);
        2.0 * EARTH_KM * libm::asin(libm::sqrt(haversine.min(1.0)))
    }
}

/// An action on a whole site.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum SiteAction {
    /// Cuts every link between the site and the rest of the cluster. Links within the site aren't affected.
    CutOff,
    /// Heals every link between the site and the rest of the cluster.
    Rejoin,
    /// Crashes all its nodes. Its clients keep running.
    Lose,
    /// Restarts all its nodes from their disks.
    BringBack,
    Move(Coordinates),
}

impl SiteAction {
    /// Expands this action into one action for each link or node, given the endpoints at the site and all
    /// others. A move expands to nothing.
    pub fn one_by_one(self, here: &[Endpoint], others: &[Endpoint]) -> Vec<Action> {
        let links = |what: fn(Endpoint, Endpoint) -> Action| {
            here.iter().flat_map(|&a| others.iter().map(move |&b| what(a, b))).collect()
        };
        let nodes = || here.iter().filter_map(|endpoint| endpoint.node());
        match self {
            Self::CutOff => links(Action::Cut),
            Self::Rejoin => links(Action::Heal),
            Self::Lose => nodes().map(Action::Crash).collect(),
            Self::BringBack => nodes().map(Action::Restart).collect(),
            Self::Move(_) => Vec::new(),
        }
    }
}

/// The endpoint whose cuts a newcomer inherits: the best-connected node at its site, or else a client there, or else the nearest
/// node. `distance_km` is `None` within the newcomer's site.
pub fn closest_neighbour(
    present: &[Endpoint],
    distance_km: &dyn Fn(Endpoint) -> Option<f64>,
    is_cut: &dyn Fn(Endpoint, Endpoint) -> bool,
) -> Option<Endpoint> {
    let candidates =
        present.iter().copied().filter(|one| one.node().is_some() || distance_km(*one).is_none());
    candidates.min_by_key(|&one| {
        let cuts = present.iter().filter(|other| is_cut(one, **other)).count();
        (distance_km(one).map(|km| km as u64), one.client().is_some(), cuts)
    })
}

/// The heals and cuts that give an endpoint the connectivity of the site that it moves to, given the endpoints that are
/// already there. A link is cut if it is cut for all nodes of that site, or for all its clients if it has no other nodes. An
/// empty site says nothing about any link, so they all stay as they are.
pub fn links_after_move(
    moved: Endpoint,
    there: &[Endpoint],
    all: &[Endpoint],
    is_cut: &dyn Fn(Endpoint, Endpoint) -> bool,
) -> Vec<Action> {
    let mut actions = Vec::new();
    for &other in all.iter().filter(|other| **other != moved && !there.is_empty()) {
        let has_nodes = there.iter().any(|one| *one != other && one.node().is_some());
        let (mut has_neighbours, mut is_cut_out, mut is_cut_in) = (false, true, true);
        for &neighbour in there.iter().filter(|one| **one != other && one.node().is_some() == has_nodes) {
            has_neighbours = true;
            is_cut_out &= is_cut(neighbour, other);
            is_cut_in &= is_cut(other, neighbour);
        }
        actions.push(Action::Heal(moved, other));
        if has_neighbours && is_cut_out {
            actions.push(Action::CutOneWay(moved, other));
        }
        if has_neighbours && is_cut_in {
            actions.push(Action::CutOneWay(other, moved));
        }
    }
    actions
}

/// The location of each site, and the site of each endpoint. The distances between sites are cached, and
/// recomputed when a site moves.
#[derive(Clone, Debug)]
pub(crate) struct SiteMap {
    places: Vec<Coordinates>,
    /// The site of each endpoint, with nodes before clients.
    pub(crate) sites: Vec<SiteId>,
    /// The distance between each pair of sites, as a row-major matrix.
    km: Rc<[f64]>,
}

impl SiteMap {
    pub(crate) fn of(setup: &Setup) -> Self {
        let regions = setup
            .nodes
            .iter()
            .map(|node| node.region)
            .chain(setup.clients.iter().map(|client| client.region));
        let places: Vec<Coordinates> = setup.sites.iter().map(|site| site.place).collect();
        Self { km: distances(&places), places, sites: regions.map(SiteId).collect() }
    }

    pub(crate) fn places(&self) -> &[Coordinates] {
        &self.places
    }

    pub(crate) fn is_at(&self, endpoint: usize, site: SiteId) -> bool {
        !self.places.is_empty() && self.sites[endpoint] == site
    }

    /// The distance between two endpoints at different sites. Otherwise it returns `None`, and their
    /// positions determine the distance.
    pub(crate) fn km(&self, from: usize, to: usize) -> Option<f64> {
        let (from, to) = (self.sites[from], self.sites[to]);
        (from != to && !self.places.is_empty())
            .then(|| self.km[from.index() * self.places.len() + to.index()])
    }

    pub(crate) fn move_to(&mut self, site: SiteId, to: Coordinates) {
        self.places[site.index()] = to;
        self.km = distances(&self.places);
    }
}

fn distances(places: &[Coordinates]) -> Rc<[f64]> {
    places.iter().flat_map(|from| places.iter().map(|to| from.distance_km(*to))).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const fn at(latitude: f64, longitude: f64) -> Coordinates {
        Coordinates { latitude, longitude }
    }

    const TOKYO: Coordinates = at(35.6895, 139.6917);
    const LONDON: Coordinates = at(51.5074, -0.1278);

    #[test]
    fn great_circle_distances_match_published_ones() {
        // The tolerance is 1%, because the published distances are measured on the ellipsoid.
        let new_york = at(40.7128, -74.006);
        for (from, to, km) in
            [(LONDON, TOKYO, 9_560.0), (LONDON, new_york, 5_570.0), (new_york, TOKYO, 10_850.0)]
        {
            let found = from.distance_km(to);
            assert!((found - km).abs() < km / 100.0, "{found} and not {km}");
            assert_eq!(found.to_bits(), to.distance_km(from).to_bits(), "the same both ways");
        }
        assert_eq!(TOKYO.distance_km(TOKYO), 0.0);
        let half = std::f64::consts::PI * EARTH_KM;
        assert!((at(90.0, 0.0).distance_km(at(-90.0, 0.0)) - half).abs() < 1e-6);
        assert!((at(0.0, -180.0).distance_km(at(0.0, 0.0)) - half).abs() < 1e-6);
        assert!(at(12.0, 180.0).distance_km(at(12.0, -180.0)) < 1e-6, "the date line is no gap");
    }
}
