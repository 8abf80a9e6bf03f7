//! The ring that determines which nodes store a key.

use std::hash::Hasher;

use netsplit_sim::digest::Digest;
use netsplit_sim::ids::{Key, NodeId};

use netsplit_sim::regions::Regions;

/// The ring position at which a key's preference list starts, from a hash of the key.
pub(super) fn start(key: Key, nodes: u16) -> u16 {
    let mut digest = Digest::default();
    digest.word(u64::from(key.0));
    digest.word(0x52_49_4E_47);
    (digest.finish() % u64::from(nodes.max(1))) as u16
}

/// All nodes, clockwise from the key's position. Without replica counts by region, the first N are the key's
/// **preference list** (Dynamo, sections 4.2 and 4.3), and the others are its fallback nodes. The nodes are
/// on the ring in numerical order, and there are no virtual nodes.
pub(super) fn clockwise(key: Key, nodes: u16) -> impl Iterator<Item = NodeId> {
    let start = start(key, nodes);
    (0..nodes).map(move |step| NodeId((start + step) % nodes))
}

/// The preference list of the keys at position `start`: the first `n` nodes clockwise. If each region has its
/// own replica count, the list has the first nodes of each region, as in Cassandra's network topology
/// strategy.
pub(super) fn list(
    start: u16,
    n: u16,
    nodes: u16,
    regions: &Regions,
) -> impl Iterator<Item = NodeId> + use<> {
    let mut gets_one = regions.places();
    let all = (0..nodes).map(move |step| NodeId((start + step) % nodes));
    all.filter(move |&node| gets_one(node)).take(usize::from(n))
}

/// Whether a node is in the preference list that [`list`] returns.
pub(super) fn covers(start: u16, node: NodeId, n: u16, nodes: u16, regions: &Regions) -> bool {
    if regions.have_shares() {
        list(start, n, nodes, regions).any(|one| one == node)
    } else {
        (node.0 + nodes - start) % nodes < n
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clockwise_order_visits_every_node_once_from_the_keys_position() {
        for key in (0..50).map(Key) {
            let list: Vec<NodeId> = clockwise(key, 5).collect();
            assert_eq!(list[0], NodeId(start(key, 5)));
            let mut sorted = list.clone();
            sorted.sort_unstable();
            assert_eq!(sorted, (0..5).map(NodeId).collect::<Vec<_>>());
            for (place, &node) in list.iter().enumerate() {
                assert_eq!(covers(start(key, 5), node, 3, 5, &Regions::default()), place < 3);
            }
        }
    }

    #[test]
    fn every_region_gets_its_share() {
        // Nodes 0, 2 and 4 are in one region, and nodes 1 and 3 are in another.
        let regions = Regions::new(&[0, 1, 0, 1, 0], &[2, 1]);
        assert_eq!(regions.replicas(), Some(3));
        let listed = |start| list(start, 3, 5, &regions).map(|node| node.0).collect::<Vec<_>>();
        assert_eq!([listed(0), listed(1), listed(3)], [[0, 1, 2], [1, 2, 4], [3, 4, 0]]);
        for start in 0..5 {
            let covered = (0..5).filter(|node| covers(start, NodeId(*node), 3, 5, &regions)).count();
            assert_eq!(covered, 3);
        }
    }

    #[test]
    fn keys_are_spread_over_the_ring() {
        let mut count = [0; 5];
        (0..1_000).for_each(|key| count[usize::from(start(Key(key), 5))] += 1);
        assert!(count.iter().all(|&count| (150..250).contains(&count)), "{count:?}");
    }
}
