//! A stroke in progress, with a preview of the partition that it would make.

use netsplit_gradebook::assignment::Permission;
use netsplit_scenario::model::Lock;
use netsplit_sim::ids::Endpoint;

use super::lands::regions;
use super::{MapPicture, texts};
use crate::map::Map;
use crate::map::input::state::Gesture;
use crate::map::layout::detail::text_width;
use crate::map::stroke::Stroke;
use crate::state::geometry::{Point, Rect};
use crate::units;

const FONT_SIZE: f64 = 17.0;
const HALF_HEIGHT: f64 = 15.0;
/// The counts are this far beyond the pointer, where it doesn't hide them, and at least this far from the line's ends.
const AHEAD: f64 = 50.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct StrokeMark {
    /// Whether the user may partition the network.
    pub is_allowed: bool,
    pub drawn: Option<Stroke>,
    /// Its extension across the map, if it separates anything.
    pub line: Option<[Point; 2]>,
    /// The number of nodes on each side.
    pub counts: Vec<(Rect, String)>,
    /// The stroke that a button has just made.
    pub shown: Option<Stroke>,
}

pub(super) fn add(map: Map<'_>, picture: &mut MapPicture) {
    let (page, mark) = (&map.workspace.page, &mut picture.stroke);
    mark.is_allowed =
        !map.run.is_locked(Lock::Faults) && !page.forbids(Permission::Faults) && page.allowed().gestures;
    (mark.drawn, mark.shown) = (map.stroke(), map.state.shown_stroke.map(|(stroke, _)| stroke));
    let Some((Stroke { from, to }, sides)) = mark.drawn.and_then(|one| Some((one, map.sides_of(one)?)))
    else {
        return;
    };
    let along = (to - from) / from.distance(to);
    let right = along.turn_90();
    // As after the cut, the side with the first node has the first tint.
    let tint = u8::from(sides[1][0] < sides[0][0]);
    let halves =
        regions(&[(Some(tint), from - right * AHEAD), (Some(1 - tint), from + right * AHEAD)], picture.size);
    (mark.line, picture.lands.pieces) = (halves.borders.first().copied(), halves.pieces);
    let Some([first, last]) = mark.line.map(|ends| ends.map(|end| (end - to).dot(along))) else { return };
    let anchor = to + along * AHEAD.min(first.max(last) - 1.5 * AHEAD).max(first.min(last) + AHEAD);
    for (side, sign) in sides.iter().zip([-1.0, 1.0]) {
        let is_counted = |one: &&Endpoint| one.node().is_some() && map.run.is_present(**one);
        let text = units::count(side.iter().filter(is_counted).count() as u64, texts::NODE);
        let half_width = text_width(&text, FONT_SIZE) / 2.0 + 10.0;
        let distance = right.x.abs() * half_width + right.y.abs() * HALF_HEIGHT + 4.0;
        mark.counts.push((Rect::around(anchor + right * (sign * distance), half_width, HALF_HEIGHT), text));
    }
    if let Gesture::Line { .. } = map.state.hold {
        picture.hint = texts::LINE_KEYS;
    }
}
