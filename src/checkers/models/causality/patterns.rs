//! What is wrong with a causal order: the bad patterns of Bouajjani, Enea, Guerraoui and Hamza (On Verifying Causal
//! Consistency, POPL 2017, section 5 and table 3).
//!
//! Their theorems are about reads and writes of different values, where each read tells its write. A compare-and-set
//! that succeeded is a read and a write in one node. `CO` is the causal order:
//!
//! - **CyclicCO**: the causal order runs in a cycle.
//! - **ThinAirRead**: a read returned a value that nobody wrote.
//! - **WriteCOInitRead**: a read returned what the key begins with, but comes after a write to it.
//! - **WriteCORead**: a read returned the value of a write, but comes after a later write to the key.
//! - **CyclicCF**: the reads disagree about which of two writes is the newer one, where neither comes before the other: if a
//!   read of one comes after the other, the other must be the older one; and such edges, with the causal order, run in a cycle.
//!
//! The patterns of one session's view, **WriteHBInitRead** and **CyclicHB**, are in `views`.

use crate::models::causality::order::{Edges, Order};
use crate::models::causality::origins::{Origin, Steps};
use crate::models::causality::{Graph, NodeIndex};

#[derive(Clone, Debug)]
pub(crate) enum BadPattern {
    Nowhere(NodeIndex),
    /// Each of these comes before the next one, and the last before the first.
    Cycle(Vec<NodeIndex>),
    /// A read returned a value although it comes after a newer write.
    Older(Older),
    /// No order of the writes explains all reads: a cycle of edges, some of them inferred.
    NoOrder {
        /// The session whose reads they are, if they are those of one.
        session: Option<u32>,
        cycle: Vec<NodeIndex>,
        edges: Box<Edges>,
    },
    /// Two operations of one session were open at once: this if the one came first, that if the other did.
    Either(Box<Self>, Box<Self>),
}

#[derive(Clone, Debug)]
pub(crate) struct Older {
    pub(crate) read: NodeIndex,
    /// The write whose value it returned; `None` if that was what the key begins with.
    pub(crate) from: Option<NodeIndex>,
    /// A newer write that comes before the read.
    pub(crate) newer: NodeIndex,
    pub(crate) edges: Box<Edges>,
}

/// Which nodes took effect or were answered: those that surely were, and those of unknown outcome that were read.
pub(crate) fn active(graph: &Graph<'_>, origins: &[Origin]) -> Vec<bool> {
    let mut active: Vec<bool> = graph.nodes.iter().map(super::Node::is_sure).collect();
    let mut open: Vec<NodeIndex> =
        (0..active.len() as NodeIndex).filter(|&index| active[index as usize]).collect();
    while let Some(index) = open.pop() {
        if let Origin::Write(write) = origins[index as usize]
            && !std::mem::replace(&mut active[write as usize], true)
        {
            open.push(write);
        }
    }
    active
}

/// The causal order, if nothing is wrong with it: what CC asks for.
pub(crate) fn causal(
    graph: &Graph<'_>,
    origins: &[Origin],
    steps: &mut Steps,
) -> Result<(Vec<bool>, Edges, Order), BadPattern> {
    let active = active(graph, origins);
    if let Some(index) = nowhere(origins, &active) {
        return Err(BadPattern::Nowhere(index));
    }
    let edges = Edges::of(origins, |index| active[index as usize]);
    let order = Order::of(graph, &edges, steps).map_err(BadPattern::Cycle)?;
    for index in (0..graph.nodes.len() as NodeIndex).filter(|&index| active[index as usize]) {
        let from = match origins[index as usize] {
            Origin::First => None,
            Origin::Write(write) => Some(write),
            Origin::Open | Origin::Nowhere => continue,
        };
        let newer = graph.last_writes(graph.node(index).key, order.clock(index)).find(|&newer| {
            Some(newer) != from && from.is_none_or(|from| order.is_before(graph, from, newer))
        });
        if let Some(newer) = newer {
            return Err(BadPattern::Older(Older { read: index, from, newer, edges: Box::new(edges) }));
        }
    }
    Ok((active, edges, order))
}

/// A node that took effect and saw a value that nobody wrote.
pub(crate) fn nowhere(origins: &[Origin], active: &[bool]) -> Option<NodeIndex> {
    let is_nowhere = |&index: &usize| active[index] && origins[index] == Origin::Nowhere;
    (0..origins.len()).find(is_nowhere).map(|index| index as NodeIndex)
}

/// CC, and one order of all writes that explains every read: what CCv asks for.
pub(crate) fn convergent(graph: &Graph<'_>, origins: &[Origin], steps: &mut Steps) -> Option<BadPattern> {
    let (active, mut edges, order) = match causal(graph, origins, steps) {
        Ok(causal) => causal,
        Err(bad) => return Some(bad),
    };
    for index in (0..graph.nodes.len() as NodeIndex).filter(|&index| active[index as usize]) {
        let Origin::Write(from) = origins[index as usize] else { continue };
        for older in graph.last_writes(graph.node(index).key, order.clock(index)) {
            if older != from && !order.is_before(graph, older, from) {
                edges.infer(older, from, Some(index));
            }
        }
    }
    match Order::of(graph, &edges, steps) {
        Ok(_) => None,
        Err(cycle) => Some(BadPattern::NoOrder { session: None, cycle, edges: Box::new(edges) }),
    }
}
