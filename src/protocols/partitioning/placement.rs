//! Replica placement. A shard's first replica is the first node in the scheme's order of preference, and the
//! parameter `placement` determines the others:
//!
//! - *Next* takes the next nodes in that order, as on Dynamo's ring (DeCandia et al., SOSP 2007, section
//!   4.3).
//! - *Spread* first takes nodes in regions that have no replica yet, so that the shard survives the loss of a
//!   whole region, such as a rack or a data centre. It then takes the next nodes.
//!
//! If each region has its own replica count, those counts apply instead, as in Cassandra's network topology
//! strategy.

use std::collections::BTreeMap;

use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::layout::Placement;

use super::{Layout, Wanted, hash};

/// Adds owners in the order of preference, up to `count`.
pub fn fill(layout: &Layout, mut owners: Vec<NodeId>, preference: &[NodeId], count: usize) -> Vec<NodeId> {
    let take = |owners: &mut Vec<NodeId>, allowed: &dyn Fn(&[NodeId], NodeId) -> bool| {
        for &node in preference {
            if owners.len() < count && !owners.contains(&node) && allowed(owners, node) {
                owners.push(node);
            }
        }
    };
    let neighbours = |owners: &[NodeId], node| {
        owners.iter().filter(|&&owner| layout.region(owner) == layout.region(node)).count()
    };
    if !layout.rooms.is_empty() {
        take(&mut owners, &|owners, node| {
            layout.room(layout.region(node)).is_some_and(|room| neighbours(owners, node) < room)
        });
        if owners.is_empty() {
            owners.extend(preference.first());
        }
        return owners;
    }
    if layout.settings.placement == Placement::Spread {
        take(&mut owners, &|owners, node| neighbours(owners, node) == 0);
    }
    take(&mut owners, &|_, _| true);
    owners
}

/// The owners of a shard whose keys prefer the nodes in this order.
pub fn owners(layout: &Layout, preference: &[NodeId]) -> Vec<NodeId> {
    fill(layout, Vec::new(), preference, layout.copies())
}

/// All nodes in order, starting at this index and wrapping around.
pub fn turn(layout: &Layout, place: usize) -> Vec<NodeId> {
    let start = place % layout.nodes.len().max(1);
    let (before, after) = layout.nodes.split_at(start);
    [after, before].concat()
}

/// All nodes in order, starting with this one, or with the first if this one is not in the cluster.
pub fn turn_from(layout: &Layout, node: NodeId) -> Vec<NodeId> {
    turn(layout, layout.nodes.binary_search(&node).unwrap_or(0))
}

/// The listed owners that are still in the cluster, and replacements for the others. The search for
/// replacements starts at index `place`, so that a departed node's shards are spread over many nodes. The
/// result is empty if `named` is.
pub fn named(layout: &Layout, named: &[NodeId], place: usize) -> Vec<NodeId> {
    let mut here: Vec<NodeId> = Vec::new();
    if named.is_empty() && !layout.rooms.is_empty() {
        return here;
    }
    for &node in named {
        if layout.nodes.binary_search(&node).is_ok() && !here.contains(&node) {
            here.push(node);
        }
    }
    fill(layout, here, &turn(layout, place), named.len())
}

/// Like [`shards_by_tag`], but `preference` gets the hash of each tag.
pub(super) fn shards_by_hash(layout: &Layout, preference: &mut dyn FnMut(u64) -> Vec<NodeId>) -> Vec<Wanted> {
    shards_by_tag(layout, &mut |tag| preference(hash::of_tag(tag)))
}

/// The shards of a scheme without ranges. Keys with the same owners in the same order share a shard.
/// `preference` is called once for each tag, in ascending order.
pub(super) fn shards_by_tag(layout: &Layout, preference: &mut dyn FnMut(u64) -> Vec<NodeId>) -> Vec<Wanted> {
    let mut groups: BTreeMap<Vec<NodeId>, Vec<Key>> = BTreeMap::new();
    let mut latest: Option<(u64, Vec<NodeId>)> = None;
    for key in (0..layout.keys).map(Key) {
        let tag = layout.tag(key);
        let owners = match latest.take() {
            Some((of, owners)) if of == tag => owners,
            _ => owners(layout, &preference(tag)),
        };
        match groups.get_mut(&owners) {
            Some(keys) => keys.push(key),
            None => {
                groups.insert(owners.clone(), vec![key]);
            }
        }
        latest = Some((tag, owners));
    }
    groups.into_iter().map(|(owners, keys)| Wanted { keys: keys.into(), owners }).collect()
}

/// The position of each key in the hash space.
pub(super) fn places(layout: &Layout) -> std::rc::Rc<[u64]> {
    (0..layout.keys).map(|key| hash::of_tag(layout.tag(Key(key)))).collect()
}
