//! Computes the pixel positions of everything on the map.

pub(crate) mod cables;
pub mod cards;
pub mod detail;
pub(crate) mod placement;
pub(crate) mod routes;
mod separation;
pub(crate) mod shops;
pub(crate) mod sites;
pub(crate) mod still;
pub mod tiles;
pub mod watching;

use netsplit_sim::frame::LinkFrame;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::setup::Position;

use super::Map;
use crate::state::geometry::Point;

impl Map<'_> {
    /// An endpoint's position, or its drag position while it is dragged.
    pub fn shown_at(&self, endpoint: Endpoint) -> Position {
        match self.state.moving {
            Some((moving, place)) if moving == endpoint => place,
            _ => self.run.place_of(endpoint),
        }
    }

    /// The length to show for a link. Without sites it is the drawn length, even while an end is dragged.
    pub fn km(&self, link: &LinkFrame) -> f64 {
        match self.run.site_of(link.a).zip(self.run.site_of(link.b)) {
            Some((a, b)) if a != b => self.site_shown_at(a).distance_km(self.site_shown_at(b)),
            _ if self.shows_world() => link.distance_km,
            _ => self.shown_at(link.a).distance_km(self.shown_at(link.b)),
        }
    }

    /// The point at which an endpoint is drawn.
    pub fn point_of(&self, endpoint: Endpoint) -> Point {
        let is_moving = self.state.moving.is_some_and(|(moving, _)| moving == endpoint);
        match endpoint.client().filter(|client| self.run.is_client_shown(*client) && !is_moving) {
            Some(client) if self.run.is_from_scene() && !self.run.has_sites() && !self.is_tiled() => {
                self.standing_point(client)
            }
            _ => self.layout_point(endpoint),
        }
    }

    /// The endpoint that the user is dragging or has selected.
    pub(crate) fn chosen_endpoint(&self) -> Option<Endpoint> {
        self.state.moving.map(|(endpoint, _)| endpoint).or(self.run.selected_endpoint())
    }
}

#[cfg(test)]
mod tests {
    use netsplit_scenario::Scenario;
    use netsplit_scenario::model::{Client, Node};
    use netsplit_sim::ids::{ClientId, NodeId};

    use super::*;
    use crate::shell::tests::driver::Driver;
    use crate::state::geometry::Size;
    use crate::state::run::side::Side;

    #[test]
    fn endpoints_without_positions_do_not_overlap() {
        for (nodes, clients) in [(1, 1), (1, 4), (2, 1), (3, 3), (5, 3), (7, 5)] {
            let scenario = Scenario {
                nodes: (0..nodes).map(|n| Node::new(format!("n{n}"), Position::default())).collect(),
                clients: (0..clients).map(|n| Client::new(format!("c{n}"), Position::default())).collect(),
                ..Scenario::default()
            };
            let mut lab = crate::shell::tests::lab();
            lab.resize(Size { width: 900.0, height: 620.0 });
            assert!(lab.load(scenario));
            let endpoints =
                (0..nodes).map(|n| Endpoint::from(NodeId(n))).chain((0..clients).map(|n| ClientId(n).into()));
            let points: Vec<_> = endpoints.map(|endpoint| lab.map(Side::A).point_of(endpoint)).collect();
            for (place, a) in points.iter().enumerate() {
                for b in &points[..place] {
                    assert!(a.distance(*b) > 60.0, "{nodes} nodes, {clients} clients: {a:?} {b:?}");
                }
            }
        }
    }
}
