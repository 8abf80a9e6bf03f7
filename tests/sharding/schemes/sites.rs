//! Every scheme keeps data at the sites that have replicas, after any changes that the scheme places by itself.

use netsplit_protocols::partitioning::{Layout, Partitioned};
use netsplit_sim::action::Reshape;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::random::{Purpose, stream};
use netsplit_test_seeds::scaled;

use super::{ids, layout, schemes};

fn assert_at_sites(layout: &Layout, rooms: &[u16], is_full: bool, case: &str) {
    for shard in layout.place() {
        assert!(!shard.owners.is_empty(), "{case}");
        for (site, &room) in (0..).zip(rooms) {
            let at_site =
                |nodes: &[NodeId]| nodes.iter().filter(|node| layout.region(**node) == site).count();
            let (held, possible) = (at_site(&shard.owners), at_site(&layout.nodes).min(room.into()));
            assert!(
                held == possible || !is_full && held < possible,
                "{case}: {:?} in {layout:?}",
                shard.owners
            );
        }
    }
}

#[test]
fn data_stays_at_the_sites_that_have_replicas() {
    for scheme in schemes() {
        for seed in 0..scaled(200) {
            let mut random = stream(seed, Purpose::Faults, 0, 0);
            let mut rooms: Vec<u16> = (0..4).map(|_| random.below(3) as u16).collect();
            rooms[random.below(2) as usize] = 1 + random.below(2) as u16;
            let mut layout = Layout { rooms: rooms.clone(), ..layout(scheme, 40, 7, 2) };
            let mut has_same_nodes = true;
            for _ in 0..30 {
                // A directory leaves it to the operator to use a node that joins.
                let is_full = has_same_nodes || scheme != "directory";
                assert_at_sites(&layout, &rooms, is_full, &format!("{scheme}, seed {seed}"));
                let (node, key) = (NodeId(random.below(11) as u16), Key(random.below(40) as u32));
                let change = match random.below(5) {
                    0 => Reshape::Join(node),
                    1 => Reshape::Leave(node),
                    2 => Reshape::Remove(node),
                    3 => Reshape::Merge(key),
                    _ => Reshape::Split(key),
                };
                has_same_nodes &= layout.reshape(&change).is_err() || !matches!(change, Reshape::Join(_));
            }
        }
    }
}

#[test]
fn the_last_node_at_those_sites_can_not_leave() {
    for scheme in schemes() {
        let mut layout = Layout { rooms: vec![0, 1], ..layout(scheme, 40, 4, 1) };
        let refusal = layout.reshape(&Reshape::Remove(NodeId(3)));
        assert_eq!(refusal, Err("it is the last node at the sites that have replicas"), "{scheme}");
        assert!(layout.place().iter().all(|shard| shard.owners == ids([3])), "{scheme}");
    }
}
