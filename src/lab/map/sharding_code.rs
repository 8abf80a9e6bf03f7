//! The parts of the map that [load on demand](crate::state::on_demand): the tiles' layout, picture and gestures, and the menus' items.

use std::rc::Rc;

use netsplit_sim::frame::{ClientFrame, LinkFrame};
use netsplit_sim::ids::{ClientId, Endpoint, Key, NodeId};

use super::layout::cards::SiteCard;
use super::layout::tiles::{Inputs, Plan, Tiles};
use super::menu::model::{Item, Menu};
use super::picture::{MapPicture, add_shards};
use super::{Map, MapState};
use crate::state::geometry::{Curve, Point};
use crate::state::on_demand::OnDemand;
use crate::state::workspace::Workspace;

type Placed = (Tiles, Vec<SiteCard>);
type Chip = (NodeId, Key);

pub(super) struct Code {
    pub(super) new_plan: fn(&Map<'_>, Inputs) -> Option<Rc<Plan>>,
    pub(super) place_tiles: fn(&Map<'_>, Rc<Plan>) -> Placed,
    pub(super) tile_curve: fn(&Map<'_>, Endpoint, Endpoint) -> Option<Curve>,
    pub(super) tile_links: fn(&Map<'_>, bool) -> Vec<LinkFrame>,
    pub(super) node_in_use: fn(&Map<'_>, &ClientFrame) -> Option<NodeId>,
    pub(super) add_shards: fn(Map<'_>, &mut MapPicture),
    pub(super) chip_at: fn(&Map<'_>, Point) -> Option<Chip>,
    pub(super) point_at_shards: fn(&MapState, &mut Workspace, Point),
    pub(super) click_chip: fn(&mut MapState, &mut Workspace, Point) -> bool,
    pub(super) queries: fn(&Map<'_>, ClientId) -> Vec<Item>,
    pub(super) membership: fn(&Map<'_>, NodeId) -> Vec<Item>,
    pub(super) add_shard_facts: fn(&Map<'_>, NodeId, &mut Menu),
}

pub(super) static SHARDING: OnDemand<Code> = OnDemand::new(&CODE);

static CODE: Code = Code {
    new_plan: |map, inputs| map.new_plan(inputs).map(Rc::new),
    place_tiles: |map, plan| map.place_tiles(plan),
    tile_curve: |map, from, to| map.tile_curve(from, to),
    tile_links: |map, shows_all| map.tile_links(shows_all),
    node_in_use: |map, client| map.node_in_use(client),
    add_shards,
    chip_at: |map, at| map.chip_at(at),
    point_at_shards: MapState::point_at_shards,
    click_chip: MapState::click_chip,
    queries: |map, client| map.queries(client),
    membership: |map, node| map.membership(node),
    add_shard_facts: |map, node, menu| map.add_shard_facts(node, menu),
};

pub(crate) fn provide() {
    SHARDING.provide(&CODE);
}
