//! Chooses the orders in which nodes crash, and divides them among trials. Every combination of nodes gets at least one.
//!
//! A crash has one bit for each of its nodes.

use netsplit_scenario::Scenario;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::NodeId;
use netsplit_sim::random::{Purpose, stream};
use serde::{Deserialize, Serialize};

/// Combinations of up to two nodes are played in every order, and so are those of three in a cluster of up to this size, where they
/// decide about the majority. A larger combination gets one seeded order.
const SMALL: u16 = 6;
/// The first trial has the orders of up to this many crashes, because they are the likeliest.
const LIKELIEST: usize = 2;
/// A cluster of this size has too few orders to divide.
const UNDIVIDED: u16 = 4;
/// Each part has to repeat the tour, so there are few.
const FURTHER_PARTS: u32 = 3;

/// The orders that one trial plays.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    All,
    Likeliest,
    /// The other orders, if their first node has this remainder when divided by the number of such parts.
    Further(u32),
}

impl Part {
    /// The likeliest orders come first.
    pub fn all(nodes: u16) -> Vec<Self> {
        if nodes <= UNDIVIDED {
            return vec![Self::All];
        }
        [Self::Likeliest].into_iter().chain((0..FURTHER_PARTS).map(Self::Further)).collect()
    }

    fn plays(self, order: &[u16]) -> bool {
        match self {
            Self::All => true,
            Self::Likeliest => order.len() <= LIKELIEST,
            Self::Further(remainder) => {
                order[0].trailing_zeros() % FURTHER_PARTS == remainder && has_only_nodes(order)
            }
        }
    }

    /// A part also plays the beginnings of its orders, but another part reports those.
    pub(super) fn reports(self, order: &[u16]) -> bool {
        !matches!(self, Self::Further(_)) || order.len() > LIKELIEST
    }
}

/// The nodes that are down after some crashes.
pub fn combination(order: &[u16]) -> u16 {
    order.iter().fold(0, |all, crash| all | crash)
}

pub fn nodes_of(bits: u16) -> impl Iterator<Item = NodeId> {
    (0..u16::BITS as u16).filter(move |node| bits & 1 << node != 0).map(NodeId)
}

fn has_only_nodes(order: &[u16]) -> bool {
    order.iter().all(|crash| crash.is_power_of_two())
}

/// The things that can fail in a design.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Layout {
    pub nodes: u16,
    /// The nodes of each site that has some.
    pub sites: Vec<u16>,
    seed: u64,
}

impl Layout {
    pub fn of(scenario: &Scenario) -> Self {
        let sites = scenario.site_ids().map(|site| scenario.nodes_at(site).map(|node| 1 << node.0).sum());
        Self {
            nodes: scenario.nodes.len() as u16,
            sites: sites.filter(|nodes| *nodes != 0).collect(),
            seed: scenario.seed,
        }
    }

    /// The sites with several nodes. The failure of another site is the crash of its node.
    pub fn shared_sites(&self) -> impl Iterator<Item = u16> + Clone {
        self.sites.iter().copied().filter(|nodes| !nodes.is_power_of_two())
    }

    /// The number of orders in which a combination of this many nodes is played at least, without failed sites.
    pub fn order_count(&self, down: usize) -> usize {
        if down <= if self.nodes <= SMALL { 3 } else { 2 } { (1..=down).product() } else { 1 }
    }

    /// Depth first, beginning with the empty order. Only the likeliest orders have sites.
    pub(super) fn orders(&self, part: Part) -> Vec<Vec<u16>> {
        let (mut orders, mut waiting) = (Vec::new(), vec![Vec::new()]);
        let crashes: Vec<u16> = (0..self.nodes).map(|node| 1 << node).chain(self.shared_sites()).collect();
        let is_played = |order: &Vec<u16>| match order.len() {
            0..=LIKELIEST => true,
            length => has_only_nodes(order) && (self.order_count(length) > 1 || self.is_seeded(order)),
        };
        while let Some(order) = waiting.pop() {
            let further = crashes.iter().rev().filter(|crash| *crash & combination(&order) == 0);
            let longer = further.map(|crash| [&order[..], &[*crash]].concat());
            waiting.extend(longer.filter(|next| part.plays(next) && is_played(next)));
            orders.push(order);
        }
        orders
    }

    /// The orders that are worth playing again after another history.
    pub(super) fn likeliest_orders(&self) -> Vec<Vec<u16>> {
        let mut orders = self.orders(Part::Likeliest);
        orders.retain(|order| self.nodes <= UNDIVIDED || order.len() < LIKELIEST);
        orders
    }

    /// All nodes, in another order for each number.
    pub(super) fn tour(&self, number: u16) -> Vec<NodeId> {
        let mut random = stream(self.seed, Purpose::Trials, number, 1);
        let mut ranked: Vec<(u64, NodeId)> =
            (0..self.nodes).map(|node| (random.bits(), NodeId(node))).collect();
        ranked.put_in_order();
        ranked.into_iter().map(|(_, node)| node).collect()
    }

    /// Whether this is the seeded order of its combination. Every beginning of such an order is one too.
    fn is_seeded(&self, order: &[u16]) -> bool {
        (1..=order.len()).all(|length| {
            let (beginning, last) = (&order[..length], order[length - 1]);
            let rank = beginning.iter().filter(|node| **node < last).count();
            stream(self.seed, Purpose::Trials, combination(beginning), 0).below(length as u64) == rank as u64
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn reported(layout: &Layout) -> Vec<Vec<u16>> {
        let of_part = |part| layout.orders(part).into_iter().filter(move |order| Part::reports(part, order));
        Part::all(layout.nodes).into_iter().flat_map(of_part).collect()
    }

    #[test]
    fn the_parts_report_every_order_of_a_few_nodes_and_one_of_each_larger_combination() {
        for (nodes, seed) in (1..=9).zip(5..) {
            let mut counts = vec![0; 1 << nodes];
            for order in reported(&Layout { nodes, sites: Vec::new(), seed }) {
                counts[usize::from(combination(&order))] += 1;
            }
            for (down, count) in (0u32..).zip(counts) {
                let expected =
                    *[1, 1, 2, if nodes < 7 { 6 } else { 1 }].get(down.count_ones() as usize).unwrap_or(&1);
                assert_eq!(count, expected, "{down:b} of {nodes} nodes");
            }
        }
    }

    #[test]
    fn a_site_fails_alone_and_before_or_after_one_other_crash() {
        let mut orders = reported(&Layout { nodes: 3, sites: vec![0b011, 0b100], seed: 1 });
        orders.retain(|order| !has_only_nodes(order));
        assert_eq!(orders, [vec![0b100, 0b011], vec![0b011], vec![0b011, 0b100]]);
    }
}
