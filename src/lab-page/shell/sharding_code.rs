//! Everything that draws shards, and the controls that add and remove nodes.
//!
//! The deployed site has all this in the sharding [module](super::modules). The first screen's code must not name any of it; it
//! asks [`SHARDING`].

use crate::design::membership::controls;
use crate::design::sharding::band;
use crate::map::tiles;
use crate::results::meters;
use crate::state::widgets::lazy::{SHARDING, ShardingCode};
use crate::state::widgets::panel::view;
use crate::{design::ring, explain::follow};

pub(crate) static CODE: ShardingCode = ShardingCode {
    band: band::band,
    tile: tiles::node,
    client: tiles::client,
    carried_chip: tiles::carried_chip,
    row_buttons: crate::design::sharding::band::split_button,
    add_bar: view::<controls::AddBar>,
    add_layer: controls::map_layer,
    membership_item: controls::menu_item,
    status_button: |lab, handle| {
        ring::try_button(lab, handle).unwrap_or_else(|| follow::shards_button(lab, handle))
    },
    move_meters: ring::meters,
    availability: meters::shards::view,
    capacity_remark: meters::capacity::remark,
    capacity_button: meters::capacity::button,
};

pub(super) fn provide() {
    netsplit_protocols::on_demand::provide_sharding();
    netsplit_lab::shell::provide_sharding();
    SHARDING.provide(&CODE);
}
