//! Keeps track of the room on the map that is still free for labels, and lists the places to try.

use netsplit_geometry::text_width;
use netsplit_sim::collections::sorting::InOrder;

use super::{Housing, MapPicture};
use crate::map::Map;
use crate::map::layout::cards::SIGN;
use crate::map::layout::detail::{CROWN, Detail};
use crate::state::geometry::{Curve, Point, Rect, Size};

/// A label may cover the border of a card.
const BORDER: f64 = 3.0;

pub(crate) struct Space {
    pub(crate) size: Size,
    /// The cards, the clients and the labels so far.
    pub(crate) taken: Vec<Rect>,
}

impl Space {
    pub(super) fn around_endpoints(map: Map<'_>, picture: &MapPicture) -> Self {
        let mut taken: Vec<Rect> = picture.cards.iter().map(|card| card.ground).collect();
        for node in &picture.nodes {
            let id = node.node.into();
            taken.extend(map.card_of(id).is_none().then(|| map.outline(id)));
            let term = node.term.as_ref().map_or(0.0, |term| text_width(term, 13.0) + 2.0 * BORDER);
            let width = term + if node.has_crown { 32.0 } else { 0.0 };
            if picture.detail == Detail::Cards && node.housing != Housing::Shared && width > 0.0 {
                let centre = node.endpoint.at - (0.0, node.cell.above + SIGN + CROWN / 2.0);
                taken.push(Rect::around(centre, width / 2.0, CROWN / 2.0));
            }
        }
        let clients = picture.clients.iter().filter(|_| !picture.hides_clients);
        taken.extend(clients.map(|client| map.outline(client.client.into())));
        Self { size: picture.size, taken: taken.into_iter().map(|area| area.grown(-BORDER)).collect() }
    }

    pub(crate) fn is_free(&self, area: Rect) -> bool {
        area.inside(self.size) && !self.taken.iter().any(|other| other.overlaps(area))
    }

    /// The first of the places at which a label covers the least.
    pub(crate) fn least_covering(&self, label: Rect, places: &[Point]) -> Point {
        let covered =
            |at: &Point| self.taken.iter().map(|other| other.overlap(&label.centred_on(*at))).sum::<f64>();
        places.iter().copied().min_by(|a, b| covered(a).total_cmp(&covered(b))).unwrap_or(label.centre())
    }

    /// Takes the first of the places at which the label is free, and none of the `lines` crosses it.
    pub(crate) fn claim(&mut self, label: Rect, places: &[Point], lines: &[Curve]) -> Option<Rect> {
        let mut areas = places.iter().map(|at| label.centred_on(*at));
        let free = areas.find(|area| self.is_free(*area) && !lines.iter().any(|line| line.meets(area)));
        self.taken.extend(free);
        free
    }
}

pub(crate) fn nearest_first(mut places: Vec<Point>, at: Point) -> Vec<Point> {
    places.put_in_order_by(|a, b| a.distance(at).total_cmp(&b.distance(at)));
    places
}

/// The wanted place, then places on the curve, and then places beside it.
pub(crate) fn along(curve: Curve, wanted: Point, beside: &[f64]) -> Vec<Point> {
    let across = (curve.to - curve.from).turn_90() / curve.from.distance(curve.to).max(1.0);
    let on = nearest_first((2..=8).map(|tenths| curve.at(f64::from(tenths) / 10.0)).collect(), wanted);
    let mut places = [&[wanted], &on[..]].concat();
    for by in beside {
        places.extend(on.iter().flat_map(|at| [*at + across * *by, *at - across * *by]));
    }
    places
}

/// The places at which a label touches a card, or is this far from it.
pub(crate) fn around(card: Rect, label: Rect, gap: f64) -> Vec<Point> {
    let (x, y) =
        (card.half_width() + label.half_width() + gap, card.half_height() + label.half_height() + gap);
    let sides = |step: i32| {
        let share = f64::from(step) / 6.0;
        [(share * x, -y), (-x, share * y), (x, share * y), (share * x, y)].map(|by| card.centre() + by)
    };
    (-6..=6).flat_map(sides).collect()
}
