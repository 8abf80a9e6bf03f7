//! The input of a sharding scheme: the keys, the cluster's nodes, the settings, and an operator's manual decisions.

use crate::ids::{Key, NodeId};
use crate::time::Span;

/// A range of keys that an operator or an automatic split created. It ends where the next block begins.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Block {
    pub first: Key,
    /// The nodes that store the range, starting with its first replica. It is empty if the scheme chooses
    /// them.
    pub owners: Vec<NodeId>,
}

/// Everything that decides where keys go.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Layout {
    /// The number of keys in the store, which is at least one.
    pub keys: u32,
    /// The nodes in the cluster, in ascending order. There is at least one.
    pub nodes: Vec<NodeId>,
    /// The region (a rack, a data centre or a continent) of each node, including the nodes outside the
    /// cluster.
    pub regions: Vec<u16>,
    /// How many replicas of each shard each region has. If it is empty, the parameter `placement` decides.
    pub rooms: Vec<u16>,
    /// The scheme's position in the list of schemes.
    pub scheme: u16,
    pub settings: ShardSettings,
    /// The values of the scheme's own settings.
    pub own: Vec<u64>,
    /// The ranges in key order, starting at the first key. Only schemes with split points use them.
    pub blocks: Vec<Block>,
    /// Manual assignments. The shard that contains the key goes to these nodes, whichever nodes the scheme
    /// chose.
    pub pins: Vec<(Key, Vec<NodeId>)>,
}

crate::settings! {
    /// The settings that all schemes have.
    pub struct ShardSettings {
        /// How many nodes hold each shard.
        replicas: u16 = replicas("Replicas per shard", 1, 3),
        /// A shard’s other replicas go on the next nodes in order, or are spread over regions so that no region has them all.
        placement: Placement = choice("Replica placement", Placement::Next),
        /// How many adjacent keys share a hash tag, and therefore a shard, such as all the keys of one customer.
        tag: u64 = count("Keys per hash tag", 1..=1_000, 1),
        /// A node without the key either forwards the request or redirects the client.
        routing: Routing = choice("Shard routing", Routing::Forward),
        /// After this time, a query over several shards returns whatever has arrived, even if the result is incomplete.
        deadline: Span = time("Query timeout", ms(1)..=seconds(60), ms(500)),
        /// How many keys are sent in each message to a node that takes over a shard.
        chunk: u64 = count("Keys per transfer message", 1..=1_000, 8),
        /// Longer pauses slow clients down less, but moving the data takes longer.
        pause: Span = time("Pause between transfers", Span::ZERO..=seconds(60), ms(20)),
        /// How long a node collects messages for another node, to send them as one batch. 0 turns batching off.
        linger: Span = time("Batching delay", Span::ZERO..=seconds(1), Span::ZERO),
        /// A node that is unresponsive for this long is removed, and other nodes take over its shards. With 0, only
        /// you can remove a node.
        replace: Span = time("Node removal timeout", Span::ZERO..=seconds(3_600), Span::ZERO),
        /// A range with more keys than this is split in the middle. 0 turns this off.
        split: u64 = count("Split threshold (keys)", 0..=1_000, 0),
        /// A range with more load than this, as a percentage of the average, is split into two with about equal load. 0 turns this off.
        hot: u64 = count("Split threshold (load)", 0..=100_000, 0),
        /// Two adjacent ranges are merged if together they have at most this many keys and aren’t hot. 0 turns this off.
        merge: u64 = count("Merge threshold (keys)", 0..=1_000, 0),
        /// How many nodes keep the shard map, as a Raft group. 0 means three, or one while the cluster has fewer than three
        /// nodes. With 1, the first node is the only controller, and so a single point of failure.
        controllers: u64 = count("Controller members", 0..=7, 0),
    }
}

crate::choices! {
    pub enum Placement {
        Next = "next" | "next nodes",
        /// In as many regions as possible, then on the next nodes.
        Spread = "spread" | "spread over regions",
    }
}

crate::choices! {
    /// What a node does with a request for data that another node has.
    pub enum Routing {
        Forward = "forward" | "forward the request",
        Redirect = "redirect" | "redirect the client",
    }
}

impl Layout {
    pub fn region(&self, node: NodeId) -> u16 {
        self.regions.get(node.index()).copied().unwrap_or(0)
    }

    /// Whether a scheme may choose this node. An operator can choose any.
    pub fn may_store(&self, node: NodeId) -> bool {
        self.room(self.region(node)) != Some(0)
    }

    /// Whether any node of the cluster may store data.
    pub fn can_store(&self) -> bool {
        self.nodes.iter().any(|node| self.may_store(*node))
    }

    /// The number of replicas of each shard in a region, if each region has its own replica count.
    pub fn room(&self, region: u16) -> Option<usize> {
        let room = self.rooms.get(usize::from(region)).copied().unwrap_or(0);
        (!self.rooms.is_empty()).then_some(usize::from(room))
    }

    /// The number of replicas of a shard, limited by the number of nodes. If each region has its own replica
    /// count, this is their sum, and a shard may have fewer replicas until all nodes have joined.
    pub fn copies(&self) -> usize {
        if !self.rooms.is_empty() {
            // Count the nodes outside the cluster too, because they may join.
            let nodes = |region| self.regions.iter().filter(|of| **of == region).count();
            let regions = (0..).zip(&self.rooms);
            return regions.map(|(region, room)| nodes(region).min(usize::from(*room))).sum::<usize>().max(1);
        }
        usize::from(self.settings.replicas.max(1)).min(self.nodes.len())
    }

    /// The hash tag of a key, which is hashed instead of the key.
    pub fn tag(&self, key: Key) -> u64 {
        u64::from(key.0) / self.settings.tag.max(1)
    }

    /// Whether the first node is the only controller, for the whole run.
    pub fn has_one_controller(&self) -> bool {
        self.settings.controllers == 1
    }

    /// The number of members that the controller should have with the current nodes.
    pub fn controllers(&self) -> usize {
        match self.settings.controllers as usize {
            0 if self.nodes.len() < 3 => 1,
            0 => 3,
            count => count.min(self.nodes.len()),
        }
    }
}
