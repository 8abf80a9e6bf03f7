//! The keys, shards and nodes of the followed request, which every picture of the shards highlights.

use netsplit_sim::ids::{Key, NodeId};

use super::Run;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Spotlight {
    /// The indices of the shards that have the request's keys at the playhead.
    pub(crate) shards: Vec<usize>,
    /// Empty if the request has too many keys to mark each.
    pub(crate) keys: Vec<Key>,
    pub(crate) roles: Vec<(NodeId, &'static str)>,
}

impl Run {
    /// The indices in the shard map of the followed request's shards. The other shards are dimmed. `None` dims nothing.
    pub fn lit_shards(&self) -> Option<&[usize]> {
        self.spotlight.as_ref().map(|spotlight| &spotlight.shards[..])
    }

    /// The followed request's keys, which get a marker on the bar and the ring.
    pub fn marked_keys(&self) -> &[Key] {
        self.spotlight.as_ref().map_or(&[], |spotlight| &spotlight.keys)
    }

    /// A word for what a node did in the followed request, such as “forwards”. Its tile shows it in place of the load bar.
    pub fn role_in_request(&self, node: NodeId) -> Option<&'static str> {
        self.spotlight.as_ref()?.roles.iter().find(|(other, _)| *other == node).map(|(_, role)| *role)
    }
}
