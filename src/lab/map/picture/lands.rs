//! Divides the map's background into a region for each side of a partition.

use netsplit_sim::ids::Endpoint;

use crate::geometry::{Point, Size};
use crate::map::Map;
use crate::map::layout::cards::SiteCard;

/// The background regions during a partition.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct PartitionRegions {
    /// Polygons, each with the number of its side.
    pub pieces: Vec<(u8, Vec<Point>)>,
    /// The borders between different sides.
    pub borders: Vec<[Point; 2]>,
}

/// Computes a region around each site card, or each node. There are none if the partition runs through a card or a large
/// cluster.
pub(super) fn lands(map: Map<'_>, cards: &[SiteCard]) -> PartitionRegions {
    let loose = map.run.frame.nodes.iter().map(|node| Endpoint::from(node.id));
    let loose = loose.filter(|node| map.card_of(*node).is_none() && !map.is_crowded());
    let mut owners: Vec<_> =
        loose.filter_map(|node| Some((map.run.side_of(node)?, map.point_of(node)))).collect();
    owners.extend(cards.iter().filter_map(|card| Some((card.side?, card.ground.centre()))));
    let mut lands = PartitionRegions::default();
    if owners.iter().all(|(side, _)| *side == owners[0].0) {
        return lands;
    }
    for &(side, at) in &owners {
        let corners = voronoi_cell(at, owners.iter().map(|(_, at)| *at), map.state.size);
        for (&from, &to) in corners.iter().zip(corners.iter().cycle().skip(1)) {
            let middle = from.lerp(to, 0.5);
            let is_as_near = |other: Point| (other.distance(middle) - at.distance(middle)).abs() < 0.01;
            if owners.iter().any(|(other, place)| *other > side && is_as_near(*place)) {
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
