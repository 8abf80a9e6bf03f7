//! The site cards that hold a site's nodes, and the computed layout.

use netsplit_sim::ids::{Endpoint, SiteId};
use netsplit_sim::setup::Position;

use super::routes::Routes;
use super::tiles::Tiles;
use crate::state::geometry::{Point, Rect, Size, View};

/// The height of the header with a site's name.
pub const SIGN: f64 = 24.0;

#[derive(Clone, Debug, PartialEq)]
pub struct SiteCard {
    pub site: SiteId,
    /// Its name in the scenario, and the name that it shows: see [`crate::state::run::Run::site_title`].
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
    pub(crate) routes: Routes,
    /// The inputs that it was computed from.
    pub(crate) seen: (Size, View, Option<SiteId>, Option<(Endpoint, Position)>, usize),
    pub(crate) places: Vec<Position>,
}
