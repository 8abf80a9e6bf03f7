//! The letter and the colour of a shard, which it keeps in every picture.

use netsplit_scenario::describe;
use netsplit_sim::ids::Key;
use netsplit_sim::sharding::{Shard, ShardMap};

const LETTERS: usize = 26;
/// The number of colours in `shards/base.css`.
pub const COLOURS: usize = 6;
/// With more shards than this, colours no longer help to tell them apart.
const COLOURED_SHARDS: usize = 12;

/// A to Z, and then AA, AB and so on.
pub fn label(shard: &Shard) -> String {
    let (mut rest, mut letters) = (usize::from(shard.label.0) + 1, String::new());
    while rest > 0 {
        letters.insert(0, char::from(b'A' + ((rest - 1) % LETTERS) as u8));
        rest = (rest - 1) / LETTERS;
    }
    letters
}

/// Such as `k11–k22`, or `k11` for a single key.
pub fn key_range(first: Key, last: Key) -> String {
    if first == last { describe::key(first) } else { [describe::key(first), describe::key(last)].join("–") }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Colour {
    index: usize,
    /// Whether the map has so many shards that a shard is coloured only if it is selected or has a problem.
    pub is_muted: bool,
}

impl Colour {
    pub fn of(map: &ShardMap, shard: &Shard) -> Self {
        let own = usize::from(shard.label.0);
        let is_muted = map.shards.len() > COLOURED_SHARDS;
        let (Some(first), Some(last)) = (shard.keys.first(), shard.keys.last()) else {
            return Self::nth(own);
        };
        let is_range = (last.0 - first.0) as usize + 1 == shard.keys.len();
        if is_muted || own < COLOURS || !is_range {
            return Self { is_muted, ..Self::nth(own) };
        }
        // A range that repeats a colour avoids those of its older neighbours.
        let neighbours = [first.0.wrapping_sub(1), last.0 + 1].map(|key| {
            map.owner(Key(key))
                .filter(|other| other.label.0 < shard.label.0)
                .map(|other| Self::of(map, other))
        });
        (own..own + COLOURS)
            .map(Self::nth)
            .find(|colour| !neighbours.contains(&Some(*colour)))
            .unwrap_or_default()
    }

    /// The colours repeat.
    pub fn nth(index: usize) -> Self {
        Self { index: index % COLOURS, is_muted: false }
    }

    /// The class that sets `--shard` and `--shard-pale`.
    pub fn class(self) -> &'static str {
        const CLASSES: [&str; COLOURS] = ["hue-0", "hue-1", "hue-2", "hue-3", "hue-4", "hue-5"];
        CLASSES[self.index]
    }
}
