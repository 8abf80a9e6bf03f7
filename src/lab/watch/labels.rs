//! Keeps the links' labels and the arrows' notes clear of the arrows and their values.

use netsplit_geometry::text_width;

use crate::geometry::{Curve, Point, Rect};
use crate::map::Map;
use crate::map::picture::{MapPicture, endpoint_areas};

/// The vertical distances from its usual place at which a label is tried, in pixels.
const SHIFTS: [f64; 9] = [0.0, -12.0, 12.0, -24.0, 24.0, -36.0, 36.0, -48.0, -60.0];

/// A round trip that is in the way is left out, because it would seem to belong to an arrow if it moved.
pub(super) fn avoid_arrows(map: Map<'_>, picture: &mut MapPicture) {
    if picture.value_arrows.is_empty() {
        return;
    }
    let curves: Vec<Curve> = picture.value_arrows.iter().map(|arrow| arrow.curve).collect();
    let tiles = picture
        .value_arrows
        .iter()
        .flat_map(|arrow| &arrow.tile)
        .map(|(at, _)| Rect::around(*at, 16.0, 15.0));
    let (mut taken, size): (Vec<Rect>, _) =
        (endpoint_areas(map).into_iter().chain(tiles).collect(), picture.size);
    let mut place = |label: &mut Option<(Point, String)>, shifts: &[f64]| {
        let Some((at, text)) = label.take() else { return };
        let mut areas =
            shifts.iter().map(|by| Rect::around(at + (0.0, *by), text_width(&text, 14.0) / 2.0, 9.0));
        let free = areas.find(|area| {
            area.inside(size)
                && !taken.iter().any(|other| other.overlaps(*area))
                && !curves.iter().any(|curve| curve.meets(area))
        });
        taken.extend(free);
        *label = free.map(|area| (area.centre(), text));
    };
    picture
        .links
        .iter_mut()
        .filter(|link| link.delay.is_some())
        .for_each(|link| place(&mut link.label, &SHIFTS));
    for arrow in &mut picture.value_arrows {
        // A repair keeps its name even where there is no free place for it.
        let name = arrow.note.clone().filter(|_| arrow.is_repair);
        place(&mut arrow.note, &SHIFTS);
        for aside in [-30.0, 30.0, -60.0, 60.0] {
            if arrow.note.is_none() {
                arrow.note = name.clone().map(|(at, text)| (at + (aside, 0.0), text));
                place(&mut arrow.note, &SHIFTS);
            }
        }
        arrow.note = arrow.note.take().or(name);
    }
    picture
        .links
        .iter_mut()
        .filter(|link| link.delay.is_none())
        .for_each(|link| place(&mut link.label, &SHIFTS[..1]));
}
