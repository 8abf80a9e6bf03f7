//! The map as plain data for drawing: nodes, clients and links in pixels. Messages are in [`crate::map::flights`], because they
//! move all the time.

pub mod election;
pub(super) mod endpoints;
mod faults;
mod labels;
mod lands;
mod latency;
mod links;
pub(crate) mod space;
pub mod still;
mod stroke;
mod summary;
mod text_areas;
mod texts;
pub(crate) mod tiles;
mod tolerance;
pub mod values;

use netsplit_sim::frame::{LinkFrame, Status};
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId, SiteId};
use netsplit_sim::setup::Home;

use super::Map;
use crate::map::layout::cards::SiteCard;
use crate::map::layout::detail::{Detail, text_width};
use crate::map::sharding_code::SHARDING;
use crate::state::geometry::{Curve, Point, Size};
use crate::state::on_demand::Opaque;
use crate::state::run::account::Consequence;
use crate::state::run::projection::project;
use crate::{describe, units};
use endpoints::Marks;
use netsplit_shards::Shards;
use netsplit_shards::bar::Bar;
use tiles::TileSource;

pub use crate::map::layout::detail::{CLIENT_RADIUS, NODE_RADIUS};

pub use endpoints::{ClientMark, EndpointMark, Housing, NodeMark, Portrait, joined};
pub use faults::{FaultKind, FaultTag, TAG_FONT_SIZE, TAG_HEIGHT};
pub use lands::PartitionRegions;
pub use latency::ClientLatency;
pub(crate) use links::endpoint_areas;
pub use links::{LABELLED_LINKS, LimitMark, LinkMark};
pub use stroke::StrokeMark;
pub use summary::{ChainArrow, Emphasis, SummaryLine};
pub use tolerance::ToleranceNote;

const ARROWS: usize = 40;
/// A ghost nearer than this would be hidden by the dragged item.
const GHOST_APART: f64 = 75.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct MapPicture {
    pub size: Size,
    pub detail: Detail,
    pub links: Vec<LinkMark>,
    pub nodes: Vec<NodeMark>,
    pub clients: Vec<ClientMark>,
    pub faults: Vec<FaultTag>,
    pub moves: Vec<MoveMark>,
    pub chain: Vec<ChainArrow>,
    /// The messages and the quorums of the user’s requests for the watched key.
    pub value_arrows: Vec<values::ValueArrow>,
    pub sets: Vec<values::SetOutline>,
    pub votes: Vec<election::VoteArrow>,
    pub tallies: Vec<election::Tally>,
    pub steps: Vec<election::StepNumber>,
    /// Whether the dots of the other messages are hidden, so that the votes stand out.
    pub hides_messages: bool,
    /// The same for the clients.
    pub hides_clients: bool,
    /// Whether the working cables are pale, so that the arrows among them stand out.
    pub fades_links: bool,
    pub tolerance: Option<ToleranceNote>,
    /// Why there is no leader; empty if there is one or none is needed.
    pub leaderless: String,
    /// Its length in pixels and in words.
    pub scale: (f64, String),
    pub stroke: StrokeMark,
    pub lands: PartitionRegions,
    /// The name of the site that fills the map.
    pub inside: Option<String>,
    pub cards: Vec<SiteCard>,
    /// The world map's two axes, its first corner and its width, if it is shown.
    pub map: Option<([Point; 3], f64)>,
    pub has_shops: bool,
    /// A node is being dragged to another place, which the clients' labels must not hide.
    pub fades_clients: bool,
    /// Whether the nodes are tiles. Their places are schematic, so the map has no scale.
    pub is_tiled: bool,
    /// Whether each node that isn't a tile has a row for its load bar.
    pub has_load_rows: bool,
    /// Whether the load is so heavy that only a sample of the messages is drawn.
    pub has_heavy_load: bool,
    /// The bar above a saved picture. On the page, the band draws it instead.
    pub key_space: Option<Opaque<Bar>>,
    pub ghost: Option<Ghost>,
    /// The pins that are drawn on top of the cards.
    pub raised_pins: Vec<Point>,
    /// A line at the bottom of the map during a drag; otherwise empty.
    pub hint: &'static str,
    /// The nodes and clients that have no part in the followed request.
    pub dimmed: Vec<Endpoint>,
}

/// Where a node, a client or a site was before it was dragged.
#[derive(Clone, Debug, PartialEq)]
pub struct Ghost {
    pub from: Point,
    pub to: Point,
    pub label: String,
    /// The middle of the label's baseline.
    pub label_at: Point,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cut {
    No,
    Both,
    /// From the lower end to the higher.
    Forward,
    /// From the higher end to the lower.
    Back,
}

impl Cut {
    /// From the viewpoint of a node, no link appears cut.
    pub(crate) fn of(map: Map<'_>, link: &LinkFrame) -> Self {
        match (link.cut_forward, link.cut_back) {
            _ if map.run.viewpoint.is_some() => Self::No,
            (false, false) => Self::No,
            (true, true) => Self::Both,
            (true, false) => Self::Forward,
            (false, true) => Self::Back,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct MoveMark {
    /// Such as `n1-n5`.
    pub id: String,
    pub curve: Curve,
}

/// The links that are drawn: all between nodes, and one from each client to its node. In a large cluster, only those of the
/// selected endpoint.
pub(crate) fn shown_links(map: Map<'_>) -> Vec<LinkFrame> {
    let is_shown = |link: &LinkFrame| match (link.a.node(), link.b.client()) {
        (Some(node), Some(client)) => {
            map.run.is_client_shown(client)
                && !map.state.is_still
                && map
                    .run
                    .frame
                    .clients
                    .get(client.index())
                    .is_some_and(|one| one.home == node || map.other_node(client) == Some(node))
        }
        _ => true,
    };
    if let Some((plan, code)) = map.tile_plan().zip(SHARDING.get()) {
        return (code.tile_links)(&map, plan.shows_all_links);
    }
    if map.run.has_sites() {
        return map.cables();
    }
    if map.is_crowded() {
        let links = map.chosen_endpoint().map_or_else(Vec::new, |endpoint| map.run.links_of(endpoint));
        return links.into_iter().filter(is_shown).collect();
    }
    map.run.frame.links.iter().copied().filter(is_shown).collect()
}

impl Map<'_> {
    /// The node that a client has failed over to, unless that would give away a hidden fault.
    pub(crate) fn fallback_node(&self, client: ClientId) -> Option<NodeId> {
        let setup = self.run.session.setup().clients.get(client.index())?;
        let has_one_node = !setup.caches_map && setup.home != Home::RoundRobin;
        let is_shown = has_one_node && !self.hides_results() && self.run.viewpoint.is_none();
        self.run.session.cluster().fallback_node(client).filter(|_| is_shown)
    }

    /// The node other than its own that a client has a line to: its fallback, or else the one at which it has just read the
    /// shown key. Under a heavy load, clients change nodes too often for that.
    pub(crate) fn other_node(&self, client: ClientId) -> Option<NodeId> {
        if self.run.has_heavy_load() {
            return None;
        }
        let requests = self.run.values.iter().flat_map(|values| &values.history.requests);
        let last =
            requests.filter_map(|op| self.run.operation(*op)).rfind(|request| request.client == client);
        let home = self.run.frame.clients.get(client.index())?.home;
        let read = last
            .filter(|last| {
                last.call.kind() == CallKind::Read && !self.wants_tiles() && self.run.viewpoint.is_none()
            })
            .and_then(|read| read.node.filter(|node| *node != home && self.run.is_present((*node).into())));
        self.fallback_node(client).or(read)
    }

    pub(crate) fn is_second_link(&self, node: Endpoint, client: Endpoint) -> bool {
        client.client().and_then(|client| self.other_node(client)).map(Endpoint::from) == Some(node)
    }

    /// `latencies` has each client's recent latencies, as the meters measure them.
    pub(crate) fn picture(&self, latencies: &[Vec<ClientLatency>]) -> MapPicture {
        let mut picture = draw(*self, latencies);
        stroke::add(*self, &mut picture);
        if let Some(code) = SHARDING.get() {
            (code.add_shards)(*self, &mut picture);
        }
        picture
    }

    pub(crate) fn fault_tags(&self) -> Vec<FaultTag> {
        faults::tags(*self)
    }

    /// Whether the headline is a problem, which the details of a healthy run would compete with. Ordinary stale reads come and
    /// go too often for that.
    fn has_problem(&self) -> bool {
        let worst = self.run.account.worst();
        let is_stale = worst == Consequence::Stale && self.run.incident().start().is_some();
        (worst < Consequence::Stale || is_stale) && !self.hides_results() && !self.state.is_dragging()
    }

    pub(crate) fn link_marks(&self) -> Vec<LinkMark> {
        // In a guided scene the limiting round trip would give away the answer. Values need its room.
        let is_plain =
            self.hides_results() || !self.has_details() || self.shows_requests() || self.state.is_still;
        // Its time would be a third number beside the two of the table.
        let has_figures = self.workspace.compares_designs() && !self.state.is_dragging();
        links::links(
            *self,
            self.workspace.page.hosting.scene().is_some_and(|scene| scene.shows_limit)
                || !is_plain && !has_figures && !self.has_problem(),
        )
    }
}

/// Whether a node is being dragged across the world without its site.
fn is_relocating_node(map: Map<'_>) -> bool {
    map.shows_world()
        && !map.state.carries_site
        && map.state.moving.is_some_and(|(held, _)| held.node().is_some())
}

/// A pin on top may cover a letter. That is worth it during a drag, and where a card has been pushed far from its place.
fn raised_pins(map: Map<'_>, cards: &[SiteCard], dragged: Option<SiteId>) -> Vec<Point> {
    let is_far = |card: &SiteCard, pin: Point| {
        let members = map.run.placed().members(card.site);
        !map.has_many_ends()
            && card.ground.distance(pin) > card.ground.half_width()
            && members.into_iter().all(|member| map.footprint(member).distance(pin) > 0.0)
    };
    let is_in_drag = |card: &SiteCard| Some(card.site) == dragged || is_relocating_node(map);
    cards.iter().filter_map(|card| card.pin.filter(|pin| is_in_drag(card) || is_far(card, *pin))).collect()
}

fn draw(map: Map<'_>, latencies: &[Vec<ClientLatency>]) -> MapPicture {
    let frame = &map.run.frame;
    let sees_all = map.run.viewpoint.is_none();
    let (scale_km, scale_pixels) = map.state.view.scale_bar();
    let marks = Marks::new(map, latencies);
    let drawn = frame.nodes.iter().filter(|node| map.is_drawn(node.id.into()));
    let nodes: Vec<NodeMark> = drawn.map(|node| marks.node(node)).collect();
    let clients = frame.clients.iter().filter(|client| map.is_drawn(client.id.into()));
    let mut clients: Vec<ClientMark> = clients.map(|client| marks.client(client)).collect();
    endpoints::shrink_crowd(&mut clients);
    let mut cards = map.layout().cards.clone();
    for card in &mut cards {
        card.side = map.side_of_site(card.site);
    }
    let dragged_site = map.drag().and_then(|drag| drag.site).map(|(site, _)| site);
    let moves_clients = dragged_site.is_some()
        && frame.clients.iter().any(|one| map.run.site_of(one.id.into()) == dragged_site);
    // No single node knows this. Outside guided scenes the headline explains it.
    // The cards of sites reach the top of the map, and show the nodes' states themselves.
    let leaderless = frame.leaderless.filter(|_| sees_all && !map.has_details() && !map.run.has_sites());
    let links = map.link_marks();
    MapPicture {
        key_space: None,
        size: map.state.size,
        detail: map.detail(),
        chain: map.chain_arrows(&links),
        tolerance: tolerance::note(map, || endpoint_areas(map)),
        links,
        value_arrows: Vec::new(),
        sets: Vec::new(),
        votes: Vec::new(),
        tallies: Vec::new(),
        steps: Vec::new(),
        hides_messages: false,
        hides_clients: false,
        fades_links: false,
        nodes,
        faults: map.fault_tags(),
        moves: Vec::new(),
        clients,
        raised_pins: raised_pins(map, &cards, dragged_site),
        lands: lands::lands(map),
        cards,
        inside: map.state.inside.map(|site| map.run.names.site(site).to_owned()),
        map: map.world(),
        has_shops: map.run.has_shops(),
        fades_clients: is_relocating_node(map),
        is_tiled: map.is_tiled(),
        has_load_rows: map.state.has_load_rows,
        has_heavy_load: map.run.has_heavy_load() && !map.run.is_watched,
        leaderless: leaderless
            .map_or_else(String::new, |why| describe::leaderless(why, &map.run.map_names())),
        scale: (scale_pixels, units::km(scale_km)),
        stroke: StrokeMark::default(),
        ghost: ghost(map),
        dimmed: Vec::new(),
        hint: if dragged_site.and(map.state.drop_site).is_some() {
            texts::DROP_TO_JOIN
        } else if moves_clients {
            texts::CLIENTS_MOVE_TOO
        } else {
            ""
        },
    }
}

/// Completes the picture of a sharded cluster.
pub(super) fn add_shards(map: Map<'_>, picture: &mut MapPicture) {
    let Some(source) = TileSource::of(map) else { return };
    picture.nodes.iter_mut().for_each(|mark| source.add_to(mark));
    picture.clients.iter_mut().for_each(|mark| map.add_route(mark));
    if let Some(shards) = map.run.shards().filter(|_| !map.run.shows_ring()) {
        picture.moves = move_marks(map, &shards);
    }
    if map.has_closed_cities() && map.run.viewpoint.is_none() {
        for card in &mut picture.cards {
            let own = || map.run.placed().nodes_at(card.site);
            let up = own().filter(|node| map.run.frame.nodes[node.index()].status == Status::Up);
            card.count = texts::some_are_up(up.count(), own().count());
        }
    }
}

fn ghost(map: Map<'_>) -> Option<Ghost> {
    // After a move to another site, the ghost would be hidden by the card of the old site.
    let drag =
        map.recent_drag().filter(|drag| drag.left.is_none() && drag.site.is_some() == map.shows_world())?;
    let (place, label) = match drag.site {
        Some((site, old)) => (project(old), texts::was(map.run.site_title(site, old))),
        None => (drag.origin, texts::was_here(map.run.place_name(drag.endpoint))),
    };
    let (mut from, to) = (map.state.view.point(place), map.point_of(drag.endpoint));
    if map.is_tiled() {
        // A tile isn't at its true position, but it has moved as far as that position has.
        let now = drag
            .site
            .map_or_else(|| map.shown_at(drag.endpoint), |(site, _)| project(map.site_shown_at(site)));
        let now = map.state.view.point(now);
        from = Point::new(to.x + from.x - now.x, to.y + from.y - now.y);
    }
    // The label is above the ghost's circle, or below it at the top of the map.
    let (half, Size { width, height }) = (text_width(&label, 14.0) / 2.0 + 2.0, map.state.size);
    let y = if from.y < 40.0 { from.y + 34.0 } else { from.y - 24.0 };
    let label_at = Point::new(from.x.min(width - half).max(half), y.min(height - 6.0).max(16.0));
    (from.distance(to) > GHOST_APART).then_some(Ghost { from, to, label, label_at })
}

fn move_marks(map: Map<'_>, shards: &Shards<'_>) -> Vec<MoveMark> {
    let mark = |(from, to): (NodeId, NodeId)| MoveMark {
        id: format!("{}-{}", map.run.names.node(from), map.run.names.node(to)),
        curve: map.curve(from.into(), to.into()),
    };
    shards.arrows().into_iter().take(ARROWS).map(mark).collect()
}

#[cfg(test)]
mod tests;
