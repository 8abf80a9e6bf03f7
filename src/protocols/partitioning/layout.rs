//! The input of a partitioning scheme: the keys, the cluster's nodes, the parameters, and an operator's
//! manual decisions.

use std::rc::Rc;

use netsplit_sim::action::Reshape;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::protocol::Parameter;
use netsplit_sim::sharding::Picture;
use netsplit_sim::time::Span;

use super::{ALL, Partitioner, placement};
use crate::describe::{choice, count, replicas, time};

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
    /// The scheme's index in [`ALL`].
    pub scheme: u16,
    /// The index in [`crate::ALL`] of the replication protocol that every shard runs.
    pub protocol: u16,
    /// The values of the parameters that all schemes have, in the order of [`parameters`].
    pub common: Vec<u64>,
    pub own: Vec<u64>,
    /// The ranges in key order, starting at the first key. Only schemes with split points use them.
    pub blocks: Vec<Block>,
    /// Manual assignments. The shard that contains the key goes to these nodes, whichever nodes the scheme
    /// chose.
    pub pins: Vec<(Key, Vec<NodeId>)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wanted {
    /// The shard's keys, in ascending order. There is at least one.
    pub keys: Rc<[Key]>,
    /// The nodes that store the shard. Requests go to the first of them, the *first replica*, before the
    /// others.
    pub owners: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// On the next nodes in the scheme's order.
    Next,
    /// In as many regions as possible, then on the next nodes.
    Spread,
}

mod common {
    pub(super) const REPLICAS: usize = 0;
    pub(super) const PLACEMENT: usize = 1;
    pub(super) const TAG: usize = 2;
    pub(super) const REDIRECT: usize = 3;
    pub(super) const DEADLINE: usize = 4;
    pub(super) const CHUNK: usize = 5;
    pub(super) const PAUSE: usize = 6;
    pub(super) const LINGER: usize = 7;
    pub(super) const REPLACE: usize = 8;
    pub(super) const SPLIT: usize = 9;
    pub(super) const HOT: usize = 10;
    pub(super) const MERGE: usize = 11;
    pub(super) const CONTROLLERS: usize = 12;
}

pub fn parameters() -> Vec<Parameter> {
    let ms = Span::from_ms;
    let up_to_s = |most, default| [Span::ZERO, Span::from_s(most), default];
    let off_up_to = |most| [0, most, 0];
    vec![
        replicas("replicas", "Replicas per shard", "How many nodes hold each shard.", [1, 0, 3]),
        choice(
            "placement",
            "Replica placement",
            "A shard’s other replicas go on the next nodes in order, or are spread over regions so that no region has them all.",
            0,
            &[("next", "next nodes"), ("spread", "spread over regions")],
        ),
        count(
            "tag",
            "Keys per hash tag",
            "How many adjacent keys share a hash tag, and therefore a shard, such as all the keys of one customer.",
            [1, 1_000, 1],
        ),
        choice(
            "routing",
            "Shard routing",
            "A node without the key either forwards the request or redirects the client.",
            0,
            &[("forward", "forward the request"), ("redirect", "redirect the client")],
        ),
        time(
            "deadline",
            "Query timeout",
            "After this time, a query over several shards returns whatever has arrived, even if the result is incomplete.",
            [ms(1), Span::from_s(60), ms(500)],
        ),
        count(
            "chunk",
            "Keys per transfer message",
            "How many keys are sent in each message to a node that takes over a shard.",
            [1, 1_000, 8],
        ),
        time(
            "pause",
            "Pause between transfers",
            "Longer pauses slow clients down less, but moving the data takes longer.",
            up_to_s(60, ms(20)),
        ),
        time(
            "linger",
            "Batching delay",
            "How long a node collects messages for another node, to send them as one batch. 0 turns batching off.",
            up_to_s(1, Span::ZERO),
        ),
        time(
            "replace",
            "Node removal timeout",
            "A node that is unresponsive for this long is removed, and other nodes take over its shards. With 0, only \
             you can remove a node.",
            up_to_s(3_600, Span::ZERO),
        ),
        count(
            "split",
            "Split threshold (keys)",
            "A range with more keys than this is split in the middle. 0 turns this off.",
            off_up_to(1_000),
        ),
        count(
            "hot",
            "Split threshold (load)",
            "A range with more load than this, as a percentage of the average, is split into two with about equal load. 0 turns this off.",
            off_up_to(100_000),
        ),
        count(
            "merge",
            "Merge threshold (keys)",
            "Two adjacent ranges are merged if together they have at most this many keys and aren’t hot. 0 turns this off.",
            off_up_to(1_000),
        ),
        count(
            "controllers",
            "Controller members",
            "How many nodes keep the shard map, as a Raft group. 0 means three, or one while the cluster has fewer than three \
             nodes. With 1, the first node is the only controller, and so a single point of failure.",
            off_up_to(7),
        ),
    ]
}

impl Layout {
    fn common(&self, place: usize) -> u64 {
        self.common.get(place).copied().unwrap_or(0)
    }

    pub fn partitioner(&self) -> &'static Partitioner {
        &ALL[usize::from(self.scheme)]
    }

    pub fn own(&self, place: usize) -> u64 {
        self.own.get(place).copied().unwrap_or(0)
    }

    pub fn region(&self, node: NodeId) -> u16 {
        self.regions.get(node.index()).copied().unwrap_or(0)
    }

    /// Whether a scheme may choose this node. An operator can choose any.
    pub(super) fn may_store(&self, node: NodeId) -> bool {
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
        (self.common(common::REPLICAS).max(1) as usize).min(self.nodes.len())
    }

    pub fn placement(&self) -> Placement {
        if self.common(common::PLACEMENT) == 1 { Placement::Spread } else { Placement::Next }
    }

    /// The hash tag of a key, which is hashed instead of the key.
    pub fn tag(&self, key: Key) -> u64 {
        u64::from(key.0) / self.common(common::TAG).max(1)
    }

    /// Whether a node without the key redirects the client, rather than forwarding the request.
    pub fn redirects(&self) -> bool {
        self.common(common::REDIRECT) == 1
    }

    pub fn deadline(&self) -> Span {
        Span(self.common(common::DEADLINE))
    }

    pub fn chunk(&self) -> usize {
        self.common(common::CHUNK).max(1) as usize
    }

    pub fn pause(&self) -> Span {
        Span(self.common(common::PAUSE))
    }

    /// How long messages to a node are collected into a batch. Zero turns batching off.
    pub fn linger(&self) -> Span {
        Span(self.common(common::LINGER))
    }

    /// How long a node may be unresponsive before it is removed, or `None` if nodes are never removed
    /// automatically.
    pub fn replace(&self) -> Option<Span> {
        Some(Span(self.common(common::REPLACE))).filter(|&after| after > Span::ZERO)
    }

    /// The number of keys above which a range is split, or `None` if that rule is off.
    pub fn split_above(&self) -> Option<u64> {
        Some(self.common(common::SPLIT)).filter(|&keys| keys > 0)
    }

    /// The load above which a range is split, as a percentage of the average, or `None` if that rule is off.
    pub fn hot_above(&self) -> Option<u64> {
        Some(self.common(common::HOT)).filter(|&hundredths| hundredths > 0)
    }

    /// The most keys that two adjacent ranges can have together and still be merged, or `None` if that rule
    /// is off.
    pub fn merge_below(&self) -> Option<u64> {
        Some(self.common(common::MERGE)).filter(|&keys| keys > 0)
    }

    /// Whether the first node is the only controller, for the whole run.
    pub fn has_one_controller(&self) -> bool {
        self.common(common::CONTROLLERS) == 1
    }

    /// The number of members that the controller should have with the current nodes.
    pub fn controllers(&self) -> usize {
        match self.common(common::CONTROLLERS) as usize {
            0 if self.nodes.len() < 3 => 1,
            0 => 3,
            count => count.min(self.nodes.len()),
        }
    }

    /// The desired shards, with the pins applied.
    pub fn place(&self) -> Vec<Wanted> {
        let mut wanted = (self.partitioner().place)(self);
        for (key, owners) in &self.pins {
            let shard = wanted.iter_mut().find(|shard| shard.keys.binary_search(key).is_ok());
            // If none of the pinned nodes is left, the scheme decides.
            if let Some(shard) = shard.filter(|_| owners.iter().any(|node| self.nodes.contains(node))) {
                shard.owners = placement::named(self, owners, key.0 as usize);
            }
        }
        wanted
    }

    /// The next automatic split or merge, given the load of each key, or `None` if none is needed.
    pub fn automatic(&self, load_by_key: &[u64]) -> Option<Reshape> {
        (self.partitioner().automatic)(self, load_by_key)
    }

    pub fn picture(&self) -> Picture {
        (self.partitioner().picture)(self)
    }

    /// Applies a change to the layout. On an error, it returns the reason and leaves the layout unchanged.
    pub fn reshape(&mut self, change: &Reshape) -> Result<(), &'static str> {
        let inside = |node: &NodeId| self.nodes.contains(node);
        match change {
            Reshape::Join(node) if inside(node) => Err("the node is in the cluster already"),
            Reshape::Join(node) if node.index() >= self.regions.len() => Err("there is no such node"),
            Reshape::Join(node) => {
                (self.partitioner().reshape)(self, change)?;
                self.nodes.push(*node);
                self.nodes.put_in_order();
                Ok(())
            }
            Reshape::Leave(node) | Reshape::Remove(node) => {
                if !inside(node) {
                    return Err("the node is not in the cluster");
                }
                if *node == NodeId(0) && self.has_one_controller() {
                    return Err("the first node is the only controller, so it can't leave");
                }
                if self.rooms.is_empty() && self.nodes.len() <= self.common(common::REPLICAS).max(1) as usize
                {
                    return Err("there would be fewer nodes than replicas per shard");
                }
                if self.nodes.len() == 1 {
                    return Err("the last node can't leave the cluster");
                }
                if self.may_store(*node)
                    && !self.nodes.iter().any(|other| other != node && self.may_store(*other))
                {
                    return Err("it is the last node at the sites that have replicas");
                }
                (self.partitioner().reshape)(self, change)?;
                self.nodes.retain(|other| other != node);
                self.replace_owner(*node);
                Ok(())
            }
            Reshape::Assign(key, owners) => {
                let distinct = owners.iter().enumerate().all(|(i, node)| !owners[..i].contains(node));
                if key.0 >= self.keys {
                    return Err("there is no such key");
                }
                if owners.is_empty() || !distinct || !owners.iter().all(inside) {
                    return Err("a shard needs one or more distinct nodes that are in the cluster");
                }
                let wanted = self.place();
                let shard = wanted.iter().find(|shard| shard.keys.binary_search(key).is_ok());
                if let Some(shard) = shard {
                    self.pins.retain(|(pinned, _)| shard.keys.binary_search(pinned).is_err());
                }
                self.pins.push((*key, owners.clone()));
                Ok(())
            }
            Reshape::Split(_) | Reshape::Merge(_) | Reshape::Shift(..) => {
                (self.partitioner().reshape)(self, change)
            }
        }
    }

    /// Replaces a departed node in every block and pin that lists it. The replacement is stored, so that
    /// later joins don't change it.
    fn replace_owner(&mut self, gone: NodeId) {
        let mut blocks = std::mem::take(&mut self.blocks);
        for (place, block) in blocks.iter_mut().enumerate().filter(|(_, block)| block.owners.contains(&gone))
        {
            block.owners = placement::named(self, &block.owners, place);
        }
        self.blocks = blocks;
        let mut pins = std::mem::take(&mut self.pins);
        // If none of the chosen nodes is left, the scheme decides.
        pins.retain(|(_, owners)| *owners != [gone]);
        for (key, owners) in pins.iter_mut().filter(|(_, owners)| owners.contains(&gone)) {
            *owners = placement::named(self, owners, key.0 as usize);
        }
        self.pins = pins;
    }

    /// Encodes the layout as integers, for [`netsplit_sim::protocol::Protocol::boot`].
    pub fn to_words(&self) -> Vec<u64> {
        let mut words = vec![u64::from(self.keys), u64::from(self.scheme), u64::from(self.protocol)];
        let mut list = |list: &mut dyn Iterator<Item = u64>| {
            let start = words.len();
            words.push(0);
            words.extend(list);
            words[start] = (words.len() - start - 1) as u64;
        };
        list(&mut self.nodes.iter().map(|node| u64::from(node.0)));
        list(&mut self.regions.iter().map(|&region| u64::from(region)));
        list(&mut self.rooms.iter().map(|&room| u64::from(room)));
        list(&mut self.common.iter().copied());
        list(&mut self.own.iter().copied());
        let owned = |first: Key, owners: &[NodeId]| {
            let owners = owners.iter().map(|node| u64::from(node.0));
            [u64::from(first.0), owners.len() as u64].into_iter().chain(owners).collect::<Vec<_>>()
        };
        list(&mut self.blocks.iter().flat_map(|block| owned(block.first, &block.owners)));
        list(&mut self.pins.iter().flat_map(|(key, owners)| owned(*key, owners)));
        words
    }

    /// Decodes the output of [`Layout::to_words`], and also returns the number of words that it read. Returns
    /// `None` if the input is malformed.
    pub fn from_words(words: &[u64]) -> Option<(Self, usize)> {
        let mut at = 3;
        let mut list = || {
            let length = usize::try_from(*words.get(at)?).ok()?;
            let end = at.checked_add(1)?.checked_add(length)?;
            let list = words.get(at + 1..end)?;
            at = end;
            Some(list)
        };
        let node = |&word: &u64| u16::try_from(word).ok().map(NodeId);
        let nodes = list()?.iter().map(node).collect::<Option<Vec<_>>>()?;
        let regions = list()?.iter().map(|&word| u16::try_from(word).ok()).collect::<Option<Vec<_>>>()?;
        let rooms = list()?.iter().map(|&word| u16::try_from(word).ok()).collect::<Option<Vec<_>>>()?;
        let (common, own) = (list()?.to_vec(), list()?.to_vec());
        let owned = |mut words: &[u64]| {
            let mut found = Vec::new();
            while let [first, count, rest @ ..] = words {
                let owners = rest.get(..usize::try_from(*count).ok()?)?;
                let owners = owners.iter().map(node).collect::<Option<Vec<_>>>()?;
                words = &rest[owners.len()..];
                found.push((Key(u32::try_from(*first).ok()?), owners));
            }
            words.is_empty().then_some(found)
        };
        let blocks = owned(list()?)?.into_iter().map(|(first, owners)| Block { first, owners }).collect();
        let pins = owned(list()?)?;
        let keys = u32::try_from(words[0]).ok().filter(|&keys| keys > 0)?;
        let scheme = u16::try_from(words[1]).ok().filter(|&scheme| usize::from(scheme) < ALL.len())?;
        let protocol = u16::try_from(words[2]).ok().filter(|&place| usize::from(place) < crate::ALL.len())?;
        let known = |node: &NodeId| node.index() < regions.len();
        if nodes.is_empty() || !nodes.is_sorted_by(|one, other| one < other) || !nodes.iter().all(known) {
            return None;
        }
        Some((Self { keys, nodes, regions, rooms, scheme, protocol, common, own, blocks, pins }, at))
    }
}
