//! A run that comes from the theatre, so that people meet the cast again: shops, people, and the seat
//! that the scene was about. What the run's scenario says of it is one number, the seat.

use netsplit_scenes::theatre::recorder::OTHERS;
use netsplit_sim::frame::ClientFrame;
use netsplit_sim::ids::{ClientId, Endpoint, Key, OpId};

use crate::geometry::{Point, Rect};
use crate::map::layout::detail::Extent;
use crate::map::picture::{CLIENT_RADIUS, NODE_RADIUS};
use crate::run::Run;
use crate::run::value_colours::Seen;
use crate::texts::runs as texts;
use crate::{describe, units};

/// The hues of the cast, as the theatre's style sheet has them.
const CAST: [(&str, u8); 3] = [("Ada", 0), ("Bo", 2), ("Chie", 1)];
/// The most shops with signs.
const SHOPS: usize = 6;
/// A person nearer than this to a shop stands at it.
const COUNTER_KM: f64 = 50.0;
/// People stand at least this far from machines and from each other, in pixels.
const APART: f64 = NODE_RADIUS + CLIENT_RADIUS + 32.0;
/// As shares of that, if there is no room.
const CLOSER: [f64; 3] = [1.0, 0.75, 0.55];
/// Where somebody may stand around their place: in front of it first, and then beside it.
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

impl Run {
    pub fn is_theatre(&self) -> bool {
        self.session.scenario().seat.is_some()
    }

    /// Whether nodes have signs, as far as there is room for them.
    pub(crate) fn has_shops(&self) -> bool {
        self.is_theatre() && self.frame.nodes.len() <= SHOPS
    }

    /// The key that the stage shows first.
    pub(crate) fn first_key(&self) -> Key {
        self.session.scenario().seat.unwrap_or(Key(0))
    }

    /// The client that owns all seats sold in advance is nobody that people know.
    pub fn is_on_stage(&self, client: ClientId) -> bool {
        !self.is_theatre() || self.names.client(client) != OTHERS
    }

    /// The hue of each client; empty for any other run.
    pub(crate) fn cast(&self) -> Vec<u8> {
        let of = |name: &String| CAST.iter().find(|(known, _)| known == name).map_or(3, |(_, hue)| *hue);
        if self.is_theatre() { self.names.clients.iter().map(of).collect() } else { Vec::new() }
    }

    /// Who has a seat that this write sold.
    pub(crate) fn holder(&self, op: Option<OpId>) -> String {
        let client = op.map(|op| self.session.cluster().history().operations[op.index()].client);
        match client {
            // Where the data is split, another machine has the seat.
            None if self.session.is_sharded() => units::NO_SAMPLE.to_owned(),
            None => texts::FREE.to_owned(),
            Some(client) if self.is_on_stage(client) => self.names.client(client).to_owned(),
            Some(_) => texts::SOLD.to_owned(),
        }
    }

    /// Whether somebody has a place of their own on the map, and doesn’t just stand at a shop.
    pub(crate) fn is_placed(&self, client: &ClientFrame) -> bool {
        let shop = self.place_of(client.home.into());
        !self.is_theatre() || client.position.distance_km(shop) > COUNTER_KM
    }

    /// Such as “seat 7”.
    pub(crate) fn shown_key(&self, key: Key) -> String {
        if self.has_shops() { texts::seat(key.0 + 1) } else { describe::key(key) }
    }

    /// What somebody was told about the seat.
    pub(crate) fn told(&self, seen: Seen) -> &'static str {
        match seen {
            Seen::Wrote(_) => texts::BOUGHT_IT,
            Seen::Read(_) => texts::SAW_IT_SOLD,
            _ => texts::SAW_IT_FREE,
        }
    }

    /// Where somebody stands: at their place on the map if it is free, or else in front of it. So nobody lies under a machine
    /// or on somebody else.
    pub(crate) fn stands(&self, client: ClientId) -> Point {
        let shop = |node: Endpoint| (self.lies(node), self.extent(node).around(self.lies(node)));
        let mut taken: Vec<(Point, Rect)> =
            self.frame.nodes.iter().map(|node| shop(node.id.into())).collect();
        for person in self.frame.clients.iter().filter(|person| self.is_on_stage(person.id)) {
            // Where several stand at one place, there is more room around it.
            let places = [self.ground.view.point(person.position), self.lies(person.id.into())];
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
        let size = self.ground.size;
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
