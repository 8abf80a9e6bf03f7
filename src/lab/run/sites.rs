//! The sites of a run: their names, and their positions on the world map.

use netsplit_scenario::model::cities::{CITIES, City};
use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::Coordinates;

use super::projection::{project, sum};
use super::{Run, texts};

/// A site within this distance of a city counts as being there. It is 5 ms of round trip.
const SAME_CITY_KM: f64 = 500.0;

impl Run {
    pub fn has_sites(&self) -> bool {
        !self.frame.sites.is_empty()
    }

    pub(crate) fn site_of(&self, endpoint: Endpoint) -> Option<SiteId> {
        self.session.scenario().site_of(endpoint)
    }

    /// Converts the frame's positions from site-relative to map-relative, and updates the names of moved sites.
    pub(crate) fn project_sites(&mut self) {
        if self.frame.sites.is_empty() {
            return;
        }
        for site in self.session.scenario().site_ids() {
            let name = self.site_name(site, self.frame.sites[site.index()]).0;
            self.names.sites[site.index()] = name;
        }
        let middles: Vec<Position> = self.frame.sites.iter().map(|site| project(*site)).collect();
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
    pub(super) fn site_name(&self, site: SiteId, at: Coordinates) -> (String, bool) {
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
}
