//! Computes each version of the shard map from the one before. These functions are pure; [`super::controller`] decides when to
//! apply them.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Key;
use netsplit_sim::sharding::{Memberships, Move, Picture, Shard, ShardId, ShardLabel, ShardMap};

use crate::partitioning::{Layout, Partitioned, Wanted};

/// Everything that the controller has decided.
#[derive(Clone, Hash)]
pub struct ControllerState {
    pub layout: Layout,
    pub map: Rc<ShardMap>,
    /// The id of the next new shard.
    pub next: u32,
    /// The shards whose sealing may have begun, and that can't be unsealed. They have to be replaced even if they are wanted
    /// again. It stays empty if handovers can be aborted.
    pub doomed: OrderedSet<ShardId>,
    /// The number of the operator's last change that was applied or refused.
    pub last_change: u32,
}

/// Builds a map of these shards, in which `owner` gives each key's shard.
fn drawn(
    version: u64,
    layout: &Layout,
    mut shards: Vec<Shard>,
    moves: Vec<Move>,
    owner: impl Fn(Key) -> ShardId,
    picture: Picture,
    mut memberships: Memberships,
) -> ShardMap {
    memberships.0.retain(|(id, _)| shards.iter().any(|shard| shard.id == *id));
    shards.put_in_order_by_key(|shard| (shard.keys.first().copied(), shard.id));
    let place = |id| shards.iter().position(|shard| shard.id == id).expect("every key has a shard");
    let owners = (0..layout.keys).map(|key| place(owner(Key(key))) as u16).collect();
    ShardMap { version, nodes: layout.nodes.clone(), shards, moves, owners, picture, memberships }
}

/// The map with which a node starts on an empty disk.
pub(super) struct First {
    pub(super) layout: Layout,
    pub(super) map: Rc<ShardMap>,
    /// The id of the next new shard.
    pub(super) next: u32,
}

impl First {
    pub(super) fn of(layout: &Layout) -> Rc<Self> {
        let (map, next) = first(layout);
        Rc::new(Self { layout: layout.clone(), map: Rc::new(map), next })
    }
}

/// The first map: the shards are already where they should be.
fn first(layout: &Layout) -> (ShardMap, u32) {
    let wanted = layout.place();
    let mut owners = vec![ShardId(0); layout.keys as usize];
    let mut shards = Vec::new();
    for (number, Wanted { keys, owners: members }) in wanted.into_iter().enumerate() {
        let id = ShardId(number as u32 + 1);
        keys.iter().for_each(|key| owners[key.0 as usize] = id);
        shards.push(Shard { id, label: ShardLabel::default(), keys, members });
    }
    shards.put_in_order_by_key(|shard| (shard.keys.first().copied(), shard.id));
    for (number, shard) in (0..).zip(&mut shards) {
        shard.label = ShardLabel(number);
    }
    let next = shards.len() as u32 + 1;
    (
        drawn(
            1,
            layout,
            shards,
            Vec::new(),
            |key| owners[key.0 as usize],
            layout.picture(),
            Memberships::default(),
        ),
        next,
    )
}

/// The next map, with the moves that lead from the current shards to the desired ones.
pub(super) fn next(state: &mut ControllerState, map: &ShardMap) -> ShardMap {
    let held = |key: &Key| map.owner(*key).expect("every key has a shard");
    let sealing = map.moves.iter().filter(|moved| moved.sealing);
    state.doomed.extend(sealing.flat_map(|moved| moved.from.iter().copied()));
    state.doomed.retain(|id| map.shard(*id).is_some());
    let doomed = &state.doomed;
    let mut moves = Vec::new();
    for Wanted { keys, owners: members } in state.layout.place() {
        let from: Vec<ShardId> =
            keys.iter().map(|key| held(key).id).collect::<OrderedSet<_>>().into_iter().collect();
        let same = |shard: &Shard| shard.keys == keys && shard.members == members;
        let stays = |id: &ShardId| map.shard(*id).is_some_and(same) && !doomed.contains(id);
        if from.len() == 1 && from.iter().all(stays) {
            continue;
        }
        // A move that is still needed continues, so that its copied data isn't discarded.
        let under_way = map.moves.iter().find(|moved| same(&moved.to) && moved.from == from);
        moves.push(under_way.cloned().unwrap_or_else(|| {
            let id = ShardId(state.next);
            state.next += 1;
            Move { to: Shard { id, label: ShardLabel::default(), keys, members }, from, sealing: false }
        }));
    }
    super::labels::hand_down(map, &mut moves);
    let owner = |key| held(&key).id;
    drawn(
        map.version + 1,
        &state.layout,
        map.shards.clone(),
        moves,
        owner,
        state.layout.picture(),
        map.memberships.clone(),
    )
}

/// The map after a new shard took over. Old shards that hold no keys and that no move needs are gone.
pub(super) fn after(map: &ShardMap, layout: &Layout, finished: ShardId) -> Option<ShardMap> {
    let place = map.moves.iter().position(|moved| moved.to.id == finished)?;
    let mut moves = map.moves.clone();
    let new = moves.remove(place).to;
    let owner = |key: Key| {
        if new.keys.binary_search(&key).is_ok() {
            new.id
        } else {
            map.owner(key).expect("every key has a shard").id
        }
    };
    let owning: OrderedSet<ShardId> = (0..layout.keys).map(|key| owner(Key(key))).collect();
    let needed = |id: &ShardId| owning.contains(id) || moves.iter().any(|moved| moved.from.contains(id));
    let shards = map.shards.iter().filter(|shard| needed(&shard.id)).cloned().chain([new.clone()]).collect();
    Some(drawn(
        map.version + 1,
        layout,
        shards,
        moves.clone(),
        owner,
        map.picture.clone(),
        map.memberships.clone(),
    ))
}

/// The same version of the map with its handover aborted. Each move starts again with a new id, because a member may already have
/// installed data under the old one.
pub(super) fn aborted(state: &mut ControllerState) -> ShardMap {
    let mut map = ShardMap::clone(&state.map);
    for moved in &mut map.moves {
        (moved.to.id, moved.sealing) = (ShardId(state.next), false);
        state.next += 1;
    }
    map
}

#[cfg(test)]
mod tests {
    use netsplit_test_seeds::scaled;

    use super::*;
    use crate::partitioning::{self, ShardSettings};
    use netsplit_sim::action::Reshape;
    use netsplit_sim::ids::NodeId;
    use netsplit_sim::protocol::Settings as _;

    /// Every key has one owner that lists it, and every move takes keys from their owners.
    fn check(map: &ShardMap, layout: &Layout) {
        assert_eq!(map.owners.len(), layout.keys as usize);
        for key in (0..layout.keys).map(Key) {
            let owner = map.owner(key).expect("every key has an owner");
            assert!(owner.keys.binary_search(&key).is_ok(), "{key:?} is not in {owner:?}");
        }
        let mut to_come = OrderedSet::new();
        for moved in &map.moves {
            for &key in moved.to.keys.iter() {
                assert!(to_come.insert(key), "{key:?} is in two moves");
                let from = map.owner(key).expect("every key has an owner").id;
                assert!(moved.from.contains(&from), "{key:?} comes from {from:?}, not from {:?}", moved.from);
            }
        }
        let mut numbers: Vec<ShardId> = map.shards.iter().map(|shard| shard.id).collect();
        numbers.extend(map.moves.iter().map(|moved| moved.to.id));
        numbers.sort_unstable();
        assert!(numbers.windows(2).all(|pair| pair[0] != pair[1]), "{numbers:?}");
    }

    /// A simple pseudorandom number below `bound`.
    fn below(state: &mut u64, bound: u64) -> u64 {
        *state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (*state >> 33) % bound
    }

    #[test]
    fn every_key_has_one_owner_in_every_version_of_the_map() {
        for seed in 0..scaled(400u64) {
            let mut random = seed;
            let nodes = 1 + below(&mut random, 5) as u16;
            let scheme = below(&mut random, partitioning::ALL.len() as u64) as u16;
            let own = (partitioning::ALL[usize::from(scheme)].about)().parameters;
            let replicas = 1 + below(&mut random, u64::from(nodes)) as u16;
            let mut state = ControllerState {
                layout: Layout {
                    keys: 1 + below(&mut random, 30) as u32,
                    nodes: (0..nodes).map(NodeId).collect(),
                    regions: vec![0; 8],
                    rooms: Vec::new(),
                    scheme,
                    settings: ShardSettings { replicas, ..ShardSettings::defaults(nodes) },
                    own: own.iter().map(|parameter| parameter.range.default_value(nodes)).collect(),
                    blocks: Vec::new(),
                    pins: Vec::new(),
                },
                next: 0,
                doomed: OrderedSet::new(),
                map: Rc::default(),
                last_change: 0,
            };
            let (mut map, first) = first(&state.layout);
            state.next = first;
            check(&map, &state.layout);
            for _ in 0..30 {
                let node = NodeId(below(&mut random, 8) as u16);
                let key = Key(below(&mut random, state.layout.keys.into()) as u32);
                let change = match below(&mut random, 8) {
                    0 => Some(Reshape::Join(node)),
                    1 => Some(Reshape::Leave(node)),
                    2 => Some(Reshape::Split(key)),
                    3 => Some(Reshape::Assign(key, vec![node])),
                    4 => {
                        map.moves.iter_mut().for_each(|moved| moved.sealing = true);
                        None
                    }
                    _ => None,
                };
                let version = map.version;
                if let Some(change) = change {
                    if state.layout.reshape(&change).is_ok() {
                        map = super::next(&mut state, &map);
                    }
                } else if !map.moves.is_empty() {
                    let done = below(&mut random, map.moves.len() as u64) as usize;
                    map = after(&map, &state.layout, map.moves[done].to.id).expect("it is under way");
                }
                assert!(map.version >= version);
                check(&map, &state.layout);
            }
            while let Some(moved) = map.moves.first() {
                map = after(&map, &state.layout, moved.to.id).expect("it is under way");
                check(&map, &state.layout);
            }
            // The final map has the desired shards.
            for wanted in state.layout.place() {
                let owner = map.owner(wanted.keys[0]).expect("every key has an owner");
                assert_eq!((&owner.keys, &owner.members), (&wanted.keys, &wanted.owners), "seed {seed}");
            }
        }
    }

    #[test]
    fn a_shard_that_may_be_sealed_does_not_serve_on() {
        let scheme = partitioning::ALL.iter().position(|scheme| (scheme.about)().id == "none");
        let mut state = ControllerState {
            layout: Layout {
                keys: 4,
                nodes: vec![NodeId(0), NodeId(1)],
                regions: vec![0; 2],
                rooms: Vec::new(),
                scheme: scheme.expect("registered") as u16,
                settings: ShardSettings { replicas: 1, ..ShardSettings::defaults(2) },
                own: Vec::new(),
                blocks: Vec::new(),
                pins: Vec::new(),
            },
            next: 2,
            doomed: OrderedSet::new(),
            map: Rc::default(),
            last_change: 0,
        };
        let (mut map, _) = first(&state.layout);
        let assign = |state: &mut ControllerState, node| {
            state.layout.reshape(&Reshape::Assign(Key(0), vec![NodeId(node)]))
        };
        assign(&mut state, 1).expect("it is a node");
        map = super::next(&mut state, &map);
        map.moves[0].sealing = true;
        // The desired owner changes twice, the second time back to the original owner.
        assign(&mut state, 0).expect("it is a node");
        map = super::next(&mut state, &map);
        assert_eq!(map.moves.len(), 1, "the first owner needs a new shard");
        state.layout.pins.clear();
        map = super::next(&mut state, &map);
        assert_eq!(map.moves.len(), 1, "and still does after another change");
        assert!(!map.moves[0].sealing);
    }
}
