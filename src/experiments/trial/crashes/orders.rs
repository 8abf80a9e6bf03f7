//! Chooses the orders in which nodes crash, and divides them among trials. Every combination of nodes gets at least one.

use netsplit_sim::random::{Purpose, stream};
use serde::{Deserialize, Serialize};

/// Combinations of up to this many nodes are played in every order. A larger one gets one seeded order.
const ALL_ORDERS: usize = 3;
/// The first trial has the orders of up to this many crashes, because they are the likeliest.
const LIKELIEST: usize = 2;
/// A cluster of this size has too few orders to divide.
const UNDIVIDED: u16 = 4;

/// The orders that one trial plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    All,
    Likeliest,
    /// The other orders that begin with this node.
    StartingWith(u16),
}

impl Part {
    /// The likeliest orders come first.
    pub fn all(nodes: u16) -> Vec<Self> {
        if nodes <= UNDIVIDED {
            return vec![Self::All];
        }
        [Self::Likeliest].into_iter().chain((0..nodes).map(Self::StartingWith)).collect()
    }

    fn plays(self, order: &[u16]) -> bool {
        match self {
            Self::All => true,
            Self::Likeliest => order.len() <= LIKELIEST,
            Self::StartingWith(first) => order[0] == first,
        }
    }

    /// A part also plays the beginnings of its orders, but another part reports those.
    pub(super) fn reports(self, order: &[u16]) -> bool {
        !matches!(self, Self::StartingWith(_)) || order.len() > LIKELIEST
    }
}

/// The number of orders in which a combination of this many nodes is played.
pub fn count(down: usize) -> usize {
    if down <= ALL_ORDERS { (1..=down).product() } else { 1 }
}

/// One bit for each node of an order.
pub fn combination(order: &[u16]) -> u16 {
    order.iter().map(|node| 1 << node).sum()
}

/// Whether this is the seeded order of its combination. Every beginning of such an order is one too.
fn is_seeded(order: &[u16], seed: u64) -> bool {
    (1..=order.len()).all(|length| {
        let (beginning, last) = (&order[..length], order[length - 1]);
        let rank = beginning.iter().filter(|node| **node < last).count();
        stream(seed, Purpose::Trials, combination(beginning), 0).below(length as u64) == rank as u64
    })
}

/// Depth first, beginning with the empty order.
pub(super) fn of(part: Part, nodes: u16, seed: u64) -> Vec<Vec<u16>> {
    let (mut orders, mut waiting) = (Vec::new(), vec![Vec::new()]);
    while let Some(order) = waiting.pop() {
        let longer =
            (0..nodes).rev().filter(|node| !order.contains(node)).map(|node| [&order[..], &[node]].concat());
        waiting.extend(
            longer.filter(|next| part.plays(next) && (next.len() <= ALL_ORDERS || is_seeded(next, seed))),
        );
        orders.push(order);
    }
    orders
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_parts_report_every_order_of_up_to_three_nodes_and_one_of_each_larger_combination() {
        for (nodes, seed) in (1..=9).zip(5..) {
            let mut counts = vec![0; 1 << nodes];
            for part in Part::all(nodes) {
                for order in of(part, nodes, seed).into_iter().filter(|order| part.reports(order)) {
                    counts[usize::from(combination(&order))] += 1;
                }
            }
            for (down, count) in (0u32..).zip(counts) {
                let expected = [1, 1, 2, 6].get(down.count_ones() as usize).unwrap_or(&1);
                assert_eq!(count, *expected, "{down:b} of {nodes} nodes");
            }
        }
    }
}
