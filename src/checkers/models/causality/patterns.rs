//! The bad patterns that violate causal consistency, from Bouajjani, Enea, Guerraoui and Hamza (On Verifying
//! Causal Consistency, POPL 2017, section 5 and table 3).
//!
//! Their theorems assume that all writes have distinct values, so that each read identifies its write. Here,
//! a successful compare-and-set is a read and a write in one node. `CO` is the causal order.
//!
//! - **CyclicCO**: the causal order has a cycle.
//! - **ThinAirRead**: a read returned a value that no operation wrote.
//! - **WriteCOInitRead**: a read returned the initial value, but follows a write to its key.
//! - **WriteCORead**: a read returned the value of a write, but follows a later write to the key.
//! - **CyclicCF**: the reads disagree about the order of concurrent writes. If a read returns one write and
//!   follows another, the other must be older. The pattern is a cycle of such edges and the causal order.
//!
//! A read of a set counts as a read of one register for each element, so a missing element is a
//! WriteCOInitRead. Insertions commute, so their order never matters.
//!
//! The patterns of one session's view, **WriteHBInitRead** and **CyclicHB**, are in `views`.

use crate::models::causality::order::{Edges, Order};
use crate::models::causality::origins::{Origin, Steps};
use crate::models::causality::{Graph, NodeIndex, sets};

#[derive(Clone, Debug)]
pub(crate) enum BadPattern {
    ThinAirRead(NodeIndex),
    /// Each of these comes before the next one, and the last before the first.
    Cycle(Vec<NodeIndex>),
    /// A read returned a value although it follows a newer write.
    StaleRead(StaleRead),
    /// A path from an insertion to a read that lacks its element.
    MissedInsertion(Vec<NodeIndex>),
    /// No order of the writes explains all reads: a cycle of edges, some of them inferred.
    NoOrder {
        /// The session whose view has the cycle, or `None` if the cycle is in the order that all sessions
        /// share.
        session: Option<u32>,
        cycle: Vec<NodeIndex>,
        edges: Box<Edges>,
    },
    /// Two operations of one session were concurrent, and each of their two orders leads to a bad pattern.
    Either(Box<Self>, Box<Self>),
}

impl BadPattern {
    pub(super) fn missed_insertion(
        graph: &Graph<'_>,
        edges: &Edges,
        insertion: NodeIndex,
        read: NodeIndex,
    ) -> Self {
        let path = edges.path(graph, insertion, read, edges.len());
        Self::MissedInsertion(path.expect("the insertion precedes the read"))
    }
}

#[derive(Clone, Debug)]
pub(crate) struct StaleRead {
    pub(crate) read: NodeIndex,
    /// The write whose value the read returned, or `None` for the initial value.
    pub(crate) from: Option<NodeIndex>,
    /// A newer write that comes before the read.
    pub(crate) newer: NodeIndex,
    pub(crate) edges: Box<Edges>,
}

/// For each node, whether it counts: its outcome is known, or a node that counts has read from it.
pub(crate) fn active(graph: &Graph<'_>, origins: &[Origin]) -> Vec<bool> {
    let mut active: Vec<bool> = graph.nodes.iter().map(super::Node::has_known_outcome).collect();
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

/// Checks causal consistency (CC). On success, returns the active nodes and the causal order with its edges.
pub(crate) fn causal(
    graph: &Graph<'_>,
    origins: &[Origin],
    steps: &mut Steps,
) -> Result<(Vec<bool>, Edges, Order), BadPattern> {
    let active = active(graph, origins);
    if let Some(index) = thin_air_read(origins, &active) {
        return Err(BadPattern::ThinAirRead(index));
    }
    let edges = Edges::of(graph, origins, |index| active[index as usize]);
    let order = Order::of(graph, &edges, steps).map_err(BadPattern::Cycle)?;
    for index in (0..graph.nodes.len() as NodeIndex).filter(|&index| active[index as usize]) {
        let from = match origins[index as usize] {
            Origin::Initial => None,
            Origin::Write(write) => Some(write),
            Origin::Insertions => match sets::missed_insertion(graph, &edges, &order, index) {
                Some(bad) => return Err(bad),
                None => continue,
            },
            Origin::EarlyInsertions | Origin::Unassigned | Origin::ThinAir => continue,
        };
        let newer = graph.last_writes(graph.node(index).key, order.clock(index)).find(|&newer| {
            Some(newer) != from && from.is_none_or(|from| order.is_before(graph, from, newer))
        });
        if let Some(newer) = newer {
            return Err(BadPattern::StaleRead(StaleRead {
                read: index,
                from,
                newer,
                edges: Box::new(edges),
            }));
        }
    }
    Ok((active, edges, order))
}

/// Finds an active node that observed a value that no operation wrote.
pub(crate) fn thin_air_read(origins: &[Origin], active: &[bool]) -> Option<NodeIndex> {
    let is_thin_air = |&index: &usize| active[index] && origins[index] == Origin::ThinAir;
    (0..origins.len()).find(is_thin_air).map(|index| index as NodeIndex)
}

/// Checks causal convergence (CCv): CC holds, and one order of all writes explains every read.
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
