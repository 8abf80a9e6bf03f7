//! Changes to a sharded cluster. `netsplit_shards` has its pictures.

pub mod actions;
pub mod band;
pub mod gestures;
pub mod moves;
pub mod ring;
pub(crate) mod texts;
pub mod virtual_nodes;
