//! Sites on the stage, at two scales. On the map of the world each is a plate, and only the ways between plates are to scale.
//! Inside a site its machines are to scale, and the other sites are signs at the edge.

use netsplit_scenario::model::cities::{CITIES, City};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::{Coordinates, Together};

use crate::geometry::{Point, Rect};
use crate::map::layout::plates::{difference, sum};
use crate::run::Run;
use crate::run::projection::{EDGE_KM, on_the_globe, on_the_map};
use crate::texts::runs as texts;

/// Of the map, in pixels.
const WIDEST: f64 = 60_000.0;
/// A site within this distance of a city counts as being there. It is 5 ms of round trip.
const SAME_CITY_KM: f64 = 500.0;

impl Run {
    pub fn has_sites(&self) -> bool {
        !self.frame.sites.is_empty()
    }

    pub(crate) fn site_of(&self, endpoint: Endpoint) -> Option<SiteId> {
        self.session.scenario().site_of(endpoint)
    }

    pub fn is_on_the_map(&self) -> bool {
        self.has_sites() && self.ground.inside.is_none()
    }

    /// The site whose plate or sign stands for an endpoint; `None` if it is drawn at its own place.
    pub(crate) fn plate_of(&self, endpoint: Endpoint) -> Option<SiteId> {
        self.site_of(endpoint).filter(|site| Some(*site) != self.ground.inside)
    }

    pub fn plate(&self, site: SiteId) -> Option<Rect> {
        self.layout().plates.iter().find(|plate| plate.site == site).map(|plate| plate.ground)
    }

    pub(crate) fn is_drawn(&self, endpoint: Endpoint) -> bool {
        endpoint.client().is_none_or(|client| self.is_on_stage(client))
            && self.ground.inside.is_none_or(|site| self.site_of(endpoint) == Some(site))
    }

    /// With sites, positions count from the middle of the map from here on, and no longer from that of each site.
    pub(crate) fn put_on_the_map(&mut self) {
        if self.frame.sites.is_empty() {
            return;
        }
        for site in self.session.scenario().site_ids() {
            let name = self.site_name(site, self.frame.sites[site.index()]).0;
            self.names.sites[site.index()] = name;
        }
        let middles: Vec<Position> = self.frame.sites.iter().map(|site| on_the_map(*site)).collect();
        let scenario = self.session.scenario();
        let nodes = self.frame.nodes.iter_mut().map(|node| &mut node.position);
        let clients = self.frame.clients.iter_mut().map(|client| &mut client.position);
        let regions = scenario
            .nodes
            .iter()
            .map(|node| node.region)
            .chain(scenario.clients.iter().map(|one| one.region));
        for (position, region) in nodes.chain(clients).zip(regions) {
            *position = sum(*position, middles[usize::from(region)]);
        }
    }

    /// A site that is named after a city takes the name of the nearest free city when it is moved. The scenario keeps the
    /// old name. Also returns whether the site is far from that city.
    fn site_name(&self, site: SiteId, at: Coordinates) -> (String, bool) {
        let sites = &self.session.scenario().sites;
        let own = &sites[site.index()];
        if at == own.place || at.distance_km(own.place) < SAME_CITY_KM || City::find(&own.name).is_none() {
            return (own.name.clone(), false);
        }
        let mut nearest = (f64::MAX, own.name.clone());
        for city in CITIES {
            let km = city.place.distance_km(at);
            if km < nearest.0 {
                let name = city.site_name();
                // Of two moved sites, the first one gets the name.
                let is_taken = sites.iter().any(|other| other.name == name && name != own.name)
                    || self.names.sites[..site.index()].contains(&name);
                if !is_taken {
                    nearest = (km, name);
                }
            }
        }
        (nearest.1, nearest.0 > SAME_CITY_KM)
    }

    /// The header of a site's card if the site is at this place, such as `Tokyo` or `near Singapore`.
    pub(crate) fn site_title(&self, site: SiteId, at: Coordinates) -> String {
        let (name, is_far) = self.site_name(site, at);
        if is_far { texts::near(name) } else { name }
    }

    /// Such as `Move to Singapore`, or `Move dc2` if the site keeps its name.
    pub(crate) fn describe_move(&self, site: SiteId, to: Coordinates) -> String {
        let name = self.site_name(site, to).0;
        if name == self.session.names().site(site) { texts::move_site(name) } else { texts::move_to(name) }
    }

    /// A site's only machine takes the site along.
    pub(crate) fn is_its_site(&self, endpoint: Endpoint) -> bool {
        let is_alone = |site| self.session.scenario().nodes_at(site).map(Endpoint::from).eq([endpoint]);
        self.plate_of(endpoint).is_some_and(is_alone)
    }

    /// What moves the endpoint in the hand, or its site, to this place. `None` if it is on its way to another site.
    pub(crate) fn to_move(&self, endpoint: Endpoint, place: Position) -> Option<Action> {
        let Some(site) = self.site_of(endpoint) else { return Some(Action::Move(endpoint, place)) };
        if self.ground.attention.carries_site {
            return Some(Action::Site(site, Together::Move(self.site_shown_at(site))));
        }
        let within = difference(place, on_the_map(self.frame.sites[site.index()]));
        self.ground.inside.map(|_| Action::Move(endpoint, within))
    }

    /// Where a site is, or where the hand has carried it.
    pub(crate) fn site_shown_at(&self, site: SiteId) -> Coordinates {
        let (at, attention) = (self.frame.sites[site.index()], &self.ground.attention);
        match attention.moving {
            Some((held, place)) if attention.carries_site && self.site_of(held) == Some(site) => {
                on_the_globe(sum(on_the_map(at), difference(place, self.place_of(held))))
            }
            _ => at,
        }
    }

    /// The upper left corner of the world's map and its width. So close that a coast is a straight line, it says nothing.
    pub(crate) fn map(&self) -> Option<(Point, f64)> {
        let corner = Position { x_km: -EDGE_KM, y_km: -EDGE_KM };
        let width = 2.0 * f64::from(EDGE_KM) * self.ground.view.scale;
        (self.is_on_the_map() && width < WIDEST).then(|| (self.ground.view.point(corner), width))
    }
}
