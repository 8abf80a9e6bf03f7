//! The tiles of a sharded cluster's nodes, and the node that each client uses.

use std::borrow::Cow;

use netsplit_shards::Shards;
use netsplit_shards::health::Health;
use netsplit_shards::load::NodeLoad;
use netsplit_shards::moves::Moves;
use netsplit_shards::names::label;
use netsplit_shards::ring::short_name;
use netsplit_shards::tile::label::text_width;
use netsplit_shards::tile::{Content, Highlight, Mark, Replica, Surroundings, Tile, ValueRoom};
use netsplit_sim::frame::{ClientFrame, LinkFrame, NodeFrame, Status};
use netsplit_sim::ids::{Endpoint, Key, NodeId};
use netsplit_sim::setup::Home;

use super::{ClientMark, NodeMark, joined, texts};
use crate::map::Map;
use crate::map::health::ReplicaState;
use crate::state::geometry::{Point, Rect};
use crate::state::on_demand::Opaque;

/// The most operations that are searched for a client's latest requests.
const LOOK_BACK: usize = 200;
/// A client that changed nodes this often among those uses several. Failing over and coming back are two changes.
const SWITCHES: usize = 4;
/// A client with more cut links than this shows only the link that it uses.
const CUT_CLIENT_LINKS: usize = 3;
/// An arrow that ends further from a tile than this doesn't show which tile it means.
const NEAR_TILE: f64 = 12.0;

/// The inputs that all tiles of one picture share.
pub(super) struct TileSource<'a> {
    map: Map<'a>,
    shards: Shards<'a>,
    health: Cow<'a, Health>,
    /// `None` unless the ring is shown.
    moves: Option<Cow<'a, Moves>>,
    highlight: Highlight,
    /// Whether the reader may see what no single node knows.
    tells_all: bool,
}

impl<'a> TileSource<'a> {
    /// `None` without sharding.
    pub(super) fn of(map: Map<'a>) -> Option<Self> {
        let run = map.run;
        let shards = Shards::of(&run.frame, run.pointed)?;
        let tells_all = run.viewpoint.is_none() && !map.hides_results();
        let places = [run.pointed.shard, run.pointed.chosen].into_iter().flatten();
        let mut highlight = Highlight {
            shards: places.filter_map(|key| Some(shards.holder(key)?.place)).collect(),
            dims_others: run.pointed.chosen.is_some() || map.workspace.views.lit_shards(run).is_some(),
        };
        highlight.shards.extend(map.workspace.views.lit_shards(run).unwrap_or_default());
        let moves =
            || if tells_all { Cow::Borrowed(&run.moves) } else { Cow::Owned(run.moves.without_change()) };
        Some(Self {
            map,
            shards,
            health: if tells_all { Cow::Borrowed(&run.shard_health) } else { Cow::default() },
            moves: run.shows_ring().then(moves),
            highlight,
            tells_all,
        })
    }

    fn content(&self, node: &NodeFrame) -> Content {
        let run = self.map.run;
        // Sentences call a city's only node by the city's name, which the header of its card has already.
        let name = match (self.map.is_its_site(node.id.into()), &self.moves) {
            (true, None) => String::new(),
            (true, Some(_)) => short_name(run.node_name(node.id)),
            (false, _) => run.node_name(node.id).to_owned(),
        };
        if run.hides(node.id.into()) {
            return Content {
                name,
                mark: Some(Mark::Unknown),
                state: texts::UNKNOWN.to_owned(),
                ..Content::default()
            };
        }
        let is_known = self.tells_all && !self.map.is_explaining() || node.status != Status::Up;
        let state = is_known.then(|| self.map.replica_state(node.id));
        let surroundings = Surroundings {
            shards: &self.shards,
            health: &self.health,
            highlight: &self.highlight,
            session: self.tells_all.then_some(&run.session),
        };
        let load = run.load.nodes.get(node.id.index()).filter(|_| !self.map.hides_load());
        Content {
            name,
            status: node.status,
            is_selected: run.selected_node() == Some(node.id),
            mark: state.map(mark),
            state: state.map_or_else(String::new, brief_state),
            role_in_request: role_in_request(self.map, node.id),
            is_standby: !self.shards.map.nodes.contains(&node.id),
            controller: node
                .replica
                .sharding
                .as_ref()
                .and_then(|view| view.controller)
                .filter(|_| !self.map.is_still()),
            replicas: Replica::all_on(node.id, &surroundings),
            load: load.cloned().unwrap_or_default(),
            keys: self.moves.as_ref().map(|moves| moves.node(node.id)),
            value: self.value_room(node.id),
        }
    }

    fn value_room(&self, node: NodeId) -> Option<ValueRoom> {
        let (tiles, values) = (self.map.node_values(node)?.tiles, self.map.values()?);
        let (map, key) = (self.shards.map, values.history.key);
        let shard = map.next_owner(key).filter(|_| values.next_owners.contains(&node)).or(map.owner(key))?;
        let widths = tiles.iter().filter(|tile| !tile.is_tombstone).map(|tile| text_width(&tile.text, 0.6));
        Some(ValueRoom { shard: label(shard), aspect: widths.fold(1.0, f64::max) * tiles.len() as f64 })
    }

    /// Adds the node's shards to its mark, and its tile unless the cluster is too large for tiles.
    pub(super) fn add_to(&self, mark: &mut NodeMark) {
        let content = self.content(&self.map.run.frame.nodes[mark.node.index()]);
        let spoken = content.spoken().join(", ");
        mark.endpoint.spoken = joined(&[&mark.endpoint.spoken, &spoken], ", ");
        mark.standing_by = content.is_standby;
        mark.lit =
            self.map.run.pointed.node == Some(mark.node) || content.replicas.iter().any(|one| one.is_lit);
        mark.tile = self.map.tile_plan().map(|plan| Opaque::new(Tile::new(plan.shape, &content)));
    }
}

fn mark(state: ReplicaState) -> Mark {
    match state {
        ReplicaState::UpToDate => Mark::Working,
        ReplicaState::Down => Mark::Crashed,
        ReplicaState::Paused => Mark::Paused,
        ReplicaState::Unreachable | ReplicaState::Diverged(_) | ReplicaState::Disagrees => Mark::Failing,
        ReplicaState::Behind(_) | ReplicaState::Uncommitted(_) | ReplicaState::Lagging => Mark::AtRisk,
    }
}

fn brief_state(state: ReplicaState) -> String {
    match state {
        ReplicaState::UpToDate => String::new(),
        ReplicaState::Behind(writes) => texts::behind(writes),
        _ => state.label().to_owned(),
    }
}

impl Map<'_> {
    /// The node whose chip is at a point, and one of the keys of the chip's shard.
    pub fn chip_at(&self, at: Point) -> Option<(NodeId, Key)> {
        let shape = self.tile_plan().filter(|_| self.run.shows_shards())?.shape;
        let (node, area) = self.run.frame.nodes.iter().find_map(|node| {
            let area = self.tile_area(node.id.into()).filter(|_| self.is_drawn(node.id.into()))?;
            area.contains(at.x, at.y).then_some((node, area))
        })?;
        let tile = Tile::new(shape, &TileSource::of(*self)?.content(node));
        tile.chip_at(at.x - area.x, at.y - area.y).map(|chip| (node.id, chip.replica.key))
    }

    /// The node that a client sends its requests to now. `None` if it spreads them over several.
    pub(crate) fn node_in_use(&self, client: &ClientFrame) -> Option<NodeId> {
        let setup = &self.run.session.setup().clients[client.id.index()];
        if setup.caches_map || setup.home == Home::RoundRobin {
            return None;
        }
        // A client's failover would give away that its node has failed.
        if self.hides_results() || self.run.viewpoint.is_some() {
            return Some(client.home);
        }
        if let Some(node) = self.fallback_node(client.id) {
            return Some(node);
        }
        let operations = &self.run.session.cluster().history().operations;
        let own = operations
            .iter()
            .rev()
            .take(LOOK_BACK)
            .filter(|one| one.client == client.id && one.query.is_none());
        let mut nodes: Vec<NodeId> = own.filter_map(|operation| operation.node).collect();
        nodes.dedup();
        let last = || operations.get(client.last?.index()).filter(|one| one.query.is_none())?.node;
        (nodes.len() <= SWITCHES).then(|| nodes.first().copied().or_else(last).unwrap_or(client.home))
    }

    /// The links among tiles: the cables between cities or the links between nodes, each client's link, and every cut link.
    pub(crate) fn tile_links(&self, shows_all: bool) -> Vec<LinkFrame> {
        let (run, chosen) = (self.run, self.chosen_endpoint());
        let mut links =
            if self.shows_world() || self.state.inside.is_some() { self.cables() } else { Vec::new() };
        links.retain(|link| {
            self.is_cable(link.a, link.b)
                && (self.shows_world() || chosen == Some(link.a) || chosen == Some(link.b) || shows_all)
        });
        let mut add = |a: Endpoint, b: Endpoint| {
            if links.iter().all(|link| (link.a, link.b) != (a, b)) {
                links.extend(run.link(a, b));
            }
        };
        let nodes = run.frame.nodes.iter().map(|node| Endpoint::from(node.id));
        let loose: Vec<Endpoint> = nodes.filter(|node| self.card_of(*node).is_none()).collect();
        // Long links come first, so that the short ones lie on top of them and can be clicked.
        for apart in (1..loose.len()).rev() {
            for (&a, &b) in loose.iter().zip(&loose[apart..]) {
                if shows_all || chosen == Some(a) || chosen == Some(b) {
                    add(a, b);
                }
            }
        }
        for client in run.frame.clients.iter().filter(|client| self.is_drawn(client.id.into())) {
            let (node, id) = (self.node_in_use(client).unwrap_or(client.home).into(), client.id.into());
            // Under a heavy load, a client's place below its city says enough.
            let is_needed = !run.has_heavy_load() || !self.shows_world() || chosen == Some(id);
            if is_needed || !run.is_connected(node, id) {
                add(node, id);
            }
        }
        // A cut between two cities is shown on their cable.
        let is_within =
            |link: &&LinkFrame| self.card_of(link.a) == self.card_of(link.b) && self.is_drawn(link.b);
        for link in run.cut_links().filter(is_within).filter(|_| run.viewpoint.is_none()) {
            let is_client_isolated =
                |client| run.cut_links().filter(|one| one.b == client).count() > CUT_CLIENT_LINKS;
            if link.b.node().is_some() || !is_client_isolated(link.b) {
                add(link.a, link.b);
            }
        }
        links
    }

    /// Says which node the client uses, if that isn't its usual one or if its arrow doesn't show it.
    pub(super) fn add_route(&self, mark: &mut ClientMark) {
        let (client, id) = (&self.run.frame.clients[mark.client.index()], Endpoint::from(mark.client));
        mark.area = self.tile_area(id);
        let Some(node) = self.node_in_use(client).filter(|_| mark.area.is_some()) else { return };
        let (name, tile) = (self.run.node_name(node), self.tile_area(node.into()).unwrap_or_default());
        let is_pointed_at =
            Rect::around(self.curve(node.into(), id).from, NEAR_TILE, NEAR_TILE).overlap(&tile) > 0.0;
        mark.has_moved = node != client.home;
        if mark.has_moved {
            mark.route = texts::moved_to(name);
            mark.endpoint.spoken = joined(&[&mark.endpoint.spoken, &mark.route], ", ");
        } else if !is_pointed_at || self.has_closed_cities() {
            mark.route = texts::on_node(name);
        }
    }
}

/// A node without a tile shows its load if it has a row for it, and otherwise only while that is worth noticing.
pub(super) fn notable_load(map: Map<'_>, node: &NodeFrame) -> Option<NodeLoad> {
    const NOTABLE: f64 = 0.5;
    let is_shown = node.status == Status::Up && !map.hides_load() && map.has_details() && !map.is_tiled();
    let load = map.run.load.nodes.get(node.id.index());
    let least = if map.state.has_load_rows { 0.0 } else { NOTABLE };
    load.filter(|load| is_shown && load.busy.is_some_and(|busy| busy >= least || load.refused > 0.0)).cloned()
}

/// A word for what a node did in the followed request, such as “forwards”. Its tile shows it as a note.
pub(crate) fn role_in_request(map: Map<'_>, node: NodeId) -> Option<&'static str> {
    map.workspace.views.spotlight()?.roles.iter().find(|(other, _)| *other == node).map(|(_, role)| *role)
}
