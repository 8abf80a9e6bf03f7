//! The map: where nodes, clients and links are drawn, and what pointers and keys do to them.

pub mod flights;
pub mod health;
pub mod input;
pub mod keys;
pub mod layout;
pub mod menu;
pub mod messages;
pub mod picture;
pub(crate) mod round_trip;
pub mod viewport;
