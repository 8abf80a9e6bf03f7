//! Keeps the dots and crosses of messages off the map's texts. Tiles and clients are opaque, so they hide them anyway.

use netsplit_geometry::text_width;

use super::MapPicture;
use super::links::LABEL;
use crate::map::flights::Flight;
use crate::map::layout::cards::SIGN;
use crate::map::layout::detail::Detail;
use crate::state::geometry::Rect;

/// How far a cross reaches from its middle.
const REACH: f64 = 5.0;

impl MapPicture {
    /// Leaves out the messages that would lie on a text, unless the user holds them or points at them.
    pub fn keep_off_texts(&self, flights: &mut Vec<Flight>) {
        let headers = self.cards.iter().map(|card| Rect { height: SIGN, ..card.ground });
        let labels = self.links.iter().filter_map(|link| link.label.as_ref());
        let labels =
            labels.map(|(at, text)| Rect::around(*at, text_width(text, LABEL.0) / 2.0, LABEL.0 / 2.0));
        let has_words = !self.is_tiled && self.detail != Detail::Dots;
        let below_discs = self.nodes.iter().filter(|_| has_words).map(|node| {
            let (cell, top) =
                (node.cell.around(node.endpoint.at), node.endpoint.at.y + self.detail.radius() + REACH);
            Rect { y: top, height: (cell.bottom() - top).max(0.0), ..cell }
        });
        let areas: Vec<Rect> =
            headers.chain(labels).chain(below_discs).map(|area| area.grown(REACH)).collect();
        flights
            .retain(|one| one.held || one.lit || !areas.iter().any(|area| area.contains(one.at.x, one.at.y)));
    }
}
