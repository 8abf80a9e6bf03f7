//! Divides the map's background into a region for each side of a partition.

use netsplit_sim::ids::Endpoint;

use crate::map::Map;
use crate::state::geometry::{Point, Size};

/// The background regions during a partition.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PartitionRegions {
    /// Polygons, each with the number of its side.
    pub pieces: Vec<(u8, Vec<Point>)>,
    /// The borders between different sides.
    pub borders: Vec<[Point; 2]>,
}

/// Computes a region around each site card or each node, and around each client. There are none unless the partition runs
/// between two cards or nodes, or if the cluster is large.
pub(super) fn lands(map: Map<'_>) -> PartitionRegions {
    let (run, layout) = (map.run, map.layout());
    let mut owners: Vec<(Option<u8>, Point)> = Vec::new();
    let owner = |one: Endpoint| (map.side_of(one), map.point_of(one));
    let nodes =
        run.frame.nodes.iter().map(|node| Endpoint::from(node.id)).filter(|node| run.is_present(*node));
    if nodes.clone().all(|node| map.side_of(node).is_none()) {
        return PartitionRegions::default();
    }
    owners.extend(nodes.filter(|node| map.card_of(*node).is_none() && !map.is_crowded()).map(owner));
    owners.extend(layout.cards.iter().map(|card| (map.side_of_site(card.site), card.ground.centre())));
    let mut sides = owners.iter().filter_map(|(side, _)| *side);
    if sides.next().is_none_or(|first| sides.all(|side| side == first)) {
        return PartitionRegions::default();
    }
    let clients = run.frame.clients.iter().map(|client| Endpoint::from(client.id));
    let has_regions = map.shows_world() || !map.is_crowded();
    owners.extend(clients.filter(|client| has_regions && map.is_drawn(*client)).map(owner));
    regions(&owners, map.state.size)
}

/// The region of an owner that has no side gets neither a tint nor a border, because messages pass through it.
pub(super) fn regions(owners: &[(Option<u8>, Point)], size: Size) -> PartitionRegions {
    let mut lands = PartitionRegions::default();
    for &(side, at) in owners {
        let Some(side) = side else { continue };
        let corners = voronoi_cell(at, owners.iter().map(|(_, at)| *at), size);
        for (&from, &to) in corners.iter().zip(corners.iter().cycle().skip(1)) {
            let middle = from.lerp(to, 0.5);
            let is_as_near = |other: Point| (other.distance(middle) - at.distance(middle)).abs() < 0.01;
            if owners.iter().any(|(other, place)| *other > Some(side) && is_as_near(*place)) {
                lands.borders.push([from, to]);
            }
        }
        lands.pieces.push((side, corners));
    }
    lands
}

/// The corners of a point's Voronoi cell: the part of the map that is nearer to it than to any of the others. It is clipped
/// against one half-plane after another (Sutherland and Hodgman).
fn voronoi_cell(at: Point, others: impl Iterator<Item = Point>, Size { width, height }: Size) -> Vec<Point> {
    let bounds = [(0.0, 0.0), (width, 0.0), (width, height), (0.0, height)].map(|(x, y)| Point::new(x, y));
    others.fold(bounds.into(), |corners: Vec<Point>, other| {
        let half = at.lerp(other, 0.5);
        let beyond =
            |point: Point| (point.x - half.x) * (other.x - at.x) + (point.y - half.y) * (other.y - at.y);
        let mut kept = Vec::new();
        for (&from, &to) in corners.iter().zip(corners.iter().cycle().skip(1)) {
            let (first, second) = (beyond(from), beyond(to));
            kept.extend((first <= 0.0).then_some(from));
            kept.extend((first * second < 0.0).then(|| from.lerp(to, first / (first - second))));
        }
        kept
    })
}
