//! Where each key is, where it is going, and how many keys the last change moved. A key counts as being on the first
//! replica of its shard. This is computed once for each version of the shard map, not in every frame.

use netsplit_protocols::partitioning::{self, Layout};
use netsplit_scenario::Session;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::frame::NodeFrame;
use netsplit_sim::ids::NodeId;
use netsplit_sim::sharding::ShardMap;

use crate::run::Run;

pub(crate) const MODULO: &str = "modulo";
/// Virtual nodes per node, on a ring that the lab sets up. Few enough that each arc can have a label.
pub(crate) const VIRTUAL_NODES: u64 = 4;
/// If a node has more keys than this, one dot represents several.
const MOST_DOTS: usize = 24;

pub(crate) struct Owners {
    /// The version of the shard map and the number of script steps that this was computed from.
    version: (u64, usize),
    /// By key.
    pub(crate) keys: Vec<KeyOwner>,
    pub(crate) keys_per_dot: usize,
    /// The keys that have a dot.
    pub(crate) slots: Vec<Slots>,
    pub(crate) rebalance: Option<Rebalance>,
}

#[derive(Clone, Copy)]
pub(crate) struct KeyOwner {
    /// Before the last change.
    pub(crate) from: NodeId,
    pub(crate) now: NodeId,
    /// Once all moves have finished.
    pub(crate) to: NodeId,
}

/// The position of a key's dot among the dots of its old node, and among those of its new node.
pub(crate) struct Slots {
    pub(crate) key: usize,
    pub(crate) from: usize,
    pub(crate) to: usize,
}

pub(crate) struct Rebalance {
    /// The keys that get another first replica.
    pub(crate) moved: usize,
    pub(crate) is_done: bool,
    /// After a join or a leave: the id of another scheme, and how many keys that scheme would move.
    pub(crate) alternative: Option<(&'static str, usize)>,
    pub(crate) joined: Option<NodeId>,
}

impl Owners {
    fn of(session: &Session, map: &ShardMap, version: (u64, usize)) -> Self {
        let unmoved = |node| KeyOwner { from: node, now: node, to: node };
        let mut keys: Vec<KeyOwner> =
            map.owners.iter().map(|shard| unmoved(map.shards[usize::from(*shard)].members[0])).collect();
        for shard in map.moves.iter().map(|moving| &moving.to) {
            shard.keys.iter().for_each(|key| keys[key.0 as usize].to = shard.members[0]);
        }
        let rebalance = last_change(session, version.1).and_then(|(before, change, after)| {
            let (old, new) = (first_replicas(&before), first_replicas(&after));
            // The cluster may have missed a change, or made one by itself. Then the script doesn't show which keys moved.
            if after.nodes != map.nodes || !keys.iter().map(|key| key.to).eq(new.iter().copied()) {
                return None;
            }
            for (key, old) in keys.iter_mut().zip(&old).filter(|(key, _)| key.now == key.to) {
                key.from = *old;
            }
            Some(Rebalance {
                moved: differences(&old, &new),
                is_done: map.moves.is_empty(),
                alternative: alternative(&before, &after),
                joined: if let Reshape::Join(node) = change { Some(*node) } else { None },
            })
        });
        let nodes = session.scenario().nodes.len();
        let mut counts = vec![[0usize; 2]; nodes];
        for key in &keys {
            counts[key.from.index()][0] += 1;
            counts[key.to.index()][1] += 1;
        }
        let keys_per_dot = counts.iter().flatten().max().map_or(1, |most| most.div_ceil(MOST_DOTS));
        Self { version, slots: slots(&keys, keys_per_dot, nodes), keys, keys_per_dot, rebalance }
    }
}

/// The last change among the script's first steps that the layout accepts, with the layouts before and after it.
fn last_change(session: &Session, steps: usize) -> Option<(Layout, &Reshape, Layout)> {
    let (mut layout, mut last) = (session.layout()?, None);
    for step in &session.scenario().script[..steps] {
        let StepAction::Do(Action::Reshape(change)) = &step.action else { continue };
        let before = layout.clone();
        if layout.reshape(change).is_ok() {
            last = Some((before, change));
        }
    }
    last.map(|(before, change)| (before, change, layout))
}

/// By key.
fn first_replicas(layout: &Layout) -> Vec<NodeId> {
    let mut first = vec![NodeId(0); layout.keys as usize];
    for shard in layout.place() {
        shard.keys.iter().for_each(|key| first[key.0 as usize] = shard.owners[0]);
    }
    first
}

fn differences(old: &[NodeId], new: &[NodeId]) -> usize {
    old.iter().zip(new).filter(|(old, new)| old != new).count()
}

/// Places the same keys on the same nodes by modulo, or on a ring if the run itself uses modulo.
fn alternative(before: &Layout, after: &Layout) -> Option<(&'static str, usize)> {
    if before.nodes == after.nodes {
        return None;
    }
    let id = if (before.partitioner().about)().id == MODULO { "ring" } else { MODULO };
    let scheme = partitioning::ALL.iter().position(|entry| (entry.about)().id == id)? as u16;
    let [old, new] = [before, after].map(|layout| {
        first_replicas(&Layout {
            scheme,
            own: vec![VIRTUAL_NODES],
            blocks: Vec::new(),
            pins: Vec::new(),
            ..layout.clone()
        })
    });
    Some((id, differences(&old, &new)))
}

/// A dot that stays keeps its position, and one that moves takes the first free position on its new node. One dot only
/// represents keys that take the same route.
fn slots(keys: &[KeyOwner], keys_per_dot: usize, nodes: usize) -> Vec<Slots> {
    let (mut on_route, mut taken) = (vec![0; nodes * nodes], vec![Vec::new(); nodes]);
    let mut slots = Vec::new();
    for (key, KeyOwner { from, to, .. }) in keys.iter().enumerate() {
        let earlier = &mut on_route[from.index() * nodes + to.index()];
        if *earlier % keys_per_dot == 0 {
            let slot = taken[from.index()].len();
            taken[from.index()].push(from == to);
            slots.push(Slots { key, from: slot, to: slot });
        }
        *earlier += 1;
    }
    for slot in slots.iter_mut().filter(|slot| keys[slot.key].from != keys[slot.key].to) {
        let taken = &mut taken[keys[slot.key].to.index()];
        slot.to = taken.iter().position(|is_taken| !is_taken).unwrap_or(taken.len());
        taken.resize(taken.len().max(slot.to + 1), false);
        taken[slot.to] = true;
    }
    slots
}

impl Run {
    pub(crate) fn follow_owners(&mut self) {
        let Some(map) = self.shard_map() else { return self.owners = None };
        let now = self.session.now();
        let version = (map.version, self.session.scenario().script.partition_point(|step| step.at <= now));
        if self.owners.as_ref().is_none_or(|owners| owners.version != version) {
            self.owners = Some(Owners::of(&self.session, map, version));
        }
    }

    /// The newest shard map; `None` without sharding.
    pub(crate) fn shard_map(&self) -> Option<&ShardMap> {
        let views = self.frame.nodes.iter().filter_map(|node| node.replica.sharding.as_ref());
        views.max_by_key(|view| (view.keeps_map, view.map.version)).map(|view| &*view.map)
    }

    /// The nodes that are in the cluster now, without those on standby.
    pub(crate) fn members(&self) -> Vec<NodeId> {
        self.shard_map()
            .map_or_else(|| self.frame.nodes.iter().map(|node| node.id).collect(), |map| map.nodes.clone())
    }

    /// The key owners, if the map shows them. No single node knows them all, and guided scenes refer to shards by letter.
    pub(crate) fn shown_owners(&self) -> Option<&Owners> {
        self.owners.as_ref().filter(|_| self.viewpoint.is_none() && !self.is_guided)
    }

    /// Whether nodes list their shards by letter. Guided scenes and the directory refer to individual shards; elsewhere dots
    /// are enough.
    pub(crate) fn shows_shard_letters(&self) -> bool {
        let partitioning = self.session.scenario().partitioning.as_ref();
        partitioning.is_some_and(|chosen| chosen.scheme == "directory" || self.shown_owners().is_none())
    }

    /// Whether the data is sharded. Always false from the viewpoint of a node.
    pub fn shows_shards(&self) -> bool {
        let is_sharded = |node: &NodeFrame| node.replica.sharding.is_some();
        self.viewpoint.is_none() && self.frame.nodes.iter().any(is_sharded)
    }
}
