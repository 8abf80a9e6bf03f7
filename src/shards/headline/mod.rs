//! The large line above the key space, which names the largest problem.

mod texts;

use netsplit_scenario::describe::units;

use crate::Shards;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Plain,
    Good,
    AtRisk,
    Bad,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Headline {
    /// Such as “12 of 60 keys unavailable”.
    pub title: String,
    pub tone: Tone,
    /// A short sentence beside the title, such as “The other 48 still work.” It may be empty.
    pub aside: String,
    pub aside_tone: Tone,
}

/// Such as “60 keys in 6 shards”.
pub fn overview(shards: &Shards<'_>) -> Headline {
    let keys = units::count(shards.map.owners.len() as u64, "key");
    let title = texts::keys_in_shards(keys, units::count(shards.shards.len() as u64, "shard"));
    Headline { title, ..Headline::default() }
}
