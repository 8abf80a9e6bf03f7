//! The places where a node or a client can be added.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::cities::{CITIES, City};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::Coordinates;

use super::{Newcomer, texts};
use crate::design::setup::headline::placement::next_city;
use crate::design::setup::relocation::new_site_at;
use crate::design::setup::relocation::vacant_site_at;
use crate::state::run::Run;
use crate::state::run::projection::unproject;

#[derive(Clone, Debug, PartialEq)]
pub enum Place {
    /// A site or a city. The two runs of a comparison may number their sites differently.
    Named(String),
    Land(Coordinates),
    /// In a run without sites.
    At(Position),
    Anywhere,
    /// A sharded cluster's node that is already on the map.
    Standby(NodeId),
}

impl Place {
    /// The place of a click at this position on the map, which may have hit a site.
    pub(crate) fn on_map(run: &Run, site: Option<SiteId>, position: Position) -> Self {
        match site {
            Some(site) => Self::Named(run.names.site(site).to_owned()),
            None if run.has_sites() => Self::Land(unproject(position)),
            None => Self::At(position),
        }
    }

    /// The site at this place, which is added to the scenario if it is new. `None` in a run without sites.
    pub(super) fn site(&self, run: &Run, scenario: &mut Scenario) -> Option<SiteId> {
        let first = *run.occupied_sites().first()?;
        let place = match self {
            Self::Named(name) => match (run.find_site(name), City::find(name)) {
                (None, Some(city)) => city.place,
                (site, _) => return site.or(Some(first)),
            },
            Self::Land(place) => *place,
            _ => return Some(first),
        };
        vacant_site_at(run, place).or_else(|| {
            scenario.sites.push(new_site_at(run, place));
            Some(SiteId(scenario.sites.len() as u16 - 1))
        })
    }

    pub(super) fn position(&self, run: &Run) -> Option<Position> {
        match self {
            Self::At(position) if !run.has_sites() => Some(*position),
            _ => None,
        }
    }
}

/// The places that get a button, with their labels. The first is the most likely, and there is always one.
pub fn suggested_places(run: &Run, newcomer: Newcomer) -> Vec<(String, Place)> {
    let named = |name: String| (name.clone(), Place::Named(name));
    let mut places = Vec::new();
    if newcomer == Newcomer::Node && run.shows_shards() {
        let members = run.members();
        let standby =
            run.frame.nodes.iter().find(|node| node.status == Status::Up && !members.contains(&node.id));
        places.extend(standby.map(|node| (texts::standby(run.node_name(node.id)), Place::Standby(node.id))));
        // If sites say how many replicas they hold, a new site would hold none.
        let city =
            next_city(run).filter(|_| run.session.scenario().sites.iter().all(|site| site.replicas == 0));
        places.extend(city.map(|city| named(city.site_name())));
    }
    let mut sites = run.occupied_sites();
    sites.put_in_order_by_key(|site| run.placed().nodes_at(*site).count());
    places.extend(sites.into_iter().map(|site| named(run.names.site(site).to_owned())));
    if !run.has_sites() {
        places.push((texts::ANYWHERE.to_owned(), Place::Anywhere));
    }
    places
}

/// The cities without a site, each with its name for [`Place::Named`].
pub fn other_cities(run: &Run) -> Vec<(String, String)> {
    let mut cities: Vec<_> = CITIES.iter().map(|city| (city.site_name(), city.name.to_owned())).collect();
    cities.retain(|(name, _)| run.has_sites() && run.find_site(name).is_none());
    cities.put_in_order();
    cities
}
