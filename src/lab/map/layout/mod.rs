//! Where everything is on the map, in pixels.

pub(crate) mod cables;
pub mod detail;
pub(crate) mod placement;
pub mod plates;
pub(crate) mod shops;
pub(crate) mod sites;
