//! The user's input on the bar, and the key at each of its positions.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Key;

use crate::Shards;

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Input {
    /// A pointer went down, possibly on the boundary before this key.
    Press(Spot, Option<Key>),
    Move(Spot),
    Release(Spot),
    /// The pointer has left the bar.
    Leave,
    /// Ends a drag without a change.
    Cancel,
    /// Moves the selection by this many keys.
    StepKeys(i32),
    StepShards(i32),
    Deselect,
    /// Moves the boundary before this key by this many keys.
    Nudge(Key, i32),
    /// Applies the boundary that has been nudged.
    Confirm,
    /// Removes the boundary before this key.
    Merge(Key),
}

/// A position along the bar, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spot {
    pub x: f64,
    pub width: f64,
}

impl Spot {
    fn in_keys(self, keys: usize) -> f64 {
        (self.x / self.width.max(1.0)).clamp(0.0, 1.0) * keys as f64
    }

    /// `order` is from [`key_order`].
    pub fn key(self, order: &[Key]) -> Option<Key> {
        order.get(self.in_keys(order.len()) as usize).or(order.last()).copied()
    }

    /// The first key after the nearest gap between two keys.
    pub fn boundary(self, keys: usize) -> Key {
        Key(libm::round(self.in_keys(keys)) as u32)
    }
}

/// The keys from left to right. Hashing scatters a shard's keys, so the bar then groups them by shard.
pub fn key_order(shards: &Shards<'_>, has_ranges: bool) -> Vec<Key> {
    let mut keys: Vec<Key> = (0..shards.map.owners.len() as u32).map(Key).collect();
    if !has_ranges {
        keys.put_in_order_by_key(|key| shards.map.owner(*key).map(|shard| (shard.label.0, shard.id.0)));
    }
    keys
}
