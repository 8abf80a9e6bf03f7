//! The keys, shards and nodes of the followed request or the watched key, which every picture of the shards highlights.

use netsplit_sim::ids::{Key, NodeId};

use super::Run;
use super::values::Values;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Spotlight {
    /// The indices of the shards that have the request's keys at the playhead.
    pub(crate) shards: Vec<usize>,
    /// Empty if the request has too many keys to mark each.
    pub(crate) keys: Vec<Key>,
    pub(crate) roles: Vec<(NodeId, &'static str)>,
}

impl Run {
    /// The watched key, unless the user has selected a key or a shard to look at.
    pub(crate) fn lit_key(&self) -> Option<&Values> {
        self.values
            .as_ref()
            .filter(|values| self.is_watched && values.shard.is_some() && self.pointed.chosen.is_none())
    }

    /// The indices in the shard map of the highlighted shards. The other shards are dimmed. `None` dims nothing.
    pub fn lit_shards(&self) -> Option<&[usize]> {
        self.spotlight
            .as_ref()
            .map(|spotlight| &spotlight.shards[..])
            .or_else(|| Some(self.lit_key()?.shard.as_slice()))
    }

    /// The keys that get a marker on the bar and the ring.
    pub fn marked_keys(&self) -> &[Key] {
        let watched = self.lit_key().map_or(&[][..], |values| std::slice::from_ref(&values.history.key));
        self.spotlight.as_ref().map_or(watched, |spotlight| &spotlight.keys)
    }
}
