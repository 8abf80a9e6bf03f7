//! The pictures of a sharded cluster, as plain data, shared by scenes and the lab. It knows no protocol, and nothing of the web.
//! `netsplit-shards-page` draws them.

pub mod bar;
pub mod carried;
pub mod demand;
pub mod headline;
pub mod health;
pub mod load;
pub mod moves;
pub mod names;
mod overview;
pub mod ring;
pub mod route;
pub mod tile;

pub use overview::{LabelledShard, Pointed, ShardReplica, Shards};

#[cfg(test)]
mod tests;
