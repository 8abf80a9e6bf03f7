//! Measures a sharded cluster at one instant: the load of each shard and node, its balance, the data that the last change
//! moved, and the fraction of readable keys.

use std::collections::BTreeSet;
use std::rc::Rc;

use netsplit_sim::action::Reshape;
use netsplit_sim::collections::sorting::gathered;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::history::History;
use netsplit_sim::ids::{Key, NodeId, OpId};
use netsplit_sim::protocol::{Contract, Needs};
use netsplit_sim::sharding::{Shard, ShardId, ShardMap, ShardState, ShardView, ShardingView};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{Event, EventKind};

/// The metrics of a sharded cluster at one instant.
#[derive(Clone, Debug, PartialEq)]
pub struct Sharding {
    pub map: Rc<ShardMap>,
    /// In the order of [`ShardMap::shards`].
    pub shards: Vec<ShardMetrics>,
    /// By [`NodeId`], including those outside the cluster.
    pub nodes: Vec<NodeMetrics>,
    pub balance: Balance,
    pub moved: Moved,
    /// The share of keys that can be read now: those whose shard has enough running members. Cuts between nodes don't
    /// count.
    pub available: f64,
    /// The share of keys that could be read with 1, 2 or 3 nodes down, on average over all choices of nodes.
    pub available_down: Vec<f64>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ShardMetrics {
    pub id: ShardId,
    /// Operations that its replicas executed since their nodes started.
    pub load: u64,
    /// Operations per second on its keys, in the last second.
    pub recent: f64,
    /// How many of its keys have been written.
    pub keys: u32,
    /// The estimated size of one replica.
    pub bytes: u64,
    pub leader: Option<NodeId>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct NodeMetrics {
    pub node: NodeId,
    /// Whether it is in the cluster.
    pub is_member: bool,
    pub up: bool,
    /// Operations that its replicas executed since it started.
    pub load: u64,
    /// Its part of the last second's operations. A shard's operations are divided among its replicas by their `load`.
    pub recent: f64,
    /// Written keys in its replicas.
    pub keys: u32,
    /// The estimated size of its replicas.
    pub bytes: u64,
    /// Including replicas that are being moved.
    pub replicas: u32,
}

/// How evenly the nodes of the cluster are loaded.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Balance {
    /// 1 is even; 0 means no load at all.
    pub max_over_mean: f64,
    /// The standard deviation over the mean.
    pub variation: f64,
}

/// The data that the last manual change has moved.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Moved {
    /// When it was asked for; `None` if there was none.
    pub since: Option<Time>,
    /// Written keys that a node holds now and did not hold before; each copy counts.
    pub keys: u64,
    /// Bytes of keys that nodes were sent since.
    pub bytes: u64,
    /// The fewest keys that have to be sent for an even load, whatever the scheme.
    pub least_keys: u64,
    /// Whether it was accepted, and nothing is left to move.
    pub done: bool,
}

/// The state of the cluster just before a manual change.
#[derive(Clone, Debug)]
pub(crate) struct BeforeChange {
    at: Time,
    map: Rc<ShardMap>,
    /// By node: bytes of keys that it was sent.
    traffic: Vec<u64>,
    least_keys: u64,
}

impl BeforeChange {
    /// `None` if the data is not sharded.
    pub(crate) fn new(frame: &Frame, change: &Reshape) -> Option<Self> {
        let map = newest_map(frame)?;
        let least_keys = fewest_moves(frame, map, change);
        Some(Self { at: frame.now, map: Rc::clone(map), traffic: traffic(frame), least_keys })
    }
}

/// The inputs of the sharding metrics.
pub(crate) struct Sources<'a> {
    pub(crate) frame: &'a Frame,
    pub(crate) trace: &'a [Event],
    pub(crate) history: &'a History,
    /// The state before the last manual change.
    pub(crate) before: Option<&'a BeforeChange>,
    /// Whether that change was refused.
    pub(crate) is_refused: bool,
    /// The protocol's contract for a group of this size.
    pub(crate) contract: &'a dyn Fn(u16) -> Contract,
}

impl Sources<'_> {
    /// `None` if the data is not sharded.
    pub(crate) fn sharding(&self) -> Option<Sharding> {
        let map = Rc::clone(newest_map(self.frame)?);
        // A run may be younger than a second.
        let second = Span(self.frame.now.0).min(Span::from_s(1));
        let since = Time(self.frame.now.0 - second.0);
        let shards = self.shards(&map, since, self.frame.now);
        let nodes: Vec<NodeMetrics> =
            self.frame.nodes.iter().map(|node| self.node(&map, &shards, node.id)).collect();
        let loads: Vec<f64> =
            nodes.iter().filter(|node| node.is_member).map(|node| node.load as f64).collect();
        Some(Sharding {
            balance: Balance::of(&loads),
            moved: self.moved(&map),
            available: self.available(&map),
            available_down: (1..=DOWN.min(map.nodes.len().saturating_sub(1)))
                .map(|down| self.available_down(&map, down))
                .collect(),
            map,
            shards,
            nodes,
        })
    }

    /// The shards, with the operations between two instants as `recent`.
    fn shards(&self, map: &ShardMap, from: Time, to: Time) -> Vec<ShardMetrics> {
        let mut ended = vec![0u64; map.shards.len()];
        for op in self.ended(from, to) {
            let key = self.history.operations.get(op.index()).map(|operation| operation.call.key());
            let owner = key.and_then(|key| map.owner_index(key));
            if let Some(ended) = owner.and_then(|owner| ended.get_mut(owner)) {
                *ended += 1;
            }
        }
        let seconds = to.since(from).as_ms() / 1e3;
        let rate = |ended: u64| if seconds > 0.0 { ended as f64 / seconds } else { 0.0 };
        map.shards.iter().zip(ended).map(|(shard, ended)| self.shard(shard, rate(ended))).collect()
    }

    /// How evenly the operations of a window loaded the nodes.
    pub(crate) fn balance(&self, from: Time, to: Time) -> Option<Balance> {
        let map = Rc::clone(newest_map(self.frame)?);
        let shards = self.shards(&map, from, to);
        let loads: Vec<f64> = map.nodes.iter().map(|&node| self.node(&map, &shards, node).recent).collect();
        Some(Balance::of(&loads)).filter(|balance| balance.max_over_mean > 0.0)
    }

    /// Operations that ended in a window, including parts of queries.
    fn ended(&self, from: Time, to: Time) -> impl Iterator<Item = OpId> {
        let start = self.trace.partition_point(|event| event.at <= from);
        let end = self.trace.partition_point(|event| event.at <= to).max(start);
        let ops = self.trace[start..end].iter().flat_map(|event| match event.kind {
            EventKind::Returned { op } => op.0..op.0 + 1,
            EventKind::Told { query } => match self.history.queries.get(query.0 as usize) {
                Some(query) => query.first.0..query.first.0 + query.parts,
                None => 0..0,
            },
            _ => 0..0,
        });
        ops.map(OpId)
    }

    fn shard(&self, shard: &Shard, recent: f64) -> ShardMetrics {
        let copies: Vec<(NodeId, &ShardView)> = copies(self.frame, shard.id).collect();
        let serving = || copies.iter().filter(|(_, copy)| copy.state == ShardState::Serving);
        let runs = |node: NodeId| self.is_up(node);
        let leader = serving().filter(|(node, copy)| copy.leads && runs(*node));
        ShardMetrics {
            id: shard.id,
            load: copies.iter().map(|(_, copy)| copy.served).sum(),
            recent,
            keys: copies.iter().map(|(_, copy)| copy.keys).max().unwrap_or(0),
            bytes: copies.iter().map(|(_, copy)| copy.bytes).max().unwrap_or(0),
            // If two replicas claim to lead, the one with the later term does.
            leader: leader.max_by_key(|(_, copy)| copy.term).map(|(node, _)| *node),
        }
    }

    fn node(&self, map: &ShardMap, shards: &[ShardMetrics], node: NodeId) -> NodeMetrics {
        let copies = view(self.frame, node).map_or(&[][..], |view| &view.copies);
        let part = |copy: &ShardView| {
            let shard = shards.iter().find(|shard| shard.id == copy.id)?;
            (shard.load > 0).then(|| shard.recent * copy.served as f64 / shard.load as f64)
        };
        NodeMetrics {
            node,
            is_member: map.nodes.contains(&node),
            up: self.is_up(node),
            load: copies.iter().map(|copy| copy.served).sum(),
            recent: copies.iter().filter_map(part).sum(),
            keys: copies.iter().map(|copy| copy.keys).sum(),
            bytes: copies.iter().map(|copy| copy.bytes).sum(),
            replicas: copies.len() as u32,
        }
    }

    fn is_up(&self, node: NodeId) -> bool {
        self.frame.nodes.get(node.index()).is_some_and(|frame| frame.status == Status::Up)
    }

    fn moved(&self, map: &ShardMap) -> Moved {
        let Some(before) = self.before else {
            return Moved { done: map.moves.is_empty(), ..Moved::default() };
        };
        // A restarted node counts from 0.
        let since = |now: u64, before: u64| if now < before { now } else { now - before };
        let both = traffic(self.frame).into_iter().zip(&before.traffic);
        let bytes = both.map(|(now, before)| since(now, *before)).sum();
        let new_copies = |key: Key| {
            let (had, has) = (before.map.owner(key), map.owner(key));
            let is_new = |node: &&NodeId| had.is_none_or(|had| !had.members.contains(node));
            has.map_or(0, |has| has.members.iter().filter(is_new).count() as u64)
        };
        let keys = written(self.frame).into_iter().filter(|key| map.counts(*key)).map(new_copies).sum();
        // A change that moves nothing leaves the map's version as it is.
        let is_idle =
            self.frame.now > before.at && self.frame.nodes.first().is_some_and(|first| first.queue == 0);
        let is_decided = self.frame.waiting_changes == 0 && (map.version > before.map.version || is_idle);
        let done = map.moves.is_empty() && is_decided && !self.is_refused;
        Moved { since: Some(before.at), keys, bytes, least_keys: before.least_keys, done }
    }

    fn available(&self, map: &ShardMap) -> f64 {
        let mut readable = 0;
        for (index, shard) in map.shards.iter().enumerate() {
            if self.can_read(shard) {
                readable += map.owners.iter().filter(|&&owner| usize::from(owner) == index).count();
            }
        }
        readable as f64 / map.owners.len().max(1) as f64
    }

    /// The mean over all choices of `down` nodes. Of a shard's members, j are among them with the hypergeometric
    /// probability.
    fn available_down(&self, map: &ShardMap, down: usize) -> f64 {
        let readable = |shard: &Shard| {
            let members = shard.members.len();
            // A node that is leaving is still a member until its handover ends.
            let nodes = map.nodes.len().max(members);
            let (rest, needed, others) = match (self.contract)(members as u16).reads {
                Needs::Any(needed) => (nodes, usize::from(needed), members),
                // The leader has to be up, and this many of the others.
                Needs::Primary(needed) => (nodes - 1, usize::from(needed), members - 1),
                Needs::Roles(_) => (nodes, members, members),
            };
            let lost = 0..=others.saturating_sub(needed).min(down);
            let ways = |lost: usize| choose(others, lost) * choose(rest - others, down - lost);
            lost.map(ways).sum::<f64>() / choose(nodes, down)
        };
        let shares: Vec<f64> = map.shards.iter().map(readable).collect();
        let all: f64 = map.owners.iter().map(|&owner| shares[usize::from(owner)]).sum();
        all / map.owners.len().max(1) as f64
    }

    /// Whether enough members of a shard run for a read.
    fn can_read(&self, shard: &Shard) -> bool {
        let serves =
            |(node, copy): &(NodeId, &ShardView)| copy.state == ShardState::Serving && self.is_up(*node);
        let running: Vec<(NodeId, &ShardView)> = copies(self.frame, shard.id).filter(serves).collect();
        match (self.contract)(shard.members.len() as u16).reads {
            Needs::Any(nodes) => running.len() >= usize::from(nodes),
            Needs::Roles(_) => running.len() == shard.members.len(),
            Needs::Primary(others) => {
                running.iter().any(|(_, copy)| copy.leads) && running.len() > usize::from(others)
            }
        }
    }
}

impl Balance {
    pub(crate) fn of(loads: &[f64]) -> Self {
        let count = loads.len().max(1) as f64;
        let mean = loads.iter().sum::<f64>() / count;
        if mean <= 0.0 {
            return Self::default();
        }
        let squares = loads.iter().map(|load| (load - mean) * (load - mean)).sum::<f64>();
        Self {
            max_over_mean: loads.iter().fold(0.0f64, |most, load| most.max(*load)) / mean,
            variation: libm::sqrt(squares / count) / mean,
        }
    }
}

/// The most nodes down for which the share of readable keys is computed.
const DOWN: usize = 3;

/// The binomial coefficient.
fn choose(from: usize, count: usize) -> f64 {
    if count > from {
        return 0.0;
    }
    (0..count).fold(1.0, |ways, step| ways * (from - step) as f64 / (step + 1) as f64)
}

fn view(frame: &Frame, node: NodeId) -> Option<&ShardingView> {
    frame.nodes.get(node.index())?.replica.sharding.as_ref()
}

/// The shard map of the node that keeps it, or else the newest that any node knows.
pub(crate) fn newest_map(frame: &Frame) -> Option<&Rc<ShardMap>> {
    let views = || frame.nodes.iter().filter_map(|node| node.replica.sharding.as_ref());
    let kept = views().find(|view| view.keeps_map);
    kept.or_else(|| views().max_by_key(|view| view.map.version)).map(|view| &view.map)
}

fn copies(frame: &Frame, id: ShardId) -> impl Iterator<Item = (NodeId, &ShardView)> {
    frame.nodes.iter().flat_map(move |node| {
        let copies = node.replica.sharding.as_ref().map_or(&[][..], |view| &view.copies);
        copies.iter().filter(move |copy| copy.id == id).map(|copy| (node.id, copy))
    })
}

fn traffic(frame: &Frame) -> Vec<u64> {
    let of = |view: &ShardingView| view.traffic.bytes_in;
    frame.nodes.iter().map(|node| node.replica.sharding.as_ref().map_or(0, of)).collect()
}

fn written(frame: &Frame) -> BTreeSet<Key> {
    gathered(frame.nodes.iter().flat_map(|node| node.replica.keys.iter().map(|view| view.key)))
}

/// The fewest keys that a change has to send from node to node.
fn fewest_moves(frame: &Frame, map: &ShardMap, change: &Reshape) -> u64 {
    let written = written(frame);
    let written_of = |shard: &Shard| map.held(shard.id).filter(|key| written.contains(key)).count() as u64;
    // How many of these nodes have nothing of the shard yet.
    let news = |shard: &Shard, owners: &[NodeId]| {
        owners.iter().filter(|node| !shard.members.contains(node)).count() as u64
    };
    match change {
        Reshape::Join(_) => {
            // The new node's fair share of all copies.
            let copies: u64 =
                map.shards.iter().map(|shard| written_of(shard) * shard.members.len() as u64).sum();
            let nodes = map.nodes.len() as u64 + 1;
            (copies + nodes / 2) / nodes
        }
        Reshape::Leave(node) | Reshape::Remove(node) => {
            map.shards.iter().filter(|shard| shard.members.contains(node)).map(written_of).sum()
        }
        Reshape::Assign(key, owners) => {
            map.owner(*key).map_or(0, |shard| written_of(shard) * news(shard, owners))
        }
        // Splitting a range moves nothing.
        Reshape::Split(_) => 0,
        Reshape::Merge(key) => {
            let before = key.0.checked_sub(1).and_then(|before| map.owner(Key(before)));
            let both = before.zip(map.owner(*key));
            both.map_or(0, |(into, shard)| written_of(shard) * news(shard, &into.members))
        }
        Reshape::Shift(from, to) => {
            let (low, high) = (from.min(to), from.max(to));
            let left = from.0.checked_sub(1).and_then(|before| map.owner(Key(before)));
            let Some((left, right)) = left.zip(map.owner(*from)) else { return 0 };
            let keys = written.range(*low..*high).count() as u64;
            // A split point that goes up gives keys to the range on its left.
            let news = if to > from { news(right, &left.members) } else { news(left, &right.members) };
            keys * news
        }
    }
}
