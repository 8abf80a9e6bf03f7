//! The site cards that hold a site's nodes, and the layout that keeps them from overlapping.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::setup::Position;

use super::tiles::Tiles;
use crate::geometry::{Point, Rect, Size, View};

/// The smallest gap between two cards, and between a card and the edge of the map.
const APART: f64 = 4.0;
const EDGE: f64 = 4.0;
/// The preferred gap between two cards: enough cable to tap with a finger.
const CABLE: f64 = 44.0;
/// A smaller gap, which is used before a card is moved far from its place. The visible cable is longer than the gap, because
/// a card is narrower than the row of its clients.
const SHORT_CABLE: f64 = 24.0;
/// The lower right corner of the lab's map, which has “Add”, “Change the load” and the button that zooms to fit.
pub(crate) const CONTROLS: Size = Size { width: 220.0, height: 32.0 };
/// The most iterations for pushing cards apart.
const STEPS: usize = 80;

/// The height of the header with a site's name.
pub const SIGN: f64 = 24.0;

#[derive(Clone, Debug, PartialEq)]
pub struct SiteCard {
    pub site: SiteId,
    /// Its name in the scenario, and the name that it shows: see [`crate::run::Run::site_title`].
    pub name: String,
    pub title: String,
    /// The area that holds its nodes. From inside another site, only the header is shown.
    pub ground: Rect,
    /// Its true position on the map, if it was moved aside.
    pub pin: Option<Point>,
    /// Its side of a partition.
    pub side: Option<u8>,
    /// Such as `10 of 11 up`, if its nodes are too small to tell. Otherwise it is empty.
    pub count: String,
}

/// The positions of all endpoints and site cards.
#[derive(Debug)]
pub(crate) struct Layout {
    /// Nodes, then clients.
    pub(crate) points: Vec<Point>,
    pub(crate) cards: Vec<SiteCard>,
    /// `None` unless the nodes are drawn as tiles.
    pub(crate) tiles: Option<Tiles>,
    /// The inputs that it was computed from.
    pub(crate) seen: (Size, View, Option<SiteId>, Option<(Endpoint, Position)>, usize),
    pub(crate) places: Vec<Position>,
}

/// Pushes rectangles apart, each time along the axis of least overlap, and keeps them on the map and out of its lower right
/// `corner`. If that doesn't converge, they are arranged in rows.
pub(crate) fn separate(rects: &mut [Rect], size: Size, corner: Size) {
    let wanted = rects.to_vec();
    let (top, bottom) = wanted.iter().fold((f64::MAX, f64::MIN), |(top, bottom), rect| {
        (top.min(rect.centre().y), bottom.max(rect.centre().y))
    });
    // A phone has more room from north to south than the map uses, so the cards may spread by a fraction of that room.
    // Small fractions come first, or a card would jump to the edge while another is dragged.
    for (apart, spread) in [
        (CABLE, 0.0),
        (SHORT_CABLE, 0.0),
        (CABLE, 0.25),
        (CABLE, 0.5),
        (CABLE, 1.0),
        (APART, 0.0),
        (APART, 1.0),
    ] {
        for rect in &mut *rects {
            let spread_y = size.height * (rect.centre().y - top) / (bottom - top).max(1.0);
            rect.y += spread * (spread_y - rect.centre().y);
        }
        if push_apart(rects, size, corner, apart, false) {
            return;
        }
        rects.copy_from_slice(&wanted);
    }
    // A low map, such as one above an open panel, has no room for one card above another.
    if [CABLE, APART].into_iter().any(|apart| push_apart(rects, size, corner, apart, true)) {
        return;
    }
    rects.copy_from_slice(&wanted);
    // Covering the corner is better than giving up the geography.
    if corner.height > 0.0 {
        return separate(rects, size, Size::default());
    }
    arrange_in_rows(rects, size);
}

fn push_apart(rects: &mut [Rect], size: Size, corner: Size, apart: f64, only_sideways: bool) -> bool {
    for _ in 0..STEPS {
        for rect in &mut *rects {
            rect.x = within(rect.centre().x, rect.half_width(), size.width) - rect.half_width();
            let above_corner = size.height - corner.height;
            let avoids_corner = rect.right() > size.width - corner.width && rect.height <= above_corner;
            let height = if avoids_corner { above_corner } else { size.height };
            rect.y = within(rect.centre().y, rect.half_height(), height) - rect.half_height();
        }
        let mut is_settled = true;
        for one in 1..rects.len() {
            for other in 0..one {
                let (a, b) = (rects[other], rects[one]);
                let (x, y) = (b.centre().x - a.centre().x, b.centre().y - a.centre().y);
                let wide = a.half_width() + b.half_width() + apart - x.abs();
                let high = a.half_height() + b.half_height() - y.abs();
                if wide <= 0.5 || high <= 0.0 {
                    continue;
                }
                is_settled = false;
                if wide < high || only_sideways {
                    let by = wide / 2.0 * if x < 0.0 { -1.0 } else { 1.0 };
                    rects[other].x -= by;
                    rects[one].x += by;
                } else {
                    let by = (high + 1.0) / 2.0 * if y < 0.0 { -1.0 } else { 1.0 };
                    rects[other].y -= by;
                    rects[one].y += by;
                }
            }
        }
        if is_settled {
            return true;
        }
    }
    false
}

fn within(at: f64, half: f64, whole: f64) -> f64 {
    if 2.0 * (half + EDGE) >= whole { whole / 2.0 } else { at.clamp(half + EDGE, whole - half - EDGE) }
}

/// Arranges the rectangles from west to east, wrapping at the edge of the map. Returns whether they fit
/// with the usual gaps.
pub(crate) fn arrange_in_rows(rects: &mut [Rect], size: Size) -> bool {
    let mut order: Vec<usize> = (0..rects.len()).collect();
    order.put_in_order_by(|&a, &b| rects[a].centre().x.total_cmp(&rects[b].centre().x));
    // A crowded map gives up the gaps before it lets a row fall off the bottom.
    for (edge, gap) in [(EDGE, APART), (0.0, 1.0)] {
        let (mut left, mut top, mut high) = (edge, edge, 0.0f64);
        for &place in &order {
            let rect = &mut rects[place];
            if left > edge && left + rect.width > size.width - edge {
                (left, top, high) = (edge, top + high + gap, 0.0);
            }
            (rect.x, rect.y) = (left, top);
            (left, high) = (rect.right() + gap, high.max(rect.height));
        }
        if rects.iter().all(|rect| rect.inside(size)) {
            return edge > 0.0;
        }
    }
    false
}
