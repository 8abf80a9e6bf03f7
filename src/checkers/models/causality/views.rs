//! A session's view: an order of the writes that explains all of that session's reads.
//!
//! Other sessions may see other orders. All views share a base order: every session's own order for PRAM, or
//! the causal order for causal memory. A view extends that base (Bouajjani et al. call the result
//! happens-before, `HB`): if a read of the session follows one write and returned the value of another, the
//! first write is older. This rule is applied until it reaches a fixed point. The view is bad if it has a
//! cycle (**CyclicHB**), or if a read that returned the initial value follows a write to its key
//! (**WriteHBInitRead**). A view that explains a session's last operation also explains all earlier ones.
//!
//! This test is exact if the session's operations are sequential, because each read's write is then the last
//! among those that precede the read. A session's concurrent operations are unordered. For them, the order of
//! their returns is tried first, and then the other orders.

use crate::models::causality::order::{Edges, Order};
use crate::models::causality::origins::{Origin, Steps};
use crate::models::causality::patterns::{self, BadPattern, StaleRead};
use crate::models::causality::{Graph, NodeIndex, sets};

/// Finds a bad pattern in a session's view, starting from these edges.
pub(crate) fn view(
    graph: &Graph<'_>,
    origins: &[Origin],
    mut edges: Edges,
    session: u32,
    steps: &mut Steps,
) -> Option<BadPattern> {
    if steps.are_spent() {
        return None;
    }
    let reads: Vec<NodeIndex> = graph.sessions[session as usize]
        .iter()
        .copied()
        .filter(|&index| {
            graph.node(index).has_known_outcome()
                && matches!(origins[index as usize], Origin::Initial | Origin::Write(_) | Origin::Insertions)
        })
        .collect();
    let view = View { graph, origins, reads: &reads, session };
    let order = match view.saturate(&mut edges, steps) {
        Ok(order) => order,
        Err(bad) => return Some(bad),
    };
    let sorted = view.sorted(&order);
    if sorted.windows(2).all(|pair| order.is_before(graph, pair[0], pair[1])) {
        return None;
    }
    let inferred = edges.len();
    for pair in sorted.windows(2) {
        edges.infer(pair[0], pair[1], None);
    }
    if view.saturate(&mut edges, steps).is_ok() {
        return None;
    }
    edges.truncate(inferred);
    view.search(&mut edges, &order, steps)
}

struct View<'a> {
    graph: &'a Graph<'a>,
    origins: &'a [Origin],
    /// The reads of the session, in the order of their calls.
    reads: &'a [NodeIndex],
    session: u32,
}

impl View<'_> {
    fn saturate(&self, edges: &mut Edges, steps: &mut Steps) -> Result<Order, BadPattern> {
        let graph = self.graph;
        loop {
            let order = Order::of(graph, edges, steps).map_err(|cycle| BadPattern::NoOrder {
                session: Some(self.session),
                cycle,
                edges: Box::new(edges.clone()),
            })?;
            let known = edges.len();
            for &read in self.reads {
                if self.origins[read as usize] == Origin::Insertions {
                    match sets::missed_insertion(graph, edges, &order, read) {
                        Some(bad) => return Err(bad),
                        None => continue,
                    }
                }
                let mut writes = graph.last_writes(graph.node(read).key, order.clock(read));
                if let Origin::Write(from) = self.origins[read as usize] {
                    for older in writes {
                        if older != from && !order.is_before(graph, older, from) {
                            edges.infer(older, from, Some(read));
                        }
                    }
                } else if let Some(newer) = writes.next() {
                    let edges = Box::new(edges.clone());
                    return Err(BadPattern::StaleRead(StaleRead { read, from: None, newer, edges }));
                }
            }
            if edges.len() == known {
                return Ok(order);
            }
            if steps.are_spent() {
                return Ok(order);
            }
        }
    }

    /// The reads in topological order.
    fn sorted(&self, order: &Order) -> Vec<NodeIndex> {
        let mut sorted = self.reads.to_vec();
        sorted.sort_by_key(|&read| order.rank[read as usize]);
        sorted
    }

    /// Tries the possible orders of concurrent reads, one pair at a time.
    fn search(&self, edges: &mut Edges, order: &Order, steps: &mut Steps) -> Option<BadPattern> {
        let sorted = self.sorted(order);
        let pair = sorted.windows(2).find(|pair| !order.is_before(self.graph, pair[0], pair[1]))?;
        let known = edges.len();
        let mut bads = Vec::new();
        for (earlier, later) in [(pair[0], pair[1]), (pair[1], pair[0])] {
            if steps.are_spent() {
                return None;
            }
            edges.infer(earlier, later, None);
            let found = match self.saturate(edges, steps) {
                Ok(order) => self.search(edges, &order, steps),
                Err(bad) => Some(bad),
            };
            edges.truncate(known);
            match found {
                None => return None,
                Some(found) => bads.push(Box::new(found)),
            }
        }
        let [first, second] = <[_; 2]>::try_from(bads).ok()?;
        Some(BadPattern::Either(first, second))
    }
}

/// Checks causal memory: CC holds, and each session has a view that extends the causal order.
pub(crate) fn memory(graph: &Graph<'_>, origins: &[Origin], steps: &mut Steps) -> Option<BadPattern> {
    let (_, edges, _) = match patterns::causal(graph, origins, steps) {
        Ok(causal) => causal,
        Err(bad) => return Some(bad),
    };
    (0..graph.sessions.len() as u32).find_map(|session| view(graph, origins, edges.clone(), session, steps))
}

/// Checks PRAM for one session: it has a view that extends the session order of all writes and its own reads.
pub(crate) fn pram(
    graph: &Graph<'_>,
    origins: &[Origin],
    session: u32,
    steps: &mut Steps,
) -> Option<BadPattern> {
    let own =
        |index: NodeIndex| graph.node(index).session == session && graph.node(index).has_known_outcome();
    let active: Vec<bool> = (0..graph.nodes.len() as NodeIndex).map(own).collect();
    if let Some(index) = patterns::thin_air_read(origins, &active) {
        return Some(BadPattern::ThinAirRead(index));
    }
    view(graph, origins, Edges::of(graph, origins, own), session, steps)
}
