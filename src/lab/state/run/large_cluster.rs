//! Support for clusters with more nodes than the map can draw in full. There a node is a small unlabelled disc, and only the
//! links of one endpoint are drawn.

use std::f64::consts::TAU;

use netsplit_scenario::Session;
use netsplit_sim::frame::{Frame, LinkFrame};
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::time::Span;

use crate::state::geometry::Point;

/// The most nodes that are drawn in full, with all links between them.
pub const IN_FULL: usize = 32;
/// The radius of an unlabelled disc.
pub const SMALL_RADIUS: f64 = 6.5;

pub(crate) fn is_large_cluster(nodes: usize) -> bool {
    nodes > IN_FULL
}

/// All links of an endpoint.
pub(crate) fn links_of(session: &Session, endpoint: Endpoint) -> Vec<LinkFrame> {
    let (scenario, cluster) = (session.scenario(), session.cluster());
    let nodes = (0..scenario.nodes.len()).map(|node| Endpoint::from(NodeId(node as u16)));
    let clients = (0..scenario.clients.len()).map(|client| ClientId(client as u16).into());
    nodes.chain(clients).filter_map(|other| cluster.link(endpoint, other)).collect()
}

/// The longest link delay, or the longest from the first node if the frame does not have every link.
pub(crate) fn longest_delay(session: &Session, frame: &Frame) -> Span {
    let longest = |links: &[LinkFrame]| links.iter().map(|link| link.floor).max().unwrap_or_default();
    if frame.all_links { longest(&frame.links) } else { longest(&links_of(session, NodeId(0).into())) }
}

/// The point for one of `count` discs that share a position. They are spread evenly over a circle of this radius, like the
/// seeds of a sunflower (Vogel, *A Better Way to Construct the Sunflower Head*, 1979).
pub(crate) fn seed(middle: Point, place: usize, count: usize, radius: f64) -> Point {
    const GOLDEN_SHARE: f64 = 0.381_966_011_250_105;
    let (angle, place) = (TAU * GOLDEN_SHARE * place as f64, place as f64 + 0.5);
    let out = radius * libm::sqrt(place / count as f64);
    Point::new(middle.x + out * libm::cos(angle), middle.y + out * libm::sin(angle))
}
