//! The keys as dots on their nodes. A key that moves advances one step with each phase of the real transfer.

use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::sharding::{ShardMap, ShardState};

use crate::geometry::{Point, Rect, Size};
use crate::map::Map;
use crate::map::layout::detail::Detail;
use crate::run::key_owners::Owners;

/// How far along its route a dot is while the new node fetches keys, once it has this key, and while the old shard is sealed.
const FETCHING: f64 = 0.3;
const COPIED: f64 = 0.55;
const SEALING: f64 = 0.75;
/// The distance between the centres of two dots, at most.
const WIDEST_CELL: f64 = 19.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Dot {
    pub key: Key,
    pub at: Point,
    /// Where it was before the last change, if that change moves it.
    pub from: Option<Point>,
    /// The control point of its route, which is a quadratic curve.
    pub bend: Point,
    /// Where it ends up.
    pub to: Point,
}

/// The shape that replaces a node's disc and holds its dots.
pub fn tray(centre: Point, detail: Detail) -> Rect {
    Rect::around(centre, if detail == Detail::Cards { 46.0 } else { 19.0 }, detail.radius())
}

impl Map<'_> {
    /// The area for a node's dots; `None` if the node is too small for them, or not drawn.
    pub(super) fn key_area(&self, node: NodeId) -> Option<Rect> {
        let detail =
            Some(self.detail()).filter(|detail| *detail != Detail::Dots && self.is_drawn(node.into()))?;
        let tray = tray(self.point_of(node.into()), detail);
        Some(Rect::around(tray.centre, tray.half_width - 3.0, tray.half_height - 2.0))
    }
}

/// The dots and their radius. Nodes that are drawn too small for dots have none.
pub(super) fn place(map: Map<'_>, owners: &Owners, shards: &ShardMap) -> (Vec<Dot>, f64) {
    let areas: Vec<Option<Rect>> = map.run.frame.nodes.iter().map(|node| map.key_area(node.id)).collect();
    let Some(area) = areas.iter().flatten().next() else { return (Vec::new(), 0.0) };
    let count = owners.slots.iter().map(|slot| slot.from.max(slot.to) + 1).max().unwrap_or(1);
    let grid = Grid::fitting(count, area);
    let position = |node: NodeId, slot| areas[node.index()].map(|area| grid.position(area.centre, slot));
    let mut dots = Vec::new();
    for slot in &owners.slots {
        let (key, owner) = (Key(slot.key as u32), owners.keys[slot.key]);
        let (from, to) = (position(owner.from, slot.from), position(owner.to, slot.to));
        // Inside a site, the nodes of other sites aren't drawn.
        let Some(here) = (if owner.now == owner.to { to } else { from }) else { continue };
        let (from, to) = (from.unwrap_or(here), to.unwrap_or(here));
        let bend = bend(map, from, to, slot.to);
        let done = if owner.now == owner.to { 1.0 } else { progress(map, shards, key) };
        let at =
            if done == 1.0 { to } else { from.towards(bend, done).towards(bend.towards(to, done), done) };
        dots.push(Dot { key, at, from: (owner.from != owner.to).then_some(from), bend, to });
    }
    (dots, grid.cell * 0.36)
}

/// Routes bend away from the middle of the map, so that they don't follow the links, and each by a different amount.
fn bend(map: Map<'_>, from: Point, to: Point, slot: usize) -> Point {
    let (middle, Size { width, height }) = (from.towards(to, 0.5), map.state.size);
    let by = (70.0 + 22.0 * (slot % 6) as f64) / from.distance(to).max(180.0);
    let [one, other] =
        [by, -by].map(|by| Point::new(middle.x + (to.y - from.y) * by, middle.y - (to.x - from.x) * by));
    let centre = Point::new(width / 2.0, height / 2.0);
    let outer = if one.distance(centre) > other.distance(centre) { one } else { other };
    Point::new(outer.x.clamp(0.0, width), outer.y.clamp(0.0, height))
}

fn progress(map: Map<'_>, shards: &ShardMap, key: Key) -> f64 {
    let found =
        shards.moves.iter().find_map(|moving| Some((moving, moving.to.keys.binary_search(&key).ok()?)));
    let Some((moving, index)) = found else { return 0.0 };
    let receiver = &map.run.frame.nodes[moving.to.members[0].index()];
    let copies = receiver.replica.sharding.iter().flat_map(|view| &view.copies);
    match copies.into_iter().find(|copy| copy.id == moving.to.id).map(|copy| copy.state) {
        _ if moving.sealing => SEALING,
        Some(ShardState::Arriving { have, .. }) if index < have as usize => COPIED,
        Some(_) if receiver.status == Status::Up => FETCHING,
        // The new node hasn't heard of the move yet, or it is down.
        _ => 0.0,
    }
}

/// The grid of dots. All nodes use the same one, so that their key counts can be compared at a glance.
struct Grid {
    columns: usize,
    rows: usize,
    cell: f64,
}

impl Grid {
    /// The grid with the largest cells that has room for this many dots.
    fn fitting(count: usize, area: &Rect) -> Self {
        let mut best = Self { columns: 1, rows: count, cell: 0.0 };
        for rows in 1..=count {
            let columns = count.div_ceil(rows);
            let cell = (2.0 * area.half_width / columns as f64)
                .min(2.0 * area.half_height / rows as f64)
                .min(WIDEST_CELL);
            if cell > best.cell {
                best = Self { columns, rows, cell };
            }
        }
        best
    }

    fn position(&self, centre: Point, slot: usize) -> Point {
        let offset = |index: usize, of: usize| (index as f64 - (of - 1) as f64 / 2.0) * self.cell;
        Point::new(
            centre.x + offset(slot % self.columns, self.columns),
            centre.y + offset(slot / self.columns, self.rows),
        )
    }
}
