//! How much of each node the map has room to show, and the space that nodes and clients take.

pub use netsplit_shards::tile::label::text_width;
use netsplit_sim::ids::{Endpoint, SiteId};

use crate::map::Map;
use crate::map::layout::cards::SIGN;
use crate::map::layout::watching::{SLIM, WIDE, client_card};
use crate::state::geometry::{Point, Rect, Size};
use crate::state::run::large_cluster::{SMALL_RADIUS, is_large_cluster};

/// A level of detail and its inputs: the size of the map, the site that fills it, the number of nodes, and the
/// number of columns in their summaries.
pub(crate) type Chosen = ((Size, Option<SiteId>, usize, usize), Detail);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Detail {
    /// A disc with the state and the role in words.
    #[default]
    Cards,
    /// A small disc with an icon for the state, and the name.
    Discs,
    /// Only the colour and the outline of the state.
    Dots,
}

/// The radius of a node's disc on a card.
pub const NODE_RADIUS: f64 = 25.0;
pub const CLIENT_RADIUS: f64 = 21.0;
/// The height of a line of a node's summary.
pub const SUMMARY_LINE: f64 = 17.0;
/// The room below the centre of a disc that has no name under it.
pub const BELOW_NAMELESS_DISC: f64 = 20.0;
/// The height of the row for a node's load bar, on a card and below a small disc.
const LOAD_ROWS: [f64; 2] = [25.0, 17.0];
/// The height of a crown.
pub(crate) const CROWN: f64 = 21.0;
/// The largest fraction of the map that nodes and clients may cover. The rest is for the links.
const COVERED: f64 = 0.39;
/// Values are worth covering this much more.
const FOR_VALUES: f64 = 0.12;
/// Nodes without positions are placed in a ring, which leaves the middle of the map empty.
const COVERED_BY_RING: f64 = 0.3;
/// On a lower map, cards would push each other far from their true positions.
const LOWEST_FOR_CARDS: f64 = 350.0;
/// With more sites than this, full cards would leave no room for a watched key's arrows.
const MOST_WATCHED_AS_CARDS: usize = 6;
/// Without sites, this many nodes keep their names however small the map is.
const ALWAYS_NAMED: usize = 16;
/// A client's label is as high as both together, at full size. Its position is in the middle of the first.
pub const CLIENT_LINES: (f64, f64) = (36.0, 16.0);

/// The width of a label besides its text: the face and the margins.
pub const FACE_ROOM: f64 = 54.0;

/// How far a shape extends from its position.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Extent {
    pub side: f64,
    pub above: f64,
    pub below: f64,
}

impl Extent {
    pub fn around(self, at: Point) -> Rect {
        let centre = Point::new(at.x, at.y + (self.below - self.above) / 2.0);
        Rect::around(centre, self.side, f64::midpoint(self.above, self.below))
    }

    fn area(self) -> f64 {
        2.0 * self.side * (self.above + self.below)
    }
}

impl Detail {
    pub fn radius(self) -> f64 {
        match self {
            Self::Cards => NODE_RADIUS,
            Self::Discs => 15.0,
            Self::Dots => SMALL_RADIUS,
        }
    }

    /// The height of the row for a node's load bar.
    pub fn load_row(self) -> f64 {
        LOAD_ROWS.get(self as usize).copied().unwrap_or_default()
    }

    /// The size of a client's label, relative to its full size.
    pub fn client_scale(self) -> f64 {
        if self == Self::Cards { 1.0 } else { 0.78 }
    }

    /// The extent of a node with its labels, without a header above it.
    fn cell(self, name: &str) -> Extent {
        let (side, above, below): (f64, _, _) = match self {
            Self::Cards => (53.0, 31.0, 66.0),
            Self::Discs => (21.0, 29.0, 31.0),
            Self::Dots => return Extent { side: 11.5, above: 13.5, below: 13.5 },
        };
        let name =
            if self == Self::Cards { text_width(name, 16.0) + 14.0 } else { text_width(name, 12.0) + 4.0 };
        Extent { side: side.max(name / 2.0), above, below }
    }

    /// The width of the latencies on a client's label, at full size. A small map needs the room for its cards.
    pub fn latency_room(self, map: Size) -> f64 {
        match map.width {
            700.0.. if self == Self::Cards && map.height >= LOWEST_FOR_CARDS => 112.0,
            340.0.. => 82.0,
            _ => 64.0,
        }
    }

    /// The extent of a client, with room for its longest label.
    fn client(self, name: &str, latency_room: Option<f64>) -> Extent {
        let (scale, (first, second)) = (self.client_scale(), CLIENT_LINES);
        let text = latency_room.unwrap_or(76.0).max(text_width(name, 16.0));
        let side = f64::midpoint(FACE_ROOM, text);
        Extent { side: side * scale, above: first / 2.0 * scale, below: (first / 2.0 + second) * scale }
    }
}

impl Map<'_> {
    /// The level of detail that fits. It doesn't depend on positions, so it never changes during a drag.
    pub fn detail(&self) -> Detail {
        // Like discs, tiles have no header or crown outside their own area.
        if self.is_tiled() || self.state.is_to_scale {
            return Detail::Discs;
        }
        if self.has_still_cards() {
            return Detail::Cards;
        }
        let (state, mut nodes, mut clients) =
            (&self.state, self.run.frame.nodes.len(), self.run.frame.clients.len());
        let inputs = (state.size, self.inside(), nodes, self.summary_columns());
        if let Some((_, detail)) = state.detail.get().filter(|(known, _)| *known == inputs) {
            return detail;
        }
        for one in &self.run.absent {
            if one.node().is_some() { nodes -= 1 } else { clients -= 1 }
        }
        if let Some(site) = self.inside() {
            nodes = self.run.placed().nodes_at(site).count();
            clients = self.run.placed().members(site).len() - nodes;
        }
        clients -= self
            .run
            .frame
            .clients
            .iter()
            .filter(|client| self.shows_world() && self.is_only_in_row(client.id))
            .count();
        let sites = if self.shows_world() { self.run.occupied_sites().len() } else { 0 };
        let has_room = |detail: Detail, headers: usize, fraction: f64| {
            // The layout is tried out with this detail.
            state.detail.set(Some((inputs, detail)));
            let cell = detail.cell("");
            let cell = Extent { below: cell.below + self.extra_height(detail), ..cell };
            let covered = nodes as f64 * cell.area()
                + clients as f64 * detail.client("", None).area()
                + headers as f64 * 100.0 * (SIGN + CROWN);
            !is_large_cluster(nodes)
                && covered
                    <= (fraction + if self.run.is_watched { FOR_VALUES } else { 0.0 })
                        * state.size.width
                        * state.size.height
                && (sites == 0 || self.sites_fit())
        };
        let is_too_low = sites == 0 && nodes > 2 && state.size.height < LOWEST_FOR_CARDS;
        let needs_room_for_arrows = self.run.is_watched && sites > MOST_WATCHED_AS_CARDS;
        // Cards would have to leave their places, and the scene asks the reader to drag one closer.
        let needs_true_places = self.is_shop_scene() && self.has_slim_cards();
        let detail = if !is_too_low
            && !needs_true_places
            && !needs_room_for_arrows
            && has_room(Detail::Cards, if sites == 0 { nodes } else { sites }, COVERED)
        {
            Detail::Cards
        } else if has_room(Detail::Discs, sites / 2, if sites == 0 { COVERED_BY_RING } else { COVERED })
            || sites == 0 && nodes <= ALWAYS_NAMED
        {
            Detail::Discs
        } else {
            Detail::Dots
        };
        state.detail.set(Some((inputs, detail)));
        detail
    }

    /// Whether nodes are only dots.
    pub fn is_crowded(&self) -> bool {
        self.detail() == Detail::Dots
    }

    /// The radius of a node's disc. A client's label is wider than this: see [`Map::footprint`].
    pub fn radius_of(&self, endpoint: Endpoint) -> f64 {
        if let Some(area) = self.tile_area(endpoint) {
            return area.half_width().min(area.half_height());
        }
        if endpoint.node().is_some() { self.detail().radius() } else { CLIENT_RADIUS }
    }

    /// The room below a node for its summary and its load bar.
    fn extra_height(&self, detail: Detail) -> f64 {
        let lines = match detail {
            Detail::Cards => self.summary_columns(),
            Detail::Discs => self.summary_columns().min(1),
            Detail::Dots => return 0.0,
        };
        lines as f64 * SUMMARY_LINE + if self.state.has_load_rows { detail.load_row() } else { 0.0 }
    }

    /// A node without its header, or a client.
    pub(crate) fn cell(&self, endpoint: Endpoint) -> Extent {
        if let Some(area) = self.tile_area(endpoint) {
            return Extent { side: area.half_width(), above: area.half_height(), below: area.half_height() };
        }
        let (detail, name) = (self.detail(), self.run.names.endpoint(endpoint));
        match endpoint.client() {
            Some(client) if self.is_only_in_row(client) => return Extent::default(),
            Some(client) if self.has_client_cards() => {
                let (Extent { side, above, below }, scale) =
                    (client_card(self.run.has_cache(client)), detail.client_scale());
                return Extent { side: side * scale, above: above * scale, below: below * scale };
            }
            _ => {}
        }
        if endpoint.client().is_some() {
            return detail
                .client(name, (!self.run.is_from_scene()).then(|| detail.latency_room(self.state.size)));
        }
        let mut cell = detail.cell(name);
        if self.has_slim_cards() && self.card_of(endpoint).is_some() {
            cell.side = cell.side.min(SLIM);
        } else if detail == Detail::Cards && self.has_wide_cards() {
            cell.side = cell.side.max(WIDE);
        }
        // The card's title names a site's only node, so arrows may have the room of its name.
        if detail == Detail::Discs
            && self.has_only_rows()
            && self.is_its_site(endpoint)
            && self.summary_columns() == 0
        {
            cell.below = BELOW_NAMELESS_DISC;
        }
        // A shop has no role to show, but needs that line for its name if it shares a card.
        let shares_card = || self.card_of(endpoint).is_some() && !self.is_its_site(endpoint);
        let role = if detail == Detail::Cards && self.run.has_shops() && !shares_card() { 14.0 } else { 0.0 };
        Extent { below: cell.below - role + self.extra_height(detail), ..cell }
    }

    /// Whether a node has its own card, because it isn't on a site card.
    pub(crate) fn has_card(&self, endpoint: Endpoint) -> bool {
        endpoint.node().is_some() && self.card_of(endpoint).is_none() && self.detail() == Detail::Cards
    }

    /// A node with its own header and crown, or a client.
    pub(crate) fn extent(&self, endpoint: Endpoint) -> Extent {
        let cell = self.cell(endpoint);
        Extent { above: cell.above + if self.has_card(endpoint) { SIGN + CROWN } else { 0.0 }, ..cell }
    }

    /// The area that a node or a client can cover on the map.
    pub fn footprint(&self, endpoint: Endpoint) -> Rect {
        self.extent(endpoint).around(self.point_of(endpoint))
    }
}
