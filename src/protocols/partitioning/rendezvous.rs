//! Rendezvous hashing (Thaler and Ravishankar, *Using Name-Based Mappings to Increase Hit Rates*, IEEE/ACM
//! Transactions on Networking 6(1), 1998, section III): every node bids for a key, and the highest bid wins.
//!
//! A bid is a hash of the key and the node together, which the paper calls a *random weight*. Any client that
//! knows the nodes can compute all bids and find the same winner. So clients meet at the same node without
//! communicating, which gives the scheme its name. If the winner leaves, the second-highest bid wins, and no
//! other key moves. A joining node wins only the keys for which it bids highest. That is 1/(n+1) of the keys,
//! taken evenly from all other nodes.
//!
//! The scheme spreads keys evenly without virtual nodes, and a leaving node's keys are shared among all
//! others. But a lookup takes n hashes, whereas a ring needs only a binary search.
//!
//! A key's order of preference is the order of the bids.

use std::cmp::Reverse;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::NodeId;
use netsplit_sim::sharding::Picture;

use super::{About, Layout, Partitioner, Wanted, hash, placement};

pub const SCHEME: Partitioner =
    Partitioner { about, place, reshape: hash::reshape, automatic: super::no_rules, picture };

fn about() -> About {
    About {
        id: "rendezvous",
        title: "Rendezvous hashing",
        summary: "Each key is hashed together with every node, and the node with the highest hash gets the key. When a node leaves, the others share its keys evenly.",
        paper: "Thaler and Ravishankar, Using Name-Based Mappings to Increase Hit Rates, IEEE/ACM Transactions on Networking 6(1), 1998",
        parameters: Vec::new(),
        ordered: false,
    }
}

/// The nodes sorted by their bids, highest first.
pub fn bids(nodes: &[NodeId], hash: u64) -> Vec<NodeId> {
    let bid = |node: NodeId| hash::of_both(hash, hash::of_node(node, 0));
    let mut order: Vec<(Reverse<u64>, NodeId)> =
        nodes.iter().map(|&node| (Reverse(bid(node)), node)).collect();
    order.put_in_order();
    order.into_iter().map(|(_, node)| node).collect()
}

fn place(layout: &Layout) -> Vec<Wanted> {
    placement::shards_by_hash(layout, &mut |hash| bids(&layout.nodes, hash))
}

fn picture(layout: &Layout) -> Picture {
    Picture { places: placement::places(layout), ..Picture::default() }
}
