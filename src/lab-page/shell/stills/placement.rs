//! Finds a free place for each client of a small picture, as near to its site as possible.

use netsplit_geometry::text_width;
use netsplit_lab::map::picture::MapPicture;
use netsplit_lab::state::geometry::{Curve, Point, Rect};

use super::client::{Label, nearest};

/// The distance between the places that are tried.
const STEP: f64 = 4.0;
const EDGE: f64 = 2.0;
/// The room between a client and a card, in which their link shows.
const GAP: f64 = 9.0;
/// The penalties for covering a link, and for covering one square pixel of anything else, as distances from the client's site.
const LINK_COST: f64 = 70.0;
const AREA_COST: f64 = 1.0;

pub(super) fn place(labels: &[Label<'_>], picture: &MapPicture, cards: Vec<Rect>, bounds: Rect) -> Vec<Rect> {
    let mut taken: Vec<Rect> = cards.into_iter().map(|card| card.grown(GAP)).chain(notes(picture)).collect();
    let arrows = picture
        .value_arrows
        .iter()
        .map(|arrow| arrow.curve)
        .chain(picture.votes.iter().map(|vote| vote.curve));
    let links: Vec<Curve> = picture.links.iter().map(|link| link.curve).chain(arrows).collect();
    // Among tiles, there is room only below the map.
    let top = if picture.is_tiled { picture.size.height } else { bounds.y };
    let room = Rect::from_edges([bounds.x, top, bounds.right(), bounds.bottom()]).grown(-EDGE);
    let (middle, mut areas) = (Point::new(picture.size.width / 2.0, picture.size.height / 2.0), Vec::new());
    for label in labels {
        let (size, site) = (label.size(), label.client.place);
        let steps = |spare: f64| (0..=(spare.max(0.0) / STEP) as u32).map(|step| f64::from(step) * STEP);
        let places = steps(room.height - size.height).flat_map(|up| {
            let y = room.bottom() - size.height - up;
            steps(room.width - size.width).map(move |x| Rect::new(room.x + x, y, size.width, size.height))
        });
        let cost = |area: &Rect| {
            let covered: f64 = taken.iter().map(|other| other.overlap(area)).sum();
            let crossed = links.iter().filter(|link| link.meets(area)).count() as f64;
            // Of the places beside its card, the clearest are in line with the card, and away from the other cards.
            let distance = site.distance(nearest(*area, site.centre()))
                + 0.1 * area.centre().distance(site.centre())
                - 0.12 * area.centre().distance(middle);
            distance + LINK_COST * crossed + AREA_COST * covered
        };
        let best = places.map(|area| (cost(&area), area)).min_by(|a, b| a.0.total_cmp(&b.0));
        let area = best.map_or(room, |(_, area)| area);
        taken.push(area.grown(EDGE));
        areas.push(area);
    }
    areas
}

/// The areas of the labels that the map has placed.
fn notes(picture: &MapPicture) -> Vec<Rect> {
    let words = |(at, text): &(Point, String)| Rect::around(*at, text_width(text, 17.0) / 2.0, 10.0);
    let of_links = picture.links.iter().flat_map(|link| &link.label);
    let of_arrows = picture.value_arrows.iter().flat_map(|arrow| &arrow.note);
    let crosses = picture.links.iter().filter_map(|link| link.cross);
    let tiles = picture.value_arrows.iter().filter_map(|arrow| Some(arrow.tile.as_ref()?.0));
    (of_links.chain(of_arrows).map(words))
        .chain(crosses.chain(tiles).map(|at| Rect::around(at, 14.0, 14.0)))
        .chain(picture.faults.iter().map(|tag| tag.area))
        .chain(picture.tolerance.iter().map(|note| note.area))
        .chain(picture.votes.iter().filter(|vote| !vote.text.is_empty()).map(|vote| vote.label))
        .collect()
}
