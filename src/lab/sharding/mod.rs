//! Sharding as the user sees it: shards have letters, nodes hold replicas of them, and some data is in transit. Everything is
//! derived from the newest shard map in the frame, so nothing here depends on a scheme.

pub mod actions;
pub mod membership;
pub mod space;
pub(crate) mod texts;

use netsplit_sim::frame::Frame;
use netsplit_sim::history::History;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::sharding::{Move, Shard, ShardId, ShardMap, ShardState, ShardView};
use netsplit_sim::time::{Span, Time};

use crate::geometry::nice_at_least;
use crate::run::Run;
use crate::run::selection::Pointed;

/// More shards than this have numbers instead of letters.
const LETTERS: usize = 26;
/// How many steps the load's scale has above zero. The style sheet names them `heat-1` and so on.
const STEPS: u8 = 5;
/// How far back operations count as load.
const WINDOW: Span = Span::from_s(1);
const LOOK_BACK: usize = 20_000;

pub struct Shards<'a> {
    frame: &'a Frame,
    pub map: &'a ShardMap,
    pub shards: Vec<LabelledShard<'a>>,
    pointed: Pointed,
}

pub struct LabelledShard<'a> {
    pub shard: &'a Shard,
    pub place: usize,
    pub label: String,
    /// Its first key, which identifies it.
    pub first: Key,
    pub keys: u32,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ShardReplica {
    pub id: ShardId,
    /// The shard's index in the map; `None` if it is the target of an unfinished move.
    pub place: Option<usize>,
    pub label: String,
    /// One of its keys, which identifies it.
    pub key: Key,
    /// As in `data-copy`: `serving`; `sealed`, because another replaces it; `arriving`; or `missing`, if the map names
    /// this node but it has nothing yet.
    pub state: &'static str,
    pub share: Option<f64>,
    pub leads: bool,
    pub lit: bool,
}

/// A letter, or a number if the map has more shards than there are letters.
fn label(map: &ShardMap, shard: &Shard) -> String {
    let number = usize::from(shard.label.0);
    let has_letters = number < LETTERS && map.shards.iter().all(|one| usize::from(one.label.0) < LETTERS);
    if has_letters { char::from(b'A' + number as u8).to_string() } else { (number + 1).to_string() }
}

impl<'a> Shards<'a> {
    /// `None` without sharding, and from the viewpoint of one node.
    pub fn shown(run: &'a Run) -> Option<Self> {
        Self::of(&run.frame, run.pointed).filter(|_| run.shows_shards())
    }

    pub fn of(frame: &'a Frame, pointed: Pointed) -> Option<Self> {
        let views = frame.nodes.iter().filter_map(|node| node.replica.sharding.as_ref());
        let map = &views.max_by_key(|view| (view.keeps_map, view.map.version))?.map;
        let shard =
            |(place, shard)| LabelledShard { shard, place, label: String::new(), first: Key(0), keys: 0 };
        let mut shards: Vec<LabelledShard<'a>> = map.shards.iter().enumerate().map(shard).collect();
        for (key, owner) in map.owners.iter().enumerate().rev() {
            let shard = &mut shards[usize::from(*owner)];
            (shard.first, shard.keys) = (Key(key as u32), shard.keys + 1);
        }
        shards.retain(|shard| shard.keys > 0);
        for shard in &mut shards {
            shard.label = label(map, shard.shard);
        }
        Some(Self { frame, map, shards, pointed })
    }

    pub fn holder(&self, key: Key) -> Option<&LabelledShard<'a>> {
        self.at(usize::from(*self.map.owners.get(key.0 as usize)?))
    }

    /// The shard at an index of the map, if it has keys.
    pub fn at(&self, place: usize) -> Option<&LabelledShard<'a>> {
        self.shards.iter().find(|shard| shard.place == place)
    }

    /// A node's view of its replica of a shard.
    pub fn view(&self, node: NodeId, id: ShardId) -> Option<&'a ShardView> {
        let view = self.frame.nodes.get(node.index())?.replica.sharding.as_ref()?;
        view.copies.iter().find(|copy| copy.id == id)
    }

    /// Whether a shard, or a node that holds it, is pointed at.
    pub fn is_lit(&self, shard: &LabelledShard<'_>) -> bool {
        self.is_at(self.pointed.shard, shard)
            || self.pointed.node.is_some_and(|node| shard.shard.members.contains(&node))
    }

    pub fn is_chosen(&self, shard: &LabelledShard<'_>) -> bool {
        self.is_at(self.pointed.chosen, shard)
    }

    fn is_at(&self, key: Option<Key>, shard: &LabelledShard<'_>) -> bool {
        let owner = key.and_then(|key| self.map.owners.get(key.0 as usize));
        owner.is_some_and(|owner| usize::from(*owner) == shard.place)
    }

    /// A node's replicas: of the current shards in order, then of the incoming ones. Pointing at a shard highlights all its
    /// replicas; pointing at a node, only that node's.
    pub fn copies(&self, node: NodeId) -> Vec<ShardReplica> {
        let copy = |shard: &Shard, place: Option<usize>, label: &str, key, lit| {
            let view = self.view(node, shard.id);
            let (state, share) = match view.map(|view| view.state) {
                Some(ShardState::Serving) => ("serving", None),
                Some(ShardState::Sealed) => ("sealed", None),
                Some(ShardState::Arriving { of: 0, .. }) => ("arriving", Some(1.0)),
                Some(ShardState::Arriving { have, of }) => {
                    ("arriving", Some(f64::from(have.min(of)) / f64::from(of)))
                }
                None => ("missing", None),
            };
            let leads = view.is_some_and(|view| view.leads);
            let is_here = view.is_some() || (place.is_some() && shard.members.contains(&node));
            is_here.then(|| ShardReplica {
                id: shard.id,
                place,
                label: label.to_owned(),
                key,
                state,
                share,
                leads,
                lit,
            })
        };
        let in_use = self.shards.iter().filter_map(|one| {
            let lit = self.is_at(self.pointed.shard, one) || self.pointed.node == Some(node);
            copy(one.shard, Some(one.place), &one.label, one.first, lit)
        });
        let coming = self.map.moves.iter().filter_map(|coming| {
            let keys = &coming.to.keys;
            let lit = self.pointed.shard.is_some_and(|key| keys.contains(&key));
            copy(&coming.to, None, &label(self.map, &coming.to), *keys.first()?, lit)
        });
        in_use.chain(coming).collect()
    }

    /// Whether a node, or a shard that it holds, is pointed at.
    pub fn is_node_lit(&self, node: NodeId) -> bool {
        self.pointed.node == Some(node)
            || (self.pointed.shard.is_some() && self.copies(node).iter().any(|copy| copy.lit))
    }

    /// The label of the shard that a new one replaces, if all its keys come from there.
    pub fn replaced(&self, coming: &Move) -> Option<&str> {
        let holder = self.holder(*coming.to.keys.first()?)?;
        coming.to.keys.iter().all(|key| self.is_at(Some(*key), holder)).then_some(holder.label.as_str())
    }

    /// The pairs of nodes between which data is moving, without duplicates.
    pub fn arrows(&self) -> Vec<(NodeId, NodeId)> {
        let mut arrows = Vec::new();
        for coming in &self.map.moves {
            for &to in &coming.to.members {
                let state = self.view(to, coming.to.id).map(|copy| copy.state);
                let comes_in = matches!(state, Some(ShardState::Arriving { .. }));
                let old = coming.from.iter().filter(|_| comes_in).filter_map(|id| self.map.shard(*id));
                for from in old.filter(|old| !old.members.contains(&to)).map(|old| old.members[0]) {
                    if !arrows.contains(&(from, to)) {
                        arrows.push((from, to));
                    }
                }
            }
        }
        arrows
    }

    /// The bounds for the split point at `from` that leave no range empty.
    pub fn room(&self, from: Key) -> (Key, Key) {
        let starts = || self.shards.iter().map(|shard| shard.first.0);
        let below = starts().filter(|start| *start < from.0).max().unwrap_or(0);
        let above = starts().filter(|start| *start > from.0).min().unwrap_or(self.map.owners.len() as u32);
        (Key(below + 1), Key(above.saturating_sub(1).max(below + 1)))
    }
}

/// Operations per second that clients asked for in the last second.
#[derive(Default)]
pub struct Load {
    pub by_key: Vec<f64>,
    /// By the shard's index in the map.
    pub by_shard: Vec<f64>,
    /// The top of the scale: a round number, so that it doesn't change with every operation.
    pub most: f64,
}

impl Load {
    /// The load of the last second, or of the whole run if it is shorter.
    pub fn of(history: &History, map: &ShardMap, now: Time) -> Self {
        let mut load =
            Self { by_key: vec![0.0; map.owners.len()], by_shard: vec![0.0; map.shards.len()], most: 0.0 };
        let length = WINDOW.0.min(now.0).max(1);
        let latest = history.operations.iter().rev().take(LOOK_BACK);
        for operation in latest.take_while(|operation| operation.invoked.0 >= now.0.saturating_sub(length)) {
            if let Some(rate) = load.by_key.get_mut(operation.call.key().0 as usize) {
                *rate += 1e9 / length as f64;
            }
        }
        for (rate, owner) in load.by_key.iter().zip(map.owners.iter()) {
            load.by_shard[usize::from(*owner)] += rate;
        }
        let most = load.by_shard.iter().copied().fold(0.0, f64::max);
        Self { most: if most > 0.0 { nice_at_least(most) } else { 0.0 }, ..load }
    }

    /// A shard's step on the scale, by its index in the map: 0 for no load.
    pub fn heat(&self, place: usize) -> u8 {
        match self.by_shard.get(place) {
            Some(&rate) if rate > 0.0 => {
                (libm::ceil(rate / self.most * f64::from(STEPS)) as u8).clamp(1, STEPS)
            }
            _ => 0,
        }
    }
}

#[cfg(test)]
mod tests;
