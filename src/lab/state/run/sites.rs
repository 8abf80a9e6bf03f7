//! The sites of a run: their members at the playhead, their names, and their positions on the world map.

use std::borrow::Cow;

use netsplit_scenario::Scenario;
use netsplit_scenario::model::Step;
use netsplit_scenario::model::cities::{CITIES, City};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::{Coordinates, SiteAction};

use super::projection::{project, sum};
use super::{Run, texts};

/// A site within this distance of a city counts as being there. It is 5 ms of round trip.
pub(crate) const SAME_CITY_KM: f64 = 500.0;
/// A site that is farther than this from a city isn't called near it.
const NEAR_KM: f64 = 1_500.0;

/// The site of an absent node or client in [`Run::placed`].
pub(super) const NOWHERE: SiteId = SiteId(u16::MAX);

impl Run {
    pub fn has_sites(&self) -> bool {
        !self.frame.sites.is_empty()
    }

    pub(crate) fn site_of(&self, endpoint: Endpoint) -> Option<SiteId> {
        self.placed().site_of(endpoint)
    }

    /// The scenario with each node and client at its site at the playhead. Its script may be empty, so read the session's script.
    pub(crate) fn placed(&self) -> &Scenario {
        self.relocated.as_ref().unwrap_or(self.session.scenario())
    }

    /// The name that users read: see [`Self::place_name`]. Hooks and files use [`Self::names`].
    pub fn node_name(&self, node: NodeId) -> &str {
        self.place_name(node.into())
    }

    /// Like [`Self::placed`], at the time of a step of the script.
    pub(crate) fn placed_before(&self, step: &Step) -> Cow<'_, Scenario> {
        let scenario = self.session.scenario();
        scenario.placed_after(
            scenario.script.iter().take_while(|other| *other != step && other.at <= step.at).count(),
        )
    }

    /// Whether a site has a node or a client at the playhead. Otherwise the lab doesn't show it.
    pub(crate) fn is_occupied(&self, site: SiteId) -> bool {
        let placed = self.placed();
        placed.nodes_at(site).next().is_some() || placed.clients.iter().any(|client| client.region == site.0)
    }

    pub(crate) fn occupied_sites(&self) -> Vec<SiteId> {
        self.session.scenario().site_ids().filter(|site| self.is_occupied(*site)).collect()
    }

    /// The occupied site that the map shows under this name.
    pub(crate) fn find_site(&self, name: &str) -> Option<SiteId> {
        self.occupied_sites().into_iter().find(|site| self.names.site(*site) == name)
    }

    fn follow_membership(&mut self) {
        // The arrangement of tiles needs a site for every client.
        let has_site = |one: Endpoint| self.is_present(one) || self.session.scenario().partitioning.is_some();
        let all = self.names.endpoints().into_iter().zip(&self.frame.membership);
        let sites: Vec<SiteId> = all.map(|(one, site)| if has_site(one) { *site } else { NOWHERE }).collect();
        let placed = self.placed();
        let regions =
            placed.nodes.iter().map(|node| node.region).chain(placed.clients.iter().map(|one| one.region));
        if regions.zip(&sites).all(|(region, site)| region == site.0) {
            return;
        }
        let mut placed = self.session.scenario().clone();
        placed.script.clear();
        for (endpoint, site) in self.names.endpoints().into_iter().zip(&sites) {
            if placed.site_of(endpoint) != Some(*site) {
                placed.put_at(endpoint, *site);
            }
        }
        self.relocated = Some(placed);
    }

    /// Converts the frame's positions from site-relative to map-relative, and updates the names of moved sites.
    pub(crate) fn project_sites(&mut self) {
        if self.frame.sites.is_empty() {
            return;
        }
        self.follow_membership();
        for site in self.session.scenario().site_ids() {
            let name = self.site_name(site, self.frame.sites[site.index()]);
            self.names.sites[site.index()] = name;
        }
        let middles: Vec<Position> = self.frame.sites.iter().map(|site| project(*site)).collect();
        let nodes = self.frame.nodes.iter_mut().map(|node| &mut node.position);
        let clients = self.frame.clients.iter_mut().map(|client| &mut client.position);
        for (position, site) in nodes.chain(clients).zip(&self.frame.membership) {
            *position = sum(*position, middles[site.index()]);
        }
    }

    /// A site that is named after a city takes the name of the nearest free city when it is moved. The scenario keeps the
    /// old name.
    pub(crate) fn site_name(&self, site: SiteId, at: Coordinates) -> String {
        let sites = &self.session.scenario().sites;
        let own = &sites[site.index()];
        // “Move to…” puts a site exactly at a city, which may be a close neighbour.
        let is_near = at.distance_km(own.place) < SAME_CITY_KM && CITIES.iter().all(|city| city.place != at);
        if at == own.place || is_near || City::find(&own.name).is_none() {
            return own.name.clone();
        }
        let mut nearest = (f64::MAX, own.name.clone());
        for city in CITIES {
            let km = city.place.distance_km(at);
            if km < nearest.0 {
                let name = city.site_name();
                // Of two moved sites, the first one gets the name.
                let is_taken = (0..).map(SiteId).zip(sites).any(|(id, other)| {
                    id != site
                        && (other.name == name || id < site && self.names.site(id) == name)
                        && self.is_occupied(id)
                });
                if !is_taken {
                    nearest = (km, name);
                }
            }
        }
        nearest.1
    }

    /// Such as `near Singapore` or `east of Quebec`. `None` unless the site is outside the city that it takes its name from.
    pub(crate) fn away_from_city(&self, site: SiteId, at: Coordinates) -> Option<String> {
        let (own, name) = (&self.session.scenario().sites[site.index()], self.site_name(site, at));
        // A new site is named after the nearest city, however far that is. A file may mean another London.
        let city = if name == own.name { City::nearest(own.place) } else { City::find(&name)? };
        let km = city.place.distance_km(at);
        if km <= SAME_CITY_KM || !name.starts_with(&city.site_name()) {
            return None;
        }
        let north = at.latitude - city.place.latitude;
        let east = ((at.longitude - city.place.longitude + 540.0) % 360.0 - 180.0)
            * libm::cos(at.latitude.midpoint(city.place.latitude).to_radians());
        Some(match (north.abs() > east.abs(), north > 0.0, east > 0.0) {
            _ if km <= NEAR_KM => texts::near(name),
            (true, true, _) => texts::north_of(name),
            (true, false, _) => texts::south_of(name),
            (false, _, true) => texts::east_of(name),
            (false, _, false) => texts::west_of(name),
        })
    }

    /// The header of a site's card if the site is at this place, such as `Tokyo` or `near Singapore`.
    pub(crate) fn site_title(&self, site: SiteId, at: Coordinates) -> String {
        match self.away_from_city(site, at) {
            None => self.site_name(site, at),
            Some(_) if self.is_remote_shop(at) => texts::REMOTE_SHOP.to_owned(),
            Some(place) => place,
        }
    }

    pub(crate) fn is_remote_shop(&self, at: Coordinates) -> bool {
        self.has_shops() && CITIES.iter().all(|city| city.place.distance_km(at) > NEAR_KM)
    }

    /// The site that an action moves. A site that is dropped on another follows its nodes there, one endpoint at a time.
    pub(crate) fn moved_site(&self, action: &Action) -> Option<SiteId> {
        match *action {
            Action::Site(site, SiteAction::Move(_)) => Some(site),
            Action::Relocate(endpoint, _) => {
                self.session.scenario().site_of(endpoint).filter(|site| {
                    endpoint.node().is_some() || self.placed().nodes_at(*site).next().is_none()
                })
            }
            _ => None,
        }
    }
}
