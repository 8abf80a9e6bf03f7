//! Sites on the stage, at two scales. On the map of the world each is a plate, and only the ways between plates are to scale.
//! Inside a site its machines are to scale, and the other sites are signs at the edge.

use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::{Coordinates, Together};

use crate::geometry::{Point, Rect};
use crate::map::Map;
use crate::run::projection::{EDGE_KM, difference, project, sum, unproject};

/// Of the map, in pixels.
const WIDEST: f64 = 60_000.0;

impl Map<'_> {
    pub fn shows_world(&self) -> bool {
        self.run.has_sites() && self.state.inside.is_none()
    }

    /// The site whose plate or sign stands for an endpoint; `None` if it is drawn at its own place.
    pub(crate) fn card_of(&self, endpoint: Endpoint) -> Option<SiteId> {
        self.run.site_of(endpoint).filter(|site| Some(*site) != self.state.inside)
    }

    pub fn card(&self, site: SiteId) -> Option<Rect> {
        self.layout().cards.iter().find(|card| card.site == site).map(|card| card.ground)
    }

    pub(crate) fn is_drawn(&self, endpoint: Endpoint) -> bool {
        endpoint.client().is_none_or(|client| self.run.is_client_shown(client))
            && self.state.inside.is_none_or(|site| self.run.site_of(endpoint) == Some(site))
    }

    /// A site's only machine takes the site along.
    pub(crate) fn is_its_site(&self, endpoint: Endpoint) -> bool {
        let is_alone = |site| self.run.session.scenario().nodes_at(site).map(Endpoint::from).eq([endpoint]);
        self.card_of(endpoint).is_some_and(is_alone)
    }

    /// What moves the endpoint in the hand, or its site, to this place. `None` if it is on its way to another site.
    pub(crate) fn move_action(&self, endpoint: Endpoint, place: Position) -> Option<Action> {
        let Some(site) = self.run.site_of(endpoint) else { return Some(Action::Move(endpoint, place)) };
        if self.state.carries_site {
            return Some(Action::Site(site, Together::Move(self.site_shown_at(site))));
        }
        let within = difference(place, project(self.run.frame.sites[site.index()]));
        self.state.inside.map(|_| Action::Move(endpoint, within))
    }

    /// Where a site is, or where the hand has carried it.
    pub(crate) fn site_shown_at(&self, site: SiteId) -> Coordinates {
        let (at, state) = (self.run.frame.sites[site.index()], self.state);
        match state.moving {
            Some((held, place)) if state.carries_site && self.run.site_of(held) == Some(site) => {
                unproject(sum(project(at), difference(place, self.run.place_of(held))))
            }
            _ => at,
        }
    }

    /// The upper left corner of the world's map and its width. So close that a coast is a straight line, it says nothing.
    pub(crate) fn world(&self) -> Option<(Point, f64)> {
        let corner = Position { x_km: -EDGE_KM, y_km: -EDGE_KM };
        let width = 2.0 * f64::from(EDGE_KM) * self.state.view.scale;
        (self.shows_world() && width < WIDEST).then(|| (self.state.view.point(corner), width))
    }
}
