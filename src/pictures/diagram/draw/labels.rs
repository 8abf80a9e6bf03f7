//! Labels the arrows, so that each label is nearer to its own arrow than to any other.

use netsplit_geometry::distance_to_segment;

use super::arrows::{Arrow, MOST_LABELLED};
use super::geometry::Rect;
use super::{Drawing, Target};
use crate::record::Message;
use crate::view::Bands;

/// The limit on labelled arrows if the lanes leave no room for labels between them.
const MOST_LABELLED_IF_CRAMPED: usize = 20;
/// Between such lanes, a label may cover a band and one line. `Paper::covered` gives that this cost.
const MOST_COVERED_IF_CRAMPED: usize = 3;
/// With more arrows than this, every place is near another arrow.
const MOST_TOLD_APART: usize = 30;
/// Up to this many arrows, a label also tries the places just before and after its arrow. With more, those are rarely free.
const MOST_WITH_ROOM: usize = 16;
/// When time runs down, a label may lie on its own arrow only if the arrow is this many times as long as the label is high.
const LEAST_LENGTH_UNDER_LABEL: f64 = 5.0;

impl Drawing<'_> {
    pub(super) fn arrow_labels(&mut self, arrows: &[Arrow<'_>]) {
        let is_selected =
            |arrow: &Arrow<'_>| self.overlay.selected == Some(Target::Message(arrow.message.id));
        let most = if self.is_cramped() { MOST_LABELLED_IF_CRAMPED } else { MOST_LABELLED };
        let mut wanted: Vec<_> =
            arrows.iter().filter(|arrow| !self.overlay.faded.contains(&arrow.message.id)).collect();
        let is_crowded = wanted.len() > most;
        wanted.retain(|arrow| !is_crowded || is_selected(arrow));
        wanted.retain(|arrow| is_selected(arrow) || !self.is_told_by_its_bar(arrow.message, arrows));
        // The arrows under discussion choose first, and then the short ones, which have the fewest places to choose from.
        let length = |arrow: &&Arrow<'_>| {
            let is_discussed = is_selected(arrow) || self.overlay.highlighted.contains(&arrow.message.id);
            if is_discussed { 0 } else { arrow.line.0.distance(arrow.line.1) as i64 }
        };
        netsplit_sim::collections::sorting::InOrder::put_in_order_by_key(&mut wanted[..], length);
        let mut labelled = Vec::<&Arrow<'_>>::new();
        for arrow in wanted {
            // A broadcast gets one label, unless its arrows lead in different directions.
            let is_sibling = |other: &&Arrow<'_>| {
                let (one, own) = (other.message, arrow.message);
                (one.from, one.sent, &one.caption) == (own.from, own.sent, &own.caption)
                    && other.line.0 == arrow.line.0
                    && distance_to_segment(other.line.1, arrow.line) < 160.0
            };
            if (is_selected(arrow) || !labelled.iter().any(is_sibling)) && self.label(arrow, arrows, None) {
                labelled.push(arrow);
            }
        }
        for (message, tag) in &self.overlay.tags {
            if let Some(arrow) = arrows.iter().find(|arrow| arrow.message.id == *message) {
                self.label(arrow, arrows, Some(tag));
            }
        }
    }

    /// Whether the message is an operation's only request or its only response, which the operation's bar already describes.
    fn is_told_by_its_bar(&self, message: &Message, arrows: &[Arrow<'_>]) -> bool {
        let is_alike = |other: &&Arrow<'_>| {
            (other.message.kind, &other.message.operations) == (message.kind, &message.operations)
        };
        let mut bars = self
            .view
            .operations(self.recording)
            .filter(|bar| message.operations.iter().any(|op| bar.includes(*op)));
        let is_told = |bar: &crate::record::Operation| {
            // A request may add to the bar's words, such as the version vector that a write carries.
            let says_more = message.caption.text.strip_prefix(&bar.text).is_some_and(|rest| !rest.is_empty());
            message.from.client().is_some() && bar.invoked == message.sent && !says_more
                || message.to.client().is_some()
                    && bar.result.as_ref().is_some_and(|result| result.at == message.end())
        };
        message.lost.is_none() && bars.any(is_told) && arrows.iter().filter(is_alike).count() == 1
    }

    /// Writes a tag, or the long or the short caption, beside the arrow, or else on it. Returns whether there was room.
    fn label(&mut self, arrow: &Arrow<'_>, arrows: &[Arrow<'_>], tag: Option<&str>) -> bool {
        let (from, to) = arrow.line;
        let length = from.distance(to).max(1e-9);
        let normal = ((to.y - from.y) / length, (from.x - to.x) / length);
        let is_selected = self.overlay.selected == Some(Target::Message(arrow.message.id));
        let may_cover_more = !self.is_cramped() || is_selected;
        let others = arrows.iter().filter(|other| {
            arrows.len() <= MOST_TOLD_APART && other.message.caption.text != arrow.message.caption.text
        });
        let (axes, ends) = (&self.axes, [arrow.message.from, arrow.message.to]);
        let other_lanes = axes.lanes.iter().filter(|(lane, _)| !ends.contains(lane) && !self.is_cramped());
        let other_lanes =
            other_lanes.map(|(_, across)| axes.strip((axes.start, axes.end), *across, axes.band / 2.0));
        // A label on another lane would seem to describe that node.
        let is_on_other_lane = |place: Rect| other_lanes.clone().any(|lane| lane.overlaps(place));
        let has_room = arrows.len() <= MOST_WITH_ROOM;
        // So would a label on the far side of the sender's or the receiver's lane.
        let is_beyond_its_lanes = |place: Rect| {
            let across = axes.extents((place.centre().x, place.centre().y)).1;
            let [from, to] = ends.map(|end| axes.across(end).unwrap_or(across));
            has_room && (across - from) * (across - to) > 0.0
        };
        // 1 if the arrow runs straight across the lanes, and 0 if it runs along them.
        let steepness = axes.extents(normal).0.abs();
        let is_ambiguous = |place: Rect| {
            let own = arrow.distance(place.centre());
            others.clone().any(|other| other.crosses(place) || other.distance(place.centre()) < own)
        };
        // When time runs down, most arrows are short and run along the text, so a label would hide much of them.
        let hides_an_arrow = |place: Rect| {
            let is_steep = (to.y - from.y).abs() >= LEAST_LENGTH_UNDER_LABEL * place.height;
            let matters = |other: &&Arrow<'_>| {
                let id = other.message.id;
                !(self.overlay.faded.contains(&id) || is_steep && id == arrow.message.id)
            };
            axes.is_vertical && arrows.iter().filter(matters).any(|other| other.crosses(place))
        };
        let place = |text: &str| {
            let text = self.view.say(text);
            let size = self.paper.measure(&text);
            let reach = (normal.0.abs() * size.0 + normal.1.abs() * size.1) / 2.0 + 2.0;
            let fractions = [0.5, 0.35, 0.65, 0.22, 0.78, 0.12, 0.88];
            // A long label beside a slanted arrow would reach into a lane, unless it moves only along the time axis.
            let in_gap =
                fractions.into_iter().filter(|_| has_room && steepness > 0.25).flat_map(|fraction| {
                    [-reach, reach].map(|shift| {
                        let shift = axes.point(shift / steepness, 0.0);
                        arrow.at(fraction) + (shift.x, shift.y)
                    })
                });
            let centres = fractions.into_iter().flat_map(|fraction| {
                [reach, -reach, 0.0].map(|shift| arrow.at(fraction) + (normal.0 * shift, normal.1 * shift))
            });
            let places = centres
                .chain(in_gap)
                .map(|centre| Rect::with_centre_and_size(centre, size))
                .filter(|place| self.paper.is_free(*place))
                .filter(|place| is_selected || tag.is_some() || !hides_an_arrow(*place));
            let places = places.map(|place| (self.paper.covered(place), place));
            let places = places.filter(|(covered, _)| may_cover_more || *covered <= MOST_COVERED_IF_CRAMPED);
            let costs = places.map(|(covered, place)| {
                let is_astray = is_on_other_lane(place) || is_beyond_its_lanes(place);
                (covered + 2 * usize::from(is_ambiguous(place)) + 3 * usize::from(is_astray), place)
            });
            costs.min_by_key(|(cost, _)| *cost).map(|(cost, place)| (cost, place, text))
        };
        let caption = &arrow.message.caption;
        let places = if let Some(tag) = tag {
            [place(tag), None]
        } else if self.view.bands == Bands::Events {
            [self.carried_timestamp(arrow.message).and_then(|text| place(&text)), None]
        } else {
            [place(&caption.text), place(&caption.short)]
        };
        let places = places.into_iter().flatten();
        // Lying on its own arrow is better than losing words.
        let Some((_, place, text)) = places.min_by_key(|(cost, ..)| (*cost).max(1)) else {
            return false;
        };
        if tag.is_some() {
            self.paper.boxed_text(&format!("sd-small {}", arrow.class), place, &text);
        } else {
            self.paper.text(&format!("sd-label {}", arrow.class), place, &text);
        }
        true
    }
}
