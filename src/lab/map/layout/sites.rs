//! Sites on the map, at two scales. On the world map each site is a card, and only the distances between cards are to scale.
//! Inside a site its nodes are to scale, and the other sites are labels at the edge.

use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::{Coordinates, SiteAction};

use crate::map::{Map, texts};
use crate::state::geometry::{Point, Rect};
use crate::state::run::projection::{EDGE_KM, difference, project, sum, unproject};

/// The greatest width at which the world map is drawn, in pixels.
const WIDEST: f64 = 60_000.0;
const CAMPUS_KM: f64 = 100.0;
/// How far from a site's card, sideways and downwards, a dropped endpoint still joins that site.
const DROP_REACH: (f64, f64) = (24.0, 70.0);

impl Map<'_> {
    /// The site that fills the map. A sharded cluster's only site always does, so that its tiles have all the room.
    pub(crate) fn inside(&self) -> Option<SiteId> {
        let membership = &self.run.frame.membership;
        let is_only = |site: &SiteId| {
            self.run.has_sites() && self.wants_tiles() && membership.iter().all(|other| other == site)
        };
        self.state.inside.or_else(|| membership.first().copied().filter(is_only))
    }

    pub fn shows_world(&self) -> bool {
        self.run.has_sites() && self.inside().is_none()
    }

    /// The site on whose card or label an endpoint is shown; `None` if it is drawn at its own position.
    pub(crate) fn card_of(&self, endpoint: Endpoint) -> Option<SiteId> {
        self.run.site_of(endpoint).filter(|site| Some(*site) != self.inside())
    }

    pub fn card(&self, site: SiteId) -> Option<Rect> {
        self.layout().cards.iter().find(|card| card.site == site).map(|card| card.ground)
    }

    /// The site whose card, or whose row of clients, is at a point.
    pub(crate) fn site_near(&self, at: Point) -> Option<SiteId> {
        let (layout, reach) = (self.layout(), Rect::around(at, DROP_REACH.0, DROP_REACH.1));
        let near = layout.cards.iter().filter(|card| card.ground.overlap(&reach) > 0.0);
        near.min_by(|one, other| one.ground.distance(at).total_cmp(&other.ground.distance(at)))
            .map(|card| card.site)
    }

    pub(crate) fn is_drawn(&self, endpoint: Endpoint) -> bool {
        self.run.is_present(endpoint)
            && endpoint
                .client()
                .is_none_or(|client| self.run.is_client_shown(client) && !self.is_only_in_row(client))
            && self.inside().is_none_or(|site| self.run.site_of(endpoint) == Some(site))
    }

    /// Whether the endpoint is its site's only node. Dragging it then moves the site too.
    pub(crate) fn is_its_site(&self, endpoint: Endpoint) -> bool {
        let is_alone = |site| self.run.placed().nodes_at(site).map(Endpoint::from).eq([endpoint]);
        self.card_of(endpoint).is_some_and(is_alone)
    }

    /// The action that moves the dragged endpoint, or its site, to this position. `None` if it is being dragged to another
    /// site.
    pub(crate) fn move_action(&self, endpoint: Endpoint, place: Position) -> Option<Action> {
        let Some(site) = self.run.site_of(endpoint) else { return Some(Action::Move(endpoint, place)) };
        if self.state.carries_site {
            return Some(Action::Site(site, SiteAction::Move(self.site_shown_at(site))));
        }
        let within = difference(place, project(self.run.frame.sites[site.index()]));
        self.inside().map(|_| Action::Move(endpoint, within))
    }

    /// A site's position, or its drag position while it is dragged.
    pub(crate) fn site_shown_at(&self, site: SiteId) -> Coordinates {
        let (at, state) = (self.run.frame.sites[site.index()], self.state);
        match state.moving {
            Some((held, place)) if state.carries_site && self.run.site_of(held) == Some(site) => {
                unproject(sum(project(at), difference(place, self.run.place_of(held))))
            }
            _ => at,
        }
    }

    /// Such as `n3 in Tokyo` or `n3 near Singapore`, for screen readers. It follows a drag.
    pub(crate) fn located_name(&self, endpoint: Endpoint) -> String {
        let name = self.run.names.endpoint(endpoint);
        let site = self.run.site_of(endpoint).filter(|site| site.index() < self.run.frame.sites.len());
        let Some((site, at)) = site.map(|site| (site, self.site_shown_at(site))) else {
            return name.to_owned();
        };
        match (self.run.away_from_city(site, at), self.run.site_name(site, at)) {
            (Some(place), _) => format!("{name} {place}"),
            (None, city) if city != name => texts::in_city(name, city),
            _ => name.to_owned(),
        }
    }

    /// The columns of the matrix that places the world map's image, and the image's width. `None` if the view is zoomed in so
    /// far that coasts are straight lines.
    pub(crate) fn world(&self) -> Option<([Point; 3], f64)> {
        let axis = |x, y| self.state.view.orientation.apply(Point::new(x, y));
        let corner = Position { x_km: -EDGE_KM, y_km: -EDGE_KM };
        let width = 2.0 * f64::from(EDGE_KM) * self.state.view.scale;
        (self.shows_world() && width < WIDEST && !self.is_tiled_campus())
            .then(|| ([axis(1.0, 0.0), axis(0.0, 1.0), self.state.view.point(corner)], width))
    }

    /// Whether tiles are shown, and all sites are in one city. Their places are schematic, so a coastline would be misleading.
    fn is_tiled_campus(&self) -> bool {
        let (sites, place) = (self.run.occupied_sites(), |site: SiteId| self.run.frame.sites[site.index()]);
        self.is_tiled() && sites.iter().all(|site| place(*site).distance_km(place(sites[0])) < CAMPUS_KM)
    }
}
