//! Places the characters around the shops, in a run that comes from the scenes page. The scenario marks such a run with a
//! single number: the seat that the scene was about.

use netsplit_sim::ids::{ClientId, Endpoint};

use crate::map::Map;
use crate::map::layout::detail::Extent;
use crate::map::picture::{CLIENT_RADIUS, NODE_RADIUS};
use crate::state::geometry::{Point, Rect};

/// The least distance of a character from nodes and from other characters, in pixels.
const APART: f64 = NODE_RADIUS + CLIENT_RADIUS + 32.0;
/// Fractions of that distance to try if there is no room.
const CLOSER: [f64; 3] = [1.0, 0.75, 0.55];
/// The directions to try around a character's position: in front of it first, then beside it.
const AROUND: [(f64, f64); 8] = [
    (0.0, 1.0),
    (-0.75, 0.8),
    (0.75, 0.8),
    (-1.0, 0.0),
    (1.0, 0.0),
    (0.0, -1.0),
    (-0.75, -0.8),
    (0.75, -0.8),
];

impl Map<'_> {
    /// The point for a character: its position on the map if that is free, or else in front of it. This keeps it clear of nodes
    /// and other characters.
    pub(crate) fn standing_point(&self, client: ClientId) -> Point {
        let shop =
            |node: Endpoint| (self.layout_point(node), self.extent(node).around(self.layout_point(node)));
        let mut taken: Vec<(Point, Rect)> =
            self.run.frame.nodes.iter().map(|node| shop(node.id.into())).collect();
        for person in self.run.frame.clients.iter().filter(|person| self.run.is_client_shown(person.id)) {
            // If several share a position, there is more room around the second candidate.
            let places = [self.state.view.point(person.position), self.layout_point(person.id.into())];
            let extent = self.extent(person.id.into());
            let at = self.free_near(places, extent, &taken).unwrap_or(places[1]);
            taken.push((at, extent.around(at)));
            if person.id == client {
                break;
            }
        }
        taken.pop().unwrap_or_default().0
    }

    fn free_near(&self, places: [Point; 2], extent: Extent, taken: &[(Point, Rect)]) -> Option<Point> {
        let size = self.state.size;
        for near in CLOSER {
            for place in places {
                for steps in [0..9, 9..24] {
                    for (x, y) in AROUND {
                        for step in steps.clone() {
                            let far = f64::from(step) * APART / 4.0;
                            let at = Point::new(place.x + x * far, place.y + y * far);
                            let room = extent.around(at);
                            let is_clear = |(other, its): &(Point, Rect)| {
                                // The extent has room for a label, which most people in a crowd don't have.
                                let may_overlap = near <= CLOSER[2];
                                other.distance(at) >= near * APART
                                    && (may_overlap || its.overlap(&room) == 0.0)
                            };
                            if room.inside(size) && taken.iter().all(is_clear) {
                                return Some(at);
                            }
                        }
                    }
                }
            }
        }
        None
    }
}
