//! The room that watching a key takes: a card for each client.

use netsplit_sim::ids::{ClientId, Key};

use super::detail::Extent;
use crate::map::Map;
use crate::state::geometry::Point;
use crate::state::run::values::Values;

const NARROWEST_FOR_CARDS: f64 = 600.0;
const LOWEST_FOR_ALL_ARROWS: f64 = 280.0;
/// Half the width of a slim card.
pub(super) const SLIM: f64 = 43.0;
/// Half the width of a card with a log or with a counter's parts.
pub(super) const WIDE: f64 = 74.0;
const MOST_WIDE_CARDS: usize = 3;
const MOST_ENDS_WITH_ALL_ARROWS: usize = 4;
/// More clients than this have rows instead of cards.
pub const MOST_CARDS: usize = 4;
const MOST_NODES_WITH_CARDS: usize = 9;
/// The height of a card's row for the cache.
pub const CACHE_ROW: f64 = 38.0;

pub fn client_card(has_cache: bool) -> Extent {
    Extent { side: 106.0, above: 21.0, below: 57.0 + if has_cache { CACHE_ROW } else { 0.0 } }
}

impl Map<'_> {
    /// Whether the clients' values and buttons are on the map. Otherwise they are in rows below it. The rows take some of the
    /// map's height, so this must not depend on that.
    pub fn has_client_cards(&self) -> bool {
        let (run, frame) = (self.run, &self.run.frame);
        run.is_watched
            && !self.is_shop_scene()
            && self.state.size.width >= NARROWEST_FOR_CARDS
            && frame.clients.iter().filter(|client| run.is_client_shown(client.id)).count() <= MOST_CARDS
            && frame.nodes.len() <= MOST_NODES_WITH_CARDS
            && self.state.inside.is_none()
            && !self.wants_tiles()
    }

    pub fn has_client_rows(&self) -> bool {
        self.run.is_watched && !self.has_client_cards() && !self.is_shop_scene()
    }

    /// Whether a watched map is so narrow that its nodes need slimmer cards.
    pub(crate) fn has_slim_cards(&self) -> bool {
        if self.state.is_still {
            return self.run.frame.nodes.len() > MOST_WIDE_CARDS;
        }
        self.run.is_watched && self.state.size.width < NARROWEST_FOR_CARDS
    }

    pub(super) fn has_wide_cards(&self) -> bool {
        let run = self.run;
        let has_cells = |values: &Values| {
            values.history.key == Key::QUIET
                && (run.session.profile().recovery.has_log || !values.history.is_register())
        };
        run.values.as_ref().is_some_and(has_cells)
            && run.frame.nodes.len() <= MOST_WIDE_CARDS
            && self.has_client_cards()
    }

    /// Whether there is room for only the most important arrows.
    pub(crate) fn is_cramped(&self) -> bool {
        self.is_tiled()
            || self.state.is_still
            || self.has_slim_cards()
            || self.has_many_ends()
            || self.state.size.height < LOWEST_FOR_ALL_ARROWS
    }

    /// How far a site's card is to the right of its clients' cards. They stick out towards the nearer edge of the map, where
    /// they cover no cable. `spare` is the room on each side of the site's card.
    pub(super) fn card_shift(&self, at: Point, spare: f64) -> f64 {
        let inwards = (2.0 - 4.0 * at.x / self.state.size.width).clamp(-1.0, 1.0);
        if self.has_client_cards() { inwards * (spare - 4.0).max(0.0) } else { 0.0 }
    }

    /// Whether there are so many sites or loose nodes that each pair of them has room for only one arrow.
    pub(crate) fn has_many_ends(&self) -> bool {
        let ends =
            if self.shows_world() { self.run.occupied_sites().len() } else { self.run.frame.nodes.len() };
        ends > MOST_ENDS_WITH_ALL_ARROWS
    }

    /// Whether the clients that have rows leave their room on the map to the nodes of their sites.
    pub(super) fn has_only_rows(&self) -> bool {
        self.has_client_rows()
            && (!self.wants_tiles() || self.has_many_ends())
            && !self.workspace.runs.is_comparing()
    }

    pub(super) fn is_only_in_row(&self, client: ClientId) -> bool {
        let has_nodes = |site| self.run.placed().nodes_at(site).next().is_some();
        self.state.is_still || self.has_only_rows() && self.card_of(client.into()).is_some_and(has_nodes)
    }
}
