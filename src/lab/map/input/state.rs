//! The state of a gesture in progress.

use netsplit_sim::ids::{Endpoint, Key, NodeId, SiteId};
use netsplit_sim::setup::Position;
use netsplit_sim::sites::Coordinates;

use crate::map::stroke::Stroke;
use crate::state::geometry::Point;
use crate::state::run::selection::Target;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum Gesture {
    Nothing,
    /// A pointer is down and has not moved yet.
    Press {
        on: Option<Target>,
        at: Point,
        since_ms: f64,
        touch: bool,
    },
    Endpoint(Drag),
    Chip(ChipDrag),
    /// If a finger scrolls the page instead, the browser cancels it.
    Stroke(Stroke),
    /// The keyboard's stroke: its angle in steps from the vertical, and the gap between cards that it runs through.
    Line {
        turn: i32,
        gap: usize,
    },
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Drag {
    pub(crate) endpoint: Endpoint,
    /// The offset from the pointer to the endpoint's centre.
    pub(crate) grip: Point,
    pub(crate) origin: Position,
    /// Its site and that site's original position, if the site moves too.
    pub(crate) site: Option<(SiteId, Coordinates)>,
    /// The endpoint's previous site, if it was dropped at another site.
    pub(crate) left: Option<SiteId>,
    /// The position that was last applied to the run.
    pub(crate) committed: Position,
    pub(crate) committed_ms: f64,
}

/// A replica that is being dragged to another node.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct ChipDrag {
    /// One of its shard's keys.
    pub(crate) key: Key,
    pub(crate) from: NodeId,
    pub(crate) at: Point,
}
