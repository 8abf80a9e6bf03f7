//! The last step in drawing the map: moves each label to a free place near the one that it asked for, or leaves it out. The
//! labels that matter most come first.

use netsplit_geometry::text_width;

use super::election::{Tally, VOTE_FONT_SIZE, VoteArrow, VoteKind};
use super::space::{Space, along, around, nearest_first};
use super::{Cut, Housing, MapPicture, NodeMark};
use crate::map::Map;
use crate::map::layout::detail::{CROWN, Detail};
use crate::state::geometry::{Curve, Point, Rect};

const STEP_RADIUS: f64 = 11.0;
const HELD_SCALES: [f64; 3] = [1.0, 0.8, 0.62];

/// The area of a line of text.
fn line_at(at: Point, text: &str, font_size: f64) -> Rect {
    Rect::around(at, text_width(text, font_size) / 2.0, 8.0)
}

impl Map<'_> {
    pub(crate) fn place_labels(&self, picture: &mut MapPicture) {
        let mut space = Space::around_endpoints(*self, picture);
        space.taken.extend(
            picture.faults.iter().map(|tag| tag.area).chain(picture.tolerance.iter().map(|note| note.area)),
        );
        space
            .taken
            .extend(picture.links.iter().filter_map(|link| Some(Rect::around(link.cross?, 12.0, 12.0))));
        self.place_tallies(picture, &mut space);
        // Among many arrows, it is enough to say each thing once.
        let (is_terse, mut said) = (self.has_many_ends(), Vec::new());
        for vote in picture.votes.iter_mut().filter(|vote| !vote.is_lost) {
            if is_terse && vote.kind == VoteKind::Request && said.contains(&vote.text) {
                vote.text.clear();
            }
            place_vote(vote, &mut space);
            said.push(vote.text.clone());
        }
        // The last arrow is the newest.
        for arrow in picture.value_arrows.iter_mut().rev() {
            let Some((at, tile)) =
                arrow.tile.take().filter(|(_, tile)| !(is_terse && said.contains(&tile.text)))
            else {
                continue;
            };
            let area = Rect::around(at, (text_width(&tile.text, 14.0) / 2.0 + 3.0).max(14.0), 14.0);
            if let Some(area) = space.claim(area, &along(arrow.curve, at, &[14.0]), &[]) {
                said.push(tile.text.clone());
                arrow.tile = Some((area.centre(), tile));
            }
        }
        let arrows: Vec<Curve> = picture
            .value_arrows
            .iter()
            .map(|arrow| arrow.curve)
            .chain(picture.votes.iter().map(|vote| vote.curve))
            .collect();
        picture.fades_links = picture.hides_clients || is_terse && !arrows.is_empty();
        // The numbers during a drag are its result, so they stay wherever they are.
        let is_dragging = self.state.is_dragging();
        for link in picture.links.iter_mut().filter(|_| !is_dragging) {
            if let Some(limit) = &mut link.limit {
                limit.area = limit
                    .area
                    .and_then(|area| space.claim(area, &along(link.curve, area.centre(), &[]), &[]));
            }
            if link.delay.is_some() || link.is_partly_cut || link.cut != Cut::No {
                place_note(&mut link.label, 14.0, link.curve, &[&arrows, &[]], &mut space);
            }
        }
        for arrow in &mut picture.value_arrows {
            if arrow.is_repair {
                place_note(&mut arrow.note, 17.0, arrow.curve, &[&arrows, &[]], &mut space);
            } else if is_terse && arrow.tile.is_none() {
                arrow.note = None;
            } else {
                place_note(&mut arrow.note, 14.0, arrow.curve, &[&arrows], &mut space);
            }
        }
        picture.steps.retain_mut(|step| {
            let Some(beside) = step.beside else { return true };
            let area = Rect::around(step.at, STEP_RADIUS, STEP_RADIUS);
            let places = nearest_first(around(beside, area, -2.5), step.at);
            space.claim(area, &places, &[]).inspect(|area| step.at = area.centre()).is_some()
        });
        // A round trip that is in the way is left out, because it would seem to belong to an arrow if it moved.
        for link in &mut picture.links {
            let is_trip = link.delay.is_none() && !link.is_partly_cut && link.cut == Cut::No && !is_dragging;
            link.label.take_if(|(at, text)| {
                is_trip
                    && (picture.fades_links
                        || space.claim(line_at(*at, text, 14.0), &[*at], &arrows).is_none())
            });
        }
    }

    /// A tally that has no place of its own is written on its candidate's card.
    fn place_tallies(&self, picture: &mut MapPicture, space: &mut Space) {
        let (has_words, is_alone) = (picture.detail == Detail::Cards, picture.tallies.len() == 1);
        let arrows: Vec<Curve> = picture.votes.iter().map(|vote| vote.curve).collect();
        picture.tallies.retain_mut(|tally| {
            if !tally.slots.is_empty() {
                self.place_held_tally(tally, &arrows, space);
                return true;
            }
            let card = picture.nodes.iter_mut().find(|node| node.node == tally.node && has_words);
            // Beside a shared card, several tallies couldn't be told apart.
            let is_ambiguous = !is_alone && card.as_ref().is_some_and(|card| card.housing == Housing::Shared);
            let is_placed = !self.state.is_still && !is_ambiguous && self.place_tally(tally, space);
            card.into_iter().filter(|_| !is_placed).for_each(|card| write_on_card(tally, card));
            is_placed
        });
    }

    /// It is the picture's subject, so it shrinks or moves away from its candidate rather than being left out.
    fn place_held_tally(&self, tally: &mut Tally, arrows: &[Curve], space: &mut Space) {
        let (card, size, full) = (self.outline(tally.node.into()), self.state.size, tally.area);
        for scale in HELD_SCALES
            .into_iter()
            .filter(|scale| scale * full.width < size.width / 2.0 || *scale == HELD_SCALES[2])
        {
            let area = Rect::around(card.centre(), scale * full.half_width(), scale * full.half_height());
            let (width, height) = (size.width - area.width - 8.0, size.height - area.height - 8.0);
            let in_grid = |index: i32| {
                let (column, row) = (f64::from(index % 21) / 20.0, f64::from(index / 21) / 20.0);
                Point::new(4.0 + area.half_width() + column * width, 4.0 + area.half_height() + row * height)
            };
            let grid = nearest_first((0..21 * 21).map(in_grid).collect(), card.centre());
            let places = [nearest_first(around(card, area, CROWN), card.centre()), grid.clone()].concat();
            let free = space.claim(area.grown(4.0), &places, arrows);
            tally.scale = scale;
            tally.area =
                area.centred_on(free.map_or_else(|| space.least_covering(area, &grid), Rect::centre));
            if free.is_some() {
                break;
            }
        }
        space.taken.push(tally.area);
        let tip = card.edge(tally.area.centre());
        // A longer stem would look like another arrow.
        tally.tip = if tally.area.distance(tip) <= 2.0 * CROWN { tip } else { tally.area.centre() };
    }

    /// Returns whether the tally has found a place beside its candidate's card.
    fn place_tally(&self, tally: &mut Tally, space: &mut Space) -> bool {
        let (card, node) = (self.outline(tally.node.into()), self.point_of(tally.node.into()));
        let places = [8.0, CROWN].map(|gap| around(card, tally.area, gap)).concat();
        // The votes travel through the middle of the map.
        let outwards =
            node + (node - Point::new(self.state.size.width / 2.0, self.state.size.height / 2.0)) / 8.0;
        let Some(area) = space.claim(tally.area, &nearest_first(places, outwards), &[]) else { return false };
        (tally.area, tally.tip) = (area, card.edge(area.centre()));
        if area.bottom() < card.y || area.y > card.bottom() {
            tally.tip = Point::new(node.x, area.y.clamp(card.y, card.bottom()));
        }
        true
    }
}

fn write_on_card(tally: &Tally, node: &mut NodeMark) {
    let Some((votes, needed)) = tally.text.split_once(", ") else { return };
    (node.label, node.badge) = (votes.to_owned(), needed.to_owned());
    node.shown.iter_mut().for_each(|shown| shown.label = None);
    // A number of missing writes would be read as the votes.
    node.state.take_if(|state| state.writes().is_some());
    node.ring.iter_mut().for_each(|ring| ring.covers_state = true);
}

fn place_vote(vote: &mut VoteArrow, space: &mut Space) {
    let places = along(vote.curve, vote.label.centre(), &[11.0, 22.0]);
    while !vote.text.is_empty() {
        let label = Rect { width: text_width(&vote.text, VOTE_FONT_SIZE) + 16.0, ..vote.label };
        if let Some(area) = space.claim(label, &places, &[]) {
            vote.label = area;
            return;
        }
        // A refusal may still fit without its reason.
        vote.text.truncate(vote.text.find(':').unwrap_or(0));
    }
}

/// Each of the `attempts` has the lines that must not cross the note.
fn place_note(
    note: &mut Option<(Point, String)>,
    font_size: f64,
    curve: Curve,
    attempts: &[&[Curve]],
    space: &mut Space,
) {
    let Some((at, text)) = note.take() else { return };
    let (label, places) =
        (line_at(at, &text, font_size).grown(2.0), along(curve, at, &[16.0, 30.0, 46.0, 64.0]));
    *note = attempts
        .iter()
        .find_map(|lines| space.claim(label, &places, lines))
        .map(|area| (area.centre(), text));
}
