//! The note that says how many Byzantine nodes the cluster tolerates, and warns if that is too few.

use super::faults::{TAG_FONT_SIZE, TAG_HEIGHT};
use super::links::covered;
use super::texts;
use crate::map::Map;
use crate::map::layout::detail::text_width;
use crate::state::geometry::{Point, Rect};
use crate::units;

/// The gap to the edge of the map.
const EDGE: f64 = 4.0;

#[derive(Clone, Debug, PartialEq)]
pub struct ToleranceNote {
    pub tolerated: u16,
    pub is_warning: bool,
    pub text: String,
    pub area: Rect,
}

/// The note goes where it covers the least of `taken`, as near as possible to the upper or lower edge of the map.
pub(super) fn note(map: Map<'_>, taken: impl FnOnce() -> Vec<Rect>) -> Option<ToleranceNote> {
    let nodes = &map.run.frame.nodes;
    // No node knows which others lie, and a scene or a class has to work out the limit for itself.
    let is_shown = map.run.viewpoint.is_none() && map.has_details() && !map.hides_results();
    let limit = nodes.first()?.replica.byzantine_limit.filter(|_| is_shown)?;
    let tolerated = limit.tolerated(nodes.len() as u16);
    let liars = nodes.iter().filter(|node| node.lie.is_some()).count() as u16;
    let byzantine = |count: u16| units::count(count.into(), texts::BYZANTINE_NODE);
    let text = if tolerated == 0 {
        texts::too_few_nodes(byzantine(liars.max(1)), limit.nodes_needed(liars.max(1)))
    } else if liars > tolerated {
        texts::too_many_liars(nodes.len(), tolerated, liars)
    } else {
        texts::tolerates(nodes.len(), byzantine(tolerated))
    };
    let (size, taken) = (map.state.size, taken());
    let half_width = (text_width(&text, TAG_FONT_SIZE) / 2.0 + 14.0).min(size.width / 2.0 - EDGE);
    let (x, y) = (half_width + EDGE, TAG_HEIGHT / 2.0 + EDGE);
    let insets = (0..6).map(|row| y + f64::from(row) * size.height / 12.0);
    let spots = insets.flat_map(|y| [y, size.height - y]).flat_map(|y| {
        [size.width / 2.0, x, size.width - x]
            .map(|x| Rect::around(Point::new(x, y), half_width, TAG_HEIGHT / 2.0))
    });
    let area = spots.min_by(|one, other| covered(one, &taken).total_cmp(&covered(other, &taken)))?;
    Some(ToleranceNote { tolerated, is_warning: tolerated < liars.max(1), text, area })
}
