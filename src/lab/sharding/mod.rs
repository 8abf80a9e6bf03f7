//! Changes to a sharded cluster. `netsplit_shards` has its pictures.

pub mod actions;
pub mod membership;
pub(crate) mod texts;
