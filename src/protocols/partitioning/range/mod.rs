//! Range partitioning: keys stay in order, and split points divide them into ranges.
//!
//! Adjacent keys are stored together, so a short scan touches one or two shards, whereas with hashing it has
//! to ask every node. But the load can be uneven: popular or new keys are often adjacent, and then one node
//! does all the work. Bigtable (Chang et al., *Bigtable: A Distributed Storage System for Structured Data*,
//! OSDI 2006, sections 2 and 5) splits ranges (its tablets) as they grow and moves them between servers;
//! HBase, MongoDB and CockroachDB do the same.
//!
//! Without split points, each node gets one range of equal size, and the ranges are recomputed when a node
//! joins or leaves. Ranges without listed owners go to the nodes in order. The first change to a split point
//! records the node of every range, so that a split moves only the new half.
//!
//! A block can list its owners. **One** owner fixes the first replica, and the scheme places the others. The
//! scheme also records its own choices this way. **Several** owners fix all replicas. A range with several
//! owners or a pin ([`Layout::pins`]) counts as placed manually. Both halves of such a range keep their
//! owners in a split, and the automatic rules never merge it with a range that has other owners.
//!
//! Otherwise, **the new half of a split** goes to the node that is the first replica of the fewest ranges,
//! excluding the node of the other half. A tie goes to the next node in order. So splitting a hot range
//! spreads its load over two nodes. A node that joins takes its share of the ranges from the nodes that have
//! the most.

use std::rc::Rc;

use netsplit_sim::action::Reshape;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::sharding::Picture;

use super::blocks::{self, KeyRange};
use super::{About, Layout, Partitioner, Wanted, placement};

mod rules;

pub use rules::automatic;

pub const SCHEME: Partitioner = Partitioner { about, place, reshape, automatic, picture };

fn about() -> About {
    About {
        id: "range",
        title: "Key ranges",
        summary: "Each shard holds a range of keys. A scan of adjacent keys touches few shards, but the popular keys may \
            all end up in one shard.",
        paper: "Chang et al., Bigtable: A Distributed Storage System for Structured Data, OSDI 2006, section 5",
        parameters: Vec::new(),
        ordered: true,
    }
}

fn manual_owners(range: &KeyRange) -> Option<&[NodeId]> {
    let named = (range.owners.len() > 1).then_some(&range.owners);
    range.pin.as_ref().or(named).map(Vec::as_slice)
}

/// The owners of the range at index `place`, ignoring pins.
fn owners(layout: &Layout, place: usize, range: &KeyRange) -> Vec<NodeId> {
    let mut owners = placement::named(layout, &range.owners, place);
    owners.truncate(layout.copies());
    let order = match owners.first() {
        Some(&first) => placement::turn_from(layout, first),
        None => placement::turn(layout, place),
    };
    placement::fill(layout, owners, &order, layout.copies())
}

fn place(layout: &Layout) -> Vec<Wanted> {
    let wanted = |(place, range): (usize, KeyRange)| {
        let keys: Rc<[Key]> = (range.first..range.end).map(Key).collect();
        Wanted { keys, owners: owners(layout, place, &range) }
    };
    blocks::ranges(layout).into_iter().enumerate().map(wanted).collect()
}

fn reshape(layout: &mut Layout, change: &Reshape) -> Result<(), &'static str> {
    if layout.blocks.is_empty() && !changes_split_points(change) {
        // Without split points, the ranges are recomputed from the nodes.
        return Ok(());
    }
    let mut ranges = blocks::ranges(layout);
    for (place, range) in ranges.iter_mut().enumerate() {
        if range.owners.len() < 2 {
            range.owners = vec![owners(layout, place, range)[0]];
        }
    }
    match change {
        Reshape::Split(key) => {
            let half = blocks::split(&mut ranges, *key)?;
            if manual_owners(&ranges[half]).is_none() {
                let before = ranges[half].owners[0];
                ranges[half].owners = vec![node_with_fewest_ranges(layout, &ranges, half, before)];
            }
        }
        Reshape::Merge(key) => blocks::merge(&mut ranges, *key)?,
        Reshape::Shift(from, to) => blocks::shift(&mut ranges, *from, *to)?,
        Reshape::Join(node) if layout.may_store(*node) => rebalance_onto(layout, &mut ranges, *node),
        _ => {}
    }
    blocks::write(layout, ranges);
    Ok(())
}

fn changes_split_points(change: &Reshape) -> bool {
    matches!(change, Reshape::Split(_) | Reshape::Merge(_) | Reshape::Shift(..))
}

/// The range's first replica.
fn first_replica(range: &KeyRange) -> Option<NodeId> {
    range.pin.as_ref().unwrap_or(&range.owners).first().copied()
}

/// The number of ranges whose first replica is this node.
fn ranges_of(ranges: &[KeyRange], node: NodeId) -> usize {
    ranges.iter().filter(|range| first_replica(range) == Some(node)).count()
}

/// The node other than `but` that has the fewest ranges, not counting the range at index `place`. Returns
/// `but` if it is the only node.
fn node_with_fewest_ranges(layout: &Layout, ranges: &[KeyRange], place: usize, but: NodeId) -> NodeId {
    let others = [&ranges[..place], &ranges[place + 1..]].concat();
    let order = placement::turn_from(layout, but);
    let allowed = order.iter().filter(|&&node| node != but && layout.may_store(node));
    let fewest = allowed.min_by_key(|&&node| ranges_of(&others, node));
    fewest.copied().unwrap_or(but)
}

/// Gives a joining node its fair share of the ranges, rounded down. Each is the last range of a node that has
/// the most. Manually placed ranges don't move.
fn rebalance_onto(layout: &Layout, ranges: &mut [KeyRange], node: NodeId) {
    let share = ranges.len() / (layout.nodes.iter().filter(|node| layout.may_store(**node)).count() + 1);
    for _ in 0..share {
        let free = |range: &KeyRange| manual_owners(range).is_none() && first_replica(range) != Some(node);
        let most =
            (ranges.iter().enumerate()).filter(|(_, range)| free(range)).max_by_key(|(place, range)| {
                (first_replica(range).map(|owner| ranges_of(ranges, owner)), *place)
            });
        match most.map(|(place, _)| place) {
            Some(place) => ranges[place].owners = vec![node],
            None => return,
        }
    }
}

fn picture(_: &Layout) -> Picture {
    Picture::default()
}
