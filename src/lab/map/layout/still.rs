//! The layout of a small, still picture. The clients are added afterwards, so that the nodes keep their cards. Unless it is
//! to scale, it spreads the cards in their geographic order. Of three cards, two that are much closer than the third stay together.

use netsplit_sim::collections::sorting::InOrder;

use crate::map::{Map, MapState};
use crate::state::geometry::{Rect, Size};

const EDGE: f64 = 5.0;
/// The places of one to six cards, as fractions of the free width and height. From four on, they are listed row by row.
const PLACES: [&[(f64, f64)]; 6] = [
    &[(0.5, 0.5)],
    &[(0.0, 0.5), (1.0, 0.5)],
    &[(0.0, 1.0), (0.5, 0.0), (1.0, 1.0)],
    &[(0.1, 0.0), (0.9, 0.0), (0.0, 1.0), (1.0, 1.0)],
    &[(0.2, 0.0), (0.8, 0.0), (0.0, 1.0), (0.5, 1.0), (1.0, 1.0)],
    &[(0.0, 0.0), (0.5, 0.0), (1.0, 0.0), (0.0, 1.0), (0.5, 1.0), (1.0, 1.0)],
];
/// For two cards that are too wide to be side by side.
const DIAGONAL: &[(f64, f64)] = &[(0.0, 0.0), (1.0, 1.0)];
/// Two of three cards stay together if the third is at least this many times as far from both.
const MUCH_FARTHER: f64 = 4.0;

/// The places of three cards, in their order, if two are close together: those share one side, and the third has the other.
fn places_beside_pair(cards: &[Rect]) -> Option<[(f64, f64); 3]> {
    let &[a, b, c] = cards else { return None };
    let centres = [a, b, c].map(|card| card.centre());
    (0..3).find_map(|far| {
        let (one, other) = ((far + 1) % 3, (far + 2) % 3);
        let apart = |from: usize, to: usize| centres[from].distance(centres[to]);
        let is_far = apart(far, one).min(apart(far, other)) > MUCH_FARTHER * apart(one, other);
        let side = if centres[far].x < centres[one].x { 1.0 } else { 0.0 };
        // The first node usually leads, and its crown would hide the short link to a card above it.
        let upper = one.min(other);
        let mut places = [(side, 1.0); 3];
        (places[upper], places[far]) = ((side, 0.0), (1.0 - side, 0.5));
        is_far.then_some(places)
    })
}

impl MapState {
    /// Call it before giving the map its size.
    pub(crate) fn become_still(&mut self, is_to_scale: bool) {
        (self.is_still, self.is_to_scale) = (true, is_to_scale);
    }
}

impl Map<'_> {
    pub(crate) fn has_still_cards(&self) -> bool {
        // Only the native build draws stills, so the browser doesn't have to download their layout.
        cfg!(not(target_arch = "wasm32"))
            && self.state.is_still
            && !self.state.is_to_scale
            && self.run.frame.nodes.len() <= PLACES.len()
    }

    /// Returns whether it has placed the cards.
    pub(super) fn spread_still_cards(&self, cards: &mut [Rect]) -> bool {
        let Size { width, height } = self.state.size;
        let put = |card: &mut Rect, (x, y): (f64, f64)| {
            card.x = EDGE + x * (width - card.width - 2.0 * EDGE);
            card.y = EDGE + y * (height - card.height - 2.0 * EDGE);
        };
        if !self.has_still_cards() {
            return false;
        }
        let has_room_for_two_rows = cards.iter().all(|card| card.height + EDGE <= height / 2.0);
        if let Some(places) = places_beside_pair(cards).filter(|_| has_room_for_two_rows) {
            cards.iter_mut().zip(places).for_each(|(card, place)| put(card, place));
            return true;
        }
        let places = match cards {
            [a, b] if a.width + b.width > 0.85 * width => Some(DIAGONAL),
            _ => PLACES.into_iter().find(|places| places.len() == cards.len()),
        };
        let mut order: Vec<usize> = (0..cards.len()).collect();
        order.put_in_order_by(|&a, &b| cards[a].centre().y.total_cmp(&cards[b].centre().y));
        let (upper, lower) = order.split_at_mut(if cards.len() > 3 { cards.len() / 2 } else { 0 });
        for row in [upper, lower] {
            row.put_in_order_by(|&a, &b| cards[a].centre().x.total_cmp(&cards[b].centre().x));
        }
        for (index, place) in order.into_iter().zip(places.unwrap_or_default()) {
            put(&mut cards[index], *place);
        }
        places.is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::geometry::Point;

    fn places(centres: [(f64, f64); 3]) -> Option<[(f64, f64); 3]> {
        places_beside_pair(&centres.map(|(x, y)| Rect::around(Point::new(x, y), 50.0, 70.0)))
    }

    #[test]
    fn two_close_cards_share_the_side_away_from_a_distant_one() {
        assert_eq!(
            places([(40.0, 20.0), (300.0, 0.0), (0.0, 10.0)]),
            Some([(0.0, 0.0), (1.0, 0.5), (0.0, 1.0)])
        );
        assert_eq!(
            places([(0.0, 0.0), (300.0, 0.0), (330.0, 10.0)]),
            Some([(0.0, 0.5), (1.0, 0.0), (1.0, 1.0)])
        );
        assert_eq!(places([(0.0, 50.0), (110.0, 0.0), (300.0, 50.0)]), None);
        assert_eq!(places([(0.0, 0.0); 3]), None);
    }
}
