//! Consistent hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam, *Consistent Hashing with
//! Bounded Loads*, SODA 2018, arXiv 1608.01350): a ring on which no node gets more than c times the mean
//! number of keys.
//!
//! Keys and nodes are hashed onto a ring, as in [`super::ring`]. But each of the n nodes has a capacity of
//! ceil(c m / n) of the m keys, and a key whose node is full goes to the next node clockwise that has room.
//! For c = 1 + ε, a join or a departure moves about 1/ε² times as many keys as necessary, for any number of
//! nodes. So c trades balance against movement. With a very large c, this is plain consistent hashing.
//!
//! A key's node must not depend on the order in which keys were written, or two nodes could disagree about
//! it. The paper fixes an order of the keys, and gives earlier keys priority (section 2). Here that is the
//! keys' numerical order. Every key of the store counts, whether or not it has been written. Keys with the
//! same hash tag stay together, and count as one.
//!
//! The bound applies only to first replicas. The other replicas are on the next nodes clockwise, and aren't
//! bounded.

use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::protocol::Settings as _;
use netsplit_sim::sharding::Picture;

use super::layout::own_settings;
use super::{About, Layout, Partitioner, Wanted, hash, placement, ring};

pub const SCHEME: Partitioner =
    Partitioner { about, place, reshape: hash::reshape, automatic: super::no_rules, picture };

netsplit_sim::settings! {
    pub struct Settings {
        /// How many positions each node has on the ring. More virtual nodes spread the keys more evenly.
        virtual_nodes: u64 = ring::virtual_nodes(),
        /// The most keys that a node can have, as a percentage of the mean. At 125, a node can have 25% more than the mean.
        load: u64 = count("Load limit", 100..=1_000, 125),
    }
}

fn about() -> About {
    About {
        id: "bounded",
        title: "Consistent hashing with bounded loads",
        summary: "Keys and nodes are hashed onto a ring. A full node passes keys on clockwise, so no node gets many more than the average.",
        paper: "Mirrokni, Thorup and Zadimoghaddam, Consistent Hashing with Bounded Loads, SODA 2018",
        parameters: Settings::parameters(),
        ordered: false,
    }
}

/// A node's capacity, in hash tags.
pub fn room(layout: &Layout) -> u64 {
    let tags = layout.tag(Key(layout.keys.saturating_sub(1))) + 1;
    // A capacity below the mean would leave some keys without a node.
    let load = u128::from(own_settings::<Settings>(layout).load.max(100));
    let room = (load * u128::from(tags)).div_ceil(100 * layout.nodes.len().max(1) as u128);
    u64::try_from(room).unwrap_or(u64::MAX)
}

fn place(layout: &Layout) -> Vec<Wanted> {
    let Settings { virtual_nodes, .. } = own_settings(layout);
    let (points, room) = (ring::points_of(layout, virtual_nodes), room(layout));
    let mut held = vec![0; layout.nodes.len()];
    placement::shards_by_hash(layout, &mut |hash| {
        let mut preference = ring::clockwise(&points, hash);
        let place = |node: &NodeId| layout.nodes.binary_search(node).unwrap_or(0);
        let first = preference.iter().position(|node| held[place(node)] < room).unwrap_or(0);
        preference.rotate_left(first);
        held[place(&preference[0])] += 1;
        preference
    })
}

fn picture(layout: &Layout) -> Picture {
    let Settings { virtual_nodes, .. } = own_settings(layout);
    Picture { places: placement::places(layout), points: ring::points_of(layout, virtual_nodes).into() }
}
