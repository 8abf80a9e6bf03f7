//! The controls of a sharded cluster: the [`band`] above the map, and the card of the selected shard.

pub(crate) mod band;
mod card;
#[cfg(test)]
mod tests;
pub(crate) mod texts;
